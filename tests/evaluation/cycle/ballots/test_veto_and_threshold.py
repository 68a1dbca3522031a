"""An office's own threshold on the one page, and a criterion that vetoes."""

import json
from fractions import Fraction

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.queries import rules_of
from evaluation.cycle.result.actions import announce_results
from evaluation.cycle.result.queries import results_of
from evaluation.cycle.single.answers import answers_like
from evaluation.cycle.single.outline import outline_of
from tests.evaluation.cycle.ballots.counted import hold_with, page_text, record, standings
from tests.evaluation.cycle.ballots.test_by_phone import certified, made
from tests.evaluation.cycle.single.typed import answers, paper, words_in
from voting.count.kinds import BallotSpec
from voting.queries.results import book_bytes, totals_bytes
from voting.verify import verify

pytestmark = pytest.mark.django_db
SIXTY = {"rule": "share", "share": "60%", "share_op": ">=", "share_base": "returned", "scale": "满意、不满意"}
VETO = {"ballot_kind": "criteria", "criteria": "能\n廉", "overall": "on", "rule": "majority", "veto": "廉"}


@pytest.mark.slow
@pytest.mark.parametrize(("op", "grade"), [(">=", "满意"), (">", "不满意")])
def test_the_one_page_takes_an_own_threshold(clerk, op, grade):
    meeting = hold_with(clerk, None, 2, voters=10, **SIXTY | {"share_op": op})
    assert rules_of(meeting).grading.steps[0].threshold.share == Fraction(3, 5)
    assert "60%" in paper(clerk, meeting, "host_script")
    again = answers_like(outline_of(meeting))
    assert (again["rule"], again["share"], again["share_op"]) == ("share", "60%", op)
    record(clerk, meeting, 10, [6, 4], [5, 5])
    assert [result.grade for result in results_of(meeting)] == [grade, "不满意"]


@pytest.mark.parametrize(
    ("typed", "field"),
    [
        (SIXTY | {"share": ""}, "share"),
        (SIXTY | {"share": "0"}, "share"),
        (SIXTY | {"share": "100%", "share_op": ">"}, "share"),
        (SIXTY | {"rule": "majority"}, "share"),
        (VETO | {"veto": "勤"}, "veto"),
        (VETO | {"overall": ""}, "veto"),
        (VETO | {"rule": "votes"}, "rule"),
        (VETO | {"veto": "", "veto_share": "1/3"}, "veto"),
        (VETO | {"veto_share": "0"}, "veto_share"),
    ],
)
def test_a_rule_that_cannot_apply_is_refused_at_its_field(clerk, typed, field):
    assert list(clerk.post(reverse("hold_meeting"), answers(**typed)).context["form"].errors) == [field]


@pytest.mark.slow
def test_the_one_page_keeps_and_states_a_veto(clerk):
    meeting = hold_with(clerk, None, 2, **VETO, veto_share="1/3")
    assert "“廉”一票否决" in paper(clerk, meeting, "host_script")
    again = answers_like(outline_of(meeting))
    assert (again["veto"], again["veto_share"]) == ("廉", "1/3")


@pytest.mark.slow
def test_one_criterion_vetoes_and_the_verifier_checks_it(hall, clerk):
    veto = {"criterion": "廉", "op": ">", "share": "1/2", "base": "returned"}
    spec = BallotSpec.of(
        {"kind": "criteria", "criteria": [{"name": "能"}, {"name": "廉"}], "overall": True, "seats": 1, "veto": veto}
    )
    best = {"grade": "好", "counts": ["好"], "op": ">", "share": "1/2"}
    here = made(hall, spec, grading={"base": "returned", "steps": [best], "otherwise": "差"}).to_speeches().speak()
    certified(here, [*["020020"] * 3, "020000", "000001", "000001"])  # the second has exactly half against
    announce_results(meeting=here.fresh(), by=here.by)
    assert [(each.grade, each.chosen, each.vetoed_by) for each in standings(here.meeting)] == [
        ("差", False, "廉"),
        ("好", True, ""),
    ]
    assert "“廉”一票否决" in page_text(clerk, "wall", here.meeting.code)
    raw = book_bytes(here.poll)
    assert (json.loads(raw)["format"], verify(raw, totals_bytes(here.poll))) == ("ballot-book/4", [])
    lifted, renumbered = json.loads(raw), json.loads(raw) | {"format": "ballot-book/3"}
    lifted["subjects"][0]["grade"] = "好"
    assert all(verify(json.dumps(book).encode()) for book in (lifted, renumbered))


def test_a_ballot_without_a_veto_is_stored_as_before():
    assert "veto" not in BallotSpec(kind="choose", seats=1).as_json()


@pytest.mark.slow
def test_bulletin_and_minutes_give_the_votes_behind_a_veto(clerk):
    meeting = hold_with(clerk, None, 2, voters=10, **VETO)
    record(clerk, meeting, 10, returned="", ballots="\n".join(["131111"] * 8 + ["111111"] * 2))
    bulletin = words_in(clerk.get(reverse("paper", args=[meeting.plan.code, "bulletin"])))
    why = "的“廉”一项得“不满意”8票，达到一票否决的标准，不论其他各项得票多少，等次均定为“不满意”。"
    for words in (bulletin, paper(clerk, meeting, "meeting_summary"), paper(clerk, meeting, "meeting_record")):
        assert words.count(why) == words.count("达到一票否决") == 1
