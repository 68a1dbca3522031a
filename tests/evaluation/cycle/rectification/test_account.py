"""No problem that was raised can vanish, and only the office decides."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from documents.statements.problems import ProblemCounts
from evaluation.base.core.errors import ChangedMeanwhile, NotAllowed
from evaluation.base.core.models import Todo
from evaluation.base.core.recording import recording
from evaluation.base.core.todos import refresh
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.archive.unfinished import unfinished
from evaluation.cycle.meeting.models import AgendaItem, Meeting, Remark
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification.actions.alerts import confirm_resolved
from evaluation.cycle.rectification.actions.deciding import (
    approve_item,
    decide_problem,
    take_back_approval,
    take_back_decision,
    unlist_item,
)
from evaluation.cycle.rectification.actions.disputes import uphold_item
from evaluation.cycle.rectification.actions.items import hand_in_item, sign_off_item
from evaluation.cycle.rectification.actions.lists import add_item, close_list
from evaluation.cycle.rectification.catalogue import rectification
from evaluation.cycle.rectification.errors import NotReleased, StillOpen, Undecided, WorkBegun
from evaluation.cycle.rectification.models import Decision, Dispute, Item, ListClosing
from evaluation.cycle.rectification.papers.items import rectify_ledger, rectify_notice, rectify_report
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.rectification.queries import standings
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import feedback_letter
from tests.evaluation.cycle.rectification.deciding import fill, sheet_about
from tests.evaluation.cycle.rectification.five import (
    CLINIC,
    CODES,
    EXIT,
    LAMPS,
    ROAD,
    WATER,
    handed_in,
    listed,
    planned,
    raise_five,
    solved,
)
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of
from tests.people import sign_in


@pytest.fixture
def five(assessment):
    make_result(assessment, ("优秀", 20), due=30, grade="优秀", state="acknowledged", notified_at=timezone.now())
    return raise_five(assessment)


def asked(role):
    return {todo.kind.partition(".")[2] for todo in Todo.objects.filter(role=role, kind__startswith="rectification.")}


def looked_up(text):
    return Client().post(reverse("look_up"), {"code": CODES[text]}).text


def upward():
    return "\n".join(lines_of(render(presidium_report(Plan.objects.get()))))


def says_no(people, note=""):
    confirm_resolved(code=CODES[ROAD], resolved=False, note=note, by=people.insider)
    return Dispute.objects.last()


@pytest.mark.slow
def test_a_list_with_an_undecided_problem_cannot_be_closed_singly_or_with_others(assessment, five, people):
    office = people.insider
    for text in (ROAD, LAMPS, CLINIC):
        solved(five[text], office)
    assert asked("organiser") == {"decide_problems"}
    assert [line for line in unfinished(assessment.plan).going_on if "确定处理意见" in line], "whoever seals is told"
    with pytest.raises(Undecided, match="还有2个问题"):
        close_list(assessment=assessment, leave_open=True, by=office)
    for text in (WATER, EXIT):
        decide_problem(
            assessment=assessment,
            raised=five[text],
            problem=text,
            reason="另案办理",
            shares_reason=text == WATER,
            by=office,
        )
    assert Todo.objects.filter(kind="rectification.close").exists()
    meeting = Meeting.objects.create(plan=assessment.plan, title="述职大会", starts_at=timezone.now())
    place = AgendaItem.objects.create(meeting=meeting, assessment=assessment, order=1)
    late = Remark.objects.create(agenda_item=place, kind="question", text="何时通车？", is_problem=True, by=office)
    sign_in(office).post(reverse("close_lists"))
    assert not ListClosing.objects.exists()
    decide_problem(assessment=assessment, raised=late, problem="通车", part_of=Item.objects.first(), by=office)
    sign_in(office).post(reverse("close_lists"))
    assert ListClosing.objects.exists()
    assert account_of(assessment).counts == ProblemCounts(solved=3, not_taken_up=2, merged=1)
    assert "共梳理问题5项，已办结3项，未列入整改2项。" in upward()
    assert rectify_ledger(assessment.plan).account.endswith(f"理由：{WATER}（另案办理）。")


@pytest.mark.slow
def test_one_save_words_merges_and_declines_and_each_is_taken_back(assessment, five, people):
    office, tab = sign_in(people.insider), sheet_about(assessment, people.insider)
    fill(tab, ROAD, problem="通村公路积水")
    fill(tab, LAMPS, problem="通村公路积水")
    fill(tab, EXIT, reason="属省级规划事项", shares_reason="on")
    fill(fill(tab, WATER, listed=None), CLINIC, listed=None)
    refused = fill(tab.copy(), WATER, problem="水压不足").press()
    assert (refused.status, "属省级规划事项" in refused.response.text, Item.objects.exists()) == (422, True, False)
    assert tab.press().response.url == reverse("list_of_items", args=[assessment.code])
    assert account_of(assessment).counts == ProblemCounts(still_open=1, merged=1, not_taken_up=1, undecided=2)
    assert "已列入整改清单：通村公路积水" in looked_up(ROAD)
    assert "一并整改：通村公路积水" in looked_up(LAMPS)
    assert ("属省级规划事项" in looked_up(EXIT), "问题解决了吗" in looked_up(EXIT)) == (True, False)
    assert ("共梳理问题4项" in upward(), ROAD in upward(), WATER in upward()) == (True, False, False)
    declined = Decision.objects.get(outcome="not_taken_up")
    office.post(reverse("take_back_decision", args=[assessment.code, declined.pk]))
    office.post(reverse("unlist_item", args=[Item.objects.get().code]))
    assert account_of(assessment).counts == ProblemCounts(undecided=5)
    with pytest.raises(WorkBegun):
        unlist_item(item=handed_in(listed(five[ROAD], people.insider), people.deputy), by=people.insider)


def test_two_problems_in_the_same_words_are_one_item_that_both_voters_follow(assessment, five, people):
    for text in (ROAD, LAMPS):
        add_item(assessment=assessment, problem="设施失修", raised=five[text], by=people.insider)
    assert account_of(assessment).counts == ProblemCounts(still_open=1, merged=1, undecided=3)
    assert "设施失修" in looked_up(LAMPS)


@pytest.mark.slow
def test_the_notice_prints_only_what_the_office_approved(assessment, five, people):
    item = planned(listed(five[ROAD], people.deputy), people.deputy, days=400)
    assert "rectify_notice" not in {offer.kind for offer in rectification(assessment)}
    assert "approve_items" in asked("organiser")
    with pytest.raises(NotAllowed):
        approve_item(item=item, by=people.deputy)
    assert "晚于实施方案" in sheet_about(assessment, people.insider).text
    with pytest.raises(ChangedMeanwhile):
        approve_item(item=item, lock_version=0, by=people.insider)
    day = timezone.localdate() + timedelta(days=200)
    item = approve_item(item=item, problem="通村公路积水", due_on=day, by=people.insider)
    planned(item, people.deputy, days=400)
    listed(five[LAMPS], people.deputy)
    notice = rectify_notice(assessment)
    assert ([(row.problem, row.due_on) for row in notice.items], notice.report_due) == ([("通村公路积水", day)], day)
    take_back_approval(item=item, by=people.insider)
    assert rectify_notice(assessment).items == ()


def test_what_the_office_records_for_a_deputy_is_approved(assessment, five, people):
    clerk = recording(people.insider, on=timezone.localdate())
    item = planned(listed(five[ROAD], clerk), clerk)
    assert (item.awaits_approval, rectify_notice(assessment).items[0].due_on) == (False, item.due_on)


def test_a_declined_finding_of_the_deputy_returns_as_a_proposal(assessment, people):
    own = add_item(assessment=assessment, problem="学习不够", by=people.deputy)
    with pytest.raises(Undecided):
        close_list(assessment=assessment, leave_open=True, by=people.insider)
    decision = decide_problem(
        assessment=assessment, raised=own, problem="学习不够", reason="过于笼统", by=people.insider
    )
    assert account_of(assessment).counts == ProblemCounts(not_taken_up=1)
    take_back_decision(decision=decision, by=people.insider)
    assert Item.objects.get().is_proposal


@pytest.mark.slow
def test_not_resolved_comes_before_the_office_and_the_deputy_reads_only_what_it_passes_on(assessment, five, people):
    item = solved(five[ROAD], people.insider)
    dispute = says_no(people, "我是王桂兰，坡下还积水")
    page, office, deputy = reverse("item", args=[item.code]), sign_in(people.insider), sign_in(people.deputy)
    assert "rule_on_disputes" in asked("organiser")
    assert "群众反映未解决" in office.get(reverse("list_items"), {"show": "disputed"}).text
    assert ("坡下还积水" in office.get(page).text, "坡下还积水" in deputy.get(page).text) == (True, False)
    assert (account_of(assessment).counts.solved, rectify_report(assessment).closed_count) == (0, 0)
    ruling = reverse("rule_on_disputes", args=[item.code])
    assert not office.get(ruling).context["form"][f"note{dispute.pk}"].value()
    assert office.post(ruling, {f"note{dispute.pk}": "坡下还积水", "uphold": "yes"}).status_code == 422
    office.post(ruling, {f"note{dispute.pk}": "坡下还积水", "reason": "现场已无积水", "uphold": "yes"})
    assert "现场已无积水" in looked_up(ROAD)
    assert ("坡下还积水" in deputy.get(page).text, "王桂兰" in deputy.get(page).text) == (True, False)
    assert "销号后群众有异议1项（其中经核实维持销号1项）" in upward()
    says_no(people)
    assert "rule_on_disputes" not in asked("organiser"), "nothing new was said"

    office.post(reverse("take_back_ruling", args=[item.code]))
    office.post(ruling, {f"note{dispute.pk}": "", "reason": "情况属实"})
    assert (Item.objects.get().state, asked("deputy")) == ("under_way", {"carry_out"})
    office.post(reverse("take_back_ruling", args=[item.code]))
    assert (Item.objects.get().state, "rule_on_disputes" in asked("organiser")) == ("closed", True)
    confirm_resolved(code=CODES[ROAD], resolved=True, by=people.insider)
    assert (account_of(assessment).counts.solved, "rule_on_disputes" in asked("organiser")) == (1, False)


@pytest.mark.slow
def test_a_dispute_keeps_a_list_open_and_comes_back_after_its_closing(assessment, five, people):
    Opinion.objects.exclude(text=ROAD).update(is_problem=False)
    solved(five[ROAD], people.insider)
    says_no(people)
    with pytest.raises(StillOpen):
        close_list(assessment=assessment, by=people.insider)
    close_list(assessment=assessment, leave_open=True, by=people.insider)
    assert asked("organiser") == {"rule_on_disputes"}


@pytest.mark.slow
def test_a_voter_reads_a_progress_note_as_written_but_for_its_numbers(five, people):
    note = "春耕前已联系村民王桂兰，电话13912345678，到幸福路12号看过"
    item = handed_in(listed(five[ROAD], people.insider), people.deputy, note)
    printed = "春耕前已联系村民王桂兰，电话×××，到幸福路12号看过"
    assert printed in looked_up(ROAD)
    assert printed in sign_in(people.deputy).get(reverse("item", args=[item.code])).text


@pytest.mark.slow
def test_the_code_says_what_became_of_an_opinion_that_is_no_item(assessment, five, people):
    for changed, words in (
        ({}, "下一步将确定是否列入整改"),
        ({"is_problem": False}, "一般意见建议"),
        ({"is_praise": True}, "作为表扬转达"),
        ({"state": "unread"}, "正在等待审核"),
        ({"state": "referred", "state_reason": "镇纪委"}, "已转交镇纪委"),
        ({"state": "set_aside", "state_reason": "与履职无关"}, "与履职无关"),
    ):
        Opinion.objects.filter(text=ROAD).update(**changed)
        page = looked_up(ROAD)
        assert (words in page, "问题解决了吗" in page) == (True, False), changed
    with pytest.raises(NotReleased):
        listed(five[ROAD], people.insider)


@pytest.mark.slow
def test_a_list_that_an_earlier_release_closed_says_only_what_is_known(assessment, five, people):
    solved(five[ROAD], people.insider)
    ListClosing.objects.create(assessment=assessment, turn=1, closed_at=timezone.now(), closed_by=people.insider)
    Plan.objects.update(state="sealed")
    refresh(Assessment, [assessment.pk])
    page = sign_in(people.insider).get(reverse("list_of_items", args=[assessment.code]))
    assert (page.status_code, "确定处理意见" in page.text, asked("organiser")) == (200, False, set())
    assert sheet_about(assessment, people.insider).form is None
    assert "共梳理问题5项，已办结1项，尚未明确处理意见4项。" in upward()
    assert "没有相应的整改记录" in looked_up(WATER)


@pytest.mark.slow
def test_a_point_of_a_review_letter_is_offered_and_must_be_decided(assessment, people):
    make_result(assessment, ("优秀", 20), feedback_text="工作有成效。一是加强河道采砂监管；二是再接再厉。")
    assert account_of(assessment).undecided == [], "a deputy's letter orders nothing"
    Plan.objects.update(process="review")
    order, courtesy = account_of(assessment).undecided
    page = reverse("list_of_items", args=[assessment.code])
    assert "采砂" not in sign_in(people.deputy).get(page).text, "not before the result is told"
    add_item(assessment=assessment, problem="河道采砂监管不力", raised=order.origin, by=people.insider)
    decide_problem(
        assessment=assessment, raised=courtesy.origin, problem="再接再厉", is_problem=False, by=people.insider
    )
    assert (account_of(assessment).counts, Item.objects.get().source) == (ProblemCounts(still_open=1), "review")


def test_the_letter_prints_a_ballot_comment_once(people):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    make_result(about, ("优秀", 20), notified_at=timezone.now())
    about.voter_remarks.create(text="多到村里走走", state="passed_on", is_problem=True)
    assert "".join(lines_of(render(feedback_letter(Result.objects.get())))).count("多到村里走走") == 1


@pytest.mark.slow
@pytest.mark.parametrize(("state", "brought"), [("running", True), ("sealed", False)])
def test_an_upgrade_brings_earlier_answers_and_deadlines_before_the_office(five, people, state, brought):
    solved(five[ROAD], people.insider)
    own = planned(listed(five[LAMPS], people.insider), people.deputy)
    planned(listed(five[CLINIC], people.insider), people.insider)
    Item.objects.update(proposed_due_on=None)
    Opinion.objects.filter(text=ROAD).update(resolved=False, resolved_note="还积水")
    Plan.objects.update(state=state)
    import_module("evaluation.cycle.rectification.migrations.0005_earlier_answers").bring_before_office(apps, None)
    assert [dispute.note for dispute in Dispute.objects.all()] == ["还积水"] * brought
    assert list(Item.objects.exclude(proposed_due_on=None)) == [own] * brought


@pytest.mark.slow
def test_only_an_answer_after_the_sign_off_disputes_it(assessment, five, people):
    item = planned(listed(five[ROAD], people.insider), people.insider)
    assert reverse("confirm_resolved") not in looked_up(ROAD)
    item = hand_in_item(item=item, text="已疏通", by=people.deputy)
    assert reverse("confirm_resolved") in looked_up(ROAD)
    uphold_item(dispute=says_no(people), reason="现场已无积水", signing_off=True, by=people.insider)
    sign_off_item(item=item, by=people.insider)
    counts = account_of(assessment).counts
    assert (counts.solved, counts.disputed) == (1, 0)
    confirm_resolved(code=CODES[ROAD], resolved=False, by=people.insider)
    assert account_of(assessment).counts.disputed == 1


@pytest.mark.slow
def test_the_last_of_several_deadlines_is_called_the_latest(five, people):
    planned(listed(five[ROAD], people.insider), people.insider, days=10)
    assert "最迟" not in upward()
    planned(listed(five[LAMPS], people.insider), people.insider, days=200)
    assert "2项（完成时限最迟为" in upward()


def test_an_item_that_awaits_its_sign_off_is_not_overdue(five, people):
    item = planned(listed(five[ROAD], people.insider), people.insider, days=10)
    overdue = Item.objects.filter(standings(item.due_on + timedelta(days=1))["overdue"])
    assert overdue.exists()
    hand_in_item(item=item, text="已疏通", by=people.deputy)
    assert not overdue.exists()
