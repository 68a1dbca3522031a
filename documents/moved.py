"""Keeps the names of earlier releases working after modules moved or arguments were renamed. Nothing new uses them."""

import pkgutil
import sys
from collections.abc import Callable, Mapping
from functools import wraps
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any, TypeVar

T = TypeVar("T")
Now = str | Mapping[str, str]
"""The module that took its place; or for each old name its dotted path, and under "*" the module of the others."""


class _Moved(MetaPathFinder, Loader):
    def __init__(self) -> None:
        self.modules: dict[str, Mapping[str, str]] = {}

    def find_spec(self, name: str, *_where: Any, **_target: Any) -> ModuleSpec | None:
        is_package = any(old.startswith(f"{name}.") for old in self.modules)
        return ModuleSpec(name, self, is_package=is_package) if is_package or name in self.modules else None

    def exec_module(self, module: ModuleType) -> None:
        names = self.modules.get(module.__name__, {})

        def look_up(name: str) -> object:
            if name in names:
                return pkgutil.resolve_name(names[name])
            if "*" in names and (name == "__all__" or not name.startswith("__")):
                return getattr(pkgutil.resolve_name(names["*"]), name)
            raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}")

        vars(module)["__getattr__"] = look_up


_moved = _Moved()
sys.meta_path.append(_moved)  # asked last: only for what is not on the disk


def keep_names(modules: Mapping[str, Now]) -> None:
    """Let these old modules be imported. What they name is loaded when it is asked for."""
    _moved.modules |= {old: {"*": now} if isinstance(now, str) else now for old, now in modules.items()}


def former_arguments(**now_called: str) -> Callable[[type[T]], type[T]]:
    """Let a class be made with the keyword arguments of an earlier release, too."""

    def decorate(made: type[T]) -> type[T]:
        initialise = made.__init__

        @wraps(initialise)
        def renaming(self: T, *args: object, **given: object) -> None:
            initialise(self, *args, **{now_called.get(name, name): value for name, value in given.items()})

        made.__init__ = renaming  # type: ignore[method-assign, assignment]
        return made

    return decorate
