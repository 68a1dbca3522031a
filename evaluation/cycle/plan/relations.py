"""A user's relations to a deputy's assessment. Each relation is a Q over assessments.

What belongs to an assessment (a report, an item, a result) asks with `of`.
"""

from django.db.models import Exists, OuterRef, Q

from evaluation.base.core.pages.per_page import is_page, once_per_page
from evaluation.base.core.per_save import once_per_save
from evaluation.base.core.transitions import NOBODY, Relation, through
from evaluation.base.roster.hooks import READ_WITH_ROLES
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.queries.people import deputies_behind, deputies_behind_within_query
from evaluation.base.roster.relations import staff
from evaluation.base.roster.standing_aside import OWN_ROWS
from evaluation.base.roster.states import SUBJECT_ROLES, Role
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import heard_with, rules_of
from evaluation.cycle.plan.states import Participation, PlanState
from evaluation.cycle.plan.subjects import bears_name, of_units_of

office = staff(Role.ORGANISER, congress="plan__congress")
OPEN_YEARS = (PlanState.DRAFT, PlanState.RUNNING)
READ_WITH_ROLES["is_named_in_plan"] = Exists(
    Assessment.objects.filter(
        bears_name(OuterRef("user__name")), plan__congress=OuterRef("congress"), plan__state__in=OPEN_YEARS
    )
)


def leader(by: Membership) -> Q:
    """The leader of the deputy's group."""
    return Q(plan__congress=by.congress_id, group=by.group_id) if by.role == Role.GROUP_LEADER else NOBODY


def system(by: Membership) -> Q:
    """The system, running a scheduled action."""
    return Q(plan__congress=by.congress_id) if by.role == Role.SYSTEM else NOBODY


def reviewer(by: Membership) -> Q:
    """Who reviews, informs, answers and signs off: the person named for this deputy, or the office."""
    return office(by) | Q(plan__congress=by.congress_id, reviewer=by.pk)


def reader(by: Membership) -> Q:
    """Users with read access: the reviewer, the group leader and the deputy."""
    return own(by) if by.role in SUBJECT_ROLES else reviewer(by) | own(by) | leader(by)


def deputy(by: Membership) -> Q:
    """The deputy or the unit, acting as such: a leader who is a deputy too changes the role for that."""
    return own(by) if by.role in SUBJECT_ROLES else NOBODY


def writer(by: Membership) -> Q:
    """The deputy, or the office on the deputy's behalf; the log shows who it was."""
    return deputy(by) | office(by)


def own(by: Membership) -> Q:
    """The user's own assessments, in whatever role they act."""
    if by.role == Role.DEPARTMENT:
        return Q(plan__congress=by.congress_id, department=by.department_id or 0) & ~Q(plan__state=PlanState.DRAFT)
    if not by.deputy_id:
        return NOBODY
    # no join: beside an OR, the database would look up the mandate of every assessment
    return Q(plan__congress=by.congress_id, mandate__in=Mandate.objects.filter(deputy=by.deputy_id))


def oneself(by: Membership, *, in_one_query: bool = False) -> Q:
    """The same human being, in whatever role and through whatever account."""
    deputies = (deputies_behind_within_query if in_one_query else deputies_behind)(by.user)
    return Q(mandate__deputy__in=deputies) | bears_name(by.user.name) | of_own_units(by)


def of_own_units(by: Membership, path: str = "") -> Q:
    """`of_units_of` this person. A page has read its reader's roles already, and most readers have no unit."""
    roles = getattr(by.user, "roles_now", None) if is_page() else None
    has_none = roles is not None and all(role.role != Role.DEPARTMENT for role in roles)
    return NOBODY if has_none else of_units_of(by.user_id, path)


OWN_ROWS.append(
    lambda by: Assessment.objects.filter(
        oneself(by, in_one_query=True), plan__congress=by.congress_id, result__isnull=False
    )
)


def is_no_subject(by: Membership) -> bool:
    """True only on a page, where it spares most readers a query: no deputy, no unit, and no plan lists their name."""
    if deputies_behind(by.user) != []:
        return False
    return not any(
        role.role == Role.DEPARTMENT or getattr(role, "is_named_in_plan", True) for role in by.user.roles_now
    )


@once_per_page
def cases_of(by: Membership) -> list[Assessment]:
    """The user's own assessments in this congress's draft and running plans."""
    if is_no_subject(by):
        return []
    cases = Assessment.objects.filter(oneself(by), participation=Participation.ACTIVE).order_by()
    return list(cases.filter(plan__state__in=OPEN_YEARS, plan__congress=by.congress_id).select_related("plan"))


@once_per_page
@once_per_save
def interested(by: Membership) -> Q:
    """Conflicts of interest: the user, and deputies evaluated with them unless the plan allows peer review."""
    closed = oneself(by)
    for case in cases_of(by):
        if not rules_of(case.plan).peers_review:
            closed |= heard_with(case)
    return closed


def of(relation: Relation) -> Relation:
    """The same relation to the rows that belong to an assessment."""
    return lambda by: through("assessment", relation(by))


def stands_to(about: Assessment, relation: Q) -> bool:
    """Whether a relation is true of this one: `stands_to(assessment, oneself(by))`."""
    return Assessment.objects.filter(relation, pk=about.pk).exists()
