"""What the pages of exit cases show."""

from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet
from django.utils.functional import Promise, cached_property
from django.utils.translation import gettext_lazy as _

from documents.facts import KINDS, kind_of
from evaluation.base.core.lists.name_order import name_key
from evaluation.base.core.models import Recording
from evaluation.base.core.recording import recordings_of
from evaluation.base.core.transitions import Transition, allowed_among
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.seats.holding import runs_on
from evaluation.cycle.archive.models import Letter
from evaluation.cycle.result.follow_up.queries import talks_visible_to
from evaluation.cycle.result.models import Talk
from evaluation.outcomes.succession import transitions
from evaluation.outcomes.succession.actions import exits
from evaluation.outcomes.succession.flags import Flag, flags_of
from evaluation.outcomes.succession.grounds import Grounds
from evaluation.outcomes.succession.listing import notice_of_departure
from evaluation.outcomes.succession.models import ByElection, ExitCase, ExitStep
from evaluation.outcomes.succession.papers import papers_of
from evaluation.outcomes.succession.queries import of_others
from evaluation.outcomes.succession.states import ExitState


@dataclass(frozen=True, slots=True)
class Move:
    """A step that can be recorded."""

    transition: Transition[ExitCase]
    do: Callable[..., Any]
    label: Promise

    def label_for(self, case: ExitCase) -> Promise:
        return (
            _("Close: the ground is untrue")
            if case.ends_by_law and self.transition is transitions.CLOSE
            else self.label
        )


# by the kind of step, in the order in which one usually follows another
MOVES: dict[str, Move] = {
    ExitState.ENDED: Move(transitions.END_BY_LAW, exits.record_end_by_law, _("Record the end of the mandate")),
    ExitState.DECIDED: Move(transitions.DECIDE, exits.decide_to_advise, _("Record the decision to advise resignation")),
    ExitState.TALKED: Move(transitions.RECORD_TALK, exits.record_talk, _("Record a talk")),
    ExitState.ADVISED: Move(transitions.ADVISE, exits.advise_resignation, _("Record the advice to resign")),
    ExitState.RESIGNED: Move(transitions.RESIGN, exits.record_resignation, _("Record a written resignation")),
    ExitState.ACCEPTED: Move(transitions.ACCEPT, exits.accept_resignation, _("Record the acceptance")),
    ExitState.CLOSED: Move(transitions.CLOSE, exits.close_case, _("Close without resignation")),
}


def flagged(by: Membership) -> list[tuple[Mandate, list[Flag]]]:
    """Deputies with flags and without a case under way."""
    taken = ExitCase.objects.filter(congress=by.congress_id).exclude(state=ExitState.CLOSED)
    mandates = Mandate.objects.filter(of_others(by)).exclude(pk__in=taken.values("mandate"))
    flags = flags_of(mandates, Grounds(by.congress_id))
    people = Mandate.objects.filter(pk__in=flags).select_related("deputy").order_by(name_key("deputy__"), "pk")
    return [(mandate, flags[mandate.pk]) for mandate in people]


def result_talks(by: Membership, mandate: Mandate) -> QuerySet[Talk]:
    """Talks that were recorded after a poor result."""
    return talks_visible_to(by).filter(result__assessment__mandate=mandate, held=True)


class CasePage:
    def __init__(self, case: ExitCase, by: Membership) -> None:
        self.case, self.by, self.mandate = case, by, case.mandate
        self.may_change = transitions.CLOSE.role_may(by)

    @cached_property
    def steps(self) -> list[tuple[ExitStep, list[Recording]]]:
        recordings = defaultdict(list)
        for recording in recordings_of(self.case.steps.all()).prefetch_related("scans"):
            recordings[recording.target_id].append(recording)
        return [(step, recordings[step.pk]) for step in self.case.steps.select_related("by__user")]

    @cached_property
    def moves(self) -> list[tuple[str, Promise]]:
        possible = allowed_among(self.by, [move.transition for move in MOVES.values()], self.case)
        return [(kind, move.label_for(self.case)) for kind, move in MOVES.items() if move.transition in possible]

    @property
    def papers(self) -> list[tuple[str, str, Any]]:
        """Key, name and day of each."""
        return [
            (key, "主席团公告" if key == "post" else KINDS[kind_of(paper)].name, paper.made_on)
            for key, paper in papers_of(self.case).items()
        ]

    @property
    def notice_kind(self) -> str:
        """Of its 公告, once it has one."""
        papers = papers_of(self.case)
        return kind_of(papers.get("notice") or papers["termination"])

    @property
    def announced_in(self) -> Letter | None:
        """Return the issued notice that lists the end of the mandate."""
        return notice_of_departure(self.mandate)

    @property
    def has_left(self) -> bool:
        return not runs_on(self.mandate)

    @property
    def is_of_another_level(self) -> bool:
        """Then that level's congress examines and announces the end."""
        return self.mandate.level != self.case.congress.level

    @cached_property
    def earlier_talks(self) -> list[Talk]:
        return list(result_talks(self.by, self.mandate))

    @cached_property
    def by_election(self) -> ByElection | None:
        return ByElection.objects.filter(vacancy=self.mandate).select_related("successor__deputy").first()
