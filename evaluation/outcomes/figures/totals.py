"""A congress's totals over itself and those below it, as a county reports them. Counts only, never a name."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from django.db.models import Aggregate, Count, F, Q, QuerySet, Sum
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from evaluation.base.core.wording import labelled
from evaluation.base.roster.lower_offices import WORKS_HERE
from evaluation.base.roster.models import Congress, Mandate
from evaluation.base.roster.presenters.composition import Line, Part, parts_of, per_cent
from evaluation.base.roster.queries.composition import composition_among
from evaluation.base.roster.queries.visible import with_subordinates
from evaluation.base.roster.seats.terms import counted_in_all
from evaluation.cycle.rectification.overview import by_congress
from evaluation.work.duty.models import DutyYear
from evaluation.work.duty.queries import SUMS_OF_YEARS
from evaluation.work.station.models import Station, StationYear
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.states import State, SuggestionKind

# The first class with a word that the roster's entry holds; the last takes the rest.
ETHNIC_CLASSES = {"汉族": ("汉",), "少数民族": ("族",), "其他": ()}
EDUCATION_CLASSES = {
    "研究生": ("研究生", "硕士", "博士"),
    "大专": ("大专", "专科"),
    "本科": ("本科", "大学"),
    "高中（中专）": ("高中", "中专", "中技"),
    "初中及以下": ("初中", "小学"),
    "其他": (),
}


def totals_of(congress: Congress, year: int) -> Iterator[Part]:
    """Nothing for a congress without subordinates. The number of queries does not depend on theirs."""
    congresses = [congress, *with_subordinates(congress.pk).filter(WORKS_HERE).exclude(pk=congress.pk)]
    if len(congresses) > 1:
        for part in _parts(congresses, year):
            yield Part(labelled(_("All levels"), part.title), part.lines)


def _classed(written: Counter[str], classes: Mapping[str, Sequence[str]]) -> Counter[str]:
    """What another office typed about one deputy is not shown to its superior: only the class that it falls in."""
    classed: Counter[str] = Counter()
    for entry, count in written.items():
        fitting = (name for name, words in classes.items() if not words or any(word in entry for word in words))
        classed[next(fitting) if entry else ""] += count
    return classed


def _parts(congresses: Sequence[Congress], year: int) -> Iterator[Part]:
    keys = [congress.pk for congress in congresses]
    seats = _seats(keys, year)
    yield from _by_congress(_("Deputies"), congresses, _sums(seats, "term__congress", Count("pk")))
    made_of = composition_among(seats, by_seat=True)
    ethnicity, education = _classed(made_of.ethnicity, ETHNIC_CLASSES), _classed(made_of.education, EDUCATION_CLASSES)
    yield from parts_of(replace(made_of, group=Counter(), township=Counter(), ethnicity=ethnicity, education=education))
    yield from _attendance(congresses, year)
    accepted = Suggestion.objects.filter(
        term__congress__in=keys, kind=SuggestionKind.SUGGESTION, accepted_on__year=year
    )
    stations = Station.objects.filter(congress__in=keys)
    concerns = StationYear.objects.filter(station__congress__in=keys, year=year)
    for title, sums in (
        (_("Suggestions"), _sums(accepted.exclude(state=State.WITHDRAWN), "term__congress", Count("pk"))),
        (_("Stations"), _sums(stations, "congress", Count("pk"))),
        (_("Voter opinions"), _sums(concerns, "station__congress", Sum("heard"))),
    ):
        yield from _by_congress(title, congresses, sums)
    problems = dict(zip(keys, (row.counts for row in by_congress(congresses, year)), strict=True))
    for title, count in (
        (_("Problems raised"), "raised"),
        (_("Problems resolved"), "solved"),
        (_("Disputed"), "disputed"),
        (_("Not taken up"), "not_taken_up"),
        (pgettext("opinion", "Referred"), "referred"),
    ):
        yield from _by_congress(title, congresses, {key: getattr(counts, count) for key, counts in problems.items()})


def _seats(keys: Sequence[int], year: int) -> QuerySet[Mandate]:
    """Each seat once, although a town also lists the county's deputies who live there.

    A level is taken from the rosters of its own congresses, failing that from the first congress's, else from all.
    """
    seats = Mandate.objects.filter(counted_in_all(keys, year))
    listed = set(seats.order_by().values_list("level", "term__congress__level", "term__congress").distinct())
    at_home = {level for level, of_roster, _key in listed if level == of_roster}
    at_top = {level for level, _of_roster, key in listed if key == keys[0]} - at_home
    return seats.filter(
        Q(level=F("term__congress__level"))
        | Q(level__in=at_top, term__congress=keys[0])
        | ~Q(level__in=at_home | at_top)
    )


def _sums(rows: QuerySet[Any], congress: str, total: Aggregate) -> dict[int, int]:
    return dict(rows.order_by().values_list(congress).annotate(total=total))


def _by_congress(title: str, congresses: Sequence[Congress], sums: Mapping[int, int]) -> Iterator[Part]:
    """A congress without entries is listed with 0, so that a gap in the total shows."""
    if total := sum(sums.values()):
        counts = [(congress.name, sums.get(congress.pk, 0)) for congress in congresses]
        lines = [Line(name, count, per_cent(count, total)) for name, count in counts]
        yield Part(title, [Line(_("Total"), total, ""), *lines])


def _attendance(congresses: Sequence[Congress], year: int) -> Iterator[Part]:
    years = DutyYear.objects.filter(congress__in=congresses, year=year, invited__gt=0).order_by()
    summed: QuerySet[DutyYear, Any] = years.values("congress").annotate(**SUMS_OF_YEARS)
    sums = {row["congress"]: (row["sum_came"], row["sum_invited"]) for row in summed}
    if sums:
        rows = [(_("Total"), sum(came for came, _of in sums.values()), sum(of for _came, of in sums.values()))]
        rows += [(congress.name, *sums.get(congress.pk, (0, 0))) for congress in congresses]
        yield Part(_("Attendance at activities"), [Line(name, came, per_cent(came, of)) for name, came, of in rows])
