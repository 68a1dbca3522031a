from evaluation.cycle.plan.actions.add_assessment import add_assessment
from evaluation.cycle.plan.actions.add_step import add_step, drop_step
from evaluation.cycle.plan.actions.choose_deputies import choose_deputies
from evaluation.cycle.plan.actions.choose_subjects import choose_subjects
from evaluation.cycle.plan.actions.create_plan import copy_plan, create_plan
from evaluation.cycle.plan.actions.edit_plan import amend_plan, edit_plan
from evaluation.cycle.plan.actions.end_plan import cancel_plan, finish_plan
from evaluation.cycle.plan.actions.hand_over import hand_over
from evaluation.cycle.plan.actions.join_year import join_year, leave_year
from evaluation.cycle.plan.actions.leave_round import (
    defer_assessment,
    rejoin_round,
    replace_assessment,
    withdraw_assessment,
)
from evaluation.cycle.plan.actions.meeting_plan import create_meeting_plan, revise_meeting_plan
from evaluation.cycle.plan.actions.name_reviewer import name_reviewer
from evaluation.cycle.plan.actions.publish_plan import publish_plan, send_plan_down
from evaluation.cycle.plan.actions.read_plan import confirm_scheme, read_plan
from evaluation.cycle.plan.actions.record_approval import record_approval
from evaluation.cycle.plan.actions.record_paper_stages import record_paper_stages
from evaluation.cycle.plan.actions.remove_assessment import remove_assessment
from evaluation.cycle.plan.actions.set_delivery import set_delivery
from evaluation.cycle.plan.actions.tie_names import tie_names, untie_name
from evaluation.cycle.plan.actions.unpublish_plan import unpublish_plan

__all__ = [
    "add_assessment",
    "add_step",
    "amend_plan",
    "cancel_plan",
    "choose_deputies",
    "choose_subjects",
    "confirm_scheme",
    "copy_plan",
    "create_meeting_plan",
    "create_plan",
    "defer_assessment",
    "drop_step",
    "edit_plan",
    "finish_plan",
    "hand_over",
    "join_year",
    "leave_year",
    "name_reviewer",
    "publish_plan",
    "read_plan",
    "record_approval",
    "record_paper_stages",
    "rejoin_round",
    "remove_assessment",
    "replace_assessment",
    "revise_meeting_plan",
    "send_plan_down",
    "set_delivery",
    "tie_names",
    "unpublish_plan",
    "untie_name",
    "withdraw_assessment",
]
