"""The typed sections of papers, as they are stored."""

from dataclasses import replace

from django.db.models import QuerySet

from documents.facts import Paper
from evaluation.cycle.archive.filing.substance import substance_of
from evaluation.cycle.archive.filing.use import ABOUT_A_RESULT, holder_of
from evaluation.cycle.archive.models import TypedSection
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry


def owner_of(plan: Plan, entry: Entry) -> Plan:
    """The papers of a further rating are listed with the review too, and have one text."""
    return holder_of(plan) if entry.meeting_code or entry.kind in ABOUT_A_RESULT else plan


def typed_in(plan: Plan, entry: Entry) -> QuerySet[TypedSection]:
    return TypedSection.objects.filter(plan=owner_of(plan, entry), key=entry.key)


def with_typed_sections(plan: Plan, entry: Entry) -> Entry:
    def paper() -> Paper:
        facts = replace(entry.facts(), typed_sections=tuple(typed_in(plan, entry).values_list("section", "text")))
        return replace(facts, substance=substance_of(plan, entry.meeting_code)) if facts.tells_substance else facts

    return replace(entry, facts=paper) if entry.has_sections else entry


def last_years_texts(plan: Plan, entry: Entry) -> dict[str, tuple[int, str]]:
    """Year and text of each section as it was last typed in an earlier year. Never from a paper about one subject."""
    if entry.assessment:
        return {}
    earlier = TypedSection.objects.filter(
        plan__congress=plan.congress_id, plan__subjects=plan.subjects, plan__year__lt=plan.year, kind=entry.kind
    )
    rows = earlier.exclude(text="").order_by("plan__year", "pk").values_list("section", "plan__year", "text")
    return {section: (year, text) for section, year, text in rows}
