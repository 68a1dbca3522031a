"""The comparison of one table row with the stored person."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from evaluation.base.roster.models import Deputy, Mandate, StandingMember, VoterRep
from evaluation.base.roster.parsing import AttendanceRow, DeputyRow, VoterRow

# What a person answered in the preview. "votes:12" (a row) or "absent" → "yes" or "no"; "person:12" → the number of a
# candidate, 0 for nobody; "level" → of all mandates; "cell:12:phone" → what should stand there; "term" →
# "yes" if a roster that names another term belongs to the running one. "own_term:city:number" and its like
# hold what was typed of a higher congress's term. "group:12" → "yes" if the group of that row was renamed.
Answers = Mapping[str, str]
ANSWER = re.compile(
    r"((?:votes:\d+|sheet:\d+|group:\d+|absent|term)(?==(?:yes|no)$)|person:\d+(?==\d{1,3}$)|level(?==(?:province|city|district|county|town)$)|cell:\d+:[a-z_]+|own_term:[a-z]+:(?:place|number|started_on))=(.{0,200})"
)
Value = str | int | bool | None


@dataclass(frozen=True, slots=True)
class Change:
    """`field` names a field of the person or of the mandate; what the table leaves blank is no change."""

    field: str
    before: Value
    after: Value


@dataclass(slots=True)
class ImportStep[R: (DeputyRow, VoterRow, AttendanceRow), P: (Deputy, VoterRep, StandingMember)]:
    """`person` is None for somebody new. The mandate and the years are a deputy's only."""

    row: R
    person: P | None
    changes: list[Change] = field(default_factory=list)
    mandate: Mandate | None = None
    new_mandate: bool = False
    new_years: tuple[int, ...] = ()
    first: int = 0  # the row that began this person: somebody new with two mandates has two lines
    is_returning: bool = False  # the new mandate follows one of an earlier term
    is_re_elected: bool = False  # and that one ran to the end of the previous term
    moves: list[Change] = field(default_factory=list)  # from that mandate; only shown

    @property
    def outcome(self) -> str:
        if self.person is None:
            return "created"
        return "changed" if self.changes or self.new_mandate or self.new_years else "left_alone"


def differences(pairs: Iterable[tuple[str, Value, Value]]) -> list[Change]:
    """The changes among (field, before, after) triples. Blank cells are ignored."""
    return [Change(name, before, after) for name, before, after in pairs if after not in ("", None) and before != after]
