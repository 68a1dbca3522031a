"""The office's to-do for each objection to an appraisal."""

from collections.abc import Sequence

from django.utils.translation import gettext_lazy as _

from evaluation.appraisal.models import AppraisalObjection
from evaluation.appraisal.transitions import REPLY
from evaluation.core import todos
from evaluation.core.models import Todo
from evaluation.core.todos import Kind, Subject, Who
from evaluation.roster.states import Role

ANSWER = Kind(REPLY.name, _("Reply to an objection to the appraisal"), "appraisal_objection", (REPLY.name,))


def objection_todos(objections: Sequence[AppraisalObjection]) -> list[Todo]:
    waiting = (objection for objection in objections if not objection.reply)
    return [ANSWER.ask(Who(Role.ORGANISER), each, congress_id=each.appraisal.congress_id) for each in waiting]


def _label(pk: int, name: str) -> tuple[str, str]:
    return str(pk), name


todos.derive(
    AppraisalObjection,
    Subject(
        AppraisalObjection.objects.select_related("appraisal").all, objection_todos,
        shown=("id", "mandate__deputy__name"), label=_label,
    ),
)  # fmt: skip
