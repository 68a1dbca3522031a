"""What the papers say of problems, and of those whom they concern, leaves no false impression."""

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.archive.papers import presidium_report
from evaluation.meeting.minutes import meeting_record, meeting_summary
from evaluation.meeting.models import AgendaItem, Meeting
from evaluation.opinion.models import Opinion
from evaluation.plan.models import Assessment
from evaluation.plan.papers import round_of
from evaluation.rectification import actions
from evaluation.rectification.models import Decision, Dispute
from evaluation.rectification.papers import rectify_ledger, rectify_notice, rectify_report
from evaluation.result.models import Result
from evaluation.result.papers import feedback_letter
from evaluation.roster.models import Deputy
from tests.evaluation.rectification.five import CLINIC, CODES, EXIT, LAMPS, ROAD, WATER, handed_in, raise_five, solved
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of
from tests.people import sign_in

pytestmark = pytest.mark.pages


@pytest.fixture
def five(assessment):
    make_result(assessment, ("优秀", 20), state="fed_back", notified_at=timezone.now())
    return raise_five(assessment)


def text_of(facts):
    return "".join(lines_of(render(facts)))


def test_the_report_upward_counts_the_opinions_that_it_leaves_out(assessment, five):
    for text, state in ((LAMPS, "referred"), (CLINIC, "set_aside"), (EXIT, "unread")):
        Opinion.objects.filter(text=text).update(state=state, state_reason="纪委")
    report = text_of(presidium_report(assessment.plan))
    assert "征求意见2件。另有3件未计入，其中另行处理2件、尚待审阅1件。" in report
    assert "纪委" not in report


def test_the_annex_says_which_problems_are_not_outstanding(assessment, five, people):
    by = people.insider
    item = solved(five[ROAD], by)
    assert "注：" not in text_of(presidium_report(assessment.plan))
    for text in (LAMPS, CLINIC, WATER):
        actions.decide_problem(assessment=assessment, raised=five[text], problem=text, part_of=item, by=by)
    actions.decide_problem(assessment=assessment, raised=five[EXIT], problem=EXIT, reason="不属本级", by=by)
    note = f"{assessment.subject.name}并入其他事项3项、未列入整改1项。"
    assert note in text_of(presidium_report(assessment.plan)).partition("办结数")[2]


def test_the_levels_are_those_of_the_deputies_who_report(people):
    plan = make_plan(people.town, reporting_level=["district", "town"])
    assert "、" in round_of(plan).deputies
    make_assessment(plan, people.deputy_mandate)
    assert "、" not in round_of(plan).deputies


def test_a_claim_that_was_rejected_is_not_reported_as_progress(assessment, five, people):
    by = people.insider
    item = solved(five[ROAD], by)
    actions.confirm_resolved(code=CODES[ROAD], resolved=False, note="我家门口还积水", by=by)
    actions.accept_dispute(dispute=Dispute.objects.get(), reason="属实", by=by)
    report = text_of(rectify_report(assessment))
    assert "整改情况：销号后群众提出异议，已恢复整改（整改中）" in report
    assert [words for words in ("已办好", "我家门口") if words in report] == []
    actions.return_item(item=handed_in(item, by, "已清沟"), remarks="还差一段", by=by)
    assert "已恢复整改；已清沟；申请销号后被退回（继续整改）" in text_of(rectify_report(assessment))


def test_a_leader_who_comments_on_one_deputy_is_named(assessment, people):
    meeting = Meeting.objects.create(plan=assessment.plan, title="评议会", place="礼堂", starts_at=timezone.now())
    place = AgendaItem.objects.create(meeting=meeting, assessment=assessment, order=1)
    place.remarks.create(kind="leadership", raised_by="镇人大主席祝溪", text="要常走访。", by=people.insider)
    for paper in (meeting_record, meeting_summary):
        assert f"镇人大主席祝溪对{assessment.subject.name}作了点评：要常走访。" in text_of(paper(meeting))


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


def test_without_rectification_the_office_still_finds_where_it_decides_problems(assessment, five, people):
    assessment.plan.steps.filter(stage="rectification").delete()
    office, page = sign_in(people.insider), reverse("list_of_items", args=[assessment.code])
    for name in ("assessment", "result"):
        assert page in office.get(reverse(name, args=[assessment.code])).text
    assert page not in sign_in(people.deputy).get(reverse("result", args=[assessment.code])).text
    key = f"opinion-{five[ROAD].pk}"
    office.post(reverse("add_item", args=[assessment.code]), {f"{key}-wording": "道路积水", f"{key}-reason": "已转"})
    assert Decision.objects.get().problem == "道路积水"
