"""What opinions ask of the later stages."""

from typing import TYPE_CHECKING

from documents.registry import Registry

if TYPE_CHECKING:
    from collections.abc import Callable

    from django.db.models import Q

    from evaluation.base.core.transitions import Condition

# The opinions that count although they were set aside.
ALSO_COUNTED: Registry[Callable[[], Q]] = Registry()

# Further preconditions of `REOPEN`.
NEEDED_TO_REOPEN_COLLECTION: Registry[Condition] = Registry()
