"""An earlier term's roster has the posts of that term, and does not bring them back."""

from datetime import date
from io import BytesIO

import pytest
from django.urls import reverse
from openpyxl import load_workbook

from evaluation.base.roster.actions.mandates import end_mandate
from evaluation.base.roster.models import Deputy, Mandate
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.base.roster.importing.test_re_election import BARE, EAST, HEADER, WEST
from tests.evaluation.base.roster.taking import take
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


def test_the_composition_is_that_of_the_term_from_which_it_was_opened(office):
    assert 'href="/deputies/composition/?term=15"' in office.get(reverse("deputies"), {"term": 15}).text
    page = office.get(reverse("composition"), {"term": 15})
    assert page.context["term"].number == 15
    assert 'href="?term=15&amp;format=xlsx"' in page.text
    assert 'href="/deputies/?term=15"' in page.text
    assert office.get(reverse("composition")).context["term"].number == 16


@pytest.mark.parametrize("is_elected_again", [True, False])
def test_the_export_says_who_left_and_is_read_again_without_a_change(people, is_elected_again):
    take(people, roster("教师"))
    leaver = Mandate.objects.get(deputy__name=BARE[0])
    end_mandate(mandate=leaver, ended_on=date(2026, 3, 5), reason="辞职", by=people.insider)
    change_term(congress=people.town, number=16, started_on=date(2026, 11, 26), by=people.insider)
    take(people, roster("教师") if is_elected_again else workbook(HEADER, (*EAST, "1965.01", "教师")))
    file = exported(sign_in(people.insider), 15)
    header, *rows = load_workbook(BytesIO(file)).active.values
    assert header[-1] == "备注"
    assert {row[1]: row[-1] for row in rows if row[-1]} == {BARE[0]: "2026年3月5日代表资格终止"}
    before = list(leaver.deputy.mandates.values())
    preview = take(people, file)
    assert (preview.questions, preview.errors) == ([], [])
    assert {warning.code for warning in preview.warnings} == {"phone_missing"}
    assert list(leaver.deputy.mandates.values()) == before
