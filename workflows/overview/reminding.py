"""Manual reminders (催办): whoever leads the year sees who is late or due next, and chooses whom to remind."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext_noop

from evaluation.base.core.models import Notice, Todo
from evaluation.base.core.notices import send
from evaluation.base.core.references import refer_to_subject
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import serialise
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.visible import SEES_WHOLE_CONGRESS
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.todos import period_of
from evaluation.cycle.plan.transitions import REMIND
from workflows.overview.chat_texts import ChatTexts
from workflows.overview.inbox import TodoRow, lines
from workflows.overview.people import Person, assignees_of

PLEASE = gettext_noop("%(step)s: due on %(date)s. This needs your prompt attention. %(about)s")


@dataclass(frozen=True, slots=True)
class Awaited:
    """A to-do that the user is waiting for, with its assignees."""

    line: TodoRow
    people: list[Person]
    reminded_on: date | None
    texts: ChatTexts

    @property
    def chat_text(self) -> str:
        """Return a chat reminder addressed to the first assignee."""
        return self.texts.for_person(self.people[0].name, [self.line.todo])

    @property
    def has_account(self) -> bool:
        """Return whether any assignee has an account, and so can receive a notice."""
        return any(person.user_id for person in self.people)


def awaited(plan: Plan, by: Membership, kinds: Iterable[str] = ()) -> list[Awaited]:
    """Return other people's dated to-dos in this plan, the earliest first. A group leader sees only the group's."""
    todos = dated_todos(plan, by)
    todos = todos.filter(kind__in=kinds) if kinds else todos
    others = _others(todos, by)
    days = last_reminded(person.user_id for people in others.values() for person in people if person.user_id)
    shown = (line for line in lines(todos) if others[line.todo.pk])
    texts = ChatTexts(plan.congress, [plan])
    return [Awaited(line, others[line.todo.pk], days.get(line.todo.pk), texts) for line in shown]


def text_for_group(plan: Plan, rows: Iterable[Awaited], until: date | None) -> str:
    """Return one group chat reminder for everything that is due by `until`."""
    due = (row.line.todo for row in rows if until and row.line.todo.due_on and row.line.todo.due_on <= until)
    return ChatTexts(plan.congress, [plan]).for_group(due)


def last_reminded(users: Iterable[int]) -> dict[int, date]:
    """Return the date of the latest manual reminder to any of these users, by the primary key of its to-do."""
    sent = Notice.objects.filter(user__in=set(users), about__startswith="please:").order_by("pk")
    return {int(about.split(":")[1]): timezone.localdate(at) for about, at in sent.values_list("about", "made_at")}


def to_chase(todos: Sequence[Todo], by: Membership) -> int:
    """Return how many of these to-dos belong to other people, which is the length of `awaited`."""
    own = {role.deputy_id for role in getattr(by.user, "roles_now", None) or by.user.memberships.all()}
    # Another deputy can always be notified or telephoned, so there is no need to load hundreds of accounts.
    others = _others([todo for todo in todos if not todo.deputy_id or todo.deputy_id in own], by)
    return sum(todo.pk not in others or bool(others[todo.pk]) for todo in todos)


def _others(todos: Iterable[Todo], by: Membership) -> dict[int, list[Person]]:
    people = assignees_of(todos)
    return {todo: [person for person in behind if person.user_id != by.user_id] for todo, behind in people.items()}


def dated_todos(plan: Plan, by: Membership) -> QuerySet[Todo]:
    todos = Todo.objects.filter(period=period_of(plan), due_on__isnull=False).order_by("due_on", "pk")
    return todos if by.role in SEES_WHOLE_CONGRESS else todos.filter(group=by.group_id or 0)


def next_day(rows: Iterable[Awaited]) -> date | None:
    """Return the next due date from today on, or the latest one if everything is overdue."""
    days, today = [row.line.todo.due_on for row in rows if row.line.todo.due_on], timezone.localdate()
    return min((day for day in days if day >= today), default=max(days, default=None))


@action(REMIND)
def remind_people(*, plan: Plan, todos: Iterable[int], by: Membership) -> Logged[int]:
    """Remind the assignees of these to-dos (primary keys), at most once a day. Return the number of notices sent."""
    chosen = set(todos)
    asked = (row for row in awaited(plan, by) if row.line.todo.pk in chosen)
    notices = send([_reminder(row.line, person.user_id) for row in asked for person in row.people if person.user_id])
    return Logged(len(notices), {"notices": len(notices)})


def _reminder(line: TodoRow, user_id: int) -> Notice:
    todo, today = line.todo, timezone.localdate()
    facts = serialise({"step": line.title, "about": line.about, "date": todo.due_on or today})
    facts |= refer_to_subject("about", todo.subject_type, todo.subject_id)
    return Notice(
        congress_id=todo.congress_id,
        user_id=user_id,
        about=f"please:{todo.pk}:{today}",
        text=PLEASE,
        facts=facts,
        link=line.url,
        due_on=todo.due_on,
    )
