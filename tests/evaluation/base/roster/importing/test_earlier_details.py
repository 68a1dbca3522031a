"""An earlier term's composition and roster keep the details of that term, and do not bring them back."""

from datetime import date
from io import BytesIO

import pytest
from django.urls import reverse
from openpyxl import load_workbook

from evaluation.administration.account.own_data import sheets_of
from evaluation.base.roster.actions.congress import correct_term, take_back_term
from evaluation.base.roster.models import Deputy, Mandate, Term
from evaluation.base.roster.queries.composition import composition_of
from evaluation.outcomes.appraisal.papers.duty_files import duty_file
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.base.roster.taking import take
from tests.people import sign_in
from tests.tables import workbook

HEADER = ("姓名", "代表层级", "出生年月", "工作单位及职务", "政治面貌", "民族", "文化程度", "类别", "乡镇")
FIELDS = ("party", "ethnicity", "education", "category", "township")
OLD, NEW = ("群众", "汉", "高中", "农民", "竹溪镇"), ("中共党员", "畲族", "大专", "干部", "荷塘镇")


def roster(details, *first_day):
    header = (*HEADER, "任职起始日期") if first_day else HEADER
    return workbook(header, ("甄连任", "乡镇", "1965.01", "教师", *details, *first_day))


def details_now():
    return Deputy.objects.values_list(*FIELDS).get(name="甄连任")


def change(people):
    change_term(congress=people.town, number=16, started_on=date(2026, 11, 26), by=people.insider)
    people.term.refresh_from_db()
    return Term.objects.get(congress=people.town, number=16)


def exported(people):
    return sign_in(people.insider).get(reverse("deputies"), {"term": 15, "format": "xlsx"}).getvalue()


@pytest.fixture
def term(people):
    take(people, roster(OLD))
    term = change(people)
    take(people, roster(NEW))
    assert details_now() == NEW
    return term


@pytest.mark.parametrize("old", [OLD, (None,) * 5, ("null", "1", "true", "[]", "2")])
def test_the_composition_stays_as_it_was(people, old, django_assert_num_queries):
    take(people, roster(old))
    before = composition_of(people.term)
    term = change(people)
    take(people, roster(NEW))
    correct_term(term=term, started_on=date(2026, 11, 25), by=people.insider)
    people.term.refresh_from_db()
    with django_assert_num_queries(1):
        assert composition_of(people.term) == before
    assert composition_of(term).party == {"member": 1}


def test_the_roster_and_the_duty_file_have_the_details_of_their_term(people, term):
    cells = {cell for row in load_workbook(BytesIO(exported(people))).active.values for cell in row}
    assert cells & {*OLD, *NEW} == set(OLD)
    page = sign_in(people.insider).get(reverse("deputies"), {"term": 15}).text
    assert ("竹溪镇" in page, "荷塘镇" in page) == (True, False)
    assert duty_file(DutyFile(people.term.mandates.get(deputy__name="甄连任"), people.insider)).party == "群众"


def test_the_old_export_leaves_the_present_details(people, term):
    count = Deputy.objects.count()
    assert take(people, exported(people)).questions == []
    assert (details_now(), Deputy.objects.count()) == (NEW, count)


def test_a_new_roster_may_give_the_old_details_again(people, term):
    take(people, roster(OLD))
    assert details_now() == OLD


def test_a_new_roster_that_counts_from_the_first_election_brings_new_details(people):
    take(people, roster(OLD))
    change(people)
    take(people, roster(NEW, str(people.term.started_on)))
    assert details_now() == NEW


def test_a_term_that_runs_again_follows_the_deputy(people, term):
    take_back_term(term=term, by=people.insider)
    assert not Mandate.objects.filter(last_details__isnull=False).exists()


def test_a_term_without_kept_details_follows_the_deputy(people, term):
    Mandate.objects.update(last_details=None)
    assert composition_of(people.term).education["大专"] == 1


def test_a_deputys_own_data_has_what_was_kept(people):
    Deputy.objects.update(party="群众", employer_title="教师")
    change(people)
    Deputy.objects.update(party="中共党员", employer_title="校长")
    cells = {cell for sheet in sheets_of(people.deputy.user) for row in sheet.rows for cell in row}
    assert cells >= {"群众", "教师", "中共党员", "校长"}
