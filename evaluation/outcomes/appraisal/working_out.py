"""Calculates appraisal results and stores them, so that pages stay fast with ten thousand deputies."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from evaluation.base.core import todos
from evaluation.base.core.models import AuditEvent
from evaluation.base.core.rounding import half_up
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.seats.changes import SeatChange
from evaluation.base.roster.seats.holding import end_of
from evaluation.base.roster.seats.levels import precedence
from evaluation.base.roster.seats.reported import Origin, Report
from evaluation.cycle.plan.selection.poor_reports import PoorReport, poor_among
from evaluation.cycle.result.held_reports import result_of
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import public_results
from evaluation.outcomes.appraisal.honours import award
from evaluation.outcomes.appraisal.marks import Marks, counted_reports
from evaluation.outcomes.appraisal.models import Appraisal, AppraisalObjection, DeputyAppraisal, Exemption, YearOutcome
from evaluation.outcomes.appraisal.owed_reports import owing_a_report
from evaluation.outcomes.appraisal.queries import free_term, has_left
from evaluation.outcomes.appraisal.rules import (
    CONVERTED,
    NOT_APPRAISED,
    POOR_RESULT,
    PUBLIC_RESULT,
    RECORDS,
    RESULT,
    VETOED,
    WITHOUT_VOTES,
    Scheme,
    is_reason_to_talk,
)
from evaluation.outcomes.appraisal.states import AppraisalState, Unreported
from evaluation.outcomes.points.ledger.posting import Counted, bring_up_to_date, counts_quickly
from evaluation.outcomes.points.models import YearScore
from evaluation.outcomes.points.queries import counted_mandates, has_points, table_of
from evaluation.outcomes.points.rules import band_of, ranks_of
from evaluation.outcomes.points.terms import months_served
from evaluation.work.duty.records.mandates import days_served

Scores = dict[str, Decimal]
NOT_IN_IT = "该代表已不在本次考核范围内。"
NO_PART = "当年没有任何一项考核得分"
CALCULATED = (
    "scores",
    "total",
    "band",
    "is_poor",
    "talk",
    "veto",
    "exempt",
    "averaged",
    "rank",
    "unreported",
    "honour",
)


def work_out_open(congress: Congress) -> None:
    """Recalculate open appraisals after points have been counted."""
    with transaction.atomic():
        for appraisal in _open_ones(congress):
            work_out(appraisal)


def _open_ones(congress: Congress) -> QuerySet[Appraisal]:
    return Appraisal.objects.select_for_update(no_key=True).filter(congress=congress, state=AppraisalState.OPEN)


def follow_corrected_days(by: Membership, action: str, **_kwargs: object) -> None:
    """Audit listener: who is appraised, and who served long enough, depends on the days of the mandates."""
    is_correction = action in {
        "roster.correct_days_in_office",
        "roster.correct_first_day",
        "roster.correct_term",
        "roster.reopen_term",
        "roster.take_back_term",
    }
    if is_correction and counts_quickly(by.congress, timezone.localdate().year):  # else the daily count does it
        work_out_open(by.congress)


def release_rows(change: SeatChange, **_kwargs: object) -> None:
    """The rows of an open appraisal are only calculated, and do not hold a mandate that is about to be deleted."""
    DeputyAppraisal.objects.filter(mandate__in=change.leaving, appraisal__state=AppraisalState.OPEN).delete()


def follow_records(appraisal: Appraisal) -> Counted:
    """Before an open appraisal is shown or printed: count and calculate again if anything happened since.

    A city's points are left to a job, and the result says so.
    """
    if appraisal.state != AppraisalState.OPEN:
        return Counted(None)
    counted = bring_up_to_date(appraisal.congress, appraisal.year)
    if _is_behind(appraisal, counted):
        with transaction.atomic():
            if locked := _open_ones(appraisal.congress).filter(pk=appraisal.pk).first():
                work_out(locked)
        appraisal.refresh_from_db(fields=["worked_out_at", "term", "decisions"])
    return counted


def _is_behind(appraisal: Appraisal, counted: Counted) -> bool:
    since = appraisal.worked_out_at
    if since is None or (counted.at and counted.at > since):
        return True
    last = AuditEvent.objects.filter(congress=appraisal.congress_id).values_list("at", flat=True).last()
    return last is not None and last >= since and counts_quickly(appraisal.congress, appraisal.year)


def work_out(appraisal: Appraisal) -> None:
    """Calculate all rows from the current scores."""
    scheme, year, level = appraisal.scheme, appraisal.year, appraisal.congress.level
    appraisal.term = appraisal.term or free_term(appraisal.congress, year)
    mandates = counted_mandates(appraisal.congress, year, appraisal.term).select_related("term").order_by("pk")
    kept = YearScore.objects.filter(has_points(appraisal.congress_id, [year]), mandate__in=mandates)
    points = {score.mandate_id: score for score in kept}
    seats: defaultdict[int, list[Mandate]] = defaultdict(list)  # a deputy of two levels is appraised once
    for mandate in mandates:
        seats[mandate.deputy_id].append(mandate)
    rated = counted_reports(year, mandates)
    reports = rated if scheme.weighs(RESULT) else []
    scores, without_votes = _scores(appraisal, mandates, reports)
    earlier = poor_years(mandates.values("pk"), year)
    average = (
        _average([of[RESULT] for of in scores.values() if RESULT in of]) if scheme.without_turn == "average" else None
    )
    in_public = _with_public_results(reports) if average is not None else set()
    decided = {exemption.mandate_id: exemption for exemption in appraisal.exemptions.all()}
    owing = owing_a_report(appraisal, mandates) if scheme.asks_if_due and scheme.weighs(RESULT) else set()
    rows, given = [], _given_points(appraisal)
    existing = {source for own in scores.values() for source in own} | ({RECORDS} if points else set())
    needed = {source.key for source in scheme.missing({}) if source.key in existing}
    for own in seats.values():
        mandate = max(own, key=lambda each: (months_served(each, year), precedence(each.level, each.pk, level)))
        counted = [points[each.pk] for each in own if each.pk in points]
        of = {source: score for each in own for source, score in scores[each.pk].items()}
        earned = max((score.points for score in counted), default=Decimal(0))
        if counted and scheme.weighs(RECORDS):
            of[RECORDS] = _for_whole_year(earned, given, mandate, year) if scheme.by_service else earned
        row = DeputyAppraisal(
            appraisal=appraisal,
            mandate_id=mandate.pk,
            veto=max((score.veto for score in counted), default=""),
            exempt=_why_exempt(scheme, months_served(mandate, year), decided.get(mandate.pk)),
        )
        if RESULT not in of and not row.exempt:
            of |= _in_place_of_result(row, average if of else None, was_due=any(each.pk in owing for each in own))
        if not (of or row.exempt or row.veto or row.unreported == Unreported.OPEN):
            row.exempt = NO_PART
        rows.append(_appraised(row, scheme, of, needed, earlier.get(mandate.pk, [])))
        if mandate.deputy_id in without_votes and (row.averaged or RESULT not in of):
            row.scores[WITHOUT_VOTES] = True
        if mandate.deputy_id in in_public:
            row.scores[PUBLIC_RESULT] = True
        if of.get(RECORDS, earned) != earned:
            row.scores[CONVERTED] = _conversion(earned, mandate, year)
        row.talk |= not row.exempt and any(score.talk for score in counted)  # the points table asks for one
    _note_poor_results(rows, seats, poor_among(appraisal.congress_id, rated))
    award(appraisal, rows, {each.pk for each in mandates if scheme.quota and each.ended_on and has_left(each)})
    _save(appraisal, scheme, rows)


def _note_poor_results(
    rows: Sequence[DeputyAppraisal], seats: Mapping[int, list[Mandate]], poor: Sequence[PoorReport]
) -> None:
    """Whatever the total, such a deputy is proposed for no honour, and is talked to if the plan says so."""
    by_seat = {row.mandate_id: row for row in rows}
    for each in poor:
        for row in (by_seat[seat.pk] for seat in seats.get(each.report.deputy_id, ()) if seat.pk in by_seat):
            row.scores[POOR_RESULT] = True
            row.talk |= each.calls_for_talk


def _in_place_of_result(row: DeputyAppraisal, average: Decimal | None, *, was_due: bool) -> Scores:
    """Return what counts for a deputy without a result, and note on the row why. A veto needs no decision."""
    if was_due:
        undecided = "" if row.veto else Unreported.OPEN
        row.unreported = row.appraisal.decisions.get("unreported", {}).get(str(row.mandate_id), undecided)
        return {RESULT: Decimal(0)} if row.unreported == Unreported.ZERO else {}
    row.averaged = average is not None
    return {} if average is None else {RESULT: average}


def _appraised(
    row: DeputyAppraisal, scheme: Scheme, scores: Scores, needed: set[str], earlier: list[bool]
) -> DeputyAppraisal:
    """A veto stands above any score, and above an exemption. `needed`: the sources without which there is no total."""
    row.scores = {source: str(points) for source, points in scores.items()}
    is_complete = scores and needed <= scores.keys() and row.unreported != Unreported.OPEN
    row.total = scheme.total(scores) if is_complete and not row.exempt else None
    band = band_of(scheme.bands, row.total) if row.total is not None else None
    row.band = VETOED if row.veto else NOT_APPRAISED if row.exempt else band.title if band else ""
    row.is_poor = bool(row.veto) or (band is not None and band.talk)
    row.talk = bool(row.veto) or is_reason_to_talk([*earlier, row.is_poor], scheme.poor_years)
    return row


def _save(appraisal: Appraisal, scheme: Scheme, rows: list[DeputyAppraisal]) -> None:
    """Rows keep their IDs: a deputy may have one open."""
    ranked = {row.mandate_id: row.total for row in rows if scheme.ranks and row.total is not None and not row.veto}
    ranks = ranks_of(ranked.values())
    for row in rows:
        row.rank = ranks[ranked[row.mandate_id]] if row.mandate_id in ranked else None
    gone = {*appraisal.deputy_appraisals.values_list("mandate", flat=True)} - {row.mandate_id for row in rows}
    appraisal.deputy_appraisals.filter(mandate__in=gone).delete()
    unanswerable = appraisal.objections.filter(mandate__in=gone, reply="")
    for objection in unanswerable:  # its page is gone, and it must not hold up the others
        objection.reply, objection.replied_at = NOT_IN_IT, timezone.now()
        objection.save(update_fields=["reply", "replied_at"])
        todos.refresh(AppraisalObjection, [objection.pk])
    DeputyAppraisal.objects.bulk_create(
        rows, 1000, update_conflicts=True, unique_fields=["appraisal", "mandate"], update_fields=CALCULATED
    )
    appraisal.worked_out_at = timezone.now()
    appraisal.save(update_fields=["worked_out_at", "term", "decisions"])


def _why_exempt(scheme: Scheme, months: int, decided: Exemption | None) -> str:
    """Stored with the result, so in the language of the papers."""
    if decided:
        return decided.reason if decided.is_exempt else ""
    return f"当年任职不满{scheme.least_months}个月" if months < scheme.least_months else ""


def _given_points(appraisal: Appraisal) -> Decimal:
    """What everybody starts the year with."""
    table = table_of(appraisal.congress, appraisal.year)
    return sum((line.points for line in table.rules.lines if line.granted), table.rules.base) if table else Decimal(0)


def _for_whole_year(points: Decimal, given: Decimal, mandate: Mandate, year: int) -> Decimal:
    """Given points are not earned by the day, and a deduction is not made larger."""
    first, last = date(year, 1, 1), date(year, 12, 31)
    days, whole = max(days_served(mandate, first, last), 1), (last - first).days + 1
    return max(points, half_up(given + (points - given) * whole / days, 2))


def _conversion(earned: Decimal, mandate: Mandate, year: int) -> dict[str, object]:
    """Kept with the row, because the ledger and the term may change after the appraisal is final."""
    first, last, end = date(year, 1, 1), date(year, 12, 31), end_of(mandate)
    term_ended = end is not None and end == mandate.term.ended_on and end < last
    return {"earned": str(earned), "days": max(days_served(mandate, first, last), 1), "term_ended": term_ended}


def _average(scores: Collection[Decimal]) -> Decimal | None:
    return sum(scores, Decimal(0)) / len(scores) if scores else None


def _with_public_results(reports: Sequence[Report]) -> set[int]:
    """Return the deputies all of whose results are public. An imported or returned result is private."""
    held = [result.pk for report in reports if (result := result_of(report))]
    public = set(Result.objects.filter(public_results(), pk__in=held).values_list("pk", flat=True))
    private = (report for report in reports if not (result := result_of(report)) or result.pk not in public)
    return {report.deputy_id for report in reports} - {report.deputy_id for report in private}


def _scores(
    appraisal: Appraisal, mandates: QuerySet[Mandate], reports: Sequence[Report]
) -> tuple[defaultdict[int, Scores], set[int]]:
    """Return each mandate's mark and imported scores, and the deputies whose file gives a grade but no votes."""
    scores: defaultdict[int, Scores] = defaultdict(dict)
    sources = {source.key for source in appraisal.scheme.sources}
    results: defaultdict[int, list[Decimal]] = defaultdict(list)
    without_votes = set()
    marks = Marks(appraisal.congress_id, appraisal.year)
    for report in reports:
        if (mark := marks.of(report)) is not None:
            results[report.mandate_id].append(mark)
        elif report.origin != Origin.HELD:
            without_votes.add(report.deputy_id)
    for mandate, worths in results.items():
        scores[mandate][RESULT] = sum(worths, Decimal(0)) / len(worths)
    for rating in appraisal.ratings.filter(mandate__in=mandates, source__in=sources):
        scores[rating.mandate_id][rating.source] = rating.points
    return scores, without_votes


def poor_years(mandates: Collection[int] | QuerySet[Mandate, Any], before: int) -> dict[int, list[bool]]:
    """Flag each preceding year as poor or not, oldest first, back to the nearest gap. A mandate covers one term."""
    known: defaultdict[int, dict[int, bool]] = defaultdict(dict)
    earlier = YearOutcome.objects.filter(mandate__in=mandates, year__lt=before)
    for mandate, year, poor in earlier.values_list("mandate", "year", "is_poor"):
        known[mandate][year] = poor
    return {mandate: list(_without_gap(years, before))[::-1] for mandate, years in known.items()}


def _without_gap(years: Mapping[int, bool], before: int) -> Iterator[bool]:
    """Yield values backwards from `before - 1` until a year is missing."""
    while (before := before - 1) in years:
        yield years[before]
