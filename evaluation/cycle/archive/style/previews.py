"""A changed template with the facts of a real year, before it is used."""

from django.urls import reverse

from documents.facts import Paper
from documents.papers import render
from documents.samples import sample
from documents.vocabulary import DEPUTY
from evaluation.base.roster.models import Congress
from evaluation.base.roster.states import Level
from evaluation.cycle.archive.catalogue import entries, meetings_of, of_meeting, of_plan
from evaluation.cycle.archive.style.templating import checked_template
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.states import PlanState

YEARS = 2  # this year may not have come to the paper yet


def preview(congress: Congress, kind: str, data: bytes) -> bytes:
    """The Word file of one paper. Raises NotATemplate or InvalidTemplate."""
    return render(_facts(congress, kind), checked_template(congress, kind, data))


def final_version_page(congress: Congress, kind: str) -> str:
    """Where a finished paper of this kind belongs: its upload page, or the last year's papers if there are several."""
    plan = (
        Plan.objects.years().filter(congress=congress).exclude(state=PlanState.CANCELLED).order_by("year", "pk").last()
    )
    if plan is None:
        return ""
    meetings = list(meetings_of(plan)[:2])
    of_first = [entry.key for meeting in meetings[:1] for entry in of_meeting(meeting) if entry.kind == kind]
    keys = of_first or [entry.key for entry in of_plan(plan) if entry.kind == kind]
    if len(keys) == 1 and not (of_first and len(meetings) > 1):
        return reverse("final_version", args=[plan.code, *keys])
    return reverse("list_papers", args=[plan.code])


def is_made_up(congress: Congress, kind: str) -> bool:
    """Whether the preview shows sample data, because the office has no such paper yet."""
    return _entry(congress, kind) is None


def _entry(congress: Congress, kind: str) -> Entry | None:
    plans = Plan.objects.filter(congress=congress, subjects=DEPUTY).order_by("-year", "-pk")[:YEARS]
    return next((entry for plan in plans for entry in entries(plan) if entry.kind == kind), None)


def _facts(congress: Congress, kind: str) -> Paper:
    """Of the last years' papers the first of this kind; of a made-up year where there is none."""
    if entry := _entry(congress, kind):
        return entry.facts()
    return sample(kind, "town" if congress.level == Level.TOWN else "county")
