"""How far each stage of a plan has come, as one reader's menu shows it. One query reads the flow's stages.

Another reads the office's own steps, if the plan has any.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cache
from typing import Any

from django.db.models import Exists, OuterRef, Prefetch, Q, QuerySet, Subquery, prefetch_related_objects
from django.utils.translation import gettext as _

from evaluation.base.core.models import Todo
from evaluation.base.core.todos import owed
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.queries import without_result
from evaluation.cycle.plan.models import OwnStep, Plan
from evaluation.cycle.plan.own_steps.declaring import order_of
from evaluation.cycle.plan.queries import OVERSEEING
from evaluation.cycle.plan.states import Concerns
from evaluation.cycle.plan.steps import is_demanded
from evaluation.cycle.result.follow_up.queries import TOLD
from evaluation.cycle.result.models import Result, StepRecord
from evaluation.cycle.result.own_steps.todos import RECORD
from evaluation.cycle.result.queries import RECEIVING
from workflows.overview.inbox import asked_for
from workflows.overview.year import Year, dated_steps, of_the_stage


@dataclass(frozen=True, slots=True)
class StageProgress:
    """The progress of one stage.

    - `state` is "next", "now", "late" or "done".
    - `day` is the day on which it was done, or else the next day on which something of it is due.
    - `left` counts the deputies or other subjects for whom something is still to do.
    - `open_measures` counts the measures that are being carried out, once no problem waits for one.
    - `note` says how it ended, where “done” would mislead, or that the plan does not ask for it.
    """

    state: str
    day: date | None
    left: int = 0
    note: str = ""
    open_measures: int = 0

    @classmethod
    def of_several(cls, stages: Sequence[StageProgress]) -> StageProgress:
        """Return the progress of stages that share a line. It is done only when all of them are."""
        unfinished = [stage for stage in stages if stage.state != "done"]
        if not unfinished:
            return max(stages, key=lambda stage: stage.day or date.min)
        states = {stage.state for stage in stages}
        state = "late" if "late" in states else "next" if states == {"next"} else "now"
        first_day = min((stage.day for stage in unfinished if stage.day), default=None)
        left, open_measures = sum(stage.left for stage in unfinished), sum(stage.open_measures for stage in unfinished)
        notes = {stage.note for stage in unfinished}
        return cls(state, first_day, left, notes.pop() if len(notes) == 1 else "", open_measures)


def progress_of(plan: Plan, reader: Membership) -> dict[str, StageProgress]:
    """Return the progress of each stage that the plan lists, by its key.

    Whoever oversees the plan sees everybody's counts and delays. A deputy or a group leader sees only their own.
    """
    steps = dated_steps(plan.process)
    if reader.role not in OVERSEEING:
        own = of_the_stage(owed().filter(asked_for(reader)))
        steps = steps.annotate(own_due=Subquery(own.order_by("due_on").values("due_on")[:1]))
    prefetch_related_objects([plan], Prefetch("steps", steps))
    taken: list[Any] = [step for step in plan.steps.all() if step.is_taken]
    year = Year(plan, reader, {step.stage for step in taken if step.has_todos})
    year.steps = taken  # the page may have read them before, without their days
    first_steps = {step.stage: step for step in reversed(taken)}
    seen = _of_everybody if reader.role in OVERSEEING else _of_the_reader
    progress = {stage: seen(year, first_steps[stage]) for stage in year.listed if stage in first_steps}
    return progress | _of_own_steps(year, progress)


def _of_own_steps(year: Year, shipped: Mapping[str, StageProgress]) -> dict[str, StageProgress]:
    """Return the progress of the office's own steps. One for poor results is only for readers of results."""
    plan, reader = year.plan, year.reader
    if not getattr(plan, "has_own_steps", True):
        return {}
    prefetch_related_objects([plan], Prefetch("own_steps", _own_steps_with_days().all()))
    steps: dict[str, Any] = {step.key: step for step in plan.own_steps.all()}
    reads_results = year.inside and reader.role in RECEIVING
    progress, earlier = {}, "done"
    for key in order_of(plan, list(steps.values())):
        if key in shipped:
            earlier = shipped[key].state
        elif key in steps and (reads_results or steps[key].concerns != Concerns.POOR):
            own = _of_own_step(steps[key], earlier, year.today)
            progress[key] = replace(own, state="now", day=None) if own.state == "late" and not reads_results else own
    return progress


@cache  # the query, never its answer: it is slow to build
def _own_steps_with_days() -> QuerySet[OwnStep]:
    asked = Todo.objects.filter(kind=RECORD.name, subject_type="plan.ownstep", subject_id=OuterRef("pk"))
    unheard = without_result().filter(plan=OuterRef("plan"))
    untold = Result.objects.filter(~TOLD, assessment__plan=OuterRef("plan"))
    return OwnStep.objects.annotate(
        is_asked=Exists(asked),
        first_due=Subquery(asked.values("due_on")[:1]),
        done_on=Subquery(StepRecord.objects.filter(step=OuterRef("pk")).order_by("-day").values("day")[:1]),
        may_concern_more=Q(concerns=Concerns.POOR) & (Q(Exists(unheard)) | Q(Exists(untold))),
    )


def _of_own_step(step: Any, earlier: str, today: date) -> StageProgress:
    """Return the progress of one step. `earlier` is the state of the flow's stage before it."""
    if step.ended_on:
        return StageProgress("done", step.ended_on, note=_("Step ended"))
    if step.is_asked and step.first_due and step.first_due < today:
        return StageProgress("late", step.first_due)
    if step.is_asked or step.may_concern_more:
        has_begun = step.done_on or (step.is_asked and earlier != "next")
        return StageProgress("now" if has_begun else "next", step.first_due or step.due_on)
    if step.done_on:
        return StageProgress("done", step.done_on)
    if step.concerns == Concerns.POOR:
        return StageProgress("done", None, note=_("Concerns nobody"))
    return StageProgress("next", step.due_on)


def _of_everybody(year: Year, step: Any) -> StageProgress:
    """Return the progress of the stage that begins with this step."""
    state = year.state_of(step.stage)
    if step.open_items and not step.lacks_measures:
        return StageProgress("late" if state == "late" else "now", None, open_measures=step.open_items)
    if state == "done":
        return StageProgress(state, year.done_on(step.stage), note=year.note_on(step.stage))
    if state == "next" and not is_demanded(year.plan, step.stage):
        return StageProgress(state, None, note=_("If needed"))
    return StageProgress(state, step.first_due or step.due_on, step.subjects_left)


def _of_the_reader(year: Year, step: Any) -> StageProgress:
    if step.own_due:
        return StageProgress("late" if step.own_due < year.today else "now", step.own_due)
    whole = replace(_of_everybody(year, step), left=0, note="", open_measures=0)
    return replace(whole, state="now", day=None) if whole.state in {"now", "late"} else whole
