"""Actions on suggestions by deputies, the office and handling units."""

from evaluation.work.suggestion.actions.departments import (
    answer,
    ask_for_time,
    give_back,
    give_opinion,
    receive,
    record_contact,
)
from evaluation.work.suggestion.actions.importing import import_list
from evaluation.work.suggestion.actions.marks import confine, merge, name_key, publish
from evaluation.work.suggestion.actions.motions import advise, conclude, decide, register, take_name_off
from evaluation.work.suggestion.actions.office import (
    accept,
    close_rating,
    explain,
    extend,
    hand_over,
    handle_again,
    return_to_change,
    take_back,
    treat_as_letter,
)
from evaluation.work.suggestion.actions.paper import record_paper, record_revised_paper
from evaluation.work.suggestion.actions.promises import keep_promise, move_promise, postpone, refuse_postponement
from evaluation.work.suggestion.actions.raisers import (
    edit,
    rate,
    reopen,
    sign,
    sign_as_delegation,
    submit,
    withdraw,
    write,
)
from evaluation.work.suggestion.actions.rules import set_rules
from evaluation.work.suggestion.actions.taking_back import delete_suggestion, take_back_step

__all__ = [
    "accept",
    "advise",
    "answer",
    "ask_for_time",
    "close_rating",
    "conclude",
    "confine",
    "decide",
    "delete_suggestion",
    "edit",
    "explain",
    "extend",
    "give_back",
    "give_opinion",
    "hand_over",
    "handle_again",
    "import_list",
    "keep_promise",
    "merge",
    "move_promise",
    "name_key",
    "postpone",
    "publish",
    "rate",
    "receive",
    "record_contact",
    "record_paper",
    "record_revised_paper",
    "refuse_postponement",
    "register",
    "reopen",
    "return_to_change",
    "set_rules",
    "sign",
    "sign_as_delegation",
    "submit",
    "take_back",
    "take_back_step",
    "take_name_off",
    "treat_as_letter",
    "withdraw",
    "write",
]
