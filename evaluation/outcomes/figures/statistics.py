"""Annual statistics on deputy work. They are computed, never entered by hand, so the totals are consistent.

Covers composition, participation, suggestions, stations and problems, by level, group and year.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from django.db.models import Count, QuerySet, Sum
from django.db.models.functions import ExtractYear
from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext

from evaluation.base.core.wording import labelled
from evaluation.base.roster.models import Congress
from evaluation.base.roster.presenters.composition import Line, Part, parts_of, per_cent
from evaluation.base.roster.queries.composition import composition_of
from evaluation.base.roster.seats.terms import counted_in, term_of_year
from evaluation.base.roster.states import Level
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.presenters.lists import named_counts
from evaluation.cycle.rectification.problems.sums import sums_by
from evaluation.cycle.rectification.queries import FOLLOWED
from evaluation.outcomes.figures.totals import totals_of
from evaluation.outcomes.points.ledger.sources import counted
from evaluation.outcomes.points.ledger.work import verified_records, work_by_name
from evaluation.work.duty.models import DutyYear, Record
from evaluation.work.duty.queries import SUMS_OF_YEARS, facts_of
from evaluation.work.duty.states import ActivityState
from evaluation.work.station.models import Station, StationYear
from evaluation.work.station.ratings.reception_days import reception_days
from evaluation.work.suggestion.figures.yearly import Figures
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.states import State as Suggested
from evaluation.work.suggestion.states import SuggestionKind

YEARS = 5  # years to compare


@dataclass(frozen=True, slots=True)
class Chapter:
    """A section of the statistics, computed on demand."""

    key: str
    title: str | Promise
    count: Callable[[Congress, int], Iterable[Part]]


def _composition(congress: Congress, year: int) -> Iterator[Part]:
    if term := term_of_year(congress.pk, year):
        made_of = composition_of(term, year)
        if made_of.people:
            lines = [
                Line(pgettext("how many", "People"), made_of.people, ""),
                Line(_("Mandates"), made_of.mandates, ""),
            ]
            yield Part(_("The deputies of term %(number)s") % {"number": term.in_words}, lines)
            yield from parts_of(made_of)


def _participation(congress: Congress, year: int) -> Iterator[Part]:
    yield from _attendance(congress, year)
    records = verified_records(Record.objects.filter(congress=congress, day__year=year)).order_by("kind")
    if counts := work_by_name(congress, counted(congress, facts_of(records))):
        lines, total = counts.most_common(), counts.total()
        yield Part(_("Duty records, including ledgers: %(count)s") % {"count": total}, _of_all(lines, total))


def _attendance(congress: Congress, year: int) -> Iterator[Part]:
    """Attendance as a share of invitations. Uninvited attendance is not counted."""
    found = DutyYear.objects.filter(congress=congress, year=year, invited__gt=0).order_by()
    sums = found.aggregate(**SUMS_OF_YEARS)
    invited, came, excused = (sums[f"sum_{name}"] for name in ("invited", "came", "excused"))
    if not invited:
        return
    lines = ((_("Attended"), came), (_("On leave"), excused), (_("Absent without leave"), invited - came - excused))
    yield Part(_("Invitations: %(count)s") % {"count": invited}, _of_all(lines, invited))
    by_level = {name: (done, of) for name, done, of in _sums(found, "mandate__level")}
    levels = [(str(level.label), *by_level[level]) for level in Level if level in by_level]
    yield _shares(_("Attendance by level"), levels)
    groups = _sums(found.order_by("mandate__group__order", "mandate__group__name"), "mandate__group__name")
    yield _shares(_("Attendance by group"), [(name or _("Not in a group"), done, of) for name, done, of in groups])


def _sums(found: QuerySet[DutyYear], by: str) -> Iterator[tuple[Any, int, int]]:
    """Yield (value, attended, invited), grouped by the field `by`."""
    for row in found.values(by).annotate(**SUMS_OF_YEARS):
        yield row[by], row["sum_came"], row["sum_invited"]


def _suggestions(congress: Congress, year: int) -> Iterator[Part]:
    """The same statistics as in the suggestion handling report."""
    figures = Figures(congress, year)
    if figures.total:
        for block in figures.blocks():
            yield Part(
                labelled(_("Suggestions"), block.title),
                [Line(line.words, line.count, line.share) for line in block.lines],
            )


def _stations(congress: Congress, year: int) -> Iterator[Part]:
    stations = Station.objects.filter(congress=congress)
    people = Count("deputies__deputy", distinct=True, filter=counted_in(congress.pk, year, "deputies"))
    sums = stations.aggregate(all=Count("pk", distinct=True), people=people)
    if not sums["all"]:
        return
    days = reception_days(stations.values_list("pk", flat=True), year)
    held = sum(day.state == ActivityState.HELD for own in days.values() for day in own)
    lines = [(_("Stations"), sums["all"]), (_("Deputies at stations"), sums["people"]), (_("Receptions held"), held)]
    yield Part(_("Stations"), [Line(words, count, "") for words, count in lines])
    years = StationYear.objects.filter(station__congress=congress, year=year)
    heard, *outcomes = years.aggregate(
        *(Sum(name) for name in ("heard", "answered", "solved", "taken_up", "solved_indirectly"))
    ).values()
    if heard:
        names = [_("Replied to or referred"), _("Confirmed resolved by voters"), _("Taken up as suggestions")]
        if outcomes[-1]:
            names.append(_("Resolved: recorded, or with a reissued code"))
        yield Part(
            _("Voters' concerns: %(count)s") % {"count": heard}, _of_all(zip(names, outcomes, strict=False), heard)
        )


def _problems(congress: Congress, year: int) -> Iterator[Part]:
    lists = Assessment.objects.filter(plan__congress=congress, plan__year=year, plan__state__in=FOLLOWED)
    (_raised, total), *ends = named_counts(sums_by(lists, "plan__year")[year].counts)
    if total:
        yield Part(
            _("Problems raised in evaluations: %(count)s") % {"count": total},
            _of_all([end for end in ends if end[1]], total),
        )


def _years(congress: Congress, year: int) -> Iterator[Part]:
    """Trends up to `year`, for measures with at least two years of data."""
    last = range(year - YEARS + 1, year + 1)
    duty = DutyYear.objects.filter(congress=congress, year__in=last, invited__gt=0).order_by("year")
    if len(rows := [(str(one), done, of) for one, done, of in _sums(duty, "year")]) > 1:
        yield _shares(_("Attendance by year"), rows)
    accepted = Suggestion.objects.filter(term__congress=congress, kind=SuggestionKind.SUGGESTION).exclude(
        state=Suggested.WITHDRAWN
    )
    made = accepted.annotate(year=ExtractYear("accepted_on")).order_by("year")
    suggested = made.values_list("year").annotate(count=Count("pk"))
    heard = (
        StationYear.objects.filter(station__congress=congress)
        .order_by("year")
        .values_list("year")
        .annotate(Sum("heard"))
    )
    for title, found in ((_("Suggestions by year"), suggested), (_("Voters' concerns by year"), heard)):
        lines = [Line(str(one), count, "") for one, count in found if count and one in last]
        if len(lines) > 1:
            yield Part(title, lines)


def _of_all(lines: Iterable[tuple[str, int]], of: int) -> list[Line]:
    return [Line(words, count, per_cent(count, of)) for words, count in lines]


def _shares(title: str, rows: Iterable[tuple[str, int, int]]) -> Part:
    """Build a part from (label, count, total) rows."""
    return Part(title, [Line(words, done, per_cent(done, of)) for words, done, of in rows])


CHAPTERS = (
    Chapter("composition", gettext_lazy("Composition"), _composition),
    Chapter("participation", gettext_lazy("Participation in activities"), _participation),
    Chapter("suggestions", gettext_lazy("Suggestions"), _suggestions),
    Chapter("stations", gettext_lazy("Liaison stations"), _stations),
    Chapter("problems", gettext_lazy("Rectification"), _problems),
    Chapter("years", gettext_lazy("Year by year"), _years),
    Chapter("totals", gettext_lazy("Totals with lower congresses"), totals_of),
)


def all_parts(congress: Congress, year: int) -> list[Part]:
    return [part for chapter in CHAPTERS for part in chapter.count(congress, year)]
