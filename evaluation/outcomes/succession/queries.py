"""Who reads an exit case, and which seats are vacant."""

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from evaluation.base.core.transitions import NOBODY
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.base.roster.seats.holding import TERM_ENDED
from evaluation.base.roster.states import Role
from evaluation.outcomes.succession.models import ByElection, ExitCase, ExitStep

READERS = frozenset({Role.ORGANISER, Role.PRESIDIUM})
_ENDED_BEFORE_ROSTER = Q(ended_on__isnull=False) & (Q(term__ended_on=None) | Q(ended_on__lt=F("term__ended_on")))
VACATED = _ENDED_BEFORE_ROSTER & ~Q(end_reason__in=TERM_ENDED)
FILLED = Q(Exists(ByElection.objects.filter(vacancy=OuterRef("pk"))))


def of_others(by: Membership, path: str = "", roles: frozenset[Role] = READERS) -> Q:
    """Selects the mandates, at `path`, of the congress's deputies except the reader's own."""
    if by.role not in roles or by.ended_at is not None:
        return NOBODY
    return Q(**{f"{path}term__congress": by.congress_id}) & ~Q(**{f"{path}deputy__in": deputies_behind(by.user)})


def cases() -> QuerySet[ExitCase]:
    return ExitCase.objects.select_related("congress", "mandate__deputy", "mandate__term")


def visible_to(by: Membership) -> QuerySet[ExitCase]:
    """The organisers and the presidium; nobody their own case, in whatever role."""
    return cases().filter(of_others(by, "mandate__"))


def steps_visible_to(by: Membership) -> QuerySet[ExitStep]:
    return ExitStep.objects.filter(case__in=visible_to(by))


def vacancies(congress_id: int) -> QuerySet[Mandate]:
    """Seats of the running term that ended early and have no successor."""
    vacant = Mandate.objects.filter(VACATED, ~FILLED, term__congress=congress_id, term__ended_on=None)
    return vacant.select_related("deputy", "constituency").order_by("ended_on", "pk")


def by_elections(congress_id: int) -> QuerySet[ByElection]:
    held = ByElection.objects.filter(vacancy__term__congress=congress_id)
    return held.select_related("vacancy__deputy", "vacancy__constituency", "vacancy__term", "successor__deputy")
