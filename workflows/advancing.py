"""Refreshes the to-dos and moves the plan's process after each action, inside the action's transaction.

Actions know nothing about to-dos or processes. `core.audit` sends the signal `event_logged`, which `on_event` receives.
"""

from collections import defaultdict
from collections.abc import Sequence
from functools import partial

from django.db.models import Model
from viewflow.workflow import PROCESS

from evaluation.base.core import audit, todos
from evaluation.base.core.undoing.way_back import UNCHANGING
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.seats.changes import SeatChange
from evaluation.cycle.archive.models import Paper
from evaluation.cycle.archive.transitions import FILE_PAPER, SEAL, SUPPLEMENT
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.actions.single_meetings import release_unheard, settle_heard
from evaluation.cycle.plan.models import Assessment, OwnStep, Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Delivery, Participation, PlanState
from evaluation.cycle.rectification.models import PublicMatter
from evaluation.cycle.result.models import Objection, StepRecord
from evaluation.outcomes.figures.returns.heard_below import settle_returned
from workflows.position import follow, start_anew
from workflows.processes import cycle_of

Rounds = dict[int, int | None]  # assessment ID → the ID of its deputy group


def on_event(by: Membership, action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Refresh the to-dos and processes that a logged action may have changed. This receives `event_logged`."""
    for target in targets:
        model = target._meta.model  # noqa: SLF001 - `request.user` is a lazy object of another type
        if todos.has_todos(model) and not isinstance(target, Plan | Assessment):  # these two are refreshed below
            todos.refresh_soon(model, [target.pk])
        if isinstance(target, Congress) and action.startswith("figures."):
            _follow_returns(by, target.pk, target.parent_id)
    for plan, subjects in _subjects(action, targets).items():
        if subjects:
            subjects.update(_unrated(plan) if action.startswith("result.") else {})
            todos.refresh_soon(Assessment, subjects)
        if plan in targets and _needs_new_process(plan):
            start_anew(plan)
            _follow_returns(by, plan.congress_id)
        elif not audit.defer(plan, partial(follow, plan.pk, by)):
            follow(plan.pk, by, set(subjects.values()), check_newcomers=isinstance(targets[0], Plan | Assessment))
        # A review waits for the meeting that rates it again, so update the review too. Skip that for sealing: the
        # meeting is sealed while the review is being sealed, and the review's own event follows.
        if plan.rates_again and plan.copied_from_id and action != SEAL.name:
            _follow_all(plan.copied_from_id, by)
        if plan.part_of_id:
            _follow_year(plan, by, targets[0])


def follow_regained_seats(change: SeatChange, **_kwargs: object) -> None:
    """Update the plans in which a deputy who regained a seat still takes part. This receives `seats_settled`."""
    stayed = Assessment.objects.filter(mandate__in=change.regained, participation=Participation.ACTIVE)
    for plan in Plan.objects.filter(pk__in=stayed.values("plan"), state=PlanState.RUNNING).select_related("congress"):
        _follow_all(plan.pk, system_membership(plan.congress))


def _unrated(plan: Plan) -> Rounds:
    """Return the assessments that are not rated, whose deadlines follow another deputy's result (`result_beside`)."""
    if rules_of(plan).written_on_ballot:
        return {}
    return dict(plan.assessments.filter(delivery=Delivery.WRITTEN).values_list("pk", "group"))


def _needs_new_process(plan: Plan) -> bool:
    """Return whether the plan needs a new process, because it has just been published or restored."""
    return plan.state == PlanState.RUNNING and getattr(cycle_of(plan), "status", None) in {None, PROCESS.CANCELED}


def _subjects(action: str, targets: Sequence[Model]) -> dict[Plan, Rounds]:
    """Return, for each affected plan, the assessments whose to-dos the action may have changed, with their groups."""
    affected: dict[Plan, Rounds] = defaultdict(dict)
    for target in targets:
        match target:
            case Plan() | Meeting() | Paper() if action in {
                *UNCHANGING,
                FILE_PAPER.name,
            }:  # printing, reminding, filing
                continue
            case Plan() if action == SUPPLEMENT.name:  # there is one for each deputy, and it changes no deputy's to-dos
                affected[target] |= {}
            case Plan():
                affected[target] |= dict(target.assessments.values_list("pk", "group")) if target.published_at else {}
            case Meeting():  # `meeting.*` actions, such as editing the agenda, change no deputy's to-dos
                of_meeting = target.deputies.values_list("assessment", "assessment__group")
                affected[target.plan] |= {} if action.startswith("meeting.") else dict(of_meeting)
            case Assessment():
                affected[target.plan][target.pk] = target.group_id
            case StepRecord(step=OwnStep(plan=plan)) | Opinion(in_plan=Plan() as plan) | PublicMatter(plan=plan):
                affected[plan] |= {}  # no deputy's to-dos change
            case Objection():
                affected[target.result.assessment.plan][target.result.assessment_id] = target.result.assessment.group_id
            case _ if isinstance(assessment := getattr(target, "assessment", None), Assessment):
                affected[assessment.plan][assessment.pk] = assessment.group_id
    return affected


def _follow_returns(by: Membership, *congresses: int | None) -> None:
    """Update these congresses' annual plans, so that they stop waiting for deputies evaluated by a lower office."""
    for congress in filter(None, congresses):
        for year in settle_returned(congress):
            _follow_all(year.pk, by)


def _follow_year(joined: Plan, by: Membership, target: Model) -> None:
    """Update the annual plan that `joined` is part of, so that it stops waiting for deputies evaluated there."""
    if year := Plan.objects.filter(pk=joined.part_of_id or 0, state=PlanState.RUNNING).first():
        is_settled = isinstance(target, Meeting) and settle_heard(joined, year)
        if release_unheard(year) or is_settled or target == joined:
            _follow_all(year.pk, by)


def _follow_all(plan_id: int, by: Membership) -> None:
    todos.refresh(Assessment, Assessment.objects.filter(plan=plan_id).values_list("pk", flat=True))
    follow(plan_id, by)
