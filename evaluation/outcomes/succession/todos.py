"""The office is asked to look at an appraisal's flags, and whoever opened a case for its next step."""

from collections.abc import Iterator, Sequence

from django.db.models import Exists, OuterRef
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.base.core.signals import event_logged
from evaluation.base.core.todos import Subject, TodoKind, Who
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.outcomes.appraisal.states import AppraisalState
from evaluation.outcomes.appraisal.todos import finalising_todos
from evaluation.outcomes.succession import transitions
from evaluation.outcomes.succession.grounds import APPRAISAL, Grounds
from evaluation.outcomes.succession.models import ExitCase
from evaluation.outcomes.succession.states import UNDER_WAY

STEPS = (
    transitions.RECORD_TALK,
    transitions.DECIDE,
    transitions.ADVISE,
    transitions.RESIGN,
    transitions.ACCEPT,
    transitions.CLOSE,
    transitions.END_BY_LAW,
)
LOOK = TodoKind(
    "succession.look", _("See who needs a talk after the appraisal"), "appraisal_flags", (transitions.OPEN_CASE.name,)
)
GO_ON = TodoKind(
    "succession.go_on", _("Talk or resignation: record the next step"), "exit_case", tuple(step.name for step in STEPS)
)
# what changes these to-dos without being about their rows
ELSEWHERE = {
    "roster.close_term",
    "roster.end_mandate",
    "roster.resume_mandate",
    "roster.import_roster",
    "roster.undo_import",
    "roster.reopen_term",
    "roster.take_back_term",
    transitions.SET_GROUNDS.name,
    transitions.OPEN_CASE.name,
    transitions.DELETE_CASE.name,
}


def flag_todos(appraisals: Sequence[Appraisal]) -> Iterator[Todo]:
    for appraisal in (appraisal for appraisal in appraisals if appraisal.state == AppraisalState.FINAL):
        due = appraisal.deputy_appraisals.filter(talk=True, mandate__ended_on=None)
        cases = ExitCase.objects.filter(mandate=OuterRef("mandate"), opened_at__gte=appraisal.finalised_at)
        earlier = ExitCase.objects.filter(mandate__in=due.values("mandate")).values_list("mandate", "marks")
        answered = [mandate for mandate, marks in earlier if f"{APPRAISAL}:{appraisal.year}" in marks]
        waiting = due.exclude(Exists(cases)).exclude(mandate__in=answered)
        if waiting.exists() and APPRAISAL in Grounds(appraisal.congress_id).used:
            yield LOOK.ask(Who(Role.ORGANISER), appraisal, congress_id=appraisal.congress_id)


def _appraisal_todos(appraisals: Sequence[Appraisal]) -> list[Todo]:
    return [*finalising_todos(appraisals), *flag_todos(appraisals)]


def case_todos(cases: Sequence[ExitCase]) -> Iterator[Todo]:
    """Not for all organisers: one of them may be the deputy."""
    for case in cases:
        if case.state in UNDER_WAY and case.mandate.ended_on is None:
            yield GO_ON.ask(Who(Role.ORGANISER, member_id=case.opened_by_id), case, congress_id=case.congress_id)


def follow(by: Membership, action: str, **_kwargs: object) -> None:
    if action in ELSEWHERE:
        for model, states in ((Appraisal, [AppraisalState.FINAL]), (ExitCase, UNDER_WAY)):
            rows = model.objects.filter(congress=by.congress_id, state__in=states)
            if ids := list(rows.values_list("pk", flat=True)):
                todos.refresh(model, ids)


def _year_label(code: str, year: int) -> tuple[str, str]:
    return code, gettext("%(year)s appraisal") % {"year": year}


todos.derive(Appraisal, Subject(Appraisal.objects.all, _appraisal_todos, shown=("code", "year"), label=_year_label))
todos.derive(
    ExitCase,
    Subject(ExitCase.objects.select_related("mandate").all, case_todos, shown=("code", "mandate__deputy__name")),
)
event_logged.connect(follow)
