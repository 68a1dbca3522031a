"""Finds what a user is waiting for: other people's to-dos, with their names and telephone numbers."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from functools import reduce
from itertools import zip_longest
from operator import or_
from typing import Any

from django.db.models import BooleanField, ExpressionWrapper, Min, Q
from django.urls import reverse
from django.utils.translation import gettext as _

from documents.vocabulary import reword
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import WRITTEN, title_of
from evaluation.base.core.transitions import NOBODY
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.visible import SEES_WHOLE_CONGRESS
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import Participation
from evaluation.cycle.plan.todos import period_of
from evaluation.cycle.rectification.todos import CARRY_OUT, RULE
from evaluation.cycle.report.states import ReportState
from workflows.kinds import PRIVATE
from workflows.overview.chat_texts import REPORTS, ChatTexts
from workflows.overview.people import Addressee, Person, addressee_of, assignees_of

SHOWN = 5  # people named for each kind of to-do; the year's page lists all


@dataclass(frozen=True, slots=True)
class Waiting:
    """Other people's open to-dos of one kind in one plan.

    `missing` is the number of those to-dos. `done` is the number of reports handed in, and None for other kinds.
    """

    plan: Plan
    kinds: tuple[str, ...]
    shown: list[Person]
    awaited: int  # the number of people, including those not shown
    missing: int
    due_on: date | None
    done: int | None = None
    reminds: bool = False
    deputy_id: int | None = None  # the deputy to whom the first to-do is assigned
    days: tuple[date | None, ...] = ()  # each shown person's deadline; empty if all have `due_on`
    chat_text: str = ""  # a reminder for the group chat, if the user may send reminders

    @property
    def rows(self) -> list[tuple[Person, date | None]]:
        """Return (person, deadline) for each person shown. The deadline is None if it is the same for all."""
        return list(zip_longest(self.shown, self.days))

    @property
    def title(self) -> str:
        return reword(_("Duty reports") if self.done is not None else str(title_of(self.kinds[0])), self.plan.subjects)

    @property
    def is_rectification(self) -> bool:
        return self.kinds[0].startswith("rectification.")

    @property
    def ledger_url(self) -> str:
        """Return the URL of the page on which the office enters these measures or their progress."""
        return reverse("progress_sheet" if CARRY_OUT.name in self.kinds else "measures_sheet", args=[self.plan.code])

    @property
    def more(self) -> int:
        return self.awaited - len(self.shown)


def handed_in_to(who: Membership) -> Q:
    """Return a Q that selects the assessments whose reports `who` follows, and which are submitted or accepted."""
    is_in = Q(participation=Participation.ACTIVE, report__state__in=(ReportState.SUBMITTED, ReportState.ACCEPTED))
    if who.role == Role.GROUP_LEADER:
        return is_in & Q(group=who.group_id)
    return is_in if _counts_reports(who) else NOBODY


def _counts_reports(who: Membership) -> bool:
    return who.role == Role.GROUP_LEADER or who.role in SEES_WHOLE_CONGRESS


def todos_seen_by(mine: Iterable[Membership], under_way: Iterable[Plan]) -> list[Any]:
    """Return to-dos of these plans as named tuples, the earliest first.

    All those that concern the user's memberships are included, with `seen` true. Of the rest, one of each kind is
    included, which is enough to tell the stages under way.
    """
    seen = reduce(or_, map(_seen, mine))
    todos = Todo.objects.filter(period__in=[period_of(plan) for plan in under_way]).exclude(kind__in=PRIVATE)
    telling = todos.exclude(kind=RULE.name)
    of_each_kind = telling.order_by().values("period", "kind").annotate(first=Min("pk")).values("first")
    rows = todos.filter(seen | Q(pk__in=of_each_kind)).annotate(seen=ExpressionWrapper(seen, BooleanField()))
    return list(rows.values_list("pk", "period", "kind", "congress_id", "seen", *WRITTEN, named=True))


def waiting_for(who: Membership, todos: Iterable[Todo], under_way: Iterable[Plan]) -> list[Waiting]:
    """Group other people's to-dos by plan and kind. The plans must be annotated with `handed_in` and `reminds`."""
    plans: dict[str, Any] = {period_of(plan): plan for plan in under_way}
    sorts: dict[tuple[str, tuple[str, ...]], list[Todo]] = defaultdict(list)
    for todo in todos:
        sorts[todo.period, REPORTS if todo.kind in REPORTS else (todo.kind,)].append(todo)
    samples = {sort: _to_look_up(of_kind) for sort, of_kind in sorts.items()}
    people = assignees_of(todo for named, _others in samples.values() for todo in named)
    waiting = []
    for (period, kinds), of_kind in sorts.items():
        plan, (named, others) = plans[period], samples[period, kinds]
        awaited: dict[Person, date | None] = {}
        for todo in named:
            for person in people[todo.pk]:
                if person.user_id != who.user_id:
                    awaited.setdefault(person, todo.due_on)
        done, count = plan.handed_in if kinds == REPORTS and _counts_reports(who) else None, len(awaited) + others
        if awaited:
            first, shown = of_kind[0], list(awaited)[:SHOWN]
            days = tuple(awaited[person] for person in shown)
            days = days if set(days) != {first.due_on} else ()
            text = ChatTexts(who.congress, [plan]).for_group([first]) if plan.reminds else ""
            waiting.append(
                Waiting(
                    plan,
                    kinds,
                    shown,
                    count,
                    len(of_kind),
                    first.due_on,
                    done,
                    plan.reminds,
                    first.deputy_id,
                    days,
                    text,
                )
            )
    return waiting


def _to_look_up(todos: list[Todo]) -> tuple[list[Todo], int]:
    """Return the earliest to-do of each assignee, and the number of deputies left out.

    Deputies are included only among the first `SHOWN` assignees.
    """
    earliest: dict[Addressee, Todo] = {}
    for todo in todos:
        earliest.setdefault(addressee_of(todo), todo)
    named = [todo for number, todo in enumerate(earliest.values()) if number < SHOWN or not todo.deputy_id]
    return named, len(earliest) - len(named)


def _seen(who: Membership) -> Q:
    """Return a Q for the to-dos that concern this membership.

    The office sees all, a group leader those of the group, and a deputy those about the deputy. A voter's dispute is
    hidden from the deputy, because its timing could reveal who raised it.
    """
    if who.role in (Role.ORGANISER, Role.PRESIDIUM):
        return Q(congress=who.congress_id)
    if who.role == Role.GROUP_LEADER:
        return Q(congress=who.congress_id, group=who.group_id)
    if who.role == Role.DEPUTY:
        about = Assessment.objects.filter(mandate__deputy=who.deputy_id).values("pk")
        return Q(subject_type="plan.assessment", subject_id__in=about) & ~Q(kind=RULE.name)
    return NOBODY
