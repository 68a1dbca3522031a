"""Void a poll: its ballots are destroyed and its slips invalid; figures, log and reason remain."""

from functools import partial
from typing import TYPE_CHECKING

from django.db import transaction

from voting.box.contents import lock_slips, set_box_key
from voting.database import enable_secure_delete, scrub
from voting.keys import store as keys
from voting.models import PaperEntry, Poll
from voting.models.ballot import Ballot, Envelope, Remark, SignedBook
from voting.signals import poll_voided
from voting.states import SlipStatus, State
from voting.transitions import action, log_event, require_reason

if TYPE_CHECKING:
    from voting.specs import Actor, SecondOfficer


@action
def void_poll(*, poll: Poll, by: Actor, second: SecondOfficer, reason: str) -> None:
    """Raises ReasonMissing."""
    reason = require_reason(reason)
    lock_slips(poll)
    destroy_unread(poll, by, second, reason)


def destroy_unread(poll: Poll, by: Actor, second: SecondOfficer | None, reason: str) -> None:
    """Delete all ballots. The calling action has locked the poll and its slips."""
    enable_secure_delete()
    Envelope.objects.filter(poll=poll).delete()
    PaperEntry.objects.filter(poll=poll).delete()
    for model in (Ballot, Remark):
        model.objects.filter(question__poll=poll).delete()
    for book in SignedBook.objects.filter(poll=poll):
        book.delete()
        transaction.on_commit(partial(book.text_in_file.delete, save=False))
    poll.credentials.exclude(status=SlipStatus.SPENT).update(status=SlipStatus.UNUSED)
    set_box_key(poll, "")
    log_event(poll, by, "void_poll", second=second, reason=reason, was=poll.state)
    poll.state = State.VOID
    poll_voided.send(type(poll), poll=poll)
    code = poll.code

    def destroy_remains() -> None:
        keys.destroy_all(code)
        scrub()

    transaction.on_commit(destroy_remains)
