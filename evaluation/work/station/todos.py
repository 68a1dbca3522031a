"""To-dos for concerns addressed to a particular deputy. The station's own prompts are in `asks`."""

from collections.abc import Iterator, Sequence

from django.utils.translation import gettext_lazy as _

from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import Reminders, Subject, TodoKind, Who
from evaluation.base.roster.states import Role
from evaluation.work.station.models import Concern
from evaluation.work.station.queries import RuleBook, due_on
from evaluation.work.station.states import State

WRITTEN = TodoKind(
    "station.written", _("A voter has sent you a message"), "concern", ("station.answer", "station.take_up")
)
REMINDERS = Reminders(before=(1,), after=(1, 5))  # our choice, as no regulation sets them


def concern_todos(concerns: Sequence[Concern]) -> Iterator[Todo]:
    for one in concerns:
        if one.addressed_to and one.state == State.HEARD:
            last = due_on(one, RuleBook(one.congress_id).on(one.clock_from))
            who = Who(Role.DEPUTY, deputy_id=one.addressed_to.deputy_id)
            yield WRITTEN.ask(who, one, congress_id=one.congress_id, due_on=last)


todos.derive(Concern, Subject(Concern.objects.select_related("addressed_to").all, concern_todos, reminders=REMINDERS))
