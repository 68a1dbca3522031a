"""Closes a poll: decrypts the envelopes in memory, stores each answer separately, and destroys the key.

All of this is one transaction, except destroying the key. After a crash before the commit, the box is still sealed and
the key exists. After a crash following the commit, the next step calls `finish_closing` to destroy the key.
"""

import secrets
from collections import defaultdict
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import F
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_variables

from voting.actions.void_poll import destroy_unread
from voting.book import is_frozen
from voting.box.contents import check_box_key, envelope_layout, lock_slips, set_box_key
from voting.box.sealing import open_box
from voting.box.signatures import is_signed, sign
from voting.codes import add_part, new_tracker, paper_tracker, tracker_parts
from voting.count.counting import JudgedBallot
from voting.count.rules import INVALID
from voting.database import BATCH_SIZE, enable_secure_delete, insert_rows, scrub
from voting.errors import BoxNotReleased, FrozenDataChanged, SlipsUnaccounted
from voting.keys import store as keys
from voting.models import ChannelCount, Credential, PaperEntry, Poll
from voting.models.ballot import Ballot, Envelope, Remark
from voting.paper.entries import resolved_ballots
from voting.queries.figures import PRESENT, attendance, issued_by_channel
from voting.queries.results import Ballots, opened_digest
from voting.states import BEFORE_CLOSING, Channel, SlipStatus
from voting.transitions import action, log_event

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from voting.box.envelope import OpenBallot
    from voting.specs import Actor, SecondOfficer, VoteRules

REMARK_KEY = 16  # bytes


@dataclass(slots=True)
class _Contents:
    """The decrypted ballots.

    `rows` has a list of (tracker, grade code) for each question. `remarks` holds (index of the subject, text) pairs.
    """

    rows: list[list[tuple[str, int]]] = field(repr=False)
    remarks: list[tuple[int, str]] = field(default_factory=list, repr=False)
    returned: int = 0
    invalid: int = 0
    rejected: int = 0


@action
@sensitive_variables()
def close_poll(*, poll: Poll, by: Actor, second: SecondOfficer, cards: Sequence[str] = ()) -> None:
    """Open the ballot box. If it has fewer than k ballots, they are destroyed unread and the round is void.

    `cards` holds the codes of two key cards, if the rules require them. Raises SlipsUnaccounted, FrozenDataChanged,
    PaperEntriesDiffer, KeyMissing, WrongKeyCards, VoteAltered.
    """
    if _close(poll, by, second, cards):
        log_event(poll, by, "close_poll", second=second, box_errors=poll.box_errors)


@action
def release_box(*, poll: Poll, by: Actor, second: SecondOfficer) -> None:
    """Record two officers' consent to open the box later. A signature is stored, and not their PINs."""
    sign(poll, "release", poll.frozen_sha256)
    log_event(poll, by, "release_box", second=second)


def is_released(poll: Poll) -> bool:
    return is_signed(poll, "release", poll.frozen_sha256)


@action
@sensitive_variables()
def open_released_box(*, poll: Poll, by: Actor, cards: Sequence[str] = ()) -> None:
    """Close the poll with the consent from `release_box`. Raises BoxNotReleased, and the refusals of `close_poll`."""
    if not is_released(poll):
        raise BoxNotReleased
    if _close(poll, by, None, cards):
        log_event(poll, by, "open_released_box", box_errors=poll.box_errors)


@sensitive_variables()
def _close(poll: Poll, by: Actor, second: SecondOfficer | None, cards: Sequence[str]) -> bool:
    """Open the box and store its ballots. Return False if there were too few, so that they were destroyed."""
    slips, k = lock_slips(poll), poll.vote_rules.k
    ballots = Envelope.objects.filter(poll=poll).count() + poll.paper_returned
    if ballots < k:
        destroy_unread(poll, by, second, too_few_reason(ballots, k))
        return False
    _check_slips_accounted(poll)
    check_box_key(poll)
    if not is_frozen(poll):
        raise FrozenDataChanged(what=_("The box was not opened. All ballots are still sealed."))
    enable_secure_delete()
    contents = _open_box(poll, cards)
    poll.box_errors = max(contents.rejected, abs(contents.returned - slips[SlipStatus.SPENT]))
    paper = _add_paper(poll, contents)
    fewest = min(filter(None, (contents.returned, paper[0])), default=0)
    if fewest < k:  # somebody may have padded the box with false envelopes in order to expose one ballot
        destroy_unread(poll, by, second, too_few_reason(fewest, k))
        return False
    written = _write_ballots(poll, contents)
    _write_figures(poll, contents, paper)
    sign(poll, "opened", opened_digest(poll, written))  # sign what was written: a trigger could have changed the rows
    _rewrite_slips(poll)
    Envelope.objects.filter(poll=poll).delete()
    PaperEntry.objects.filter(poll=poll).delete()
    set_box_key(poll, "")
    transaction.on_commit(lambda: finish_closing(poll))
    return True


def too_few_reason(ballots: int, k: int) -> str:
    """Return the reason, for the log, why a round with so few ballots is void."""
    text = _("Too few ballots were returned (%(ballots)s), so they were destroyed unread. A secret vote needs %(k)s.")
    return text % {"ballots": ballots, "k": k}


def _check_slips_accounted(poll: Poll) -> None:
    """Raise SlipsUnaccounted unless all printed ballots were issued, destroyed or explained as missing.

    The explanation is cleared if nothing is missing any more.
    """
    printed, issued = poll.printed_figures, sum(issued_by_channel(poll).values())
    if printed.unaccounted(issued):
        raise SlipsUnaccounted(printed=printed.printed, issued=issued, destroyed=printed.destroyed)
    if not printed.remaining(issued):
        poll.missing, poll.missing_reason = 0, ""


def finish_closing(poll: Poll) -> None:
    """Destroy the key of an opened box and scrub the database. It is safe to call this again."""
    if poll.state not in BEFORE_CLOSING:
        keys.destroy_box(poll.code)
        scrub()


@sensitive_variables()
def _open_box(poll: Poll, cards: Sequence[str]) -> _Contents:
    """Decrypt the envelopes. One counts only if a slip of this poll signed it. The signatures are not kept."""
    layout, rules = envelope_layout(poll), poll.vote_rules
    envelopes = Envelope.objects.filter(poll=poll).values_list("sealed", flat=True).iterator(chunk_size=BATCH_SIZE)
    opened = open_box(keys.box_key(poll.code, cards=cards), layout, keys.slips(poll.code), map(bytes, envelopes))
    contents = _Contents([[] for _ in range(layout.questions)], rejected=opened.rejected)
    for slip, ballot in opened.ballots.items():
        parts = tracker_parts(poll.tracker_key, slip, layout.questions) if poll.tracker_key else []
        _add_answers(contents, ballot, parts, rules)
    return contents


@sensitive_variables()
def _add_answers(contents: _Contents, ballot: OpenBallot | None, parts: list[str], rules: VoteRules) -> None:
    """Add one ballot's answers to `contents`, each under its question. A malformed ballot is None, and is invalid.

    `parts` holds the server's part of each tracker. Without them, the answers get random trackers that nobody knows.
    """
    judged = JudgedBallot((INVALID,) * len(contents.rows), valid=False)
    if ballot:
        judged = rules.judge(ballot.marks)
        contents.remarks += ballot.remarks
    trackers = (
        map(add_part, ballot.trackers, parts, strict=False)
        if ballot and parts
        else (new_tracker() for _ in contents.rows)
    )
    contents.returned += 1
    contents.invalid += not judged.valid
    for rows, tracker, code in zip(contents.rows, trackers, judged.codes, strict=True):
        rows.append((tracker, code))


@sensitive_variables()
def _add_paper(poll: Poll, contents: _Contents) -> tuple[int, int]:
    """Add the paper ballots, shuffled for each question and with random-looking trackers.

    Return how many were returned, and how many of those are invalid.
    """
    columns, returned, invalid = resolved_ballots(poll, poll.vote_rules)
    if returned:
        seed = keys.seed(poll.code)
        for number, codes in enumerate(columns, start=1):
            secrets.SystemRandom().shuffle(codes)
            contents.rows[number - 1] += [(paper_tracker(seed, number, i), code) for i, code in enumerate(codes)]
    return returned, invalid


@sensitive_variables()
def _write_ballots(poll: Poll, contents: _Contents) -> Ballots:
    """Store and return the ballots. They and the remarks are sorted by their keys, so the order reveals nothing."""
    ids = list(poll.questions.order_by("number").values_list("pk", flat=True))
    ballots = [(number, *row) for number, rows in enumerate(contents.rows, 1) for row in _unique_trackers(rows)]
    contents.rows.clear()
    insert_rows(Ballot, ("question_id", "tracker", "grade"), ((ids[number - 1], *row) for number, *row in ballots))
    # The remarks are sorted before their keys are drawn, so that the keys do not follow the order of the envelopes.
    subjects = ids[:: len(poll.vote_rules.ballot.line_names)]
    remarks = [(secrets.token_hex(REMARK_KEY), subjects[index], text) for index, text in sorted(contents.remarks)]
    insert_rows(Remark, ("key", "question_id", "text"), sorted(remarks))
    return ballots


def _unique_trackers(rows: list[tuple[str, int]]) -> Iterator[tuple[str, int]]:
    """Yield the rows sorted by tracker. A ballot with a duplicate tracker still counts, with a number appended."""
    seen: dict[str, int] = defaultdict(int)
    for tracker, code in sorted(rows):
        seen[tracker] += 1
        yield (tracker if seen[tracker] == 1 else f"{tracker}-{seen[tracker]}"), code


def _write_figures(poll: Poll, contents: _Contents, paper: tuple[int, int]) -> None:
    people, issued = attendance(poll), issued_by_channel(poll)
    poll.due, poll.present = people.due, people.present
    absent = poll.roll.exclude(PRESENT).exclude(ref="").values("ref")
    poll.questions.filter(recused_ref__in=absent).update(recused_absent=F("recused"))
    ballots = {Channel.SLIP: (contents.returned, contents.invalid), Channel.PAPER: paper}
    for channel, (returned, invalid) in ballots.items():
        ChannelCount.objects.create(
            poll=poll,
            channel=channel,
            issued=issued[channel],
            returned=returned,
            valid=returned - invalid,
            invalid=invalid,
        )


def _rewrite_slips(poll: Poll) -> None:
    """Rewrite all slips sorted by key, so that row order and transaction IDs do not reveal when each was used."""
    used = SlipStatus.SPENT
    slips = sorted(poll.credentials.values_list("public_key", "batch_id", "status"))
    poll.credentials.all().delete()
    rows = (
        (public_key, poll.pk, batch_id, int(used if status == used else SlipStatus.UNUSED))
        for public_key, batch_id, status in slips
    )
    insert_rows(Credential, ("public_key", "poll_id", "batch_id", "status"), rows)
