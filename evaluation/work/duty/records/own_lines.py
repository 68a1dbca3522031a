"""What a deputy's entry needs to know of the points table. That module comes later, and registers its answer here."""

from dataclasses import dataclass

from evaluation.base.roster.models import Congress
from evaluation.work.duty.hooks import CLAIMABLE_LINES


@dataclass(frozen=True, slots=True)
class ClaimableLine:
    """`item` is the line's code where `kind` alone does not lead to it. `worth` is its rule in words."""

    kind: str
    item: str
    title: str
    worth: str

    @property
    def choice(self) -> str:
        return f"{self.kind}:{self.item}" if self.item else self.kind


def claimable_lines(congress: Congress, year: int) -> dict[str, ClaimableLine]:
    """By `choice`. Empty without a table in force."""
    return {line.choice: line for ask in CLAIMABLE_LINES.values() for line in ask(congress, year)}
