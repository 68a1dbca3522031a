"""Registers the flows, and describes their steps as plain data for `evaluation`, which cannot import viewflow.

A flow is a class in `flows/`. `defines` registers it under the name that plans store in `Plan.process`.
"""

from collections.abc import Callable
from functools import cache, partial
from typing import Any

from django.core.exceptions import ImproperlyConfigured

from evaluation.cycle.archive.hooks import CHECKS_BEFORE_SEALING
from evaluation.cycle.archive.unfinished import Awaited
from evaluation.cycle.plan.hooks import DEFINITIONS
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.processes import DefinedStep, Definition
from evaluation.cycle.plan.stages import DefinedStage
from workflows.graph import nodes_before, nodes_in_order
from workflows.nodes import FlowStep, Launch
from workflows.scope import Scope

FLOWS: dict[str, Any] = {}  # by `Plan.process`


def defines(process: str) -> Callable[[Any], Any]:
    """Return a class decorator that registers a flow under this name, a value of `Plan.process`."""

    def register(definition: Any) -> Any:
        FLOWS[process] = definition
        offers = {step.name: step.offer for step in steps_in(definition) if step.offer}
        DEFINITIONS[process] = Definition(_stages(definition), partial(_defined_steps, definition), offers)
        return definition

    return register


def flow_of(plan: Plan) -> Any:
    return FLOWS[plan.process]


@cache
def steps_in(definition: Any) -> tuple[FlowStep, ...]:
    return tuple(node for node in nodes_in_order(definition) if isinstance(node, FlowStep))


@cache
def outlasting_steps(definition: Any) -> tuple[FlowStep, ...]:
    """Return the flow's steps for which neither the process nor the sealing waits."""
    return tuple(step for step in steps_in(definition) if not step.defined_stage.holds_sealing)


def unrecorded(plan: Plan) -> list[FlowStep]:
    """Return the steps that are done outside the product, and hold up the sealing until their day is recorded."""
    holding = (step for step in steps_in(flow_of(plan)) if step.is_recorded and step.defined_stage.holds_sealing)
    return [step for step in holding if step.stage not in plan.on_paper and step.is_in(Scope(plan))]


@CHECKS_BEFORE_SEALING.register
def _awaited_steps(plan: Plan) -> list[Awaited]:
    return [Awaited(str(step.task_title), step.page, {plan.title: plan.code}) for step in unrecorded(plan)]


def _nodes_with_stage(definition: Any) -> list[FlowStep | Launch]:
    return [node for node in nodes_in_order(definition) if isinstance(node, FlowStep | Launch)]


def _stages(definition: Any) -> dict[str, DefinedStage]:
    """Return the flow's stages by key, each at the place of its first step."""
    stages: dict[str, DefinedStage] = {}
    for node in _nodes_with_stage(definition):
        if (due := node.defined_stage.due) and due.stage not in stages:
            raise ImproperlyConfigured(f"The deadline of {node.stage} counts from {due.stage}, which is not before it.")
        if stages.setdefault(node.stage, node.defined_stage) is not node.defined_stage:
            raise ImproperlyConfigured(f"{definition.__name__} declares the stage {node.stage} twice.")
    return stages


def _defined_steps(definition: Any, rules: Rules) -> list[DefinedStep]:
    included = [node for node in _nodes_with_stage(definition) if isinstance(node, Launch) or node.applies(rules)]
    return [_defined(node, included[:place], rules) for place, node in enumerate(included)]


def _defined(node: FlowStep | Launch, earlier: list[FlowStep | Launch], rules: Rules) -> DefinedStep:
    step = node if isinstance(node, FlowStep) else None
    waits_for: dict[str, list[str]] = {}
    for other in earlier:
        if other.name in nodes_before(node) and not (step and other.name in step.beside):
            waits_for.setdefault(other.stage, []).append(other.name)
    return DefinedStep(
        name=node.name,
        stage=node.stage,
        waits_for=waits_for,
        asks=[kind.name for kind in step.asks] if step else [],
        # Actions are blocked by stage, not by step, so only a stage's first step can block the stage.
        is_strict=bool(step and not step.early and all(other.stage != node.stage for other in earlier)),
        is_listed=step.is_listed(rules) if step else True,
        is_optional=bool(step and step.offer),
        holds_sealing=node.defined_stage.holds_sealing,
    )
