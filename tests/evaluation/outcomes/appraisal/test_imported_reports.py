"""An imported report counts in points and in the appraisal."""

from datetime import date

import pytest
from django.urls import reverse

from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal
from evaluation.outcomes.appraisal.papers.results import _scoring
from evaluation.outcomes.points.models import MeetingsOnlyYear
from tests.evaluation.base.roster.importing.test_table_imports import upload
from tests.evaluation.outcomes.figures.term.office import HEAD, send
from tests.evaluation.outcomes.points.office import adopt, confirm, enter, keep_points, points

RATED = HEAD + "2025,唐小溪,2025-10-15,30,27,3,,满意,,"
GRADED = HEAD + "2025,唐小溪,,,,,,满意,,"


@pytest.fixture
def clerk(people, signed_in):
    adopt(people, "default")
    keep_points(people)
    return signed_in(people.insider)


def appraised(people, clerk, table):
    send(clerk, table)
    confirm(clerk, upload(clerk, reverse("import_balances"), "table", "2025年度积分\n姓名,积分\n唐小溪,66"))
    appraisal = begin_appraisal(congress=people.town, year=2025, scheme="halves", by=people.insider)
    return appraisal.deputy_appraisals.get(mandate=people.deputy_mandate)


def test_imported_votes_give_a_mark_and_an_imported_total_includes_the_report(people, clerk):
    row = appraised(people, clerk, RATED)
    assert (row.total, row.band) == (81, "优秀")  # (27 × 100 + 3 × 60) ÷ 30 = 96, and 66 points


def test_a_grade_without_votes_gives_no_mark_and_is_not_denied(people, clerk):
    row = appraised(people, clerk, GRADED)
    said = str(_scoring(row.appraisal))
    assert (row.total, "只有等次、没有票数" in said, "没有述职测评结果" in said) == (66, True, False)


@pytest.mark.parametrize("table", [RATED, GRADED])
def test_an_imported_report_earns_what_a_record_of_it_earns_and_only_once(people, clerk, table):
    before = points(people)
    send(clerk, table)
    with_report = points(people)
    for mandate in (people.deputy_mandate, people.other_mandate):
        enter(people, "report_to_voters", mandate, day=date(2025, 10, 15))
    assert before < with_report == points(people) == points(people, people.other_mandate)


def test_it_earns_nothing_in_a_year_that_was_counted_before_the_upgrade(people, clerk):
    before = points(people)
    MeetingsOnlyYear.objects.create(congress=people.town, year=2025)
    send(clerk, RATED)
    assert points(people) == before
