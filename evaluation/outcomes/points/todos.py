"""To-dos for publishing a quarter, and for saying which source counts."""

from collections.abc import Sequence
from datetime import date

from django.utils.translation import gettext_lazy as _

from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import Subject, TodoKind, Who
from evaluation.base.roster.states import Role
from evaluation.outcomes.points.models import Quarter, SourceChoice
from evaluation.outcomes.points.presenters.quarters import title_of
from evaluation.outcomes.points.states import QuarterState
from evaluation.outcomes.points.wording import months_between

PUBLISH = TodoKind("points.publish_quarter", _("Publish points"), "quarter", ("points.publish_quarter",))
CHOOSE = TodoKind("points.choose_sources", _("Ledger or records"), "points_sources", ("points.choose_sources",))


def quarter_todos(quarters: Sequence[Quarter]) -> list[Todo]:
    shown = (quarter for quarter in quarters if quarter.state == QuarterState.SHOWN)
    return [
        PUBLISH.ask(Who(Role.ORGANISER), quarter, congress_id=quarter.congress_id, due_on=quarter.publish_from)
        for quarter in shown
    ]


def _label(code: str, year: int, number: int) -> tuple[str, str]:
    return code, title_of(Quarter(year=year, number=number))


def choice_todos(choices: Sequence[SourceChoice]) -> list[Todo]:
    asking = (choice for choice in choices if choice.is_asking)
    return [CHOOSE.ask(Who(Role.ORGANISER), choice, congress_id=choice.ledger.congress_id) for choice in asking]


def _choice_label(first_day: str, last_day: str) -> tuple[str, str]:
    first, last = date.fromisoformat(first_day), date.fromisoformat(last_day)
    return str(first.year), months_between(first, last)


_choices = SourceChoice.objects.select_related("ledger").defer("ledger__rows", "ledger__replaces").all
todos.derive(SourceChoice, Subject(_choices, choice_todos, shown=("first_day", "last_day"), label=_choice_label))
todos.derive(Quarter, Subject(Quarter.objects.all, quarter_todos, shown=("code", "year", "number"), label=_label))
