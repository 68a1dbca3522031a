"""Actions on activities and duty records."""

from evaluation.work.duty.actions.activities import cancel_activity, edit_activity, plan_activity, remind_invited
from evaluation.work.duty.actions.attendance import (
    object_to_attendance,
    record_attendance,
    record_sentence,
    resolve_objection,
    sign_in,
    sign_in_at_desk,
)
from evaluation.work.duty.actions.calendar import renew_calendar_address
from evaluation.work.duty.actions.invitations import answer_invitation, decide_leave
from evaluation.work.duty.actions.records import (
    add_record,
    check_record,
    object_to_record,
    refuse_record,
    reject_record,
    set_rules,
    strike_record,
    verify_record,
    withdraw_record,
)
from evaluation.work.duty.actions.taking_back import (
    delete_activity,
    delete_record,
    reopen_activity,
    restore_activity,
    take_back_decision,
    take_back_leave_decision,
    withdraw_work_plan,
)
from evaluation.work.duty.actions.work_plan import publish_work_plan

__all__ = [
    "add_record",
    "answer_invitation",
    "cancel_activity",
    "check_record",
    "decide_leave",
    "delete_activity",
    "delete_record",
    "edit_activity",
    "object_to_attendance",
    "object_to_record",
    "plan_activity",
    "publish_work_plan",
    "record_attendance",
    "record_sentence",
    "refuse_record",
    "reject_record",
    "remind_invited",
    "renew_calendar_address",
    "reopen_activity",
    "resolve_objection",
    "restore_activity",
    "set_rules",
    "sign_in",
    "sign_in_at_desk",
    "strike_record",
    "take_back_decision",
    "take_back_leave_decision",
    "verify_record",
    "withdraw_record",
    "withdraw_work_plan",
]
