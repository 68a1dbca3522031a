"""Entries of paper ballots: how they are sealed, and how the two entries of a ballot are compared."""

import hmac
import json
from collections import defaultdict
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from django.views.decorators.debug import sensitive_variables

from voting.box.sealing import paper_box
from voting.count.rules import ABSTAIN, INVALID
from voting.keys import store as keys
from voting.models.paper import FIRST, RESOLVED, SECOND, PaperEntry
from voting.paper.errors import PaperEntriesDiffer

if TYPE_CHECKING:
    from voting.models import Poll
    from voting.specs import VoteRules

TOTALS = 0  # the number of an entry that contains totals instead of one ballot
_BYTES_PER_QUESTION = 96  # ten grades of five digits and punctuation
_MAX_LISTED = 20
_SIGNATURE = 32  # bytes


@dataclass(frozen=True, slots=True)
class PaperTotals:
    """Ballots returned, ballots invalid as a whole, and for each question the marks by grade, blank, invalid."""

    returned: int
    invalid: int
    rows: tuple[tuple[int, ...], ...] = field(repr=False)

    def as_text(self) -> str:
        return json.dumps([self.returned, self.invalid, self.rows])

    @classmethod
    def from_text(cls, text: str) -> PaperTotals:
        returned, invalid, rows = json.loads(text)
        return cls(returned, invalid, tuple(tuple(row) for row in rows))


@dataclass(frozen=True, slots=True)
class Difference:
    """The two entries of one ballot, or of the totals; "" for a missing one."""

    number: int
    first: str = field(repr=False)
    second: str = field(repr=False)
    first_teller: str
    second_teller: str


def seal_entry(entry: PaperEntry, content: str) -> None:
    """Sealed with the paper key, and signed as this entry of this officer: nobody writes or copies one in the database.

    All of a poll have the same length.
    """
    code = entry.poll.code
    message = content.encode().ljust(_BYTES_PER_QUESTION * (entry.poll.questions.count() + 1))
    sealed = paper_box(keys.paper_key(code)).encrypt(message)
    entry.sealed = sealed + _signature(keys.seed(code), entry, sealed)


def _signature(seed: bytes, entry: PaperEntry, sealed: bytes) -> bytes:
    return hmac.digest(seed, f"entry:{entry.number}:{entry.turn}:{entry.officer_id}:".encode() + sealed, "sha256")


@sensitive_variables()
def open_entries(poll: Poll) -> dict[int, dict[int, tuple[str, str]]]:
    """{number: {FIRST, SECOND or RESOLVED: (content, teller)}}, without what they have not typed. Raises KeyMissing."""
    rows = PaperEntry.objects.filter(poll=poll).select_related("officer").order_by("number", "turn")
    entries: dict[int, dict[int, tuple[str, str]]] = defaultdict(dict)
    if rows:
        box, seed = paper_box(keys.paper_key(poll.code)), keys.seed(poll.code)
        for row in rows:
            sealed, signature = bytes(row.sealed[:-_SIGNATURE]), bytes(row.sealed[-_SIGNATURE:])
            if hmac.compare_digest(signature, _signature(seed, row, sealed)):
                entries[row.number][row.turn] = (box.decrypt(sealed).decode().rstrip(), row.officer.name)
    return dict(entries)


@sensitive_variables()
def differences(poll: Poll) -> list[Difference]:
    """Ballots with two different entries and no resolution, or with a missing entry."""
    entries, missing = open_entries(poll), ("", "")
    numbers = [*range(1, max(entries, default=0) + 1), *([TOTALS] if TOTALS in entries else [])]
    found = []
    for number in numbers:
        turns = entries.get(number, {})
        first, second = turns.get(FIRST, missing), turns.get(SECOND, missing)
        if RESOLVED not in turns and (first[0] != second[0] or not first[0]):
            found.append(Difference(number, first[0], second[0], first[1], second[1]))
    return found


@sensitive_variables()
def resolved_ballots(poll: Poll, rules: VoteRules) -> tuple[list[list[int]], int, int]:
    """The codes of all paper ballots by question, then how many were returned and how many are invalid as a whole.

    Raises PaperEntriesDiffer while an entry is missing or a difference unresolved.
    """
    entries = open_entries(poll)
    missing = [] if TOTALS in entries else [n for n in range(1, poll.paper_returned + 1) if n not in entries]
    if unresolved := sorted({d.number for d in differences(poll)} | set(missing)):
        raise PaperEntriesDiffer(numbers=", ".join(map(str, unresolved[:_MAX_LISTED])))
    contents = {number: turns.get(RESOLVED, turns.get(FIRST, ("", "")))[0] for number, turns in entries.items()}
    if TOTALS in contents:
        return _from_totals(PaperTotals.from_text(contents[TOTALS]), rules)
    ballots = [rules.judge(marks) for marks in contents.values()]
    columns = [[ballot.codes[index] for ballot in ballots] for index in range(poll.questions.count())]
    return columns, len(ballots), sum(not ballot.valid for ballot in ballots)


def _from_totals(totals: PaperTotals, rules: VoteRules) -> tuple[list[list[int]], int, int]:
    codes = [*range(len(rules.grades)), ABSTAIN if rules.blank_is == "abstain" else INVALID, INVALID]
    columns = [[code for code, times in zip(codes, row, strict=True) for _ in range(times)] for row in totals.rows]
    return columns, totals.returned, totals.invalid
