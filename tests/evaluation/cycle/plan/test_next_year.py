"""A town with a standing rule and two constituencies goes from one year to the next."""

from dataclasses import replace
from datetime import date
from types import SimpleNamespace

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.finals import lines_of_draft
from evaluation.base.core.calendar import is_working_day
from evaluation.base.roster.actions.congress import take_back_term
from evaluation.base.roster.models import Mandate
from evaluation.cycle.archive.models import UpwardReport
from evaluation.cycle.archive.papers.year import addressee_of
from evaluation.cycle.plan.actions.assessments import defer_assessment
from evaluation.cycle.plan.actions.creating import copy_plan, create_plan
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.actions.read_plan import read_plan
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import rules_of, schedule_of
from evaluation.cycle.plan.schemes.of_record import is_standing_rule, own_scheme
from evaluation.cycle.plan.schemes.rescheduling import years_later
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.result.tally.actions import record_held_meeting, record_tally
from evaluation.cycle.single.coming import coming_meetings
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.factories import make_assessment, make_plan
from tests.people import make_deputy, sign_in
from tests.tabs import Tab

TITLE = "青禾镇人大代表向选民述职制度"
RULE = f"""{TITLE}
第一条 镇人大代表述职按选区进行，每位代表在一届任期内向原选区选民述职一次。
第二条 述职的主要内容：（一）出席会议的情况；（二）联系选民的情况；（三）为群众办实事的情况。
第三条 述职会议由原选区选民代表参加，人数不少于20人。
第四条 选民评议后进行测评，测评结果当场公布，评议意见书面反馈代表本人。"""
ONCE = {"every_years": 0, "once_a_term": True, "share_a_year": ""}
AREAS = {"东岭选区": ("东岭村委会", "祝溪", "简票"), "西溪选区": ("西溪礼堂", "常青", "纪漂")}


@pytest.fixture(autouse=True)
def _in_october(time_machine):
    time_machine.move_to("2026-10-12 09:00+08:00")


@pytest.fixture
def town(people):
    """In 2025 one deputy of each constituency reported, and 安东二 was deferred."""
    areas = [people.town.constituencies.create(name=name) for name in AREAS]
    seats = {
        f"安{area.name[0]}{number}": make_deputy(
            people.town, people.term, f"安{area.name[0]}{number}", constituency=area
        )
        for number in "一二"
        for area in areas
    }
    last = make_plan(people.town, year=2025, by_constituency=True, coverage=ONCE)
    Plan.objects.update(term=people.term)
    last.refresh_from_db()
    defer_assessment(assessment=make_assessment(last, seats["安东二"]), reason="住院", by=people.insider)
    for name, (place, chair, teller) in zip(("安东一", "安西一"), AREAS.values(), strict=True):
        sheet = signed_sheet([make_assessment(last, seats[name])], held_on=date(2025, 11, 25), place=place)
        sheet = replace(sheet, title="2025年代表述职大会", host_name=chair, scrutineers=(teller, "安西二"))
        record_held_meeting(plan=last, sheet=sheet, by=people.insider)
    return SimpleNamespace(last=last, seats=seats)


@pytest.fixture
def second(people, town):
    Plan.objects.update(state=PlanState.FINISHED)
    plan = make_plan(people.town, year=2026, by_constituency=True, coverage=ONCE)
    Plan.objects.update(term=people.term)
    for name in ("安东二", "安西二"):
        make_assessment(plan, town.seats[name])
    return Plan.objects.get(pk=plan.pk)


def paper(people, plan, key):
    return "".join(lines_of_draft(sign_in(people.insider).get(reverse("paper", args=[plan.code, key])).content))


@pytest.mark.parametrize(
    ("title", "stands"),
    [
        (TITLE, True),
        ("代表述职评议办法（2019年修订）", True),
        ("2026年代表述职评议办法", False),
        ("述职评议实施方案", False),
    ],
)
def test_a_standing_rule_is_told_by_its_title(title, stands):
    assert is_standing_rule(title) == stands


@pytest.mark.slow
def test_a_standing_rule_without_dates_is_confirmed_and_cited_by_the_years_plan(people):
    plan = read_plan(congress=people.town, text=RULE, year=2026, by=people.insider)
    tab = Tab(sign_in(people.insider), reverse("confirm_scheme", args=[plan.code]), "title")
    for name in {control.get("name") for control in tab.controls() if control.get("name").startswith("ask__")}:
        tab.enter(name, "0")
    answer = tab.enter("objections", "on").press()
    assert answer.status == 302, answer.refusal
    plan = Plan.objects.get()
    assert (rules_of(plan).objections, rules_of(plan).by_constituency, own_scheme(plan)) == (True, True, None)
    assert schedule_of(plan)["meeting"] == (date(2026, 11, 23), date(2026, 11, 30))
    text = paper(people, plan, "plan")
    assert (plan.title, text.count(TITLE)) == ("2026年代表述职评议工作实施方案", 1)


def test_a_plan_that_bore_the_rules_title_is_followed_by_plans_that_cite_it_once(people):
    plan = make_plan(people.town)
    Plan.objects.update(title=TITLE)
    for year in (2027, 2028):
        plan = copy_plan(plan=Plan.objects.get(pk=plan.pk), year=year, by=people.insider)
        assert (plan.title, rules_of(plan).legal_basis.count(f"《{TITLE}》")) == (
            f"{year}年代表述职评议工作实施方案",
            1,
        )
        Plan.objects.update(state=PlanState.FINISHED)


@pytest.mark.parametrize(
    ("days", "stage"),
    [("11月召开述职评议会。2027年1月制定整改措施。", "rectification"), ("2027年1月召开述职评议会。", "meeting")],
)
def test_a_day_of_next_year_stays_in_it(people, days, stage):
    plan = read_plan(congress=people.town, text=f"{RULE.replace('制度', '方案')}\n{days}", year=2026, by=people.insider)
    assert schedule_of(plan)[stage] == (date(2027, 1, 1), date(2027, 1, 31))
    assert own_scheme(plan)


def _uploaded(people, year):
    text = f"{year}年{RULE.replace('制度', '方案')}\n11月20日召开述职评议会。"
    return sign_in(people.insider).post(reverse("read_plan"), {"text": text, "year": ""}, follow=True)


@pytest.mark.parametrize(("stated", "proposed"), [(-1, -1), (0, 0), (1, 1), (-2, 0), (2, 0)])
def test_a_scheme_of_a_near_year_is_proposed_for_it_and_any_other_is_asked_about(people, stated, proposed):
    this_year = timezone.localdate().year
    page, plan = _uploaded(people, this_year + stated), Plan.objects.get()
    assert (plan.year, schedule_of(plan)["meeting"][1].year) == (this_year + proposed,) * 2
    assert ("请确认本方案的年度" in page.text) == (stated != proposed)


@pytest.mark.slow
def test_last_years_scheme_becomes_this_years_at_the_check(people):
    this_year = timezone.localdate().year
    tab = Tab(sign_in(people.insider), _uploaded(people, this_year - 1).request["PATH_INFO"], "title")
    for name in {control.get("name") for control in tab.controls() if control.get("name").startswith("ask__")}:
        tab.enter(name, "0")
    answer = tab.enter("year", str(this_year)).press()
    plan = Plan.objects.get()
    assert (answer.status, plan.year, plan.title[:4], own_scheme(plan)) == (302, this_year, str(this_year), None)
    assert {day.year for days in schedule_of(plan).values() for day in days} == {this_year}


def test_a_shifted_day_is_worked_and_stays_in_its_year():
    days = years_later({"meeting": (date(2026, 10, 2), date(2026, 12, 31))}, 2, "cycle")["meeting"]
    assert (is_working_day(days[0]), days[1]) == (True, date(2028, 12, 29))


@pytest.mark.parametrize(
    ("days", "moved"),
    [
        ((date(2027, 6, 1), date(2027, 9, 30)), (date(2028, 6, 1), date(2028, 9, 30))),
        ((date(2027, 10, 1), date(2027, 10, 31)), (date(2028, 10, 1), date(2028, 10, 31))),
        ((date(2027, 2, 1), date(2027, 2, 28)), (date(2028, 2, 1), date(2028, 2, 29))),
        ((date(2027, 9, 15), date(2027, 9, 30)), (date(2028, 9, 15), date(2028, 9, 29))),
    ],
)
def test_whole_months_stay_whole_and_no_day_leaves_its_month(days, moved):
    assert years_later({"meeting": days}, 1, "cycle") == {"meeting": moved}


def test_a_shifted_stage_does_not_end_before_the_whole_month_that_it_follows():
    last = date(2027, 9, 30)
    moved = years_later({"meeting": (date(2027, 9, 1), last), "rectification": (date(2027, 9, 15), last)}, 1, "cycle")
    assert moved["rectification"] == (date(2028, 9, 15), date(2028, 9, 30))


def test_the_report_goes_to_whom_the_last_one_went(people):
    plan = make_plan(people.town)
    UpwardReport.objects.create(plan=plan, addressee="区人大代表工委", reported_on=date(2026, 10, 9), by=people.insider)
    assert addressee_of(copy_plan(plan=plan, year=2027, by=people.insider)) == "区人大代表工委"


@pytest.mark.slow
def test_the_home_page_begins_the_next_year_and_says_what_is_left(people, town):
    Plan.objects.update(state=PlanState.FINISHED)
    clerk = sign_in(people.insider)
    home = Tab(clerk, "/")
    (button,) = home.root.xpath("//main//*[contains(@class, 'primary')]")
    assert button.get("href") == reverse("copy_plan", args=[town.last.code])
    said = "".join(button.getparent().itertext())
    assert ("2025年缓述：安东二" in said, "安西二" in said, "安东一" in said) == (True, True, False)
    choosing = Tab(clerk, Tab(clerk, button.get("href")).press().response.url)
    (label,) = choosing.root.xpath("//label[contains(., '上年缓述')]")
    assert all(words in "".join(label.itertext()) for words in ("安东二", "东岭选区"))


@pytest.mark.slow
def test_each_constituency_is_proposed_what_it_had_last_year_and_the_report_sums_up_the_term(people, second):
    clerk = sign_in(people.insider)
    for (area, (place, chair, teller)), name in zip(AREAS.items(), ("安东二", "安西二"), strict=True):
        tab = Tab(clerk, f"{reverse('hold_meeting')}?plan={second.code}", "place")
        shown = [tab[field] for field in ("title", "reporting", "place", "host_name", "voters", "day")]
        assert shown == [[f"2026年{area}代表述职大会"], [name], [place], [chair], ["32"], [""]]
        made = tab.enter("day", "2026-10-12").enter("hour", "23:00").press()
        assert made.status == 302, made.refusal
        meeting = second.meetings.get(place=place)
        pack = "".join(lines_of_draft(clerk.get(reverse("meeting_pack", args=[meeting.code])).content))
        assert pack.count(area) > 2
        tally = Tab(clerk, reverse("record_tally", args=[meeting.code]), "scrutineers")
        assert tally["scrutineers"] == [teller + "、安西二" * (name != "安西二")], "nobody watches their own vote"
        in_the_hall = Tab(clerk, reverse("count_ballots", args=[meeting.code]), "scrutineers")
        assert in_the_hall["scrutineers"] == tally["scrutineers"]
        assert [tally[field] for field in ("due", "present", "issued", "returned")] == [["32"], [""], [""], [""]]
        record_tally(meeting=meeting, sheet=signed_sheet([meeting.deputies.get().assessment]), by=people.insider)
    report = paper(people, second, "upward")
    assert "在东岭选区、西溪选区召开" in report
    assert "累计已有4名代表述职" in report
    assert "上年缓期述职的代表已有1名完成述职" in report


@pytest.mark.slow
def test_meetings_of_one_plan_never_share_a_title(people, town):
    about = make_assessment(
        town.last, make_deputy(people.town, people.term, "安东三", constituency=town.seats["安东一"].constituency)
    )
    record_held_meeting(plan=town.last, sheet=signed_sheet([about], title="2025年代表述职大会"), by=people.insider)
    titles = [meeting.title.replace("代表述职大会", "") for meeting in town.last.meetings.all()]
    assert titles == ["2025年东岭选区", "2025年西溪选区", "2025年东岭选区（第2场）"]


@pytest.mark.slow
def test_it_is_said_in_plain_sight_for_whom_the_office_replaces_the_leader(people):
    plan = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    for mandate in (people.deputy_mandate, people.leader_mandate):
        make_assessment(plan, mandate)
    for page in ("edit_plan", "publish_plan"):
        root = Tab(sign_in(people.insider), reverse(page, args=[plan.code])).root
        in_sight = "".join(root.xpath("//main//text()[not(ancestor::details[not(@class='rule')])]"))
        assert f"改由人大工作人员办理：{people.deputy_mandate.deputy.name}" in in_sight
        assert "海报" in in_sight


@pytest.mark.slow
def test_a_term_that_is_taken_back_returns_who_had_still_to_report_after_the_others(people, town):
    late = make_assessment(town.last, town.seats["安西二"])
    term = change_term(congress=people.town, number=16, started_on=date(2026, 10, 1), by=people.insider)
    late.refresh_from_db()
    assert late.participation == "withdrawn"
    take_back_term(term=term, by=people.insider)
    late.refresh_from_db()
    assert (late.participation, Mandate.objects.get(pk=late.mandate_id).ended_on) == ("active", None)


def test_a_deputy_who_is_added_is_asked_the_constituency_and_the_group(people):
    area, tab = (
        people.town.constituencies.create(name="东岭选区"),
        Tab(sign_in(people.insider), reverse("add_deputy"), "name"),
    )
    tab.enter("group", str(people.second_group.pk))
    tab.enter("name", "安新").enter("started_on", "2026-10-09").enter("constituency", str(area.pk)).press()
    added = Mandate.objects.get(deputy__name="安新")
    assert (added.constituency, added.group) == (area, people.second_group)


def test_a_deputy_who_missed_the_meeting_comes_after_those_who_have_had_none(people, town):
    Plan.objects.update(state=PlanState.FINISHED)
    plan = make_plan(people.town, year=2026, by_constituency=True, coverage=ONCE)
    heard, _ill, _other = (make_assessment(plan, town.seats[name]) for name in ("安东一", "安东二", "安西二"))
    assert [part.name for part in coming_meetings(plan)] == ["东岭选区", "西溪选区", ""]
    record_held_meeting(plan=plan, sheet=signed_sheet([heard], held_on=date(2026, 10, 9)), by=people.insider)
    assert [part.name for part in coming_meetings(plan)] == ["西溪选区", "东岭选区", ""]


@pytest.mark.slow
def test_a_stage_that_is_switched_on_at_the_check_gets_its_days(people):
    plan = read_plan(congress=people.town, text=RULE, year=2026, by=people.insider)
    tab = Tab(sign_in(people.insider), reverse("confirm_scheme", args=[plan.code]), "title")
    for name in {control.get("name") for control in tab.controls() if control.get("name").startswith("ask__")}:
        tab.enter(name, "0")
    answer = tab.enter("stages", "opinions", "feedback").press()
    assert ("opinions" in rules_of(plan).stages, answer.status) == (False, 302), answer.refusal
    plan = Plan.objects.get()
    assert ("opinions" in rules_of(plan).stages, "opinions" in schedule_of(plan)) == (True, True)


@pytest.mark.slow
def test_a_copy_shows_each_text_that_names_a_year_with_the_year_moved(people):
    plan = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider, title="二〇二六年述职方案")
    basis = {"legal_basis": {"value": "《代表法》（2025年修正）和2026年工作要点"}}
    items = ["2026年度出席会议情况", "联系选民情况", "2021年以来提出建议情况", "2025年问题的办理情况"]
    edit_plan(plan=plan, lock_version=0, content_items=items, parameters=basis, by=people.insider)
    Plan.objects.update(state="finished")
    tab = Tab(sign_in(people.insider), reverse("copy_plan", args=[plan.code]), "title")
    shown = {control.get("name"): control.get("value") for control in tab.controls() if control.get("type") == "text"}
    assert (shown["title"], shown["item_1"], "item_2" in shown) == ("二〇二七年述职方案", "2027年度出席会议情况", False)
    assert tab.enter("year", "2028").enter("item_4", "往年问题的办理情况").press().status == 302
    copy = Plan.objects.get(year=2028)
    assert (copy.title, rules_of(copy).legal_basis) == (
        "二〇二八年述职方案",
        "《代表法》（2025年修正）和2028年工作要点",
    )
    assert [item.text for item in copy.content_items.all()] == [
        "2028年度出席会议情况",
        *items[1:3],
        "往年问题的办理情况",
    ]
