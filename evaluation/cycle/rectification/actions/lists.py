"""Actions on a deputy's list: adding to it, closing it, and carrying its items over."""

from collections.abc import Sequence

from django.db.models import Max
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext

from evaluation.base.cases.models import Step
from evaluation.base.core.actions import atomic_action
from evaluation.base.core.audit import log_events
from evaluation.base.core.per_save import forget_reads, once_per_save
from evaluation.base.core.recording import check_not_before, entry_of, happened_at, recording_of
from evaluation.base.core.todos import refresh
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import SUBJECT_ROLES
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import released_about
from evaluation.cycle.plan.actions.common import close, reopen
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.rectification.actions.mistakes import taken_back_from
from evaluation.cycle.rectification.days import check_day
from evaluation.cycle.rectification.errors import (
    ListClosed,
    ListOpen,
    NotReleased,
    StillOpen,
    Undecided,
    WordsNeeded,
)
from evaluation.cycle.rectification.models import Decision, Dispute, Item, ListClosing
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.rectification.problems.following import pass_on_wording, taken_from
from evaluation.cycle.rectification.problems.raised import (
    FIELDS,
    Candidate,
    Origin,
    answers_about,
    key_of,
    link_to,
    raised_about,
    unanswered,
)
from evaluation.cycle.rectification.queries import (
    closing_of,
    is_sealed,
    left_open_before,
)
from evaluation.cycle.rectification.states import DisputeState, ItemSource, ItemState, Outcome
from evaluation.cycle.rectification.transitions import (
    ADD,
    CARRY_OVER,
    CLOSE_LIST,
    REOPEN_LIST,
    SIGN_OFF,
    speaks_for_office,
)

_CARRIED = (
    "opinion_id",
    "remark_id",
    "written_id",
    "problem",
    "measure",
    "responsible",
    "state",
    "due_on",
    "due_words",
    "proposed_due_on",
    "escalated_at",
    "is_proposal",
    "is_unconfirmed",
    "is_borrowed",
    "is_stale",
    "source_digest",
)


@action(ADD)
def add_item(
    *,
    assessment: Assessment,
    problem: str,
    by: Membership,
    source: str = ItemSource.QUESTION,
    raised: Origin | None = None,
) -> Logged[Item]:
    """Add a problem to the deputy's list, or return the existing item with the same text.

    `raised` is the opinion or comment it came from, and determines the source. Without it, an item added by a deputy
    is always self-identified (自查), regardless of `source`. With sign-off, it is a proposal.
    Raises NotRectified if the plan has no rectification stage, ListClosed if the list is closed, and NotReleased.
    """
    if closing := _closing(assessment):
        day = date_format(timezone.localdate(closing.closed_at), "DATE_FORMAT")
        raise ListClosed(name=assessment.subject.name, day=day)
    if not problem.strip():
        raise WordsNeeded(field=Item._meta.get_field("problem").verbose_name)  # noqa: SLF001 - Django documents it
    if isinstance(raised, Opinion) and raised.pk not in _released(assessment):
        raise NotReleased
    is_approved = speaks_for_office(by, assessment)
    _name, origin = FIELDS.get(type(raised), ("", ItemSource.SELF if by.role in SUBJECT_ROLES else source))
    is_unanswered = bool(raised and is_approved and _is_unanswered(assessment, raised))
    known = Item.objects.filter(assessment=assessment, problem=problem.strip()).first()
    if is_unanswered and not known:
        pass_on_wording(raised, problem.strip(), by)
    made, links = known is None, link_to(raised) | taken_from(raised, problem, by_office=is_approved)
    is_proposal = not is_approved and rules_of(assessment.plan).sign_off
    item = known or Item.objects.create(
        assessment=assessment,
        problem=problem.strip(),
        source=origin,
        is_proposal=is_proposal,
        is_of_office=is_approved,
        **links,
    )
    if not made and is_unanswered:
        merged = {"outcome": Outcome.MERGED, "part_of": item, "problem": item.problem, **links}
        merged |= {"is_borrowed": True} if item.is_borrowed else {}
        Decision.objects.create(assessment=assessment, by=by, **merged)
        return Logged(item, {"outcome": Outcome.MERGED.value}, item)
    if made and entry_of(by):
        check_day(by, assessment)
        item.made_at = happened_at(by)
        item.save(update_fields=["made_at"])
    return Logged(item, {"source": item.source} if made else None, item)


def _is_unanswered(assessment: Assessment, raised: Origin) -> bool:
    left = unanswered(_raised(assessment), answers_about([assessment.pk])[assessment.pk])
    return any(key_of(raised) in candidate.keys for candidate in left)


@once_per_save
def _closing(assessment: Assessment) -> ListClosing | None:
    return closing_of(assessment)


@once_per_save
def _raised(assessment: Assessment) -> list[Candidate]:
    return raised_about([assessment.pk])[assessment.pk]


@once_per_save
def _released(assessment: Assessment) -> set[int]:
    return set(released_about(assessment).values_list("pk", flat=True))


@action(CLOSE_LIST)
def close_list(*, assessment: Assessment, by: Membership, leave_open: bool = False) -> Logged[Assessment]:
    """Close the deputy's list for the year. Idempotent.

    A problem without the office's decision raises Undecided. Items that are unresolved or await a ruling raise
    StillOpen, unless `leave_open` says that they are followed on their own, as measures without sign-off always are.
    """
    account = account_of(assessment)
    if account.undecided_count and closing_of(assessment) is None:
        raise Undecided(name=assessment.subject.name, count=account.undecided_count)
    still = sum(item.holds_up_list for item in account.items)
    if still and not leave_open:
        raise StillOpen(count=still)
    closing = close(ListClosing, assessment, by)
    if closing is None:
        return Logged(assessment, None)
    check_day(by, assessment)
    signed_off = Step.objects.filter(case__item__assessment=assessment, action=SIGN_OFF.name)
    check_not_before(by, signed_off.aggregate(last=Max("at"))["last"], gettext("That is the day of the last sign-off."))
    closing.closed_at, closing.recording = happened_at(by), recording_of(by)
    closing.after_sealing = is_sealed(assessment)
    closing.save(update_fields=["closed_at", "recording", "after_sealing"])
    return Logged(assessment, {"left_open": still})


@action(REOPEN_LIST)
def reopen_list(*, assessment: Assessment, reason: str, by: Membership) -> Logged[Assessment]:
    """Reopen a closed list. The history keeps both events.

    Not if the sealed bundle records the list as closed. Raises ListOpen, ReasonMissing.
    """
    closing = reopen(ListClosing, assessment, reason, by)
    if closing is None:
        raise ListOpen(name=assessment.subject.name)
    forget_reads()
    return Logged(assessment, {"turn": closing.turn})


@atomic_action
def carry_over_items(*, assessments: Sequence[Assessment], by: Membership) -> list[Item]:
    """Carry unresolved items from earlier years over to these assessments of one plan; return the new items.

    Takes a batch because a city's plan can have hundreds.
    """
    coming = {one.subject.deputy_id: one for one in assessments if one.subject.deputy_id}
    left = left_open_before(assessments[0].plan, list(coming)).values("pk")
    old = list(CARRY_OVER.open_to(by).filter(pk__in=left).select_for_update(of=("self",), no_key=True))
    staying = taken_back_from(assessments) if old else ()
    old = [item for item in old if item.pk not in staying]
    new = [_successor(item, coming[item.assessment.subject.deputy_id or 0]) for item in old]
    for item in old:
        item.state, item.after_sealing = ItemState.CARRIED_OVER, is_sealed(item.assessment)
    Item.objects.bulk_update(old, ["state", "after_sealing"])
    successors = {item.came_from_id: item.pk for item in new}
    waiting = list(Dispute.objects.filter(item__in=old, state=DisputeState.WAITING))
    for dispute in waiting:
        dispute.item_id = successors[dispute.item_id]
    Dispute.objects.bulk_update(waiting, ["item"])
    Step.objects.bulk_create(Step(case=item, by=by, action=CARRY_OVER.name) for item in old)
    log_events(by, CARRY_OVER.name, old)
    if new:
        refresh(Assessment, {item.assessment_id for item in new})
    return new


def _successor(item: Item, assessment: Assessment) -> Item:
    """Copy the item into the later year. It is open again if that plan requires a deadline and the item has none."""
    successor = Item(assessment=assessment, source=ItemSource.LAST_YEAR, came_from=item)
    for name in _CARRIED:
        setattr(successor, name, getattr(item, name))
    if item.state == ItemState.RETURNED:
        successor.state = ItemState.UNDER_WAY  # the reason for the return stays in the earlier year's history
    if not successor.needs_sign_off:
        successor.is_proposal, successor.proposed_due_on = False, None
        successor.state = ItemState.UNDER_WAY if item.measure else ItemState.OPEN
    elif item.due is None and not item.is_unconfirmed:
        successor.state = ItemState.OPEN
    successor.save()
    return successor
