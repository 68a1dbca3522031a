"""What is brought to the office's notice: an overdue item, and a voter's word that it is not resolved."""

from django.db.models import QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_noop

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.notices import announce
from evaluation.base.core.texts import clean_text
from evaluation.base.core.todos import refresh
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.actions.posters import look_up
from evaluation.cycle.opinion.errors import YearOver
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.errors import (
    NotNow,
)
from evaluation.cycle.rectification.models import Dispute, Item
from evaluation.cycle.rectification.problems.raised import is_followed, items_of
from evaluation.cycle.rectification.queries import (
    answerable_for,
    escalation_day,
)
from evaluation.cycle.rectification.states import MAINTAINED, DisputeState, ItemState
from evaluation.cycle.rectification.transitions import (
    ESCALATE,
)

OVERDUE = gettext_noop("Rectification overdue since %(date)s and escalated to you: %(problem)s (%(name)s)")


@action(ESCALATE)
def escalate_item(*, item: Item, by: Membership) -> Logged[Item]:
    """Notify the organisers and the reviewer, once per missed deadline. Run by the system account.

    Raises NotNow if the plan's grace period has not yet passed.
    """
    day = escalation_day(item)
    if day is None or day > timezone.localdate():
        raise NotNow(state=item.get_state_display())
    item.escalated_at = timezone.now()
    item.save(update_fields=["escalated_at"])
    _notify(item, answerable_for(item), OVERDUE, f"escalated:{item.pk}:{item.due_on}", date=str(item.due_on))
    return Logged(item, {"due_on": str(item.due_on)})


def _notify(item: Item, to: QuerySet[Membership], text: str, key: str, **facts: str) -> None:
    announce(
        congress_id=item.congress_id,
        to=[member.user_id for member in to],
        key=key,
        text=text,
        facts={"problem": item.title, "name": item.assessment.subject.name, **facts},
        link=reverse("item", args=[item.code]),
    )


NOT_SOLVED = gettext_noop("A voter says this is not resolved: %(problem)s (%(name)s)")


@atomic_action
def confirm_resolved(*, code: str, resolved: bool, by: Membership, note: str = "", part: int | None = None) -> Opinion:
    """Record whether the voter considers the problem resolved. Like the opinion itself, this is not logged.

    A “no” puts the item before the office, and notifies the organisers at most once per step. The deputy
    is not notified, as the timing could identify the voter. A “yes” withdraws it. Raises UnknownCode, YearOver.
    """
    opinion = look_up(code, part)
    if not is_followed(opinion):
        raise YearOver
    opinion.resolved, opinion.resolved_note = resolved, clean_text(note, 300)
    opinion.save(update_fields=["resolved", "resolved_note"])
    current = list(items_of(opinion).exclude(state=ItemState.CARRIED_OVER))
    if resolved:
        Dispute.objects.filter(opinion=opinion, state__in=MAINTAINED).update(state=DisputeState.WITHDRAWN)
    for item in () if resolved else current:
        _dispute(item, opinion)
        office = answerable_for(item).filter(role=Role.ORGANISER)
        _notify(item, office, NOT_SOLVED, f"not_solved:{item.pk}:{item.steps.count()}")
    refresh(Assessment, {item.assessment_id for item in current})
    return opinion


def _dispute(item: Item, opinion: Opinion) -> None:
    """After a sign-off was upheld, only something new brings the item back."""
    note, last = opinion.resolved_note, item.disputes.filter(opinion=opinion).last()
    is_early, today = item.state != ItemState.CLOSED, timezone.localdate()
    if last and last.state == DisputeState.WAITING:
        last.note, last.before_sign_off, last.answered_on = note or last.note, is_early, today
        last.save(update_fields=["note", "before_sign_off", "answered_on"])
        return
    is_repeated = last is not None and last.before_sign_off == is_early and note in {"", last.note}
    if not (last and last.state == DisputeState.UPHELD and is_repeated):
        item.disputes.create(opinion=opinion, note=note, before_sign_off=is_early, answered_on=today)
