"""Metadata for each plan rule: its name, value type and position on the pages."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from enum import Enum, StrEnum, auto
from fractions import Fraction
from typing import Any

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from voting.count.kinds import PLAIN_BALLOT, BallotSpec
from voting.count.rules import Base, GradingRule, Threshold


class ParameterKind(Enum):
    """A value's type, which determines how it is parsed, displayed (`wording`) and edited (`forms`)."""

    ONE_OF = auto()
    SOME_OF = auto()
    NUMBER = auto()  # 0: the scheme states none
    SHARE = auto()  # empty: the scheme states none
    SWITCH = auto()
    TEXT = auto()
    GRADES = auto()
    THRESHOLD = auto()
    GRADING = auto()
    WARNINGS = auto()
    COVERAGE = auto()
    RETENTION = auto()
    WORKING_DAYS = auto()
    BALLOT = auto()
    VOTER_GROUPS = auto()
    POOR_VOTES = auto()


class Section(StrEnum):
    """Where the pages show a rule, in the order in which an office thinks of it."""

    WHO = "who"
    REPORT = "report"
    MEETING = "meeting"
    GRADES = "grades"  # has a page of its own, with the simulator
    AFTER = "after"
    OFFICE = "office"


SECTIONS: dict[Section, Promise] = {
    Section.WHO: pgettext_lazy("section of rules", "Who reports"),
    Section.REPORT: pgettext_lazy("section of rules", "Duty report"),
    Section.MEETING: pgettext_lazy("section of rules", "Meeting"),
    Section.GRADES: pgettext_lazy("section of rules", "Grades"),
    Section.AFTER: pgettext_lazy("section of rules", "After the meeting"),
    Section.OFFICE: pgettext_lazy("section of rules", "Reminders and archiving"),
}


OPERATORS: dict[str, Promise] = {">": _("more than"), ">=": _("at least")}
POOR_WHEN: dict[str, Promise] = {
    ">": _("poor votes exceed"),
    ">=": _("poor votes reach"),
    "<=": _("good votes do not exceed"),
    "<": _("good votes do not reach"),
}
BASES: dict[str, Promise] = {
    "returned": _("the ballots returned"),
    "valid": _("the valid votes on this deputy"),
    "marks": _("the marks given to this deputy"),
    "present": _("the people present"),
    "due": _("the people due to attend"),
    "members": _("all members"),
}


@dataclass(frozen=True, slots=True)
class PassMark(Threshold):
    """What the votes for the grades that are not poor must meet. Abstentions do not help to reach it."""


def _poor_votes(facts: Mapping[str, Any]) -> Threshold:
    """A plan keeps the comparison that makes a result poor: see `POOR_WHEN`."""
    if passing := {"<": ">=", "<=": ">"}.get(facts["op"]):
        return PassMark.of({**facts, "op": passing})
    return Threshold.of(facts)


@dataclass(frozen=True, slots=True)
class ResultWarning:
    """A note shown with a result when the combined votes for `counts` pass the threshold. Informational only."""

    counts: tuple[str, ...]
    threshold: Threshold
    words: str

    @classmethod
    def of(cls, facts: Mapping[str, Any]) -> ResultWarning:
        return cls(tuple(facts["counts"]), Threshold.of(facts), facts["words"])

    def applies(self, counts: Mapping[str, int], bases: Mapping[Base, int]) -> bool:
        return self.threshold.met(sum(counts[name] for name in self.counts), bases[self.threshold.base])


@dataclass(frozen=True, slots=True)
class VoterGroup:
    """Voters with a vote of their own. Without weights they are halls, whose ballots are simply counted together."""

    name: str
    weight: Fraction = Fraction(0)


@dataclass(frozen=True, slots=True)
class Coverage:
    """How often everybody reports. 0 years: the scheme does not say."""

    every_years: int
    once_a_term: bool
    share_a_year: Fraction | None
    at_least: bool = False  # that share is a minimum; stored only where it is
    share_level: str = ""  # it is asked of this level alone; likewise
    due_level: str = ""  # `every_years` and `once_a_term` hold for this level alone; likewise

    @classmethod
    def of(cls, facts: Mapping[str, Any]) -> Coverage:
        share = Fraction(facts["share_a_year"]) if facts["share_a_year"] else None
        return cls(
            every_years=int(facts["every_years"]),
            once_a_term=bool(facts["once_a_term"]),
            share_a_year=share,
            at_least=bool(facts.get("at_least")),
            share_level=facts.get("share_level", ""),
            due_level=facts.get("due_level", ""),
        )


@dataclass(frozen=True, slots=True)
class Parameter:
    """One rule. `default`: its value where a scheme is silent; without one every scheme states it."""

    kind: ParameterKind
    section: Section
    label: Promise
    help: Promise | str = ""
    default: Any = None
    nothing: Promise | str = ""  # what 0 or an empty text means, if not “not stated”
    choices: Mapping[str, Promise | str] = field(default_factory=dict)
    frozen: bool = False  # by publishing: who votes, about what, on which scale and by which rule
    edited: bool = True  # False for rules that define the scheme
    off_at_first: bool = False  # a switch that is off in a new plan, and on in those that are older than it
    on_at_first: bool = False  # the other way round
    stage: str = ""  # it means nothing in a plan without this stage

    @property
    def at_first(self) -> Any:
        """Its value in a new plan whose scheme is silent."""
        return self.on_at_first or (False if self.off_at_first else self.default)

    def read(self, parameters: Mapping[str, Mapping[str, Any]], key: str) -> Any:
        """A plan that was published before a rule existed keeps its default. Raises KeyError where there is none."""
        is_new = key not in parameters and self.default is not None
        return READ[self.kind](self.default if is_new else parameters[key]["value"])


def rule(
    kind: ParameterKind,
    section: Section,
    label: Promise,
    help_text: Promise | str = "",
    *,
    optional: bool = False,
    **facts: Any,
) -> Any:
    """Declare a rule as a field of `parameters.Rules`. `optional`: a text that its constructor does not need."""
    declared = {"parameter": Parameter(kind, section, label, help_text, **facts)}
    if not optional:
        return field(metadata=declared)
    return field(metadata=declared, default=READ[kind](facts["default"]), kw_only=True)


# parsers for stored values
READ: dict[ParameterKind, Callable[[Any], Any]] = {
    ParameterKind.ONE_OF: str,
    ParameterKind.SOME_OF: tuple,
    ParameterKind.NUMBER: int,
    ParameterKind.SHARE: lambda share: Fraction(share) if share else None,
    ParameterKind.SWITCH: bool,
    ParameterKind.TEXT: str,
    ParameterKind.GRADES: tuple,
    ParameterKind.THRESHOLD: Threshold.of,
    ParameterKind.POOR_VOTES: _poor_votes,
    ParameterKind.GRADING: lambda facts: GradingRule.of(facts) if facts else None,
    ParameterKind.WARNINGS: lambda rows: tuple(ResultWarning.of(each) for each in rows),
    ParameterKind.COVERAGE: Coverage.of,
    ParameterKind.RETENTION: dict,
    ParameterKind.BALLOT: lambda stored: BallotSpec.of(stored) if stored else PLAIN_BALLOT,
    ParameterKind.VOTER_GROUPS: lambda rows: tuple(VoterGroup(row["name"], Fraction(row["weight"])) for row in rows),
    ParameterKind.WORKING_DAYS: lambda days: tuple(map(int, days)),
}

RETENTION_YEARS = {
    "index": 0, "plan": 0, "notice": 10, "report": 30, "opinion": 10, "result": 0,
    "ballot": 10, "ballot_book": 0, "feedback": 30, "rectification": 30, "upward": 0,
}  # fmt: skip
