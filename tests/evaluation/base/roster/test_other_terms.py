"""A seat belongs to the term of its own congress."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.pages.asks import asked_of
from evaluation.base.roster.actions.other_terms import change_other_term, record_other_term, take_back_other_term
from evaluation.base.roster.errors import TermBackwards
from evaluation.base.roster.models import Mandate, OtherTerm, PriorReport, TableImport
from evaluation.base.roster.seats.holding import holds_seat
from evaluation.base.roster.seats.reported import reported_years
from evaluation.base.roster.states import Level
from evaluation.base.table_reader.cells import terms_by_level, terms_in_title
from evaluation.cycle.archive.papers.who_reported import who_reported
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.papers.scheme import implementation_plan
from evaluation.cycle.plan.selection.proposal import left_off, proposed_mandates
from evaluation.outcomes.figures.county.own_year import own_year
from evaluation.outcomes.succession.actions.seats import change_term
from evaluation.outcomes.succession.queries import VACATED
from tests.evaluation.outcomes.figures.term.office import excel, printed
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy, sign_in

ONCE_A_TERM = {"every_years": 0, "once_a_term": True, "share_a_year": "1"}
WITHIN_THREE = {"every_years": 3, "once_a_term": True, "share_a_year": ""}


def record(people, number=11, started_on=date(2022, 1, 10)):
    return record_other_term(
        congress=people.town,
        level=Level.DISTRICT,
        place="云岚区",
        number=number,
        started_on=started_on,
        by=people.insider,
    )


def next_district_term(people, day, *re_elected):
    return change_other_term(
        congress=people.town, level=Level.DISTRICT, number=12, started_on=day, re_elected=re_elected, by=people.insider
    )


def preview(clerk, title, *names):
    rows = "".join(f"{name},区人大代表\n" for name in names)
    return clerk.post(reverse("import_roster"), {"pasted": f"{title}\n姓名,代表层级\n{rows}"}, follow=True)


def confirm(clerk, page, **typed):
    sent = {"kind": "deputies", "confirm": page.context["preview"].digest}
    sent |= {f"own_term:district:{name}": value for name, value in typed.items()}
    return clerk.post(reverse("table_import", args=[TableImport.objects.get(saved_at=None).pk]), sent, follow=True)


@pytest.mark.parametrize(
    ("title", "levels", "named"),
    [
        ("江州市第九届人大代表名册", {"city"}, {"city": ("江州市", 9)}),
        ("2026年度镇江市九届人大代表名单", {"city"}, {"city": ("镇江市", 9)}),
        ("云岭县选出的江州市第9届人大代表", {"city"}, {"city": ("江州市", 9)}),
        ("第十八届人大代表名册", {"county"}, {"county": ("", 18)}),
        ("第十八届人大代表名册", {"county", "town"}, {}),
        ("临溪市第七届人大代表名册", {"county"}, {"county": ("临溪市", 7)}),
        ("云岭县第十八届人大常委会联系的市人大代表", {"city"}, {}),
        (
            "云岚区第十一届、青禾镇第十五届人大代表",
            {"district", "town"},
            {"district": ("云岚区", 11), "town": ("青禾镇", 15)},
        ),
    ],
)
def test_a_title_names_the_term_of_each_level(title, levels, named):
    assert terms_by_level(terms_in_title(title), levels) == named


def test_the_title_proposes_the_term_and_the_import_records_what_was_confirmed(people):
    clerk = sign_in(people.insider)
    page = preview(clerk, "云岚区第十一届人大代表名册", "闻书远")
    assert page.context["term_forms"]["district"].initial == {"place": "云岚区", "number": 11}
    refused = confirm(clerk, page, place="云岚区", number="11", started_on="去年")
    assert 'value="去年"' in refused.text
    assert not OtherTerm.objects.exists()
    confirm(clerk, page, place="云岚区", number="11", started_on="2022-01-10")
    assert list(OtherTerm.objects.values_list("place", "number", "started_on")) == [("云岚区", 11, date(2022, 1, 10))]


def test_an_unknown_term_is_one_to_do_and_gives_no_number(people):
    clerk, table = sign_in(people.insider), reverse("term_table")
    home = clerk.get("/")
    assert reverse("record_other_term", args=["district"]) in home.text
    assert home.context["home"].next is None
    assert printed(clerk, table, level="district").startswith("区人大代表届内履职一览表")
    record(people)
    assert asked_of(people.insider) == []
    assert printed(clerk, table, level="district").startswith("云岚区第十一届人大代表届内履职一览表")
    assert excel(clerk, table).startswith("云岚区第十一届、青禾镇第十五届人大代表届内履职一览表")


@pytest.mark.parametrize(
    "title", ["云岚区第十届人大代表名册", "云岚区第十二届人大代表名册", "青禾镇第十四届人大代表名册"]
)
def test_a_title_that_names_another_term_is_asked_about(people, title):
    record(people)
    rows = "姓名,代表层级\n闻书远,区人大代表\n岑雨禾,镇人大代表\n"
    page = sign_in(people.insider).post(reverse("import_roster"), {"pasted": f"{title}\n{rows}"}, follow=True)
    assert 'value="term=yes"' in page.text
    assert 'name="confirm"' not in page.text


@pytest.mark.parametrize("is_recorded", [True, False])
def test_who_stays_in_office_through_the_towns_change_of_term_keeps_the_reports(people, is_recorded):
    if is_recorded:
        record(people, started_on=date(2024, 1, 10))
    PriorReport.objects.create(mandate=people.other_mandate, year=2025)
    silent = make_deputy(people.town, people.term, "闻书远", level=Level.DISTRICT)
    term = change_term(congress=people.town, number=16, started_on=date(2026, 10, 1), keeping=True, by=people.insider)
    seat = term.mandates.get(deputy=people.other_mandate.deputy)
    assert reported_years([seat])[seat.pk] == {2025}
    plan = make_plan(people.town, year=2027, coverage=ONCE_A_TERM)
    plan.term = term
    assert [mandate.deputy for mandate in proposed_mandates(plan)] == [silent.deputy]
    table = printed(sign_in(people.insider), reverse("term_table"), level="district")
    assert "在任代表2人，本届已述职1人" in table
    assert "2025年" in table
    make_plan(people.town, year=2027)
    (row,) = [row for row in own_year(people.town, 2027).figures.levels if row.level == Level.DISTRICT]
    assert (row.deputies, row.reported_in_term) == (2, 1)


def test_the_three_years_run_from_the_first_day_of_the_own_term(people):
    plan = make_plan(people.town, year=2026, coverage=WITHIN_THREE)
    plan.term = people.term
    assert left_off(plan) == []
    record(people, started_on=date(2024, 1, 10))
    assert [(missing.mandate, missing.last) for missing in left_off(plan)] == [(people.other_mandate, 2026)]


def test_once_a_term_can_hold_for_one_level_alone(people):
    plan = make_plan(people.town, year=2027, coverage=WITHIN_THREE | {"due_level": "town"})
    plan.term = people.term
    assert {mandate.level for mandate in proposed_mandates(plan)} == {"town"}
    assert {missing.mandate.level for missing in left_off(plan)} == {"town"}


@pytest.mark.slow
def test_the_next_term_of_another_congress_begins_anew_and_leaves_the_office_its_own(people):
    record(people)
    leaving = make_deputy(people.town, people.term, "闻书远", level=Level.DISTRICT)
    staying, own = people.other_mandate, people.deputy_mandate
    for seat in (leaving, staying, own):
        PriorReport.objects.create(mandate=seat, year=2025)
    clerk = sign_in(people.insider)
    page = preview(clerk, "云岚区第十二届人大代表名册", staying.deputy.name, "温若兰")
    address = reverse("change_other_term", args=["district"], query={"table": page.context["table"].pk})
    assert clerk.get(address).context["form"].initial == {"number": 12, "re_elected": [staying.pk]}
    confirm(
        clerk, clerk.post(address, {"number": 12, "started_on": "2026-01-12", "re_elected": staying.pk}, follow=True)
    )

    seats = {seat.deputy.name: seat for seat in Mandate.objects.filter(level=Level.DISTRICT)}
    assert [name for name, seat in seats.items() if holds_seat(seat)] == [staying.deputy.name, "温若兰"]
    assert seats["温若兰"].started_on == date(2026, 1, 12)
    assert not Mandate.objects.filter(VACATED).exists()
    years = reported_years([leaving, staying, own])
    assert (years[leaving.pk], years[staying.pk], years[own.pk]) == ({2025}, set(), {2025})
    new, old = (printed(clerk, reverse("term_table"), level="district", own_term=number) for number in (12, 11))
    assert new.startswith("云岚区第十二届人大代表届内履职一览表\n")
    assert ("在任代表2人，本届已述职0人" in new, "闻书远" in new) == (True, False)
    assert ("在任代表2人，本届已述职2人" in old, "温若兰" in old) == (True, False)


def test_a_change_of_another_term_can_be_moved_and_taken_back(people):
    record(people)
    with pytest.raises(TermBackwards):
        next_district_term(people, date(2022, 1, 10))
    term = next_district_term(people, date(2026, 1, 12))
    record(people, number=12, started_on=date(2026, 2, 3))
    assert Mandate.objects.get(level=Level.DISTRICT).ended_on == date(2026, 2, 3)
    take_back_other_term(term=term, by=people.insider)
    assert Mandate.objects.get(level=Level.DISTRICT).ended_on is None
    assert str(OtherTerm.objects.get()) == "云岚区第十一届"


def test_a_deputy_of_two_levels_reports_again_when_either_term_is_new(people):
    record(people, started_on=date(2024, 1, 10))
    PriorReport.objects.create(mandate=people.other_mandate, year=2025)
    term = change_term(congress=people.town, number=16, started_on=date(2026, 10, 1), keeping=True, by=people.insider)
    Mandate.objects.create(deputy=people.other_mandate.deputy, term=term, level=Level.TOWN)
    plan = make_plan(people.town, year=2027, coverage=ONCE_A_TERM)
    plan.term = term
    assert [mandate.deputy for mandate in proposed_mandates(plan)] == [people.other_mandate.deputy]


def test_the_report_upward_names_another_level_by_its_own_term(people):
    make_deputy(people.town, people.term, "闻书远", level=Level.DISTRICT)
    plan = make_plan(people.town, year=2025, reporting_level=["district"])
    plan.term = people.term
    make_result(make_assessment(plan, people.other_mandate), ("称职", 28))
    change_term(congress=people.town, number=16, started_on=date(2026, 10, 1), keeping=True, by=people.insider)
    plan.term.refresh_from_db()
    assert who_reported(plan, date(2025, 11, 25), ())["coverage"].deputies == "区人大代表"
    record(people).rosters.add(people.term)
    coverage = who_reported(plan, date(2025, 11, 25), ())["coverage"]
    assert (coverage.deputies, coverage.is_term_over) == ("区十一届人大代表", False)


def test_the_roster_does_not_count_those_who_left_with_the_former_term(people):
    Mandate.objects.update(level=Level.DISTRICT)
    record(people)
    next_district_term(people, date(2026, 1, 12), people.other_mandate)
    assert "云岚区第十二届人大代表，共1名" in sign_in(people.insider).get(reverse("deputies")).text


def test_a_draft_loses_the_deputies_who_leave_office(people):
    record(people)
    draft = create_plan(congress=people.town, scheme="town", year=timezone.localdate().year, by=people.insider)
    choose_deputies(plan=draft, mandates=[people.other_mandate, people.deputy_mandate], seen=None, by=people.insider)
    next_district_term(people, date(2026, 1, 12))
    assert [row.name for row in implementation_plan(draft).reporting] == ["唐小溪"]


def test_the_duty_file_names_the_former_term_beside_its_reports(people):
    record(people)
    PriorReport.objects.create(mandate=people.other_mandate, year=2025)
    next_district_term(people, date(2026, 1, 12), people.other_mandate)
    page = sign_in(people.insider).get(reverse("duty_file", args=[people.other_mandate.pk]))
    assert {year.year: year.other_term for year in page.context["page"].years if year.reports} == {2025: 11}
