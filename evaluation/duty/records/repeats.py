"""A ledger's row can repeat what is on record already. Only the points table can tell, so `evaluation.points` does."""

from collections.abc import Callable, Iterable, Iterator

from evaluation.duty.queries import Fact
from evaluation.roster.models import Congress

once_each: Callable[[Congress, Iterable[Fact]], Iterator[Fact]]  # set when the site starts
