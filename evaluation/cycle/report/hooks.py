"""What duty reports ask of the later stages and of the points."""

from typing import TYPE_CHECKING

from documents.registry import Registry

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator
    from typing import Any

    from django.db.models import QuerySet

    from evaluation.base.roster.models import Congress, Membership
    from evaluation.cycle.plan.models import Assessment
    from evaluation.work.duty.queries import Fact

# A deputy's open points from earlier years, one Chinese line each, for the top of a drafted report.
OPEN_POINTS: Registry[Callable[[Assessment], Iterable[str]]] = Registry()

# Those of these facts that count: where a ledger and the records have the same item, the office has chosen.
COUNTED_WORK: Registry[Callable[[Congress, Iterable[Fact]], Iterator[Fact]]] = Registry()

# The results about this reader that the reader may see.
OWN_RESULTS: Registry[Callable[[Membership], QuerySet[Any]]] = Registry()
