"""All that the one page asks about a meeting, and reading it back from the rows."""

from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from django.utils import timezone

from evaluation.meeting.models import Meeting
from evaluation.meeting.queries import agenda_of, attendance_of, rules_of
from evaluation.meeting.states import VotingBy
from evaluation.plan.actions.bare_names import TypedName
from evaluation.plan.forms.ballot import ChosenBallot
from evaluation.plan.known_rules import KNOWN, VOTES_ONLY, card_of
from evaluation.plan.parameters import PARAMETERS
from evaluation.plan.states import SubjectKind

AS_IN_THE_PLAN = (
    "announce", "evaluators", "minutes_limit", "leadership_remarks", "ballot_remarks", "blank_is", "void_scope",
    "voters_name", "held_by",
)  # fmt: skip
NO_QUORUM = {"op": ">=", "share": "0", "base": "due"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Outline:
    """`voters` are named, or else `voter_count` says how many. `rule`: a key of `KNOWN`, or VOTES_ONLY."""

    title: str
    starts_at: datetime
    place: str
    host_name: str = ""
    subjects: str = SubjectKind.DEPUTY.value
    reporting: tuple[TypedName, ...]
    voters: tuple[TypedName, ...] = ()
    voter_count: int = 0
    voting_by: str = VotingBy.PAPER
    scale: tuple[str, ...]
    rule: str = VOTES_ONLY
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

    @property
    def rules(self) -> dict[str, Any]:
        """As a plan stores them. Only a standing committee has a quorum that nobody needs to ask for."""
        return {
            **{name: getattr(self, name) for name in AS_IN_THE_PLAN},
            **self.ballot.stored,
            "scale": list(self.scale),
            "grading": KNOWN[self.rule].facts(self.scale) if self.rule in KNOWN else {},
            "quorum": PARAMETERS["quorum"].default if self.evaluators == "committee" else NO_QUORUM,
            "sequence": ["report", "questions", "vote", *(["leadership"] if self.leadership_remarks else [])],
        }

    @property
    def people(self) -> tuple[object, ...]:
        """All that the meeting's list of people follows from."""
        return self.reporting, self.voters, self.voter_count, self.voting_by

    def has_vote_of(self, other: "Outline") -> bool:
        """Whether slips that were printed for the other are right for this one."""
        return (
            replace(
                other,
                starts_at=self.starts_at,
                place=self.place,
                host_name=self.host_name,
                voters_name=self.voters_name,
                held_by=self.held_by,
            )
            == self
        )


def outline_of(meeting: Meeting) -> Outline:
    rules = rules_of(meeting.adds_to or meeting)
    voters = list(meeting.attendees.filter(votes=True))
    return Outline(
        title=meeting.title,
        starts_at=timezone.localtime(meeting.starts_at),
        place=meeting.place,
        host_name=meeting.host_name,
        subjects=meeting.plan.subjects,
        reporting=tuple(TypedName(item.subject.name, item.subject.post) for item in agenda_of(meeting)),
        voters=() if meeting.voters_expected else tuple(TypedName(person.name, person.title) for person in voters),
        voter_count=meeting.voters_expected and attendance_of(meeting).due,
        voting_by=meeting.voting_by or VotingBy.PAPER,
        scale=rules.scale,
        ballot=ChosenBallot(rules.ballot, rules.voter_groups),
        rule=card_of(meeting.plan.parameters["grading"]["value"], rules.scale),
        **{name: getattr(rules, name) for name in AS_IN_THE_PLAN},
    )
