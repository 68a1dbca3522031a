"""Lists of the roster, ready for a page: what a line shows is fetched with it."""

from collections import defaultdict

from django.db.models import Count, F, Q, QuerySet

from evaluation.base.roster.models import Mandate, Membership, Term
from evaluation.base.roster.models.deputy import detail_in_term
from evaluation.base.roster.queries.visible import mandates_visible_to
from evaluation.base.roster.seats.holding import TERM_ENDED
from evaluation.base.roster.seats.levels import further
from evaluation.base.roster.states import Level

LASTING = Q(ended_on=None) | Q(end_reason__in=TERM_ENDED)


def latest_term(by: Membership) -> Term | None:
    """The running term of the congress, else the last one."""
    return Term.objects.filter(congress_id=by.congress_id).order_by("-number").first()


def listed_mandates(by: Membership, term: Term | None, *, group: str = "") -> QuerySet[Mandate]:
    """The mandates of a term in the order of the groups; running ones first."""
    mandates = mandates_visible_to(by).filter(term=term).select_related("deputy", "group", "constituency")
    if group.isdecimal():
        mandates = mandates.filter(group_id=int(group))
    return mandates.order_by(F("ended_on").asc(nulls_first=True), "group__order", "pk")


def by_person(mandates: QuerySet[Mandate]) -> QuerySet[Mandate]:
    """One row for a person's mandates that last as long as their term. One that ended early keeps its own row."""
    return mandates.exclude(pk__in=further(mandates.filter(LASTING)).values("pk"))


def levels_by_person(mandates: QuerySet[Mandate]) -> dict[int, list[str]]:
    """Deputy ID → the levels that `by_person` leaves out."""
    levels = defaultdict(list)
    for deputy, level in further(mandates.filter(LASTING)).values_list("deputy", "level"):
        levels[deputy].append(str(Level(level).label))
    return dict(levels)


def empty_columns(mandates: QuerySet[Mandate]) -> set[str]:
    """The optional columns of `DeputiesTable` that have no value for anybody on the list."""
    rows = mandates.order_by().alias(township=detail_in_term("township"))
    counts: dict[str, int] = rows.aggregate(
        group=Count("group"),
        constituency=Count("pk", filter=Q(constituency__isnull=False) | ~Q(township="")),
        remark=Count("pk", filter=Q(ended_on__isnull=False) | ~Q(leave_reason="")),
    )
    return {name for name, count in counts.items() if not count}
