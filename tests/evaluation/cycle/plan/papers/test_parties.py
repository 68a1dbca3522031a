"""Papers name the parties that the office named, and cite the law that covers its level."""

import re
from dataclasses import replace
from datetime import date
from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse

from documents.facts.base import BLANK_NAME
from documents.papers import render
from evaluation.base.roster.models import Congress, Deputy, Mandate
from evaluation.base.roster.office import level_word
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.archive.letters.issuing import framed
from evaluation.cycle.archive.models import Letter
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.plan.actions.creating import copy_plan
from evaluation.cycle.plan.actions.editing import add_step
from evaluation.cycle.plan.models import Plan, SchemeText
from evaluation.cycle.plan.papers.facts import round_of
from evaluation.cycle.plan.papers.scheme import implementation_plan
from evaluation.cycle.plan.parties import upward_parties
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.schemes.shipped import review_presets
from evaluation.cycle.review.actions import start_review
from tests.evaluation.cycle.ballots.counted import record
from tests.evaluation.cycle.review.reviews import UNITS, running_review
from tests.evaluation.cycle.single.typed import answers, day, hold, pack
from tests.factories import make_assessment, make_plan
from tests.golden.reading_back import lines_of

PROJECTS = {
    "subjects": "matter",
    "reporting": "修路\n养老\n托育",
    "ballot_kind": "choose",
    "seats": 2,
    "title": "票决会",
}


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)


def text_of(facts):
    return "\n".join(lines_of(render(facts)))


def all_papers(plan):
    return "\n".join(text_of(entry.facts()) for entry in entries(plan))


@pytest.mark.slow
def test_a_decision_proposes_the_deputies_on_the_roster(people, clerk):
    for name in ("甲一", "乙二", "丙三", "丁四", "戊五"):
        deputy = Deputy.objects.create(congress=people.town, name=name)
        Mandate.objects.create(deputy=deputy, term=people.deputy_mandate.term, level="town")
    meeting = hold(clerk, **PROJECTS, evaluators="", voters="")
    seated = Mandate.objects.filter(deputy__congress=people.town, level="town")
    assert {person.name for person in meeting.attendees.all()} == {mandate.deputy.name for mandate in seated}
    assert f"参加票决人员：镇人大代表{seated.count()}人" in pack(clerk, meeting)
    refused = clerk.post(reverse("hold_meeting"), answers(voters=""))
    assert list(refused.context["form"].errors) == ["voters"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("typed", "called"),
    [
        ({"evaluators": "deputies"}, "人大代表"),
        ({"evaluators": "colleagues"}, "干部职工"),
        ({"evaluators": "others", "voters_name": "服务对象"}, "服务对象"),
        ({"ballot_kind": "score", "criteria": "综合 100", "voter_groups": "群众 30\n企业 70"}, "群众"),
    ],
)
def test_voters_are_called_what_the_office_calls_them(clerk, typed, called):
    plan = hold(clerk, **typed).plan
    mine = [entry for entry in entries(plan) if entry.kind in {"meeting_notice", "sign_in_sheet", "leave_request"}]
    assert len(mine) == 3
    for words in (text_of(entry.facts()) for entry in mine):
        assert (called in words, "选民" in words, "组成人员" in words) == (True, False, False), words


def test_a_meeting_that_names_its_body_gets_no_second_one(people):
    people.district.name = "云岭县人民代表大会"
    shared = round_of(make_plan(people.district, scheme="county"))
    assert shared.occasion("县十八届人大常委会第三十五次会议") == "县十八届人大常委会第三十五次会议"
    assert shared.occasion("人大代表述职会") == "云岭县人民代表大会常务委员会人大代表述职会"


@pytest.mark.parametrize("name", ["青溪镇人民代表大会", "青溪镇人大", "青溪镇人大主席团"])
def test_groups_report_to_the_presidium_without_its_letterhead(people, name):
    people.town.name, people.town.staff_office = name, ""
    plan = make_plan(people.town)
    assert upward_parties(plan).sender == "青溪镇人大主席"
    group = people.deputy_mandate.group
    make_assessment(plan, people.deputy_mandate)
    plan.assessments.update(group=group)
    report = framed(people.town, presidium_report(plan), Letter())
    assert (report.reporter, report.addressee[-3:], report.letter.masthead) == (f"青溪镇人大{group.name}", "主席团", "")


def test_the_letterhead_is_that_of_who_reports(people):
    people.town.staff_office = "青禾镇人大办公室"
    own, higher = (
        make_plan(people.town, report_to=to, report_to_name=name)
        for to, name in (("presidium", ""), ("named", "县人大常委会"))
    )
    heads = [framed(people.town, presidium_report(plan), Letter()).letter.masthead for plan in (own, higher)]
    assert heads == ["青禾镇人大办公室文件", "青禾镇人大主席团文件"]


@pytest.mark.slow
def test_an_unknown_addressee_is_a_blank_and_is_asked_for_once(people, clerk):
    Congress.objects.update(parent=None)
    meeting = hold(clerk, day=day(0), scale="满意、不满意", reporting="柳承安")
    record(clerk, meeting, 30, (20, 10))
    add_step(plan=meeting.plan, name="report_upward", by=people.insider)
    assert presidium_report(meeting.plan).addressee == BLANK_NAME
    typed = {"signed_by": "何清", "signed_on": day(0), "printed_on": day(0), "code": "青人", "number": 1}
    typed["year"] = str(day(0))[:4]
    address = reverse("issue_letter", args=[meeting.plan.code, "upward"])
    assert list(clerk.post(address, typed).context["form"].errors) == ["addressee"]
    assert clerk.post(address, typed | {"addressee": "云岭县人大常委会"}).status_code == 302
    issued = clerk.get(reverse("paper", args=[meeting.plan.code, "upward"]))
    assert "云岭县人大常委会：" in lines_of(issued.content)
    assert presidium_report(hold(clerk, reporting="石晚晴").plan).addressee == "云岭县人大常委会"


@pytest.mark.slow
@pytest.mark.parametrize("scheme", review_presets())
def test_no_paper_or_page_of_a_towns_review_cites_the_law_for_standing_committees(people, clerk, scheme):
    plan = running_review(people.insider, scheme, names=UNITS[1:] if scheme != "official" else UNITS[1:2], days=-70)
    assert rules_of(plan).evaluators == "deputies"
    pages = "".join(clerk.get(reverse(page, args=[plan.code]), follow=True).text for page in ("plan", "amend_plan"))
    papers = all_papers(plan)
    assert (
        "监督法" in pages,
        "监督法" in papers,
        "常委会" in text_of(implementation_plan(plan)),
        "组成人员" in papers,
    ) == (False,) * 4


def test_a_stored_review_of_a_town_and_its_copy_cite_the_towns_law(people):
    plan = running_review(people.insider)
    former = dict(review_presets()["department"].parameters)
    Plan.objects.filter(pk=plan.pk).update(parameters=former)
    plan.refresh_from_db()
    assert "监督法" not in str(copy_plan(plan=plan, year=plan.year + 1, by=people.insider).parameters)
    import_module("evaluation.cycle.plan.migrations.0006_basis_of_town_reviews").cite_the_towns_law(apps, None)
    plan.refresh_from_db()
    assert "监督法" not in str(plan.parameters)
    assert plan.parameters["evaluators"] == former["evaluators"]


@pytest.mark.parametrize(("month", "period"), [(6, "2039年以来"), (7, "2040年度")])
def test_a_review_early_in_the_year_asks_for_no_report_on_the_whole_of_it(people, month, period):
    on = date(2040, month, 10)
    plan = start_review(congress=people.town, scheme="department", names=UNITS, meeting_on=on, by=people.insider)
    assert implementation_plan(plan).period == period


@pytest.mark.slow
def test_the_handling_of_suggestions_is_rated_under_its_own_name(people):
    plan = running_review(people.insider, "suggestion_handling", days=-70)
    words = all_papers(plan)
    assert f"{plan.year}年代表建议办理满意度测评实施方案" in words
    assert ("专项" in words, "年度的" in words) == (False, False)


def test_a_county_level_city_puts_its_level_right(people, clerk):
    Congress.objects.filter(pk=people.town.pk).update(name="江源市人民代表大会", level="city")
    Mandate.objects.update(level="city")
    assert "县（县级市）" in clerk.get(reverse("set_office")).text
    assert clerk.post(reverse("set_office"), {"name": "江源市人民代表大会", "level": "county"}).status_code == 302
    people.town.refresh_from_db()
    people.deputy_mandate.refresh_from_db()
    assert (people.town.level, people.deputy_mandate.level) == ("county", "county")
    assert level_word("county", people.town) == "市"


def test_a_plan_that_chooses_projects_has_deputies_vote_and_nothing_to_improve(people, clerk):
    Congress.objects.filter(pk=people.town.pk).update(level="county")
    people.town.refresh_from_db()
    plan = start_review(
        congress=people.town, scheme="special_report", names=UNITS, meeting_on=day(70), by=people.insider
    )
    chosen = {"lock_version": plan.lock_version, "ballot_kind": "choose", "seats": 1}
    assert clerk.post(reverse("edit_ballot", args=[plan.code]), chosen).status_code == 302
    words = text_of(replace(implementation_plan(Plan.objects.get()), own_title="", items=()))
    assert "县人大代表参加票决" in words
    assert re.findall(".{0,6}(?:测评|评议|整改|改进|不足).{0,6}", words) == []


def test_a_plan_that_retells_the_offices_scheme_adds_none_of_our_defaults(people):
    plan, ours = make_plan(people.town), ("日内提出", "视为弃权")
    assert all(words in text_of(implementation_plan(plan)) for words in ours)
    SchemeText.objects.create(plan=plan, text="代表述职方案", is_of_record=True)
    retold = text_of(implementation_plan(Plan.objects.get(pk=plan.pk)))
    assert [words for words in (*ours, "方可举行会议") if words in retold] == []
