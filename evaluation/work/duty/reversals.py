"""The ways back on the pages of an activity, a duty record and the work plan."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, fixed_page, page_by_code, register
from evaluation.work.duty.actions.taking_back import (
    delete_activity,
    delete_record,
    reopen_activity,
    restore_activity,
    take_back_decision,
    take_back_leave_decision,
    withdraw_work_plan,
)
from evaluation.work.duty.models import Record
from evaluation.work.duty.states import RecordState
from evaluation.work.duty.wording import STEPS

ACTIVITY, RECORD = page_by_code("activity"), page_by_code("record")


def _last_decision(record: Record) -> tuple[int, object]:
    decision = record.decisions.last()
    return (decision.pk, STEPS[RecordState(decision.state_after)]) if decision else (0, "")


register(
    Reversal(
        delete_activity,
        _("Delete activity"),
        _("For a duplicate or a trial. Its invitations and attendance marks are deleted too."),
        page=ACTIVITY,
        then=fixed_page("activities"),
    ),
    Reversal(
        restore_activity,
        _("Take back the cancellation"),
        _("The activity is planned again. The deputies' replies still stand."),
        page=ACTIVITY,
    ),
    Reversal(
        reopen_activity,
        _("Mark as not held"),
        _("Its attendance stops counting until you record it again. Meanwhile you can edit, cancel or delete it."),
        page=ACTIVITY,
    ),
    Reversal(
        take_back_leave_decision,
        _("Take back the decision on leave"),
        _("The request for leave waits for a decision again."),
        page=lambda attendance: ACTIVITY(attendance.activity),
        about=lambda attendance: attendance.mandate.distinct_name,
    ),
    Reversal(
        withdraw_work_plan,
        _("Withdraw work plan"),
        _("Only the office sees the plan until you publish it again. Its activities stay."),
        page=lambda plan: reverse("work_plan", args=[plan.year]),
    ),
    Reversal(
        delete_record,
        _("Delete entry"),
        _("For a duplicate, or an entry for the wrong deputy. Its photos are deleted, and its points are taken back."),
        page=RECORD,
        then=fixed_page("records"),
    ),
    Reversal(
        take_back_decision,
        _("Take back the last step"),
        _("The entry returns to where it was before that step. The deputy is told your reason."),
        page=RECORD,
        last=_last_decision,
    ),
)
