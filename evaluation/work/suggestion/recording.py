"""For whom the office records the steps of a suggestion, and who reads those recordings."""

from collections.abc import Callable, Sequence
from functools import partial

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.core.recording import THE_OFFICE, Owner, Recordable, check_not_before
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.states import Role
from evaluation.work.suggestion.models import Handling, Signer, Suggestion
from evaluation.work.suggestion.queries import own, returned_papers, visible_to
from evaluation.work.suggestion.relations import mandate_recorder, recorder
from evaluation.work.suggestion.states import State
from evaluation.work.suggestion.wording import STEPS

# state → the steps that begin it. What is recorded in a state cannot be earlier than the last of them.
BEGUN_BY: dict[str, tuple[str, ...]] = {
    State.DRAFT: ("return",),
    State.SUBMITTED: ("submit", "decide"),
    State.NUMBERED: ("accept", "give_back", "take_back", "release"),
    State.REGISTERED: ("register",),
    **dict.fromkeys((State.ON_AGENDA, State.STUDIED), ("decide",)),
    **dict.fromkeys((State.HANDED_OVER, State.HANDLING), ("hand_over", "handle_again")),
}
REPLIES = ("answer", "keep_promise")  # every later state


def check_order(suggestion: Suggestion, by: Membership) -> None:
    """Raise DayTooEarly if the recorded day lies before the suggestion reached its present state."""
    names = [f"suggestion.{name}" for name in BEGUN_BY.get(suggestion.state, REPLIES)]
    if step := suggestion.steps.filter(action__in=names).last():
        check_not_before(by, step.at, _("That is the day of the step “%(step)s”.") % {"step": STEPS[step.action]})


def reply_before_receipt(suggestion: Suggestion) -> str:
    """A warning if the reply just entered is dated before its receipt. Either day may be the wrong one."""
    latest = list(suggestion.steps.filter(action__in=("suggestion.receive", "suggestion.answer")).order_by("-pk")[:2])
    if [step.action for step in latest] != ["suggestion.answer", "suggestion.receive"]:
        return ""
    replied_on, received_on = (timezone.localdate(step.at) for step in latest)
    warning = _("No. %(number)s: the reply is dated before its receipt on %(day)s. Check both days.")
    return warning % {"number": suggestion.number, "day": date_format(received_on)} if replied_on < received_on else ""


def readers(by: Membership) -> QuerySet[Suggestion]:
    return Suggestion.objects.filter(Q(pk__in=visible_to(by).values("pk")) | Q(pk__in=returned_papers(by).values("pk")))


def rating_readers(by: Membership) -> QuerySet[Suggestion]:
    """Single ratings are not shown to everybody who may read the suggestion."""
    if by.role == Role.GROUP_LEADER:
        return Suggestion.objects.none()
    return readers(by).filter(own(by)) if by.role == Role.DEPUTY else readers(by)


def _signers(suggestion: Suggestion, **which: bool) -> list[Owner]:
    signers = suggestion.signers.filter(**which).select_related("mandate__deputy")
    return [Owner.of_deputy(signer.mandate.deputy) for signer in signers]


def _units(suggestion: Suggestion, **which: bool) -> list[Owner]:
    handlings = suggestion.handlings.filter(**which).select_related("department")
    return [Owner.of_department(handling.department) for handling in handlings]


def _leaders(suggestion: Suggestion) -> list[Owner]:
    if suggestion.delegation is None:
        return []
    leaders = Membership.objects.filter(role=Role.GROUP_LEADER, group=suggestion.delegation, ended_at=None)
    return [Owner.of_member(leader) for leader in leaders.order_by("pk")] or [Owner(suggestion.delegation.name)]


def _withdrawers(suggestion: Suggestion) -> list[Owner]:
    """A joint suggestion is withdrawn by the office, at the request of all its signers."""
    signers = _signers(suggestion, signed_at__isnull=False, by_merger=False)
    return [*signers, THE_OFFICE] if len(signers) == 1 else []


def _author(mandate: Mandate) -> list[Owner]:
    return [Owner.of_deputy(mandate.deputy)]


def _for(owners: Callable[[Suggestion], Sequence[Owner]], where: Q | None = None) -> Recordable:
    """`where` selects the suggestions that have such an owner, if not all do."""

    def by(member: Membership) -> Q:
        return recorder(member) & where if where and member.role == Role.ORGANISER else recorder(member)

    return Recordable(by, owners, readers, private=True)


def _with_co_signer(*, signed: bool) -> Q:
    return Q(Exists(Signer.objects.filter(suggestion=OuterRef("pk"), leads=False, signed_at__isnull=not signed)))


FOR_AUTHOR = Recordable(mandate_recorder, _author, readers, private=True)
FOR_FIRST_SIGNER = _for(partial(_signers, leads=True))
FOR_ASKED_SIGNER = _for(partial(_signers, leads=False), _with_co_signer(signed=False))
FOR_CO_SIGNER = _for(partial(_signers, leads=False), _with_co_signer(signed=True))
FOR_SIGNER = _for(partial(_signers, signed_at__isnull=False))
FOR_RATER = Recordable(recorder, FOR_SIGNER.owners, rating_readers, private=True)
FOR_WITHDRAWER = _for(_withdrawers)
FOR_DELEGATION = _for(_leaders, Q(delegation__isnull=False))
FOR_UNIT = _for(_units)
FOR_LEAD_UNIT = _for(partial(_units, leads=True))
FOR_SUPPORTING_UNIT = _for(
    partial(_units, leads=False), Q(Exists(Handling.objects.filter(suggestion=OuterRef("pk"), leads=False)))
)
ENTERED_LATE = _for(lambda _suggestion: [])  # the office's own steps, so that those after them can have their real days
