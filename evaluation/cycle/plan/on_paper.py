"""Which stages of a plan were done on paper, outside the product. Nothing is demanded of such a stage."""

from datetime import date

from django.db.models import Q

from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.states import Process, Stage
from evaluation.cycle.plan.steps import is_demanded
from evaluation.cycle.plan.validation import stages_of

# by recording the choice or the report upward, each with its day, and by sealing
ENTERED_ELSEWHERE = (Stage.COMMENDATION, Stage.ARCHIVE, Stage.REPORTING)


def stages_on_paper(plan: Plan) -> dict[str, date]:
    """Stage → the day on which it was done. It says nothing about any one report, opinion or acknowledgement."""
    return {stage.value: date.fromisoformat(plan.on_paper[stage]) for stage in Stage if stage in plan.on_paper}


def on_paper(stage: str, plan: str = "plan") -> Q:
    """The same for a query; `plan` is the path from its model to the plan."""
    return Q(**{f"{plan}__on_paper__has_key": str(stage)})


def has_reports_on_paper(plan: Plan) -> bool:
    """Whether the reports were settled on paper: reviewed, or handed in where no review is demanded."""
    return (Stage.REVIEW if is_demanded(plan, Stage.REVIEW) else Stage.DRAFTING) in plan.on_paper


def possible_on_paper(rules: Rules, process: str = Process.CYCLE) -> list[Stage]:
    """The stages that can be marked as done on paper."""
    return [stage for stage in stages_of(rules, process) if stage not in ENTERED_ELSEWHERE]
