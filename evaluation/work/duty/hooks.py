"""What duty records ask of the points and the stations."""

from typing import TYPE_CHECKING

from documents.registry import Registry

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from evaluation.base.core.transitions import Condition
    from evaluation.base.roster.models import Congress
    from evaluation.work.duty.queries import Fact
    from evaluation.work.duty.records.own_lines import ClaimableLine

# The lines of the points table under which a deputy may claim work. The arguments are congress and year.
CLAIMABLE_LINES: Registry[Callable[[Congress, int], list[ClaimableLine]]] = Registry()

# Why some of these verified facts do not count, in words, by their keys. The first argument is the congress's ID.
WHY_NOT_COUNTED: Registry[Callable[[int, Iterable[Fact]], dict[str, str]]] = Registry()

# Further preconditions of `DELETE_ACTIVITY`.
NEEDED_TO_DELETE_ACTIVITY: Registry[Condition] = Registry()
