"""What end-to-end tests start from: how far the year has come when a person sits down."""

from datetime import date

from django.utils import timezone
from playwright.sync_api import expect

from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.report.actions import accept_report, save_draft, submit_report
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.states import ResultState
from tests.e2e.browser import Visitor
from tests.factories import make_assessment, make_plan, make_result, open_report, released
from tests.people import People

PARAGRAPH = "一年来，我走访选民四十二户，参加视察三次，提出关于村道照明的建议两件，均已答复。"
REPORT = f"一、履职情况\n{PARAGRAPH * 6}\n二、存在问题\n走访外出务工的选民还不够。\n三、今后打算\n每月进站接待选民。"
BALLOTS = (("优秀", 20), ("称职", 6), ("基本称职", 1), ("不称职", 0))


def report_being_written(people: People) -> Assessment:
    """The plan of the town runs and 唐小溪 is to write."""
    assessment = make_assessment(make_plan(people.town), people.deputy_mandate)
    open_report(assessment=assessment, by=people.insider)
    return assessment


def report_handed_in(people: People) -> Assessment:
    """唐小溪 has handed the report in."""
    assessment = report_being_written(people)
    report = DutyReport.objects.get(assessment=assessment)
    report = save_draft(report=report, text=REPORT, lock_version=report.lock_version, by=people.deputy)
    submit_report(report=report, covered=[1, 2], by=people.deputy)
    return assessment


def opinion_heard(assessment: Assessment, people: People, text: str = "走访外出务工的家庭偏少") -> None:
    released(
        add_opinion(
            assessment=assessment,
            channel="visit",
            heard_on=date(2026, 11, 8),
            text=text,
            tags=["走访"],
            is_problem=True,
            by=people.collector,
        )
    )


def result_graded(people: People) -> Result:
    """唐小溪 has been evaluated and does not know yet."""
    assessment = report_handed_in(people)
    accept_report(report=DutyReport.objects.get(assessment=assessment), by=people.insider)
    opinion_heard(assessment, people)
    return make_result(assessment, *BALLOTS, due=30, abstained=1, grade="优秀")


def result_notified(people: People) -> Assessment:
    """唐小溪 has been told the result."""
    result = result_graded(people)
    result.state, result.notified_at = ResultState.FED_BACK, timezone.now()
    result.feedback_text = "履职扎实，群众认可；希望多走访外出务工的家庭。"
    result.save()
    return result.assessment


def records_destroyed(clerk: Visitor, slips: int) -> None:
    """The run sheet leads to the record of the slips that nobody drew, and asks for the PINs after that."""
    with clerk.page.expect_popup() as opened:
        clerk.control("去登记").click()
    record = opened.value
    record.get_by_label("当众销毁的投票码和纸质测评票张数").fill(str(slips))
    record.get_by_role("button", name="登记", exact=True).click()
    expect(record.locator("#notices")).to_contain_text("已记录")
    record.close()
    expect(clerk.page.locator("#id_pin1")).to_be_visible()
