"""A hall is a place, also when it has a weight: it is not what the voters are called."""

import re

import pytest
from django.urls import reverse

from documents.papers import render
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.meeting.presenters.meeting import facts_of
from evaluation.cycle.meeting.queries import rules_of
from evaluation.cycle.meeting.requirements.quorum import statutory_quorum
from evaluation.cycle.plan.models import Plan
from tests.evaluation.cycle.ballots.counted import add_vote, hold_with, page_text, record
from tests.evaluation.cycle.single.typed import paper
from tests.golden.reading_back import lines_of

pytestmark = pytest.mark.django_db
SCORES = {"ballot_kind": "score", "criteria": "履职 100", "evaluators": "committee"}


@pytest.mark.slow
@pytest.mark.parametrize(("other", "called"), [("分会场", "组成人员"), ("群众代表", "主会场参评人员")])
def test_nobody_is_addressed_as_a_hall(clerk, other, called):
    first = hold_with(clerk, None, 1, voters=10, voter_groups=f"主会场 60%\n{other} 40%", **SCORES)
    second = add_vote(clerk, first, group=other, voters=8)
    for meeting, cast in ((second, 8), (first, 10)):
        record(clerk, meeting, cast, [90 * cast])
    said = "\n".join(line for entry in entries(first.plan) for line in lines_of(render(entry.facts())))
    assert re.findall(r".{0,9}(?:各位|应到|出席：)[主分]会场(?!参评人员).{0,9}", said) == []
    assert f"应到{called}10人" in said.replace("主席团成员", "组成人员")
    assert f"主会场60%、{other}40%" in said
    assert statutory_quorum(first.plan, rules_of(first), first.title) is None


@pytest.mark.slow
def test_a_further_group_of_a_plans_meeting_has_the_short_page_and_its_attendance_is_minuted(clerk):
    first = hold_with(clerk, None, 1, voters=10, voter_groups="常委会组成人员 60%\n人大代表 40%", **SCORES)
    second = add_vote(clerk, first, group="人大代表", voters=8)
    assert "会后向" not in str(facts_of(second))
    record(clerk, first, 10, [900])
    assert "没有您可以查看的结果" not in page_text(clerk, "results", first.code)
    record(clerk, second, 8, [720])
    assert "实到10人。人大代表应到8人，实到8人。" in paper(clerk, first, "meeting_summary")
    Plan.objects.update(process="cycle")
    assert clerk.get(reverse("meeting", args=[second.code])).url == reverse("single_meeting", args=[second.code])
    assert "人大代表" in page_text(clerk, "single_meeting", second.code)
