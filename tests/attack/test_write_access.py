"""Somebody who can write to the database, but has neither the key file nor a voter's slip, tries to bend the result."""

import uuid
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

import psycopg
import pytest
from django.db import connection
from django.test import Client

from tests.voting.hall import ORGANISER, Hall, voted
from voting.actions import certify_poll
from voting.actions.begin_trial import begin_trial, end_trial
from voting.actions.cast_ballot import seal_here
from voting.actions.count_poll import count_poll
from voting.actions.end_casting import end_casting
from voting.actions.enter_paper import enter_paper
from voting.actions.open_poll import make_key_cards
from voting.book import frozen_digest, is_frozen
from voting.codes import new_secret, new_tracker, public_key
from voting.errors import CountChanged, FrozenDataChanged, ResultAltered
from voting.key_cards import public_half
from voting.key_errors import NoKeyCards, VoteAltered
from voting.models import Credential, PaperEntry, Poll, Question
from voting.models.ballot import Ballot, Envelope, SignedBook
from voting.paper.errors import PaperEntriesDiffer
from voting.presenters import booth
from voting.queries.results import Ballots, Tallied, build_book, tally
from voting.states import SlipStatus, State

if TYPE_CHECKING:
    from django.db.models import QuerySet

pytestmark = pytest.mark.django_db
CAST = 8
Attack = Callable[[Hall], None]


def shown(room: Hall) -> str:
    """The ballot on a phone."""
    return Client().get(f"/v/{room.poll.code}/").content.decode()


def envelope_of(room: Hall, secret: str) -> bytes:
    """The attacker knows the box's public key and can seal, but signs with a slip of his own."""
    own = [new_tracker() for _ in range(3)]
    return seal_here(code=room.poll.code, secret=secret, marks="222", trackers=own).stored


def exchange_envelopes(room: Hall) -> None:
    for envelope in Envelope.objects.all()[:2]:
        Envelope.objects.filter(pk=envelope.pk).update(sealed=envelope_of(room, new_secret()))


def add_with_an_unused_slip(room: Hall) -> None:
    unused = Credential.objects.filter(status=SlipStatus.USABLE).first()
    assert unused
    Credential.objects.filter(pk=unused.pk).update(status=SlipStatus.SPENT)
    Envelope.objects.create(poll=room.poll, sealed=envelope_of(room, new_secret()))


def add_with_an_own_slip(room: Hall) -> None:
    own, batch = new_secret(), room.poll.batches.get()
    Credential.objects.create(public_key=public_key(own), poll=room.poll, batch=batch, status=SlipStatus.SPENT)
    Envelope.objects.create(poll=room.poll, sealed=envelope_of(room, own))


def copy_an_envelope(room: Hall) -> None:
    unused = Credential.objects.filter(status=SlipStatus.USABLE).first()
    assert unused
    Credential.objects.filter(pk=unused.pk).update(status=SlipStatus.SPENT)
    copied = Envelope.objects.first()
    assert copied
    Envelope.objects.create(id=uuid.uuid4(), poll=room.poll, sealed=copied.sealed)


def delete_an_envelope(_room: Hall) -> None:
    deleted = Envelope.objects.first()
    assert deleted
    deleted.delete()


@pytest.mark.parametrize(
    "attack",
    [exchange_envelopes, add_with_an_unused_slip, add_with_an_own_slip, copy_an_envelope, delete_an_envelope],
)
def test_the_count_does_not_take_what_no_slip_has_signed(hall: Callable[..., Hall], attack: Attack) -> None:
    room = hall().print().hand_out(30).open()
    for slip in room.slips[:CAST]:
        room.cast(slip, "000")
    attack(room)
    room.close()
    counted = count_poll(poll=room.poll, by=room.chief)
    satisfied, _middling, dissatisfied = counted.questions[1].grades
    assert dissatisfied == 0
    assert satisfied <= CAST
    assert "envelopes=spent" in {found.rule for found in counted.discrepancies}, "it cannot be certified"


def test_nobody_gets_one_ballot_opened_alone(hall: Callable[..., Hall]) -> None:
    """He knows whose ballot came last, and deletes all others. What he adds makes the box look full."""
    room = hall().print().hand_out(30).open()
    for slip in room.slips[:CAST]:
        room.cast(slip, "000")
    Envelope.objects.exclude(pk=Envelope.objects.all()[0].pk).delete()
    for _ in range(CAST):
        Envelope.objects.create(poll=room.poll, sealed=envelope_of(room, new_secret()))
    room.close()
    assert (room.poll.state, Ballot.objects.count()) == (State.VOID, 0)


@pytest.mark.parametrize(
    ("rows", "bent"),
    [(Ballot.objects.filter(grade=0), {"grade": 2}), (Question.objects.filter(number=1), {"title": "另一位代表"})],
)
def test_opened_ballots_cannot_be_changed_before_they_are_certified(
    hall: Callable[..., Hall], rows: QuerySet[Any], bent: dict[str, Any]
) -> None:
    """He changes grades or exchanges names, and all figures and digests in the database with them."""
    room = hall().print().hand_out(30).open()
    for slip in room.slips[:CAST]:
        room.cast(slip, "000")
    room.close()
    rows.all().update(**bent)
    room.count()
    with pytest.raises(CountChanged):
        room.certify()


def test_a_certified_result_cannot_be_changed_before_it_is_announced(hall: Callable[..., Hall]) -> None:
    """The ballots are gone then: he changes the book that has taken their place, or the sheet, with all digests."""
    room = hall().print().hand_out(30).open()
    for slip in room.slips[:CAST]:
        room.cast(slip, "000")
    room.close().count().certify()
    signed, totals = SignedBook.objects.get(), room.poll.totals
    SignedBook.objects.update(text_in_row=signed.text.replace(",0]", ",2]"))
    with pytest.raises(ResultAltered):
        room.announce()
    signed.save()
    Poll.objects.update(totals=totals.replace("8", "7"))
    with pytest.raises(ResultAltered):
        room.announce()
    Poll.objects.update(state=State.PRIVATE)
    with pytest.raises(ResultAltered):
        room.announce()
    Poll.objects.update(totals=totals)
    room.announce()


def test_a_planted_book_is_not_counted(hall: Callable[..., Hall]) -> None:
    room = voted(hall).close()
    right = tally(room.poll)
    SignedBook.objects.create(poll=room.poll, text_in_row=build_book(room.poll).decode().replace(",0]", ",2]"))
    assert count_poll(poll=room.poll, by=room.chief) == right


@pytest.mark.services  # SQLite has one writer at a time
@pytest.mark.django_db(transaction=True)
def test_nothing_can_be_changed_while_it_is_certified(
    hall: Callable[..., Hall], monkeypatch: pytest.MonkeyPatch
) -> None:
    """He would have his own ballots counted, and put the right ones back before their signature is checked."""
    room = voted(hall).close().count()
    changes = (
        "UPDATE voting_ballot SET grade = 2",
        "INSERT INTO voting_ballot (question_id, tracker, grade) SELECT id, 'X', 2 FROM voting_question",
        "UPDATE voting_question SET title = 'X'",
        "UPDATE voting_channelcount SET issued = issued + 1",
    )

    def attacked(poll: Poll, ballots: Ballots) -> Tallied:
        with psycopg.connect(**connection.get_connection_params(), autocommit=True) as other:
            other.execute("SET lock_timeout = 20")
            for change in changes:
                with pytest.raises(psycopg.errors.LockNotAvailable):
                    other.execute(change)
        return tally(poll, ballots)

    monkeypatch.setattr(certify_poll, "tally", attacked)
    room.certify()


def test_figures_and_rules_cannot_be_changed_for_a_moment(hall: Callable[..., Hall]) -> None:
    """He exchanges two names while the box is opened, and raises the number of people present before the count."""
    room = hall().print().hand_out(30).open()
    for slip in room.slips[:CAST]:
        room.cast(slip, "012")
    Question.objects.filter(number=1).update(number=9)
    with pytest.raises(FrozenDataChanged):
        room.close()
    Question.objects.filter(number=9).update(number=1)
    room.close()
    Poll.objects.update(due=60, present=60)
    room.count()
    with pytest.raises(CountChanged):
        room.certify()


def test_a_paper_ballot_that_no_teller_has_typed_keeps_the_box_shut(hall: Callable[..., Hall]) -> None:
    room = hall().print(10, paper=10).hand_out(5, 5).open()
    for slip in room.slips[:5]:
        room.cast(slip, "000")
    end_casting(poll=room.poll, by=room.host, paper_issued=5, paper_returned=5)
    for teller in room.tellers:
        for number in range(1, 6):
            enter_paper(poll=room.poll, by=teller, number=number, marks="000")
    PaperEntry.objects.filter(number=1).update(sealed=bytes(500))
    with pytest.raises(PaperEntriesDiffer):
        room.close()


def test_an_entry_cannot_be_copied_as_the_decision_of_the_chief(hall: Callable[..., Hall]) -> None:
    room = hall().print(10, paper=10).hand_out(5, 5).open()
    for slip in room.slips[:5]:
        room.cast(slip, "000")
    end_casting(poll=room.poll, by=room.host, paper_issued=5, paper_returned=5)
    for teller, marks in zip(room.tellers, ("000", "222"), strict=True):
        for number in range(1, 6):
            enter_paper(poll=room.poll, by=teller, number=number, marks=marks)
    for entry in PaperEntry.objects.filter(turn=2):
        PaperEntry.objects.create(
            poll=room.poll, number=entry.number, turn=3, officer_id=room.chief.officer_id, sealed=entry.sealed
        )
    with pytest.raises(PaperEntriesDiffer):
        room.close()


def test_no_phone_seals_for_a_key_of_the_attacker(hall: Callable[..., Hall]) -> None:
    """He would read ballots, although the count would fail."""
    room = hall().print().hand_out(30).open()
    right = room.poll.public_key
    Poll.objects.update(public_key="ab" * 32)
    with pytest.raises(VoteAltered):
        room.cast(room.slips[0], "000")
    assert "ab" * 32 not in shown(room)
    Poll.objects.update(public_key=right)
    for slip in room.slips[:5]:
        room.cast(slip, "000")
    Poll.objects.update(tracker_key="ab" * 32)  # nobody would find a tracker in the book
    with pytest.raises(VoteAltered):
        room.close()


def test_names_cannot_be_exchanged_on_the_phones_for_a_while(hall: Callable[..., Hall]) -> None:
    room = hall().print().hand_out(30).open()
    Question.objects.filter(number=1).update(title="代表2")
    Question.objects.filter(number=2).update(title="代表1")
    assert "代表1" not in shown(room)


def test_names_cannot_be_exchanged_right_after_they_were_checked(
    hall: Callable[..., Hall], monkeypatch: pytest.MonkeyPatch
) -> None:
    """The page would be cached for the whole vote."""
    room = hall().print().hand_out(30).open()

    def attacked(*checked: Any) -> bool:
        frozen = is_frozen(*checked)
        Question.objects.filter(number=1).update(title="另一位代表")
        return frozen

    monkeypatch.setattr(booth, "is_frozen", attacked)
    assert "代表1" in shown(room)


def bring_back_trial_slips(room: Hall) -> None:
    """Their letters are no secret: he could sign ballots with them."""
    begin_trial(poll=room.poll, by=ORGANISER)
    slips = list(Credential.objects.filter(batch__trial=True))
    end_trial(poll=room.poll, by=ORGANISER)
    Credential.objects.bulk_create(slips)


def exchange_a_slip(_room: Hall) -> None:
    Credential.objects.filter(pk=Credential.objects.all()[0].pk).update(public_key=public_key(new_secret()))


def exchange_names(room: Hall) -> None:
    Question.objects.filter(number=1).update(title="另一位代表")
    Poll.objects.update(frozen_sha256=frozen_digest(room.poll))


def exchange_key_cards(room: Hall) -> None:
    """With two cards of his own and the key file he would open the box."""
    kept = room.poll.key_cards.split()[0]
    Poll.objects.update(key_cards=f"{kept} {public_half(new_secret())} {public_half(new_secret())}")


@pytest.mark.parametrize("attack", [exchange_a_slip, bring_back_trial_slips, exchange_names, exchange_key_cards])
def test_what_was_prepared_cannot_be_exchanged_before_the_opening(hall: Callable[..., Hall], attack: Attack) -> None:
    room = hall(key_cards=True).print().hand_out(30)
    make_key_cards(poll=room.poll, by=ORGANISER)
    attack(room)
    with pytest.raises((FrozenDataChanged, NoKeyCards)):
        room.open()
