"""Queries about reports."""

from collections.abc import Collection
from datetime import date

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from documents.speaking import in_chinese
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.seats.own_terms import OwnTerms
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.relations import of, reader
from evaluation.cycle.report.from_records import VerifiedRecord
from evaluation.cycle.report.hooks import COUNTED_WORK
from evaluation.cycle.report.models import DutyReport, PassageRemark, ReportReview
from evaluation.cycle.report.states import MarkKind, ReportState
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.queries import verified

_WAS_RETURNED = Q(Exists(ReportReview.objects.filter(version__report=OuterRef("pk"), accepted=False)))
# A report that was once returned is owed until it is accepted or waived. No tally and no sealing ends that.
REVISION_OWED = Q(waiver_reason="") & ~Q(state=ReportState.ACCEPTED) & (_WAS_RETURNED | Q(outlasts_sealing=True))


def reports() -> QuerySet[DutyReport]:
    """Reports with the related rows that lists display."""
    return DutyReport.objects.select_related(
        "assessment__plan__congress", "assessment__mandate__deputy", "assessment__group"
    )


def citations() -> QuerySet[PassageRemark]:
    """Return the passages that are marked as examples or shortcomings."""
    return PassageRemark.objects.exclude(kind=MarkKind.COMMENT)


def owing_revision(assessments: Collection[int]) -> set[int]:
    """Return the IDs of those of these assessments whose report was returned, and is neither accepted nor waived."""
    owed = DutyReport.objects.filter(REVISION_OWED, assessment__in=assessments)
    return set(owed.values_list("assessment", flat=True))


def visible_to(by: Membership) -> QuerySet[DutyReport]:
    """Drafts are seen by their deputy and by those who review them; a superior congress sees none."""
    if by.role == Role.PRESIDIUM:
        return reports().filter(assessment__plan__congress=by.congress_id, accepted__isnull=False)
    return reports().filter(of(reader)(by))


def first_day_reported(plan: Plan, mandate: Mandate, terms: OwnTerms) -> date:
    """Return the day from which duty records count for a report."""
    if rules_of(plan).period != "since_elected":
        return date(plan.year, 1, 1)
    return mandate.started_on or terms.of_seat(mandate, date(plan.year, 12, 31)).started_on


def deeds_of(assessment: Assessment) -> list[VerifiedRecord]:
    """The deputy's verified duty records for the plan's reporting period."""
    mandate, today = assessment.mandate, timezone.localdate()
    if mandate is None:
        return []
    first = first_day_reported(assessment.plan, mandate, OwnTerms(assessment.plan.congress))
    own = Mandate.objects.filter(deputy=mandate.deputy_id, term=mandate.term_id).values_list("pk", flat=True)
    congress = assessment.plan.congress
    with in_chinese():  # the report is Chinese, whoever writes it
        return [
            VerifiedRecord(
                fact.kind, str(DutyKind(fact.kind).label), fact.day, fact.title, fact.quantity, fact.part, fact.opinions
            )
            for fact in COUNTED_WORK.answer(congress, verified(congress, first, today, list(own)))
        ]
