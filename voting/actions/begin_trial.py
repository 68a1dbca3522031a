"""A trial vote before opening, with its own slips and its own box. Nothing of it is kept."""

from django.db import transaction
from django.views.decorators.debug import sensitive_variables

from voting.actions.print_slips import check_frozen, make_batch
from voting.box.contents import envelope_layout, lock_slips, make_zero_report, set_box_key
from voting.box.sealing import open_box
from voting.count.rules import count
from voting.errors import BadCount, WrongState
from voting.keys import store as keys
from voting.line_words import count_figures
from voting.models import Poll
from voting.models.ballot import Envelope
from voting.specs import Actor, PrintedSlips, ZeroReport
from voting.states import BEFORE_OPENING, SlipStatus, State
from voting.transitions import action, log_event

MAX_SLIPS = 20


@action
def begin_trial(*, poll: Poll, by: Actor, count: int = 3) -> PrintedSlips:
    """Make `count` trial slips and a key for the trial box. Real slips are refused until opening.

    Raises BadCount, FrozenDataChanged, KeyNotStored.
    """
    if not 1 <= count <= MAX_SLIPS:
        raise BadCount(count=count)
    check_frozen(poll)
    batch, secrets = make_batch(poll, count, SlipStatus.USABLE, trial=True)
    slips = batch.credentials.values_list("public_key", flat=True)
    set_box_key(poll, keys.create(poll.code, slips, trial=True))
    log_event(poll, by, "begin_trial", slips=count)
    return PrintedSlips(batch.pk, count, secrets)


@action
def end_trial(*, poll: Poll, by: Actor) -> ZeroReport:
    """Count the trial ballots, then delete envelopes, slips and key. The counts exist only in the returned report."""
    lock_slips(poll)
    ballots = _open_trial(poll)
    Envelope.objects.filter(poll=poll).delete()
    poll.credentials.filter(batch__trial=True).delete()
    poll.batches.filter(trial=True).update(confirmed=False, voided=True)
    set_box_key(poll, "")
    rules = poll.vote_rules
    codes = [rules.judge(marks).codes for marks in ballots]
    counted = [count(column, rules.codes_on_line(n)) for n, column in enumerate(zip(*codes, strict=True), start=1)]
    keys.destroy_trial(poll.code)
    report = make_zero_report(poll, len(ballots), tuple(count_figures(rules, line) for line in counted))
    log_event(poll, by, "end_trial", cast=len(ballots), envelopes_left=report.envelopes)
    return report


@transaction.atomic
def discard_practice(poll: Poll) -> None:
    """Delete a poll that was used for practice only. Raises WrongState once a real slip was printed."""
    locked = Poll.objects.select_for_update().get(pk=poll.pk)
    if locked.state not in BEFORE_OPENING or locked.batches.filter(trial=False).exists():
        raise WrongState(state=State(locked.state).label)
    locked.delete()
    transaction.on_commit(lambda: keys.destroy_trial(poll.code))


@sensitive_variables()
def _open_trial(poll: Poll) -> list[str]:
    envelopes = Envelope.objects.filter(poll=poll).values_list("sealed", flat=True)
    key, slips = keys.box_key(poll.code, trial=True), keys.slips(poll.code, trial=True)
    opened = open_box(key, envelope_layout(poll), slips, map(bytes, envelopes))
    return [ballot.marks for ballot in opened.ballots.values() if ballot]
