"""What the home page and the system status ask of `config`."""

from __future__ import annotations

from typing import TYPE_CHECKING

from documents.registry import Registry

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from workflows.health import HealthCheck

# How the automatic copies and their second place are doing.
COPY_SIGNS: Registry[Callable[[], Iterable[HealthCheck]]] = Registry()
