"""Counts the opened ballots, reconciles the figures, and builds the ballot book and the tally sheet."""

from typing import TYPE_CHECKING

from django.db import transaction

from voting import book
from voting.actions.close_poll import finish_closing
from voting.queries.results import Tallied, build_book, build_sheet, tally
from voting.transitions import action, log_event

if TYPE_CHECKING:
    from voting.models import Poll
    from voting.specs import Actor


@action
def count_poll(*, poll: Poll, by: Actor) -> Tallied:
    """Count the poll and return its tally, with any discrepancies, which block certification. It can be repeated."""
    # A crash after closing may have left the key on the disk, and a correction leaves deleted rows to scrub.
    transaction.on_commit(lambda: finish_closing(poll))
    counted = tally(poll)
    poll.book_sha256 = book.sha256(build_book(poll))
    poll.totals = build_sheet(poll, counted)
    log_event(poll, by, "count_poll", discrepancies=len(counted.discrepancies), book=poll.book_sha256)
    return counted
