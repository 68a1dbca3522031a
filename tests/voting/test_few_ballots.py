"""Neither the slips nor paper hold fewer than k ballots: a few would be those of people whom everybody saw."""

from collections.abc import Callable

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.voting.hall import ORGANISER, Hall
from voting.actions.end_casting import end_casting, move_paper, recount_paper
from voting.actions.enter_paper import enter_paper
from voting.actions.print_slips import print_slips
from voting.count.counting import paper_to_move
from voting.models import PollEvent, RollEntry
from voting.paper.errors import (
    MoreAlreadyEntered,
    MoreThanCounted,
    NotAllMoved,
    PaperMiscounted,
    TooFewInChannel,
    TooFewPaperBallots,
    TooFewToEnter,
)
from voting.queries.figures import early_discrepancies, surplus
from voting.queries.results import certified_tally
from voting.states import State

pytestmark = pytest.mark.django_db

Make = Callable[..., Hall]
K = 5


def cast(hall: Make, *, slips: int, paper: int) -> Hall:
    """So many have voted by slip, so many on paper; casting goes on."""
    room = hall(k=K).print(30, paper=12).hand_out_singly(slips, paper).open()
    for slip in room.slips[:slips]:
        room.cast(slip, "012")
    return room


@pytest.mark.slow
@given(cast=st.integers(0, 40), paper=st.integers(0, 40), k=st.integers(2, 9))
def test_after_moving_each_way_holds_k_ballots_or_none(cast: int, paper: int, k: int) -> None:
    move = paper_to_move(cast=cast, paper=paper, k=k)
    assert 0 <= move <= paper
    if cast + paper >= k:
        assert all(count == 0 or count >= k for count in (cast + move, paper - move))
        assert move == 0 or not all(count == 0 or count >= k for count in (cast + move - 1, paper - move + 1))


def test_the_list_keeps_that_somebody_drew_not_which_way() -> None:
    assert {field.name for field in RollEntry._meta.get_fields()} == {
        "id",
        "poll",
        "order",
        "name",
        "kind",
        "group",
        "ref",
        "may_vote",
        "attendance",
        "drawn",
    }


def test_nothing_tells_how_many_took_paper_while_people_draw(hall: Make) -> None:
    """A figure that grew by one beside a name would be that person's."""
    room = cast(hall, slips=20, paper=6)
    assert (room.poll.paper_issued, room.poll.paper_returned) == (0, 0)
    drawn = PollEvent.objects.filter(poll=room.poll, action="update_roll").values_list("facts", flat=True)
    assert {tuple(sorted(facts)) for facts in drawn} == {("attendance", "drawn", "entry")}


def test_fewer_than_k_paper_ballots_are_not_printed(hall: Make) -> None:
    with pytest.raises(TooFewPaperBallots):
        print_slips(poll=hall(k=K).poll, by=ORGANISER, count=30, paper=K - 1)


@pytest.mark.slow
@pytest.mark.parametrize(("slips", "paper", "moved"), [(20, 1, 1), (20, 4, 4), (2, 10, 3), (2, 4, 4)])
def test_the_few_are_cast_with_unused_slips_and_all_figures_agree(
    hall: Make, slips: int, paper: int, moved: int
) -> None:
    room = cast(hall, slips=slips, paper=paper)
    with pytest.raises(TooFewInChannel) as error:
        end_casting(poll=room.poll, by=room.host, paper_issued=paper, paper_returned=paper)
    assert (error.value.move, room.poll.state) == (moved, State.OPEN)

    def move() -> None:
        move_paper(poll=room.poll, by=room.chief, second=room.second(), count=moved, cast=slips + moved)

    with pytest.raises(NotAllMoved):
        move()
    for slip in room.slips[slips : slips + moved]:
        room.cast(slip, "012")
    move()
    move()  # confirmed twice, counted once
    left = paper - moved
    end_casting(poll=room.poll, by=room.host, paper_issued=paper, paper_returned=left)
    assert surplus(room.poll) == 30 - slips - moved + 12 - paper, "what is left unused"
    assert early_discrepancies(room.destroy_the_rest().poll) == []
    for teller in room.tellers:
        for number in range(1, left + 1):
            enter_paper(poll=room.poll, by=teller, number=number, marks="012")
    room.close().count().certify()
    figures = {c.name: (c.issued, c.returned) for c in certified_tally(room.poll).channels}
    assert figures == {"slip": (slips + moved, slips + moved), "paper": (left, left)}


def test_few_ballots_in_all_are_not_read_by_tellers_either(hall: Make) -> None:
    room = cast(hall, slips=1, paper=3)
    end_casting(poll=room.poll, by=room.host, paper_issued=3, paper_returned=3)
    with pytest.raises(TooFewToEnter):
        enter_paper(poll=room.poll, by=room.tellers[0], number=1, marks="012")
    assert room.close().poll.state == State.VOID


def test_paper_that_was_counted_is_typed_in_before_the_box_is_opened(hall: Make) -> None:
    """Two slips and eight paper ballots that nobody typed in would open as two."""
    room = cast(hall, slips=0, paper=8)
    end_casting(poll=room.poll, by=room.host, paper_issued=8, paper_returned=7)
    teller = room.tellers[0]
    with pytest.raises(MoreThanCounted):
        enter_paper(poll=room.poll, by=teller, number=8, marks="012")
    recount_paper(poll=room.poll, by=room.chief, paper_issued=8, paper_returned=8)
    enter_paper(poll=room.poll, by=teller, number=8, marks="012")
    with pytest.raises(MoreAlreadyEntered):
        recount_paper(poll=room.poll, by=room.chief, paper_issued=8, paper_returned=7)


@pytest.mark.parametrize(("issued", "returned"), [(5, 6), (13, 6), (27, 6)])
def test_figures_of_paper_that_cannot_be_are_refused(hall: Make, issued: int, returned: int) -> None:
    room = cast(hall, slips=20, paper=6)
    with pytest.raises(PaperMiscounted):
        end_casting(poll=room.poll, by=room.host, paper_issued=issued, paper_returned=returned)
