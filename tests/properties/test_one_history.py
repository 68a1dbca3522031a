"""The same years give the same coverage, table, points and appraisal, whether they were held here or imported."""

import os
from dataclasses import dataclass
from datetime import date
from random import Random

import pytest
from django.db import transaction
from django.urls import reverse

from evaluation.base.roster.seats.reported import reported_years
from evaluation.cycle.plan.selection.proposal import proposal
from evaluation.cycle.result.tally.actions import record_held_meeting
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal
from evaluation.outcomes.appraisal.marks import Marks, counted_reports
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.models import YearScore
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.evaluation.outcomes.figures.term.office import printed, send
from tests.evaluation.outcomes.points.office import adopt, enter
from tests.factories import make_assessment, make_plan
from tests.people import make_deputy
from voting.count.totals import SheetTotals, TotalsRow

pytestmark = pytest.mark.slow
YEARS, VOTERS = (2023, 2024, 2025), 30
SCALES = (("满意", "基本满意", "不满意"), ("优秀", "称职", "基本称职", "不称职"))


@dataclass
class Heard:
    """What the test itself knows of one report."""

    name: str
    day: date
    votes: dict[str, int]
    abstained: int

    @property
    def grade(self):
        """Return the best grade that has more than half of the ballots together with the better ones."""
        counts, scale = list(self.votes.values()), list(self.votes)
        return next((grade for at, grade in enumerate(scale, 1) if 2 * sum(counts[:at]) > VOTERS), scale[-1])


def draw(chance, names, scale):
    for year in YEARS:
        for name in chance.sample(names, chance.randint(1, 3)):
            abstained = chance.randint(0, 2)
            cast = chance.choices(scale, [chance.random() ** 2 + 0.01 for _grade in scale], k=VOTERS - abstained)
            day = date(year, chance.randint(3, 11), chance.randint(1, 28))
            yield Heard(name, day, {grade: cast.count(grade) for grade in scale}, abstained)


def hold_meetings(people, reports, scale):
    plans = {year: make_plan(people.town, year=year, scale=list(scale)) for year in YEARS}
    for report in reports:
        plan = plans[report.day.year]
        about = make_assessment(plan, people.term.mandates.get(deputy__name=report.name))
        row = TotalsRow(tuple(report.votes.values()), blank=report.abstained)
        totals = SheetTotals(due=VOTERS, present=VOTERS, issued=VOTERS, returned=VOTERS, invalid=0, rows=(row,))
        sheet = signed_sheet([about], held_on=report.day, notified_on=report.day, totals=totals)
        record_held_meeting(plan=plan, sheet=sheet, by=people.insider)


def import_list(clerk, reports, scale, chance):
    """The columns of the votes stand in any order, and a cell may be empty for no votes."""
    grades, nought = chance.sample(scale, len(scale)), chance.choice(["", "0"])
    rows = [["姓名", "述职日期", "参评人数", *grades, "弃权", "评议结果"]]
    for report in reports:
        votes = [report.votes[grade] or nought for grade in grades]
        rows.append([report.name, report.day, VOTERS, *votes, report.abstained, report.grade])
    send(clerk, "\n".join(",".join(map(str, row)) for row in rows))


def everything_derived(people, clerk):
    appraised = {}
    for year in YEARS:
        count_year(people.town, year)
        appraisal = begin_appraisal(congress=people.town, year=year, scheme="halves", by=people.insider)
        appraised[year] = set(appraisal.deputy_appraisals.values_list("mandate", "total", "band"))
    coming = make_plan(people.town, year=2026)
    coming.term = people.term
    table = printed(clerk, reverse("term_table")).replace("标“*”的据历年述职登记表。", "").replace("*", "")
    return {
        "coverage": {seat: years for seat, years in reported_years(people.term.mandates.all()).items() if years},
        "table": table,
        "points": set(YearScore.objects.values_list("mandate", "year", "points")),
        "appraisal": appraised,
        "proposal": proposal(coming).chosen,
    }


@pytest.mark.parametrize("number", range(2))
@pytest.mark.parametrize("scale", SCALES)
def test_meetings_and_an_import_give_the_same_history(people, signed_in, scale, number):
    chance = Random(f"{os.environ['TEST_SEED']} {scale} {number}")  # noqa: S311 - no secret
    people.term.started_on = date(2022, 1, 10)
    people.term.save()
    for name in ("柳承安", "石晚晴", "江听澜"):
        make_deputy(people.town, people.term, name, group=people.first_group)
    adopt(people, "default", year=YEARS[0])
    for year in YEARS:
        enter(people, "station_duty", day=date(year, 2, 3))
    seats = dict(people.term.mandates.order_by("pk").values_list("deputy__name", "pk"))
    reports, clerk = list(draw(chance, list(seats), scale)), signed_in(people.insider)

    with transaction.atomic():
        hold_meetings(people, reports, scale)
        held = everything_derived(people, clerk)
        transaction.set_rollback(True)
    import_list(clerk, reports, scale, chance)
    imported = everything_derived(people, clerk)

    for subject, expected in held.items():
        assert imported[subject] == expected, subject
    covered = {(seat, year) for seat, years in held["coverage"].items() for year in years}
    assert covered == {(seats[report.name], report.day.year) for report in reports}
    assert covered <= {(seat, year) for seat, year, points in held["points"] if points}


@pytest.mark.parametrize(("scale", "cells", "mark"), [(SCALES[0], ",15,15", 30), (SCALES[1], ",30,,", 80)])
def test_a_grade_that_nobody_gave_in_a_whole_list_stays_in_its_scale(people, signed_in, scale, cells, mark):
    send(signed_in(people.insider), f"年度,姓名,{','.join(scale)}\n2025,唐小溪,{cells}")
    [report] = counted_reports(2025, people.term.mandates.all())
    assert Marks(people.town.pk, 2025).of(report) == mark
