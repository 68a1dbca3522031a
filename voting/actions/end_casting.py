"""End casting: slips stop working, and the paper ballots are counted without being read.

Neither channel may contain fewer than k ballots: everybody saw who took the rarer one. Paper ballots are then cast with
unused slips first (`move_paper`).
"""

from voting.box.contents import lock_slips
from voting.count.counting import paper_to_move
from voting.errors import BadCount, NothingMissing
from voting.models import PaperEntry, Poll
from voting.paper.errors import MoreAlreadyEntered, NotAllMoved, PaperMiscounted, TooFewInChannel
from voting.queries.figures import surplus
from voting.specs import Actor, SecondOfficer
from voting.states import SlipStatus
from voting.transitions import action, log_event, require_reason


@action
def end_casting(*, poll: Poll, by: Actor, paper_issued: int = 0, paper_returned: int = 0) -> None:
    """Unused slips stop working. `paper_issued`, `paper_returned`: paper ballots handed out, and in the box now.

    Raises PaperMiscounted, TooFewInChannel.
    """
    cast = lock_slips(poll)[SlipStatus.SPENT]
    _save_paper_counts(poll, cast, paper_issued, paper_returned)
    unused = poll.credentials.filter(status=SlipStatus.USABLE).update(status=SlipStatus.UNUSED)
    log_event(
        poll,
        by,
        "end_casting",
        unused=unused,
        paper_issued=paper_issued,
        paper_returned=paper_returned,
    )


@action
def recount_paper(*, poll: Poll, by: Actor, paper_issued: int, paper_returned: int) -> None:
    """Correct the number of paper ballots. Raises PaperMiscounted, MoreAlreadyEntered, TooFewInChannel."""
    if PaperEntry.objects.filter(poll=poll, number__gt=paper_returned).exists():
        raise MoreAlreadyEntered(counted=paper_returned)
    cast = poll.credentials.filter(status=SlipStatus.SPENT).count()
    _save_paper_counts(poll, cast, paper_issued, paper_returned)
    log_event(poll, by, "recount_paper", paper_issued=paper_issued, paper_returned=paper_returned)


@action
def move_paper(*, poll: Poll, by: Actor, second: SecondOfficer, count: int, cast: int) -> None:
    """Two scrutineers have cast `count` paper ballots in all with unused slips, and destroyed the paper.

    The torn ballots are recorded as destroyed, so that only what is unused remains to be accounted for.
    `cast`: the number of slips that must be used by now. Raises BadCount, NotAllMoved.
    """
    if not poll.paper_moved <= count <= poll.printed_paper:
        raise BadCount(count=count)
    used = poll.credentials.filter(status=SlipStatus.SPENT).count()
    if used < cast:
        raise NotAllMoved(lacking=cast - used)
    poll.destroyed += min(count - poll.paper_moved, max(surplus(poll), 0))
    poll.paper_moved = count
    log_event(poll, by, "move_paper", second=second, count=count)


@action
def destroy_surplus(*, poll: Poll, by: Actor, count: int) -> None:
    """Log that slips and paper ballots that nobody drew were destroyed in public. Raises BadCount."""
    if not 0 < count <= surplus(poll):
        raise BadCount(count=count)
    poll.destroyed += count
    log_event(poll, by, "destroy_surplus", destroyed=count)


@action
def explain_missing_slips(*, poll: Poll, by: Actor, reason: str) -> None:
    """Log why slips or paper ballots are neither handed out nor destroyed. Raises ReasonMissing, NothingMissing.

    The reason is valid only for the number that is missing now.
    """
    poll.missing_reason, poll.missing = require_reason(reason), surplus(poll)
    if not poll.missing:
        raise NothingMissing
    log_event(poll, by, "explain_missing_slips", missing=poll.missing, reason=poll.missing_reason)


def _save_paper_counts(poll: Poll, cast: int, issued: int, returned: int) -> None:
    drawn = poll.roll.filter(drawn=True).count()
    if not 0 <= returned <= issued - poll.paper_moved or issued > min(poll.printed_paper, drawn):
        raise PaperMiscounted(
            issued=issued, returned=returned, moved=poll.paper_moved, printed=poll.printed_paper, drawn=drawn
        )
    k = poll.vote_rules.k
    if move := paper_to_move(cast=cast, paper=returned, k=k):
        raise TooFewInChannel(cast=cast, paper=returned, k=k, move=move, drawn=drawn)
    poll.paper_issued, poll.paper_returned = issued, returned
