"""Data for rectification documents."""

from collections.abc import Iterable
from copy import copy
from dataclasses import replace
from datetime import date, datetime, timedelta
from itertools import pairwise
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from documents.facts import (
    CLOSED,
    DISCONTINUED,
    ItemRow,
    LedgerRow,
    OpenItem,
    RectifyLedger,
    RectifyNotice,
    RectifyPlan,
    RectifyReport,
)
from documents.facts.after import DISPUTED
from documents.statements.problems import (
    ITEM_RETURNED,
    ITEM_UPHELD,
    item_reopened,
    problems_accounted,
    problems_not_taken_up,
)
from evaluation.base.cases.models import Step
from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.roster.office import staff_office_of
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.days import day_of
from evaluation.cycle.plan.papers.facts import about, name_in_papers, round_of
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.rectification.models import Evidence, Item
from evaluation.cycle.rectification.papers.paper_days import paper_days
from evaluation.cycle.rectification.problems.account import Account, accounts_of, counts_of
from evaluation.cycle.rectification.problems.sums import number_referred
from evaluation.cycle.rectification.queries import OPEN, due_if_late, items, measures_due_on, with_disputes
from evaluation.cycle.rectification.signers import name_of_actor
from evaluation.cycle.rectification.states import ItemSource, ItemState
from evaluation.cycle.rectification.transitions import (
    APPROVE,
    CARRY_OVER,
    FINISH,
    HAND_IN,
    PLAN,
    REOPEN,
    REPORT,
    SETTLING,
    SIGN_OFF,
    SUGGEST,
    state_by_steps,
)
from evaluation.cycle.result.work_deadline import rectification_ends

DEEDS = {SUGGEST.name, REPORT.name, HAND_IN.name, FINISH.name}  # the steps that count as progress
_MOVES = DEEDS | SETTLING | {REOPEN.name}
SOURCE_WORDS = {
    ItemSource.OPINION: "征求意见",
    ItemSource.QUESTION: "评议意见",
    ItemSource.REMARK: "测评票附言",
    ItemSource.REVIEW: "评议意见书",
    ItemSource.SELF: "自查",
    ItemSource.UNSTATED: "",
    ItemSource.LAST_YEAR: "上年遗留",
}
PROPOSED = "待审定"
STATE_WORDS = {
    ItemState.OPEN: "待定措施",
    ItemState.UNDER_WAY: "整改中",
    ItemState.HANDED_IN: "申请销号",
    ItemState.RETURNED: "继续整改",
    ItemState.CLOSED: CLOSED,
    ItemState.CARRIED_OVER: "转入下一年",
    ItemState.ENDED: DISCONTINUED,
}


def _bare(text: str) -> str:
    """Return typed text as papers print it: with telephone numbers masked, and without end punctuation."""
    return without_numbers(text).strip().rstrip("。；;.")


def state_words(item: Item) -> str:
    if item.is_proposal and item.awaits_approval:
        return PROPOSED
    return DISPUTED if item.is_disputed else STATE_WORDS[ItemState(item.state)]


def reasons_given(accounts: Iterable[Account]) -> str:
    """The sentence that names what was not taken up, as far as the office passed its reasons on."""
    declined = [row for account in accounts for row in account.not_taken_up]
    shared = [(row.problem, row.reason) for row in declined if row.shares_reason]
    return problems_not_taken_up(shared, is_partial=len(shared) < len(declined))


def _progress(item: Item) -> str:
    """What was reported. A returned claim gives way to the next, and one whose sign-off was taken back to that fact.

    One that a voter disputed is told again once the work is finished.
    """
    told: dict[Step, str] = {}
    kept: list[Step] = []
    for step in item.steps.all():
        is_disputed = step.action == REOPEN.name and item.disputes.filter(reopening=step).exists()
        if is_disputed and item.state == ItemState.CLOSED:
            kept = list(told)
        claims = [earlier for earlier in told if earlier.action in {HAND_IN.name, FINISH.name} and earlier not in kept]
        if claims and step.action in {HAND_IN.name, REOPEN.name}:
            del told[claims[-1]]
        if step.action in DEEDS and step.words:
            told[step] = _bare(step.words)
        elif step.action == REOPEN.name:
            told[step] = item_reopened(disputed=is_disputed)
    deeds = [told[step] for step in sorted(told, key=lambda step: day_of(step.at) or date.min)]
    return "；".join([*deeds, ITEM_RETURNED] if item.state == ItemState.RETURNED else deeds)


def _row(item: Item) -> dict[str, Any]:
    return {
        "problem": _bare(item.problem),
        "source": SOURCE_WORDS[ItemSource(item.source)],
        "measure": _bare(item.measure),
        "responsible": without_numbers(item.responsible),
        "due_on": item.due,
        "progress": _progress(item),
        "state": state_words(item) + f"，{ITEM_UPHELD}" * (item.is_disputed and not item.awaits_ruling),
        "carried": item.source == ItemSource.LAST_YEAR,
    }


def _read(assessment: Assessment) -> QuerySet[Item]:
    return with_disputes(assessment.items.prefetch_related("steps"))


def _signer(item: Item) -> str:
    """Who signed the item off. An organiser who was not named for the deputy acts as the office."""
    steps = [step for step in item.steps.all() if step.action == SIGN_OFF.name]
    if item.state != ItemState.CLOSED or not steps:
        return ""
    step, office = steps[-1], staff_office_of(item.assessment.plan.congress)
    if step.recording and step.recording.owner:
        return step.recording.owner
    is_named = step.by.role != Role.ORGANISER or step.by_id == item.assessment.reviewer_id
    return name_of_actor(step.by) if is_named else office


def _done_late_on(item: Item) -> date | None:
    """Return the day on which the work was reported as done, if that was after its deadline."""
    days = [timezone.localdate(step.at) for step in item.steps.all() if step.action in {HAND_IN.name, FINISH.name}]
    is_done = item.state in {ItemState.HANDED_IN, ItemState.CLOSED}
    return days[-1] if is_done and days and item.due_on and days[-1] > item.due_on else None


def _missed_on(item: Item) -> date | None:
    """Return the first deadline that had passed when it was moved to a later day."""
    for earlier, later in pairwise(_plannings(item)):
        due, planned_on, moved_on = earlier.due_on, timezone.localdate(earlier.at), timezone.localdate(later.at)
        if due and item.due_on and planned_on <= due < min(moved_on, item.due_on):
            return due
    return None


def _last_day(listed: Iterable[Item], moves: set[str] = _MOVES) -> date | None:
    """Return the day of the last fact in their rows; None until something was written, and while a dispute waits."""
    days: list[date] = []
    is_written = False
    for item in listed:
        told = [step.at for step in item.steps.all() if step.words or step.action in {*moves, APPROVE.name}]
        is_written |= bool(told)
        days.append(timezone.localdate(max(told, default=item.made_at)))
        if item.is_disputed:  # the day of the voter's own answer stays with the office
            if item.awaits_ruling:
                return None
            days += filter(None, item.disputes.values_list("ruled_on", flat=True))
    return max(days) if is_written else None


def rectify_ledger(plan: Plan) -> RectifyLedger:
    """整改台账: the problems of all deputies as they stand."""
    listed = items().filter(assessment__plan=plan).order_by("assessment__order", "pk")
    accounts = accounts_of(plan.assessments.all()).values()
    counts = counts_of(accounts, number_referred(plan.assessments.all()))
    rows = with_disputes(listed).prefetch_related("steps__by__user", "steps__by__deputy", "steps__recording__deputy")
    is_plain = not (counts.disputed or counts.not_taken_up or counts.undecided or counts.referred)
    last = _last_day(rows)
    late_since = [item.owed_on + timedelta(days=1) for item in rows if item.owed_on and item.is_late]
    return RectifyLedger(
        round=round_of(plan),
        made_on=last and max([last, *late_since]),
        items=tuple(
            LedgerRow(
                name=name_in_papers(item.assessment),
                signer=_signer(item),
                is_late=item.is_late,
                done_late_on=_done_late_on(item),
                missed_on=_missed_on(item),
                **_row(item),
            )
            for item in rows
        ),
        account="" if is_plain else problems_accounted(counts) + reasons_given(accounts),
    )


def _plannings(item: Item) -> list[Step]:
    return [step for step in item.steps.all() if step.action == PLAN.name]


def _row_on(item: Item, day: date | None, due_on: date | str | None) -> ItemRow:
    """With the measure and the deadline of that day. `due_on`: the deadline, unless it was planned anew since."""
    row, steps = replace(ItemRow(**_row(item)), due_on=due_on), _plannings(item)
    known = [step for step in steps if day is None or timezone.localdate(step.at) <= day]
    if known == steps or (known and known[-1] == steps[-1]):
        return row
    if known:
        return replace(row, measure=_bare(known[-1].words), due_on=known[-1].due_on or known[-1].due_words or None)
    if earlier := item.came_from:
        responsible = without_numbers(earlier.responsible)
        return replace(row, measure=_bare(earlier.measure), responsible=responsible, due_on=earlier.due)
    return replace(row, measure="", responsible="", due_on=None)


def rectify_notice(assessment: Assessment, number: int = 1) -> RectifyNotice:
    """整改通知: the problems that the office approved on one day, with the deadlines of that day."""
    notices = paper_days(assessment).notices
    approved = list(_read(assessment).filter(pk__in=notices[number - 1] if notices else []))
    made_on = day_of(max(map(_approved_at, approved), default=None))
    rows = tuple(_row_on(item, made_on, _approved_by(item, made_on)) for item in approved)
    latest = max((row.due_on for row in rows if isinstance(row.due_on, date)), default=None)
    due, stage_ends = measures_due_on(assessment, made_on), rectification_ends(assessment, made_on)
    if number > 1 and made_on and due:
        due = due_if_late(assessment, made_on, due)
    is_within_stage = due and stage_ends and due <= stage_ends
    # entered after work on it had begun: on which day it was asked for is not on record
    is_late = any(
        day_of(step.at) != day_of(item.made_at) and step.at < item.made_at
        for item in approved
        for step in item.steps.all()
    )
    notice = RectifyNotice(
        round=round_of(assessment.plan, [assessment]),
        made_on=None if is_late else made_on,
        **about(assessment),
        items=rows,
        plan_due=None,
        measures_due=due,
        stage_ends=stage_ends if is_within_stage and rules_of(assessment.plan).stage_is_for_work else None,
        is_further=number > 1,
        has_own_end=bool(rules_of(assessment.plan).rectify_within),
        # the report must be due later than the plan
        report_due=latest if latest and due and latest > due else None,
    )
    return replace(notice, **notice.deadlines_on(notice.made_on))


def _approved_by(item: Item, day: date | None) -> date | str | None:
    """Return its deadline, unless the office approved that only after this day."""
    approvals = [timezone.localdate(step.at) for step in item.steps.all() if step.action == APPROVE.name]
    return None if day and approvals and approvals[0] > day else item.approved_due_on or item.due_words or None


def _approved_at(item: Item) -> datetime:
    approvals = (step.at for step in item.steps.all() if step.action == APPROVE.name and not item.is_of_office)
    return next(approvals, item.made_at)


def rectify_plan(assessment: Assessment, number: int = 1) -> RectifyPlan:
    """整改方案: the deputy's measures on its day. A further one has those that were added or changed on its own."""
    day = (paper_days(assessment).plans or [None])[number - 1]

    def is_in_it(item: Item) -> bool:
        if day is None or any(day_of(step.at) == day for step in _plannings(item)):
            return True
        return number == 1 and timezone.localdate(item.made_at) <= day

    return RectifyPlan(
        round=round_of(assessment.plan, [assessment]),
        made_on=day,
        **about(assessment),
        items=tuple(_row_on(item, day, item.due) for item in _read(assessment) if is_in_it(item)),
        is_further=number > 1,
    )


def _before_carrying(item: Item) -> Item:
    """Return the item as the deputy left it: the office carries it over, and the deputy reports nothing that day."""
    if item.state != ItemState.CARRIED_OVER:
        return item
    left = copy(item)
    left.state = state_by_steps(item)
    return left


def rectify_report(assessment: Assessment) -> RectifyReport:
    """整改情况报告: what was done about each problem. It bears the day of the last fact in it."""
    listed = [_before_carrying(item) for item in _read(assessment)]
    photos = [each.is_photo for each in Evidence.objects.filter(item__assessment=assessment)]
    return RectifyReport(
        round=round_of(assessment.plan, [assessment]),
        made_on=_last_day(listed, _MOVES - {CARRY_OVER.name}),
        **about(assessment),
        items=tuple(ItemRow(**_row(item)) for item in listed),
        photos=photos.count(True),
        other_files=photos.count(False),
    )


def left_open_for(plan: Plan) -> Q:
    """Select the items that are open, or were when this plan was published."""
    since = plan.published_at or timezone.now()
    return OPEN | Q(Exists(Step.objects.filter(case=OuterRef("pk"), action__in=SETTLING, at__gte=since)))


def open_items_before(plan: Plan) -> tuple[OpenItem, ...]:
    """Items carried over from earlier years. All deputies read the plan, so our wording names none of them."""
    left = items().filter(assessment__plan=plan, source=ItemSource.LAST_YEAR, is_unconfirmed=False)
    return tuple(
        OpenItem(deputy=item.assessment.subject.name, problem=without_numbers(item.problem), state="") for item in left
    )
