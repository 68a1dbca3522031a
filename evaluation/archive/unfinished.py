"""What a year still waits for, before it is sealed: read from the rows of the deputies, like everybody's to-dos."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import date

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.core.todos import Kind, wanted
from evaluation.core.wording import join_words
from evaluation.plan.models import Assessment, Plan
from evaluation.plan.queries import taking_part
from evaluation.rectification import todos as rectification
from evaluation.report import todos as report
from evaluation.result import todos as result

# without these the papers of the year would lack something
FIRST = (report.DRAFT, report.REVISE, report.REVIEW, result.TELL, result.ANSWER, rectification.PLAN)
# these may be cut off, if whoever seals says so; a list that is only to be closed loses nothing
RUNNING = (result.ACKNOWLEDGE, result.TAKE_NOTE, rectification.CARRY_OUT, rectification.SIGN_OFF)
NAMED = 6


@dataclass(frozen=True, slots=True)
class Unfinished:
    """One line for each thing that is still to be done, with the people and the last day."""

    first: list[str]
    running: list[str]


def unfinished(plan: Plan) -> Unfinished:
    """What has to be done before sealing, and what sealing would cut off."""
    active = taking_part(plan).select_related("mandate__deputy")
    reporting = {about.pk: about.mandate.deputy.distinct_name for about in active}
    names: dict[str, dict[str, date | None]] = defaultdict(dict)
    for todo in wanted(Assessment, reporting):
        names[todo.kind][reporting[todo.subject_id]] = todo.expires_on
    first = [_line(kind, names[kind.name]) for kind in FIRST if kind.name in names]
    if missing := active.filter(result=None).count():
        first.append(_("Deputies without a result: %(count)s") % {"count": missing})
    return Unfinished(first, [_line(kind, names[kind.name]) for kind in RUNNING if kind.name in names])


def _line(kind: Kind, people: dict[str, date | None]) -> str:
    who = join_words(list(people)[:NAMED])
    if len(people) > NAMED:
        who = _("%(names)s and others (%(count)s people in total)") % {"names": who, "count": len(people)}
    last = max((day for day in people.values() if day), default=None)
    if last is None:
        return _("%(what)s: %(who)s") % {"what": kind.title, "who": who}
    return _("%(what)s, until %(day)s: %(who)s") % {"what": kind.title, "day": date_format(last), "who": who}
