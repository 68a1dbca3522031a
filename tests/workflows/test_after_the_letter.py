"""What happens once a letter is out: referrals, further letters, measures and the papers that tell of them."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from documents.statements.count import day_words
from evaluation.base.core.calendar import last_day_as_told
from evaluation.base.core.models import Todo
from evaluation.base.core.recording import recording
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.archive.unfinished import unfinished
from evaluation.cycle.opinion.actions.settling import reword_opinion
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.scheme import implementation_plan
from evaluation.cycle.rectification.actions.items import finish_item, plan_item
from evaluation.cycle.rectification.actions.lists import add_item, close_list
from evaluation.cycle.rectification.models import Decision, Item
from evaluation.cycle.rectification.papers.items import rectify_ledger, rectify_notice, rectify_plan, rectify_report
from evaluation.cycle.rectification.problems.following import NOT_WORDED
from evaluation.cycle.rectification.todos import DECIDE, PLAN
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import measures_due
from evaluation.cycle.result.raised.actions import reword_raised
from evaluation.cycle.result.raised.gathering import RaisedState
from evaluation.cycle.result.raised.settling import Settlement, settle
from evaluation.cycle.result.telling.actions import hand_over_letter
from tests.evaluation.cycle.rectification.five import ROAD, raise_five
from tests.evaluation.cycle.result.raised.three_ways import opinion
from tests.evaluation.cycle.result.raised.town import MET, OTHER, TANG, Town
from tests.evaluation.cycle.result.sheets import days_ago
from tests.golden.reading_back import lines_of
from tests.tabs import Tab
from tests.workflows.test_problems_across_pages import hits
from workflows.overview.inbox import lines
from workflows.overview.year import Year

pytestmark = pytest.mark.slow


@pytest.fixture
def town(people, signed_in):
    here = Town(people, signed_in, measures_days=15, sign_off=False)
    here.plan.schedule.filter(stage="rectification").update(due_on=days_ago(-90))
    return here.meets()


def hand_over(town, ago):
    hand_over_letter(result=Result.objects.get(assessment=town.tang), day=days_ago(ago), by=town.by)


def measure(town, problem, due_on, raised=None):
    clerk = recording(town.by, on=days_ago(10))
    item = add_item(assessment=town.tang, problem=problem, raised=raised, by=clerk)
    return plan_item(item=item, measure="修", responsible=TANG, due_on=due_on, lock_version=0, by=clerk)


@pytest.mark.parametrize("source", ["会上", "票面", "opinion"])
def test_a_referral_leaves_the_words_of_a_letter_and_is_found(town, people, source):
    if source == "opinion":
        raise_five(town.tang)
    else:
        town.sheet((TANG, ROAD, "履职问题", source)).press()
    origin = town.raised()[0].origin
    hand_over(town, 15)
    item = add_item(assessment=town.tang, problem=ROAD, raised=origin, by=town.by)
    for body in ("县交通局", "镇政府"):
        settle(
            assessment=town.tang, origin=origin, settlement=Settlement(RaisedState.REFERRED, reason=body), by=town.by
        )
    item.refresh_from_db()
    assert (item.problem, item.is_stale) == (ROAD, False)
    page, followed = reverse("item", args=[item.code]), reverse("moderate_opinions", args=[town.tang.code])
    assert ["镇政府" in town.signed_in(who).get(page).text for who in (town.by, people.deputy)] == [True, False]
    assert followed in [hit.url for hit in hits(town.by, "积水")]
    assert "镇政府" in town.signed_in(town.by).get(followed).text


def test_a_lost_wording_is_named_before_sealing_and_can_be_given_after_it(town):
    town.sheet((TANG, ROAD, "履职问题", "会上")).press()
    origin, clerk = town.raised()[0].origin, town.signed_in(town.by)
    item = finish_item(item=measure(town, ROAD, None, origin), by=town.by)
    settle(assessment=town.tang, origin=origin, settlement=Settlement(RaisedState.SET_ASIDE, reason="误"), by=town.by)
    assert unfinished(town.plan).first_with_pages[0][1] == [(TANG, reverse("list_of_items", args=[town.tang.code]))]
    assert NOT_WORDED in clerk.get(reverse("report_upward", args=[town.plan.code])).text
    Plan.objects.update(state="sealed")
    Tab(clerk, reverse("correct_item", args=[item.code]), "problem").enter("problem", "排水不畅").press()
    assert Item.objects.get().problem == "排水不畅"
    assert clerk.get(reverse("correct_item", args=[item.code])).status_code == 409


def test_the_report_counts_what_is_overdue_and_gives_a_deadline_only_to_the_rest(town):
    late = measure(town, "路不平", days_ago(3))
    assert presidium_report(town.plan).account.endswith("已制定整改措施，已逾期。")
    measure(town, "灯不亮", days_ago(-30))
    assert f"有1项已逾期，其余计划于{day_words(days_ago(-30))}前完成。" in presidium_report(town.plan).account
    finish_item(item=measure(town, "水不清", days_ago(3)), by=town.by)
    assert presidium_report(town.plan).account.endswith("尚未办结的事项中，有1项已逾期。")
    finish_item(item=late, by=town.by)
    assert "逾期" not in presidium_report(town.plan).account


@pytest.mark.parametrize("from_meeting", [False, True])
def test_a_further_letter_gives_its_own_days_and_its_to_do_leads_to_the_sheet(people, signed_in, from_meeting):
    town = Town(people, signed_in, measures_days=30, measures_from_meeting=from_meeting)
    town.plan.schedule.filter(stage="rectification").update(due_on=days_ago(-90))
    town.meets().sheet((TANG, "路不平", "履职问题", "会上")).press()
    hand_over(town, 15)
    first = town.facts().measures_due
    town.sheet((TANG, "灯不亮", "履职问题", "票面")).press()
    (asked,) = lines(Todo.objects.filter(kind="outcome.hand_over_further"))
    Tab(signed_in(town.by), asked.url, "day").tick_column("told").enter("day", str(days_ago(2))).press()
    due = measures_due(town.plan, days_ago(2))
    assert (town.facts().measures_due, town.facts(number=2).plan_due) == (first, due)
    owed = Todo.objects.filter(kind__startswith="rectification.", subject_id=town.tang.pk)
    assert set(owed.values_list("due_on", flat=True)) == {due}


@pytest.mark.parametrize(
    ("days", "source", "is_proposed"), [(15, "scheme", True), (15, "default", False), (0, "local", False)]
)
def test_the_stages_end_is_proposed_for_the_work_where_measures_have_their_own_days(town, days, source, is_proposed):
    rule = {"measures_days": {"value": days, "source": source, "basis": ""}}
    Plan.objects.filter(pk=town.plan.pk).update(parameters=town.plan.parameters | rule)
    sheet = Tab(town.signed_in(town.by), reverse("measures_sheet", args=[town.plan.code]), "due_on")
    assert sheet["due_on"] == [str(days_ago(-90)) if is_proposed else ""]


def test_later_measures_are_proposed_the_deadline_of_the_first(town):
    due_on = timezone.localdate() + timedelta(days=40)
    measure(town, "路不平", due_on)
    sheet = Tab(town.signed_in(town.by), reverse("measures_sheet", args=[town.plan.code]), "due_on")
    assert sheet["due_on"] == [str(due_on)]


def test_a_ledger_is_no_older_than_work_that_was_ticked_off_without_words(town):
    finish_item(item=measure(town, "路不平", None), by=recording(town.by, on=days_ago(4)))
    assert rectify_ledger(town.plan).made_on == days_ago(4)


def test_a_deputys_report_is_no_older_than_its_last_fact(town):
    first, second = (measure(town, problem, None) for problem in ("路不平", "灯不亮"))
    finish_item(item=first, text="已修", by=recording(town.by, on=days_ago(8)))
    late = add_item(assessment=town.tang, problem="水不清", by=recording(town.by, on=days_ago(6)))
    days = [rectify_report(town.tang).made_on]
    plan_item(
        item=late, measure="修", responsible=TANG, due_on=None, lock_version=0, by=recording(town.by, on=days_ago(5))
    )
    days.append(rectify_report(town.tang).made_on)
    finish_item(item=second, by=recording(town.by, on=days_ago(4)))
    assert [*days, rectify_report(town.tang).made_on] == [days_ago(6), days_ago(5), days_ago(4)]


def test_a_late_problem_takes_nobody_from_those_who_have_drawn_up_measures(town):
    measure(town, "路不平", None)
    add_item(assessment=town.tang, problem="灯不亮", by=town.by)
    methods = presidium_report(town.plan).text_of("methods")
    assert ("1名代表已于" in methods, "制定整改措施，另有1项问题尚待制定措施。" in methods) == (True, True)


def test_a_problem_that_came_after_the_closing_is_decided_before_the_seal(town):
    close_list(assessment=town.tang, by=town.by)
    town.sheet((TANG, "垃圾池没人清理", "履职问题"), source="comment").press()
    for stored in (False, True):
        assert [TANG in line for line in unfinished(town.plan, stored=stored).first if str(DECIDE.title) in line] == [
            True
        ]


@pytest.mark.parametrize("stage_ended", [-90, -2, 3])
def test_a_late_problem_has_the_days_of_the_scheme_from_its_notice(town, stage_ended):
    town.plan.schedule.filter(stage="rectification").update(due_on=days_ago(stage_ended))
    hand_over(town, 12)
    measure(town, "路不平", None)
    add_item(assessment=town.tang, problem="灯不亮", by=town.by)
    due = last_day_as_told(days_ago(-15), days_ago(0))
    assert rectify_notice(town.tang, 2).plan_due == due
    assert Todo.objects.get(kind=PLAN.name, subject_id=town.tang.pk).due_on == due
    titles = [find(town.plan, f"rectify_notice-{town.tang.code}{suffix}").title for suffix in ("", "-2")]
    assert titles == ["整改通知", "补充整改通知"]


def test_a_notice_counts_from_the_last_letter_before_its_own_day(town):
    town.sheet((TANG, "路不平", "履职问题", "会上")).press()
    hand_over(town, 15)
    measure(town, "路不平", days_ago(-60), town.raised()[0].origin)
    Item.objects.update(made_at=timezone.now() - timedelta(days=10))
    town.sheet((TANG, "灯不亮", "履职问题", "会上")).press()
    hand_over(town, 2)
    assert rectify_notice(town.tang).plan_due == measures_due(town.plan, days_ago(15))
    add_item(assessment=town.tang, problem="灯不亮", raised=town.raised()[1].origin, by=town.by)
    days = [rectify_notice(town.tang, number).plan_due for number in (1, 2)]
    assert days == [measures_due(town.plan, days_ago(ago)) for ago in (15, 2)]


@pytest.mark.parametrize("source", ["会上", "票面"])
def test_a_problem_that_awaits_its_further_letter_has_no_deadline(town, source):
    owed = Todo.objects.filter(kind__in=[DECIDE.name, PLAN.name], subject_id=town.tang.pk).values_list("due_on")
    town.sheet((TANG, "路不平", "履职问题", source)).press()
    hand_over(town, 20)
    reword_raised(assessment=town.tang, origin=town.raised()[0].origin, text="村道失修", by=town.by)
    assert set(owed.all()) == {(measures_due(town.plan, days_ago(20)),)}
    measure(town, "村道失修", days_ago(-60), town.raised()[0].origin)
    town.sheet((TANG, "灯不亮", "履职问题", source)).press()
    assert set(owed.all()) == {(None,)}
    year = town.signed_in(town.by).get(reverse("year_of", args=[town.plan.code])).text
    assert "逾期" not in year.replace("<dt>逾期</dt><dd>0</dd>", "")
    (further,) = (raised.origin for raised in town.raised() if raised.wording == "灯不亮")
    add_item(assessment=town.tang, problem="灯不亮", raised=further, by=town.by)
    assert set(owed.all()) == {(None,)}
    hand_over(town, 0)
    assert set(owed.all()) == {(measures_due(town.plan, days_ago(0)),)}


@pytest.mark.parametrize(("source", "is_told"), [("会上", True), ("票面", True), ("会上", False)])
def test_setting_aside_keeps_the_words_of_a_letter_and_the_item_can_be_declined(town, source, is_told):
    town.sheet((TANG, ROAD, "履职问题", source)).press()
    raised, clerk = town.raised()[0], town.signed_in(town.by)
    if is_told:
        hand_over(town, 15)
    item, row = measure(town, ROAD, None, raised.origin), f"row{raised.key}"
    saved = town.sheet().enter(f"{row}-outcome", "不采纳").enter(f"{row}-reason", "不属实").press()
    item.refresh_from_db()
    assert (item.problem, item.is_stale) == ((ROAD, False) if is_told else (NOT_WORDED, True))
    assert "仍在整改清单中" in saved.client.get(saved.response.url).text
    followed = clerk.get(reverse("moderate_opinions", args=[town.tang.code])).text
    assert ("不属实" in followed, "第1份意见书" in followed) == (True, is_told)
    clerk.post(reverse("unlist_item", args=[item.code]), {"reason": "不属实"})
    assert not Item.objects.exists()
    assert [decision.problem for decision in Decision.objects.all()] == [ROAD] * is_told


def test_a_further_letter_after_the_stage_makes_nobody_late(town):
    town.plan.schedule.filter(stage="rectification").update(starts_on=days_ago(20), due_on=days_ago(5))
    town.sheet((TANG, "路不平", "履职问题", "会上")).press()
    hand_over(town, 15)
    measure(town, "路不平", days_ago(-60), town.raised()[0].origin)
    town.sheet((TANG, "灯不亮", "履职问题", "会上")).press()
    hand_over(town, 0)
    owed = Todo.objects.filter(kind__in=[DECIDE.name, PLAN.name], subject_id=town.tang.pk)
    assert set(owed.values_list("due_on", flat=True)) == {None}


@pytest.mark.parametrize("state", [RaisedState.REFERRED, RaisedState.SET_ASIDE])
def test_what_a_letter_gave_stays_in_every_count_and_a_duplicate_leaves_them(people, signed_in, state):
    town = Town(people, signed_in, ballot_remarks=True)
    opinion(town, "路灯不亮", about=town.tang)
    town.meets().sheet((TANG, "路不平", "履职问题", "会上"), *[(TANG, "常停水", "履职问题", "票面")] * 2).press()
    *told, twice = (raised.origin for raised in town.raised())
    settle(assessment=town.tang, origin=twice, settlement=Settlement(RaisedState.SET_ASIDE, reason="重复"), by=town.by)
    hand_over(town, 15)
    for origin in told:
        settle(assessment=town.tang, origin=origin, settlement=Settlement(state, reason="县交通局"), by=town.by)
    report = presidium_report(town.plan)
    assert (report.opinions, report.complaints, report.voiced, report.none_raised) == (1, 1, 2, False)
    (row,) = find(town.plan, f"opinion_summary-{town.tang.code}").facts().topics
    assert row.title == f"路灯不亮（{'转交有关机关处理' if state == RaisedState.REFERRED else '不予采纳'}）"
    assert Year(town.plan, town.by).lines.get(pk=town.tang.pk).opinions_kept == 3
    assert f"{TANG}</a> 1" in signed_in(town.by).get(reverse("list_opinions")).text


def text_of(paper):
    return "\n".join(lines_of(render(paper)))


@pytest.mark.parametrize("source", ["会上", "票面"])
def test_the_office_is_led_to_a_further_letter_and_prints_no_delivered_one(town, source):
    town.sheet((TANG, "路不平", "履职问题", "会上")).press()
    town.telling().enter("day", str(days_ago(5))).press()
    town.sheet((TANG, "灯不亮", "履职问题", source)).press()
    clerk, letters = town.signed_in(town.by), reverse("papers_of_kind", args=[town.plan.code, "feedback_letter"])
    assert clerk.get("/", follow=True).text.count("送达补充反馈意见书") == 1
    for query, is_all in (({"day": ""}, False), ({"day": days_ago(0)}, False), ({}, True)):
        printed = "".join(lines_of(clerk.get(letters, query).getvalue()))
        assert [words in printed for words in ("灯不亮", "路不平", OTHER)] == [True, is_all, is_all]


def test_a_fixed_day_for_plans_is_in_the_letter_and_the_todo(people, signed_in):
    day = days_ago(-20)
    town = Town(people, signed_in, measures_by=f"{day.month}月{day.day}日", sign_off=False)
    town.plan.schedule.filter(stage="rectification").update(due_on=days_ago(-90))
    town.plan.schedule.filter(stage="meeting").update(starts_on=days_ago(40), due_on=days_ago(0))
    town.meets().sheet((TANG, "路不平", "履职问题", "会上")).press()
    assert f"制定整改方案，于{day_words(day)}前送" in town.letter()
    hand_over(town, 5)
    assert set(Todo.objects.filter(kind__startswith="rectification.").values_list("due_on", flat=True)) == {day}


def test_an_undated_letter_names_no_day_that_its_handover_would_move(town):
    town.sheet((TANG, "路不平", "履职问题", "会上")).press()
    assert "制定整改方案，于收到本意见书之日起15日内送" in town.letter()
    hand_over(town, 5)
    assert f"制定整改方案，于{day_words(measures_due(town.plan, days_ago(5)))}前送" in town.letter()


@pytest.mark.parametrize("sign_off", [False, True])
def test_later_problems_and_measures_leave_the_notice_and_the_plan_as_they_were(people, signed_in, sign_off):
    town = Town(people, signed_in, measures_days=0, sign_off=sign_off)
    town.plan.schedule.filter(stage="rectification").update(due_on=days_ago(-90))
    item = measure(town.meets(), "路不平", days_ago(-5))
    first = [text_of(make(town.tang)) for make in (rectify_notice, rectify_plan)]
    assert f"于{day_words(days_ago(-5 if sign_off else -90))}前" in first[0]
    changed = {"measure": "重铺", "responsible": TANG, "due_on": days_ago(-40), "by": town.by}
    plan_item(item=item, lock_version=item.lock_version, **changed)
    add_item(assessment=town.tang, problem="灯不亮", by=town.by)
    assert [text_of(make(town.tang)) for make in (rectify_notice, rectify_plan)] == first
    notice, plan = (find(town.plan, f"rectify_{kind}-{town.tang.code}-2").facts() for kind in ("notice", "plan"))
    assert ([row.problem for row in notice.items], notice.made_on) == (["灯不亮"], days_ago(0))
    assert [(row.measure, row.due_on) for row in plan.items] == [("重铺", days_ago(-40))]
    assert ("补充通知" in text_of(notice), "补充整改方案" in text_of(plan)) == (True, True)


def test_a_late_measure_is_late_in_the_ledger_and_beside_its_opinion(town):
    town.sheet((TANG, "路不平", "履职问题", "会上")).press()
    item = measure(town, "路不平", days_ago(3), town.raised()[0].origin)
    ledger, page = rectify_ledger(town.plan), reverse("moderate_opinions", args=[town.tang.code])
    assert (ledger.items[0].outcome, ledger.made_on) == ("整改中，已逾期", days_ago(2))
    assert ">逾期<" in town.signed_in(town.by).get(page).text
    finish_item(item=item, by=town.by)
    assert "逾期" not in text_of(rectify_ledger(town.plan))


def test_the_list_of_opinions_gives_raw_words_and_referrals_to_the_office_alone(people, signed_in):
    town = Town(people, signed_in)
    reword_opinion(opinion=opinion(town, "门口漆黑", about=town.tang), text="路灯不亮", by=town.by)
    town.meets().sheet((TANG, "路不平", "履职问题", "会上"), (TANG, "欠薪", "履职问题", "会上")).press()
    referral = Settlement(RaisedState.REFERRED, reason="县人社局")
    settle(assessment=town.tang, origin=town.raised()[-1].origin, settlement=referral, by=town.by)
    for who, is_office in ((town.by, True), (people.colleague, False)):
        for typed, words in (("漆黑", "路灯不亮"), ("", "县人社局"), ("欠", "欠薪")):
            assert (words in signed_in(who).get(reverse("list_opinions"), {"q": typed}).text) == is_office
        assert bool(hits(who, "漆黑")) == is_office
    assert "路不平" in signed_in(town.by).get(reverse("list_opinions"), {"q": "不平"}).text


def test_an_item_whose_remark_was_set_aside_says_so_and_ends_without_a_second_reason(town, people):
    town.sheet((TANG, "路不平", "履职问题", "会上")).press()
    origin = town.raised()[0].origin
    hand_over(town, 15)
    item, aside = measure(town, "路不平", None, origin), Settlement(RaisedState.SET_ASIDE, reason="邻里纠纷")
    settle(assessment=town.tang, origin=origin, settlement=aside, by=town.by)
    page = reverse("item", args=[item.code])
    assert "邻里纠纷" in town.signed_in(town.by).get(page).text
    town.signed_in(town.by).post(reverse("end_item", args=[item.code]))
    read = town.signed_in(people.deputy).get(page).text
    assert (Item.objects.get().state, "原意见不予采纳" in read, "邻里纠纷" in read) == ("ended", True, False)


@pytest.mark.parametrize("source", ["会上", "票面"])
def test_a_listed_problem_that_turns_out_to_be_praise_is_pointed_out(town, source):
    town.sheet((TANG, ROAD, "履职问题", source)).press()
    raised = town.raised()[0]
    item = measure(town, ROAD, None, raised.origin)
    saved = town.sheet().enter(f"row{raised.key}-nature", "表扬").press()
    said = saved.client.get(saved.response.url).text.partition("已不是问题，但仍在整改清单中")[2][:160]
    address = reverse("item", args=[item.code])
    page = saved.client.get(address).text
    assert (f'<a href="{address}">打开该整改事项，在“录入有误？”中' in said, "录入有误？" in page) == (True, True)
    assert any(reverse(way, args=[item.code]) in page for way in ("unlist_item", "delete_item"))


@pytest.mark.parametrize("days", [0, 7])
def test_the_days_for_feedback_count_from_the_real_meeting(people, signed_in, days):
    town = Town(people, signed_in, feedback_days=days, hands_over_letters=True)
    planned = {"starts_on": days_ago(0), "due_on": days_ago(-30)}
    town.plan.schedule.update_or_create(stage="feedback", defaults=planned)
    town.meets().sheet((TANG, "路不平", "履职问题", "会上")).press()
    due = last_day_as_told(days_ago(MET - days), days_ago(MET)) if days else planned["due_on"]
    assert {todo.due_on for todo in Todo.objects.filter(kind="outcome.hand_over")} == {due}
    assert any("会后7日内反馈" in row.work for row in implementation_plan(town.plan).schedule) == bool(days)
