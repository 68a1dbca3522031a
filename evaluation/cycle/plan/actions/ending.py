"""End, cancel, restore or delete a plan."""

from functools import partial

from django.db import transaction
from django.db.models import Exists, OuterRef, ProtectedError, Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal
from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.base.core.recording import recordings_of, withdraw_recordings
from evaluation.base.core.transitions import Condition, Facts, Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.core.undoing.taking_back import delete_files, delete_notices
from evaluation.base.core.undoing.way_back import Correction
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.assessments import delete_assessment
from evaluation.cycle.plan.actions.choosing import report_in_year
from evaluation.cycle.plan.actions.common import LONG_REASON
from evaluation.cycle.plan.errors import VoteOpen
from evaluation.cycle.plan.models import SECOND_REPORTS, Assessment, Plan, PlanStep, SchemeText
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.states import Participation, PlanState, Process
from evaluation.cycle.plan.todos import period_of
from evaluation.cycle.plan.transitions import CANCEL, FINISH, planning
from voting.models import Poll
from voting.states import WITH_BALLOTS

# -- Ending a round without a result, and ending a year that was reported upward.


@action(CANCEL)
def cancel_plan(*, plan: Plan, reason: str, by: Membership) -> Logged[Plan]:
    """End a draft or a round under way; everything written so far stays. Raises ReasonMissing, VoteOpen."""
    plan.cancelled_reason = given_reason(reason, longest=LONG_REASON)
    polls = plan.meetings(manager="with_practice").values("poll_code")
    if Poll.objects.filter(code__in=polls, state__in=WITH_BALLOTS).exists():
        raise VoteOpen
    plan.lock_version += 1
    plan.save(update_fields=["cancelled_reason", "lock_version"])
    plan.assessments.update(reports_in=None)
    return Logged(plan)


@action(FINISH)
def finish_plan(*, plan: Plan, by: Membership) -> Logged[Plan]:
    """End the year; the process does it after the report upward."""
    plan.finished_at = timezone.now()
    plan.lock_version += 1
    plan.save(update_fields=["finished_at", "lock_version"])
    return Logged(plan)


# -- A draft is deleted, and a plan that was cancelled by mistake is restored.


class WasPublished(Refusal):
    code = "plan.was_published"
    what = _("The plan was not deleted.")
    why = _("It has been published, or a document about it has been issued.")
    now = _("Cancel the plan with a reason instead.")


class NotRestorable(Refusal):
    code = "plan.not_restorable"
    what = _("The plan was not restored.")
    why = _("It is not cancelled, or it belongs to a meeting that was called off or to a review that is over.")
    now = _("Open the plan or the meeting to see what can be done.")


class SetUpAnew(Refusal):
    code = "plan.set_up_anew"
    what = _("The meeting was not restored.")
    why = _("Another meeting has been set up for this second report since.")
    now = _("Go on with that meeting, or delete it first.")


PUBLISHED = Q(published_at__isnull=False) | Q(Exists(PlanStep.objects.filter(plan=OuterRef("pk"))))


def _with(**lookups: object) -> Q:
    return Q(Exists(Plan.objects.filter(pk=OuterRef("pk"), **lookups)))


DELETE = planning(
    "plan.delete_plan",
    within={PlanState.DRAFT, PlanState.CANCELLED},
    not_now=WasPublished,
    needs=[Condition(~PUBLISHED & ~_with(letters__number__isnull=False), WasPublished)],
    back=Correction("plan.create_plan"),
)
_single = Q(process=Process.MEETING)
_called_off = _single & _with(meetings__adds_to=None, meetings__state="cancelled")
_review_over = _single & Q(copied_from__isnull=False) & ~SECOND_REPORTS & ~_with(copied_from__state=PlanState.RUNNING)
_other_reports = Assessment.objects.filter(repeats__repeated__plan=OuterRef("pk"), participation=Participation.ACTIVE)
_set_up_anew = SECOND_REPORTS & Q(Exists(_other_reports.exclude(plan__state=PlanState.CANCELLED)))
RESTORE = planning(
    "plan.restore_plan",
    within={PlanState.CANCELLED},
    not_now=NotRestorable,
    needs=[Condition(~_called_off & ~_review_over, NotRestorable), Condition(~_set_up_anew, SetUpAnew)],
    back=Correction("plan.cancel_plan"),
)


@action(DELETE)
def delete_plan(*, plan: Plan, by: Membership) -> Logged[None]:
    """Delete a plan that was never published, with its list and its uploads. Raises WasPublished."""
    logged: Facts = {"plan": plan.pk, "title": plan.title, "year": plan.year}
    try:
        erase_plan(plan)
    except ProtectedError:
        raise WasPublished from None
    return Logged(None, logged, plan.congress)


def erase_plan(plan: Plan) -> None:
    """The caller has checked that nothing has left the office. Raises ProtectedError for what later stages hold."""
    plan.copies_kept.all().delete()
    plan.letters.all().delete()
    delete_files(plan.papers.all())
    plan.final_versions.all().delete()
    plan.posters.all().delete()
    plan.amendments.all().delete()
    plan.assessments.update(replaced_by=None)
    for assessment in plan.assessments.all():
        delete_assessment(assessment)
    for scheme in SchemeText.objects.filter(plan=plan).exclude(file=""):
        if not SchemeText.objects.filter(file=scheme.file.name).exclude(pk=scheme.pk).exists():
            transaction.on_commit(partial(scheme.file.delete, save=False))
    plan.copies.exclude(process=Process.MEETING).update(copied_from=None)
    withdraw_recordings(recordings_of(plan))
    delete_notices(plan.congress_id, plan.code)
    Todo.objects.filter(pk__in=todos.todos_in(period_of(plan))).delete()
    Plan.objects.filter(pk=plan.pk).delete()


@action(RESTORE)
def restore_plan(*, plan: Plan, by: Membership) -> Logged[Plan]:
    """It goes on where it was; a draft keeps its approval. Raises ReportsTwice."""
    was_published, reason = Plan.objects.filter(PUBLISHED, pk=plan.pk).exists(), plan.cancelled_reason
    if was_published:
        report_in_year(plan, list(taking_part(plan)))
        plan.state, plan.lock_version = PlanState.RUNNING, plan.lock_version + 1
    else:
        plan.state, plan.lock_version = PlanState.DRAFT, max(plan.lock_version - 1, 0)
    plan.cancelled_reason = ""
    plan.save(update_fields=["state", "lock_version", "cancelled_reason"])
    return Logged(plan, {"cancelled_reason_was": reason[:200]})
