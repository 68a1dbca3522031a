"""The office's decisions: on a problem that was raised, on what a deputy proposes, and how each is taken back."""

from datetime import date

from django.utils.translation import gettext

from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.actions.folding import LINKS, fold, unfold
from evaluation.cycle.rectification.actions.mistakes import discard
from evaluation.cycle.rectification.days import deadline_facts
from evaluation.cycle.rectification.errors import (
    DecidedAlready,
    ListedTwice,
    MaskInWording,
    NotOnTheList,
    OnlyForPoints,
    WordsNeeded,
)
from evaluation.cycle.rectification.models import Decision, Item
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.rectification.problems.following import (
    is_wording,
    pass_on_wording,
    source_of,
    taken_from,
    word_anew,
)
from evaluation.cycle.rectification.problems.points import Point
from evaluation.cycle.rectification.problems.raised import Origin, key_of, link_to
from evaluation.cycle.rectification.states import ItemSource, ItemState, Outcome
from evaluation.cycle.rectification.transitions import APPROVE, DECIDE, TAKE_BACK_APPROVAL, TAKE_BACK_DECISION, UNLIST

LONGEST_PROBLEM = 2000


@action(DECIDE)
def decide_problem(
    *,
    assessment: Assessment,
    raised: Origin | Item,
    problem: str,
    by: Membership,
    part_of: Item | None = None,
    reason: str = "",
    is_problem: bool = True,
    even_if_listed: bool = False,
    shares_reason: bool = False,
) -> Logged[Decision]:
    """A problem gets no item of its own: it is `part_of` one, or there is a `reason` why it is not taken up.

    `raised` may be an item that the deputy proposed, which leaves the list. `problem` is the office's wording.
    `even_if_listed`: so may an item that the office listed or approved, until work on it is reported.
    `shares_reason`: the deputy and the voter read the reason, which otherwise stays with the office.
    Only a point of a review can be said to name no problem: everything else was marked as one by somebody.
    Raises DecidedAlready, NotOnTheList, OnlyForPoints, WordsNeeded, ReasonMissing, WorkBegun, MaskInWording.
    """
    account = account_of(assessment)
    if not is_problem and not isinstance(raised, Point):
        raise OnlyForPoints
    if part_of and (part_of not in account.approved or part_of == raised):
        raise NotOnTheList
    outcome = Outcome.MERGED if part_of else Outcome.NOT_TAKEN_UP if is_problem else Outcome.NO_PROBLEM
    decision = Decision(assessment=assessment, outcome=outcome, problem=_worded(problem), part_of=part_of, by=by)
    decision.reason = given_reason(reason) if outcome == Outcome.NOT_TAKEN_UP else clean_text(reason, 200)
    decision.shares_reason = shares_reason
    # the decision on an item whose source was withdrawn is on no paper, so it needs no words
    decision.is_stale = isinstance(raised, Item) and raised.is_stale and not raised.source_digest
    if outcome == Outcome.NOT_TAKEN_UP and not (decision.is_stale or is_wording(decision.problem)):
        raise MaskInWording
    if isinstance(raised, Item):
        if raised not in account.items or (raised in account.approved and not even_if_listed):
            raise DecidedAlready
        links = {name: getattr(raised, name) for name in LINKS}
        by_office = not (raised.is_borrowed and decision.problem == raised.problem)
        if decision.problem != raised.problem:
            pass_on_wording(source_of(raised), decision.problem, by)
        links |= taken_from(source_of(raised), problem, by_office=by_office)
        decision.folded = fold(raised, part_of, by)
        unlist_item(item=raised, by=by)
    elif any(key_of(raised) in candidate.keys for candidate in account.unanswered):
        pass_on_wording(raised, decision.problem, by)
        links = link_to(raised) | taken_from(raised, problem)
    else:
        raise DecidedAlready
    for name, link in links.items():
        setattr(decision, name, link)
    decision.save()
    return Logged(decision, {"decision": decision.pk, "outcome": outcome.value})


def _worded(problem: str) -> str:
    if not problem.strip():
        raise WordsNeeded(field=gettext("Problem"))
    return clean_text(problem, LONGEST_PROBLEM)


@action(TAKE_BACK_DECISION)
def take_back_decision(*, decision: Decision, by: Membership) -> Logged[Item | None]:
    """An item returns with its measure. Any other problem awaits a decision again.

    Return the item that it had joined, if that keeps a joined measure which somebody has changed since.
    """
    about, reworded = decision.assessment, None
    logged: Facts = {"decision": decision.pk, "outcome": decision.outcome}
    if decision.folded:
        reworded = unfold(decision, by)
    elif not any(getattr(decision, name) for name in LINKS):  # decided in 0.5.0, which kept only the words
        proposal = {"source": ItemSource.SELF, "is_proposal": True}
        Item.objects.get_or_create(assessment=about, problem=decision.problem, defaults=proposal)
    decision.delete()
    return Logged(reworded, logged, about)


@action(UNLIST)
def unlist_item(*, item: Item, by: Membership) -> Logged[None]:
    """Take an item off the list before work on it is reported. What led to it awaits a decision again."""
    about = item.assessment
    logged: Facts = {"item": item.pk, "state": item.state}
    discard(item)
    return Logged(None, logged, about)


@action(APPROVE)
def approve_item(
    *,
    item: Item,
    by: Membership,
    problem: str = "",
    due_on: date | None = None,
    due_words: str = "",
    lock_version: int | None = None,
) -> Logged[Item]:
    """Approve what the deputy proposed, in the office's words and with its deadline if they are given.

    `lock_version` makes sure that it is the proposal that was read. Raises ChangedMeanwhile, ListedTwice.
    """
    if lock_version not in {None, item.lock_version}:
        raise ChangedMeanwhile
    if problem.strip() and problem.strip() != item.problem:
        if item.assessment.items.filter(problem=problem.strip()).exists():
            raise ListedTwice
        word_anew(item, _worded(problem), by)
    day = None if due_words else due_on or item.proposed_due_on
    if item.state == ItemState.OPEN:
        day, due_words = None, ""
    if due_words or (day and day != item.due_on):
        item.due_on, item.due_words, item.escalated_at = day, due_words, None
    item.is_proposal, item.proposed_due_on = False, None
    item.lock_version += 1
    item.save()
    return Logged(item, deadline_facts(day, due_words))


@action(TAKE_BACK_APPROVAL)
def take_back_approval(*, item: Item, by: Membership) -> Logged[Item]:
    """The deadline is a proposal again, and so is an item that the deputy brought up: it leaves the notice."""
    item.is_proposal, item.proposed_due_on = not (item.came_from_id or item.is_of_office), item.due_on
    item.lock_version += 1
    item.save(update_fields=["is_proposal", "proposed_due_on", "lock_version"])
    item.steps.filter(action=APPROVE.name).delete()
    return Logged(item)
