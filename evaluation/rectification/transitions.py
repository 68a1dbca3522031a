"""Permissions and state transitions for rectification items and lists.

Rectification outlives its year: what is open stays workable after sealing, and what was closed by then stays closed.
"""

from dataclasses import replace
from functools import partial

from django.db.models import Q

from evaluation.cases.transitions import OfCase
from evaluation.core.transitions import NOBODY, Condition, Transition
from evaluation.plan import relations
from evaluation.plan.errors import NotTakingPart, NotUnderWay
from evaluation.plan.queries import assessments
from evaluation.plan.recording import for_deputy, for_reviewer
from evaluation.plan.states import Participation, PlanState, Stage
from evaluation.plan.steps import at_step, in_turn
from evaluation.rectification.errors import (
    ClosedAtSealing,
    NotNow,
    NotRectified,
    PartOfAnotherRecord,
    RaisedByVoter,
    SealedAsClosed,
)
from evaluation.rectification.models import ListClosing
from evaluation.rectification.queries import FOLLOWED, items, lists_visible_to, visible_to
from evaluation.rectification.signers import OFFICE, signers_of
from evaluation.rectification.states import WITH_THE_DEPUTY, ItemState
from evaluation.roster.models import Membership
from evaluation.roster.seats import not_ended
from evaluation.roster.states import Role

OPEN, UNDER_WAY, HANDED_IN, RETURNED, CLOSED, CARRIED_OVER, ENDED = ItemState
UNRESOLVED = {OPEN, UNDER_WAY, HANDED_IN, RETURNED}

# an item is also followed if its deputy was deferred or left, as it may have come from an earlier year
YEAR = [Condition(Q(assessment__plan__state__in=FOLLOWED), NotUnderWay)]
LIST_YEAR = [
    Condition(Q(plan__state__in=FOLLOWED), NotUnderWay),
    Condition(Q(participation=Participation.ACTIVE), NotTakingPart),
]
item_not_sealed = Condition(Q(assessment__plan__state=PlanState.RUNNING) | Q(after_sealing=True), ClosedAtSealing)
closed_after_sealing = ListClosing.objects.filter(reopened_at=None, after_sealing=True).values("assessment")
list_not_sealed = Condition(Q(plan__state=PlanState.RUNNING) | Q(pk__in=closed_after_sealing), ClosedAtSealing)


def raiser(by: Membership) -> Q:
    """Who may add an item: the deputy, the reviewer or the office."""
    return relations.writer(by) | relations.reviewer(by)


def sitting_deputy(by: Membership) -> Q:
    """Who may write a suggestion: the deputy, until the mandate ends."""
    return relations.deputy(by) & not_ended(mandate="mandate") if by.role == Role.DEPUTY else NOBODY


for_writer = for_deputy(visible_to)
for_signer = replace(for_reviewer(visible_to), owners=signers_of)
for_closer = replace(for_reviewer(lists_visible_to, of_assessment=True), owners=signers_of)
entered_late = replace(for_reviewer(visible_to, of_assessment=True), owners=lambda _row: [OFFICE])

of_item = partial(OfCase, rows=items, not_now=NotNow, needs=YEAR, locks=["assessment__plan"])
working = partial(of_item, who=relations.of(relations.writer), recorded=for_writer)
signing = partial(of_item, who=relations.of(relations.reviewer), never=relations.of(relations.interested))
listing = partial(Transition, rows=assessments, needs=LIST_YEAR, locks=["plan"])

PLAN = working("rectification.plan_item", within=set(WITH_THE_DEPUTY))  # the action moves OPEN to UNDER_WAY
SUGGEST = working(
    "rectification.suggest_item",
    within=set(WITH_THE_DEPUTY),
    who=relations.of(sitting_deputy),
    needs=[*YEAR, Condition(Q(taken_up_as=None, assessment__mandate__isnull=False), NotNow)],
)
REPORT = working("rectification.report_progress", within={UNDER_WAY, RETURNED})
HAND_IN = working("rectification.hand_in_item", within={UNDER_WAY, RETURNED}, to=HANDED_IN)
ESCALATE = working(
    "rectification.escalate_item",
    within=set(WITH_THE_DEPUTY),
    who=relations.of(relations.system),
    needs=[*YEAR, Condition(Q(escalated_at=None), NotNow)],
    recorded=None,
)

RETURN = signing("rectification.return_item", within={HANDED_IN}, to=RETURNED, recorded=for_signer)
SIGN_OFF = signing("rectification.sign_off_item", within={HANDED_IN}, to=CLOSED, recorded=for_signer)
END = signing("rectification.end_item", within=UNRESOLVED, to=ENDED, who=relations.of(relations.office))
# after a mistake or new facts
REOPEN = signing(
    "rectification.reopen_item", within={CLOSED}, to=UNDER_WAY, needs=[*YEAR, item_not_sealed], recorded=for_signer
)
RESUME = signing("rectification.resume_item", within={ENDED}, to=OPEN, needs=[*YEAR, item_not_sealed])
# also from a year that was cancelled
CARRY_OVER = signing("rectification.carry_over_item", within=UNRESOLVED, to=CARRIED_OVER, needs=[], locks=[])
SETTLING = frozenset({SIGN_OFF.name, END.name, CARRY_OVER.name})  # the events after which an item is no longer open

# typing mistakes: these add no step to the item's history
still_open = Condition(item_not_sealed.holds | Q(state__in=UNRESOLVED), SealedAsClosed)
stands_alone = [
    Condition(Q(opinion=None), RaisedByVoter),
    Condition(Q(came_from=None, taken_up_as=None) & ~Q(state=CARRIED_OVER), PartOfAnotherRecord),
]
correcting = partial(
    Transition,
    rows=items,
    who=relations.of(relations.office),
    never=relations.of(relations.interested),
    locks=["assessment__plan"],
)
CORRECT = correcting("rectification.correct_item", needs=[*YEAR, still_open])
DELETE = correcting("rectification.delete_item", needs=[*YEAR, still_open, *stands_alone])

ADD = listing(
    "rectification.add_item",
    who=raiser,
    needs=[*LIST_YEAR, *at_step(Stage.RECTIFICATION, "", NotRectified)],
    recorded=entered_late,
)
CLOSE_LIST = listing(
    "rectification.close_list",
    who=relations.reviewer,
    never=relations.interested,
    recorded=for_closer,
    needs=[*LIST_YEAR, in_turn(Stage.RECTIFICATION)],
)
REOPEN_LIST = listing(
    "rectification.reopen_list", who=relations.reviewer, never=relations.interested, needs=[*LIST_YEAR, list_not_sealed]
)
