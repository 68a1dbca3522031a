"""Actions that print voting slips. The first batch freezes the poll. The slips' secrets are never stored."""

from collections import defaultdict
from typing import TYPE_CHECKING

from django.db.models import Count

from voting.book import frozen_digest, is_frozen
from voting.box.signatures import is_signed, sign
from voting.codes import new_secret, public_key
from voting.errors import BadCount, FrozenDataChanged, GroupTooSmall, ScrutineerNeeded, TooFewEntitled
from voting.models import Credential, Poll, SlipBatch
from voting.paper.errors import TooFewPaperBallots
from voting.queries.figures import PRINT_ACTIONS
from voting.specs import Actor, PrintedSlips, SecondOfficer
from voting.states import SlipStatus, State
from voting.transitions import action, log_event, require_reason

if TYPE_CHECKING:
    from collections.abc import Iterator

MAX_SLIPS = 20_000


@action
def print_slips(*, poll: Poll, by: Actor, count: int, paper: int = 0) -> PrintedSlips:
    """Make `count` slips, and log that `paper` paper ballots were printed.

    The batch must then be confirmed or voided. Raises ScrutineerNeeded after the first batch, BadCount,
    TooFewPaperBallots, TooFewEntitled, GroupTooSmall, FrozenDataChanged.
    """
    if is_reprint(poll, count, paper):
        raise ScrutineerNeeded
    return _print(poll, by, "print_slips", count, paper)


@action
def print_more_slips(
    *, poll: Poll, by: Actor, second: SecondOfficer, count: int, paper: int = 0, reason: str
) -> PrintedSlips:
    """Print a further batch, which a scrutineer must confirm. The reason appears on the result sheet (测评结果报告单).

    Raises ReasonMissing, and the same refusals as `print_slips`.
    """
    return _print(poll, by, "print_more_slips", count, paper, second=second, reason=require_reason(reason))


def is_reprint(poll: Poll, count: int, paper: int) -> bool:
    """Return whether slips or paper ballots, whichever are requested, were printed before. Void batches are ignored."""
    slips = poll.batches.filter(trial=False, voided=False)
    return bool((count and slips.exists()) or (paper and poll.printed_paper))


def _print(
    poll: Poll, by: Actor, name: str, count: int, paper: int, *, second: SecondOfficer | None = None, reason: str = ""
) -> PrintedSlips:
    if not 0 <= count <= MAX_SLIPS or not 0 <= paper <= MAX_SLIPS or count + paper == 0:
        raise BadCount(count=count + paper)
    if 0 < poll.printed_paper + paper < poll.vote_rules.k:
        raise TooFewPaperBallots(k=poll.vote_rules.k)
    check_entitled(poll)
    if poll.state == State.PREPARED:
        poll.frozen_sha256 = frozen_digest(poll)
        sign(poll, "frozen", poll.frozen_sha256)
    check_frozen(poll)
    poll.printed_paper += paper
    printed = PrintedSlips(0, 0, iter(()))
    if count:
        batch, secrets = make_batch(poll, count, SlipStatus.WAITING)
        printed = PrintedSlips(batch.pk, count, secrets)
    log_event(
        poll,
        by,
        name,
        second=second,
        slips=count,
        paper=paper,
        batch=printed.batch_id,
        frozen=poll.frozen_sha256,
        reason=reason,
    )
    return printed


@action
def confirm_batch(*, poll: Poll, by: Actor, batch_id: int) -> None:
    """Log that the batch was printed completely."""
    if not poll.batches.filter(pk=batch_id, confirmed=False, voided=False).update(confirmed=True):
        raise BadCount(count=0)
    log_event(poll, by, "confirm_batch", batch=batch_id)


@action
def void_batch(*, poll: Poll, by: Actor, batch_id: int) -> None:
    """Make all slips of a batch invalid, as after a failed download or a paper jam.

    The paper ballots that were logged with it are subtracted again.
    """
    batch = poll.batches.filter(pk=batch_id, voided=False, trial=False).first()
    if batch is None:
        raise BadCount(count=0)
    batch.confirmed, batch.voided = False, True
    batch.save()
    batch.credentials.all().delete()
    poll.signatures.pop(f"slips {batch.pk}")
    poll.printed_paper -= poll.events.get(action__in=PRINT_ACTIONS, facts__batch=batch.pk).facts["paper"]
    log_event(poll, by, "void_batch", batch=batch_id, slips=batch.count)


def make_batch(poll: Poll, count: int, status: SlipStatus, *, trial: bool = False) -> tuple[SlipBatch, Iterator[str]]:
    """Create a batch of slips, and return it with their secrets.

    The secrets are in random order and the rows are sorted by key, so the printing order cannot be matched to the rows.
    """
    batch = SlipBatch.objects.create(poll=poll, count=count, trial=trial, confirmed=trial)
    secrets = [new_secret() for _ in range(count)]
    slips = sorted(public_key(secret) for secret in secrets)
    if not trial:  # trial codes are not secret, so they stay unsigned and `check_slips` rejects them
        sign(poll, f"slips {batch.pk}", " ".join(slips))
    Credential.objects.bulk_create(
        (Credential(public_key=slip, poll=poll, batch=batch, status=status) for slip in slips), batch_size=2_000
    )
    return batch, iter(secrets)


def check_entitled(poll: Poll) -> None:
    """Check that the roll and each group have at least k voters, the minimum for a secret vote.

    Raises TooFewEntitled, GroupTooSmall.
    """
    k = poll.vote_rules.k
    voters = poll.roll.filter(may_vote=True)
    entitled = voters.count()
    if entitled < k:
        raise TooFewEntitled(k=k, entitled=entitled)
    too_small = voters.values("group").annotate(people=Count("pk")).filter(people__lt=k).order_by("group").first()
    if too_small:
        raise GroupTooSmall(k=k, group=too_small["group"])


def check_frozen(poll: Poll) -> None:
    """Raise FrozenDataChanged if the poll's data has changed since the first slips were printed."""
    if not is_frozen(poll):
        raise FrozenDataChanged


def check_slips(poll: Poll) -> None:
    """Raise FrozenDataChanged unless the slips in the database are those that were printed."""
    batches: dict[int, list[str]] = defaultdict(list)
    for batch, slip in poll.credentials.values_list("batch_id", "public_key"):
        batches[batch].append(slip)
    if not all(is_signed(poll, f"slips {batch}", " ".join(sorted(slips))) for batch, slips in batches.items()):
        raise FrozenDataChanged
