"""Who sees which suggestions, and by which rules they are handled."""

from collections.abc import Sequence
from datetime import date

from django.db.models import Max, OuterRef, Q, QuerySet, Subquery
from django.utils import timezone
from django.utils.functional import cached_property

from evaluation.cases.models import Promise
from evaluation.cases.states import Outcome
from evaluation.roster.models import Congress, Membership, Term
from evaluation.roster.states import Role
from evaluation.suggestion.models import Handling, LocalRules, Signer, Suggestion
from evaluation.suggestion.relations import delegation_leader, department
from evaluation.suggestion.rules import Rules
from evaluation.suggestion.schemes import USUAL, presets, rules_from
from evaluation.suggestion.states import ACCEPTED, Kind, State

# those whom it does not concern may read it, too
PUBLIC = Q(state__in=ACCEPTED, is_confidential=False)
# who reads the figures of the whole congress
READERS = {Role.ORGANISER, Role.PRESIDIUM, Role.GROUP_LEADER, Role.DEPUTY}


class RuleBook:
    """The rules of one congress, version after version."""

    def __init__(self, congress_id: int) -> None:
        self.congress_id = congress_id

    @cached_property
    def versions(self) -> list[tuple[date, Rules]]:
        """The latest first."""
        found = LocalRules.objects.filter(congress=self.congress_id).order_by("-since", "-pk")
        return [(one.since, rules_from(one.data)) for one in found]

    def on(self, day: date | None = None) -> Rules:
        """Those in force on a day; without one, today. An office that has set none follows the law alone."""
        wanted = day or timezone.localdate()
        return next((rules for since, rules in self.versions if since <= wanted), presets()[USUAL])


def rules_of(suggestion: Suggestion) -> Rules:
    """Those in force when the clock began: new rules change no deadline that runs."""
    return RuleBook(suggestion.congress_id).on(suggestion.clock_from)


def visible_to(by: Membership) -> QuerySet[Suggestion]:
    """The office sees all but drafts, a deputy what is accepted and the own, a department what it handles."""
    terms = Term.objects.filter(congress=by.congress_id).values("pk")  # with them the index of the lists begins
    here = Suggestion.objects.filter(term__in=terms).select_related("congress", "term", "delegation", "merged_into")
    if by.ended_at is not None:
        return here.none()
    if by.role in {Role.ORGANISER, Role.SYSTEM}:
        return here.filter(clock_from__isnull=False).exclude(state=State.DRAFT)  # nor drafts that were given up
    if by.role == Role.DEPARTMENT:
        return here.filter(department(by))
    if by.role in {Role.PRESIDIUM, Role.GROUP_LEADER, Role.DEPUTY}:
        mine = {str(Role.DEPUTY): own(by), str(Role.GROUP_LEADER): delegation_leader(by)}
        return here.filter(PUBLIC | mine.get(by.role, PUBLIC))
    return here.none()


def word_of(congress_id: int) -> str:
    """Stands in every text by which a suggestion of this congress is found: a search reads no other cases."""
    return f"raised{congress_id}"


def listed(found: QuerySet[Suggestion]) -> QuerySet[Suggestion]:
    """With the name of the first signer, the department that answers, and the day of what is promised."""
    of = OuterRef("pk")
    promises = Promise.objects.filter(case=of, outcome=Outcome.OPEN, case__suggestion__state=State.PROMISED)
    return found.defer("situation", "proposal").annotate(
        first_signer=Subquery(Signer.objects.filter(suggestion=of, leads=True).values("mandate__deputy__name")[:1]),
        lead=Subquery(Handling.objects.filter(suggestion=of, leads=True).values("department__name")[:1]),
        promised_on=Subquery(promises.values("due_on")[:1]),
    )


def own(by: Membership) -> Q:
    """What this deputy signed or is asked to sign."""
    return Q(pk__in=Signer.objects.filter(mandate__deputy=by.deputy_id or 0).values("suggestion"))


def signers_of(suggestion: Suggestion) -> list[Signer]:
    """Those who signed, the first one first."""
    found = suggestion.signers.select_related("mandate__deputy", "mandate__group").exclude(signed_at=None)
    return list(found.prefetch_related("ratings"))


def open_promise(suggestion: Suggestion) -> Promise | None:
    return suggestion.promises.filter(outcome=Outcome.OPEN).first()


def open_promises(suggestions: Sequence[Suggestion]) -> dict[int, Promise]:
    """Case → its open promise."""
    return {one.case_id: one for one in Promise.objects.filter(case__in=suggestions, outcome=Outcome.OPEN)}


def next_number(congress: Congress, kind: str = Kind.SUGGESTION) -> tuple[str, int]:
    """The session whose numbers ran last, and the next free number in it."""
    numbered = Suggestion.objects.filter(congress=congress, kind=kind, number__isnull=False)
    last = numbered.order_by("-pk").first()
    if last is None:
        return "", 1
    highest = numbered.filter(term=last.term_id, series=last.series).aggregate(Max("number"))["number__max"]
    return last.series, (highest or 0) + 1
