"""The declaration of a stage. The flows in `workflows/flows` declare the stages, and every other module reads them."""

from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.urls import reverse
from django.utils.functional import Promise

if TYPE_CHECKING:
    from evaluation.cycle.plan.models import Plan


@dataclass(frozen=True, slots=True)
class MenuLine:
    """A line in a plan's menu. Stages that are done on the same page share one."""

    label: Promise | str
    page: str  # a URL name
    takes_code: bool = True  # whether the page's address holds the plan's code

    def url(self, plan: Plan) -> str:
        return reverse(self.page, args=[plan.code] if self.takes_code else [])


@dataclass(frozen=True, slots=True)
class DefinedStage:
    """A stage as its flow declares it. One or more steps belong to it."""

    key: str  # stored in rows, so it never changes
    title: Promise | str
    menu: MenuLine
