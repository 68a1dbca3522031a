"""Actions on rectification items and on a deputy's list."""

from evaluation.cycle.rectification.actions.alerts import NOT_SOLVED, OVERDUE, confirm_resolved, escalate_item
from evaluation.cycle.rectification.actions.deciding import (
    approve_item,
    decide_problem,
    take_back_approval,
    take_back_decision,
    unlist_item,
)
from evaluation.cycle.rectification.actions.disputes import accept_dispute, take_back_ruling, uphold_item
from evaluation.cycle.rectification.actions.items import (
    confirm_item,
    end_item,
    finish_item,
    hand_in_item,
    plan_item,
    reopen_item,
    report_progress,
    resume_item,
    return_item,
    sign_off_item,
    suggest_item,
)
from evaluation.cycle.rectification.actions.lists import add_item, carry_over_items, close_list, reopen_list
from evaluation.cycle.rectification.actions.mistakes import correct_item, delete_item

__all__ = [
    "NOT_SOLVED",
    "OVERDUE",
    "accept_dispute",
    "add_item",
    "approve_item",
    "carry_over_items",
    "close_list",
    "confirm_item",
    "confirm_resolved",
    "correct_item",
    "decide_problem",
    "delete_item",
    "end_item",
    "escalate_item",
    "finish_item",
    "hand_in_item",
    "plan_item",
    "reopen_item",
    "reopen_list",
    "report_progress",
    "resume_item",
    "return_item",
    "sign_off_item",
    "suggest_item",
    "take_back_approval",
    "take_back_decision",
    "take_back_ruling",
    "unlist_item",
    "uphold_item",
]
