"""The grade with most votes is the result. A tie gives none until the officers have decided."""

import json

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.presenters.outcome import outcomes_of
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.validation import find_errors
from evaluation.cycle.result.actions import announce_results
from evaluation.cycle.result.errors import DecisionNeeded
from evaluation.cycle.result.queries import results_of
from evaluation.cycle.result.tally.form import NOT_YET
from tests.evaluation.cycle.ballots.counted import codes, hold_with, page_text, record, totals
from tests.evaluation.cycle.ballots.test_shortfalls import decide
from tests.evaluation.cycle.single.typed import paper
from tests.factories import make_plan
from voting.count.rules import BY_MOST_VOTES
from voting.queries.results import book_bytes
from voting.verify import check_book

pytestmark = pytest.mark.slow
RULE = BY_MOST_VOTES.as_facts()


def held(clerk, subjects, announce="on_the_spot"):
    meeting = hold_with(clerk, "", subjects)
    for key, value in {"grading": RULE, "scale": ["满意", "基本满意", "不满意"], "announce": announce}.items():
        meeting.plan.parameters[key] = {"value": value, "source": "local", "basis": ""}
    Plan.objects.filter(pk=meeting.plan_id).update(parameters=meeting.plan.parameters)
    return meeting


def grades(meeting):
    return [result.grade for result in results_of(meeting)]


def test_the_leading_grade_needs_no_majority(clerk):
    meeting = held(clerk, 2)
    record(clerk, meeting, 25, (10, 8, 7), (8, 7, 10))
    assert grades(meeting) == ["满意", "不满意"]
    assert "以得票最多的等次为测评结果" in paper(clerk, meeting, "result_sheet")


def test_a_tie_waits_for_one_of_the_tied_grades_and_the_papers_say_who_chose_it(clerk):
    meeting = held(clerk, 2)
    record(clerk, meeting, 25, (10, 10, 5), (20, 5, 0))
    choice = f"grade_{codes(meeting)[0]}"
    assert (grades(meeting), outcomes_of(meeting)) == ([], [])
    assert "得票最多的等次并列：满意、基本满意" in page_text(clerk, "meeting", meeting.code)
    assert [decide(clerk, meeting, **{choice: grade}).status_code for grade in ("", "不满意")] == [422, 422]
    assert decide(clerk, meeting, **{choice: "基本满意"}, reason="从严掌握").status_code == 302
    assert grades(meeting) == ["基本满意", "满意"]
    stated = "样例甲东的“满意”“基本满意”得票相同。经监票人简票研究决定，测评等次确定为“基本满意”。理由：从严掌握。"
    assert stated in paper(clerk, meeting, "result_sheet")


def test_the_minutes_of_a_private_vote_do_not_tell_whose_grades_were_tied(clerk):
    meeting = held(clerk, 2, "private")
    record(clerk, meeting, 25, (10, 10, 5), (20, 5, 0), notified=NOT_YET)
    for grade in ("基本满意", "满意"):  # nobody has been told, so the decision can be given anew
        assert decide(clerk, meeting, **{f"grade_{codes(meeting)[0]}": grade}).status_code == 302
        assert grades(meeting)[0] == grade
    minutes = paper(clerk, meeting, "meeting_summary")
    assert ("从中确定一个等次" in minutes, "样例甲东的“" in minutes, "确定为“" in minutes) == (True, False, False)


def test_a_correction_that_leaves_a_tie_brings_its_grade(clerk):
    meeting = held(clerk, 1)
    record(clerk, meeting, 25, (11, 9, 5))
    address, corrects = reverse("correct_tally", args=[meeting.code]), meeting.tallies.get().pk
    typed = totals(meeting, 25, (10, 10, 5), corrects=corrects, reason="抄错", fault="sheet", decision="从严掌握")
    assert "研究确定的等次" in clerk.post(address, typed).text
    assert clerk.post(address, typed | {"decided_grade": "基本满意"}).status_code == 302
    assert grades(meeting) == ["基本满意"]


def test_a_tie_on_phones_is_announced_with_the_decided_grade_and_its_book_can_be_verified(hall, clerk):
    here = hall("county", 7, grading=RULE).to_certified("00", "00", "00", "10", "10", "10")
    with pytest.raises(DecisionNeeded):
        announce_results(meeting=here.fresh(), by=here.by)
    assert decide(clerk, here.fresh(), **{f"grade_{codes(here.meeting)[0]}": "基本满意"}).status_code == 302
    announce_results(meeting=here.fresh(), by=here.by)
    assert [outcome.grade for outcome in outcomes_of(here.fresh())] == grades(here.meeting) == ["基本满意", "满意"]
    book = json.loads(book_bytes(here.poll))
    assert (book["format"], check_book(book)) == ("ballot-book/5", [])


def test_the_rule_is_refused_for_a_ballot_with_ranks(people):
    plan = make_plan(people.town, grading=RULE, ballot={"kind": "grade", "ranked": True})
    [error] = find_errors(plan.parameters, ["履职情况"], {}, dated=False)
    assert "按得票最多定等次" in error
