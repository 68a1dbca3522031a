"""A tally is corrected after its result was told, or a run-off was held: the form asks, and the papers say so."""

import pytest
from django.urls import reverse

from documents.papers import render
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.queries import results_of
from tests.evaluation.cycle.ballots.counted import add_vote, codes, hold_with, page_text, record, standings
from tests.evaluation.cycle.ballots.test_recorded_schemes import correct
from tests.evaluation.cycle.single.typed import day, hold, paper
from tests.factories import with_objections
from tests.golden.reading_back import lines_of

pytestmark = pytest.mark.slow
MOOT = "不再作为确定结果的依据"


def said(facts):
    return "".join(lines_of(render(facts)))


def letters(meeting):
    return [said(feedback_letter(result)) for result in results_of(meeting)]


@pytest.fixture
def first(clerk):
    """托育 and 公路 tie at 62, and 公路 wins the run-off by 58 to 52."""
    typed = {"subjects": "matter", "ballot_kind": "choose", "seats": 2, "evaluators": "deputies", "voters": "120"}
    meeting = hold(clerk, title="票决会", reporting="供水\n托育\n公路", day=day(-1), **typed)
    record(clerk, meeting, 113, (95,), (62,), (62,), held_on=day(-1))
    record(clerk, add_vote(clerk, meeting, run_off="yes"), 110, (52,), (58,), held_on=day(-1))
    return meeting


def questions(clerk, meeting, **changed):
    address = reverse("correct_tally", args=[meeting.code])
    typed = {field.name: field.value() for field in clerk.get(address).context["form"] if field.value() is not None}
    page = clerk.post(address, typed | {"reason": "抄错", "fault": "sheet"} | changed)
    return [] if page.status_code == 302 else [text for _tick, text in page.context["form"].fields["confirmed"].choices]


def votes(meeting, at, count):
    return {f"{codes(meeting)[at]}-0": count}


def test_a_correction_that_changes_who_is_chosen_is_questioned(clerk, first):
    changes, moot = questions(clerk, first, **votes(first, 1, 63))
    assert "托育：由“未入选”变为“入选”" in changes
    assert "公路：由“入选”变为“未入选”" in changes
    assert "再次投票" in moot
    assert tally_of(first).corrects is None
    run_off = first.additions.get()
    (changes,) = questions(clerk, run_off, **votes(run_off, 0, 58), **votes(run_off, 1, 52))
    assert "托育：由“未入选”变为“入选”" in changes
    assert questions(clerk, first, **votes(first, 0, 96)) == []


def test_papers_tell_of_a_run_off_that_no_longer_counts(clerk, first):
    correct(clerk, first, **votes(first, 1, 63))
    assert [each.chosen for each in standings(first)] == [True, True, False]
    for kind in ("meeting_record", "meeting_summary", "result_sheet"):
        words = paper(clerk, first, kind)
        assert all(part in words for part in ("更正，原因：抄错", "公路得58票、托育得52票", MOOT))
        assert "已当场宣布" not in words
    assert MOOT in paper(clerk, first.additions.get(), "result_sheet")
    untouched, corrected, displaced = letters(first)
    assert "更正" not in untouched
    assert "赞成95票" in untouched
    assert all("更正" in words and MOOT in words and "已当场宣布" not in words for words in (corrected, displaced))
    assert "抄错" not in displaced  # the reason, and the other's votes, are about somebody else
    assert "托育" not in displaced
    assert "不再作为" in page_text(clerk, "wall", first.additions.get().code)
    assert "不再作为" in page_text(clerk, "single_meeting", first.code)


def test_a_run_off_is_on_the_wall_and_papers_give_its_rule(clerk, first):
    wall = page_text(clerk, "wall", first.code)
    assert all(part in wall for part in ("再次投票", ">58<", ">52<"))
    assert "再次投票按得票多少确定，不另设得票比例要求" in paper(clerk, first, "result_sheet")
    assert MOOT not in paper(clerk, first, "result_sheet")


def test_a_correction_in_another_hall_is_told_with_the_joint_result(clerk):
    meeting = hold_with(clerk, "", 1, voter_groups="主会场\n分会场")
    other = add_vote(clerk, meeting, group="分会场", voters=8)
    record(clerk, other, 8, (8,))
    record(clerk, meeting, 20, (17, 3))
    correct(clerk, other, **{f"{codes(other)[0]}-0": 7, f"{codes(other)[0]}-1": 1})
    for words in (paper(clerk, meeting, "result_sheet"), paper(clerk, meeting, "meeting_record"), *letters(meeting)):
        assert "分会场的计票记录已于" in words
        assert "已当场宣布" not in words


def test_the_last_day_to_object_is_explained_where_it_is_not_counted_from_the_telling(clerk):
    meeting = hold(clerk, reporting="柳承安", day=day(-20))
    with_objections(meeting.plan)
    record(clerk, meeting, 20, (17, 3), held_on=day(-20))
    (letter,) = letters(meeting)
    assert ("得知结果之日起5日内" in letter, "前书面提出" in letter) == (True, False)
    correct(clerk, meeting, **{f"{codes(meeting)[0]}-0": 16, f"{codes(meeting)[0]}-1": 4})
    (letter,) = letters(meeting)
    assert "更正，受理期限从该日起算" in letter
    assert "已当场宣布" not in letter
