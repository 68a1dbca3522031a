"""What the sheet knows of each report, and what its reader may do with it."""

from dataclasses import dataclass
from functools import reduce
from operator import and_

from django.db.models import BooleanField, ExpressionWrapper
from django.utils import timezone

from evaluation.base.core.recording import recording
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import acting_reviewers
from evaluation.cycle.plan.states import Participation
from evaluation.cycle.report.models import DutyReport, ReportVersion
from evaluation.cycle.report.queries import visible_to
from evaluation.cycle.report.states import ReportState
from evaluation.cycle.report.transitions import ACCEPT, ADD_ORIGINAL, SUBMIT


@dataclass(frozen=True, slots=True)
class ReportEntry:
    """`version`: the submitted one, unless the report is outstanding. `reviewer`: somebody else who is named."""

    report: DutyReport
    version: ReportVersion | None
    reviewer: Membership | None
    may_record: bool
    may_review: bool
    may_add_original: bool

    @property
    def stamp(self) -> str:
        """Changes whenever there is another text to decide on."""
        return f"{self.report.state}-{self.version.number if self.version else 0}"


def report_entries(plan: Plan, by: Membership) -> list[ReportEntry]:
    """Of those who take part, in their order. The queries do not grow with them."""
    once_submitted = reduce(and_, (condition.holds for condition in (*ACCEPT.people(by), *ACCEPT.needs)))
    rows = visible_to(by).filter(assessment__plan=plan, assessment__participation=Participation.ACTIVE)
    listed = rows.select_related(None).select_related(
        "assessment__mandate__deputy", "assessment__group", "assessment__reviewer__user"
    )
    reports = list(
        listed.order_by("assessment__order", "pk").annotate(
            records=SUBMIT.flag(recording(by, on=timezone.localdate())),
            reviews=ExpressionWrapper(once_submitted, BooleanField()),
            adds=ADD_ORIGINAL.flag(by),
        )
    )
    submitted = ReportVersion.objects.filter(report__in=rows.exclude(state__in=SUBMIT.within), submitted=True)
    versions = {version.report_id: version for version in submitted.select_related("original")}
    entries = []
    for report, named in zip(reports, acting_reviewers([report.assessment for report in reports]), strict=True):
        report.assessment.plan, flags = plan, vars(report)
        other = named if named and named.user_id != by.user_id else None
        is_undecided = flags["records"] or report.state == ReportState.SUBMITTED
        may_review = bool(flags["reviews"] and is_undecided and not other)
        version = versions.get(report.pk)
        entries.append(ReportEntry(report, version, other, bool(flags["records"]), may_review, bool(flags["adds"])))
    return entries
