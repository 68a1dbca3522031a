"""The data that callers pass to the vote and get back. Frozen dataclasses without models."""

from dataclasses import asdict, dataclass, field
from typing import TYPE_CHECKING, Any

from django.utils.translation import gettext as _

from voting.count.counting import JudgedBallot, judge
from voting.count.kinds import MAX_SUBJECTS, PLAIN_BALLOT, BallotSpec
from voting.count.rules import GradingRule
from voting.count.scoring import BallotRuleError
from voting.errors import InvalidRules
from voting.spec_errors import in_words

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from voting.count.counting import ChannelFigures
    from voting.count.outcomes import Outcome
    from voting.count.rules import Base
    from voting.states import Role

FEWEST_GRADES, MAX_GRADES = 2, 10
FEWEST_PEOPLE = 2
MAX_QUESTIONS = MAX_SUBJECTS
MAX_REMARK = 300


@dataclass(frozen=True, slots=True)
class Actor:
    """Who acts: the organiser, whom the caller has authenticated, or an enrolled officer. `ref` is the account."""

    name: str
    role: Role
    ref: str = ""
    officer_id: int = 0  # 0: no officer


@dataclass(frozen=True, slots=True)
class SecondOfficer:
    """The second person of an action that needs two: an officer who types their PIN."""

    officer_id: int
    pin: str = field(default="", repr=False)


@dataclass(frozen=True, slots=True)
class QuestionSpec:
    """One subject; `VoteRules.ballot` says what is asked about it. `ref` is the caller's own reference.

    `recused`: how many voters must leave this line blank because it is about themselves; `recused_ref`: who that is on
    the roll. `VoteRules.recused_count` says whether the bases of the percentages include them.
    """

    number: int
    title: str
    subtitle: str = ""
    ref: str = ""
    recused: int = 0
    recused_ref: str = ""


@dataclass(frozen=True, slots=True)
class RollSpec:
    """One person on the roll. `kind` is a label; `group` is set where figures are shown by group; `may_vote` is False
    for people who attend without a vote.
    """

    name: str
    ref: str = ""
    kind: str = ""
    may_vote: bool = True
    group: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteRules:
    """The rules of one vote.

    grades         labels, best first; none on a ballot of scores
    ballot         what is marked about each subject, and how scores, ranks and seats follow
    blank_is       how a row without a mark counts: "abstain" or "invalid"
    void_scope     what an invalid row invalidates: the "row" or the whole "ballot"
    k              no figure is about fewer people than this
    secrecy        "trackers": voters keep trackers; "no_receipt": they get none
    grading        the rule that gives a grade; None: votes only
    members        所有组成人员; 0: as many as are due
    recused_count  whether the bases include people who must leave the line about themselves blank
    key_cards      the box opens only with two of three key cards
    """

    grades: tuple[str, ...]
    blank_is: str = "abstain"
    void_scope: str = "row"
    k: int = 5
    secrecy: str = "trackers"
    grading: GradingRule | None = None
    members: int = 0
    recused_count: bool = False
    remarks: bool = False
    remark_chars: int = 100
    key_cards: bool = False
    ballot: BallotSpec = PLAIN_BALLOT

    def check(self, subjects: int | None = None) -> None:
        """Raises InvalidRules with the first error. `subjects`: how many are on the ballot, once that is known."""
        try:
            self.ballot.check(len(self.grades), subjects)
            self.ballot.check_grading(has_rule=self.grading is not None)
        except BallotRuleError as error:
            raise InvalidRules(error=in_words(error)) from None
        for choice, allowed in (
            (self.blank_is, ("abstain", "invalid")),
            (self.void_scope, ("row", "ballot")),
            (self.secrecy, ("trackers", "no_receipt")),
        ):
            if choice not in allowed:
                raise InvalidRules(error=_("This rule does not exist: “%s”.") % choice)
        labels = [label for label in self.grades if label.strip()]
        if self.ballot.is_scored:
            if self.grades or self.grading:
                raise InvalidRules(error=_("A ballot of scores has no scale and no grading rule. Use bands instead."))
        elif not FEWEST_GRADES <= len(labels) <= MAX_GRADES or len(set(labels)) != len(self.grades):
            raise InvalidRules(error=_("A scale must have 2 to 10 grades, all different and none blank."))
        counted = {name for step in self.grading.steps for name in step.counts} if self.grading else set[str]()
        if counted - set(self.grades):
            raise InvalidRules(error=_("The grading rule uses a grade that is not on the scale."))
        if self.k < FEWEST_PEOPLE:
            raise InvalidRules(error=_("The minimum group size must be at least 2. A lone vote cannot be secret."))
        if not 0 < self.remark_chars <= MAX_REMARK or self.members < 0:
            raise InvalidRules(
                error=_("The comment limit must be 1 to 300 characters, and the number of members cannot be negative.")
            )

    def judge(self, marks: str) -> JudgedBallot:
        return judge(marks, blank_is=self.blank_is, void_scope=self.void_scope, ballot=self.ballot)

    def codes_on_line(self, number: int) -> int:
        """How many grades or scores the line with this number can have."""
        return self.ballot.codes_on_line(number - 1, len(self.grades))

    @property
    def needs_every_line(self) -> bool:
        """Whether one blank line can decide if a whole ballot is valid."""
        blank_voids = (self.blank_is, self.void_scope) == ("invalid", "ballot") and self.ballot.kind != "choose"
        return blank_voids or self.ballot.void_all_full or self.ballot.void_all_same

    @property
    def takes_totals(self) -> bool:
        """Whether tellers may enter totals in 正 instead of single ballots."""
        return self.void_scope == "row" and not self.ballot.is_scored

    def as_facts(self) -> dict[str, Any]:
        stored = {
            **asdict(self),
            "grades": list(self.grades),
            "grading": self.grading.as_facts() if self.grading else None,
            "ballot": self.ballot.as_json(),
        }
        if self.ballot.is_plain:  # as the earlier releases stored it
            del stored["ballot"]
        return stored

    @classmethod
    def from_facts(cls, facts: Mapping[str, Any]) -> VoteRules:
        grading = GradingRule.of(facts["grading"]) if facts["grading"] else None
        ballot = BallotSpec.of(facts.get("ballot"))
        return cls(**{**facts, "grades": tuple(facts["grades"]), "grading": grading, "ballot": ballot})


@dataclass(frozen=True, slots=True)
class PrintedSlips:
    """A batch and its secrets. The iterator is the only place where the secrets exist."""

    batch_id: int
    count: int
    secrets: Iterator[str] = field(repr=False)


@dataclass(frozen=True, slots=True)
class EnrolledOfficer:
    """A new officer and the PIN, which is shown once."""

    officer_id: int
    pin: str = field(repr=False)


@dataclass(frozen=True, slots=True)
class ZeroReport:
    """What the database contains of a vote before it opens. It can open only when `is_zero`."""

    envelopes: int
    ballots: int
    remarks: int
    paper_entries: int
    slips_spent: int
    slips_ready: int
    trial_cast: int = 0
    trial_counts: tuple[tuple[int, ...], ...] = ()

    @property
    def row_count(self) -> int:
        """Rows that exist only after somebody has voted."""
        return self.envelopes + self.ballots + self.remarks + self.paper_entries + self.slips_spent

    @property
    def is_zero(self) -> bool:
        return not self.row_count


@dataclass(frozen=True, slots=True)
class QuestionTally:
    """The signed result of one line (`voting.count.kinds`). On a line of scores, `grades[n]` ballots gave n points."""

    number: int
    title: str
    ref: str
    grades: tuple[int, ...]
    abstain: int
    invalid: int
    bases: Mapping[Base, int]
    base: int
    grade: str


@dataclass(frozen=True, slots=True)
class SubjectTally:
    """The signed result of one subject. `number`, `title` and `ref` are those of its `QuestionSpec`."""

    number: int
    title: str
    ref: str
    outcome: Outcome


@dataclass(frozen=True, slots=True)
class CertifiedTally:
    """The result that two scrutineers signed: `questions` line by line, `subjects` with scores, ranks and seats."""

    code: str
    title: str
    round: int
    scale: tuple[str, ...]
    questions: tuple[QuestionTally, ...]
    due: int
    present: int
    channels: tuple[ChannelFigures, ...]
    total: ChannelFigures
    book_sha256: str
    signed_by: tuple[str, ...]
    ballot: BallotSpec = PLAIN_BALLOT
    subjects: tuple[SubjectTally, ...] = ()
    paper_moved: int = 0  # paper ballots that were cast with unused slips: `channels` has them among the slips


@dataclass(frozen=True, slots=True)
class GroupTurnout:
    """Groups of fewer than k people are merged (`counting.merge_small_groups`)."""

    group: str
    due: int
    present: int
    issued: int


@dataclass(frozen=True, slots=True)
class Turnout:
    """All that is known before closing: counts of people and of ballots, no grades."""

    state: str
    due: int
    present: int
    issued: int
    paper_returned: int  # counted unread when casting ended
    cast: int
    printed_slips: int
    printed_paper: int
    destroyed: int
    groups: tuple[GroupTurnout, ...] = ()
