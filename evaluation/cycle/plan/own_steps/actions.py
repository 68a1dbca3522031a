"""Add, change, delete and end an office's own step."""

from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, fields
from datetime import date
from typing import Any

from django.db.models import Max
from django.utils import timezone
from django.utils.translation import gettext as _

from documents.speaking import in_chinese
from evaluation.base.core import todos
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.core.undoing.taking_back import delete_notices
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Amendment, OwnStep, Plan
from evaluation.cycle.plan.own_steps.declaring import order_of
from evaluation.cycle.plan.own_steps.errors import UnfitStep
from evaluation.cycle.plan.own_steps.transitions import ADD_OWN_STEP, CHANGE, DELETE, END, RESTORE
from evaluation.cycle.plan.states import Concerns, PlanState


@dataclass(frozen=True, slots=True)
class StepTerms:
    """What an office states about its step. `OwnStep` explains the fields."""

    name: str
    after: str
    concerns: str = Concerns.OFFICE
    due_on: date | None = None
    counted_from: str = ""
    months: int = 0
    days: int = 0
    outcomes: Sequence[str] = ()

    @classmethod
    def of(cls, step: OwnStep) -> StepTerms:
        return cls(**{field.name: getattr(step, field.name) for field in fields(cls)})

    def as_columns(self) -> dict[str, Any]:
        return asdict(self) | {"outcomes": list(self.outcomes)}


@action(ADD_OWN_STEP)
def add_own_step(*, plan: Plan, terms: StepTerms, by: Membership, source: str = "") -> Logged[OwnStep]:
    """Add a step to the plan. `source` is the clause of the scheme that asks for it. Raises UnfitStep."""
    number = plan.own_steps.aggregate(last=Max("number", default=0))["last"] + 1
    step = OwnStep(plan=plan, number=number, source=source, **terms.as_columns())
    _check(step)
    step.save()
    with in_chinese():
        _amend(plan, _("Step added: %s") % step.name, by)
    return Logged(step, {"name": step.name}, step)


@action(CHANGE)
def change_own_step(*, step: OwnStep, terms: StepTerms, by: Membership) -> Logged[OwnStep]:
    """Change the step. What is recorded on it must still fit. Raises UnfitStep."""
    former = StepTerms.of(step)
    if former.as_columns() == terms.as_columns():
        return Logged(step, None)
    vars(step).update(terms.as_columns())
    _check(step, former)
    step.save()
    with in_chinese():
        _amend(step.plan, _("Step changed: %s") % step.name, by)
    return Logged(step, {"name": step.name, "former_name": former.name})


@action(DELETE)
def delete_own_step(*, step: OwnStep, by: Membership) -> Logged[None]:
    """Delete a step on which nothing is recorded. The steps that followed it keep their place."""
    plan, number = step.plan, step.pk
    plan.own_steps.filter(after=step.key).update(after=step.after)
    delete_notices(plan.congress_id, step.code)
    step.delete()
    todos.refresh(OwnStep, [number])
    with in_chinese():
        _amend(plan, _("Step deleted: %s") % step.name, by)
    return Logged(None, {"name": step.name}, plan)


@action(END)
def end_own_step(*, step: OwnStep, reason: str, by: Membership) -> Logged[OwnStep]:
    """Stop asking for what is still open. What is recorded stays. Raises ReasonMissing."""
    step.ended_on, step.ended_because = timezone.localdate(), given_reason(reason)
    step.save(update_fields=["ended_on", "ended_because"])
    return Logged(step)


@action(RESTORE)
def restore_own_step(*, step: OwnStep, by: Membership) -> Logged[OwnStep]:
    """Go on with a step that was ended."""
    step.ended_on, step.ended_because = None, ""
    step.save(update_fields=["ended_on", "ended_because"])
    return Logged(step)


def _amend(plan: Plan, reason: str, by: Membership) -> None:
    """Record that the plan has changed. A draft then needs a new approval, and a published plan has an amendment."""
    plan.lock_version += 1
    plan.save(update_fields=["lock_version"])
    if plan.state == PlanState.RUNNING:
        Amendment.objects.create(plan=plan, by=by, reason=reason, before={}, after={})


def _check(step: OwnStep, former: StepTerms | None = None) -> None:
    for fault in _faults(step, former):
        raise UnfitStep(fault=fault)


def _faults(step: OwnStep, former: StepTerms | None) -> Iterator[str]:
    others = list(step.plan.own_steps.exclude(number=step.number))
    if any(other.name == step.name for other in others):
        yield _("The plan already has a step of this name.")
    if step.key not in order_of(step.plan, [*others, step]):
        yield _("The step cannot follow one that is gone, or one that comes after it.")
    recorded = set(step.records.values_list("outcome", flat=True)) if former else set()
    if former and recorded and step.concerns != former.concerns:
        yield _("Something is recorded on the step, so whom it concerns cannot change.")
    if recorded - {"", *step.outcomes}:
        yield _("An outcome that is recorded cannot be taken off the list.")
