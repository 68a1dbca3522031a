"""To-dos for a rectification list: plan, carry out, sign off or return, and close.

The deputy and the reviewer can both have to-dos at once, for different items. They outlast the year.
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet, prefetch_related_objects
from django.utils.timezone import localdate
from django.utils.translation import gettext_lazy as _

from evaluation.base.cases.deadlines import earliest
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import TodoKind, refresh
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import is_unrated, rules_of
from evaluation.cycle.plan.states import Participation, PlanState, Stage
from evaluation.cycle.plan.steps import asks_for, has_step
from evaluation.cycle.plan.todos import about_deputies, ask_deputy, ask_office, ask_reviewer
from evaluation.cycle.rectification.models import Item, ListClosing
from evaluation.cycle.rectification.problems.account import Account, accounts_of
from evaluation.cycle.rectification.problems.raised import Candidate, awaiting_further_letter, keys_of
from evaluation.cycle.rectification.queries import FOLLOWED, PLANS_WITHOUT_SIGN_OFF, due_if_late, left_office
from evaluation.cycle.rectification.states import DONE, PLAN_TODO, ItemState
from evaluation.cycle.rectification.transitions import is_office_for
from evaluation.cycle.result.grading.from_count import time_to_plan_from, unrated_time_to_plan_from
from evaluation.cycle.result.grading.poor_results import passed_again, perhaps_poor, told_result, with_poor_result
from evaluation.cycle.result.queries import measures_due, result_beside
from evaluation.cycle.result.states import ResultState
from evaluation.cycle.result.todos import ACKNOWLEDGE, has_named_reader, is_final
from evaluation.cycle.result.work_deadline import rectification_ends

PLAN = TodoKind(
    PLAN_TODO,
    _("List the problems and plan a measure for each"),
    "list_of_items",
    ("rectification.plan_item",),
    to_record=_("Record the problems and their measures"),
)
CARRY_OUT = TodoKind(
    "rectification.carry_out",
    _("Carry out the measures and report back"),
    "list_of_items",
    ("rectification.hand_in_item",),
    to_record=_("Record how the measures were carried out"),
)
SIGN_OFF = TodoKind(
    "rectification.sign_off",
    _("Sign off or return items"),
    "list_of_items",
    ("rectification.sign_off_item", "rectification.return_item"),
)
CLOSE = TodoKind("rectification.close", _("Close this year's list"), "list_of_items", ("rectification.close_list",))


LIST = TodoKind(
    "rectification.list_problems",
    _("Poor result: list the problems to rectify"),
    "list_of_items",
    ("rectification.add_item",),
)
END = TodoKind(
    "rectification.end_items",
    _("Mandate ended: discontinue the open items"),
    "list_of_items",
    ("rectification.end_item",),
)
# asked by earlier releases only: an empty list needs no closing
BEGIN = TodoKind(
    "rectification.begin", _("List the problems, or close the list if there are none"), "list_of_items", ()
)
DECIDE = TodoKind(
    "rectification.decide_problems",
    _("Decide on each problem that was raised"),
    "decide_problems",
    ("rectification.add_item", "rectification.decide_problem"),
)
DECIDE_FOR_LEAVER = TodoKind(
    "rectification.decide_for_leaver",
    _("Mandate ended: say what became of the problems that were raised"),
    "decide_problems",
    ("rectification.decide_problem",),
)
APPROVE = TodoKind(
    "rectification.approve_items",
    _("Approve the proposed items and deadlines"),
    "decide_problems",
    ("rectification.approve_item",),
)
WORD = TodoKind(
    "rectification.word_items",
    _("The source of an item was changed or withdrawn: word it anew"),
    "list_of_items",
    ("rectification.correct_item", "rectification.unlist_item"),
)
RULE = TodoKind(
    "rectification.rule_on_disputes",
    _("A voter says an item is not resolved: check it"),
    "list_of_items",
    ("rectification.accept_dispute", "rectification.uphold_item"),
)
KINDS = (LIST, PLAN, CARRY_OUT, SIGN_OFF, END, CLOSE, DECIDE, DECIDE_FOR_LEAVER, APPROVE, WORD, RULE)
FOR_MEASURES = (LIST.name, PLAN.name, DECIDE.name, APPROVE.name)  # done on the sheet of problems and measures
_AFTER_THE_MEASURES = (CARRY_OUT.name, END.name)


@about_deputies("result", lasting=True)
def rectification_todos(assessments: Sequence[Assessment]) -> Iterator[Todo]:
    prefetch_related_objects(assessments, "items")
    begun = [one for one in assessments if one.items.all() or told_result(one) or is_unrated(one) or _is_cut_short(one)]
    if not begun:
        return
    prefetch_related_objects(begun, "listclosings", "result__handovers")
    empty = [about for about in begun if not about.items.all()]
    accounts = accounts_of(begun)
    poor = {about.pk for about in with_poor_result(empty)} - passed_again(empty)
    left = set(left_office().filter(pk__in=[about.pk for about in begun]).values_list("pk", flat=True))
    for about in begun:
        account = accounts[about.pk]
        asked = list(_of_account(about, account, has_left=about.pk in left))
        yield from asked
        if unresolved := [item for item in account.items if item.is_open]:
            confirmed = [item for item in unresolved if not item.is_unconfirmed]
            yield from _of_items(about, account, confirmed, has_left=about.pk in left) if confirmed else ()
        elif _has_open_list(about):
            stays = about.pk not in left
            raised = stays and not account.items and bool(account.undecided)
            of_list = _of_list(about, account, poor=stays and about.pk in poor, raised=raised)
            yield from (todo for todo in of_list if not asked or todo.kind != CLOSE.name)


def _of_account(about: Assessment, account: Account, *, has_left: bool) -> Iterator[Todo]:
    """What only the office can settle. A problem that comes after the closing is asked for while the year runs."""
    may_list = _has_open_list(about) or (about.plan.state == PlanState.RUNNING and _has_list(about))
    if account.undecided and may_list:
        yield ask_office(DECIDE, about, _due_for(about, account, account.undecided))
    elif account.undecided and _is_cut_short(about):
        yield ask_office(DECIDE_FOR_LEAVER, about, None)
    if account.proposals and not has_left:
        yield ask_office(APPROVE, about, None)
    if any(about.plan.state == PlanState.RUNNING or item.state not in DONE for item in account.to_word):
        yield ask_office(WORD, about, None)
    if account.awaiting_ruling:
        ask = ask_reviewer if has_named_reader(about) and not _office_may_rule(about) else ask_office
        yield ask(RULE, about, None)


def _is_cut_short(about: Assessment) -> bool:
    """The mandate ended in a running year, whose report still counts the problems that were raised."""
    has_left = about.participation == Participation.WITHDRAWN
    return has_left and about.plan.state == PlanState.RUNNING and _keeps_lists(about.plan)


def _office_may_rule(about: Assessment) -> bool:
    """Not in the case of its only clerk."""
    clerks = Membership.objects.filter(congress=about.plan.congress_id, role=Role.ORGANISER, ended_at=None)
    return any(is_office_for(clerk, about) for clerk in clerks)


def _of_items(about: Assessment, account: Account, items: Sequence[Item], *, has_left: bool) -> Iterator[Todo]:
    """Open items are asked for whatever the state of their list, their result and their year."""
    stage_ends, states = rectification_ends(about), {item.state for item in items}
    if handed_in := [item for item in items if item.state == ItemState.HANDED_IN and not item.awaits_ruling]:
        yield ask_reviewer(SIGN_OFF, about, stage_ends and max([stage_ends, *_days(handed_in)]))
    if has_left:
        if states != {ItemState.HANDED_IN}:
            yield ask_office(END, about, None)
        return
    if unplanned := [item for item in items if item.state == ItemState.OPEN]:
        due = _due_for(about, account, unplanned)
        due = due and due_if_late(about, localdate(min(item.made_at for item in unplanned)), due)
        yield ask_deputy(PLAN, about, earliest(due, *_days(unplanned)))
    if under_way := [item for item in items if item.state in {ItemState.UNDER_WAY, ItemState.RETURNED}]:
        last = stage_ends if under_way[0].needs_sign_off else None  # else the stage's day is for the measures
        last = None if all(item.due_words for item in under_way) else last
        yield ask_deputy(CARRY_OUT, about, min(_days(under_way), default=last))


def _of_list(about: Assessment, account: Account, *, poor: bool, raised: bool) -> Iterator[Todo]:
    """An open list without open items. `poor` and `raised` are true only of an empty one.

    Only a list whose items were signed off is closed.
    """
    running, result, items = about.plan.state == PlanState.RUNNING, told_result(about), account.items
    if poor:
        yield ask_office(LIST, about, _measures_due(about))
    awaits_reply = running and asks_for(about.plan, ACKNOWLEDGE.name) and Stage.FEEDBACK not in about.plan.on_paper
    if result and result.state != ResultState.DISPUTED and about.subject.has_left():
        awaits_reply = False  # they are asked for none, so no to-do would expire and bring this one
    if result is None and raised and (beside := result_beside(about)) and beside.notified_at:
        yield ask_deputy(PLAN, about, _measures_due(about))
    if result is None or (awaits_reply and not is_final(result, about)):
        return
    if poor or raised:
        yield ask_deputy(PLAN, about, _measures_due(about) if poor else _due_for(about, account, account.undecided))
    elif not any(item.needs_sign_off for item in items):
        return
    elif running:
        stage_ends = rectification_ends(about)
        signed_off = [item for item in items if item.state == ItemState.CLOSED]
        yield ask_reviewer(CLOSE, about, stage_ends and max([stage_ends, *_days(signed_off)]))
    elif any(item.after_sealing and item.state != ItemState.CARRIED_OVER for item in items):
        yield ask_reviewer(CLOSE, about, None)


def _has_open_list(about: Assessment) -> bool:
    return _has_list(about) and all(closing.reopened_at for closing in about.listclosings.all())


def _has_list(about: Assessment) -> bool:
    return about.participation == Participation.ACTIVE and _keeps_lists(about.plan)


def _keeps_lists(plan: Plan) -> bool:
    return has_step(plan, Stage.RECTIFICATION) and Stage.RECTIFICATION not in plan.on_paper


def _measures_due(about: Assessment) -> date | None:
    if Stage.RECTIFICATION in about.plan.on_paper:
        return None
    result = told_result(about)
    since = time_to_plan_from(result) if result else unrated_time_to_plan_from(result_beside(about))
    return measures_due(about.plan, since, rectification_ends(about))


def _due_for(about: Assessment, account: Account, problems: Iterable[Candidate | Item]) -> date | None:
    """No days run while all these problems wait for a further letter, nor once one came after the stage's end."""
    result, due = told_result(about), _measures_due(about)
    stage_end = rectification_ends(about) or date.max
    if result and any(further.day > stage_end for further in list(result.handovers.all())[1:]):
        return None
    untold = awaiting_further_letter(result, account.raised)
    keys = (keys_of(each) if isinstance(each, Item) else each.keys for each in problems)
    return None if all(untold & of_one for of_one in keys) else due


def _days(items: Sequence[Item]) -> list[date]:
    return [item.due_on for item in items if item.due_on]


def _stored(*kinds: TodoKind) -> QuerySet[Todo]:
    return Todo.objects.filter(subject_type="plan.assessment", kind__in=[kind.name for kind in kinds])


def holds_up(assessments: QuerySet[Assessment]) -> bool:
    """Whether the year's process waits for these deputies: not once their list is closed or the year is sealed."""
    closed = ListClosing.objects.filter(assessment=OuterRef("pk"), reopened_at=None)
    waited_for = assessments.filter(~Exists(closed), plan__state=PlanState.RUNNING)
    only_planned = waited_for.filter(plan__in=PLANS_WITHOUT_SIGN_OFF).values("pk")
    asked = _stored(*KINDS).filter(subject_id__in=waited_for.values("pk"))
    return asked.exclude(kind__in=_AFTER_THE_MEASURES, subject_id__in=only_planned).exists()


def outlasting_the_stage(plan: Plan) -> tuple[str, ...]:
    """Return the kinds of to-do that this plan's stage does not wait for, as its scheme asks only for measures."""
    return () if rules_of(plan).sign_off else _AFTER_THE_MEASURES


def on_mandate_event(by: Membership, action: str, **_kwargs: object) -> None:
    """Audit listener. A mandate whose last day passes is found by the sweep."""
    if action in {
        "roster.add_deputy",
        "roster.end_mandate",
        "roster.resume_mandate",
        "roster.open_term",
        "roster.close_term",
        "roster.correct_term",
        "roster.reopen_term",
        "roster.take_back_term",
        "roster.import_roster",
        "roster.undo_import",
        "succession.record_by_election",
        "succession.take_back_by_election",
    }:
        follow_mandates()
        _follow_returning_deputies(by.congress_id)


def _follow_returning_deputies(congress_id: int) -> None:
    """Derive the to-dos of empty lists anew: a deputy without a seat is asked for none, and may have one again."""
    plans = Plan.objects.filter(congress=congress_id, state__in=FOLLOWED)
    has_problems = perhaps_poor(plans) | Q(pk__in=_stored(DECIDE).values("subject_id"))
    empty = Assessment.objects.filter(has_problems, plan__in=plans, mandate__isnull=False, items=None)
    unasked = empty.exclude(pk__in=_stored(LIST, PLAN).values("subject_id")).exclude(pk__in=left_office())
    if ids := list(unasked.values_list("pk", flat=True)):
        with transaction.atomic():
            refresh(Assessment, ids)


def follow_mandates() -> None:
    """Derive the to-dos anew where a mandate has ended or was resumed since they were written."""
    left = Exists(left_office().filter(pk=OuterRef("subject_id")))
    stale = _stored(LIST, PLAN, CARRY_OUT).filter(left) | _stored(END).exclude(left)
    if ids := set(stale.values_list("subject_id", flat=True)):
        with transaction.atomic():
            refresh(Assessment, ids)
