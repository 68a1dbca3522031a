"""An earlier term's roster has the posts of that term, and does not bring them back."""

from datetime import date
from io import BytesIO

import pytest
from django.urls import reverse
from openpyxl import load_workbook

from evaluation.roster.models import Deputy, Mandate
from evaluation.succession.actions.seats import change_term
from tests.evaluation.roster.importing.test_re_election import BARE, EAST, HEADER, WEST
from tests.evaluation.roster.taking import take
from tests.people import sign_in
from tests.tables import workbook


def roster(post, other_post=None):
    return workbook(HEADER, (*EAST, "1965.01", post), (*WEST, "1985.09", "村医"), (*BARE, None, other_post))


@pytest.fixture
def office(people):
    take(people, roster("教师"))
    change_term(congress=people.town, number=16, started_on=date(2026, 11, 26), by=people.insider)
    take(people, roster("副校长", "站长"))
    return sign_in(people.insider)


def exported(office, term):
    return office.get(reverse("deputies"), {"term": term, "format": "xlsx"}).getvalue()


@pytest.mark.parametrize(("term", "posts"), [(15, {"教师"}), (16, {"副校长", "站长"})])
def test_the_export_has_the_posts_of_its_term(office, term, posts):
    cells = {cell for row in load_workbook(BytesIO(exported(office, term))).active.values for cell in row}
    assert cells & {"教师", "副校长", "站长"} == posts


def test_the_page_tells_a_namesake_by_the_post_of_its_term(office):
    assert "甄同名（教师）" in office.get(reverse("deputies"), {"term": 15}).text


def test_the_old_export_leaves_the_present_posts(office, people):
    before = set(Deputy.objects.values_list("pk", "employer_title"))
    take(people, exported(office, 15))
    assert set(Deputy.objects.values_list("pk", "employer_title")) == before


@pytest.mark.usefixtures("office")
@pytest.mark.parametrize("has_first_days", [True, False])
def test_a_new_roster_may_give_the_old_post_again(people, has_first_days):
    if not has_first_days:
        Mandate.objects.update(started_on=None)
    take(people, roster("教师"))
    assert Deputy.objects.filter(employer_title="教师").exists()
