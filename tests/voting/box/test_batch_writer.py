"""Ballots that wait at the same time are stored in one batch, and each voter gets the answer for their own ballot."""

import time
import uuid
from collections.abc import Iterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager

import pytest
from django.db import DatabaseError, connection, connections, transaction

from tests.voting.hall import Hall, make_poll
from voting.box.batch_writer import BatchWriter, SealedBallot
from voting.box.store import store_ballots
from voting.codes import new_secret, public_key
from voting.models import Credential
from voting.models.ballot import Envelope
from voting.states import SlipStatus

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.gate]


class CountingWriter(BatchWriter):
    """Remembers the size of each batch."""

    def __init__(self) -> None:
        self.sizes: list[int] = []
        super().__init__(self._count_and_store)

    def _count_and_store(self, batch: Sequence[SealedBallot]) -> set[uuid.UUID]:
        self.sizes.append(len(batch))
        return store_ballots(batch)

    @contextmanager
    def busy_until(self, count: int) -> Iterator[None]:
        """Pretend that another thread writes until `count` ballots wait."""
        other = SealedBallot("", 0, "", b"")
        assert self._enqueue(other)
        self._pending.clear()
        yield
        deadline = time.monotonic() + 60
        while len(self._pending) < count and time.monotonic() < deadline:
            time.sleep(0.005)
        self._finish([other])


@pytest.fixture
def room() -> Hall:
    return Hall(make_poll()).enrol().print().hand_out(30).open()


def make_ballot(room: Hall, slip: str, envelope_id: uuid.UUID | None = None) -> SealedBallot:
    poll = room.poll
    return SealedBallot(public_key(slip), poll.pk, poll.public_key, b"sealed", envelope_id or uuid.uuid4())


def write_at_once(writer: CountingWriter, ballots: Sequence[SealedBallot]) -> list[Future[bool]]:
    def write(ballot: SealedBallot) -> bool:
        try:
            return writer.write(ballot)
        finally:
            connections.close_all()

    with ThreadPoolExecutor(len(ballots)) as pool, writer.busy_until(len(ballots)):
        return [pool.submit(write, ballot) for ballot in ballots]


def test_waiting_ballots_are_stored_in_one_batch(room: Hall) -> None:
    writer = CountingWriter()
    answers = write_at_once(writer, [make_ballot(room, slip) for slip in room.slips[:7]])
    assert writer.sizes == [7]
    assert all(answer.result() for answer in answers)
    assert Envelope.objects.count() == Credential.objects.filter(status=SlipStatus.SPENT).count() == 7


def test_one_slip_twice_in_the_same_batch_is_one_ballot(room: Hall) -> None:
    writer = CountingWriter()
    slips = (room.slips[0], room.slips[0], room.slips[1])
    answers = write_at_once(writer, [make_ballot(room, slip) for slip in slips])
    assert writer.sizes == [3]
    assert sorted(answer.result() for answer in answers) == [False, True, True]
    assert Envelope.objects.count() == 2


def test_each_ballot_of_a_mixed_batch_gets_its_own_answer(room: Hall) -> None:
    """Slips of two votes, used and unknown ones among them."""
    other = Hall(make_poll()).enrol().print().hand_out(30).open()
    writer = CountingWriter()
    assert writer.write(make_ballot(room, room.slips[5]))
    ballots = [
        make_ballot(room, room.slips[1]),
        make_ballot(room, room.slips[5]),
        make_ballot(other, other.slips[0]),
        make_ballot(room, other.slips[1]),
        make_ballot(room, new_secret()),
        make_ballot(room, room.slips[0]),
    ]
    answers = write_at_once(writer, ballots)
    assert writer.sizes == [1, 6]
    assert [answer.result() for answer in answers] == [True, False, True, False, False, True]
    assert Envelope.objects.filter(poll=other.poll).count() == 1


def test_the_error_of_one_ballot_does_not_fail_the_others(room: Hall) -> None:
    writer, same_id = CountingWriter(), uuid.uuid4()
    ballots = [make_ballot(room, slip, same_id) for slip in room.slips[:3]] + [make_ballot(room, room.slips[3])]
    answers = write_at_once(writer, ballots)
    assert writer.sizes == [4, 1, 1, 1, 1]
    outcomes = sorted(type(answer.exception() or answer.result()).__name__ for answer in answers)
    assert outcomes == ["IntegrityError", "IntegrityError", "bool", "bool"]
    assert Envelope.objects.count() == Credential.objects.filter(status=SlipStatus.SPENT).count() == 2


def test_no_voter_is_told_counted_when_the_database_fails(room: Hall, monkeypatch: pytest.MonkeyPatch) -> None:
    writer = CountingWriter()
    with monkeypatch.context() as broken:
        broken.setattr("voting.box.store.MARK_SLIP", "SELECT no_such_column")
        broken.setattr("voting.box.store.STORE_BALLOTS", "SELECT %s, %s, %s, %s, %s, no_such_column")
        answers = write_at_once(writer, [make_ballot(room, slip) for slip in room.slips[:3]])
        assert all(isinstance(answer.exception(), DatabaseError) for answer in answers)
    assert Envelope.objects.count() == 0
    assert not Credential.objects.filter(status=SlipStatus.SPENT).exists(), "every slip can be used again"
    assert writer.write(make_ballot(room, room.slips[0])), "the next ballot is stored"


@pytest.mark.services
def test_slips_are_locked_in_the_order_of_their_keys(room: Hall) -> None:
    """As `lock_slips` locks them: otherwise the two could deadlock."""
    low, middle, high = sorted((public_key(slip) for slip in room.slips), key=str)[:3]
    ballots = [SealedBallot(known, room.poll.pk, room.poll.public_key, b"sealed") for known in (high, middle, low)]

    def write() -> set[uuid.UUID]:
        try:
            with connection.cursor() as cursor:  # so that slips are looked up in the order in which they are given
                cursor.execute("SET enable_hashjoin = off; SET enable_mergejoin = off; SET enable_seqscan = off")
            return store_ballots(ballots)
        finally:
            connections.close_all()

    def unlocked() -> list[str]:
        with transaction.atomic():
            slips = Credential.objects.filter(public_key__in=(low, high)).order_by("public_key")
            free = list(slips.select_for_update(skip_locked=True).values_list("public_key", flat=True))
            transaction.set_rollback(True)
        return free

    with ThreadPoolExecutor(1) as other:
        with transaction.atomic():
            Credential.objects.select_for_update().get(public_key=middle)
            stored = other.submit(write)
            deadline = time.monotonic() + 30
            while len(free := unlocked()) == 2 and time.monotonic() < deadline:
                time.sleep(0.02)
            assert free == [high]
        assert len(stored.result()) == 3


def test_a_ballot_in_the_callers_transaction_is_rolled_back_with_it(room: Hall) -> None:
    writer = CountingWriter()
    with transaction.atomic():
        assert writer.write(make_ballot(room, room.slips[0]))
        transaction.set_rollback(True)
    assert Envelope.objects.count() == 0
