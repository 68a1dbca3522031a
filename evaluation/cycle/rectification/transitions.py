"""Permissions and state transitions for rectification items and lists.

Rectification outlives its year: what is open stays workable after sealing, and what was closed by then stays closed.
"""

from dataclasses import replace
from functools import partial

from django.db.models import Exists, OuterRef, Q

from evaluation.base.cases.models import Step
from evaluation.base.cases.transitions import OfCase
from evaluation.base.core.per_save import once_per_save
from evaluation.base.core.recording import in_person
from evaluation.base.core.transitions import NOBODY, Condition, Transition, through
from evaluation.base.core.undoing.way_back import NO_CHANGE, REPEAT, Correction, Undo
from evaluation.base.roster.models import Membership, PriorReport
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.base.roster.relations import staff
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import SUBJECT_ROLES, Role
from evaluation.cycle.opinion.queries import raw_reader
from evaluation.cycle.plan import relations
from evaluation.cycle.plan.errors import NotTakingPart, NotUnderWay
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import assessments
from evaluation.cycle.plan.recording import for_deputy, for_reviewer
from evaluation.cycle.plan.states import Participation, PlanState, Stage
from evaluation.cycle.plan.steps import at_step, in_turn
from evaluation.cycle.rectification.errors import (
    ClosedAtSealing,
    NothingToApprove,
    NotNow,
    NotRectified,
    PartOfAnotherRecord,
    RaisedByVoter,
    RuledAlready,
    SealedAsClosed,
    SignOffNeeded,
    WorkBegun,
)
from evaluation.cycle.rectification.models import Dispute, Item, ListClosing
from evaluation.cycle.rectification.queries import (
    FOLLOWED,
    NO_SIGN_OFF,
    decisions,
    disputes,
    items,
    lists_visible_to,
    visible_to,
)
from evaluation.cycle.rectification.signers import OFFICE, signers_of
from evaluation.cycle.rectification.states import WITH_THE_DEPUTY, DisputeState, ItemState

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

PLAN = working(
    "rectification.plan_item", within=set(WITH_THE_DEPUTY), back=REPEAT
)  # the action moves OPEN to UNDER_WAY
SUGGEST = working(
    "rectification.suggest_item",
    within=set(WITH_THE_DEPUTY),
    who=relations.of(sitting_deputy),
    needs=[*YEAR, Condition(Q(taken_up_as=None, assessment__mandate__isnull=False), NotNow)],
    back=Correction("suggestion.withdraw"),
)
REPORT = working(
    "rectification.report_progress", within={UNDER_WAY, RETURNED}, back=Correction("rectification.correct_item")
)
HAND_IN = working(
    "rectification.hand_in_item",
    within={UNDER_WAY, RETURNED},
    to=HANDED_IN,
    back=Correction("rectification.return_item"),
)
FINISH = working(
    "rectification.finish_item",
    within={UNDER_WAY, RETURNED},
    to=CLOSED,
    needs=[*YEAR, Condition(NO_SIGN_OFF, SignOffNeeded)],
    back=Correction("rectification.reopen_item"),
)
ESCALATE = working(
    "rectification.escalate_item",
    within=set(WITH_THE_DEPUTY),
    who=relations.of(relations.system),
    needs=[*YEAR, Condition(Q(escalated_at=None), NotNow)],
    recorded=None,
    back=NO_CHANGE,
)

RETURN = signing(
    "rectification.return_item",
    within={HANDED_IN},
    to=RETURNED,
    recorded=for_signer,
    back=Correction("rectification.hand_in_item"),
)
SIGN_OFF = signing(
    "rectification.sign_off_item",
    within={HANDED_IN},
    to=CLOSED,
    recorded=for_signer,
    back=Correction("rectification.reopen_item"),
)
END = signing(
    "rectification.end_item",
    within=UNRESOLVED,
    to=ENDED,
    who=relations.of(relations.office),
    back=Correction("rectification.resume_item"),
)
_awaits_ruling = Q(Exists(Dispute.objects.filter(item=OuterRef("pk"), state=DisputeState.WAITING)))
# after a mistake or new facts. A bundle does not count a disputed item as solved, so that one can still be reopened
REOPEN = signing(
    "rectification.reopen_item",
    within={CLOSED},
    to=UNDER_WAY,
    needs=[*YEAR, Condition(item_not_sealed.holds | _awaits_ruling, ClosedAtSealing)],
    recorded=for_signer,
    back=Correction("rectification.hand_in_item"),
)
RESUME = signing(
    "rectification.resume_item",
    within={ENDED},
    to=OPEN,
    needs=[*YEAR, item_not_sealed],
    back=Correction("rectification.end_item"),
)
# also from a year that was cancelled
CARRY_OVER = signing(
    "rectification.carry_over_item",
    within=UNRESOLVED,
    to=CARRIED_OVER,
    needs=[],
    locks=[],
    back=Correction("rectification.take_back_carry_over"),
)
# the events after which an item is no longer open
SETTLING = frozenset({SIGN_OFF.name, FINISH.name, END.name, CARRY_OVER.name})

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
open_or_unworded = Condition(still_open.holds | Q(is_stale=True), SealedAsClosed)
CORRECT = correcting("rectification.correct_item", needs=[*YEAR, open_or_unworded], back=REPEAT)
DELETE = correcting(
    "rectification.delete_item", needs=[*YEAR, still_open, *stands_alone], back=Correction("rectification.add_item")
)

CONFIRM = correcting(
    "rectification.confirm_item",
    needs=[*YEAR, Condition(Q(is_unconfirmed=True), NotNow)],
    within=UNRESOLVED,
    not_now=NotNow,
    back=Correction("rectification.reopen_item"),
)

TAKE_BACK_CARRY_OVER = correcting(
    "rectification.take_back_carry_over",
    needs=[
        Condition(Q(came_from__isnull=False), NotNow),
        Condition(Q(assessment__plan__state__in=[PlanState.RUNNING, PlanState.CANCELLED]), NotUnderWay),
    ],
    within=UNRESOLVED,
    not_now=NotNow,
    back=Correction("rectification.add_item"),
)

ADD = listing(
    "rectification.add_item",
    who=raiser,
    needs=[*LIST_YEAR, *at_step(Stage.RECTIFICATION, "", NotRectified)],
    recorded=entered_late,
    back=Correction("rectification.delete_item"),
)
CLOSE_LIST = listing(
    "rectification.close_list",
    who=relations.reviewer,
    never=relations.interested,
    recorded=for_closer,
    needs=[*LIST_YEAR, in_turn(Stage.RECTIFICATION)],
    back=Correction("rectification.reopen_list"),
)
REOPEN_LIST = listing(
    "rectification.reopen_list",
    who=relations.reviewer,
    never=relations.interested,
    needs=[*LIST_YEAR, list_not_sealed],
    back=Correction("rectification.close_list"),
)

# the office's decisions. A plan needs no rectification stage for them: its report upward accounts for problems too
closed_at_sealing = ListClosing.objects.filter(reopened_at=None, after_sealing=False).values("assessment")
decidable = Condition(Q(plan__state=PlanState.RUNNING) | ~Q(pk__in=closed_at_sealing), SealedAsClosed)
DECIDE = listing(
    "rectification.decide_problem",
    back=Correction("rectification.take_back_decision"),
    who=relations.reviewer,
    never=relations.interested,
    needs=[Condition(Q(plan__state__in=FOLLOWED), NotUnderWay), decidable],
)
deciding = partial(correcting, who=relations.of(relations.reviewer), not_now=NotNow)
TAKE_BACK_DECISION = deciding(
    "rectification.take_back_decision",
    back=Correction("rectification.decide_problem"),
    rows=decisions,
    needs=[*YEAR, Condition(through("assessment", decidable.holds), SealedAsClosed)],
)
proposed = Q(is_proposal=True) | Q(proposed_due_on__isnull=False)
APPROVE = signing(
    "rectification.approve_item",
    back=Correction("rectification.take_back_approval"),
    within=UNRESOLVED,
    needs=[*YEAR, Condition(proposed, NothingToApprove)],
)
steps_of_item = Step.objects.filter(case=OuterRef("pk"))
TAKE_BACK_APPROVAL = deciding(
    "rectification.take_back_approval",
    back=Correction("rectification.approve_item"),
    within=UNRESOLVED,
    needs=[*YEAR, Condition(Q(Exists(steps_of_item.filter(action=APPROVE.name))), NothingToApprove)],
)
reported = Exists(steps_of_item.filter(action__in=[SUGGEST.name, REPORT.name, HAND_IN.name]))
UNLIST = deciding(
    "rectification.unlist_item",
    back=Correction("rectification.add_item"),
    within={OPEN, UNDER_WAY},
    not_now=WorkBegun,
    needs=[*YEAR, Condition(Q(~reported, came_from=None), WorkBegun)],
)

ruling = partial(
    Transition,
    rows=disputes,
    who=lambda by: through("item__assessment", raw_reader(by)),
    never=lambda by: through("item__assessment", relations.interested(by)),
    needs=[Condition(Q(item__assessment__plan__state__in=FOLLOWED), NotUnderWay)],
    within={DisputeState.WAITING},
    not_now=RuledAlready,
    locks=["item__assessment__plan", "item"],
)
ACCEPT_DISPUTE = ruling(
    "rectification.accept_dispute", back=Correction("rectification.take_back_ruling"), to=DisputeState.ACCEPTED
)
UPHOLD = ruling("rectification.uphold_item", back=Undo("rectification.take_back_ruling"), to=DisputeState.UPHELD)
TAKE_BACK_RULING = ruling(
    "rectification.take_back_ruling",
    back=Correction("rectification.uphold_item"),
    within={DisputeState.ACCEPTED, DisputeState.UPHELD},
    to=DisputeState.WAITING,
)


def speaks_for_office(by: Membership, about: Assessment) -> bool:
    """Whether what this person enters needs no approval: also what they record for the deputy."""
    return by.role not in SUBJECT_ROLES and _may_decide((in_person(by), about))


@once_per_save
def _may_decide(asked: tuple[Membership, Assessment]) -> bool:
    return DECIDE.may(*asked)


def is_office_for(by: Membership, about: Assessment) -> bool:
    """Return whether this person reads what stays with the office in this subject's case."""
    rows = raw_reader(by)
    return rows != NOBODY and relations.stands_to(about, rows & ~relations.interested(by))


SETTLE_EARLIER = Transition(
    "rectification.settle_earlier_problem",
    rows=PriorReport.objects.filter(is_rectified=False).exclude(problem="").all,
    who=staff(Role.ORGANISER, congress="mandate__deputy__congress"),
    never=lambda by: Q(mandate__deputy__in=deputies_behind(by.user)),
    back=REPEAT,
)

LEADS_TO = {step.name: step.to for step in (HAND_IN, RETURN, REOPEN, RESUME)}


def state_by_steps(item: Item) -> str:
    """Return where its steps have led an item, had it not been carried over."""
    state: str = ItemState.UNDER_WAY if item.measure and (item.due or not item.needs_sign_off) else ItemState.OPEN
    for name in (step.action for step in item.steps.all()):
        is_planned = name == PLAN.name and state == ItemState.OPEN
        state = LEADS_TO.get(name) or (ItemState.UNDER_WAY if is_planned else state)
    return state
