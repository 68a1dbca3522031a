"""What this layer knows of the definitions in `workflows/flows`, which register themselves when Django starts."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.utils.functional import Promise

from evaluation.cycle.plan.hooks import DEFINITIONS
from evaluation.cycle.plan.own_steps.declaring import with_own_steps
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.stages import DefinedStage

if TYPE_CHECKING:
    from evaluation.cycle.plan.models import Assessment, Plan


@dataclass(frozen=True, slots=True)
class DefinedStep:
    """A step as its definition states it; the columns of `PlanStep`, where they are explained."""

    name: str
    stage: str
    waits_for: dict[str, list[str]]
    asks: list[str]
    is_strict: bool
    is_listed: bool
    is_optional: bool
    holds_sealing: bool


@dataclass(frozen=True, slots=True)
class Offer:
    """The button of an optional step, what follows from pressing it, and where the step is done."""

    label: Promise
    about: Promise
    page: str = ""  # a URL name that takes the plan's code
    each: Callable[[Assessment], tuple[str, str]] | None = None  # or a link for each subject with a result


@dataclass(frozen=True, slots=True, eq=False)
class Definition:
    stages: Mapping[str, DefinedStage]  # by key, in their order
    steps: Callable[[Rules], list[DefinedStep]]  # those of a plan with these rules, in their order
    offers: Mapping[str, Offer]  # by the name of the step


def defined_steps(process: str, rules: Rules) -> list[DefinedStep]:
    return DEFINITIONS[process].steps(rules)


def stages_under(rules: Rules, process: str) -> list[DefinedStage]:
    """Return the stages that a new plan with these rules lists, in their order."""
    listed = {step.stage for step in defined_steps(process, rules) if step.is_listed and not step.is_optional}
    return [stage for key, stage in DEFINITIONS[process].stages.items() if key in listed]


def stages_of(plan: Plan) -> list[DefinedStage]:
    """Return the stages that the plan lists, in their order, with the office's own steps among them.

    Those that the office adds with a button are included, whether or not it has pressed the button.
    """
    listed = {step.stage for step in defined_steps(plan.process, Rules.of(plan.parameters)) if step.is_listed}
    return with_own_steps(plan, [stage for key, stage in DEFINITIONS[plan.process].stages.items() if key in listed])
