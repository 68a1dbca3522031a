"""A measure is open until somebody says that it is done, whether or not the plan has it signed off."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.statements.count import day_words
from evaluation.base.roster.models import Deputy, Mandate, Term
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.rectification.actions.alerts import confirm_resolved
from evaluation.cycle.rectification.actions.deciding import decide_problem
from evaluation.cycle.rectification.actions.items import (
    finish_item,
    hand_in_item,
    plan_item,
    resume_item,
    sign_off_item,
)
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.errors import SignOffNeeded
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.papers.items import rectify_ledger
from evaluation.cycle.rectification.queries import open_items, overdue
from evaluation.cycle.result.models import Objection, Result
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.raised.actions import reword_raised
from tests.evaluation.cycle.rectification.deciding import fill, sheet_about
from tests.evaluation.cycle.rectification.five import CODES, EXIT, LAMPS, ROAD, raise_five, solved
from tests.evaluation.cycle.rectification.test_following import text_of
from tests.evaluation.cycle.rectification.test_sheets import sheet
from tests.evaluation.cycle.result.raised.town import TANG, Town
from tests.factories import make_result, publish
from tests.golden.reading_back import lines_of
from tests.menus import lines_on
from tests.people import sign_in
from tests.tabs import Tab
from tests.workflows import play
from tests.workflows.test_outliving import stage_of
from workflows.overview.home import HomePage

pytestmark = pytest.mark.slow


def year_of(people, year=2026, mandates=None, **rules):
    plan = create_plan(congress=people.town, scheme="town", year=year, by=people.insider)
    plan.own_steps.all().delete()
    for rule, value in ({"sign_off": False} | rules).items():
        plan.parameters[rule] = {"value": value, "source": "local", "basis": ""}
    plan.save()
    choose_deputies(plan=plan, mandates=mandates or [people.deputy_mandate, people.other_mandate], by=people.insider)
    return publish(plan=plan, by=people.insider, reason="其余代表另行安排")


def after_the_meeting(plan):
    play.reports_done(plan)
    play.opinions_done(plan)
    for about in plan.assessments.all():
        play.meeting_held(plan, about.group)
        play.acknowledged(about)
    return plan.assessments.order_by("order").first()


def measure(about, problem, by, days=None):
    item = add_item(assessment=about, problem=problem, by=by)
    due_on = days and timezone.localdate() + timedelta(days=days)
    return plan_item(item=item, measure="逐月落实", responsible="本人", due_on=due_on, lock_version=0, by=by)


def home(who):
    return [line.title for line in HomePage(who, [], timezone.localdate()).todos]


def report_of(plan):
    return text_of(presidium_report(Plan.objects.get(pk=plan.pk)))


def test_the_year_ends_with_measures_under_way_and_they_stay_in_sight(people):
    plan, clerk = year_of(people), people.insider
    about = after_the_meeting(plan)
    late, _undated = measure(about, "走访偏少", clerk, days=-3), measure(about, "答复偏慢", people.deputy)
    assert (stage_of(plan, people), "rectification.close" in play.waiting(plan)) == ("done", False)
    assert "rectification.approve_items" not in play.waiting(plan)
    report_upward(plan=plan, by=clerk)
    seal_bundle(plan=plan, by=clerk)
    assert Plan.objects.get(pk=plan.pk).state == "finished"
    assert (open_items(plan).count(), list(overdue(timezone.localdate()))) == (2, [late])
    assert (len(home(clerk)), len(home(people.deputy))) == (1, 1)
    page = sign_in(people.deputy).get(reverse("item", args=[late.code])).text
    assert ("已经办结" in page, "已逾期3天" in page) == (False, True)
    assert Tab(sign_in(people.deputy), reverse("item", args=[late.code])).press("记为已办结").status == 302
    assert fill(sheet(sign_in(clerk), "progress", plan), "答复偏慢", done="on").press().status == 302
    assert (open_items(plan).count(), play.waiting(plan), home(clerk)) == (0, [], [])
    assert [row.state for row in rectify_ledger(plan).items] == ["已办结"] * 2


@pytest.mark.parametrize("reports_again", [True, False])
def test_open_measures_pass_into_the_next_year_without_being_typed_again(people, reports_again):
    plan, clerk = year_of(people), people.insider
    about = after_the_meeting(plan)
    finish_item(item=measure(about, "学习不够", clerk), by=clerk)
    late, _undated = measure(about, "走访偏少", clerk, days=-3), measure(about, "答复偏慢", clerk)
    following = year_of(people, 2027, [people.deputy_mandate if reports_again else people.other_mandate])
    plan_paper = "".join(lines_of(sign_in(clerk).get(reverse("paper", args=[following.code, "plan"])).getvalue()))
    assert ["尚未办结的事项" in plan_paper, "走访偏少" in plan_paper] == [reports_again, False]
    assert [item.due_on for item in overdue(timezone.localdate())] == [late.due_on]
    assert not {"rectification.plan_items", "rectification.approve_items"} & {*play.waiting(following)}
    assert fill(sheet(sign_in(clerk), "progress", following), "答复偏慢", done="on").press().status == 302
    still_open = f"尚未办结的是：{about.subject.name}“走访偏少”（完成时限{day_words(late.due_on)}）。"
    assert f"上年度列入整改的问题共3项，已办结2项，尚未办结1项。{still_open}" in report_of(following)


def test_a_measure_is_dropped_only_with_a_reason_and_can_be_brought_back(people):
    item = measure(after_the_meeting(year_of(people)), "走访偏少", people.insider)
    tab = Tab(sign_in(people.insider), reverse("item", args=[item.code]))
    assert tab.press("终止整改").status == 422
    assert tab.enter("dropping-reason", "该村已整体搬迁").press("记为已办结").status == 422
    assert tab.press("终止整改").status == 302
    assert (Item.objects.get().state, "该村已整体搬迁" in tab.reopened().text) == ("ended", True)
    assert resume_item(item=item, reason="误点", by=people.insider).is_open


def test_with_sign_off_nobody_just_says_that_it_is_done(people):
    item = measure(after_the_meeting(year_of(people, sign_off=True)), "走访偏少", people.insider, days=9)
    with pytest.raises(SignOffNeeded):
        finish_item(item=item, by=people.deputy)


def test_a_list_of_problems_offers_rectification_to_a_plan_without_it(people):
    plan, clerk = year_of(people, stages=["opinions", "feedback"]), sign_in(people.insider)
    about, year = after_the_meeting(plan), reverse("year_of", args=[plan.code])
    raise_five(about)
    assert Tab(clerk, year, "last_day").form is None  # the year's page says nothing of a stage that the plan lacks
    problems = reverse("list_of_items", args=[about.code])
    untouched = sheet_about(about, people.insider).press()
    assert (untouched.status, "请勾选" in untouched.text) == (422, False)
    assert Tab(clerk, problems, "last_day").press().response.url == reverse("measures_sheet", args=[plan.code])
    assert has_step(Plan.objects.get(pk=plan.pk), Stage.RECTIFICATION)
    assert fill(sheet(clerk, "measures", plan), ROAD, measure="疏通边沟").press().status == 302
    assert Item.objects.count() == 5


def test_a_dispute_is_a_task_of_its_own_for_the_office_alone(people):
    five = raise_five(after_the_meeting(year_of(people, sign_off=True)))
    solved(five[ROAD], people.insider)
    confirm_resolved(code=CODES[ROAD], resolved=False, note="我是刘美琴的妈妈", by=people.insider)
    title = "群众反映问题还没有解决，请核实"
    assert (title in home(people.insider), title in home(people.colleague)) == (True, False)


@pytest.mark.parametrize("shares", [None, "on"])
def test_the_reason_for_not_taking_up_stays_with_the_office_unless_passed_on(people, client, shares):
    about, clerk = after_the_meeting(year_of(people)), sign_in(people.insider)
    raise_five(about)
    tab = fill(sheet(clerk, "measures", about.plan), EXIT, reason="已转纪工委核查", shares_reason=shares)
    assert tab.press().status == 302
    page = reverse("list_of_items", args=[about.code])
    outside = [sign_in(who).get(page).text for who in (people.deputy, people.colleague, people.presidium)]
    outside += [client.post(reverse("look_up"), {"code": CODES[EXIT]}).text, rectify_ledger(about.plan).account]
    assert ["已转纪工委核查" in text for text in outside] == [bool(shares)] * 5
    assert "已转纪工委核查" in clerk.get(page).text
    assert [words for words in (EXIT, "纪工委") if words in report_of(about.plan)] == []


def test_what_was_marked_as_a_problem_comes_ticked_on_the_deputys_sheet(people):
    about = after_the_meeting(year_of(people))
    raise_five(about)
    assert fill(sheet_about(about, people.insider), EXIT, reason="属省级事项").press().status == 302
    assert (about.items.count(), about.problem_decisions.count()) == (4, 1)


def test_the_report_names_no_leader_where_there_is_none_and_plans_nothing_after_the_term(people):
    plan = year_of(people)
    plan.assessments.update(reviewer=None)
    after_the_meeting(plan)
    Mandate.objects.filter(pk=people.deputy_mandate.pk).update(group_role="leader")
    assert "代表小组组长" in report_of(plan)
    Mandate.objects.update(group_role="member")
    assert ("代表小组组长" in report_of(plan), "反馈了测评结果" in report_of(plan)) == (False, True)
    Term.objects.update(started_on=timezone.localdate().replace(year=2026, month=1, day=5))
    Mandate.objects.update(started_on=timezone.localdate().replace(year=2026, month=1, day=5))
    assert "安排其余" in report_of(plan)
    Term.objects.update(ended_on=timezone.localdate())
    assert "安排其余" not in report_of(plan)


def test_a_leader_who_signs_off_keeps_the_label_that_tells_him_from_a_namesake(people):
    about = after_the_meeting(year_of(people, sign_off=True))
    Deputy.objects.filter(name=people.colleague.user.name).update(mark="村支书")
    leader = Deputy.objects.get(mark="村支书")
    item = hand_in_item(item=measure(about, "走访偏少", people.insider, 9), text="已走访", by=people.deputy)
    sign_off_item(item=item, by=people.colleague)
    assert rectify_ledger(about.plan).items[0].signer == leader.distinct_name != leader.name
    assert leader.distinct_name in sign_in(people.insider).get(reverse("item", args=[item.code])).text


def test_the_answer_to_an_objection_stands_first_on_its_page(people):
    about = after_the_meeting(year_of(people, objections=True))
    result = Result.objects.get(assessment=about)
    answered = {"answer": "经复核，计票无误", "answered_at": timezone.now()}
    Objection.objects.create(result=result, text="票数有误", raised_by=people.deputy, **answered)
    page = sign_in(people.deputy).get(reverse("result", args=[about.code])).text
    assert page.index("经复核，计票无误") < page.index('class="next"')


def test_the_years_table_counts_only_what_was_listed(people):
    about = after_the_meeting(year_of(people, sign_off=True))
    for text, opinion in raise_five(about).items():
        if text in {ROAD, LAMPS}:
            solved(opinion, people.insider)
        else:
            decide_problem(assessment=about, raised=opinion, problem=text, reason="已转办", by=people.insider)
    page = sign_in(people.insider).get(reverse("year_of", args=[about.plan.code])).text
    assert ('done">2/2' in page, "5/5" in page) == (True, False)


def test_a_remark_in_the_hall_has_one_wording_and_its_letter_stays_right(people, signed_in):
    town = Town(people, signed_in).meets()
    town.sheet((TANG, "路不平", "履职问题", "会上")).press()
    town.telling().press()
    sent = text_of(town.facts())
    fill(sheet(signed_in(town.by), "measures", town.plan), "路不平", problem="村道破损").press()
    assert [entry.wording for entry in town.raised()] == ["村道破损"]
    reword_raised(assessment=town.tang, origin=town.raised()[0].origin, text="村道失修", by=town.by)
    assert Item.objects.get().problem == "村道失修"
    assert text_of(town.facts()) == sent


def test_a_general_remark_can_be_taken_up_on_the_measures_sheet_and_is_not_by_itself(people, signed_in):
    town = Town(people, signed_in, sign_off=False).meets()
    town.sheet((TANG, "灌渠没人管", "一般"), (TANG, "低保怎么办", "一般"), source="comment").press()
    fill(sheet(signed_in(town.by), "measures", town.plan), "灌渠没人管", measure="清淤").press()
    assert list(Item.objects.values_list("problem", "source", "measure")) == [("灌渠没人管", "question", "清淤")]
    assert "灌渠没人管" in text_of(rectify_ledger(town.plan))


@pytest.mark.parametrize("way_back", ["delete_item", "unlist_item"])
def test_a_measure_that_is_deleted_leaves_a_general_remark_as_it_was(people, signed_in, way_back):
    town, clerk = Town(people, signed_in, sign_off=False).meets(), signed_in(people.insider)
    town.sheet((TANG, "常到村里义诊", "一般"), source="comment").press()
    fill(sheet(clerk, "measures", town.plan), "常到村里义诊", measure="继续坚持").press()
    clerk.post(reverse(way_back, args=[Item.objects.get().code]))
    assert (Item.objects.count(), [raised.nature for raised in town.raised()]) == (0, ["other"])


def test_what_was_listed_without_a_measure_can_still_be_declined_on_the_sheet(people, signed_in):
    town = Town(people, signed_in, sign_off=False).meets()
    town.sheet((TANG, "办一期培训", "建议"), source="comment").press()
    tab = sheet(signed_in(town.by), "measures", town.plan)
    tab.press()
    assert Item.objects.count() == 1
    fill(tab.reopened(), "办一期培训", reason="已转农技站").press()
    assert (Item.objects.count(), presidium_report(town.plan).not_taken_up) == (0, 1)


def test_a_typed_problem_has_no_source_until_the_office_states_or_corrects_it(people):
    about, clerk = after_the_meeting(year_of(people)), sign_in(people.insider)
    tab = sheet(clerk, "measures", about.plan).enter("new0-about", about.subject.name)
    tab.enter("new0-problem", "灌渠没人管").enter("new0-measure", "清淤").press()
    assert "自查" not in report_of(about.plan) + text_of(rectify_ledger(about.plan))
    correction = Tab(clerk, reverse("correct_item", args=[Item.objects.get().code]), "problem")
    correction.enter("source", "self").press()
    assert "其中自查1项" in report_of(about.plan)


def test_rectification_is_not_called_done_without_an_item_or_with_an_open_one(people):
    plan, office = year_of(people), sign_in(people.insider)
    about = after_the_meeting(plan)
    assert "未列整改事项" in office.get(reverse("year_of", args=[plan.code])).text
    measure(about, "走访偏少", people.insider)
    assert lines_on(office.get("/"))["整改"][:2] == ("now", "剩1项")


def test_the_menu_says_that_measures_are_open_although_the_stage_is_over(people):
    plan, clerk = year_of(people), people.insider
    item = measure(after_the_meeting(plan), "走访偏少", clerk)
    pages = [(sign_in(reader), reverse("year_of", args=[plan.code])) for reader in (clerk, people.colleague)]
    assert [lines_on(client.get(page))["整改"].state for client, page in pages] == ["now", "now"]
    finish_item(item=item, by=clerk)
    assert [lines_on(client.get(page))["整改"].state for client, page in pages] == ["done", "done"]


@pytest.mark.parametrize("with_other_group", [False, True])
def test_no_paper_says_that_a_leader_who_was_barred_told_the_results(people, with_other_group):
    plan = year_of(
        people, mandates=[people.deputy_mandate, people.leader_mandate, *[people.other_mandate] * with_other_group]
    )
    for each in plan.assessments.all():
        make_result(each, ("优秀", 20), state="fed_back", notified_at=timezone.now(), notified_by=people.insider)
    about = plan.assessments.get(mandate=people.deputy_mandate)
    plan.assessments.update(reviewer=None)
    assert feedback_letter(Result.objects.get(assessment=about)).round.received_by == "青禾镇人大主席团"
    report = report_of(plan)
    assert "，向代表本人反馈了" in report
    assert "代表小组组长" not in report


def test_the_years_table_does_not_count_what_was_carried_over_as_mended(people):
    about = after_the_meeting(year_of(people, sign_off=True))
    for problem, state in (("路灯不亮", "carried_over"), ("走访偏少", "closed")):
        about.items.create(problem=problem, source="self", state=state)
    page = sign_in(people.insider).get(reverse("year_of", args=[about.plan.code])).text
    assert ('done">2/2' in page, "1/2，1项转入以后年度" in page) == (False, True)
