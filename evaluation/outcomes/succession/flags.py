"""Which serving deputies meet a ground, by the records. A flag asks people to look; it changes nothing."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass

from django.db.models import F, QuerySet
from django.utils import timezone

from evaluation.base.roster.models import Mandate
from evaluation.base.roster.seats.reported import Origin
from evaluation.cycle.plan.selection.poor_reports import poor_reports
from evaluation.outcomes.appraisal.models import DeputyAppraisal, YearOutcome
from evaluation.outcomes.appraisal.states import AppraisalState
from evaluation.outcomes.succession.grounds import ABSENT, APPRAISAL, POOR_RESULT, POOR_YEARS, Ground, Grounds
from evaluation.outcomes.succession.models import ExitCase
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.models import Attendance
from evaluation.work.duty.states import ActivityState, Answer, Presence

ABSENCES = 2  # 代表法 art. 62
Sign = tuple[int, int, str]  # the mandate, what tells this occasion from a later one, and the evidence


@dataclass(frozen=True, slots=True)
class Flag:
    ground: Ground
    occasion: int
    evidence: str

    @property
    def mark(self) -> str:
        return f"{self.ground.key}:{self.occasion}"


def flags_of(mandates: QuerySet[Mandate], grounds: Grounds) -> dict[int, list[Flag]]:
    """By mandate, the flags that no case has answered yet."""
    serving = mandates.filter(ended_on=None)
    cases = ExitCase.objects.filter(mandate__in=serving).values_list("mandate", "marks")
    answered = {(mandate, mark) for mandate, marks in cases for mark in marks}
    signs = {
        POOR_YEARS: _poor_years(serving, grounds.poor_years),
        APPRAISAL: _appraisals(serving),
        POOR_RESULT: _poor_results(serving, grounds.congress_id),
        ABSENT: _absences(serving),
    }
    flags = defaultdict(list)
    for key in (key for key in signs if key in grounds.used):
        for mandate, occasion, evidence in signs[key]:
            flag = Flag(grounds.used[key], occasion, evidence)
            if (mandate, flag.mark) not in answered:
                flags[mandate].append(flag)
    return dict(flags)


def _poor_years(mandates: QuerySet[Mandate], needed: int) -> Iterator[Sign]:
    """The latest run of poor years. A mandate covers one term."""
    poor = defaultdict(list)
    for mandate, year in YearOutcome.objects.filter(mandate__in=mandates, is_poor=True).values_list("mandate", "year"):
        poor[mandate].append(year)
    for mandate, years in poor.items():
        if ends := [year for year in years if all(year - back in years for back in range(needed))]:
            last = max(ends)
            yield mandate, last, "、".join(f"{year}年" for year in range(last - needed + 1, last + 1))


def _appraisals(mandates: QuerySet[Mandate]) -> Iterator[Sign]:
    due = DeputyAppraisal.objects.filter(mandate__in=mandates, talk=True, appraisal__state=AppraisalState.FINAL)
    for mandate, year, band in due.values_list("mandate", "appraisal__year", "band"):
        yield mandate, year, f"{year}年，{band}"


def _poor_results(mandates: QuerySet[Mandate], congress_id: int) -> Iterator[Sign]:
    """A result that was counted here is told from a later one by its assessment, and one from a file by its year."""
    for report, _plan in poor_reports(congress_id, mandates):
        occasion = report.row_id if report.origin == Origin.HELD else -report.year
        grade = report.outcome.grade if report.outcome else ""
        if report.outcome and report.origin == Origin.HELD:  # its outcome may have a score and a rank too
            grade = report.outcome.record.grade
        yield report.mandate_id, occasion, "，".join(filter(None, (f"{report.year}年", grade)))


def _absences(mandates: QuerySet[Mandate]) -> Iterator[Sign]:
    """A request for leave that nobody has decided is not yet an absence without approval."""
    missed = Attendance.objects.filter(
        mandate__in=mandates.filter(level=F("term__congress__level")),
        invited=True,
        presence=Presence.ABSENT,
        activity__kind=DutyKind.SESSION,
        activity__state=ActivityState.HELD,
    ).exclude(answer__in=(Answer.EXCUSED, Answer.LEAVE_ASKED))
    sessions = defaultdict(list)
    rows = missed.order_by("activity__begins_at").values_list("mandate", "activity__begins_at", "activity__title")
    for mandate, begins_at, title in rows:
        sessions[mandate].append(f"{timezone.localdate(begins_at).year}年{title}")
    for mandate, titles in sessions.items():
        if len(titles) >= ABSENCES:
            yield mandate, len(titles), "、".join(titles)
