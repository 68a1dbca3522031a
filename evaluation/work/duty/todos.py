"""To-dos for checking duty records: one per checker and month, however many entries there are.

In Shigu, deputies submit entries at the end of a month and get their points early in the next (月初).
"""

from collections.abc import Iterator, Sequence
from datetime import date, datetime, timedelta

from django.db.models import Min, OuterRef, Subquery
from django.db.models.functions import Coalesce
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from evaluation.base.core import todos
from evaluation.base.core.calendar import working_days_from
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import Reminders, Subject, TodoKind, Who
from evaluation.base.roster.accounts.lapsing import in_force
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.duty.models import Decision, Month, Record
from evaluation.work.duty.states import UNDECIDED, RecordState

FIRST = TodoKind("duty.check_records", _("Check deputies' entries"), "check_records", ("duty.check_record",))
AGAIN = TodoKind("duty.recheck_records", _("Recheck deputies' entries"), "check_records", ("duty.verify_record",))
WORKING_DAYS = 5  # into the next month: our interpretation of 月初
REMINDERS = Reminders(before=(1,), after=(2, 5))


def due_on(month: Month) -> date:
    last = (month.first_day + timedelta(days=31)).replace(day=1) - timedelta(days=1)
    return working_days_from(last, WORKING_DAYS)


def month_todos(months: Sequence[Month]) -> Iterator[Todo]:
    """Assign the first check to group leaders or the office, and the second to the office."""
    waiting = Record.objects.filter(month__in=months, state__in=UNDECIDED).order_by()
    leaders = _leaders({month.congress_id for month in months})
    since: dict[tuple[int, str, int | None], datetime] = {}  # when the oldest entry came to this checker
    came = Coalesce(
        Subquery(Decision.objects.filter(record=OuterRef("pk")).order_by("-pk").values("at")[:1]), "made_at"
    )
    rows = waiting.values_list("month", "state", "mandate__group", "mandate__deputy").annotate(came=Min(came))
    for month_id, state, group, deputy, came_at in rows:
        first = state == RecordState.CLAIMED
        # The office checks a leader's own entries, unless the group has another leader.
        led = first and leaders.get(group, {deputy}) - {deputy}
        asked = (month_id, (FIRST if first else AGAIN).name, group if led else None)
        since[asked] = min(came_at, since.get(asked, came_at))
    found = {month.pk: month for month in months}
    for (month_id, kind, group_id), came_at in sorted(since.items(), key=str):
        month, who = found[month_id], Who(Role.GROUP_LEADER if group_id else Role.ORGANISER, group_id=group_id)
        due = due_on(month)
        if (came_on := timezone.localdate(came_at)) > due:  # a late entry is not the checker's delay
            due = working_days_from(came_on, WORKING_DAYS)
        yield todos.KINDS[kind].ask(who, month, congress_id=month.congress_id, part=str(group_id or ""), due_on=due)


def month_to_check(by: Membership) -> Month | None:
    """The oldest month whose entries wait for somebody in this role."""
    group = by.group_id if by.role == Role.GROUP_LEADER else None
    asked = Todo.objects.filter(kind__in=(FIRST.name, AGAIN.name), congress=by.congress_id, role=by.role, group=group)
    return Month.objects.filter(pk__in=asked.values("subject_id")).first()


def _leaders(congresses: set[int]) -> dict[int | None, set[int | None]]:
    """Group → the deputies who lead it."""
    found: dict[int | None, set[int | None]] = {}
    running = in_force().filter(congress__in=congresses, role=Role.GROUP_LEADER)
    for group, deputy in running.values_list("group", "deputy"):
        found.setdefault(group, set()).add(deputy)
    return found


def _label(first_day: str) -> tuple[str, str]:
    month = Month(first_day=date.fromisoformat(first_day))
    return month.code, str(month)


todos.derive(Month, Subject(Month.objects.all, month_todos, shown=("first_day",), label=_label, reminders=REMINDERS))
