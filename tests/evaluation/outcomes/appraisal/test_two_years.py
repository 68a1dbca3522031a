"""Two years across a change of term come out as by a second count, which shares no code with the product."""

from datetime import date, timedelta

import pytest
import time_machine
from django.db.models import Sum

from documents.numerals import chinese_number
from evaluation.outcomes.appraisal.models import DeputyAppraisal, YearOutcome
from evaluation.outcomes.figures.statistics import all_parts
from evaluation.outcomes.points.models import Entry, YearScore
from tests.two_years import YEARS, live_two_years

BASE = 20
WORTH = {
    "session": 35, "research": 4, "leave": 0, "absent": -10, "station_duty": 5, "volunteering": 5, "visit_needy": 5,
    "donation": 0, "breach": -10, "other": 0,
}  # fmt: skip


def kinds_of(world, seat, year):
    own = (deed for deed in world.deeds if deed.stands and deed.name == seat.name and deed.day.year == year)
    return [deed.kind for deed in own if seat.first <= deed.day <= seat.last]


def points_of(kinds):
    return BASE + sum(WORTH[kind] for kind in kinds) + 5 * ("donation" in kinds)


def served_half_a_year(seat, year):
    first, last = max(seat.first, date(year, 1, 1)), min(seat.last, date(year, 12, 31))
    return first.month <= 6 + (first.day == 1) and last + timedelta(days=1) >= (
        date(year + (first.month + 5) // 12, (first.month + 5) % 12 + 1, first.day)
    )


def band_of(world, seat, year):
    kinds = kinds_of(world, seat, year)
    if "breach" in kinds:
        return "一票否决"
    if not served_half_a_year(seat, year):
        return "不参加考核"
    return "80分以上" if points_of(kinds) >= 80 else "60分至80分" if points_of(kinds) >= 60 else "不满60分"


def statistics_of(world, year):
    """The term with most days of the year, as it stood shortly before its or the year's end; and who came."""
    days = [date(year, 1, 1) + timedelta(days=number) for number in range(365)]
    terms = [world.serving(day)[0].term for day in days]
    term = max(set(terms), key=terms.count)
    last = [day for day, number in zip(days, terms, strict=True) if number == term][-2]
    kinds = [deed.kind for deed in world.deeds if deed.day.year == year]
    came, excused, absent = (
        kinds.count("session") + kinds.count("research"),
        kinds.count("leave"),
        kinds.count("absent"),
    )
    return {
        f"第{chinese_number(term)}届代表": [len(world.serving(last))] * 2,
        f"受邀{came + excused + absent}人次": [came, excused, absent],
    }


@pytest.mark.slow
@pytest.mark.django_db
@pytest.mark.parametrize("seed", [1, 5])
def test_points_appraisals_and_statistics_equal_a_naive_count(seed):
    world, poor = live_two_years(seed), {"一票否决", "不满60分"}
    expected = {}
    for year in YEARS:
        for seat in (seat for seat in world.seats if seat.first.year <= year <= seat.last.year):
            points, band = points_of(kinds_of(world, seat, year)), band_of(world, seat, year)
            was_poor = expected.get((seat.mandate.pk, year - 1), (0, ""))[1] in poor
            talk = band == "一票否决" or (band in poor and was_poor)
            expected[seat.mandate.pk, year] = (points, band, talk, seat.term)

    points = {key: row[0] for key, row in expected.items()}
    assert {(score.mandate_id, score.year): score.points for score in YearScore.objects.all()} == points
    ledger = Entry.objects.order_by().values_list("mandate", "year").annotate(Sum("points"))
    assert {(mandate, year): total for mandate, year, total in ledger} == points
    rows = DeputyAppraisal.objects.values_list("mandate", "appraisal__year", "band", "talk", "appraisal__term__number")
    assert sorted(rows) == sorted((*key, *row[1:]) for key, row in expected.items())
    for outcome in YearOutcome.objects.all():
        points, band, _talk, _term = expected.pop((outcome.mandate_id, outcome.year))
        assert outcome.band == band
        assert outcome.points == points or (outcome.points is None and band in {"不参加考核", "一票否决"})
    assert not expected
    assert Entry.objects.filter(turn__gt=0).exists(), "nothing was corrected"
    assert len({band for _mandate, _year, band, *_rest in rows}) >= 4
    for year in YEARS:
        with time_machine.travel("2027-01-06"):
            shown = {part.title: [line.count for line in part.lines] for part in all_parts(world.congress, year)}
        counted = statistics_of(world, year)
        assert {title: shown.get(title) for title in counted} == counted
