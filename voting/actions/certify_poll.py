"""Certify the result, then announce it or keep it private. A certified result cannot be corrected."""

from typing import TYPE_CHECKING

from django.db import transaction

from voting import book
from voting.box.signatures import is_signed, sign
from voting.count.counting import total_of
from voting.discrepancies import describe
from voting.errors import CountChanged, ResultAltered, Unreconciled
from voting.hooks import AWAITS_RUN_OFF
from voting.keys import store as keys
from voting.models.ballot import Ballot, SignedBook
from voting.queries.results import (
    book_bytes,
    build_book,
    build_sheet,
    has_thin_line,
    opened_ballots,
    opened_digest,
    tally,
    totals_bytes,
)
from voting.signals import count_certified
from voting.states import Role
from voting.transitions import action, log_event

if TYPE_CHECKING:
    from voting.models import Poll
    from voting.specs import Actor, SecondOfficer


@action
def certify_poll(*, poll: Poll, by: Actor, second: SecondOfficer) -> None:
    """Count the ballots again, and certify the result as signed by two scrutineers.

    Raises Unreconciled, CountChanged.
    """
    _lock_count(poll)
    ballots = opened_ballots(poll)
    counted = tally(poll, ballots)
    if counted.discrepancies:
        raise Unreconciled(discrepancies=" ".join(describe(counted.discrepancies)))
    book_text, sheet = build_book(poll, ballots), build_sheet(poll, counted)
    if book.sha256(book_text) != poll.book_sha256 or sheet != poll.totals:
        raise CountChanged
    # Somebody with access to the database could change the stored digest and totals too, but not the signatures.
    if not (book.is_frozen(poll) and is_signed(poll, "opened", opened_digest(poll, ballots))):
        raise CountChanged
    signers = [by.name, poll.officers.get(pk=second.officer_id).name]
    poll.totals = build_sheet(poll, counted, signers)
    total = total_of(counted.channels)
    poll.printed, poll.issued, poll.returned = poll.printed_figures.printed, total.issued, total.returned
    SignedBook.objects.create(poll=poll, text_in_row=book_text.decode())
    Ballot.objects.filter(question__poll=poll).delete()  # the book holds them all
    sign(poll, "result", _result_digests(poll, book_text))
    log_event(poll, by, "certify_poll", second=second, book=poll.book_sha256)
    count_certified.send(type(poll), poll=poll)
    code = poll.code
    transaction.on_commit(lambda: keys.destroy_all(code))


def _lock_count(poll: Poll) -> None:
    """Lock the rows of the count, so that the signatures are checked on the same rows that are counted."""
    list(poll.questions.select_for_update())  # no ballot can be added to a locked question
    list(poll.channels.select_for_update())
    list(Ballot.objects.filter(question__poll=poll).select_for_update().values_list("grade", flat=True))


@action
def announce_result(*, poll: Poll, by: Actor) -> None:
    """Publish the result and the ballot book. Raises ResultAltered."""
    check_result(poll)
    if not AWAITS_RUN_OFF.answer(poll):
        delete_pins(poll)
    log_event(poll, by, "announce_result")


@action
def keep_result_private(*, poll: Poll, by: Actor) -> None:
    """Mark the result as private: deputies are told in person, and only scrutineers and the presidium see the book.

    Raises ResultAltered.
    """
    check_result(poll)
    if not AWAITS_RUN_OFF.answer(poll):
        delete_pins(poll)
    log_event(poll, by, "keep_result_private")


def check_result(poll: Poll) -> None:
    """Raise ResultAltered if the result no longer matches its signature.

    Do not call this merely to show a result: it must stay readable after SECRET_KEY has changed.
    """
    if not is_signed(poll, "result", _result_digests(poll, book_bytes(poll))):
        raise ResultAltered


def _result_digests(poll: Poll, book_text: bytes) -> str:
    return f"{book.sha256(book_text)} {book.sha256(totals_bytes(poll))}"


def delete_pins(poll: Poll) -> None:
    """Delete the officers' PINs, which are valid for one meeting only. Voiding the poll later needs new ones.

    Scrutineers keep theirs if only they may read the ballot book.
    """
    keeping = (Role.CHIEF, Role.SCRUTINEER) if has_thin_line(poll) else ()
    poll.officers.exclude(role__in=keeping).update(pin_hash="")
