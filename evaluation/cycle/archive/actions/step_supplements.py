"""Seals a supplement for an office's own step that is finished after its year was sealed."""

from collections.abc import Sequence
from uuid import uuid4

from django.db.models import Model

from evaluation.base.core import jobs
from evaluation.base.core.building import Write
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.archive.actions.copies import compare_copies
from evaluation.cycle.archive.actions.filing import file_drafts, to_be_filed
from evaluation.cycle.archive.actions.supplements import prepare_supplement
from evaluation.cycle.archive.bundles.attachments import of_own_step
from evaluation.cycle.archive.bundles.of_record import place_for, place_of
from evaluation.cycle.archive.catalogue import of_plan
from evaluation.cycle.archive.comparing.outdated import watched
from evaluation.cycle.archive.filing.register import pending_papers
from evaluation.cycle.archive.filing.watch import Watch
from evaluation.cycle.archive.queries import current_bundle, is_sealed
from evaluation.cycle.plan.models import OwnStep
from evaluation.cycle.plan.own_steps.transitions import END
from evaluation.cycle.result.models import StepRecord
from evaluation.cycle.result.own_steps.parts import open_parts
from evaluation.cycle.result.own_steps.transitions import RECORD_STEP

STEP_JOB = "archive.supplement_own_step"


def ask_for_step_supplement(action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Enqueue the job once nothing of a sealed year's step is open any more. This receives `event_logged`."""
    if action not in {RECORD_STEP.name, END.name}:
        return
    for step in {target.step if isinstance(target, StepRecord) else target for target in targets}:
        if isinstance(step, OwnStep) and is_sealed(step.plan) and not open_parts(step):
            key = f"step-supplement:{step.code}:{uuid4().hex[:12]}"
            jobs.enqueue(kind=STEP_JOB, key=key, congress_id=step.plan.congress_id, facts={"step": step.pk})


def supplement_own_step(step: OwnStep, watch: Watch) -> Write | None:
    """File the step's table as it stands. Prepare the supplement of what no bundle holds yet, with the step's files."""
    plan = step.plan
    wanted = [entry for entry in of_plan(plan) if entry.key == step.paper_key]
    compare_copies(watched().filter(plan=plan, key=step.paper_key))
    file_drafts(plan, to_be_filed(plan, wanted), system_membership(plan.congress), beside_finals=True)
    places = {place_for(entry) for entry in wanted}
    papers, attached = [paper for paper in pending_papers(plan) if place_of(paper) in places], of_own_step(step)
    if current_bundle(plan) and (papers or attached):
        return prepare_supplement(plan, watch, f"{step.name}环节材料", papers, attached)
    return None
