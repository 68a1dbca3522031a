"""Stages that were done on paper before the plan was entered, or beside it."""

from collections.abc import Mapping
from datetime import date

from django.db.models import Min
from django.utils.timezone import localdate
from django.utils.translation import gettext as _

from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.recording import event_day_error
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.errors import WrongPaperStages
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.on_paper import possible_on_paper
from evaluation.cycle.plan.queries import rules_of, taking_part
from evaluation.cycle.plan.schemes.rescheduling import FOLLOWS
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.transitions import RECORD_PAPER_STAGES
from evaluation.cycle.plan.validation import comes_before


@action(RECORD_PAPER_STAGES)
def record_paper_stages(
    *, plan: Plan, on_paper: Mapping[str, date], by: Membership, lock_version: int | None = None
) -> Logged[Plan]:
    """These stages, and no others, were done on paper on these days. Leaving one out takes it back.

    `lock_version`: of the plan that the page showed. Raises ChangedMeanwhile, WrongPaperStages.
    """
    if lock_version not in (None, plan.lock_version):
        raise ChangedMeanwhile
    before = plan.on_paper
    plan.on_paper = checked_stages(plan, on_paper)
    if plan.on_paper == before:
        return Logged(plan, None)
    plan.lock_version += 1
    plan.save(update_fields=["on_paper", "lock_version"])
    return Logged(plan, {"before": as_logged(before), "after": as_logged(plan.on_paper)})


def as_logged(on_paper: Mapping[str, str]) -> str:
    return ", ".join(f"{stage} {day}" for stage, day in on_paper.items())


def checked_stages(plan: Plan, days: Mapping[str, date]) -> dict[str, str]:
    """The days as `Plan.on_paper` keeps them. Raises WrongPaperStages."""
    possible = possible_on_paper(rules_of(plan), plan.process)
    if days.keys() - set(possible):
        raise WrongPaperStages([_("Only this plan's stages before archiving can be recorded here.")])
    marked = {stage: days[stage] for stage in possible if stage in days}
    met = Stage.MEETING in marked or taking_part(plan).filter(result__isnull=False).exists()
    held = plan.meetings.filter(state="closed").aggregate(first=Min("starts_at"))["first"]
    errors = []
    for stage, day in marked.items():
        if error := event_day_error(day):
            errors.append(_("%(name)s: %(reason)s") % {"name": stage.label, "reason": error})
        follows = [earlier for earlier in FOLLOWS.get(stage, ()) if comes_before(earlier, stage, possible)]
        if Stage.MEETING in follows and not met:
            errors.append(_("“%(stage)s” follows the meeting, which is not recorded yet.") % {"stage": stage.label})
        is_new = plan.on_paper.get(stage) != day.isoformat()
        if is_new and held and Stage.MEETING in follows and Stage.MEETING not in marked and day < localdate(held):
            errors.append(_too_early(stage, Stage.MEETING))
        errors += [_too_early(stage, earlier) for earlier in follows if marked.get(earlier, day) > day]
    if errors:
        raise WrongPaperStages(errors)
    return {stage.value: day.isoformat() for stage, day in marked.items()}


def _too_early(later: Stage, earlier: Stage) -> str:
    return _("“%(later)s” is dated before “%(earlier)s”.") % {"later": later.label, "earlier": earlier.label}
