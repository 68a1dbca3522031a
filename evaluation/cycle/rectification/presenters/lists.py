"""What the page of a subject's list shows, and which lists are offered."""

from django.db.models import Exists, OuterRef, Q
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from documents.statements.problems import ProblemCounts
from evaluation.base.core.models import Todo
from evaluation.base.core.transitions import Transition, allowed, allowed_among, may_record
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import SUBJECT_ROLES, Role
from evaluation.cycle.opinion.outstanding import outstanding
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.presenters.plan import history_of_closings
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Participation, PlanState, Stage
from evaluation.cycle.plan.steps import with_step
from evaluation.cycle.plan.subjects import name_contains
from evaluation.cycle.rectification.models import Decision, Item, ListClosing
from evaluation.cycle.rectification.problems.account import Account, account_of
from evaluation.cycle.rectification.problems.raised import Candidate
from evaluation.cycle.rectification.queries import FOLLOWED, OPEN, has_left_office, lists_visible_to
from evaluation.cycle.rectification.states import ItemSource, ItemState
from evaluation.cycle.rectification.transitions import (
    ADD,
    CLOSE_LIST,
    CORRECT,
    DECIDE,
    END,
    HAND_IN,
    PLAN,
    REOPEN_LIST,
    SIGN_OFF,
    is_office_for,
)
from evaluation.cycle.result.grading.poor_results import passed_again, told_result, with_poor_result
from evaluation.cycle.result.queries import own_told

MOST_TO_CHOOSE = 100  # deputies in the menu of lists; a search by name finds the others


def lists_to_choose(by: Membership, searched: str = "") -> list[Assessment]:
    """The first lists that `by` may add to: those of running years, and of earlier ones that still have a to-do."""
    if not CLOSE_LIST.role_may(by):
        return []
    asked = Todo.objects.filter(subject_type="plan.assessment", subject_id=OuterRef("pk"))
    lists = lists_visible_to(by).filter(ADD.flag(by), Q(plan__state=PlanState.RUNNING) | Exists(asked))
    lists = lists.filter(name_contains(searched), plan__schedule__stage=Stage.RECTIFICATION)
    lists = lists.select_related(None).select_related("plan", "mandate__deputy").defer("plan__parameters")
    return list(lists.order_by("-plan__year", "order", "pk")[:MOST_TO_CHOOSE])


def plans_with_sheets(by: Membership) -> list[Plan]:
    """For the office: the running plans with rectification, and earlier ones that have open items."""
    if by.role != Role.ORGANISER:
        return []
    has_items = Exists(Item.objects.filter(OPEN, assessment__plan=OuterRef("pk")))
    running = with_step(Stage.RECTIFICATION, "pk") & Q(state=PlanState.RUNNING)
    plans = Plan.objects.filter(running | has_items, congress=by.congress_id, state__in=FOLLOWED)
    return list(plans.only("code", "title", "year").order_by("-year", "-pk"))


def named_counts(counts: ProblemCounts) -> list[tuple[str, int]]:
    """How many were raised, then the figures that add up to that."""
    return [
        (_("Problems raised"), counts.raised),
        (_("Rectified"), counts.solved),
        (_("Disputed"), counts.disputed),
        (pgettext("items", "Open"), counts.still_open),
        (_("Not taken up"), counts.not_taken_up),
        (pgettext("opinion", "Referred"), counts.referred),
        (_("Carried over to next year"), counts.carried),
        (_("Discontinued"), counts.ended),
        (_("Undecided"), counts.undecided),
    ]


class ListPage:
    """One deputy's list of items, with what could be added to it."""

    def __init__(self, assessment: Assessment, reader: Membership) -> None:
        self.assessment = assessment
        self.subject = assessment.subject
        self.reader = reader

    @cached_property
    def items(self) -> list[Item]:
        """Last year's first, then in the order in which they were raised."""
        return sorted(self.account.items, key=lambda item: (item.source != "last_year", item.pk))

    @cached_property
    def account(self) -> Account:
        return account_of(self.assessment, self.reader)

    @property
    def has_own_result(self) -> bool:
        return self.reader.role in SUBJECT_ROLES and own_told(self.reader).filter(assessment=self.assessment).exists()

    @cached_property
    def _possible(self) -> list[Transition[Assessment]]:
        return allowed_among(self.reader, (DECIDE, CLOSE_LIST, ADD), self.assessment)

    @property
    def decides(self) -> bool:
        return self.reader.role not in SUBJECT_ROLES and DECIDE in self._possible

    @cached_property
    def to_decide(self) -> list[Item | Candidate]:
        """Return the deputy's proposals and the problems that await this reader's decision."""
        return [*self.account.proposals, *self.account.undecided] if self.decides else []

    @cached_property
    def rules(self) -> bool:
        """Whether the reader answers voters; also on a list that was closed at sealing."""
        return bool(self.account.awaiting_ruling) and self.is_office

    @cached_property
    def is_office(self) -> bool:
        """Whether the reader reads what stays with the office."""
        return is_office_for(self.reader, self.assessment)

    @cached_property
    def signs_off(self) -> bool:
        return rules_of(self.assessment.plan).sign_off

    @property
    def next_list(self) -> Assessment | None:
        """That of the following deputy in the plan, for whoever reads several."""
        if self.reader.role in SUBJECT_ROLES:
            return None
        later = lists_visible_to(self.reader).filter(plan=self.assessment.plan_id, order__gt=self.assessment.order)
        return later.filter(participation=Participation.ACTIVE).order_by("order").first()

    @cached_property
    def to_plan(self) -> set[int]:
        """The items that await their measure from this reader."""
        unplanned = [item.pk for item in self.items if item.state == ItemState.OPEN]
        return set(PLAN.open_to(self.reader).filter(pk__in=unplanned).values_list("pk", flat=True))

    @cached_property
    def next_item(self) -> Item | None:
        """The first item at which it is the reader's turn."""
        is_own = self.reader.role in SUBJECT_ROLES
        if is_own and self.to_plan:
            return next(item for item in self.items if item.pk in self.to_plan)
        turn = HAND_IN if is_own else SIGN_OFF
        waiting = [item.pk for item in self.items if item.state in turn.within]
        return turn.open_to(self.reader).filter(pk__in=waiting).order_by("pk").first() if waiting else None

    @cached_property
    def to_word(self) -> list[Item]:
        stale = self.account.to_word
        correctable = CORRECT.open_to(self.reader).filter(pk__in=[item.pk for item in stale]) if stale else ()
        return [item for item in stale if item in correctable]

    @property
    def figures(self) -> list[dict[str, object]]:
        counts = self.account.counts
        is_shown = counts.raised > len(self.items) or counts.disputed
        return [{"label": words, "value": count} for words, count in named_counts(counts) if count and is_shown]

    @property
    def decisions(self) -> list[tuple[Decision, Item | None]]:
        listed = {item.pk: item for item in self.items}
        return [(decision, listed.get(decision.part_of_id or 0)) for decision in self.account.decisions]

    @cached_property
    def signs(self) -> bool:
        return CLOSE_LIST in self._possible

    @cached_property
    def outstanding(self) -> list[str]:
        """Opinions that may yet bring a problem, for whoever closes the list."""
        return outstanding([self.assessment]) if self.signs else []

    @cached_property
    def may_add(self) -> bool:
        """Whether this user may add a problem to the list."""
        return self.closing is None and ADD in self._possible

    @cached_property
    def records(self) -> bool:
        """Whether this user may enter the deputy's measures and progress from paper."""
        has_work = self.closing is None or bool(self.open_count)
        return has_work and may_record(self.reader, CLOSE_LIST, self.assessment)

    @property
    def is_poor(self) -> bool:
        return bool(with_poor_result([self.assessment])) and not self.has_passed_again

    @cached_property
    def has_passed_again(self) -> bool:
        return bool(passed_again([self.assessment]))

    @property
    def has_left(self) -> bool:
        return bool(self.open_count) and END.role_may(self.reader) and has_left_office(self.assessment)

    @cached_property
    def _closings(self) -> list[ListClosing]:
        return list(self.assessment.listclosings.select_related("closed_by__user", "reopened_by__user", "recording"))

    @property
    def closing(self) -> ListClosing | None:
        return next((row for row in reversed(self._closings) if row.reopened_at is None), None)

    @property
    def closings(self) -> list[dict[str, object]]:
        """Closings and reopenings, oldest first."""
        rows = self._closings
        events = [history_of_closings([row]) for row in rows]
        for row, (closed, *_reopened) in zip(rows, events, strict=True):
            closed["recording"] = row.recording
        return [event for pair in events for event in pair]

    @property
    def reopenable(self) -> bool:
        return self.closing is not None and allowed(self.reader, REOPEN_LIST, self.assessment)

    @property
    def open_count(self) -> int:
        return sum(item.is_outstanding for item in self.items)

    @property
    def has_closing(self) -> bool:
        """Whether closing the list is offered: where items are signed off, or a poor result asks for some."""
        return self.signs and self.may_add and (self.signs_off if self.items else self.is_poor)

    @cached_property
    def candidates(self) -> list[Candidate]:
        """What was raised and is not decided. A subject reads ballot comments and the letter only once told."""
        if self.decides or told_result(self.assessment):
            return self.account.unanswered
        with_result = {ItemSource.REMARK, ItemSource.REVIEW}
        return [candidate for candidate in self.account.unanswered if candidate.source not in with_result]
