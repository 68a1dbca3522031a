"""A to-do as the rehearsal answers it."""

from dataclasses import dataclass
from typing import TYPE_CHECKING

from workflows.kinds import kinds

if TYPE_CHECKING:
    from evaluation.base.core.models import Todo
    from evaluation.base.roster.models import DeputyGroup
    from evaluation.cycle.plan.models import Assessment, Plan


@dataclass(frozen=True, slots=True)
class OpenTodo:
    """`assessment`: the deputy it is about; None where it is about the whole plan."""

    todo: Todo
    plan: Plan
    assessment: Assessment | None

    @property
    def step(self) -> str:
        return self.todo.kind

    @property
    def stage(self) -> str:
        return kinds()[self.todo.kind][1]

    @property
    def group(self) -> DeputyGroup | None:
        return self.todo.group

    @property
    def group_id(self) -> int | None:
        return self.todo.group_id

    @property
    def of_one(self) -> Assessment:
        if self.assessment is None:
            raise TypeError("this to-do is about a whole plan")
        return self.assessment
