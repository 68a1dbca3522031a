"""Who may record for a deputy or a reviewer in a plan. Pass these as `recorded=` of a transition."""

from collections.abc import Callable
from typing import Any

from django.db.models import Model, Q, QuerySet

from evaluation.base.core.recording import THE_OFFICE, Owner, Recordable
from evaluation.base.core.transitions import NOBODY
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import acting_reviewers
from evaluation.cycle.plan.relations import interested, of, office

Readers = Callable[[Membership], QuerySet[Any]]


def recorder(by: Membership) -> Q:
    """The office, but not about oneself or a deputy with whom one is evaluated."""
    return office(by) & ~interested(by) if by.role == Role.ORGANISER else NOBODY


def for_deputy(readers: Readers | None = None) -> Recordable:
    """What the deputy does. The transition's rows have an `assessment`."""
    return Recordable(of(recorder), _deputy, readers)


def for_reviewer(readers: Readers | None = None, *, of_assessment: bool = False) -> Recordable:
    """What the person named for the deputy does; the office's own work, entered later, if nobody is named."""
    return Recordable(recorder if of_assessment else of(recorder), _reviewer, readers, _name)


def _assessment(row: Any) -> Assessment:
    return row if isinstance(row, Assessment) else row.assessment


def _deputy(row: Model) -> list[Owner]:
    return [_assessment(row).subject.owner]


def _reviewer(row: Model) -> list[Owner]:
    [named] = acting_reviewers([_assessment(row)])
    return [Owner.of_member(named), THE_OFFICE] if named else []


def _name(row: Model) -> str:
    return _assessment(row).subject.name
