"""The ways back on a plan's page."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, fixed_page, page_by_code, register
from evaluation.cycle.plan.actions.ending import delete_plan, restore_plan
from evaluation.cycle.plan.actions.publishing import unpublish_plan
from evaluation.cycle.plan.actions.single_meetings import leave_year
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.own_steps.actions import delete_own_step, end_own_step, restore_own_step


def _page_of_meeting(plan: Plan) -> str:
    meeting = plan.meetings.filter(adds_to=None).last()
    return reverse("single_meeting", args=[meeting.code]) if meeting else reverse("plan", args=[plan.code])


register(
    Reversal(
        unpublish_plan,
        _("Take back the publication"),
        _("The plan becomes a draft again, and its to-dos go. Tell anyone who has already received it."),
        page=page_by_code("plan"),
    ),
    Reversal(
        leave_year,
        _("Take this meeting out of the year"),
        _("The meeting keeps its results, and stands alone again. The year asks for its own deputies again."),
        page=_page_of_meeting,
    ),
)

register(
    Reversal(
        delete_plan,
        _("Delete draft plan"),
        _("The draft is deleted with its rules, its list and its uploads. Only the audit log keeps a note of it."),
        page=page_by_code("plan"),
        then=fixed_page("list_plans"),
    ),
    Reversal(
        restore_plan,
        _("Restore plan"),
        _("The plan goes on where it was, with everything that was entered. Its to-dos come back."),
        page=page_by_code("plan"),
    ),
)

register(
    Reversal(
        delete_own_step,
        _("Delete step"),
        _("The step leaves the plan, the menu and the to-dos."),
        page=page_by_code("own_step"),
        then=lambda step: reverse("plan", args=[step.plan.code]),
    ),
    Reversal(
        end_own_step,
        _("End step"),
        _("The office is no longer asked for this step. What is recorded on it stays."),
        page=page_by_code("own_step"),
    ),
    Reversal(
        restore_own_step,
        _("Restore step"),
        _("The office is asked again for what is still open."),
        page=page_by_code("own_step"),
    ),
)
