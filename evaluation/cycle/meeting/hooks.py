"""What a meeting asks of the archive."""

from typing import TYPE_CHECKING

from documents.registry import Registry

if TYPE_CHECKING:
    from collections.abc import Callable

    from evaluation.cycle.meeting.models import Meeting

# The kinds of a meeting's papers that were handed over and would now have another text.
TO_PRINT_AGAIN: Registry[Callable[[Meeting], list[str]]] = Registry()
