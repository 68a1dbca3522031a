"""Which stages of a plan were done on paper, outside the product. Nothing is demanded of such a stage."""

from datetime import date

from django.db.models import Q

from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.processes import stages_under
from evaluation.cycle.plan.stages import known_stages
from evaluation.cycle.plan.states import SEALED, Process, Stage
from evaluation.cycle.plan.steps import is_demanded, steps_of


def stages_on_paper(plan: Plan) -> dict[str, date]:
    """Stage → the day on which it was done. It says nothing about any one report, opinion or acknowledgement."""
    marked = (stage for stage in known_stages(plan.process) if stage in plan.on_paper)
    return {stage: date.fromisoformat(plan.on_paper[stage]) for stage in marked}


def on_paper(stage: str, plan: str = "plan") -> Q:
    """The same for a query; `plan` is the path from its model to the plan."""
    return Q(**{f"{plan}__on_paper__has_key": str(stage)})


def has_reports_on_paper(plan: Plan) -> bool:
    """Whether the reports were settled on paper: reviewed, or handed in where no review is demanded."""
    return (Stage.REVIEW if is_demanded(plan, Stage.REVIEW) else Stage.DRAFTING) in plan.on_paper


def possible_on_paper(rules: Rules, process: str = Process.CYCLE) -> list[str]:
    """The stages that can be marked as done on paper."""
    return [stage.key for stage in stages_under(rules, process) if not stage.has_own_record]


def open_to_record(plan: Plan) -> list[str]:
    """Return the stages whose day can be recorded now. After sealing, only those that did not hold it up are left."""
    possible = possible_on_paper(Rules.of(plan.parameters), plan.process)
    if plan.state not in SEALED:
        return possible
    outlasting = {step.stage for step in steps_of(plan) if not step.holds_sealing}
    return [stage for stage in possible if stage in outlasting]
