"""The papers of a round with poor results and public matters, against texts that have been read.

After a deliberate change of wording: GOLDEN_WRITE=1 pytest tests/golden/test_three_halls.py, and read the difference.
"""

import os
from pathlib import Path

import pytest
import time_machine

from documents.papers import render
from evaluation.cycle.archive.papers.comment_outline import comment_outline
from evaluation.cycle.archive.papers.year import presidium_report, result_bulletin
from evaluation.cycle.result.models import GradeCount, Result
from evaluation.cycle.result.papers.outgoing import joint_brief
from evaluation.cycle.result.queries import public_results
from evaluation.outcomes.figures.county.report_upward import grades_leaving
from tests.golden.reading_back import lines_of
from tests.golden.three_halls import HALLS, MATTERS, POOR, PROBLEMS, TODAY, ThreeHalls

STORIES = Path(__file__).parent / "stories"
pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _on_the_day_of_the_report():
    with time_machine.travel(f"{TODAY} 10:00+08:00"):
        yield


def text_of(paper):
    return "\n".join(lines_of(render(paper))) + "\n"


def test_the_report_the_bulletin_and_the_brief_say_what_was_read(people):
    plan = ThreeHalls(people).play().plan
    papers = (presidium_report(plan), result_bulletin(plan), joint_brief(list(plan.meetings.order_by("pk"))))
    said, kept = "\n".join(map(text_of, papers)), STORIES / "three_halls.txt"
    if os.environ.get("GOLDEN_WRITE"):
        kept.write_text(said, encoding="utf-8")
    assert said.splitlines() == kept.read_text(encoding="utf-8").splitlines()
    assert [row[1] for row in (*PROBLEMS, *MATTERS) if row[1] in said] == [], "no voter's sentence"


def test_nobody_is_said_to_pass_without_a_pass_mark(people):
    halls = ThreeHalls(people, poor_votes={"op": ">", "share": "1/2", "base": "returned"})
    halls.meets("西坪片区")
    for paper, who in ((presidium_report, "乙五代表"), (result_bulletin, "1名代表")):
        said = text_of(paper(halls.plan))
        assert f"5名代表中，{who}的“不满意”票超过收回票数半数。" in said
        assert "通过" not in said


def test_the_brief_reads_the_same_whatever_the_results_are(people):
    halls = ThreeHalls(people)
    halls.meets("南山片区")
    meetings = list(halls.plan.meetings.all())
    Result.objects.update(grade="满意")
    praised = text_of(joint_brief(meetings))
    Result.objects.filter(assessment=halls.about["丙一"]).update(grade="不满意")
    assert text_of(joint_brief(meetings)) == praised


def test_private_poor_results_are_counted_without_names(people):
    halls = ThreeHalls(people, announce="later")
    for hall in HALLS:
        halls.meets(hall)
    report = presidium_report(halls.plan)
    said = text_of(report)
    assert "14名代表中，12名测评通过；2名代表的“满意”“基本满意”票合计未超过收回票数半数。" in said
    assert ([name for name in POOR if name in said], report.counts_private_results) == ([], True)


def test_private_results_that_are_all_poor_are_not_counted(people):
    halls = ThreeHalls(people, announce="later")
    halls.meets("南山片区")
    GradeCount.objects.update(count=0)
    GradeCount.objects.filter(grade="不满意").update(count=20)
    report = presidium_report(halls.plan)
    assert (report.poor_results, report.counts_private_results) == ("", False)


def test_a_later_report_does_not_tell_whether_one_more_deputy_passed(people):
    halls = ThreeHalls(people, announce="later")
    halls.meets("南山片区")
    assert presidium_report(halls.plan).poor_results == "4名代表测评均获通过。"
    grades_leaving(halls.plan, public_results()).note_sent()
    halls.meets("东河片区", only="甲五")
    assert presidium_report(halls.plan).poor_results == "列入统计的4名代表测评均获通过。"


def test_the_leaders_outline_counts_those_who_spoke_as_the_minutes_do(people):
    halls = ThreeHalls(people)
    halls.about["甲一"].delivery = "written"
    halls.about["甲一"].save()
    halls.meets("东河片区")
    outline = comment_outline(halls.plan.meetings.get())
    assert outline.overview == "今天，会议听取4名镇人大代表述职，1名代表以书面形式述职。"
    assert outline.demands == ("多到群众中去；反映的问题要件件有回音。",)
