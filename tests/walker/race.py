"""Two people act on one row at the same moment, in threads with connections of their own."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import islice
from threading import Barrier
from typing import NamedTuple

from django.db import connection
from django.db.models import Model

from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.models import Membership
from tests.walker.arguments import Action
from tests.walker.walker import (
    Walker,
    actions_by_model,
    is_within,
    name_of,
    offered_to,
    refusal_of,
    reload,
    state_of,
    transition_of,
    undone,
)

Move = tuple[Action, Membership]


class History(NamedTuple):
    refusals: dict[int, str]  # by the number of the move; empty if it was carried out
    state: str
    log: list[tuple[str, int]]


class Race(Walker):
    def run(self, row: Model, rounds: int, threads: ThreadPoolExecutor) -> int:
        """Race from state to state. Return how many races had two different possible histories."""
        decisive = 0
        for left in reversed(range(rounds)):
            if not (moves := self.choose(row, to_go_on=left > 0)):
                break
            decisive += self.race(row, moves, threads)
            row.refresh_from_db()
        return decisive

    def race(self, row: Model, moves: list[Move], threads: ThreadPoolExecutor) -> bool:
        """What happens must be what one of the two orders gives, which are tried and undone first."""
        last = AuditEvent.objects.latest("pk").pk
        calls = [(action, self.arguments.of(action, row) | {"by": by}) for action, by in moves]
        barrier = Barrier(2, timeout=60)

        def act(number: int) -> str:
            refusal = refusal_of(*calls[number])
            return type(refusal).__name__ if refusal else ""

        def act_together(number: int) -> str:
            connection.ensure_connection()
            barrier.wait()
            return act(number)

        def history(refusals: dict[int, str]) -> History:
            log = AuditEvent.objects.filter(pk__gt=last).order_by("pk").values_list("action", "user")
            return History(refusals, state_of(reload(row)), list(log))

        possible = []
        for order in ((0, 1), (1, 0)):
            with undone():
                possible.append(history({number: act(number) for number in order}))
        found = history(dict(enumerate(threads.map(act_together, (0, 1)))))
        assert found in possible, f"{[name_of(action) for action, _by in moves]} while {state_of(row)}"
        return possible[0] != possible[1]

    def choose(self, row: Model, *, to_go_on: bool) -> list[Move]:
        """Two moves that are offered now, by two people if two may. The first one changes the state."""
        every, people = actions_by_model()[type(row)], self.shuffled(self.everybody)
        actions = [one for one in self.shuffled(every) if is_within(one, row)]
        if to_go_on:  # moves into a final state come last
            onward = {None, *(state for one in map(transition_of, every) if one.to for state in one.within)}
            actions.sort(key=lambda one: transition_of(one).to not in onward)
        for action, by in _offered(actions, row, people):
            with undone():
                after = reload(row) if self.attempt(action, row, by, offered=True) else None
            if after and state_of(after) != state_of(row):
                # a missing lock shows where the first move rules out the second
                rivals = [one for one in actions if transition_of(one).to and not is_within(one, after)]
                others = [one for one in people if one != by]
                return [(action, by), next(_offered([*rivals, action], row, others), (action, by))]
        return []


def _offered(actions: list[Action], row: Model, people: list[Membership]) -> Iterator[Move]:
    return ((action, by) for action in actions for by in islice(offered_to(action, row, people), 1))


def close_connections(threads: ThreadPoolExecutor) -> None:
    barrier = Barrier(2, timeout=60)

    def close(_number: int) -> None:
        barrier.wait()  # so that each thread gets one call
        connection.close()

    list(threads.map(close, (0, 1)))
