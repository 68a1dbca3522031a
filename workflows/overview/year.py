"""Computes the overview of an annual plan. The number of queries does not grow with its deputies or stages."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from datetime import date
from functools import cache
from typing import Any

from django.db.models import Case, CharField, Count, Exists, Min, OuterRef, Prefetch, Q, QuerySet, Subquery, Value, When
from django.db.models.functions import Cast, Coalesce, Concat
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from evaluation.base.core.models import Todo
from evaluation.base.core.tables import number_of
from evaluation.base.core.todos import owed
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import AgendaItem, Meeting
from evaluation.cycle.meeting.queries import rated_in
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.opinion.outstanding import with_open_poster
from evaluation.cycle.opinion.queries import current_closings, number_heard, released
from evaluation.cycle.plan.models import Assessment, Plan, PlanStep, ScheduleEntry
from evaluation.cycle.plan.on_paper import has_reports_on_paper, stages_on_paper
from evaluation.cycle.plan.queries import counted_in, counting_in, own_part, rules_of, schedule_of
from evaluation.cycle.plan.stages import known_stages
from evaluation.cycle.plan.states import SEALED, Participation, PlanState, Stage
from evaluation.cycle.plan.steps import done_on, is_demanded, listed_stages, steps_of
from evaluation.cycle.plan.todos import period_of, subject_is_late
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.queries import ESCALATED
from evaluation.cycle.rectification.states import DONE, ItemState
from evaluation.cycle.rectification.todos import FOR_MEASURES, outlasting_the_stage
from evaluation.cycle.report import todos as report_todos
from evaluation.cycle.report.models import writing_todos
from evaluation.cycle.result.raised_counts import number_counted
from evaluation.cycle.result.work_deadline import rectification_ends
from workflows.definitions import flow_of, unrecorded
from workflows.graph import nodes_before
from workflows.kinds import PRIVATE, kinds
from workflows.position import WAITING
from workflows.processes import tasks_of

OVER = DONE


def stages_asked(plans: Sequence[Plan], todos: Iterable[Any] | None = None) -> dict[int, set[str]]:
    """Return the stages that have open to-dos, by plan ID.

    To save a query, pass `todos` that include at least one of each open kind.
    """
    periods = {plan.pk: period_of(plan) for plan in plans}
    if todos is None:
        stored = Todo.objects.filter(period__in=periods.values()).order_by()
        todos = stored.values_list("period", "kind", named=True).distinct()
    asked = {(todo.period, todo.kind) for todo in todos if todo.kind not in PRIVATE}
    asked -= {(periods[plan.pk], kind) for plan in plans for kind in outlasting_the_stage(plan)}
    return {pk: {kinds()[kind][1] for of, kind in asked if of == period} for pk, period in periods.items()}


def period_of_plan(plan: OuterRef) -> Concat:
    """Return what `period_of` returns, as an expression for the plan of an outer query."""
    return Concat(Value("plan:"), Cast(plan, CharField()))


def has_running_meeting() -> Exists:
    """Return an annotation for plans: a meeting of the year is under way. Under this name it spares `Year` a query."""
    of_the_year = Q(plan=OuterRef("pk")) | Q(plan__part_of=OuterRef("pk"))
    return Exists(Meeting.objects.filter(of_the_year, state=MeetingState.UNDER_WAY))


def of_the_stage(todos: QuerySet[Todo]) -> QuerySet[Todo]:
    """Narrow to-dos to those of a step's stage, for a subquery on `PlanStep`. Private kinds belong to no stage."""
    by_stage = defaultdict(list)
    for kind, (_kind, stage) in kinds().items():
        if stage and kind not in PRIVATE:
            by_stage[stage].append(kind)
    stage_of_todo = Case(*(When(kind__in=names, then=Value(stage)) for stage, names in by_stage.items()))
    of_plan = todos.filter(period=period_of_plan(OuterRef("plan")))
    return of_plan.alias(its_stage=stage_of_todo).filter(its_stage=OuterRef("stage"))


def steps_with_days(process: str = "") -> Prefetch[Any]:
    """Return a prefetch of a plan's steps, as `dated_steps` annotates them."""
    return Prefetch("steps", dated_steps(process))


def dated_steps(process: str = "") -> QuerySet[PlanStep]:
    """Return the steps of all plans, annotated with everything that decides the state of their stages.

    The query is shorter if the caller names the `process` of the plans that it will ask about.
    """
    return _steps_asking(process, *((name, kind[1]) for name, kind in kinds().items())).all()


@cache  # caches the queryset, which is slow to build, and never its results
def _steps_asking(process: str, *stages_of_kinds: tuple[str, str]) -> QuerySet[PlanStep]:
    days = ScheduleEntry.objects.filter(plan=OuterRef("plan"), stage=OuterRef("stage"))
    dated = PlanStep.objects.annotate(**{day: Subquery(days.values(day)[:1]) for day in ("starts_on", "due_on")})
    rectifying = [kind for kind, stage in stages_of_kinds if stage == Stage.RECTIFICATION]
    of_plan = Todo.objects.filter(period=period_of_plan(OuterRef("plan")))
    items = Item.objects.filter(assessment__plan=OuterRef("plan"))
    todos = of_the_stage(Todo.objects.order_by())
    of_subjects = Count("subject_id", distinct=True, filter=Q(subject_type="plan.assessment"))
    subjects = todos.values("period").annotate(count=of_subjects)
    tasks = tasks_of(OuterRef(OuterRef("plan"))).filter(flow_task__endswith=Concat(Value("."), OuterRef("name")))
    open_items = number_of(Item.objects.exclude(state__in=DONE), "assessment__plan", "plan")
    listed = Assessment.objects.filter(plan=OuterRef("plan"), participation=Participation.ACTIVE)
    return dated.annotate(
        waits=Exists(tasks.filter(status__in=WAITING)),
        was_reached=Exists(tasks),
        done_on=done_on(process),
        still_collects=_only_in(Stage.OPINIONS, Exists(with_open_poster(listed))),
        has_todos=Exists(todos),
        subjects_left=Coalesce(Subquery(subjects.values("count")), 0),
        lacks_measures=_only_in(Stage.RECTIFICATION, Exists(of_plan.filter(kind__in=FOR_MEASURES))),
        first_due=Subquery(of_the_stage(owed()).order_by("due_on").values("due_on")[:1]),
        open_items=Case(When(stage=Stage.RECTIFICATION, then=open_items), default=0),
        has_carried=_only_in(Stage.RECTIFICATION, Exists(items.filter(state=ItemState.CARRIED_OVER))),
        has_items=_only_in(Stage.RECTIFICATION, Exists(items)),
        has_undated_measure=_only_in(Stage.RECTIFICATION, Exists(of_plan.filter(kind__in=rectifying, due_on=None))),
    )


def _only_in(stage: str, exists: Exists) -> Case:
    """Return an annotation that the database works out for the steps of one stage. It is false for the others."""
    return Case(When(stage=stage, then=exists), default=False)


class Year:
    """The overview of an annual plan for one user. A higher congress sees only progress and published results."""

    def __init__(
        self, plan: Plan, reader: Membership, asked: set[str] | None = None, dated: Sequence[Todo] | None = None
    ) -> None:
        """`plan` must be one of `plans_seen_by(reader)`.

        The optional arguments save queries: `asked` holds the stages with open to-dos, and `dated` the to-dos with a
        due date that the reader may see.
        """
        self._dated = dated
        self.plan, self.reader, self._known = plan, reader, asked
        self.today = timezone.localdate()
        self.rules, self._defined = rules_of(plan), known_stages(plan.process)
        self.inside = plan.congress_id == reader.congress_id

    @cached_property
    def schedule(self) -> dict[str, tuple[date, date]]:
        if not self._dated_steps:  # a draft has no steps yet
            return schedule_of(self.plan)
        return {step.stage: (step.starts_on, step.due_on) for step in self._dated_steps if step.due_on}

    @cached_property
    def _dated_steps(self) -> list[Any]:
        is_read = all(hasattr(step, "due_on") for step in self.steps)  # prefetched by `steps_with_days`
        return self.steps if is_read else list(dated_steps(self.plan.process).filter(plan=self.plan, is_taken=True))

    @cached_property
    def steps(self) -> list[PlanStep]:
        return steps_of(self.plan)

    @cached_property
    def listed(self) -> list[str]:
        """Return the stages to show. A sealed year omits steps that were added to the flow after it was sealed."""
        later = {step.stage for step in unrecorded(self.plan)} if self.plan.state in SEALED else ()
        return [stage for stage in listed_stages(self.plan) if stage not in later]

    @property
    def stages_left_out(self) -> list[str]:
        """Return the columns of `YearTable` to hide, because the plan lacks the stage or the reader may not see it."""
        opinions = Stage.OPINIONS in self.listed and self.inside
        items = Stage.RECTIFICATION in self.listed
        shown = {"report": Stage.DRAFTING in self.listed, "opinions": opinions}
        shown["feedback"] = Stage.FEEDBACK in self.listed and self.inside
        shown |= dict.fromkeys(("items", "items_all", "items_over"), items)
        return [column for column, is_shown in shown.items() if not is_shown]

    @cached_property
    def _seen(self) -> Q:
        """Return a Q for the assessments that the reader sees. One in a joined meeting replaces the year's own."""
        return own_part(self.reader) & counted_in(self.plan)

    @cached_property
    def plans(self) -> dict[int, Plan]:
        """Return the plan and those of the meetings that joined it, by ID. Each has its own rules."""
        joined = counting_in(self.plan).in_bulk() if getattr(self.plan, "has_joined", True) else {}
        return joined | {self.plan.pk: self.plan}

    @cached_property
    def has_running_meeting(self) -> bool:
        known = getattr(self.plan, "has_running_meeting", None)
        return Plan.objects.filter(has_running_meeting(), pk=self.plan.pk).exists() if known is None else bool(known)

    def address_of(self, shown: str) -> str:
        """Return the address of the year's page with only some of its rows: see `YearTable`."""
        return reverse("year_of", args=[self.plan.code], query={"show": shown})

    @property
    def assessments(self) -> QuerySet[Assessment]:
        return Assessment.objects.filter(self._seen)

    @cached_property
    def _escalated(self) -> Q:
        return Q(pk__in=Item.objects.filter(ESCALATED, assessment__plan=self.plan.pk).values("assessment"))

    @property
    def lines(self) -> QuerySet[Assessment]:
        """Return the rows for `YearTable`, late deputies first. The table adds further values for the current page."""
        return _lines(self._seen, subject_is_late(), self._escalated)

    @cached_property
    def stages(self) -> list[dict[str, object]]:
        """Return the stages for the home page and a higher congress. One is done when every deputy has passed it."""
        states = {stage: self._state_at_home(stage) for stage in self.listed}
        return [
            {
                "label": self._defined[stage].title,
                "state": state,
                "when": self.done_on(stage) if state == "done" else self._last(stage),
                "is_on_offer": state != "done" and not is_demanded(self.plan, stage),
            }
            for stage, state in states.items()
        ]

    @cached_property
    def has_only_offers_left(self) -> bool:
        """Return whether all required stages are done, so that the plan is open only for an optional one."""
        closing = {stage.key for stage in self._defined.values() if stage.has_own_record}
        if self.plan.state not in (PlanState.RUNNING, PlanState.SEALED) or set(self.rules.demanded) >= closing:
            return False
        return all(stage["state"] == "done" or stage["is_on_offer"] for stage in self.stages)

    def note_on(self, stage: str) -> str:
        """Return how a finished rectification ended, if it listed no item or carried some over. Else return ""."""
        if stage != Stage.RECTIFICATION:
            return ""
        if not any(step.has_items for step in self._dated_steps) and stage not in self.plan.on_paper:
            return _("No items listed")
        return _("Open items were carried over") if any(step.has_carried for step in self._dated_steps) else ""

    def done_on(self, stage: str) -> date | None:
        """Return the day on which the stage was really done, or None if none is recorded.

        It is never the planned day.
        """
        recorded = (step.done_on for step in self._dated_steps if step.stage == stage)
        return stages_on_paper(self.plan).get(stage) or next(recorded, None)

    @cached_property
    def _asked(self) -> set[str]:
        return stages_asked([self.plan])[self.plan.pk] if self._known is None else self._known

    def is_passed(self, stage: str) -> bool:
        """Return whether the process has passed the stage's steps in every round."""
        waiting = {step.name for step in self._dated_steps if step.waits}
        node = flow_of(self.plan).instance.node
        return bool(self._dated_steps) and all(
            step.was_reached and not waiting & {step.name, *nodes_before(node(step.name))}
            for step in self._dated_steps
            if step.stage == stage
        )

    def state_of(self, stage: str) -> str:
        """Return the stage's state: "next", "now", "late" or "done".

        A stage with open to-dos is under way, even out of turn, and late if one of them is overdue. Otherwise the
        position of the process decides.
        """
        steps = [step for step in self._dated_steps if step.stage == stage]
        if stage in self._asked:
            is_overdue = any(step.first_due and step.first_due < self.today for step in steps)
            return "late" if is_overdue and stage not in self.plan.on_paper else "now"
        if any(step.still_collects for step in steps) and (self.is_passed(stage) or stage in self.plan.on_paper):
            return "now"
        defined = self._defined[stage]
        is_done_early = stage in self.plan.on_paper or (defined.has_own_record and self.done_on(stage))
        is_behind = self.plan.state == PlanState.FINISHED or self.is_passed(stage)
        if is_done_early or (is_behind and defined.holds_sealing):
            return "done"
        if self.plan.state == PlanState.RUNNING and self.done_on(stage):  # done for some deputies only
            return "now"
        if (steps and steps[0].is_strict and not steps[0].was_reached) or not is_demanded(self.plan, stage):
            return "next"
        # Reports are reviewed as they arrive, so a review stage without dates uses those of the drafting stage.
        days = self.schedule.get(stage) or (self.schedule.get(Stage.DRAFTING) if stage == Stage.REVIEW else None)
        return "now" if self._asked and days and days[0] <= self.today <= days[1] else "next"

    def _state_at_home(self, stage: str) -> str:
        """Return the stage's state, but "done" for a rectification whose last day has passed.

        Its open measures have later days of their own, so they do not keep the office from beginning the next year.
        """
        state = self.state_of(stage)
        if (stage, state) != (Stage.RECTIFICATION, "now") or stage not in self._asked or stage in self.plan.on_paper:
            return state
        is_past = (self._last(stage) or self.today) < self.today
        has_undated = any(step.has_undated_measure for step in self._dated_steps)
        return "done" if is_past and not has_undated and not self.plan.is_review else state

    def _last(self, stage: str) -> date | None:
        planned = self.schedule[stage][1] if stage in self.schedule else None
        return stages_on_paper(self.plan).get(stage) or self._counted_ends.get(stage) or planned

    @cached_property
    def _counted_ends(self) -> dict[str, date | None]:
        """Return the deadlines of running stages that count from an event instead of following the schedule.

        For feedback this is the next one due. For rectification it is that of the deputy who was told last.
        """
        ends = {step.stage: step.first_due for step in self._dated_steps if self._defined[step.stage].due}
        if self.rules.feedback_days:
            ends |= {step.stage: step.first_due for step in self._dated_steps if step.stage == Stage.FEEDBACK}
        if self.rules.rectify_within and Stage.RECTIFICATION in self._asked:
            told = self.plan.assessments.filter(result__notified_at__isnull=False).select_related("result")
            last = (
                told.alias(day=Coalesce(Min("result__handovers__day"), "result__notified_at__date"))
                .order_by("day")
                .last()
            )
            ends[Stage.RECTIFICATION] = rectification_ends(last) if last else None
        return ends

    @cached_property
    def counts(self) -> dict[str, int]:
        totals = _counts(self._seen, subject_is_late(), self._escalated, rated_in(self.rules))
        return Counter(*totals)  # all 0 while nobody takes part

    @property
    def accepted_label(self) -> str:
        """Return the label for the count of reports. Reports reviewed on paper count only once they are entered."""
        return _("Reports entered") if has_reports_on_paper(self.plan) else _("Reports accepted")

    @property
    def figures(self) -> list[dict[str, object]]:
        counts = self.counts
        of = counts["deputies"]
        shown: list[dict[str, object]] = [
            {"label": _("Deputies"), "value": of},
            {"label": self.accepted_label, "value": f"{counts['accepted']}/{of}", "url": self.address_of("reported")},
            {
                "label": _("Counted"),
                "value": f"{counts['graded']}/{counts['rated']}",
                "url": self.address_of("counted"),
            },
            {
                "label": _("Late"),
                "value": counts["late"],
                "late": bool(counts["late"]),
                "url": self.address_of("late") if counts["late"] else "",
            },
        ]
        if counts["escalated"]:
            shown.append(
                {
                    "label": _("Rectification escalated"),
                    "value": counts["escalated"],
                    "late": True,
                    "url": self.address_of("escalated"),
                }
            )
        return shown

    @property
    def next_day(self) -> date | None:
        """Return the next deadline, or that of the report to the higher level if it is earlier and still to be met."""
        if self.next_deadline is None:
            return None
        day, upward = self.next_deadline[0], self._last(Stage.REPORTING)
        return upward if upward and self.today <= upward < day and not hasattr(self.plan, "upward_report") else day

    @cached_property
    def next_deadline(self) -> tuple[date, int] | None:
        """Return the next due date and the number of to-dos due by then, including overdue ones."""
        if not self.inside:
            return None
        whose = Q(group=self.reader.group_id) if self.reader.role == Role.GROUP_LEADER else Q()
        stored = Todo.objects.filter(whose, period=period_of(self.plan), due_on__isnull=False).order_by()
        known = None if self._dated is None else Counter(todo.due_on for todo in self._dated)
        due: dict[Any, int] = dict(stored.values_list("due_on").annotate(Count("pk")) if known is None else known)
        day = min((day for day in due if day >= self.today), default=max(due, default=None))
        return (day, sum(count for last, count in due.items() if last <= day)) if day else None


def _lines(seen: Q, late: Q, escalated: Q) -> QuerySet[Assessment]:
    """Return the assessments with their counts, each from a subquery.

    Joining opinions and items would multiply the rows, which can take minutes for a large congress if the database's
    statistics are stale.
    """
    places = AgendaItem.objects.filter(assessment=OuterRef("pk"), meeting__practice_of=None)
    places = places.order_by("-meeting__starts_at", "-pk")
    assessments = Assessment.objects.filter(seen).select_related(
        "mandate__deputy", "group", "report__accepted", "result__tally"
    )
    todos = Todo.objects.filter(subject_type="plan.assessment", subject_id=OuterRef("pk")).order_by()
    return assessments.annotate(
        is_late=late,
        report_is_open=Exists(todos.filter(kind__in=[kind.name for kind in report_todos.KINDS])),
        report_due_on=Subquery(writing_todos(OuterRef("pk")).values("due_on")[:1]),
        is_escalated=escalated,
        meeting_state=Subquery(places.values("meeting__state")[:1]),
        opinions_kept=number_counted(),
        opinions_collected=number_heard(),
        items_all=number_of(Item.objects.all(), "assessment"),
    ).order_by("participation", "-is_late", "order", "pk")


def _counts(seen: Q, late: Q, escalated: Q, rated: Q) -> QuerySet[Assessment, Any]:
    heard = released().filter(assessment=OuterRef("pk"))
    items = Item.objects.filter(assessment=OuterRef("pk"), is_proposal=False)
    counts = {
        "deputies": Count("pk"),
        "accepted": Count("pk", filter=Q(report__state="accepted")),
        "heard": Count("pk", filter=Exists(heard)),
        "collected": Count("pk", filter=Exists(current_closings()) | Q(result__isnull=False)),
        "late": Count("pk", filter=late),
        "rated": Count("pk", filter=rated and rated | Q(result__isnull=False)),  # a joined meeting has its own rules
        "graded": Count("result"),
        "notified": Count("result__notified_at"),
        "escalated": Count("pk", filter=escalated),
        "listed": Count("pk", filter=Exists(items)),
        "listed_anew": Count("pk", filter=Exists(items.filter(came_from=None))),
        "planned": Count("pk", filter=Exists(items.exclude(measure=""))),
        "reported_upward": Count("plan__upward_report"),
    }
    taking_part = Assessment.objects.filter(seen, participation=Participation.ACTIVE).order_by()
    totals: QuerySet[Assessment, Any] = taking_part.values("participation").annotate(**counts).values(*counts)
    return totals
