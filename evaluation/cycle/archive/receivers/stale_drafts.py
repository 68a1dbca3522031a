"""After an action, a job keeps what has become final, compares the copies with the facts, and drops stale drafts."""

from collections.abc import Sequence
from uuid import uuid4

from django.db import transaction
from django.db.models import Exists, Model, OuterRef, Q

from evaluation.base.core import jobs, todos
from evaluation.base.core.models import Job
from evaluation.base.roster.models import Congress, Mandate, Membership, NameCorrection, RosterImport
from evaluation.cycle.archive.actions.copies import compare_copies
from evaluation.cycle.archive.actions.filing import drop_stale_drafts
from evaluation.cycle.archive.actions.final_copies import keep_final_papers
from evaluation.cycle.archive.actions.storing import drafts
from evaluation.cycle.archive.actions.supplements import RECTIFICATION_JOB
from evaluation.cycle.archive.comparing.editions import edition
from evaluation.cycle.archive.comparing.outdated import COMPARE_JOB, OPEN, comparisons, watched
from evaluation.cycle.archive.models import KeptCopy, Paper
from evaluation.cycle.archive.queries import is_sealed
from evaluation.cycle.archive.transitions import TYPE_SECTIONS
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification.models import PublicMatter
from evaluation.cycle.rectification.queries import unresolved
from evaluation.cycle.result.models import Objection, Result, StepRecord

ITEM_MENDED = frozenset({"rectification.delete_item", "rectification.correct_item"})
OF_EVERY_PLAN = (Congress, Mandate, NameCorrection, RosterImport)  # names and seats


def ask_for_comparison(by: Membership, action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Listens to the log. An action waits for no paper, and costs one query where nothing is kept."""
    if action.startswith("archive.") and action != TYPE_SECTIONS.name:
        return
    deputies = {about.pk: about for about in map(_assessment_of, targets) if about}
    numbers = {about.plan_id for about in deputies.values()}
    numbers |= set(map(_plan_of, targets))
    if any(isinstance(target, OF_EVERY_PLAN) for target in targets):
        plans = Plan.objects.filter(congress=by.congress_id, state__in=OPEN)
    else:
        plans = Plan.objects.filter(pk__in=numbers - {0})
    kept = Exists(KeptCopy.objects.filter(plan=OuterRef("pk"))) | Exists(Paper.objects.filter(plan=OuterRef("pk")))
    rated = Exists(Result.objects.filter(assessment__plan=OuterRef("pk")))  # its papers may have become final
    handed_over = Exists(PublicMatter.objects.filter(plan=OuterRef("pk"), handed_on__isnull=False))
    only = next(iter(deputies)) if len(deputies) == len(targets) == 1 else 0
    for number, congress in plans.filter(kept | rated | handed_over).values_list("pk", "congress"):
        _enqueue(number, congress, only)
    for about in deputies.values() if action in ITEM_MENDED else ():
        _supplement(about)


def _plan_of(target: Model) -> int:
    if isinstance(target, Plan):
        return target.pk
    if isinstance(target, StepRecord):
        return target.step.plan_id
    own = getattr(target, "plan_id", 0) or getattr(target, "in_plan_id", 0)
    return own or getattr(getattr(target, "meeting", None), "plan_id", 0)


def _assessment_of(target: Model) -> Assessment | None:
    row = target.result if isinstance(target, Objection) else target
    about = row if isinstance(row, Assessment) else getattr(row, "assessment", None)
    return about if isinstance(about, Assessment) else None


def _enqueue(plan: int, congress: int, assessment: int) -> None:
    """One that waits will do: its lock keeps it from starting before this action is committed."""
    key = f"compare:{plan}:{assessment}:"
    waiting = comparisons(plan).filter(state=Job.State.WAITING, key__startswith=key)
    with transaction.atomic(savepoint=False):
        if not waiting.select_for_update(skip_locked=True).first():
            facts = {"plan": plan, "assessment": assessment}
            jobs.enqueue(kind=COMPARE_JOB, key=key + uuid4().hex[:12], congress_id=congress, facts=facts)


def compare_papers(plan: Plan, assessment: int = 0) -> None:
    """`assessment`: of the deputies' papers only those about this one.

    A city has too many drafts about deputies to make them after every action; they are made again before sealing.
    """
    just_made = Q(pk__gt=plan.copies_kept.values_list("pk", flat=True).last() or 0, edition=edition())
    keep_final_papers(plan)
    in_reach = Q(assessment=None) | Q(assessment=assessment)
    compare_copies(watched().filter(in_reach if assessment else Q(), plan=plan).exclude(just_made))
    if asked := list(plan.copies_kept.filter(is_sent=True).exclude(outdated_digest="").values_list("pk", flat=True)):
        with transaction.atomic():
            todos.refresh(KeptCopy, asked)  # their meeting may have begun
    drop_stale_drafts(plan, list(drafts().filter(in_reach, plan=plan, edition=edition())))


def _supplement(about: Assessment) -> None:
    """While items are open, the supplement follows the last of them anyway."""
    if is_sealed(about.plan) and about.items.exists() and not unresolved(about).exists():
        key = f"supplement:{about.plan.code}:{about.pk}:{uuid4().hex[:12]}"
        jobs.enqueue(
            kind=RECTIFICATION_JOB, key=key, congress_id=about.plan.congress_id, facts={"assessment": about.pk}
        )
