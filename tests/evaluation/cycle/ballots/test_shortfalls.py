"""A vote that falls short is entered as it was, and has no result until its officers have decided."""

import json
import subprocess
import sys

import pytest
from django.urls import reverse

from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.meeting.actions.run_sheet import do_step
from evaluation.cycle.meeting.errors import StepUnmet
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.papers.script import host_script
from evaluation.cycle.meeting.presenters.outcome import outcomes_of, to_announce
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.result.actions import announce_results
from evaluation.cycle.result.errors import DecisionNeeded
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.tally.decisions import to_decide
from evaluation.cycle.single.counts import withdraw_tally
from tests.evaluation.cycle.ballots.counted import (
    add_vote,
    codes,
    hold_with,
    page_text,
    record,
    refused,
    standings,
    totals,
)
from tests.evaluation.cycle.ballots.test_by_phone import SCORES, added, certified, made
from tests.evaluation.cycle.ballots.test_corrected_votes import letters, said
from tests.evaluation.cycle.ballots.test_occasions import projects
from tests.evaluation.cycle.meeting.hall import PIN
from tests.evaluation.cycle.single.typed import paper
from voting.book import verifier
from voting.count.marks import score_marks
from voting.queries.results import book_bytes
from voting.states import Role
from voting.verify import verify_joint

pytestmark = pytest.mark.slow
HALF = {"op": ">", "share": "1/2", "base": "due"}


def with_quorum(meeting, source):
    meeting.plan.parameters["quorum"] = {"value": HALF, "source": source, "basis": ""}
    Plan.objects.filter(pk=meeting.plan_id).update(parameters=meeting.plan.parameters)
    return meeting


def script(meeting):
    return said(host_script(Meeting.objects.get(pk=meeting.pk)))


def decide(clerk, meeting, choice="go_on", **typed):
    usual = {"keys": [each.key for each in to_decide(meeting)], "officers": "简票", "reason": "暴雪封路"}
    return clerk.post(reverse("decide_shortfalls", args=[meeting.code]), usual | {"repeats": choice} | typed)


def test_our_default_quorum_stops_nothing_and_is_not_mentioned(clerk):
    meeting = with_quorum(hold_with(clerk, "", 1), "default")
    assert len(record(clerk, meeting, 14, (14,), due=30)) == 1
    assert "规定的" not in paper(clerk, meeting, "result_sheet") + script(meeting)


def test_a_turnout_below_the_schemes_quorum_waits_for_a_decision_that_the_papers_state(clerk):
    meeting = with_quorum(hold_with(clerk, "", 1), "scheme")
    assert (record(clerk, meeting, 14, (14,), due=30), outcomes_of(meeting)) == ([], [])
    assert "方案要求不少于16人" in page_text(clerk, "meeting", meeting.code)
    assert "测评有效" not in script(meeting)
    assert decide(clerk, meeting, reason=" ").status_code == 422
    assert (decide(clerk, meeting, "repeat").status_code, standings(meeting)) == (302, [])
    assert (decide(clerk, meeting).status_code, len(standings(meeting))) == (302, 1)
    stated = "应到30人，实到14人，少于规定的16人。经监票人简票研究决定，认可本次到会人数，"
    stated += "按实际投票情况计票。理由：暴雪封路。"
    papers = [paper(clerk, meeting, kind) for kind in ("result_sheet", "meeting_record", "meeting_summary")]
    assert all(stated in text for text in papers)
    assert stated in str(letters(meeting))
    assert (decide(clerk, meeting, "repeat").status_code, len(standings(meeting))) == (422, 1)


def test_a_vote_that_is_held_again_needs_a_decision_of_its_own(clerk, people):
    meeting = with_quorum(hold_with(clerk, "", 1), "scheme")
    record(clerk, meeting, 14, (14,), due=30)
    decide(clerk, meeting)
    withdraw_tally(meeting=meeting, reason="重新投票", by=people.insider)
    assert record(clerk, meeting, 12, (12,), due=30) == []
    decide(clerk, meeting, "repeat")
    withdraw_tally(meeting=meeting, reason="重新投票", by=people.insider)
    assert len(record(clerk, meeting, 20, (20,), due=30)) == 1
    assert "实到12人，少于规定的16人。经监票人简票研究决定，重新组织投票" in paper(clerk, meeting, "result_sheet")


def test_a_correction_that_shows_a_low_turnout_brings_its_decision(clerk):
    meeting = with_quorum(hold_with(clerk, "", 1), "scheme")
    record(clerk, meeting, 14, (14,))
    address = reverse("correct_tally", args=[meeting.code])
    typed = totals(meeting, 14, (14,), due=30, corrects=meeting.tallies.get().pk, reason="应到录错", fault="sheet")
    assert "监票人决定继续计票的理由" in clerk.post(address, typed).text
    assert clerk.post(address, typed | {"decision": "暴雪封路"}).status_code == 302
    assert "认可本次到会人数" in paper(clerk, meeting, "result_sheet")


def test_the_hall_goes_on_below_its_own_quorum_once_that_is_decided(hall, clerk):
    here = hall("town", 12).prepare().call()
    with_quorum(here.meeting, "scheme")
    here.arrive(7).do("sign_in")
    with pytest.raises(StepUnmet):
        do_step(meeting=here.fresh(), step="quorum", by=here.by)
    assert reverse("decide_shortfalls", args=[here.meeting.code]) in page_text(clerk, "run_sheet", here.meeting.code)
    assert decide(clerk, here.fresh()).status_code == 302
    sheet = page_text(clerk, "run_sheet", here.meeting.code)
    assert ("现在开会" in sheet, "达到规定" in sheet or "符合规定" in sheet) == (True, False)
    assert here.do("quorum").open_kind == "scrutineers"


def test_the_weight_of_a_group_that_is_too_small_is_shared_out(clerk):
    first = hold_with(clerk, "weighted_groups", 2, voters=7, seats=1, last=0)
    deputies, public = (add_vote(clerk, first, group=group, voters=40) for group in ("人大代表", "群众"))
    record(clerk, first, 7, (7 * 100,), (7 * 60,))
    record(clerk, deputies, 40, (40 * 83,), (40 * 60,))
    assert "记录处理决定" in refused(clerk, public, 3, (3,), (3,))["returned"]
    assert decide(clerk, first, unread=5).status_code == 422
    assert decide(clerk, first, unread=3).status_code == 302
    assert [each.score for each in standings(first)] == ["86.00", "60.00"]
    assert verify_joint(clerk.get(reverse("joint_count_file", args=[first.code])).content, []) == []
    sheet = paper(clerk, first, "result_sheet")
    assert "群众收回3张票，少于5张，为保守投票秘密未予计票" in sheet
    assert "其权重由其余类别按原比例分担" in sheet


@pytest.mark.parametrize(("blank", "points"), [(6, 37), (7, 0)])
def test_a_groups_few_marks_are_shown_nowhere_and_move_no_score(clerk, blank, points):
    first = hold_with(clerk, "weighted_groups", 2, voters=7, seats=1, last=0, voter_groups="常委 15\n代表 85")
    deputies = add_vote(clerk, first, group="代表", voters=40)
    record(clerk, first, 7, (points,), (7 * 60,), **{f"{codes(first)[0]}-blank": blank})
    record(clerk, deputies, 40, (40 * 78,), (40 * 60,))
    assert not Result.objects.exists()
    assert clerk.get(reverse("decide_shortfalls", args=[first.code])).context["marks"][0][1] == [7 - blank, 40]
    decide(clerk, first)
    assert [each.score for each in standings(first)] == ["78.00", "60.00"]
    shown = [paper(clerk, first, kind) for kind in ("tally_sheet", "result_sheet", "meeting_record")]
    shown += [page_text(clerk, "wall", first.code, table=0), str(letters(first)), script(first)]
    assert not any("37.00" in text or "—分" in text for text in shown)
    assert str(letters(first)).count("有效评分少于5份") == 1


def test_a_book_with_one_voters_score_goes_only_to_the_scrutineers(hall, clerk, client):
    ballots = [score_marks([50, 40, 17, 20]), *[score_marks([50, 40, None, None])] * 5]
    here = certified(made(hall, SCORES).to_speeches().speak(), ballots)
    assert to_announce(here.fresh()) == []
    with pytest.raises(DecisionNeeded):
        announce_results(meeting=here.fresh(), by=here.by)
    decide(clerk, here.fresh())
    announce_results(meeting=here.fresh(), by=here.by)
    assert [each.score for each in standings(here.meeting)] == ["90.00", "—"]
    assert "17.00" not in paper(clerk, here.meeting, "tally_sheet") + paper(clerk, here.meeting, "result_sheet")
    code = here.poll.code
    assert {client.get(reverse(name, args=[code])).status_code for name in ("ballot_book_file", "totals_file")} == {404}
    assert "仅供监票人查阅" in client.get(reverse("ballot_book", args=[code])).text
    address = reverse("book_for_staff", args=[code])
    typed = {"officer": here.poll.officers.get(role=Role.CHIEF).pk, "file": "book"}
    assert "ballot-book/" not in clerk.get(address).text + clerk.post(address, typed | {"pin": "918273"}).text
    assert clerk.post(address, typed | {"pin": PIN}).json()["poll"] == code


def test_the_quorum_of_a_session_is_that_of_all_its_halls(clerk):
    first = projects(clerk, voters="30", voter_groups="主会场\n分会场")
    other = add_vote(clerk, first, group="分会场", voters=30)
    record(clerk, first, 29, (29,), (0,), due=30)
    assert "票决有效" not in script(first)
    assert decide(clerk, first).status_code == 422
    record(clerk, other, 10, (10,), (0,), due=30)
    assert "票决有效" not in script(first) + paper(clerk, other, "result_sheet")
    assert (decide(clerk, first).status_code, standings(first)) == (422, [])


def test_a_session_decides_by_the_majority_of_all_its_deputies(clerk):
    meeting = projects(clerk, voters="54")
    assert [each.chosen for each in record(clerk, meeting, 40, (27,), (13,), due=54)] == [False, False]


def test_a_joint_count_is_recounted_from_its_books_and_the_weights(hall, clerk, tmp_path):
    groups = [{"name": "常委", "weight": "3"}, {"name": "群众", "weight": "1"}]
    ballots = [score_marks([50, 40, 17, 20]), *[score_marks([50, 40, None, None])] * 5]
    first = certified(made(hall, SCORES, voter_groups=groups).to_speeches().speak(), ballots)
    public = certified(added(first, group="群众", voters=7, voting_by="phone"), [score_marks([10, 0, 10, 0])] * 5)
    decide(clerk, first.fresh())
    joint = clerk.get(reverse("joint_count_file", args=[first.meeting.code])).content
    books = [book_bytes(here.poll) for here in (first, public)]
    assert [signed["score"] for signed in json.loads(joint)["results"]] == ["70.00", "10.00"]
    assert json.loads(joint)["boxes"][0]["counts"][1]["scores"]["sums"] == [0, 0]
    for name, content in {"verify.py": verifier(), "joint": joint, "a": books[0], "b": books[1]}.items():
        (tmp_path / name).write_bytes(content)
    command = [sys.executable, "-I", "verify.py", "--joint", "joint", "a", "b"]
    assert subprocess.run(command, cwd=tmp_path, capture_output=True, check=False).returncode == 0
    assert "缺少票册：群众" in verify_joint(joint, books[:1])[0]
    for was, now in ((b'"weight": "3"', b'"weight": "2"'), (b'"70.00"', b'"71.00"'), (b'"valid": 5', b'"valid": 6')):
        assert was in joint
        assert verify_joint(joint.replace(was, now), books)


def test_a_group_that_is_left_out_is_not_counted_among_those_who_rated(clerk):
    first = hold_with(clerk, "weighted_groups", 2, voters=7, seats=1, last=0, voter_groups="常委 50\n代表 30\n群众 20")
    record(clerk, first, 7, (7 * 100,), (7 * 60,))
    record(clerk, add_vote(clerk, first, group="代表", voters=40), 40, (40 * 83,), (40 * 60,))
    decide(clerk, first, unread=3)
    report = said(presidium_report(first.plan))
    assert "常委、代表到会47人" in report
    assert "实际权重为常委62.5%、代表37.5%" in report
    assert "常委、代表对" in str(letters(first))
    assert "各会场" not in paper(clerk, first, "meeting_summary")


def test_the_rules_and_the_script_can_be_had_after_the_tally(clerk):
    meeting = projects(clerk, voters="54")
    record(clerk, meeting, 40, (30,), (10,), due=54)
    assert "票决办法" in paper(clerk, meeting, "decision_rules")
    assert "主持词" in paper(clerk, meeting, "host_script")
