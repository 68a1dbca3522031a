"""One clerk changes the term or fills a seat, and each year keeps its own deputies."""

import io
from datetime import date, time
from zipfile import ZipFile

import pytest
import time_machine
from django.urls import reverse

from evaluation.base.core.errors import DayInFuture, DayTooEarly
from evaluation.base.roster.actions.mandates import add_deputy, end_mandate, resume_mandate
from evaluation.base.roster.errors import TermBackwards
from evaluation.base.roster.models import Deputy, Mandate, Term
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.outcomes.figures.statistics import all_parts
from evaluation.outcomes.public.models import Site
from evaluation.outcomes.succession import errors
from evaluation.outcomes.succession.actions.seats import change_term, record_by_election, take_back_by_election
from evaluation.outcomes.succession.presenters.checklist import Checklist
from evaluation.outcomes.succession.queries import vacancies
from evaluation.work.duty.actions.records import add_record
from evaluation.work.station.actions.concerns import hear
from evaluation.work.station.actions.rota import plan_rota
from evaluation.work.station.actions.stations import edit_station
from evaluation.work.station.queries import coming
from evaluation.work.station.ratings.figures import shares_of
from evaluation.work.suggestion.actions.raisers import submit
from tests.evaluation.base.roster.taking import take
from tests.factories import hand_over, make_activity, make_department, make_station, make_suggestion
from tests.people import make_deputy
from tests.tables import workbook
from workflows.jobs.run import run_due


@pytest.fixture(autouse=True)
def _late_december():
    with time_machine.travel("2026-12-26T10:00:00+08:00"):
        yield


@pytest.fixture
def station(people):
    station = make_station(people.insider, people.leader_mandate, people.deputy_mandate)
    hours = {"begins": time(9), "ends": time(11)}
    plan_rota(station=station, first=date(2027, 1, 12), every="month", times=3, people=1, by=people.insider, **hours)
    return station


@pytest.fixture
def vacancy(people):
    return end_mandate(mandate=people.deputy_mandate, ended_on=date(2026, 12, 10), reason="调离", by=people.insider)


def elect(people):
    """唐小溪 is re-elected and now leads; 路新 is new."""
    term = Term.objects.get(congress=people.town, number=16)
    seat = {"group": people.first_group, "constituency": people.constituency}
    Mandate.objects.create(deputy=people.deputy_mandate.deputy, term=term, level="town", group_role="leader", **seat)
    make_deputy(people.town, term, "路新", **seat)


def rota(station):
    return [[row.mandate.deputy.name for row in day.activity.attendances.all()] for day in coming(station)]


def restaff(office):
    form = office.get(reverse("restaff_stations")).context["form"]
    assert office.post(reverse("restaff_stations"), {field.name: field.value() for field in form}).status_code == 302


def figure(people, year, words):
    return [line.count for part in all_parts(people.town, year) for line in part.lines if line.words == words]


@pytest.mark.slow
def test_one_clerk_goes_through_the_list(people, signed_in, station):
    office, training = signed_in(people.insider), make_activity(people.insider, days=20)

    def next_step():
        task = office.get(reverse("term_change")).context["next"]
        return task and task.key

    assert next_step() == "appraisal"
    office.post(reverse("change_term"), {"number": 16, "started_on": "2026-12-26"})
    assert next_step() == "roster"
    elect(people)
    assert next_step() == "roles"
    office.post(reverse("end_old_accounts"))
    assert next_step() == "accounts"
    office.post(reverse("enrol_deputies"))
    assert (next_step(), rota(station)) == ("stations", [[], [], []])
    restaff(office)
    assert rota(station) == [["唐小溪"], ["路新"], ["唐小溪"]]
    assert sorted(training.attendances.values_list("mandate__term__number", flat=True)) == [16, 16]
    assert next_step() == "files"
    office.post(reverse("make_duty_files"))  # without a term: that of this year, not the one that began today
    run_due()
    with ZipFile(io.BytesIO(b"".join(office.get(reverse("duty_files")).streaming_content))) as kit:
        assert (len(kit.namelist()), "路新" in str(kit.namelist())) == (4, False)
    assert next_step() is None
    assert shares_of([station], 2026)[station.pk]["assigned"].done == 2


def test_no_mandate_is_closed_before_it_began(people, vacancy):
    record_by_election(mandate=vacancy, name="路新", elected_on=date(2026, 12, 20), by=people.insider)
    with pytest.raises(DayTooEarly):
        change_term(congress=people.town, number=16, started_on=date(2026, 12, 20), by=people.insider)
    assert change_term(congress=people.town, number=16, started_on=date(2026, 12, 21), by=people.insider).number == 16


@pytest.mark.slow
@pytest.mark.parametrize("page", ["term_change", "by_elections", "restaff_stations", "exit_cases"])
def test_the_lists_stay_light(people, signed_in, station, vacancy, page, django_assert_max_num_queries):
    office = signed_in(people.insider)
    with django_assert_max_num_queries(25):
        office.get(reverse(page))
    change_term(congress=people.town, number=16, started_on=date(2026, 12, 26), by=people.insider)
    elect(people)
    with django_assert_max_num_queries(25):
        office.get(reverse(page))


def test_a_refused_new_term_leaves_the_old_one_running(people):
    with pytest.raises(TermBackwards):
        change_term(congress=people.town, number=15, started_on=date(2026, 12, 26), by=people.insider)
    assert not Mandate.objects.exclude(ended_on=None).exists()


@pytest.mark.parametrize(
    ("begins", "year"), [(date(2026, 12, 26), 2026), (date(2027, 1, 20), 2026), (date(2026, 3, 1), 2025)]
)
def test_the_old_term_is_appraised_for_its_last_real_year(people, begins, year):
    change_term(congress=people.town, number=16, started_on=begins, by=people.insider)
    page = Checklist(people.insider)
    assert (page.old.number, page.year, page.waits_for_old_term) == (15, year, begins.year == 2027)


@pytest.mark.slow
def test_the_handover_list_has_concerns_and_reply_deadlines(people, station):
    by, unit = people.insider, make_department(people.insider)
    hand_over(submit(suggestion=make_suggestion(people.deputy), by=people.deputy), by, unit)
    hear(station=station, text="路灯坏了", by=by)
    _heading, rows = Checklist(by).sheet()
    assert [(row[1], row[4].strftime("%Y-%m")) for row in rows] == [("建议", "2027-03"), ("群众意见", "2026-12")]


def test_the_handover_list_says_who_has_left_though_a_namesake_was_elected(people, signed_in):
    by, unit = people.insider, make_department(people.insider)
    hand_over(submit(suggestion=make_suggestion(people.deputy), by=people.deputy), by, unit)
    header, namesake = ("姓名", "性别", "代表小组", "选区"), ("唐小溪", "男", "西片组", "西1选区")
    change_term(congress=people.town, number=16, started_on=date(2026, 12, 26), by=by)
    assert Checklist(by).sheet()[1][0][-2] == ""
    take(people, workbook(header, namesake), person_2="0")
    heading, (cells,) = Checklist(by).sheet()
    row, name = dict(zip(heading, cells, strict=True)), Mandate.objects.get(pk=people.deputy_mandate.pk).deputy
    assert row["代表"] == "唐小溪" != name.distinct_name
    assert (row["是否在任"], row["承办单位"], row["编号"][-3:]) == ("已离任", "交通运输局", "第1号")
    page = signed_in(by).get(reverse("suggestions")).text
    assert ("唐小溪" in page, name.distinct_name in page) == (True, False)


@pytest.mark.slow
def test_each_year_keeps_its_deputies(people, station, vacancy):
    record_by_election(mandate=vacancy, name="补一", elected_on=date(2026, 12, 12), by=people.insider)
    add_deputy(congress=people.town, name="增一", level="town", started_on=date(2026, 3, 1), by=people.insider)
    change_term(congress=people.town, number=16, started_on=date(2026, 12, 26), by=people.insider)
    elect(people)
    fields = {name: getattr(station, name) for name in ("name", "address", "phone", "hours", "keeper")}
    edit_station(station=station, deputies=Mandate.objects.filter(term__number=16)[:1], by=people.insider, **fields)
    assert [figure(people, year, "人数") for year in (2023, 2025, 2026, 2027)] == [[], [4], [5], [2]]
    assert [figure(people, year, "进站代表") for year in (2025, 2026, 2027)] == [[2], [1], [1]]


@pytest.mark.slow
def test_former_deputies_are_still_found(people, signed_in):
    change_term(congress=people.town, number=16, started_on=date(2026, 12, 26), by=people.insider)
    elect(people)
    office = signed_in(people.insider)
    former = reverse("deputy", args=[people.leader_mandate.deputy_id])
    assert former in office.get(reverse("find"), {"q": "苏映荷"}).text
    assert (
        office.get(reverse("find"), {"q": "唐小溪"}).text.count(
            f'"{reverse("deputy", args=[people.deputy.deputy_id])}"'
        )
        == 1
    )
    assert [former in office.get(reverse("deputies"), asked).text for asked in ({}, {"term": 15})] == [False, True]


@pytest.mark.slow
def test_a_successor_takes_the_seat_and_its_turns_and_is_found_as_a_by_election(people, signed_in, station, vacancy):
    office = signed_in(people.insider)
    office.post(reverse("record_by_election", args=[vacancy.pk]), {"name": "路新", "elected_on": "2026-12-20"})
    seat = Mandate.objects.get(by_election__vacancy=vacancy)
    assert (seat.group, seat.constituency, seat.started_on) == (vacancy.group, people.constituency, date(2026, 12, 20))
    assert not vacancies(people.town.pk).exists()
    assert "路新接替唐小溪" in office.get(reverse("find"), {"q": "补选"}).text
    restaff(office)
    assert rota(station) == [["苏映荷"], ["路新"], ["苏映荷"]]
    with pytest.raises(errors.SeatFilled):
        resume_mandate(mandate=vacancy, by=people.insider)
    assert take_back_by_election(by_election=seat.by_election, by=people.insider) is True  # only invited so far
    held = record_by_election(mandate=vacancy, name="路远", elected_on=date(2026, 12, 20), by=people.insider)
    restaff(office)
    assert rota(station) == [["苏映荷"], ["路远"], ["苏映荷"]]
    add_record(mandate=held.successor, kind="visit_voters", day=date(2026, 12, 21), title="走访", by=people.insider)
    assert take_back_by_election(by_election=held, by=people.insider) is False


@pytest.mark.parametrize(("day", "refusal"), [(9, DayTooEarly), (10, None), (26, None), (27, DayInFuture)])
def test_a_by_election_lies_between_the_vacancy_and_today(people, vacancy, day, refusal):
    given = {"mandate": vacancy, "name": "路新", "elected_on": date(2026, 12, day), "by": people.insider}
    if refusal:
        with pytest.raises(refusal):
            record_by_election(**given)
    else:
        assert take_back_by_election(by_election=record_by_election(**given), by=people.insider) is True
    assert (Deputy.objects.filter(name="路新").exists(), list(vacancies(people.town.pk))) == (False, [vacancy])


@pytest.mark.slow
def test_a_name_on_the_roster_is_asked_about(people, signed_in, vacancy):
    office, address = signed_in(people.insider), reverse("record_by_election", args=[vacancy.pk])
    added = add_deputy(congress=people.town, name="路新", level="town", by=people.insider)
    sent = {"name": "路新", "elected_on": "2026-12-20"}
    assert office.post(address, sent).status_code == 422
    assert office.post(address, sent | {"name": "唐小溪", "person": vacancy.deputy_id}).status_code == 409
    office.post(address, sent | {"person": added.deputy_id, f"moves_{added.deputy_id}_20261220": "on"})
    take_back_by_election(by_election=Mandate.objects.get(pk=added.pk).by_election, by=people.insider)
    assert Mandate.objects.get(deputy__name="路新").started_on == added.started_on


def test_a_visitor_finds_the_public_pages_and_help_that_is_for_them(people, client):
    home = reverse("public_home", args=[people.town.code])
    assert home not in client.get(reverse("sign_in")).text
    Site.objects.create(congress=people.town, parts=["news"])
    assert home in client.get(reverse("sign_in")).text
    assert reverse("guide", args=["read-public-pages"]) in client.get(home).text


def test_the_handover_list_knows_that_a_namesake_with_a_new_post_still_serves(people):
    mandate = people.deputy_mandate
    mandate.prior_reports.create(year=2025, is_listed=True, problem="走访偏少")
    Deputy.objects.filter(pk=mandate.deputy_id).update(employer_title="小学校长")
    change_term(congress=people.town, number=16, started_on=date(2026, 12, 26), by=people.insider)
    Mandate.objects.create(deputy=mandate.deputy, term=people.town.terms.get(number=16), level=mandate.level)
    Deputy.objects.filter(pk=mandate.deputy_id).update(employer_title="副局长")
    make_deputy(people.town, people.term, "唐小溪")
    mark_namesakes(people.town)
    assert [(row[0], row[-2]) for row in Checklist(people.insider).sheet()[1]] == [("唐小溪（小学校长）", "在任")]
