"""All that the one page asks about a meeting, and reading it back from the rows."""

from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from django.utils import timezone

from evaluation.base.roster.seats.holding import former_deputies
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.meeting.models import DETAIL_NAMES, Details, Meeting, details_of
from evaluation.cycle.meeting.queries import agenda_of, attendance_of, rules_of
from evaluation.cycle.meeting.states import VotingBy
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.ballots.known_rules import KNOWN, OWN, VOTES_ONLY, card_of, own_threshold, rule_with
from evaluation.cycle.plan.forms.ballot import ChosenBallot
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import PARAMETERS, Rules
from evaluation.cycle.plan.parties import is_session, lawful_ballot
from evaluation.cycle.plan.states import SubjectKind
from voting.count.rules import Threshold

AS_IN_THE_PLAN = (
    "announce",
    "evaluators",
    "minutes_limit",
    "leadership_remarks",
    "ballot_remarks",
    "blank_is",
    "void_scope",
    "voters_name",
    "held_by",
    "objections",
    "sign_off",
)
NOT_ON_SLIPS = (
    "starts_at",
    "place",
    "voters_name",
    "held_by",
    "objections",
    "sign_off",
    "guests",
    "has_all_guests",
    "written",
    *DETAIL_NAMES,
)
NO_QUORUM = {"op": ">=", "share": "0", "base": "due"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Outline(Details):
    """`voters` are named, or else `voter_count` says how many. `rule`: a key of `CARDS`; OWN keeps the rule.

    With OWN, a `threshold` sets it instead.
    """

    title: str
    starts_at: datetime
    place: str
    subjects: str = SubjectKind.DEPUTY.value
    reporting: tuple[TypedName, ...]
    written: frozenset[str] | None = None  # the names of those who report in writing; None changes nobody's way
    voters: tuple[TypedName, ...] = ()
    voter_count: int = 0
    guests: tuple[Invitee, ...] = ()  # to be added to those whom the meeting has
    has_all_guests: bool = False  # the other typed guests leave the list
    voting_by: str = VotingBy.PAPER
    scale: tuple[str, ...]
    rule: str = VOTES_ONLY
    threshold: Threshold | None = None
    ballot: ChosenBallot = field(default_factory=ChosenBallot)
    announce: str = "on_the_spot"
    evaluators: str = "voters"
    voters_name: str = ""
    held_by: str = "usual"
    minutes_limit: int = 0
    leadership_remarks: bool = False
    ballot_remarks: bool = True
    blank_is: str = "abstain"
    void_scope: str = "row"
    objections: bool = False
    sign_off: bool = False

    @property
    def rules(self) -> dict[str, Any]:
        """As a plan stores them. Only a standing committee has a quorum that nobody needs to ask for."""
        return {
            **{name: getattr(self, name) for name in AS_IN_THE_PLAN},
            **self._lawful_ballot.stored,
            "scale": list(self.scale),
            **(
                {}
                if self.rule == OWN
                else {"grading": KNOWN[self.rule].facts(self.scale) if self.rule in KNOWN else {}}
            ),
            **({"grading": rule_with(self.threshold, self.scale)} if self.threshold and self.rule == OWN else {}),
            "quorum": PARAMETERS["quorum"].default if self.evaluators == "committee" else NO_QUORUM,
            "sequence": ["report", "questions", "vote", *(["leadership"] if self.leadership_remarks else [])],
        }

    @property
    def _lawful_ballot(self) -> ChosenBallot:
        at_session = is_session(self.title, held_by=self.held_by, evaluators=self.evaluators, is_weighted=False)
        spec = lawful_ballot(
            self.ballot.spec,
            subjects=self.subjects,
            evaluators=self.evaluators,
            at_session=at_session,
            is_weighted=any(group.weight for group in self.ballot.groups),
        )
        return replace(self.ballot, spec=spec)

    @property
    def people(self) -> tuple[object, ...]:
        """All that the meeting's list of people follows from."""
        return self.reporting, self.voters, self.voter_count, self.voting_by

    def voters_beyond(self, other: Outline) -> list[TypedName]:
        """Those who are added, if all of the other's still vote; without a name where only the number has grown."""
        if bool(self.voters) != bool(other.voters) or not set(other.voters) <= set(self.voters):
            return []
        added = [person for person in self.voters if person not in other.voters]
        if {person.name for person in added} & {person.name for person in self.reporting}:
            return []
        return added or [TypedName("")] * (self.voter_count - other.voter_count)

    def has_vote_of(self, other: Outline) -> bool:
        """Whether slips that were printed for the other are right for this one."""
        if self.voters_beyond(other):
            other = replace(other, voters=self.voters, voter_count=self.voter_count)
        return replace(other, **{name: getattr(self, name) for name in NOT_ON_SLIPS}) == self


def outline_of(meeting: Meeting) -> Outline:
    rules = rules_of(meeting.adds_to or meeting)
    voters, agenda = list(meeting.attendees.filter(votes=True)), list(agenda_of(meeting))
    return Outline(
        title=meeting.title,
        starts_at=timezone.localtime(meeting.starts_at),
        place=meeting.place,
        **details_of(meeting),
        subjects=meeting.plan.subjects,
        reporting=tuple(TypedName(item.subject.name, item.subject.post) for item in agenda),
        written=frozenset(item.subject.name for item in agenda if item.written),
        voters=() if meeting.voters_expected else tuple(TypedName(person.name, person.title) for person in voters),
        voter_count=meeting.voters_expected and attendance_of(meeting).due,
        voting_by=meeting.voting_by or VotingBy.PAPER,
        scale=rules.scale,
        ballot=ChosenBallot(rules.ballot, rules.voter_groups),
        threshold=own_threshold(meeting.plan.parameters["grading"]["value"], rules.scale),
        rule=card_of(meeting.plan.parameters["grading"]["value"], rules.scale),
        **{name: getattr(rules, name) for name in AS_IN_THE_PLAN},
    )


def without_former_deputies(outline: Outline, congress_id: int) -> tuple[Outline, list[str]]:
    """For another meeting like it; with the names that were left out."""
    former = former_deputies(congress_id, [person.name for person in (*outline.voters, *outline.reporting)])
    voters = tuple(person for person in outline.voters if person.name not in former)
    reporting = tuple(person for person in outline.reporting if person.name not in former)
    return replace(outline, voters=voters, reporting=reporting), former


def outline_under(plan: Plan, **details: Any) -> Outline:
    """A meeting with these details, and the rules of a year or a review."""
    rules = Rules.of(plan.parameters)
    return Outline(
        subjects=plan.subjects,
        scale=rules.scale,
        ballot=ChosenBallot(rules.ballot, rules.voter_groups),
        threshold=own_threshold(plan.parameters["grading"]["value"], rules.scale),
        rule=card_of(plan.parameters["grading"]["value"], rules.scale),
        **{name: getattr(rules, name) for name in AS_IN_THE_PLAN},
        **details,
    )
