"""What duty records ask of the points and the stations."""

from __future__ import annotations

from typing import TYPE_CHECKING

from documents.registry import Registry

if TYPE_CHECKING:
    from collections.abc import Callable, Collection

    from evaluation.base.core.transitions import Condition
    from evaluation.base.roster.models import Congress
    from evaluation.work.duty.records.own_lines import ClaimableLine

# The lines of the points table under which a deputy may claim work. The arguments are congress and year.
CLAIMABLE_LINES: Registry[Callable[[Congress, int], list[ClaimableLine]]] = Registry()

# The kinds of work that the points table scores as one item with a kind. The arguments are congress, year and kind.
SCORED_ALIKE: Registry[Callable[[Congress, int, str], Collection[str]]] = Registry()

# Further preconditions of `DELETE_ACTIVITY`.
NEEDED_TO_DELETE_ACTIVITY: Registry[Condition] = Registry()
