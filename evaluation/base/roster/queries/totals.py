"""How many of a committee's list are due, vote and sit in."""

from collections.abc import Collection
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Totals:
    """参加测评、列席; `doubtful` have no answer yet. Whoever votes is due (应到), guests are not."""

    votes: int
    guests: int
    doubtful: int

    @classmethod
    def of(cls, votes: Collection[bool | None]) -> "Totals":
        voters = sum(vote is True for vote in votes)
        guests = sum(vote is False for vote in votes)
        return cls(votes=voters, guests=guests, doubtful=len(votes) - voters - guests)
