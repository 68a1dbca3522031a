"""A random walker tries every action in every state as every role; the chart alone decides what happens."""

import inspect
import pkgutil
import random
from collections.abc import Callable
from importlib import import_module
from itertools import product
from typing import Any

import pytest

from documents.errors import Refusal
from tests.voting.hall import GRADES, ORGANISER, PIN, Hall, make_poll
from voting import actions
from voting.codes import new_tracker, public_key
from voting.errors import RoundVoid, SlipClosed, SlipNotOpen, SpentSlip, UnknownSlip, WrongRole, WrongState
from voting.models import Credential, PaperEntry, Poll, PollEvent
from voting.models.ballot import Ballot, Envelope
from voting.paper.entries import TOTALS, PaperTotals
from voting.queries.results import OPENED
from voting.specs import Actor, QuestionSpec, RollSpec, SecondOfficer, VoteRules
from voting.states import CHART, Attendance, Role, Rule, State

pytestmark = pytest.mark.sweep


def all_actions() -> dict[str, Callable[..., Any]]:
    modules = [import_module(f"voting.actions.{found.name}") for found in pkgutil.iter_modules(actions.__path__)]
    functions = [pair for module in modules for pair in inspect.getmembers(module, inspect.isfunction)]
    return {name: function for name, function in functions if name in CHART}


K = 2
ACTIONS = all_actions()
_PRINT = ["print_slips", "confirm_batch"]
_OPEN = [*_PRINT, "open_poll"]
_CLOSE = [*_OPEN, "end_casting", "explain_missing_slips", "close_poll"]
_CERTIFY = [*_CLOSE, "count_poll", "certify_poll"]
STRAIGHT_WAY: dict[State, list[str]] = {
    State.PREPARED: [],
    State.PRINTED: _PRINT,
    State.TRIAL: [*_PRINT, "begin_trial"],
    State.OPEN: _OPEN,
    State.ENDED: [*_OPEN, "end_casting"],
    State.CLOSED: _CLOSE,
    State.COUNTED: [*_CLOSE, "count_poll"],
    State.CERTIFIED: _CERTIFY,
    State.ANNOUNCED: [*_CERTIFY, "announce_result"],
    State.PRIVATE: [*_CERTIFY, "keep_result_private"],
    State.VOID: ["void_poll"],
}
SHEETS = [PaperTotals(returned=2, invalid=0, rows=(row,) * 3) for row in ((2, 0, 0, 0, 0), (0, 2, 0, 0, 0))]


def test_every_action_of_the_chart_exists_and_obeys_it() -> None:
    assert set(ACTIONS) == set(CHART)
    assert all(function.__wrapped__ for function in ACTIONS.values())  # type: ignore[attr-defined]


def test_every_state_can_be_reached_and_only_void_has_no_way_out_but_a_new_round() -> None:
    reached = {State.PREPARED} | {r.leads_to for r in CHART.values() if r.leads_to}
    assert reached == set(State)
    for state in State:
        out = {name for name, r in CHART.items() if state in r.within}
        assert out == {"new_round"} if state is State.VOID else out


def test_important_actions_need_two_people() -> None:
    two = {name for name, r in CHART.items() if r.needs_two}
    assert two == {
        "print_more_slips",
        "open_poll",
        "move_paper",
        "close_poll",
        "release_box",
        "certify_poll",
        "void_poll",
    }


class Walker:
    """One poll, walked by people who try everything.

    The dice are our own. Hypothesis strews the constants of whatever modules are loaded among its values, even where
    it is told not to be random: there the walks, and how far they get, depended on which tests ran before this one.
    """

    def __init__(self, start: State, walk: int) -> None:
        self.start = start
        self.dice = random.Random(f"{start} {walk}")  # noqa: S311 - the same walks in every run
        self.visited: set[State] = set()
        self.done: set[str] = set()
        self.trail: list[str] = []  # told where a walk ends badly
        self.room = Hall(make_poll(voters=6, guests=1, k=K)).enrol().hand_out(4, 1)

    def gather(self) -> None:
        """Every state is the beginning of some walks, reached by the straight way."""
        self.actors: list[Actor] = [ORGANISER, *self.room.officers.values(), *self.room.tellers]
        self.cast_slips: set[str] = set()
        for name in STRAIGHT_WAY[self.start]:
            by = next(a for a in self.actors if a.role in CHART[name].roles)
            for _ in range(20):  # now and then the second person is one who may not: another is asked
                if self.attempt(name, by):
                    break
            if name == "open_poll":
                for place in range(3):
                    self.cast(place, "01-")
            if name == "end_casting" and self.start is not State.ENDED:
                for teller, number in product(self.room.tellers, range(1, self.poll.paper_returned + 1)):
                    ACTIONS["enter_paper"](poll=self.poll, by=teller, number=number, marks="012")
        assert self.poll.state == self.start

    @property
    def poll(self) -> Poll:
        return self.room.poll

    def walk(self, steps: int) -> None:
        """After the straight way and after every step from there everything is where it should be."""
        ways = [self.try_an_act, self.dwell, self.move_on, self.try_to_cast]
        try:
            for step in [self.gather, *[self.dice.choice(ways) for _ in range(steps)]]:
                step()
                self.the_box_is_where_it_should_be()
                self.nobody_without_a_vote_holds_anything()
        except BaseException as error:
            error.add_note(f"the way there, from {self.start}: {', '.join(self.trail)}")
            raise

    def arguments(self, name: str) -> dict[str, Any]:
        dice = self.dice
        batches = list(self.poll.batches.order_by("pk"))
        batch = dice.choice(batches) if batches else None
        person = self.poll.roll.order_by("order")[dice.randrange(7)]
        waiting = self.poll.roll.filter(may_vote=True, attendance=Attendance.PRESENT, drawn=False)
        prepared: dict[str, Any] = {
            "title": "测评",
            "questions": [QuestionSpec(n, f"代表{n}") for n in (1, 2, 3)],
            "roll": [RollSpec(f"人{n}", may_vote=n < 6) for n in range(7)],
            "rules": VoteRules(grades=GRADES),
        }
        by_totals = PaperEntry.objects.filter(poll=self.poll, number=TOTALS).exists()
        number, content = (TOTALS, SHEETS[0]) if by_totals else (1, "012")
        paper = dict.fromkeys(("paper_issued", "paper_returned"), min(2, self.poll.printed_paper))
        arguments_of: dict[str, dict[str, Any]] = {
            "revise_poll": prepared,
            "enrol_officer": {"name": f"新{dice.random()}", "role": dice.choice(list(Role)), "pin_later": True},
            "renew_pin": {"officer_id": self.room.scrutineer.officer_id, "pin": PIN},
            "choose_pin": {"officer_id": self.poll.officers.latest("pk").pk, "pin": PIN},
            "set_hall_address": {"address": "http://192.168.1.5:8000"},
            "update_roll": {
                "entry_id": person.pk,
                "attendance": dice.choice([Attendance.PRESENT, Attendance.PRESENT, Attendance.LEFT, None]),
                "drawn": dice.choice([True, True, False, None]),
            },
            "hand_out_ballots": {"entry_ids": dice.choice([[person.pk], list(waiting.values_list("pk", flat=True))])},
            "print_slips": {"count": 6, "paper": dice.choice([0, 2])},
            "print_more_slips": {"count": 1, "paper": dice.choice([0, 2]), "reason": "有人后到"},
            "explain_missing_slips": {"reason": "散落未找到"},
            "confirm_batch": {"batch_id": batch.pk if batch else 0},
            "void_batch": {"batch_id": batch.pk if batch and dice.random() < 0.2 else 0},
            "begin_trial": {"count": 2},
            "destroy_surplus": {"count": 1},
            "move_paper": {"count": 0, "cast": 0},
            "end_casting": paper,
            "recount_paper": paper,
            "enter_paper": {"number": dice.choice([1, 2]), "marks": dice.choice(["012", "000"])},
            "retype_paper": {"number": number, "content": content},
            "enter_totals": {"totals": dice.choice(SHEETS)},
            "resolve_paper_difference": {"number": number, "content": content, "reason": "看原票"},
            "correct_paper": {"was": "012", "should_be": "111", "reason": "看原票"},
            "void_poll": {"reason": "重来"},
        }
        return arguments_of.get(name, {})

    def try_an_act(self) -> None:
        """Any action, by anybody."""
        name = self.dice.choice(sorted(CHART))
        if name != "void_poll" or self.dice.random() < 0.2:  # or every walk would end at once
            self.attempt(name, self.dice.choice(self.actors))

    def dwell(self) -> None:
        """An action that stays in this state, by somebody who may."""
        state = State(self.poll.state)
        fitting = [name for name, r in CHART.items() if state in r.within and r.leads_to in {None, state}]
        # the rarer ones more often: everybody everywhere may enrol somebody
        name = min(self.dice.sample(fitting, min(2, len(fitting))), key=lambda name: len(CHART[name].within))
        self.attempt(name, self.dice.choice([a for a in self.actors if a.role in CHART[name].roles]))

    def move_on(self) -> None:
        """Now and then an action that leads elsewhere, by somebody who may."""
        state = State(self.poll.state)
        ways = [n for n, r in CHART.items() if state in r.within and r.leads_to not in {None, state, State.VOID}]
        if ways and self.dice.random() < 0.3:
            name = self.dice.choice(ways)
            self.attempt(name, self.dice.choice([a for a in self.actors if a.role in CHART[name].roles]))

    def attempt(self, name: str, by: Actor) -> bool:
        chart, before = CHART[name], State(self.poll.state)
        arguments_of = self.arguments(name)
        self.trail.append(f"{name} by {by.name}")
        if chart.needs_two:
            arguments_of["second"] = SecondOfficer(self.another(by, chart).officer_id, pin=PIN)
        events = PollEvent.objects.filter(poll=self.poll).count()
        try:
            result = ACTIONS[name](poll=self.poll, by=by, **arguments_of)
        except Refusal as refusal:
            self.trail.append(type(refusal).__name__)
            self.refused(refusal, name, by, before)
            assert PollEvent.objects.filter(poll=self.poll).count() == events
            return False
        self.done.add(name)
        assert before in chart.within
        assert by.role in chart.roles
        too_few = (
            chart.leads_to is State.CLOSED
            and name != "correct_paper"
            and len(self.cast_slips) + self.poll.paper_returned < K
        )
        assert self.poll.state == (State.VOID if too_few else chart.leads_to or before)
        assert PollEvent.objects.filter(poll=self.poll).count() == events + 1
        last = PollEvent.objects.filter(poll=self.poll).latest("pk")
        assert (last.action, last.name) == ("void_poll" if too_few else name, by.name)
        assert not chart.needs_two or last.second not in {"", by.name}
        if name in {"print_slips", "print_more_slips"}:
            self.room.slips += list(result.secrets)
        return True

    def another(self, by: Actor, chart: Rule) -> Actor:
        """Mostly somebody who may second, now and then anybody."""
        dice = self.dice
        fit = [a for a in self.actors if a.role in chart.seconds and a != by]
        return dice.choice(fit if dice.random() < 0.8 else self.actors[1:])

    def refused(self, refusal: Refusal, name: str, by: Actor, before: State) -> None:
        chart = CHART[name]
        self.poll.refresh_from_db()
        assert self.poll.state == before
        assert len(refusal.sentences()) == 3
        if by.role not in chart.roles:
            assert isinstance(refusal, WrongRole)
        elif before not in chart.within:
            assert isinstance(refusal, WrongState)

    def try_to_cast(self) -> None:
        place, marks = self.dice.randrange(10), "".join(self.dice.choices("012-", k=3))
        if place < len(self.room.slips):
            self.trail.append(f"slip {place}: {marks}")
            self.cast(place, marks)

    def cast(self, place: int, marks: str) -> None:
        slip = self.room.slips[place]
        try:
            self.room.cast(slip, marks, trackers=[new_tracker() for _ in range(3)])
        except SlipNotOpen, SlipClosed:
            assert self.poll.state != State.OPEN or slip not in self.cast_slips
        except SpentSlip:
            assert slip in self.cast_slips
        except RoundVoid:
            assert self.poll.state == State.VOID
        except UnknownSlip:  # of a voided batch
            assert not Credential.objects.filter(public_key=public_key(slip)).exists()
        else:
            assert self.poll.state == State.OPEN
            assert slip not in self.cast_slips
            self.cast_slips.add(slip)

    def the_box_is_where_it_should_be(self) -> None:
        envelopes = Envelope.objects.filter(poll=self.poll).count()
        ballots = Ballot.objects.filter(question__poll=self.poll).count()
        state = State(self.poll.state)
        self.visited.add(state)
        if state in {State.OPEN, State.ENDED}:
            assert envelopes == len(self.cast_slips)
        elif state is not State.TRIAL:
            assert envelopes == 0
        if state not in OPENED:
            assert ballots == 0, "nothing is open before closing, nor once the round is void"
        if state != State.ENDED:
            assert not PaperEntry.objects.filter(poll=self.poll).exists()

    def nobody_without_a_vote_holds_anything(self) -> None:
        assert not self.poll.roll.filter(may_vote=False).filter(drawn=True).exists()


@pytest.mark.once
@pytest.mark.django_db
def test_a_random_walker_finds_no_way_around_the_chart() -> None:
    visited, done = set(), set()  # over all walks: a walker who never gets far shows nothing
    for start in State:
        for number in range(5):
            walker = Walker(start, number)
            walker.walk(steps=20)
            visited |= walker.visited
            done |= walker.done
    assert visited == set(State)
    # the rarer actions need more luck than a short walk has; each has a test of its own
    rare = {"make_key_cards", "void_batch", "enter_totals", "enter_paper", "retype_paper", "resolve_paper_difference"}
    assert set(CHART) - done <= rare | {"open_released_box"}
