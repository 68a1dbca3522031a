"""Queries about items."""

from datetime import date, timedelta

from django.db.models import BooleanField, Case, Exists, ExpressionWrapper, OuterRef, Q, QuerySet, Subquery, When
from django.db.models.functions import Coalesce
from django.db.models.lookups import GreaterThanOrEqual, LessThan, LessThanOrEqual
from django.utils.timezone import localdate

from evaluation.base.cases.deadlines import Period
from evaluation.base.core.calendar import last_day_as_told
from evaluation.base.core.transitions import NOBODY, through
from evaluation.base.roster.models import Mandate, Membership, PriorReport
from evaluation.base.roster.queries.visible import result_is_readable
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import SUBJECT_ROLES, Role
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import assessments, current_closing, rules_of
from evaluation.cycle.plan.relations import of, own, reader
from evaluation.cycle.plan.states import IN_FORCE, PlanState, Process
from evaluation.cycle.rectification.models import Decision, Dispute, Item, ListClosing, measures_owed
from evaluation.cycle.rectification.states import DONE, MAINTAINED, WITH_THE_DEPUTY, DisputeState, ItemState
from evaluation.cycle.result.grading.from_count import time_to_plan_from, unrated_time_to_plan_from
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import measures_due, result_beside
from evaluation.cycle.result.work_deadline import rectification_ends

FOLLOWED = IN_FORCE  # the years whose open items are worked on
DUE_WITHIN = 7  # days
PLANS_WITHOUT_SIGN_OFF = Plan.objects.filter(parameters__sign_off__value=False)
# joined, or the rules of all the city's plans are read; with `has_key` its negation is true of a plan without the rule
NO_SIGN_OFF = through("assessment__plan", Q(parameters__has_key="sign_off", parameters__sign_off__value=False))
# reads the rules once for each item, where the negation reads them twice
_NEEDS_SIGN_OFF = Case(When(assessment__plan__parameters__sign_off__value=False, then=False), default=True)
_MEASURE_DUE_ON = Case(
    When(state=ItemState.OPEN, then=Subquery(measures_owed(OuterRef("assessment")).values("due_on")))
)
OWED_ON = Coalesce("due_on", _MEASURE_DUE_ON)  # as `Item.owed_on`
OPEN = ~Q(state__in=DONE)  # as `Item.is_open`: whatever the plan's rules, and whether or not its stage is over
OUTSTANDING = OPEN | Q(awaits_ruling=True)  # as `Item.is_outstanding`, over rows of `with_disputes`
UNCONFIRMED = OPEN & Q(is_unconfirmed=True, assessment__plan__state__in=FOLLOWED)
ESCALATED = OPEN & Q(state__in=WITH_THE_DEPUTY, escalated_at__isnull=False, assessment__plan__state__in=FOLLOWED)


def items() -> QuerySet[Item]:
    """Items with the related rows that lists display."""
    return Item.objects.select_related("assessment__plan__congress", "assessment__mandate__deputy", "assessment__group")


def decisions() -> QuerySet[Decision]:
    return Decision.objects.select_related("assessment__plan")


def disputes() -> QuerySet[Dispute]:
    return Dispute.objects.select_related("item__assessment__plan")


def _disputes_known(by: Membership | None) -> QuerySet[Dispute]:
    """Of the outer item. Its deputy learns of one with the office's answer: the moment could tell who raised it."""
    known = Dispute.objects.filter(item=OuterRef("pk"))
    if by is None or not (by.deputy_id or by.role in SUBJECT_ROLES):
        return known
    return known.exclude(through("item__assessment", own(by)), state=DisputeState.WAITING)


def _disputed(by: Membership | None) -> Q:
    return Q(Exists(_disputes_known(by).filter(state__in=MAINTAINED, before_sign_off=False)), state=ItemState.CLOSED)


def with_disputes(rows: QuerySet[Item], by: Membership | None = None) -> QuerySet[Item]:
    """Annotate the cached properties of each item. Those about disputes say only what the reader `by` knows."""
    waiting = Exists(_disputes_known(by).filter(state=DisputeState.WAITING))
    cached = {"awaits_ruling": waiting, "is_disputed": ExpressionWrapper(_disputed(by), BooleanField())}
    return rows.annotate(  # type: ignore[no-redef]  # it fills the cached properties
        **cached, needs_sign_off=_NEEDS_SIGN_OFF, measure_due_on=_MEASURE_DUE_ON
    )


def standings(today: date, by: Membership | None = None) -> dict[str, Q]:
    """The items behind each tab of the list and each figure of the overview. Those due and overdue are open too.

    Whoever has reported the work as done has done their part, however long the sign-off takes.
    """
    owed = Q(state__in=WITH_THE_DEPUTY, is_unconfirmed=False)  # as `Item.is_owed`
    soon = today + timedelta(days=DUE_WITHIN)
    return {
        "open": OPEN,
        "due": owed & Q(GreaterThanOrEqual(OWED_ON, today), LessThanOrEqual(OWED_ON, soon)),
        "overdue": owed & Q(LessThan(OWED_ON, today)),
        "disputed": _disputed(by),
    }


def visible_to(by: Membership) -> QuerySet[Item]:
    """The office and presidium see their congress's items, leaders their group's, deputies their own."""
    if by.role == Role.PRESIDIUM:
        return items().filter(assessment__plan__congress=by.congress_id)
    return items().filter(of(reader)(by))


def earlier_problems(by: Membership) -> QuerySet[PriorReport]:
    """Return the reports of the office's list of earlier years that name a problem.

    They have no plan, so no `Item` and no to-do. Each is open unless it came as `is_rectified` or `is_settled` since.
    """
    reports = PriorReport.objects.filter(result_is_readable(by)).exclude(problem="")
    return reports.select_related("mandate__deputy").order_by("year", "pk")


def open_earlier_problems(by: Membership) -> QuerySet[PriorReport]:
    """Return those of `earlier_problems` that count wherever open items do."""
    return earlier_problems(by).filter(is_rectified=False, is_settled=False)


def lists_visible_to(by: Membership) -> QuerySet[Assessment]:
    """The deputies whose list this membership may read."""
    return assessments().filter(Q(plan__congress=by.congress_id) if by.role == Role.PRESIDIUM else reader(by))


def unresolved(assessment: Assessment) -> QuerySet[Item]:
    """What is not signed off, carried over or discontinued."""
    return assessment.items.filter(OPEN)


def open_items(plan: Plan) -> QuerySet[Item]:
    """The unresolved items of a year, whether or not it is sealed."""
    return items().filter(OPEN, assessment__plan=plan)


def is_sealed(assessment: Assessment) -> bool:
    return assessment.plan.state in {PlanState.SEALED, PlanState.FINISHED}


def left_office() -> QuerySet[Assessment]:
    """Assessments whose mandate has ended. A deputy who was elected again, or has another seat, has not left."""
    held = Mandate.objects.filter(not_ended(), deputy=OuterRef("mandate__deputy"))
    return Assessment.objects.filter(~Exists(held), mandate__isnull=False)


def has_left_office(assessment: Assessment) -> bool:
    return left_office().filter(pk=assessment.pk).exists()


def left_open_before(plan: Plan, deputies: list[int]) -> QuerySet[Item]:
    """These deputies' unresolved items from earlier years in this congress, oldest first.

    A submitted item is included only once its list is closed or its year is over; until then it awaits sign-off.
    """
    closed = ListClosing.objects.filter(assessment=OuterRef("assessment"), reopened_at=None)
    signed_off_there = Q(state=ItemState.HANDED_IN, assessment__plan__state=PlanState.RUNNING) & ~Exists(closed)
    earlier = items().filter(
        assessment__plan__congress=plan.congress_id,
        assessment__plan__year__lt=plan.year,
        assessment__mandate__deputy__in=deputies,
    )
    return earlier.filter(OPEN).exclude(signed_off_there).order_by("pk")


def of_earlier_years(plan: Plan) -> Q:
    """Select the items of the years before this one, whether or not their deputies report again."""
    if not plan.is_year:
        return NOBODY
    earlier = Plan.objects.filter(congress=plan.congress_id, year__lt=plan.year, state__in=FOLLOWED)
    return Q(assessment__plan__in=earlier.filter(subjects=plan.subjects).exclude(process=Process.REVIEW))


def closing_of(assessment: Assessment) -> ListClosing | None:
    """The closing of a deputy's list; None while it is open."""
    return current_closing(ListClosing, assessment)


def measures_due_on(assessment: Assessment, day: date | None = None) -> date | None:
    """The deadline for planning measures, now or as a paper of that day has it; None if the plan has no such stage."""
    result = Result.objects.filter(assessment=assessment).select_related("tally", "assessment__plan").first()
    if result:
        since = time_to_plan_from(result, day, on=day)
    else:
        beside = result_beside(assessment)
        since = unrated_time_to_plan_from(beside, day) if beside else None
    return measures_due(assessment.plan, since, rectification_ends(assessment, day))


def due_if_late(assessment: Assessment, listed_on: date, due: date) -> date:
    """Return the deadline for the measure of a problem that was listed on this day. `due`: that of the first ones.

    A later one has the plan's days from its own notice, unless a further letter has just given them in full.
    """
    rules = rules_of(assessment.plan)
    days = (localdate(item.made_at) for item in assessment.items.all() if not (item.came_from_id or item.is_proposal))
    previous = max((day for day in days if day < listed_on), default=None)
    if previous is None or not rules.measures_days:
        return due
    stage_ends = rectification_ends(assessment) or date.max
    further = list(assessment.result.handovers.all())[1:] if hasattr(assessment, "result") else []
    if listed_on <= due < stage_ends and any(letter.asks_for_plan and letter.day > previous for letter in further):
        return due
    own = max(due, last_day_as_told(listed_on + timedelta(days=rules.measures_days), listed_on))
    return min(own, stage_ends) if rules.stage_is_for_work and listed_on <= stage_ends else own


def overdue(today: date) -> QuerySet[Item]:
    """Items past their date whose work has not been reported as done."""
    return items().filter(standings(today)["overdue"])


def escalation_day(item: Item) -> date | None:
    """The first day the item can be escalated; None if escalation is off or does not apply to it."""
    days = rules_of(item.assessment.plan).escalate_after_days
    return Period(days, "days").after(item.deadline.due_on) if item.is_owed else None


def unescalated(today: date) -> QuerySet[Item]:
    """Items past their own deadline that are not escalated yet. See `escalation_day` for when they will be."""
    return overdue(today).filter(due_on__isnull=False, escalated_at=None, assessment__plan__state__in=FOLLOWED)


def escalated() -> QuerySet[Item]:
    """Items that were escalated and still wait for the deputy."""
    return items().filter(ESCALATED)


def escalated_to(by: Membership) -> QuerySet[Item]:
    """Those that were escalated to this membership, the oldest first."""
    waiting = escalated()
    match by.role:
        case Role.ORGANISER:
            return waiting.filter(assessment__plan__congress=by.congress_id).order_by("due_on", "pk")
        case Role.GROUP_LEADER:
            return waiting.filter(assessment__reviewer=by.pk).order_by("due_on", "pk")
        case _:
            return waiting.none()


def answerable_for(item: Item) -> QuerySet[Membership]:
    """Who receives escalations: the organisers and the named reviewer, but never the deputy."""
    assessment = item.assessment
    inside = Membership.objects.filter(congress=assessment.plan.congress_id, ended_at=None)
    reached = inside.filter(role=Role.ORGANISER) | inside.filter(pk=assessment.reviewer_id or 0)
    own = assessment.subject.accounts.values("user")
    return reached.exclude(user__in=own)


def left_from_last_year(assessment: Assessment) -> QuerySet[Item]:
    """The deputy's items that were carried over from earlier years."""
    return assessment.items.filter(source="last_year")


def is_list_printed(assessment: Assessment) -> bool:
    return assessment.papers.filter(kind__in=("rectify_notice", "rectify_plan")).exists()
