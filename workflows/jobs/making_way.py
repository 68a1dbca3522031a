"""Lets ballots in between a job's transactions. SQLite has no queue: a waiting writer looks again every 0.1 s."""

from time import monotonic, sleep

from django.db import connection

from voting.models import Poll
from voting.states import State

TURN = 0.3  # seconds of work between two pauses
PAUSE = 0.11

_turn_ends = 0.0


class VoteOpen(Exception):  # noqa: N818 - not a fault: the job waits
    """The job would hold up ballots, and is tried again later."""


def wait_for_votes() -> None:
    """Call this before a transaction that may take seconds and cannot be split. Raises VoteOpen."""
    if _ballots_need_the_database():
        raise VoteOpen


def _ballots_need_the_database() -> bool:
    return connection.vendor == "sqlite" and Poll.objects.filter(state=State.OPEN).exists()


def make_way() -> None:
    """Call this between transactions that follow each other closely. It pauses only while a vote is open."""
    global _turn_ends  # noqa: PLW0603 - the jobs of a process share one turn
    if connection.in_atomic_block or monotonic() < _turn_ends:
        return
    if _ballots_need_the_database():
        sleep(PAUSE)
    _turn_ends = monotonic() + TURN
