"""Deputies' years, for the duty file and the term's table: report, result, problems, attendance, points, appraisal."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any, NamedTuple

from django.db.models import BooleanField, Exists, ExpressionWrapper, OuterRef, Q, QuerySet
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_clauses
from evaluation.base.roster.models import Mandate, Membership, Term
from evaluation.base.roster.seats.holding import end_of, start_of
from evaluation.base.roster.seats.levels import OWN_LEVEL
from evaluation.base.roster.seats.own_terms import OwnTerm, Service, report_years, services
from evaluation.base.roster.seats.reported import Origin, Report, reports_of, years_covered
from evaluation.cycle.opinion.queries import problems_put_off
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import IN_FORCE, Participation, Stage
from evaluation.cycle.plan.steps import with_step
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.problems.courses import first_years, latest_of
from evaluation.cycle.rectification.queries import visible_to as items_visible_to
from evaluation.cycle.rectification.queries import with_disputes
from evaluation.cycle.result.models import StepRecord
from evaluation.outcomes.appraisal.models import Commendation, YearOutcome
from evaluation.outcomes.appraisal.presenters.file_year import FileYear, outstanding_problem
from evaluation.outcomes.appraisal.queries import has_left
from evaluation.outcomes.points.ledger.posting import bring_up_to_date
from evaluation.outcomes.points.models import Entry, YearScore
from evaluation.outcomes.points.queries import has_points, years_touched
from evaluation.outcomes.points.wording import number

_FEW_MONTHS = 3  # a term that ends in them has no work of that year


class _Seat(NamedTuple):
    deputy: int
    term_number: int
    level: str


class TermYears(NamedTuple):
    """By mandate ID: what a reader may see of each year, and the years that count for coverage."""

    told: dict[int, dict[int, FileYear]]
    reported: dict[int, set[int]]


def years_of(
    mandates: Sequence[Mandate],
    reader: Membership,
    *,
    left_out: bool = True,
    served: Mapping[int, Service] | None = None,
) -> TermYears:
    """Return the years of these mandates, each from its first year to its last or today's.

    The mandates are of one term, one for each person. The number of queries does not depend on how many they are.
    `left_out`: also find the years whose plan does not have the deputy, which costs a query.
    `served`: their `services`, if the caller has read them.
    """
    years = _Years(mandates, reader, served)
    reports = reports_of(list(years.seats), reader, with_second=True)
    if mandates:
        years.add_points()
        years.add_honours()
        years.add_reports(reports)
        years.add_assessments(left_out=left_out)
        years.name_former_terms()
    rows = ((row.mandate_id, row.year) for report in reports for row in report.rows)
    told = {mandate.pk: years.by_deputy[mandate.deputy_id] for mandate in mandates}
    return TermYears(told, years_covered(rows, years.served))


def marginal_years(term: Term | OwnTerm) -> set[int]:
    """Return the years that a term only touches. They are told only where something happened in them."""
    (first, last), end = report_years(term), term.ended_on or timezone.localdate()
    is_brief = end.month <= _FEW_MONTHS and (term.ended_on or end.year > last)
    return {*range(term.started_on.year, first), *([end.year] if is_brief else [])}


def scores_of(term: Term) -> QuerySet[Any]:
    """Return a term's scores with `is_told`: the year `has_points`, not all nought, nor base alone if marginal."""
    scores = YearScore.objects.filter(mandate__term=term).order_by()
    earned = Entry.objects.filter(mandate=OuterRef("mandate"), year=OuterRef("year")).exclude(key="start")
    kept = has_points(term.congress_id, years_touched(term)) & Q(year__in=scores.exclude(points=0).values("year"))
    told = kept & (~Q(year__in=marginal_years(term)) | Exists(earned))
    return scores.annotate(is_told=ExpressionWrapper(told, BooleanField()))


def service_of(mandate: Mandate, first_day: date | None = None) -> str:
    """Return when a mandate began and ended, where it was not held for the whole term. Why it ended is private.

    `first_day`: of the seat's own term, if that is not the roster's.
    """
    said = []
    if start_of(mandate) > max(mandate.term.started_on, first_day or date.min):
        said.append(_("In office from %(day)s") % {"day": date_format(start_of(mandate))})
    if mandate.ended_on and has_left(mandate):
        said.append(_("Mandate ended on %(day)s") % {"day": mandate.end_in_words})
    return join_clauses(said)


def _empty_years(mandate: Mandate, since: date) -> dict[int, FileYear]:
    today, end = timezone.localdate(), end_of(mandate)
    last = min(end or today, today)
    return {
        year: FileYear(year, year == today.year, is_over=year < today.year or last == end)
        for year in range(since.year, last.year + 1)
    }


class _Years:
    def __init__(self, mandates: Sequence[Mandate], reader: Membership, served: Mapping[int, Service] | None) -> None:
        self.mandates = {mandate.deputy_id: mandate for mandate in mandates}
        honours = Commendation.objects.filter(mandates=OuterRef("pk"))
        seats = Mandate.objects.filter(deputy__in=self.mandates).annotate(has_honour=Exists(honours))
        attendance = (f"duty_years__{name}" for name in ("year", "invited", "came", "excused"))  # spares a query
        rows = seats.annotate(is_own=OWN_LEVEL).values_list(
            "is_own", "pk", "deputy", "term__number", "level", "has_honour", *attendance
        )
        if served is None:
            has_other_level = not all(is_own for is_own, *_rest in rows)
            served = services([mandate.pk for mandate in mandates]) if has_other_level else {}
        self.reader, self.served = reader, served
        first_seats = {
            mandate: served[mandate.pk].first_seat if mandate.pk in served else mandate for mandate in mandates
        }
        self.by_deputy = {
            mandate.deputy_id: _empty_years(mandate, start_of(first)) for mandate, first in first_seats.items()
        }
        continued = {seat for service in served.values() for seat in service.seats}
        self.seats: dict[int, _Seat] = {}  # of any term and level
        self._commended: set[int] = set()  # of these seats
        for _is_own, pk, deputy, term, level, has_honour, year, invited, came, excused in rows:
            if has_honour:
                self._commended.add(pk)
            number = self.mandates[deputy].term.number if pk in continued else term  # told as one term
            seat = self.seats[pk] = _Seat(deputy, number, level)
            if not self._is_of_other_term(seat) and (told := self.by_deputy[deputy].get(year)):
                told.invited += invited
                told.came += came
                told.excused += excused
        self.levels: dict[tuple[int, int], set[str]] = defaultdict(set)  # by deputy and number of the term
        for seat in self.seats.values():
            self.levels[seat.deputy, seat.term_number].add(seat.level)
            if not self._is_of_other_term(seat) and seat.level != self.mandates[seat.deputy].level:
                for told in self.by_deputy[seat.deputy].values():
                    told.has_other_seat = True

    def _is_of_other_term(self, seat: _Seat) -> bool:
        return seat.term_number != self.mandates[seat.deputy].term.number

    def _has_level_in_both(self, seat: _Seat) -> bool:
        """Return whether the deputy sat at one level in this seat's term and in the one that is told."""
        told = self.levels[seat.deputy, self.mandates[seat.deputy].term.number]
        return not told.isdisjoint(self.levels[seat.deputy, seat.term_number])

    def _heir(self, seat: _Seat) -> FileYear | None:
        """Return the year that tells of the open problems of this seat, if it is of an earlier term."""
        own, years = self.mandates[seat.deputy], self.by_deputy[seat.deputy]
        if seat.term_number >= own.term.number or not self._has_level_in_both(seat) or not years:
            return None
        return years[min(years.keys() - marginal_years(own.term) or years)]

    def add_points(self) -> None:
        mandates = {mandate.pk: self.by_deputy[deputy] for deputy, mandate in self.mandates.items()}
        first, *others = self.mandates.values()
        scores = scores_of(first.term).filter(mandate__in=mandates).values_list("mandate", "year", "points", "is_told")
        last_year, began = timezone.localdate().year - 1, timezone.now()
        recent = {year for _mandate, year, _points, _is_told in scores if year >= last_year}
        counts = [
            bring_up_to_date(first.deputy.congress, year, None if others else first.pk) for year in sorted(recent)
        ]
        is_stale = any(count.at and count.at >= began for count in counts)
        for mandate, year, points, is_told in scores.all() if is_stale else scores:
            if is_told and (told := mandates[mandate].get(year)):
                told.points = number(points)
        outcomes = YearOutcome.objects.filter(mandate__in=mandates)
        for mandate, year, score, band, code in outcomes.values_list(
            "mandate", "year", "points", "band", "appraisal__code"
        ):
            if told := mandates[mandate].get(year):
                told.band, told.appraisal_code, total = band, code or "", "" if score is None else number(score)
                if code and total not in {"", told.points}:  # the band is not that of the points
                    words = _("Appraised at %(total)s: %(band)s") if band else _("Appraised at %(total)s")
                    told.band = words % {"total": total, "band": band}

    def name_former_terms(self) -> None:
        """Mark the reports that a deputy of another congress made in its previous term, on the same seat."""
        for deputy, mandate in self.mandates.items():
            service = self.served.get(mandate.pk)
            if service is None or service.term.number is None:
                continue
            for year, told in self.by_deputy[deputy].items():
                if told.reports and year <= service.since.year and not service.includes(year):
                    told.other_term = service.term.number - 1

    def add_honours(self) -> None:
        chosen = Commendation.objects.filter(mandates__in=self._commended).values_list("mandates", "year", "decided_by")
        for mandate, year, decided_by in chosen:
            seat = self.seats[mandate]
            if not self._is_of_other_term(seat) and (told := self.by_deputy[seat.deputy].get(year)):
                told.honour = _("Outstanding deputy") if decided_by else _("Commended in the annual appraisal")

    def add_reports(self, reports: Sequence[Report]) -> None:
        """A deputy who was elected again reports once in the year of the change, and both terms tell of it."""
        for report in sorted(reports, key=self._was_in_other_term):
            seat, is_foreign = self.seats[report.mandate_id], self._was_in_other_term(report)
            self._add_imported_problems(report)
            told = self._year_of(report)
            if told is None or (is_foreign and not self._has_level_in_both(seat)):
                continue
            if is_foreign and told.reports and not told.other_term:
                continue
            told.other_term = seat.term_number if is_foreign else 0
            told.reports.append(report)

    def _year_of(self, report: Report) -> FileYear | None:
        """Return the year that tells of a report. One that counts for the seat is told even if the seat had ended."""
        years, seat = self.by_deputy[report.deputy_id], self.mandates[report.deputy_id]
        if report.mandate_id == seat.pk and report.year > max(years, default=0):
            years[report.year] = FileYear(report.year, report.year == timezone.localdate().year, is_over=True)
        return years.get(report.year)

    def _was_in_other_term(self, report: Report) -> bool:
        return all(self._is_of_other_term(self.seats[row.mandate_id]) for row in report.rows)

    def _add_imported_problems(self, report: Report) -> None:
        """Of another term's problems only the open ones are told."""
        for row in report.rows:
            if row.origin != Origin.IMPORTED or row.outcome is None or not (prior := row.outcome.record).problem:
                continue
            seat = self.seats[row.mandate_id]
            if prior.has_open_problem and (heir := self._heir(seat)):
                heir.inherited.append((prior.year, prior.problem, ""))
            elif not self._is_of_other_term(seat) and (told := self.by_deputy[seat.deputy].get(prior.year)):
                told.imported_problems.append(prior)

    def add_assessments(self, *, left_out: bool) -> None:
        congress_id = next(iter(self.mandates.values())).term.congress_id
        years = {year for own in self.by_deputy.values() for year in own}
        plans = Plan.objects.filter(congress=congress_id, year__in=years, state__in=IN_FORCE).only("year", "process")
        plans = plans if left_out else plans.none()
        listed = Assessment.objects.filter(
            Q(mandate__in=self.seats) | Q(mandate=None, plan__in=[plan.pk for plan in plans]), plan__state__in=IN_FORCE
        )
        rectifies = ExpressionWrapper(with_step(Stage.RECTIFICATION), BooleanField())
        has_steps = Exists(StepRecord.objects.filter(assessment=OuterRef("pk")))
        rows = listed.annotate(rectifies=rectifies, has_steps=has_steps).order_by("pk")
        columns = ("pk", "name", "participation", "rectifies", "has_steps", "plan__year", "mandate")
        named = rows.values_list(*columns, named=True)
        typed: dict[int, set[str]] = defaultdict(set)  # a name that is not tied to the roster may be a deputy's
        of_seats = []
        for row in named:
            if row.mandate:
                of_seats.append((self.seats[row.mandate], row))
            else:
                typed[row.plan__year].add(row.name)
        for year in {plan.year for plan in plans if plan.is_year}:  # only a year's plan leaves anybody out
            for deputy, own in self.by_deputy.items():
                if year in own and self.mandates[deputy].deputy.name not in typed[year]:
                    own[year].is_known = True
        told_in: dict[int, FileYear] = {}
        for seat, row in of_seats:
            if not self._is_of_other_term(seat) and (told := self.by_deputy[seat.deputy].get(row.plan__year)):
                told_in[row.pk] = told
                told.is_known = True
                told.rectifies |= row.rectifies
                told.has_steps |= row.has_steps
                if told.participation != Participation.ACTIVE:
                    told.participation = row.participation
        heirs = {row.pk: (heir, row.plan__year) for seat, row in of_seats if (heir := self._heir(seat))}
        if told_in or heirs:
            self._add_items(told_in, heirs)
        self._add_put_off({pk: told for pk, told in told_in.items() if told.participation != Participation.ACTIVE})

    def _add_put_off(self, absent: dict[int, FileYear]) -> None:
        if absent:
            for pk in problems_put_off(self.reader).filter(assessment__in=absent).values_list("assessment", flat=True):
                absent[pk].put_off += 1

    def _add_items(self, told_in: dict[int, FileYear], heirs: dict[int, tuple[FileYear, int]]) -> None:
        """Add rectification items by assessment ID. Of another term's problems only the open ones are told."""
        items = items_visible_to(self.reader).select_related(None).filter(assessment__in={*told_in, *heirs})
        listed = list(with_disputes(items, self.reader).order_by("pk"))
        gone_on = _open_beyond(listed, self.reader)
        raised_in = first_years([item for item in listed if item.is_outstanding or item.pk in gone_on])
        for item in listed:
            if item.assessment_id in heirs:
                heir, year = heirs[item.assessment_id]
                if item.is_outstanding:
                    heir.inherited.append((raised_in.get(item.code, year), outstanding_problem(item), item.code))
            else:
                told = told_in[item.assessment_id]
                told.items.append(item)
                told.raised_in = raised_in
                if item.pk in gone_on:
                    told.inherited.append((raised_in.get(item.code, told.year), gone_on[item.pk], item.code))


def _open_beyond(items: Sequence[Item], reader: Membership) -> dict[int, str]:
    """Return, by ID, the words of those that were carried into a later term and are still open there."""
    followed = {item.came_from_id for item in items}
    latest = latest_of([item for item in items if item.pk not in followed], reader)
    return {pk: outstanding_problem(item) for pk, item in latest.items() if item.pk != pk and item.is_outstanding}
