"""The office's to-dos of an appraisal: each objection, and finalising it after the deputies' check."""

from collections.abc import Sequence

from django.utils.translation import gettext_lazy as _

from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import Subject, TodoKind, Who
from evaluation.base.roster.states import Role
from evaluation.outcomes.appraisal.models import Appraisal, AppraisalObjection
from evaluation.outcomes.appraisal.transitions import FINALISE, REPLY

ANSWER = TodoKind(REPLY.name, _("Reply to an objection to the appraisal"), "appraisal_objection", (REPLY.name,))
_FINALISE = TodoKind(FINALISE.name, _("Finalise appraisal"), "appraisal", (FINALISE.name,))


def objection_todos(objections: Sequence[AppraisalObjection]) -> list[Todo]:
    waiting = (objection for objection in objections if not objection.reply)
    return [ANSWER.ask(Who(Role.ORGANISER), each, congress_id=each.appraisal.congress_id) for each in waiting]


def finalising_todos(appraisals: Sequence[Appraisal]) -> list[Todo]:
    """A model has one rule, so `succession.todos` registers these together with its own."""
    checked = (each for each in appraisals if each.check_until and not each.finalised_at)
    return [_FINALISE.ask(Who(Role.ORGANISER), each, congress_id=each.congress_id) for each in checked]


def _label(pk: int, name: str) -> tuple[str, str]:
    return str(pk), name


todos.derive(
    AppraisalObjection,
    Subject(
        AppraisalObjection.objects.select_related("appraisal").all,
        objection_todos,
        shown=("id", "mandate__deputy__name"),
        label=_label,
    ),
)
