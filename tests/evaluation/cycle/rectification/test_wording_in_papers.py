"""What the papers say of problems, and of those whom they concern, leaves no false impression."""

from dataclasses import replace
from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.base.core.recording import recording
from evaluation.base.core.todos import refresh, wanted
from evaluation.base.roster.models import Deputy
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.archive.unfinished import unfinished
from evaluation.cycle.meeting.models import AgendaItem, Meeting
from evaluation.cycle.meeting.papers.minutes import meeting_record, meeting_summary
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.facts import round_of
from evaluation.cycle.plan.steps import write_steps
from evaluation.cycle.rectification.actions.alerts import confirm_resolved
from evaluation.cycle.rectification.actions.deciding import decide_problem
from evaluation.cycle.rectification.actions.disputes import accept_dispute, uphold_item
from evaluation.cycle.rectification.actions.items import hand_in_item, plan_item, return_item, sign_off_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.errors import VoterUnanswered
from evaluation.cycle.rectification.models import Decision, Dispute, Item
from evaluation.cycle.rectification.papers.items import rectify_ledger, rectify_notice, rectify_plan, rectify_report
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import comment_summary, feedback_letter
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
    make_result(assessment, ("优秀", 20), state="fed_back", notified_at=timezone.now())
    return raise_five(assessment)


def text_of(facts):
    return "".join(lines_of(render(facts)))


def test_the_report_upward_counts_the_opinions_that_were_not_set_aside(assessment, five):
    for text, state in ((LAMPS, "referred"), (CLINIC, "set_aside"), (EXIT, "unread")):
        Opinion.objects.filter(text=text).update(state=state, state_reason="纪委")
    report = text_of(presidium_report(assessment.plan))
    assert ("意见4条" in report, "未计入" in report, "尚待审阅" in report) == (True, False, False)
    assert "纪委" not in report


@pytest.mark.slow
def test_the_annex_says_which_problems_are_not_outstanding(assessment, five, people):
    by = people.insider
    item = solved(five[ROAD], by)
    assert "注：" not in text_of(presidium_report(assessment.plan))
    for text in (LAMPS, CLINIC, WATER):
        decide_problem(assessment=assessment, raised=five[text], problem=text, part_of=item, by=by)
    decide_problem(assessment=assessment, raised=five[EXIT], problem=EXIT, reason="不属本级", by=by)
    note = f"{assessment.subject.name}未列入整改1项。"
    assert note in text_of(presidium_report(assessment.plan)).partition("办结数")[2]


@pytest.mark.slow
def test_the_list_of_measures_says_what_became_of_each(assessment, five, people):
    solved(five[ROAD], people.insider)
    planned(listed(five[LAMPS], people.insider), people.insider)
    annex = text_of(presidium_report(assessment.plan)).rpartition("问题和整改措施清单")[2]
    done, _problem, waiting = annex.partition(LAMPS)
    assert ("已办结" in done, "尚未办结" in waiting) == (True, True)


def test_the_levels_are_those_of_the_deputies_who_report(people):
    plan = make_plan(people.town, reporting_level=["district", "town"])
    assert "、" in round_of(plan).deputies
    make_assessment(plan, people.deputy_mandate)
    assert "、" not in round_of(plan).deputies


@pytest.mark.slow
def test_a_claim_that_was_rejected_is_not_reported_as_progress(assessment, five, people):
    by = people.insider
    item = solved(five[ROAD], by)
    confirm_resolved(code=CODES[ROAD], resolved=False, note="我家门口还积水", by=by)
    accept_dispute(dispute=Dispute.objects.get(), reason="属实", by=by)
    report = text_of(rectify_report(assessment))
    assert "整改情况：销号后群众提出异议，已恢复整改。办理结果：正在整改" in report
    assert [words for words in ("已办好", "我家门口") if words in report] == []
    return_item(item=handed_in(item, by, "已清沟"), remarks="还差一段", by=by)
    assert "已恢复整改；已清沟；申请销号后被退回。办理结果：继续整改" in text_of(rectify_report(assessment))


@pytest.mark.slow
def test_a_voter_who_objects_before_the_sign_off_is_answered_before_it(five, people):
    by = people.insider
    item = handed_in(listed(five[ROAD], by), by)
    confirm_resolved(code=CODES[ROAD], resolved=False, by=by)
    with pytest.raises(VoterUnanswered):
        sign_off_item(item=item, by=by)
    accept_dispute(dispute=Dispute.objects.get(), reason="已再次清沟", by=by)
    assert sign_off_item(item=item, by=by).state == "closed"


def test_a_leader_who_comments_on_one_deputy_is_named(assessment, people):
    meeting = Meeting.objects.create(plan=assessment.plan, title="评议会", place="礼堂", starts_at=timezone.now())
    place = AgendaItem.objects.create(meeting=meeting, assessment=assessment, order=1)
    place.remarks.create(kind="leadership", raised_by="镇人大主席祝溪", text="要常走访。", by=people.insider)
    for paper in (meeting_record, meeting_summary):
        assert f"镇人大主席祝溪对{assessment.subject.name}作了点评：要常走访。" in text_of(paper(meeting))


@pytest.mark.slow
def test_the_only_one_of_two_namesakes_who_reports_goes_by_the_plain_name(assessment, five, people):
    solved(five[ROAD], people.insider)
    Deputy.objects.filter(pk=people.deputy_mandate.deputy_id).update(mark="东山村")

    def marked():
        about = Assessment.objects.get(pk=assessment.pk)
        papers = rectify_notice(about), rectify_report(about), rectify_ledger(about.plan)
        return ["（东山村）" in text_of(paper) for paper in (*papers, feedback_letter(Result.objects.get()))]

    assert marked() == [False] * 4
    other = make_assessment(assessment.plan, people.leader_mandate)
    Deputy.objects.filter(pk=other.mandate.deputy_id).update(name=assessment.subject.plain_name, mark="西山村")
    assert marked() == [True] * 4


@pytest.mark.slow
def test_without_rectification_the_office_still_finds_where_it_decides_problems(assessment, five, people):
    assessment.plan.steps.filter(stage="rectification").delete()
    office, page = sign_in(people.insider), reverse("list_of_items", args=[assessment.code])
    sheet = reverse("decide_problems", args=[assessment.code])
    for address in (page, reverse("result", args=[assessment.code])):
        assert sheet in office.get(address).text
    assert page not in sign_in(people.deputy).get(reverse("result", args=[assessment.code])).text
    fill(sheet_about(assessment, people.insider), ROAD, problem="道路积水", reason="已转").press()
    assert Decision.objects.get().problem == "道路积水"


@pytest.mark.slow
def test_a_returned_claim_gives_way_to_the_next_and_the_ledger_says_what_was_done(assessment, five, people):
    by = people.insider
    item = return_item(item=handed_in(listed(five[ROAD], by), by), remarks="还没动工", by=by)
    first = item.steps.get(action="rectification.hand_in_item").words.rstrip("。")
    sign_off_item(item=hand_in_item(item=item, text="边沟已疏通。", by=by), by=by)
    item.evidence.create(name="边沟.jpg", file="evidence/边沟.jpg")
    report, ledger = text_of(rectify_report(assessment)), text_of(rectify_ledger(assessment.plan))
    assert (first in report, "照片1张" in report, "边沟已疏通（已办结）" in ledger) == (False, True, True)


@pytest.mark.slow
def test_no_paper_prints_a_telephone_number_that_was_typed_into_an_item(assessment, five, people):
    by, number = people.insider, "13800000000"
    item = planned(listed(five[ROAD], by), by)
    hand_in_item(item=item, text=f"已回访，电话{number}。", by=by)
    Item.objects.update(problem=f"道路积水（{number}）", measure=f"联系{number}", responsible=f"唐小溪{number}")
    plan = assessment.plan
    papers = rectify_notice(assessment), rectify_plan(assessment), rectify_report(assessment), presidium_report(plan)
    assert [type(paper) for paper in (*papers, rectify_ledger(plan)) if number in str(paper)] == []
    assert "已回访，电话×××" in text_of(rectify_ledger(plan))


@pytest.mark.parametrize("participation", ["deferred", "replaced", "withdrawn"])
def test_what_is_counted_of_a_deputy_who_left_the_list_can_be_found(assessment, five, people, participation):
    other = make_assessment(assessment.plan, people.leader_mandate)
    Opinion.objects.filter(text__in=[LAMPS, EXIT]).update(assessment=other)
    Assessment.objects.filter(pk=other.pk).update(participation=participation)
    annex = text_of(presidium_report(assessment.plan)).partition("问题数")[2]
    is_counted = participation == "withdrawn"  # the opinions about the others are carried to a later year
    assert (f"问题总数中另有2项未列入本表：{other.subject.name}2项。" in annex) == is_counted
    assert presidium_report(assessment.plan).problems == (5 if is_counted else 3)
    assert [todo.kind for todo in wanted(Assessment, [other.pk])] == ["rectification.decide_for_leaver"] * is_counted
    assert any(other.subject.name in line for line in unfinished(assessment.plan).going_on)
    refresh(Assessment, [other.pk])
    office, address = sign_in(people.insider), reverse("decide_problems", args=[other.code])
    assert (address in office.get("/").text) == is_counted
    page = office.get(address)
    assert "不能列入整改" in page.text or not is_counted
    (summary,) = (entry for entry in entries(assessment.plan) if entry.key == f"opinion_summary-{other.code}")
    assert LAMPS in text_of(summary.facts())


@pytest.mark.parametrize("rectification", ["left out", "done on paper"])
def test_nobody_is_asked_about_a_leaver_s_problems_where_no_list_is_kept(assessment, five, rectification):
    plan = assessment.plan
    Assessment.objects.filter(pk=assessment.pk).update(participation="withdrawn")
    assert [todo.kind for todo in wanted(Assessment, [assessment.pk])] == ["rectification.decide_for_leaver"]
    if rectification == "left out":
        write_steps(plan)
        plan.steps.filter(stage="rectification").delete()
    else:
        Plan.objects.filter(pk=plan.pk).update(on_paper={"rectification": timezone.localdate().isoformat()})
    assert not list(wanted(Assessment, [assessment.pk]))


def test_the_table_of_comments_quotes_a_ballot_whatever_became_of_its_problem(assessment, five, people):
    meeting = Meeting.objects.create(plan=assessment.plan, title="评议会", starts_at=timezone.now())
    AgendaItem.objects.create(meeting=meeting, assessment=assessment, order=1)
    remark = assessment.voter_remarks.create(text="平时联系太少，要改", state="passed_on", is_problem=True)
    item = add_item(assessment=assessment, problem="服务群众不够", raised=five[ROAD], by=people.insider)
    decide_problem(assessment=assessment, raised=remark, problem=remark.text, part_of=item, by=people.insider)
    table = text_of(comment_summary(meeting))
    assert (remark.text in table, item.problem in table, "经过整理" in table) == (True, False, False)
    assessment.voter_remarks.update(original="从来见不到人")
    assert "表中1条意见的文字经过整理" in text_of(comment_summary(meeting))


@pytest.mark.parametrize(("days", "asks_for_plan"), [(9, False), (10, False), (11, True)])
def test_no_letter_asks_for_the_plan_when_the_work_is_due(assessment, five, people, days, asks_for_plan):
    today = timezone.localdate()
    plan_due, work_due = today + timedelta(days=10), today + timedelta(days=days)
    planned(listed(five[ROAD], people.insider), people.insider, days)
    notice = replace(rectify_notice(assessment), measures_due=plan_due, stage_ends=today + timedelta(days=60))
    letter = replace(feedback_letter(Result.objects.get()), measures_due=plan_due, stage_ends=work_due)
    for signed in (notice.as_signed_on(today), letter.as_signed_on(today)):
        assert (signed.plan_due, signed.finish_by) == ((plan_due, None) if asks_for_plan else (None, work_due))


@pytest.mark.slow
@pytest.mark.parametrize("days_late", [0, 1])
def test_the_ledger_tells_of_work_that_was_reported_as_done_after_its_deadline(item, people, days_late):
    handed_in(item, people.insider)
    Item.objects.update(due_on=timezone.localdate() - timedelta(days=days_late))
    assert ("报告完成，晚于时限" in text_of(rectify_ledger(item.assessment.plan))) == bool(days_late)


@pytest.mark.slow
@pytest.mark.parametrize("days_after", [0, 1])
def test_the_ledger_names_a_deadline_that_was_moved_after_it_had_passed(item, people, days_after):
    for days in (0, days_after):
        with time_machine.travel(timezone.now() + timedelta(days=days)):
            due = timezone.localdate() + timedelta(days=90 * bool(item.measure))
            typed = {"measure": "走访", "responsible": "本人", "due_on": due, "lock_version": item.lock_version}
            item = plan_item(item=item, by=recording(people.insider, on=timezone.localdate()), **typed)
    assert ("到期后延期" in text_of(rectify_ledger(item.assessment.plan))) == bool(days_after)


@pytest.mark.slow
def test_a_sign_off_that_was_upheld_is_told_in_every_paper(assessment, five, people):
    solved(five[ROAD], people.insider)
    confirm_resolved(code=CODES[ROAD], resolved=False, by=people.insider)
    uphold_item(dispute=Dispute.objects.get(), reason="已无积水", by=people.insider)
    for paper in (rectify_report(assessment), rectify_ledger(assessment.plan), presidium_report(assessment.plan)):
        assert "群众有异议，经核实维持销号" in text_of(paper)
    assert "已办结0项，办结后群众有异议1项。" in text_of(rectify_report(assessment))


@pytest.mark.slow
def test_work_that_was_finished_after_a_dispute_has_both_accounts(assessment, five, people):
    by = people.insider
    item = solved(five[ROAD], by)
    confirm_resolved(code=CODES[ROAD], resolved=False, by=by)
    accept_dispute(dispute=Dispute.objects.get(), reason="属实", by=by)
    return_item(item=handed_in(item, by, "已清沟"), remarks="还差一段", by=by)
    sign_off_item(item=handed_in(item, by, "补清一段"), by=by)
    for paper in (rectify_report(assessment), rectify_ledger(assessment.plan)):
        assert paper.items[0].progress == "已办好；销号后群众提出异议，已恢复整改；补清一段"
