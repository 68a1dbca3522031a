"""Required reading to-dos. All deputies share one row per text, because there may be ten thousand of them.

The home page uses `unread` to hide the texts that a deputy has already read.
"""

from collections.abc import Iterator, Sequence

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import Subject, TodoKind, Who
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.library.models import Reading, Text

READ = TodoKind("library.read", _("Read training material"), "text", ("library.read_text",))


def text_todos(texts: Sequence[Text]) -> Iterator[Todo]:
    for one in texts:
        if one.read_by and one.is_current:
            yield READ.ask(Who(Role.DEPUTY), one, congress_id=one.congress_id, due_on=one.read_by)


def unread(who: Membership) -> Q:
    """Match reading to-dos for texts that this deputy has not read."""
    read = Reading.objects.filter(mandate__deputy=who.deputy_id or 0).values("text")
    return Q(kind=READ.name) & ~Q(subject_id__in=read)


todos.derive(Text, Subject(Text.objects.all, text_todos))
