"""The wall: whose meeting it is, and results only from the moment when the clerk turns to them."""

from collections.abc import Callable

import pytest
from django.test import Client
from django.urls import reverse

from evaluation.cycle.meeting.actions.run_sheet import turn_wall
from evaluation.cycle.meeting.actions.vote_steps import open_vote
from evaluation.cycle.meeting.live import Versions
from evaluation.cycle.meeting.presenters.announcement import A_TABLE, pages_of
from evaluation.cycle.meeting.presenters.outcome import outcome
from evaluation.cycle.result.actions import announce_results
from tests.evaluation.cycle.meeting.hall import Hall
from tests.people import People

BALLOTS = ("00", "00", "01", "12", "01")
Make = Callable[..., Hall]


def wall(here: Hall) -> str:
    return Client().get(reverse("wall", args=[here.meeting.code])).content.decode()


def test_whose_meeting_it_is_and_its_name_stand_on_every_scene(hall: Make) -> None:
    here = hall("county").prepare()
    assert f">青禾镇人大主席团 {here.meeting.title}</h1>" in wall(here), "its members vote"
    here.meeting.title = f"{here.plan.congress.name}第三十二次会议"
    here.meeting.save()
    assert f">{here.meeting.title}</h1>" in wall(here), "the congress is named once"


@pytest.mark.slow
def test_no_result_stands_on_the_wall_before_the_clerk_turns_to_it(hall: Make) -> None:
    here = hall("county").to_certified(*BALLOTS)
    assert "计票结果已确认" in wall(here)
    assert "基本满意" not in wall(here)
    turn_wall(meeting=here.meeting, page=1, by=here.by)
    page = wall(here)
    assert "第1位" in page
    assert "唐小溪" in page
    assert here.place(2).deputy.distinct_name not in page, "one deputy at a time"


@pytest.mark.slow
def test_after_the_announcement_all_stand_in_one_table_with_the_ballots(hall: Make) -> None:
    here = hall("county").to_certified(*BALLOTS)
    announce_results(meeting=here.meeting, by=here.by)
    page = wall(here)
    for words in ("发出<b>7</b>张", "收回<b>5</b>张", "有效<b>5</b>张", "唐小溪", here.place(2).deputy.distinct_name):
        assert words in page


def test_the_wall_follows_when_a_page_is_turned_and_rests_otherwise(hall: Make) -> None:
    here = hall("county").to_certified(*BALLOTS)
    now, seen = reverse("wall_now", args=[here.meeting.code]), {}
    seen["version"] = Client().get(now).context["version"]
    assert Client().get(now, seen).status_code == 204
    turn_wall(meeting=here.meeting, page=2, by=here.by)
    assert Client().get(now, seen).status_code == 200


def test_whoever_asks_for_meetings_that_do_not_exist_fills_no_memory(hall: Make) -> None:
    """A hundred thousand of them would end the query that serves all walls."""
    versions, code = Versions(), hall().meeting.code
    for made_up in ("NONE1", "NONE2"):
        assert versions.latest(made_up) == ""
    assert versions.latest(code)
    assert vars(versions)["_asked"].keys() == vars(versions)["_known"].keys() == {code}


@pytest.mark.slow
def test_a_page_that_does_not_exist_shows_the_last(
    hall: Make, people: People, signed_in: Callable[..., Client]
) -> None:
    here, clerk = hall("county").to_certified(*BALLOTS), signed_in(people.insider)
    for page, kind in (("99", "table"), ("1", "one"), ("-1", "words"), ("9" * 40, "words"), ("²", "words")):
        clerk.post(reverse("turn_wall", args=[here.meeting.code]), {"page": page})
        assert Client().get(reverse("wall", args=[here.meeting.code])).context["scene"].kind == kind


def test_twelve_fit_in_one_table_and_no_two_columns_look_alike() -> None:
    scale = dict.fromkeys("优良中可差劣废", 1)
    outcomes = [outcome(f"代表{number}", scale, "优", 1, 1) for number in range(A_TABLE + 1)]
    *_each, first, second = pages_of(outcomes)
    assert (len(first.outcomes), len(second.outcomes)) == (12, 1)
    assert len({pattern for _label, pattern in first.columns}) == len(scale) + 2


@pytest.mark.slow
def test_votes_are_drawn_in_strokes_without_missing_ones_while_paper_is_out(hall: Make) -> None:
    here = hall("county").prepare().call(2).print_paper(5).arrive().do("sign_in", "quorum").enrol()
    here.do("scrutineers", "box").speak().hand_out().do("slips")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    here.cast("00", "01")
    page = wall(here)
    assert "手机已投<b>2</b>张" in page
    assert "纸质测评票开箱后另计" in page
    assert 'class="off"' not in page, "two on the phone, five on paper: nobody is missing"
