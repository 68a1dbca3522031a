"""Who may see what: nothing before, the book afterwards, and never a choice behind a tracker too early."""

import json
from collections.abc import Callable

import pytest
from django.db import IntegrityError, transaction

from tests.voting.hall import ORGANISER, Hall, voted
from voting.actions.certify_poll import announce_result, certify_poll, keep_result_private
from voting.actions.count_poll import count_poll
from voting.actions.preparing import new_round
from voting.actions.print_slips import confirm_batch, print_slips
from voting.actions.void_poll import void_poll
from voting.discrepancies import describe
from voting.errors import (
    CountChanged,
    InvalidRules,
    NotPublished,
    ReasonMissing,
    RoundVoid,
    Unreconciled,
)
from voting.keys import store as keys
from voting.models import Credential, Poll, RollEntry
from voting.models.ballot import Ballot, Envelope, Remark
from voting.queries.figures import turnout
from voting.queries.results import (
    book_bytes,
    book_name,
    certified_tally,
    counted_trackers,
    published_book,
    remarks,
    tally,
    totals_bytes,
    totals_name,
)
from voting.specs import RollSpec
from voting.states import State

pytestmark = pytest.mark.django_db


def test_until_publication_a_tracker_says_only_counted(hall: Callable[..., Hall]) -> None:
    room = voted(hall)
    with pytest.raises(NotPublished):
        counted_trackers(room.poll)
    for step in (room.close, room.count, room.certify):
        with pytest.raises(NotPublished):
            counted_trackers(room.poll)
        step()
    known = counted_trackers(room.poll)
    assert len(known) == 27
    assert all(isinstance(t, str) and len(t) == 10 for t in known)
    with pytest.raises(NotPublished):
        published_book(room.poll)
    keep_result_private(poll=room.poll, by=room.host)
    with pytest.raises(NotPublished):
        published_book(room.poll)
    assert counted_trackers(room.poll) == known
    announce_result(poll=room.poll, by=room.host)
    assert sum(len(q["ballots"]) for q in published_book(room.poll)["questions"]) == 27


def test_nothing_but_turnout_before_certification(hall: Callable[..., Hall]) -> None:
    room = voted(hall)
    for _ in range(3):
        with pytest.raises(NotPublished):
            certified_tally(room.poll)
        (room.close if room.poll.state == State.OPEN else room.count)()
        if room.poll.state == State.COUNTED:
            break
    with pytest.raises(NotPublished):
        certified_tally(room.poll)


def test_book_and_sheet_are_two_named_files(hall: Callable[..., Hall]) -> None:
    room = voted(hall)
    room.close().count().certify()
    code = room.poll.code
    assert book_name(room.poll) == f"ballot-book-{code}-1.json"
    assert totals_name(room.poll) == f"totals-{code}-1.json"
    sheet = json.loads(totals_bytes(room.poll))
    assert sheet["questions"][0]["percent"] == ["100.0", "0.0", "0.0"]
    assert sheet["signed_by"] == ["总监立", "监一"]
    assert json.loads(book_bytes(room.poll))["frozen_sha256"] == room.poll.frozen_sha256


def test_more_returned_than_issued_blocks_and_voids_the_round(hall: Callable[..., Hall]) -> None:
    room = hall().print().hand_out(8).open()
    for slip in room.slips[:9]:
        room.cast(slip, "012")
    room.close().count()
    with pytest.raises(Unreconciled) as error:
        room.certify()
    assert "9" in str(error.value)
    assert "8" in str(error.value)
    void_poll(poll=room.poll, by=room.chief, second=room.second(), reason="收回票数多于发出票数")
    again = new_round(poll=room.poll, by=ORGANISER)
    assert (again.round, again.previous_id, again.state) == (2, room.poll.pk, State.PREPARED)
    assert again.questions.count() == 3
    assert again.roll.filter(attendance="present").count() == 8
    assert not again.roll.filter(drawn=True).exists()
    with pytest.raises(InvalidRules):
        new_round(poll=room.poll, by=ORGANISER)
    with pytest.raises(NotPublished):
        certified_tally(room.poll)
    assert room.poll.channels.get(channel="slip").returned == 9, "the void one stays on record"


def test_each_discrepancy_has_its_message(hall: Callable[..., Hall]) -> None:
    room = voted(hall)
    room.close()
    Poll.objects.filter(pk=room.poll.pk).update(present=8, due=7, box_errors=1)
    Ballot.objects.filter(grade=0).first().delete()  # type: ignore[union-attr]
    room.poll.refresh_from_db()
    broken = tally(room.poll).discrepancies
    assert [b.rule for b in broken] == [
        "issued<=present",
        "present<=due",
        "grades+abstain+invalid=returned",
        "envelopes=spent",
    ]
    assert len(set(describe(broken))) == 4


@pytest.mark.slow
def test_the_database_itself_keeps_no_signed_result_that_breaks_a_rule(hall: Callable[..., Hall]) -> None:
    room = voted(hall)
    room.close().count().certify()
    assert (room.poll.issued, room.poll.returned) == (30, 9)
    row = Poll.objects.filter(pk=room.poll.pk)
    for wrong in ({"returned": 31}, {"issued": 8}, {"present": 29}, {"due": 29}, {"box_errors": 1}):
        with pytest.raises(IntegrityError), transaction.atomic():
            row.update(**wrong)
    other = voted(hall)
    other.close().count()
    with pytest.raises(IntegrityError), transaction.atomic():
        Poll.objects.filter(pk=other.poll.pk).update(present=0, issued=9, state=State.CERTIFIED)


def test_fewer_than_k_ballots_are_destroyed_unread(hall: Callable[..., Hall], monkeypatch: pytest.MonkeyPatch) -> None:
    room = voted(hall, ballots=4, remarks=True)
    monkeypatch.setattr(keys, "box_key", None)  # the key is not even looked at
    room.close()
    assert room.poll.state == State.VOID
    assert "4" in room.poll.events.get(action="void_poll").facts["reason"]
    assert not any(table.objects.exists() for table in (Envelope, Ballot, Remark))
    with pytest.raises(NotPublished):
        remarks(room.poll)


def test_no_ballot_can_be_read_after_voiding_a_counted_round(hall: Callable[..., Hall]) -> None:
    room = voted(hall, remarks=True)
    room.close().count()
    assert Ballot.objects.exists()
    void_poll(poll=room.poll, by=room.host, second=room.second(), reason="会场断电")
    assert not any(table.objects.exists() for table in (Envelope, Ballot, Remark))


def test_turnout_by_group_merges_small_groups(hall: Callable[..., Hall]) -> None:
    room = hall()
    RollEntry.objects.filter(poll=room.poll, order__lte=3).update(group="丙组")
    RollEntry.objects.filter(poll=room.poll, order__gt=3, order__lte=10).update(group="乙组")
    RollEntry.objects.filter(poll=room.poll, order__gt=10, may_vote=True).update(group="甲组")
    assert {g.group: g.due for g in turnout(room.poll).groups} == {"甲组": 20, "": 10}
    assert RollSpec("人").group == ""


def test_a_changed_table_is_noticed_at_certification(hall: Callable[..., Hall]) -> None:
    room = voted(hall)
    room.close().count()
    Ballot.objects.filter(grade=0).update(grade=1)
    with pytest.raises(CountChanged):
        room.certify()


def test_voiding_destroys_the_box_unread_and_needs_a_reason(hall: Callable[..., Hall]) -> None:
    room = voted(hall)
    with pytest.raises(ReasonMissing):
        void_poll(poll=room.poll, by=room.host, second=room.second(), reason="")
    void_poll(poll=room.poll, by=room.host, second=room.second(), reason="会场断电")
    assert Envelope.objects.count() == 0
    assert Ballot.objects.count() == 0
    with pytest.raises(RoundVoid):
        room.cast(room.slips[20], "000")


def test_acts_can_be_taken_up_from_another_process(hall: Callable[..., Hall]) -> None:
    """The object in hand may be old; the row decides."""
    room = hall()
    stale = Poll.objects.get(pk=room.poll.pk)
    printed = print_slips(poll=room.poll, by=ORGANISER, count=30)
    confirm_batch(poll=stale, by=ORGANISER, batch_id=printed.batch_id)
    assert stale.state == State.PRINTED
    assert Credential.objects.count() == 30


def test_counting_may_be_started_by_anybody_of_the_staff_and_certified_by_few(hall: Callable[..., Hall]) -> None:
    room = voted(hall)
    room.close()
    count_poll(poll=room.poll, by=room.tellers[0])
    certify_poll(poll=room.poll, by=room.scrutineer, second=room.second(room.chief))
    assert certified_tally(room.poll).signed_by == ("监一", "总监立")
