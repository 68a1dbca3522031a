"""Which steps a plan has and what each waits for: the rows that its process definition wrote, and questions to them."""

from collections import defaultdict
from collections.abc import Collection
from dataclasses import asdict
from datetime import date

from django.db.models import Case, DateField, Exists, F, OuterRef, Q, When
from django.db.models.functions import Coalesce

from documents.errors import Refusal
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.transitions import Condition
from evaluation.cycle.plan.errors import NoSuchStep, NotItsTurn
from evaluation.cycle.plan.hooks import DEFINITIONS
from evaluation.cycle.plan.models import Assessment, Plan, PlanStep, StepHold
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.processes import defined_steps
from evaluation.cycle.plan.stages import Inclusion, inclusion_in, known_stages
from evaluation.cycle.plan.states import SEALED

EVERYBODY = 0  # the round of a plan whose groups hold none of their own


def _defined(plan: Plan) -> list[PlanStep]:
    steps = defined_steps(plan.process, Rules.of(plan.parameters))
    if plan.state in SEALED:  # a step that the flow gained later would raise a to-do in every old year
        steps = [step for step in steps if step.holds_sealing or plan.steps.filter(name=step.name).exists()]
    return [
        PlanStep(plan=plan, order=order, is_taken=not step.is_optional, **asdict(step))
        for order, step in enumerate(steps, 1)
    ]


def has_other_steps(plan: Plan) -> bool:
    """Whether the definition gives the plan's rules other steps than those that were written."""
    stored, defined = (
        [
            (step.name, step.stage, step.waits_for, step.asks, step.is_strict, step.is_listed, step.holds_sealing)
            for step in steps
        ]
        for steps in (plan.steps.all(), _defined(plan))
    )
    return stored != defined


def write_steps(plan: Plan) -> bool:
    """Write what the definition says of the plan's rules now; return whether the plan has other steps than before.

    Optional steps that the office has taken stay taken.
    """
    stored, steps = PlanStep.objects.filter(plan=plan), _defined(plan)
    before = dict(stored.values_list("name", "is_taken"))
    stored.exclude(name__in=[step.name for step in steps]).delete()
    for step in steps:
        step.is_taken = step.is_taken or before.get(step.name, False)
    PlanStep.objects.bulk_create(
        steps,
        update_conflicts=True,
        unique_fields=["plan", "name"],
        update_fields=[
            "order",
            "stage",
            "waits_for",
            "asks",
            "is_strict",
            "is_listed",
            "is_optional",
            "is_taken",
            "holds_sealing",
        ],
    )
    return before != {step.name: step.is_taken for step in steps}


@once_per_page
def all_steps(plan: Plan) -> list[PlanStep]:
    """With the optional ones that were not taken. A draft has those that publishing would write."""
    return list(plan.steps.all()) or _defined(plan)


def steps_of(plan: Plan) -> list[PlanStep]:
    return [step for step in all_steps(plan) if step.is_taken]


def has_step(plan: Plan, stage: str) -> bool:
    return any(step.stage == stage for step in steps_of(plan))


def is_optional(plan: Plan, stage: str) -> bool:
    """Whether the stage is there only when the office asks for it."""
    return any(step.stage == stage and step.is_optional for step in all_steps(plan))


def is_demanded(plan: Plan, stage: str) -> bool:
    """Whether anybody is asked for a stage that the plan has. Its flow may leave that to the plan's rules."""
    return inclusion_in(plan, stage) != Inclusion.ON_OFFER or Rules.of(plan.parameters).demands(stage)


def asks_for(plan: Plan, kind: str) -> bool:
    """Whether a step of the plan asks people for this kind of to-do."""
    return any(kind in step.asks for step in steps_of(plan))


def listed_stages(plan: Plan) -> list[str]:
    """The stages that the line of the year names, in the order of the steps."""
    return list(dict.fromkeys(step.stage for step in steps_of(plan) if step.is_listed))


def done_on(only: str = "") -> Case:
    """Return an annotation for `PlanStep`: the last day on which its stage was worked on in the product, or NULL.

    `only` names the process of the plans, if they share one: the other flows then cost no subqueries.
    """
    processes = defaultdict(list)  # flows that share a declaration share one subquery
    for process in [only] if only else DEFINITIONS:
        for stage in DEFINITIONS[process].stages.values():
            if stage.done_on:
                processes[stage.key, stage.done_on].append(process)
    days = (When(stage=key, plan__process__in=names, then=day()) for (key, day), names in processes.items())
    return Case(*days, output_field=DateField())


def day_done(plan: Plan, stage: str) -> date | None:
    """Return the day on which the stage was done on paper, or else last worked on in the product."""
    if stage in plan.on_paper:
        return date.fromisoformat(plan.on_paper[stage])
    if (day := known_stages(plan.process)[stage].done_on) is None:
        return None
    return plan.steps.filter(stage=stage).annotate(day=day()).values_list("day", flat=True).first()


def held_stages(plans: Collection[Plan]) -> set[tuple[int, str, int]]:
    """(plan, stage, round) for each stage that may not begin yet. No query unless a plan has a strict step."""
    strict = [plan for plan in plans if any(step.is_strict for step in steps_of(plan))]
    holds = StepHold.objects.filter(step__plan__in=strict, step__is_taken=True, step__is_strict=True)
    return set(holds.values_list("step__plan", "step__stage", "round"))


def is_held(about: Assessment, stage: str, held: Collection[tuple[int, str, int]] | None = None) -> bool:
    """Whether the stage may not begin yet for this subject. `held`: `held_stages`, if they are known."""
    held = held_stages([about.plan]) if held is None else held
    return any((about.plan_id, stage, number) in held for number in (EVERYBODY, about.group_id))


# For `needs=`. `plan` and `group` are the paths from the transition's model; a plan's own path is "pk".


def with_step(stage: str, plan: str = "plan") -> Q:
    return Q(**{f"{plan}__in": PlanStep.objects.filter(stage=stage, is_taken=True).values("plan")})


def waits_for(stage: str, earlier: str) -> Q:
    """The plans in which one stage comes after another."""
    steps = PlanStep.objects.filter(stage=stage, is_taken=True, waits_for__has_key=str(earlier))
    return Q(plan__in=steps.values("plan"))


def in_plan(stage: str, plan: str = "plan", refusal: type[Refusal] = NoSuchStep) -> Condition:
    """The plan has a step of this stage."""
    return Condition(with_step(stage, plan), refusal)


def in_turn(stage: str, plan: str = "plan", group: str | None = "group") -> Condition:
    """The stage waits for no earlier step in the row's round; in no round at all for a row without a group."""
    holds = StepHold.objects.filter(step__plan=OuterRef(plan), step__stage=stage, step__is_taken=True)
    holds = holds.filter(step__is_strict=True)  # an upgrade may have made it early
    if group:
        holds = holds.filter(Q(round=EVERYBODY) | Q(round=Coalesce(OuterRef(group), F("round"))))
    return Condition(Q(~Exists(holds)), NotItsTurn)


def at_step(stage: str, assessment: str = "assessment__", refusal: type[Refusal] = NoSuchStep) -> list[Condition]:
    """Both, for a row about one subject."""
    return [in_plan(stage, f"{assessment}plan", refusal), in_turn(stage, f"{assessment}plan", f"{assessment}group")]
