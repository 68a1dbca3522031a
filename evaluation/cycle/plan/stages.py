"""The declaration of a stage. The flows in `workflows/flows` declare the stages, and every other module reads them.

A step that an office adds to its plan is declared in the same way, by `own_steps.declaring`.

A declaration is plain data. Nothing here makes a query.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from enum import Enum, auto
from functools import cache
from typing import TYPE_CHECKING

from django.db.models.expressions import BaseExpression
from django.urls import reverse
from django.utils.functional import Promise

from evaluation.base.cases.deadlines import months_after
from evaluation.cycle.plan.hooks import DEFINITIONS
from evaluation.cycle.plan.states import Concerns, Process, Stage

if TYPE_CHECKING:
    from evaluation.cycle.plan.models import Plan
    from evaluation.cycle.plan.processes import Definition


@dataclass(frozen=True, slots=True)
class MenuLine:
    """A line in a plan's menu. Stages that are done on the same page share one."""

    label: Promise | str
    page: str  # a URL name
    takes_code: bool = True  # whether the page's address holds the plan's code
    code: str = ""  # of an office's own step, whose address holds it instead of the plan's

    def url(self, plan: Plan) -> str:
        return reverse(self.page, args=[self.code or plan.code] if self.takes_code else [])


class Inclusion(Enum):
    """How a plan's rules decide about a stage."""

    ALWAYS = auto()
    SWITCHED = auto()  # the plan has the stage only if its rule `stages` names it
    ON_OFFER = auto()  # the plan has the stage, but asks for it only if its rule `demanded` names it


@dataclass(frozen=True, slots=True)
class After:
    """A deadline that is counted from the day on which another stage was done. Negative numbers count back."""

    stage: str
    months: int = 0
    days: int = 0

    def counted_from(self, day: date) -> date:
        return months_after(day, self.months) + timedelta(days=self.days)

    @property
    def is_before(self) -> bool:
        return self.months < 0 or self.days < 0


@dataclass(frozen=True, slots=True)
class Wording:
    """A stage's row in the plan's paper, in Chinese. `papers.scheme.schedule_row` fills the placeholders."""

    name: str
    work: str


@dataclass(frozen=True, slots=True)
class DefinedStage:
    """A stage as its flow declares it. One or more steps belong to it, and its first step gives it its place.

    - `key` is stored in rows, so it never changes. It has at most 40 characters.
    - `wording` is its row in the plan's paper. Without it the paper uses the title.
    - `concerns` says whom it is done for.
    - `needs_dates` keeps a plan from being published until the stage has dates.
    - `due` is its deadline in a plan that gives it no dates.
    - `not_before` names the earlier stage before which it may not be dated. Nothing follows from that if the named
        stage comes later. The meeting itself may not be dated before any earlier stage.
    - `done_on` returns an annotation for `PlanStep`: the last day on which the stage was worked on in the product.
    - `has_own_record` means that one record with a day completes it, so it cannot be marked as done on paper.
    - `holds_sealing=False` is for a stage that is done outside the product. No step waits for it, and its to-do stays
        open after the plan is sealed or finished.
    """

    key: str
    title: Promise | str
    menu: MenuLine
    wording: Wording | None = None
    inclusion: Inclusion = Inclusion.ALWAYS
    concerns: Concerns = Concerns.OFFICE
    needs_dates: bool = False
    due: After | None = None
    not_before: str = Stage.MEETING
    done_on: Callable[[], BaseExpression] | None = None
    has_own_record: bool = False
    holds_sealing: bool = True


# -- The stages of one flow.


def flow_has(plan: Plan, stage: str) -> bool:
    """Return whether the plan's flow has the stage, whatever the plan's rules say."""
    return stage in DEFINITIONS[plan.process].stages


def inclusion_in(plan: Plan, stage: str) -> Inclusion | None:
    """Return how the plan's rules decide about the stage, or None if its flow has no such stage."""
    return DEFINITIONS[plan.process].stages[stage].inclusion if flow_has(plan, stage) else None


def known_stages(process: str = Process.CYCLE) -> Mapping[str, DefinedStage]:
    """Return this flow's stages by key and in order, with those of the other flows placed among them.

    A plan can hold dates for a stage that its flow lacks, for example because its scheme's text names one.
    """
    return _merged(DEFINITIONS[process], *DEFINITIONS.values())


@cache
def _merged(*definitions: Definition) -> dict[str, DefinedStage]:
    """Add each new stage directly after the stage that precedes it in its own flow."""
    order: list[str] = []
    stages: dict[str, DefinedStage] = {}
    for definition in definitions:
        place = 0
        for key, stage in definition.stages.items():
            if key not in stages:
                order.insert(place, key)
                stages[key] = stage
            place = order.index(key) + 1
    return {key: stages[key] for key in order}


def stage_title(stage: str) -> str:
    """Return the name of the stage in the active language."""
    return str(known_stages()[stage].title)


def stages_before(stage: str, process: str) -> list[str]:
    order = list(known_stages(process))
    return order[: order.index(stage)]


def dated_after(stage: str, process: str) -> list[str]:
    """Return the stages before which this one may not be dated.

    They are fewer than the steps that it waits for, because offices overlap stages.
    """
    earlier = stages_before(stage, process)
    if stage == Stage.MEETING:
        return earlier
    return [other for other in earlier if other == known_stages(process)[stage].not_before]


# -- The stages that the rules can name.


class StageChoices(Mapping[str, Promise | str]):
    """The titles, by key, of the stages that any flow includes in this way. It reads the flows whenever it is used."""

    def __init__(self, inclusion: Inclusion) -> None:
        self._inclusion = inclusion

    def __getitem__(self, stage: str) -> Promise | str:
        return self._titles()[stage]

    def __iter__(self) -> Iterator[str]:
        return iter(self._titles())

    def __len__(self) -> int:
        return len(self._titles())

    def _titles(self) -> dict[str, Promise | str]:
        return _titles_of(self._inclusion, *DEFINITIONS.values())


@cache
def _titles_of(inclusion: Inclusion, *definitions: Definition) -> dict[str, Promise | str]:
    stages = (stage for definition in definitions for stage in definition.stages.values())
    return {stage.key: stage.title for stage in stages if stage.inclusion == inclusion}


SWITCHED_STAGES = StageChoices(Inclusion.SWITCHED)
STAGES_ON_OFFER = StageChoices(Inclusion.ON_OFFER)
