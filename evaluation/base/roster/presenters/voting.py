"""Who votes by a table: grouped so that one click answers for many."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from evaluation.base.core.wording import join_words
from evaluation.base.roster.parsing import AttendanceRow, VoterRow
from evaluation.base.roster.wording import doubt_of

WITH_BUTTONS = 60  # a committee fits; a page stays below 100 KB


@dataclass(frozen=True, slots=True)
class VotingGroup:
    """`votes` is None for people who are asked about for the same `reason`."""

    votes: bool | None
    reason: str
    people: list[tuple[AttendanceRow | VoterRow, str]]

    @property
    def shown(self) -> list[tuple[AttendanceRow | VoterRow, str]]:
        """Those with a button of their own in the preview."""
        return self.people[:WITH_BUTTONS]

    @property
    def rest(self) -> str:
        """The names of the others: they can be changed on the list."""
        return join_words(row.name for row, _words in self.people[WITH_BUTTONS:])

    @property
    def keys(self) -> str:
        """The space-separated answer keys of everyone in the group."""
        return " ".join(f"votes:{row.row}" for row, _words in self.people)


def voting_groups(steps: Iterable[Any]) -> list[VotingGroup]:
    """The doubtful first, then guests, then voters, each in the order of the table."""
    groups: dict[tuple[bool | None, str], VotingGroup] = {}
    for step in steps:
        row, words = step.row, doubt_of(step.row.entitlement)
        reason = words if row.votes is None else ""
        groups.setdefault((row.votes, reason), VotingGroup(row.votes, reason, [])).people.append((row, words))
    return sorted(groups.values(), key=lambda group: (None, False, True).index(group.votes))
