"""Permissions and state transitions for rectification items and lists."""

from functools import partial

from django.db.models import Q

from evaluation.cases.transitions import OfCase
from evaluation.core.transitions import NOBODY, Condition, Transition
from evaluation.plan import relations
from evaluation.plan.queries import assessments
from evaluation.plan.transitions import YEAR, in_open_year
from evaluation.rectification.errors import NotNow
from evaluation.rectification.queries import items
from evaluation.rectification.states import WITH_THE_DEPUTY, ItemState
from evaluation.roster.models import Membership
from evaluation.roster.states import Role

OPEN, UNDER_WAY, HANDED_IN, RETURNED, CLOSED, CARRIED_OVER = ItemState


def raiser(by: Membership) -> Q:
    """Who may add an item: the deputy, the reviewer or the office."""
    return relations.writer(by) | relations.reviewer(by)


def sitting_deputy(by: Membership) -> Q:
    """Who may write a suggestion: the deputy, until the mandate ends."""
    return relations.deputy(by) & Q(mandate__ended_on=None) if by.role == Role.DEPUTY else NOBODY


of_item = partial(OfCase, rows=items, not_now=NotNow, needs=YEAR, locks=["assessment__plan"])
working = partial(of_item, who=relations.of(relations.writer))
signing = partial(of_item, who=relations.of(relations.reviewer), never=relations.of(relations.interested))
listing = partial(Transition, rows=assessments, needs=in_open_year(""), locks=["plan"])

PLAN = working("rectification.plan_item", within=set(WITH_THE_DEPUTY))  # the action moves OPEN to UNDER_WAY
SUGGEST = working(
    "rectification.suggest_item",
    within=set(WITH_THE_DEPUTY),
    who=relations.of(sitting_deputy),
    needs=[*YEAR, Condition(Q(taken_up_as=None), NotNow)],
)
REPORT = working("rectification.report_progress", within={UNDER_WAY, RETURNED})
HAND_IN = working("rectification.hand_in_item", within={UNDER_WAY, RETURNED}, to=HANDED_IN)
ESCALATE = working(
    "rectification.escalate_item",
    within=set(WITH_THE_DEPUTY),
    who=relations.of(relations.system),
    needs=[*YEAR, Condition(Q(escalated_at=None), NotNow)],
)

RETURN = signing("rectification.return_item", within={HANDED_IN}, to=RETURNED)
SIGN_OFF = signing("rectification.sign_off_item", within={HANDED_IN}, to=CLOSED)
REOPEN = signing("rectification.reopen_item", within={CLOSED}, to=UNDER_WAY)  # after a mistake or new facts
# also allowed after the item's year has ended
CARRY_OVER = signing(
    "rectification.carry_over_item", within={OPEN, UNDER_WAY, HANDED_IN, RETURNED}, to=CARRIED_OVER, needs=[], locks=[]
)

ADD = listing("rectification.add_item", who=raiser)
CLOSE_LIST = listing("rectification.close_list", who=relations.reviewer, never=relations.interested)
REOPEN_LIST = listing("rectification.reopen_list", who=relations.reviewer, never=relations.interested)
