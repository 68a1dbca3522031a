"""The papers of an exit case. One that is printed ahead of its step has no date and claims nothing."""

from datetime import date
from typing import Any

from django.db.models import QuerySet, Subquery
from django.utils import timezone

from documents.facts import Paper
from documents.facts.exits import (
    AcceptanceDecision,
    AcceptanceNotice,
    ResignationAdvice,
    ResignationLetter,
    TalkMinutes,
)
from evaluation.base.roster.models import Congress, Mandate
from evaluation.base.roster.office import congress_itself, facts_of_office, organiser_of
from evaluation.base.roster.seats.holding import seated
from evaluation.base.roster.seats.own_terms import OwnTerms
from evaluation.base.roster.states import Level
from evaluation.outcomes.succession.announcing import Changes, post_held
from evaluation.outcomes.succession.models import ExitCase, ExitStep
from evaluation.outcomes.succession.queries import VACATED
from evaluation.outcomes.succession.states import UNDER_WAY, ExitState

# 选举法 art. 55: the levels of the deputies whose resignation a congress of each level accepts
ACCEPTS: dict[str, set[str]] = {
    Level.TOWN: {Level.TOWN},
    Level.COUNTY: {Level.COUNTY, Level.CITY},
    Level.DISTRICT: {Level.DISTRICT, Level.CITY},
    Level.CITY: {Level.PROVINCE},
}
# the same article: accepting these is filed with the next higher standing committee, which announces it
FILED_ABOVE = {Level.CITY, Level.PROVINCE}
# The kinds of a case's papers that are issued or adopted, by the key in their address.
GIVEN_OUT = {
    "decision": "acceptance_decision",
    "notice": "acceptance_notice",
    "termination": "termination_notice",
    "post": "termination_notice",
}


def papers_of(case: ExitCase) -> dict[str, Paper]:
    """Those that can be printed now, by the key in their address."""
    steps, congress, mandate = list(case.steps.all()), case.congress, case.mandate
    done = {step.kind: step for step in steps}
    talks = [step for step in steps if step.kind == ExitState.TALKED]
    body, reasons = accepting_body(congress, mandate), _reasons(case)
    papers: dict[str, Paper] = {
        f"talk-{number}": TalkMinutes(
            **_about(case, talk), reasons=reasons, people=talk.people, place=talk.place, minutes=talk.text
        )
        for number, talk in enumerate(talks, 1)
    }
    if case.state == ExitState.OPEN:
        papers["talk-form"] = TalkMinutes(**_about(case, None), reasons=reasons)
    if not case.ends_by_law and (ExitState.ADVISED in done or case.state == ExitState.DECIDED):
        talked_on = talks[-1].day if talks else None
        papers["advice"] = ResignationAdvice(
            **_about(case, done.get(ExitState.ADVISED)), reasons=reasons, talked_on=talked_on, body=body
        )
    if case.state in UNDER_WAY and ExitState.RESIGNED not in done and not case.ends_by_law:
        papers["resignation"] = ResignationLetter(**_about(case, None), body=body)
    accepted = done.get(ExitState.ACCEPTED)
    meeting = accepted.people if accepted else ""
    if body and (accepted or case.state == ExitState.RESIGNED):
        is_filed_above = mandate.level in FILED_ABOVE
        papers["decision"] = AcceptanceDecision(
            **_about(case, accepted), meeting=meeting, is_filed_above=is_filed_above
        )
    return papers | (_of_the_end(case, accepted) if mandate.level == congress.level else {})


def _of_the_end(case: ExitCase, accepted: ExitStep | None) -> dict[str, Paper]:
    """代表法 art. 63: the credentials committee reports every end of a mandate to the body that announces it."""
    if not accepted and (not case.ends_by_law or case.state == ExitState.CLOSED):
        return {}
    congress, mandate = case.congress, case.mandate
    day = mandate.ended_on if case.state in {ExitState.ACCEPTED, ExitState.ENDED} else None
    others = Mandate.objects.filter(seated(day), term=mandate.term_id, level=mandate.level).exclude(pk=mandate.pk)
    seat, remaining = seat_in_words(congress, mandate), others.count() or None
    changes = Changes(congress, seat, None, [(mandate, case)], remaining=remaining, counted_on=day)
    papers: dict[str, Paper] = {"report": changes.report()}
    if accepted:
        post = "" if congress.level == Level.TOWN else post_held(mandate)
        about: dict[str, Any] = _about(case, None) | {"round": changes.announcing, "post": post}
        papers["notice"] = AcceptanceNotice(**about, meeting=accepted.people, accepted_on=accepted.day)
    elif case.state == ExitState.ENDED:
        papers["termination"] = changes.notice(
            case.steps.filter(kind=ExitState.ENDED).values_list("people", flat=True).last() or ""
        )
    if day and (of_presidium := changes.parts[1:]):
        papers["post"] = of_presidium[0].notice()
    return papers


def changes_between(congress: Congress, first: date, last: date, cases: QuerySet[ExitCase]) -> Changes | None:
    """What changed among the congress's own deputies on those days, within the term of the last; None if nothing did.

    `cases`: those from which the reader may learn a ground.
    """
    term = Subquery(congress.terms.filter(started_on__lte=last).order_by("-started_on").values("pk")[:1])
    own = Mandate.objects.filter(term=term, level=congress.level).select_related("deputy", "constituency", "term")
    left = list(own.filter(VACATED, ended_on__range=(first, last)).order_by("ended_on", "pk"))
    came = list(own.filter(by_election__elected_on__range=(first, last)).select_related("by_election"))
    if not left and not came:
        return None
    closed = cases.filter(mandate__in=left, state__in=(ExitState.ACCEPTED, ExitState.ENDED))
    behind = {case.mandate_id: case for case in closed}
    departed = [(mandate, behind.get(mandate.pk)) for mandate in left]
    seat = seat_in_words(congress, (left or came)[0])
    return Changes(congress, seat, last, departed, came, own.filter(seated(last)).count())


def accepting_body(congress: Congress, mandate: Mandate) -> str:
    """Empty if it is not this congress. A town's congress accepts in session, never its presidium."""
    if mandate.level not in ACCEPTS.get(congress.level, ()):
        return ""
    return congress_itself(congress) if congress.level == Level.TOWN else organiser_of(congress)


def seat_in_words(congress: Congress, mandate: Mandate) -> str:
    """Return 青禾镇第十五届人民代表大会代表, or 区人大代表 where the seat's term is unknown."""
    term = OwnTerms(congress).of_seat(mandate)
    return f"{term.place}{term.ordinal}人民代表大会代表" if term.number else term.deputies


def _about(case: ExitCase, step: ExitStep | None) -> dict[str, Any]:
    mandate, day = case.mandate, step.day if step else None
    return {
        "round": facts_of_office(case.congress, (day or timezone.localdate()).year),
        "made_on": day,
        "name": mandate.deputy.name,
        "mandate": seat_in_words(case.congress, mandate),
        "constituency": mandate.constituency.name if mandate.constituency else "",
    }


def _reasons(case: ExitCase) -> tuple[str, ...]:
    return tuple(
        ground["text"] + (f"（{ground['evidence']}）" if ground["evidence"] else "") for ground in case.grounds
    )
