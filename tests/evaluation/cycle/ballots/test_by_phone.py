"""A plan's meeting with another ballot, from the slips to the wall."""

from datetime import timedelta

import pytest
import time_machine
from django.utils import timezone

from evaluation.cycle.meeting.actions.add_vote import add_vote
from evaluation.cycle.meeting.actions.practice import start_practice
from evaluation.cycle.meeting.actions.vote import AgreedOfficer, agree_scrutineers
from evaluation.cycle.meeting.actions.vote_steps import (
    OfficerPin,
    PaperCount,
    count_vote,
    end_trial_vote,
    end_vote,
    open_trial,
    open_vote,
)
from evaluation.cycle.meeting.errors import OthersNotCounted
from evaluation.cycle.meeting.presenters.announcement import announcement_of
from evaluation.cycle.meeting.presenters.outcome import outcomes_of, to_announce
from evaluation.cycle.meeting.presenters.step_words import sentence
from evaluation.cycle.meeting.steps import RunSheetStep
from evaluation.cycle.result.actions import announce_results, keep_results_private, make_results
from evaluation.cycle.result.models import Result, VoterRemark
from evaluation.cycle.result.papers.results import result_sheet
from tests.evaluation.cycle.ballots.counted import page_text, standings
from tests.evaluation.cycle.meeting.hall import PIN, Hall
from tests.evaluation.cycle.single.typed import paper
from tests.voting.kinds import HALF
from voting.actions.cast_ballot import cast_ballot
from voting.codes import new_tracker
from voting.count.kinds import CHOSEN_OR_NOT, FOR_AGAINST, BallotSpec, Criterion
from voting.count.marks import score_marks
from voting.errors import ResultAltered
from voting.states import Role

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
SCORES = BallotSpec(kind="score", criteria=(Criterion("履职", 60), Criterion("实绩", 40)), trim=1)
SCORED = [score_marks([best, 40, 30, 20]) for best in (60, 50, 50, 50, 0)]
CRITERIA = BallotSpec(kind="criteria", criteria=(Criterion("德"), Criterion("能")), points=(100, 60, 0))


def made(hall, spec, **rules):
    usual = {"scale": ["好", "中", "差"], "grading": {}, "warnings": [], "announce": "on_the_spot"}
    return hall("county", 7, ballot=spec.as_json(), **usual | rules)


def cast(here, slips, ballots, remarks=None):
    for slip, marks in zip(slips, ballots, strict=False):
        trackers = [new_tracker() for _line in range(here.poll.questions.count())]
        cast_ballot(code=here.poll.code, secret=slip, marks=marks, trackers=trackers, remarks=remarks)


def certified(here, ballots, remarks=None):
    here.cast = lambda: cast(here, here.slips, ballots, remarks) or here
    return here.hand_out().do("slips").vote().certify()


def added(first, **facts):
    meeting = add_vote(meeting=first.fresh(), by=first.by, **facts)
    here = Hall(first.people, first.plan, meeting, first.assessments, first.by)
    return here.call().arrive().do("sign_in", "quorum").enrol().do("scrutineers", "box")


@pytest.mark.parametrize(
    ("spec", "ballots", "said"),
    [
        (SCORES, SCORED, "履职42.00分、实绩40.00分，得分90.00分，第1名"),
        (CRITERIA, ["0122"] * 5, "德：好5票；能：好0票、中5票，得分80.00分，第1名"),
    ],
    ids=["scores", "criteria"],
)
def test_the_chair_the_wall_and_the_papers_give_the_same_result(hall, clerk, spec, ballots, said):
    here = made(hall, spec).to_speeches().speak()
    assert "逐项" in sentence(here.meeting, RunSheetStep("slips"))
    certified(here, ballots, remarks={1: "多来走访"})
    assert announcement_of(here.fresh()).results[0].partition("：")[2] == f"{said}。"
    first, _second = announce_results(meeting=here.fresh(), by=here.by)
    assert {remark.assessment for remark in VoterRemark.objects.all()} == {here.assessments[1]}
    assert said in paper(clerk, here.meeting, "host_script")
    for name, code in (("wall", here.meeting.code), ("results", here.meeting.code), ("year_of", here.plan.code)):
        assert first.standing.score in page_text(clerk, name, code)
    Result.objects.filter(pk=first.pk).update(standing_json=first.standing_json | {"rank": 2})
    with pytest.raises(ResultAltered):
        make_results(meeting=here.fresh(), by=here.by)


def test_a_group_votes_in_a_poll_of_its_own_and_nothing_is_announced_before(hall):
    groups = [{"name": "常委", "weight": "3"}, {"name": "群众", "weight": "1"}]
    first = certified(made(hall, SCORES, voter_groups=groups).to_speeches().speak(), SCORED)
    assert to_announce(first.fresh()) == []
    with pytest.raises(OthersNotCounted, match="群众"):
        announce_results(meeting=first.fresh(), by=first.by)
    public = certified(added(first, group="群众", voters=7, voting_by="phone"), [score_marks([10, 0, 10, 0])] * 5)
    keep_results_private(meeting=public.fresh(), by=first.by)
    assert (public.open_kind, outcomes_of(public.meeting)) == ("close", [])
    announce_results(meeting=first.fresh(), by=first.by)
    assert [each.score for each in standings(first.meeting)] == ["70.00", "40.00"]


def test_the_same_hall_decides_a_tie_in_a_run_off(hall):
    first = made(hall, BallotSpec(kind="choose", seats=1), scale=list(CHOSEN_OR_NOT)).to_speeches().speak()
    announce_results(meeting=certified(first, ["0-", "-0"] * 3).fresh(), by=first.by)
    assert [each.chosen for each in standings(first.meeting)] == [None, None]
    run_off = certified(added(first), ["0-", "-0", "-0"] * 2)
    announce_results(meeting=run_off.fresh(), by=first.by)
    assert [(each.chosen, each.run_offs) for each in standings(first.meeting)] == [(False, [2]), (True, [4])]


def test_announcing_a_run_off_in_the_next_minute_leaves_the_time_on_its_sheet(hall):
    first = made(hall, BallotSpec(kind="choose", seats=1), scale=list(CHOSEN_OR_NOT)).to_speeches().speak()
    announce_results(meeting=certified(first, ["0-", "-0"] * 3).fresh(), by=first.by)
    run_off = certified(added(first), ["0-", "-0", "-0"] * 2)
    signed_at, events = result_sheet(run_off.fresh()).time, run_off.poll.events.count()
    with time_machine.travel(timezone.now() + timedelta(minutes=2)):
        announce_results(meeting=run_off.fresh(), by=first.by)
    assert run_off.poll.events.count() > events
    assert result_sheet(run_off.fresh()).time == signed_at


def test_scores_can_be_practised(hall):
    here = made(hall, SCORES).prepare()
    here.meeting = start_practice(meeting=here.meeting, by=here.by)
    here.arrive().do("sign_in", "quorum", "scrutineers", "box", "report:1", "report:2", "questions").hand_out().do(
        "slips"
    )
    cast(here, list(open_trial(meeting=here.fresh(), by=here.by).secrets), SCORED[:2])
    end_trial_vote(meeting=here.fresh(), by=here.by)
    assert [outcome.standing.score for outcome in to_announce(here.fresh())] == ["95.00", "50.00"]


def test_for_and_against_are_cast_by_phone(hall):
    spec = BallotSpec(kind="for_against", majority=HALF)
    here = made(hall, spec, scale=list(FOR_AGAINST)).to_speeches().speak()
    announce_results(meeting=certified(here, ["00", "00", "00", "01", "11", "1-"]).fresh(), by=here.by)
    assert [(each.deciding.counts, each.chosen) for each in standings(here.meeting)] == [
        ([4, 2], True),
        ([3, 2], False),
    ]


@pytest.mark.parametrize(
    ("spec", "keys", "scores"), [(SCORES, "50 40 30 20", ["90.00", "50.00"]), (CRITERIA, "1 2 3 3", ["80.00", "0.00"])]
)
def test_tellers_type_scores_and_criteria_at_the_desk_of_a_meeting(hall, clerk, spec, keys, scores):
    here = made(hall, spec).prepare().call().arrive().do("sign_in", "quorum")
    roles = (Role.CHIEF, Role.SCRUTINEER, Role.TELLER, Role.TELLER)
    people = [
        AgreedOfficer(person, role, PIN, no_relative=True) for person, role in zip(here.voters[-4:], roles, strict=True)
    ]
    here.keys = [
        OfficerPin(each.officer_id, PIN) for each in agree_scrutineers(meeting=here.meeting, people=people, by=here.by)
    ]
    here.do("scrutineers", "box").print_paper(7).speak().hand_out().do("slips")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    end_vote(meeting=here.meeting, first=here.keys[0], paper=PaperCount(issued=7, returned=7), by=here.by)
    desk, typed = f"/votes/{here.poll.code}/paper/", {f"q{n}": key for n, key in enumerate(keys.split(), 1)}
    for officer in here.keys[2:]:
        clerk.post(f"{desk}leave/")
        clerk.post(desk, {"officer": officer.officer_id, "pin": PIN})
        assert [clerk.post(desk, {"number": number, **typed}).status_code for number in range(1, 8)] == [302] * 7
    here.destroy_the_rest()
    count_vote(meeting=here.meeting, first=here.keys[1], second=here.keys[0], by=here.by)
    announce_results(meeting=here.certify().fresh(), by=here.by)
    assert [each.score for each in standings(here.meeting)] == scores
