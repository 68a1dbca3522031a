"""To-dos for publishing a quarter."""

from collections.abc import Sequence

from django.utils.translation import gettext_lazy as _

from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import Kind, Subject, Who
from evaluation.base.roster.states import Role
from evaluation.outcomes.points.models import Quarter
from evaluation.outcomes.points.presenters.quarters import title_of
from evaluation.outcomes.points.states import QuarterState

PUBLISH = Kind("points.publish_quarter", _("Publish points"), "quarter", ("points.publish_quarter",))


def quarter_todos(quarters: Sequence[Quarter]) -> list[Todo]:
    shown = (quarter for quarter in quarters if quarter.state == QuarterState.SHOWN)
    return [
        PUBLISH.ask(Who(Role.ORGANISER), quarter, congress_id=quarter.congress_id, due_on=quarter.publish_from)
        for quarter in shown
    ]


def _label(code: str, year: int, number: int) -> tuple[str, str]:
    return code, title_of(Quarter(year=year, number=number))


todos.derive(Quarter, Subject(Quarter.objects.all, quarter_todos, shown=("code", "year", "number"), label=_label))
