"""Declares an office's own steps as stages, and places them among those of the flow."""

from collections.abc import Iterator, Sequence

from django.db.models import Exists, OuterRef

from evaluation.base.core.pages.per_page import once_per_page
from evaluation.cycle.plan.models import OwnStep, Plan
from evaluation.cycle.plan.stages import After, DefinedStage, MenuLine, Wording, known_stages
from evaluation.cycle.plan.states import Concerns

_WORK = {
    Concerns.OFFICE: "组织开展“{}”。",
    Concerns.GROUPS: "各代表小组开展“{}”。",
    Concerns.DEPUTIES: "{{w.each}}完成“{}”。",
    Concerns.POOR: "对{{w.vote}}结果较差的，开展“{}”。",
}


def has_own_steps() -> Exists:
    """Return an annotation for plans. Under this name it spares `own_steps_of` its query where there are none."""
    return Exists(OwnStep.objects.filter(plan=OuterRef("pk")))


@once_per_page
def own_steps_of(plan: Plan) -> list[OwnStep]:
    return list(plan.own_steps.all()) if getattr(plan, "has_own_steps", True) else []


def counted_deadline(step: OwnStep) -> After | None:
    return After(step.counted_from, step.months, step.days) if step.counted_from else None


def declared(step: OwnStep) -> DefinedStage:
    """Return the step as a flow would declare it: a stage that is done outside the product, and outlasts sealing."""
    outcomes = f"结论分为{'、'.join(step.outcomes)}。" if step.outcomes else ""
    work = _WORK[Concerns(step.concerns)].format(_as_text(step.name)) + _as_text(outcomes)
    return DefinedStage(
        step.key,
        step.name,
        MenuLine(step.name, "own_step", code=step.code),
        Wording(_as_text(step.name), work),
        concerns=Concerns(step.concerns),
        due=counted_deadline(step),
        has_own_record=True,
        holds_sealing=False,
    )


def _as_text(typed: str) -> str:
    """Return the office's words so that a `Wording` takes nothing in them for a placeholder."""
    return typed.replace("{", "{{").replace("}", "}}")


def order_of(plan: Plan, steps: Sequence[OwnStep]) -> list[str]:
    """Return the keys of all known stages and of these steps, in their order.

    Stages that the plan lacks are among them, so a step keeps its place when the stage before it is switched off.
    """

    def with_followers(key: str) -> Iterator[str]:
        yield key
        for step in steps:
            if step.after == key:
                yield from with_followers(step.key)

    return [key for stage in known_stages(plan.process) for key in with_followers(stage)]


def with_own_steps(
    plan: Plan, stages: Sequence[DefinedStage], steps: Sequence[OwnStep] | None = None
) -> list[DefinedStage]:
    """Return these stages of the flow with the plan's own steps among them. Pass `steps` if they are read already."""
    steps = own_steps_of(plan) if steps is None else steps
    by_key = {stage.key: stage for stage in (*stages, *map(declared, steps))}
    return [by_key[key] for key in order_of(plan, steps) if key in by_key]
