"""The office's to-dos: one for a plan's public entries that no unit has yet, and one for each matter that a unit has.

No step of a flow waits for them, and they outlast the year. That is why their period is not the plan's.
"""

from collections.abc import Iterator, Sequence

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery
from django.utils.translation import gettext_lazy as _

from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import Reminders, Subject, TodoKind, Who
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import IN_FORCE
from evaluation.cycle.plan.todos import period_of, plan_reminders
from evaluation.cycle.rectification.matters import transitions
from evaluation.cycle.rectification.matters.queries import public_matters
from evaluation.cycle.rectification.models import PlanOfMatters, PublicMatter
from evaluation.cycle.rectification.states import MatterState
from evaluation.cycle.result.models import VoterRemark

HAND_OVER = TodoKind(
    "matters.hand_over", _("Assign public matters to units"), "matters_sheet", (transitions.HAND_OVER.name,)
)
FOLLOW = TodoKind("matters.follow", _("Get and record the unit's reply"), "matters_sheet", (transitions.REPLY.name,))
_PERIOD = "matters of "
_OFFICE = Who(Role.ORGANISER)


def shows_matters() -> Q:
    """Return an annotation for plans: whether it has a matter, or a public entry that was passed on."""
    asked = Todo.objects.filter(subject_type="rectification.planofmatters", subject_id=OuterRef("pk"))
    return Q(Exists(PublicMatter.objects.filter(plan=OuterRef("pk")))) | Q(Exists(asked))


def has_late_matter() -> Exists:
    """Return an annotation for plans: whether a unit is late with one of its matters."""
    own = PublicMatter.objects.filter(plan=OuterRef(OuterRef("pk"))).values("pk")
    return Exists(todos.late().filter(subject_type="rectification.publicmatter", subject_id__in=own))


def bears_on_matters() -> Q:
    """Return an annotation for plans: whether it has, or may now need, one of these to-dos."""
    plan = OuterRef("pk")
    public: tuple[QuerySet[Opinion | Remark | VoterRemark], ...] = (
        Opinion.objects.filter(assessment__plan=plan),
        Opinion.objects.filter(in_plan=plan),
        Remark.objects.filter(agenda_item__assessment__plan=plan),
        VoterRemark.objects.filter(assessment__plan=plan),
    )
    return Q(shows_matters(), *(Exists(rows.filter(is_public=True)) for rows in public), _connector=Q.OR)


def still_asked(plan: Plan) -> tuple[list[tuple[str, str]], bool]:
    """Return the title and unit of each matter that a unit has, and whether anything is still to be assigned."""
    matter = PublicMatter.objects.filter(pk=OuterRef("subject_id"))
    asked = Todo.objects.filter(congress=plan.congress_id, period=_PERIOD + period_of(plan)).order_by("subject_id")
    rows = asked.values_list("kind", Subquery(matter.values("title")), Subquery(matter.values("unit")))
    with_units = [(title, unit) for kind, title, unit in rows if kind == FOLLOW.name]
    return with_units, any(kind == HAND_OVER.name for kind, _title, _unit in rows)


def refresh_matters(plan: Plan) -> None:
    """Refresh the to-dos about the plan's public matters. The plan may have that annotation, under its name."""
    if getattr(plan, "bears_on_matters", True):
        todos.refresh(PlanOfMatters, [plan.pk])
        todos.refresh(PublicMatter, plan.matters.values_list("pk", flat=True))


def _of_plans(plans: Sequence[Plan]) -> Iterator[Todo]:
    for plan in plans:
        found = public_matters([plan.pk])
        if found.unplaced or not all(matter.is_handed_over for matter in found.matters):
            yield HAND_OVER.ask(_OFFICE, plan, congress_id=plan.congress_id, period=_PERIOD + period_of(plan))


def _of_matters(rows: Sequence[PublicMatter]) -> Iterator[Todo]:
    standing = {matter.row.pk for matter in public_matters([row.plan_id for row in rows]).matters} if rows else set()
    for row in rows:
        if row.pk in standing:
            period = _PERIOD + period_of(row.plan)
            yield FOLLOW.ask(_OFFICE, row, congress_id=row.congress_id, period=period, due_on=row.due_on)


def _with_a_unit(rows: QuerySet[PublicMatter]) -> QuerySet[PublicMatter]:
    return rows.filter(state=MatterState.HANDED_OVER, plan__state__in=IN_FORCE).select_related("plan")


def _label(code: str, title: str, unit: str) -> tuple[str, str]:
    return code, f"{title} · {unit}"


def _reminders(period: str) -> Reminders:
    return plan_reminders(period.removeprefix(_PERIOD))


# They are refreshed while the plan or its process is locked. Locking a row after the process could deadlock.
todos.derive(
    PlanOfMatters,
    Subject(PlanOfMatters.objects.all, _of_plans, lambda plans: plans.filter(state__in=IN_FORCE), lock=False),
)
todos.derive(
    PublicMatter,
    Subject(
        PublicMatter.objects.all,
        _of_matters,
        _with_a_unit,
        lock=False,
        shown=("plan__code", "title", "unit"),
        label=_label,
        reminders=_reminders,
    ),
)
