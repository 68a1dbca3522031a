"""Counts of people, slips and paper ballots: all that can be known before closing."""

from collections import Counter
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db import connection
from django.db.models import BooleanField, Count, ExpressionWrapper, Q

from voting.count.counting import merge_small_groups, reconcile_early
from voting.models import Credential, PaperEntry, Poll, PollEvent, RollEntry
from voting.specs import GroupTurnout, Turnout
from voting.states import Attendance, Channel, SlipStatus, State

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence
    from datetime import datetime

    from django.db.models import QuerySet

    from voting.count.counting import Discrepancy


_VERSIONS = f"""
SELECT code,
  (SELECT count(*) FROM {Credential._meta.db_table} WHERE poll_id = vote.id AND status = {SlipStatus.SPENT.value}),
  (SELECT max(id) FROM {PollEvent._meta.db_table} WHERE poll_id = vote.id)
FROM {Poll._meta.db_table} AS vote WHERE code IN """  # noqa: S608, SLF001 - our own table names


def versions_of_polls(codes: Sequence[str]) -> dict[str, str]:
    """By code; each changes with every ballot and every entry of the log. One statement: all pages in halls ask."""
    if not codes:
        return {}
    with connection.cursor() as cursor:
        cursor.execute(f"{_VERSIONS} ({', '.join(['%s'] * len(codes))})", codes)
        return {code: f"{spent}.{event}" for code, spent, event in cursor.fetchall()}


# 实到 includes people who left after drawing a ballot
PRESENT = Q(attendance=Attendance.PRESENT) | Q(attendance=Attendance.LEFT, drawn=True)
PRINT_ACTIONS = ("print_slips", "print_more_slips")


@dataclass(frozen=True, slots=True)
class People:
    due: int
    present: int


def attendance(poll: Poll) -> People:
    """应到 and 实到 among those who may vote."""
    voters = poll.roll.filter(may_vote=True)
    return People(**voters.aggregate(due=Count("pk"), present=Count("pk", filter=PRESENT)))


def present_by_ref(*codes: str) -> dict[str, dict[str, bool]]:
    """For each poll: whether each person on its roll counts as present, by reference. Empty for a void round."""
    roll = RollEntry.objects.filter(poll__code__in=set(codes) - {""}).exclude(poll__state=State.VOID)
    found: dict[str, dict[str, bool]] = {code: {} for code in codes}
    for code, ref, present in roll.values_list("poll__code", "ref", ExpressionWrapper(PRESENT, BooleanField())):
        found[code][ref] = present
    return found


def issued_by_channel(poll: Poll) -> Mapping[str, int]:
    """Ballots handed out. The paper ones are known only after casting has ended.

    A paper ballot that was cast with an unused slip counts as a slip.
    """
    return _by_channel(poll, poll.roll.filter(drawn=True).count())


def _by_channel(poll: Poll, drawn: int) -> Mapping[str, int]:
    paper = min(max(poll.paper_issued - poll.paper_moved, 0), drawn)
    return {Channel.SLIP: drawn - paper, Channel.PAPER: paper}


def slips_cast(poll: Poll, *, trial: bool = False) -> int:
    if poll.pruned_rows:
        return poll.pruned_slips_cast
    return poll.credentials.filter(status=SlipStatus.SPENT, batch__trial=trial).count()


def turnout(poll: Poll) -> Turnout:
    groups = _by_group(poll)
    due, present, issued = (sum(column) for column in zip((0, 0, 0), *groups.values(), strict=True))
    batches = poll.batches.filter(trial=False, voided=False)
    return Turnout(
        state=poll.state,
        due=due,
        present=present,
        issued=issued,
        paper_returned=poll.paper_returned,
        cast=slips_cast(poll),
        printed_slips=sum(batches.values_list("count", flat=True)),
        printed_paper=poll.printed_paper,
        destroyed=poll.destroyed,
        groups=_groups_shown(groups, poll.vote_rules.k),
    )


def surplus(poll: Poll) -> int:
    """Printed slips and paper ballots that were neither drawn nor destroyed."""
    return poll.printed_figures.remaining(poll.roll.filter(drawn=True).count())


def spares_used(poll: Poll) -> int:
    """Spare slips with which paper ballots were cast. `poll.destroyed` includes a torn ballot for each."""
    used = min(poll.paper_moved, poll.destroyed)
    if used and poll.missing:  # an earlier release may have them among the missing instead
        logged: int = sum(event.facts["destroyed"] for event in poll.events.filter(action="destroy_surplus"))
        return poll.destroyed - logged
    return used


@dataclass(frozen=True, slots=True)
class Printing:
    """One printing. `state`: "waiting" for confirmation, "confirmed" or "void". `batch`: 0 without slips."""

    at: datetime
    by: str
    slips: int
    paper: int
    state: str
    witness: str = ""
    reason: str = ""
    batch: int = 0


def printings(poll: Poll) -> list[Printing]:
    """All printings in order; those after the first have a scrutineer and a reason."""
    batches = {batch.pk: batch for batch in poll.batches.all()}
    rows = []
    for event in poll.events.filter(action__in=PRINT_ACTIONS):
        facts, batch = event.facts, batches.get(event.facts["batch"])
        state = "void" if batch and batch.voided else "confirmed" if batch is None or batch.confirmed else "waiting"
        rows.append(
            Printing(
                event.at,
                event.name,
                facts["slips"],
                facts["paper"],
                state,
                witness=event.second,
                reason=facts["reason"],
                batch=batch.pk if batch else 0,
            )
        )
    return rows


def early_discrepancies(poll: Poll) -> list[Discrepancy]:
    """Discrepancies that are known before the box is opened. Empty afterwards."""
    if poll.state not in {State.OPEN, State.ENDED}:
        return []
    figures = turnout(poll)
    return reconcile_early(
        due=figures.due,
        present=figures.present,
        issued=_by_channel(poll, figures.issued),
        returned={Channel.SLIP: figures.cast, Channel.PAPER: figures.paper_returned},
        printed=poll.printed_figures if poll.state == State.ENDED else None,
    )


def new_pins(poll: Poll) -> QuerySet[PollEvent]:
    """Every new PIN of an officer. They are shown to all: whoever sets a PIN could act as that officer."""
    return poll.events.filter(action="renew_pin")


def paper_to_type(poll: Poll) -> int:
    """Paper ballots that tellers must enter: none before casting has ended, and none if there are fewer than k."""
    must_enter = poll.state == State.ENDED and poll.paper_returned >= poll.vote_rules.k
    return poll.paper_returned if must_enter else 0


def paper_progress(poll: Poll) -> dict[int, int]:
    """{number in the batch: entries}."""
    numbers = PaperEntry.objects.filter(poll=poll).order_by("number").values_list("number", flat=True)
    return dict(Counter(numbers))


def _by_group(poll: Poll) -> dict[str, tuple[int, int, int]]:
    """People due, present and with a ballot in each group: counted by the database, once for all figures."""
    drew = Count("pk", filter=Q(drawn=True))
    voters = poll.roll.filter(may_vote=True).order_by().values_list("group")
    rows = voters.annotate(due=Count("pk"), present=Count("pk", filter=PRESENT), drew=drew)
    return {group: (due, present, drawn) for group, due, present, drawn in rows}


def _groups_shown(figures: Mapping[str, tuple[int, int, int]], k: int) -> tuple[GroupTurnout, ...]:
    if set(figures) <= {""}:
        return ()
    return tuple(GroupTurnout(name, *counts) for name, counts in merge_small_groups(figures, k).items())
