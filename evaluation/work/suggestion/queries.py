"""Queries for suggestion visibility and handling rules."""

from collections.abc import Sequence
from typing import Any, cast

from django.db.models import Exists, Max, OuterRef, Q, QuerySet, Subquery

from evaluation.base.cases.models import Promise, Step
from evaluation.base.cases.states import Outcome
from evaluation.base.core.rule_books import BaseRuleBook
from evaluation.base.roster.models import Congress, Mandate, Membership, Term
from evaluation.base.roster.models.deputy import mark_in_term
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import Role
from evaluation.work.suggestion.models import GOES_ON, Handling, LocalRules, Reply, Signer, Suggestion
from evaluation.work.suggestion.relations import delegation_leader, department
from evaluation.work.suggestion.rules import Rules
from evaluation.work.suggestion.schemes import USUAL, presets, rules_from
from evaluation.work.suggestion.states import ACCEPTED, FOLLOWING_PROMISE, UNDER_WAY, State, SuggestionKind

# Suggestions that people who are not involved can also read.
PUBLIC = Q(state__in=ACCEPTED, is_confidential=False)
PLANNED_WITHOUT_DAY = cast(
    "Q", Q(state=State.CLOSED) & Exists(Reply.objects.filter(GOES_ON, suggestion=OuterRef("pk"), turn=OuterRef("turn")))
)
# Suggestions whose work is not done.
STILL_OPEN = Q(state__in=UNDER_WAY) | PLANNED_WITHOUT_DAY
# Roles that can read congress-wide statistics.
READERS = {Role.ORGANISER, Role.PRESIDIUM, Role.GROUP_LEADER, Role.DEPUTY}


class RuleBook(BaseRuleBook[Rules]):
    model = LocalRules

    def parse(self, data: dict[str, Any] | None) -> Rules:
        return rules_from(data) if data else presets()[USUAL]


def rules_of(suggestion: Suggestion) -> Rules:
    """The rules in force on `clock_from`, so that new rules do not change a running deadline."""
    return RuleBook(suggestion.congress_id).on(suggestion.clock_from)


def visible_to(by: Membership) -> QuerySet[Suggestion]:
    """The office sees all but drafts, deputies see accepted ones and their own, and units see those they handle."""
    terms = Term.objects.filter(congress=by.congress_id).values("pk")  # the list index starts with `term`
    here = Suggestion.objects.filter(term__in=terms).select_related("congress", "term", "delegation", "merged_into")
    if by.ended_at is not None:
        return here.none()
    if by.role in {Role.ORGANISER, Role.SYSTEM}:
        return here.filter(clock_from__isnull=False).exclude(state=State.DRAFT)  # also hides withdrawn drafts
    if by.role == Role.DEPARTMENT:
        return here.filter(department(by))
    if by.role == Role.DEPUTY:  # a former deputy keeps only their own
        return here.filter((PUBLIC & Q(Exists(mandates_of(by)))) | own(by))
    if by.role == Role.GROUP_LEADER:
        return here.filter(PUBLIC | delegation_leader(by))
    return here.filter(PUBLIC) if by.role == Role.PRESIDIUM else here.none()


def mandates_of(by: Membership) -> QuerySet[Mandate]:
    """The deputy's mandates that have not ended."""
    return Mandate.objects.filter(not_ended(), deputy=by.deputy_id or 0)


def returned_papers(by: Membership) -> QuerySet[Suggestion]:
    """Suggestions that came on paper and were returned. No other draft is open to the office."""
    if by.role != Role.ORGANISER or by.ended_at is not None:
        return Suggestion.objects.none()
    submissions = Step.objects.filter(case=OuterRef("pk"), action="suggestion.submit").order_by("-pk")
    terms = Term.objects.filter(congress=by.congress_id).values("pk")
    drafts = Suggestion.objects.filter(term__in=terms, state=State.DRAFT)
    return drafts.alias(paper=Subquery(submissions.values("recording")[:1])).filter(paper__isnull=False)


def word_of(congress_id: int) -> str:
    """A token indexed with each of this congress's suggestions, so that searches skip all other cases."""
    return f"raised{congress_id}"


def listed(found: QuerySet[Suggestion]) -> QuerySet[Suggestion]:
    """Annotate with the lead signer's name, the lead unit and the open promise's due date."""
    of = OuterRef("pk")
    promises = Promise.objects.filter(case=of, outcome=Outcome.OPEN, case__suggestion__state__in=FOLLOWING_PROMISE)
    return found.defer(
        "situation", "proposal"
    ).annotate(  # type: ignore[no-redef]  # it fills the cached property
        first_signer=Subquery(Signer.objects.filter(suggestion=of, leads=True).values("mandate__deputy__name")[:1]),
        signer_mark=Subquery(
            Signer.objects.filter(suggestion=of, leads=True).values(mark=mark_in_term("mandate__"))[:1]
        ),
        lead=Subquery(Handling.objects.filter(suggestion=of, leads=True).values("department__name")[:1]),
        replied_in=Subquery(Reply.objects.filter(suggestion=of).order_by("-turn").values("turn")[:1]),
        is_planned=PLANNED_WITHOUT_DAY,
        promised_on=Subquery(promises.values("due_on")[:1]),
    )


def own(by: Membership) -> Q:
    """Match suggestions that this deputy has signed or been asked to sign."""
    return Q(pk__in=Signer.objects.filter(mandate__deputy=by.deputy_id or 0).values("suggestion"))


def signers_of(suggestion: Suggestion) -> list[Signer]:
    """Confirmed signers, lead signer first."""
    found = suggestion.signers.select_related("mandate__deputy", "mandate__group").exclude(signed_at=None)
    return list(found.prefetch_related("ratings"))


def open_promise(suggestion: Suggestion) -> Promise | None:
    return suggestion.promises.filter(outcome=Outcome.OPEN).first()


def open_promises(suggestions: Sequence[Suggestion]) -> dict[int, Promise]:
    """Case → its open promise."""
    return {one.case_id: one for one in Promise.objects.filter(case__in=suggestions, outcome=Outcome.OPEN)}


def next_number(
    congress: Congress, kind: str = SuggestionKind.SUGGESTION, term_id: int | None = None, series: str | None = None
) -> tuple[str, int]:
    """A numbering series, by default the most recently used, and its next number; in that term if one is given."""
    numbered = Suggestion.objects.filter(congress=congress, kind=kind, number__isnull=False)
    numbered = numbered if series is None else numbered.filter(series=series)
    last = (numbered.filter(term=term_id) if term_id else numbered).order_by("-pk").first()
    if last is None:
        return series or "", 1
    highest = numbered.filter(term=last.term_id, series=last.series).aggregate(Max("number"))["number__max"]
    return last.series, (highest or 0) + 1
