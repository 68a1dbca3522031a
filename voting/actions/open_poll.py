"""Make the key cards and open the vote."""

from voting.actions.print_slips import check_entitled, check_frozen, check_slips
from voting.box.contents import make_zero_report, set_box_key
from voting.box.signatures import is_signed, sign
from voting.errors import BatchUnconfirmed, BoxNotEmpty, NothingPrinted
from voting.key_cards import new_cards, public_half
from voting.key_errors import KeyCardsNotNeeded, NoKeyCards
from voting.keys import store as keys
from voting.models import Poll
from voting.specs import Actor, SecondOfficer, ZeroReport
from voting.states import SlipStatus
from voting.transitions import action, log_event
from voting.workers import end_soon

# -- Make the key cards, where the rules of the vote ask for them.


@action
def make_key_cards(*, poll: Poll, by: Actor) -> list[str]:
    """The letters of three cards, which exist nowhere else. Cards that were made before open nothing any more.

    Raises KeyCardsNotNeeded.
    """
    if not poll.vote_rules.key_cards:
        raise KeyCardsNotNeeded
    cards = new_cards()
    poll.key_cards = " ".join(map(public_half, cards))
    sign(poll, "cards", poll.key_cards)
    log_event(poll, by, "make_key_cards", cards=len(cards))
    end_soon()
    return cards


# -- Open the vote: check that the box is empty, and make its key.


@action
def open_poll(*, poll: Poll, by: Actor, second: SecondOfficer) -> ZeroReport:
    """Make the key of the box and the slips usable. Returns the zero report.

    Raises BatchUnconfirmed, NothingPrinted, NoKeyCards, FrozenDataChanged, TooFewEntitled, GroupTooSmall, BoxNotEmpty,
    KeyNotStored.
    """
    if poll.batches.filter(confirmed=False, voided=False).exists():
        raise BatchUnconfirmed
    if not poll.printed_paper and not poll.credentials.exists():
        raise NothingPrinted
    if poll.vote_rules.key_cards and not is_signed(poll, "cards", poll.key_cards):
        raise NoKeyCards
    check_entitled(poll)
    check_frozen(poll)
    check_slips(poll)
    report = make_zero_report(poll)
    if not report.is_zero:
        raise BoxNotEmpty(found=report.row_count)
    slips = poll.credentials.values_list("public_key", flat=True)
    set_box_key(poll, keys.create(poll.code, slips, cards=poll.key_cards.split()))
    poll.credentials.filter(status=SlipStatus.WAITING).update(status=SlipStatus.USABLE)
    log_event(
        poll,
        by,
        "open_poll",
        second=second,
        envelopes=report.envelopes,
        ballots=report.ballots,
        slips_ready=report.slips_ready,
    )
    return report
