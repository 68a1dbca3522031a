"""What a voter reads behind a look-up code."""

import pytest
from django.urls import reverse

from documents.statements.problems import what_follows
from evaluation.base.core.codes import private_code_digest
from evaluation.base.core.recording import recording
from evaluation.base.roster.accounts.demo_accounts import LOOK_UP_CODE
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.archive.unfinished import going_on, unfinished
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.actions.alerts import confirm_resolved, escalate_item
from evaluation.cycle.rectification.actions.deciding import decide_problem
from evaluation.cycle.rectification.actions.disputes import accept_dispute, uphold_item
from evaluation.cycle.rectification.actions.items import hand_in_item, plan_item, sign_off_item
from evaluation.cycle.rectification.actions.lists import add_item, carry_over_items, close_list
from evaluation.cycle.rectification.models import Dispute
from evaluation.cycle.rectification.papers.items import rectify_ledger, rectify_report
from evaluation.cycle.rectification.presenters.item import history_of
from evaluation.cycle.rectification.signers import OFFICE
from evaluation.cycle.rectification.todos import RULE
from evaluation.outcomes.appraisal.presenters.term_change import TermChange
from evaluation.outcomes.appraisal.presenters.term_years import years_of
from tests.evaluation.cycle.opinion.reading import tick
from tests.evaluation.cycle.result.raised.test_one_sheet import cell, posted
from tests.evaluation.cycle.result.raised.town import Town
from tests.evaluation.cycle.result.sheets import days_ago
from tests.factories import make_assessment, make_plan

pytestmark = pytest.mark.slow


def _planned(town, problem, raised=None):
    by = recording(town.by, on=days_ago(19))
    item = add_item(assessment=town.tang, problem=problem, raised=raised, by=town.by)
    measure = {"measure": f"解决{problem}", "responsible": "唐小溪", "due_on": days_ago(16), "lock_version": 0}
    return plan_item(item=item, **measure, by=by)


def test_each_part_of_a_split_opinion_has_its_outcome_and_its_answer(people, signed_in, client):
    town = Town(people, signed_in, channels=["visit", "web"])
    code = posted(town, "茶叶难卖，路不平，灯不亮", "problem").private_code
    town.sheet().enter(cell(town.raised()[0], "text"), "一是茶叶难卖；|二是路不平|三是灯不亮").press()
    for raised in town.raised():
        tick(town.sheet(), raised.origin).enter(cell(raised, "nature"), "履职问题").press()
    town.meets()
    tea, *others = Opinion.objects.order_by("pk")
    reason = {"problem": tea.text, "reason": "属市场行情", "shares_reason": True}
    decide_problem(assessment=town.tang, raised=tea, **reason, by=town.by)
    for part in others:
        hand_in_item(item=_planned(town, part.text, part), text="已修", by=recording(town.by, on=days_ago(0)))
    page = client.post(reverse("look_up"), {"code": code}).text
    assert page.index("属市场行情") < page.index("解决路不平") < page.index("解决灯不亮") < page.index('name="note3"')
    answers = {"code": code, "resolved3": "no", "note2": "修得好"}
    refused = client.post(reverse("confirm_resolved"), answers)
    assert (refused.status_code, "修得好" in refused.text, Dispute.objects.count()) == (422, True, 0)
    client.post(reverse("confirm_resolved"), answers | {"resolved2": "yes"})
    assert list(Opinion.objects.order_by("pk").values_list("resolved", flat=True)) == [None, True, False]
    assert Dispute.objects.get().item.problem == "灯不亮"


def test_a_voter_reads_their_own_words_and_the_offices_wording_whole(people, signed_in, client):
    town = Town(people, signed_in, channels=["visit", "web"])
    code = posted(town, "路口缺红绿灯，栾桂芳家没水", "problem").private_code
    town.sheet().enter(cell(town.raised()[0], "text"), "路口缺红绿灯|栾桂芳家没水").press()
    for raised in town.raised():
        tick(town.sheet(), raised.origin).enter(cell(raised, "nature"), "履职问题").press()
    town.meets()
    lights, water = Opinion.objects.order_by("pk")
    add_item(assessment=town.tang, problem=lights.text, raised=lights, by=town.by)
    add_item(assessment=town.tang, problem="村民周秀英反映没水", raised=water, by=town.by)
    page = client.post(reverse("look_up"), {"code": code}).text
    assert "第1条：路口缺红绿灯" in page
    assert "已列入整改清单：路口缺红绿灯" in page
    assert "已列入整改清单：村民周秀英反映没水" in page


@pytest.mark.parametrize(("done", "is_told"), [(1, False), (0, True)])
def test_work_that_was_only_entered_late_is_not_called_overdue(people, signed_in, done, is_told):
    town = Town(people, signed_in).meets()
    item = escalate_item(item=_planned(town, "路不平"), by=system_membership(people.town))
    hand_in_item(item=item, text="已修", by=recording(town.by, on=days_ago(done)))
    assert any("逾期" in event["what"] for event in history_of(item, outside=True)) is is_told


@pytest.fixture
def dispute(people, signed_in):
    town = Town(people, signed_in, channels=["visit", "web"])
    code = posted(town, "路不平", "problem").private_code
    tick(town.sheet(), Opinion.objects.get()).press()
    item = _planned(town.meets(), "路不平", Opinion.objects.get())
    hand_in_item(item=item, text="已修", by=recording(town.by, on=days_ago(3)))
    sign_off_item(item=item, by=recording(town.by, on=days_ago(2), owner=OFFICE))
    confirm_resolved(code=code, resolved=False, by=system_membership(people.town))
    return Dispute.objects.get()


def test_a_voter_can_be_found_right_after_sealing(dispute, people):
    Plan.objects.update(state="sealed")
    accept_dispute(dispute=dispute, reason="确未修好", by=people.insider)
    assert Dispute.objects.get().item.is_open


def test_an_unanswered_dispute_is_handed_over(dispute, people):
    _heading, [row] = TermChange(people.insider).sheet()
    assert row[2:4] == ["路不平", dispute.get_state_display()]


def test_the_ledger_bears_no_day_from_before_its_dispute(dispute, people):
    plan = dispute.item.assessment.plan
    assert rectify_ledger(plan).made_on is None
    uphold_item(dispute=dispute, reason="已修好", by=people.insider)
    assert rectify_ledger(plan).made_on == days_ago(0)


def test_sealing_names_a_dispute_about_a_closed_list(dispute, people):
    about = dispute.item.assessment
    close_list(assessment=about, leave_open=True, by=people.insider)
    assert f"{RULE.title}：唐小溪" in unfinished(about.plan).going_on
    assert (going_on(about.plan), going_on(about.plan, people.deputy)) == ([f"{RULE.title}：唐小溪"], [])


def test_nothing_calls_a_disputed_item_finished(dispute, client):
    Plan.objects.update(state="finished")
    Opinion.objects.update(code_digest=private_code_digest(LOOK_UP_CODE))
    page = client.post(reverse("look_up"), {"code": LOOK_UP_CODE}).text
    assert [words in page for words in ("待核实", "state done", "重新提出")] == [True, False, False]
    report = rectify_report(dispute.item.assessment)
    assert report.items[0].outcome == "办结后群众有异议"
    assert what_follows(report) == "对群众有异议的事项，我将继续听取意见。"


def test_the_term_shows_a_dispute_until_it_is_answered_and_not_to_its_deputy(dispute, people):
    def shown(reader):
        years = years_of([people.deputy_mandate], reader).told[people.deputy_mandate.pk]
        return [words for year in years.values() for _year, words, _code in year.problems]

    assert (shown(people.insider), shown(people.deputy)) == (["路不平：群众反映未解决"], [])
    uphold_item(dispute=dispute, reason="已修好", by=people.insider)
    assert shown(people.insider) == []


def test_a_carried_item_stands_once_with_all_its_steps(people, signed_in, client):
    town = Town(people, signed_in, channels=["visit", "web"])
    code = posted(town, "路不平", "problem").private_code
    tick(town.sheet(), Opinion.objects.get()).press()
    _planned(town.meets(), "路不平", Opinion.objects.get())
    following = make_assessment(make_plan(people.town, year=town.plan.year + 1), people.deputy_mandate)
    (carried,) = carry_over_items(assessments=[following], by=people.insider)
    hand_in_item(item=carried, text="已修", by=recording(town.by, on=days_ago(0)))
    (section,) = client.post(reverse("look_up"), {"code": code}).context["parts"][0]["items"]
    first, *_between, last = (step["note"] for step in section["steps"])
    assert (section["item"], first[:5], last) == (carried, "解决路不平", "已修")


@pytest.mark.parametrize("typed", ["1.路不平|2、3.5米的桥窄", "（一）路不平|②3.5米的桥窄", "第一，路不平|3.5米的桥窄"])
def test_parts_lose_their_numbers_and_show_no_detail_that_the_office_added(people, signed_in, client, typed):
    town = Town(people, signed_in, channels=["visit", "web"])
    code = posted(town, "路不平，桥窄", "problem").private_code
    town.sheet().enter(cell(town.raised()[0], "text"), f"{typed}|三、四组缺水").press()
    assert [part.text for part in Opinion.objects.order_by("pk")] == ["路不平", "3.5米的桥窄", "三、四组缺水"]
    Opinion.objects.filter(text__contains="桥窄").update(text="桥窄，电话13800001111")
    assert "13800001111" not in client.post(reverse("look_up"), {"code": code}).text


@pytest.mark.parametrize("is_closed", [False, True])
def test_sealing_does_not_tell_a_deputy_of_a_dispute_about_their_own_item(dispute, people, is_closed):
    about = dispute.item.assessment
    if is_closed:
        close_list(assessment=about, leave_open=True, by=people.insider)
    line = f"{RULE.title}：唐小溪"
    assert [line in unfinished(about.plan, reader=by).going_on for by in (people.insider, people.deputy)] == [
        True,
        False,
    ]
