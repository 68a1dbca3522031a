"""Actions on annual appraisals."""

from evaluation.outcomes.appraisal.actions.appraising import (
    ask_to_finalise,
    begin_appraisal,
    check_complete,
    check_finalising,
    edit_scheme,
    finalise_appraisal,
    reopen_appraisal,
    work_out_anew,
)
from evaluation.outcomes.appraisal.actions.checking import (
    ask_to_check,
    decide_cases,
    end_check,
    object_to_appraisal,
    reply_to_objection,
    set_exemption,
    withdraw_check,
)
from evaluation.outcomes.appraisal.actions.spreadsheets import (
    mandates_in,
    outcomes_in,
    take_earlier_years,
    take_ratings,
)
from evaluation.outcomes.appraisal.actions.taking_back import (
    call_off_check,
    delete_appraisal,
    take_back_reply,
    withdraw_objection,
)
from evaluation.outcomes.appraisal.actions.term_change import ask_for_files, end_old_accounts, store_duty_files

__all__ = [
    "ask_for_files",
    "ask_to_check",
    "ask_to_finalise",
    "begin_appraisal",
    "call_off_check",
    "check_complete",
    "check_finalising",
    "decide_cases",
    "delete_appraisal",
    "edit_scheme",
    "end_check",
    "end_old_accounts",
    "finalise_appraisal",
    "mandates_in",
    "object_to_appraisal",
    "outcomes_in",
    "reopen_appraisal",
    "reply_to_objection",
    "set_exemption",
    "store_duty_files",
    "take_back_reply",
    "take_earlier_years",
    "take_ratings",
    "withdraw_check",
    "withdraw_objection",
    "work_out_anew",
]
