"""Keeps the names of earlier releases working after modules moved or arguments were renamed. Nothing new uses them."""

import inspect
import pkgutil
import sys
from collections.abc import Callable, Mapping, Sequence
from functools import wraps
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import ModuleType
from typing import Any, TypeVar, cast

T = TypeVar("T")
F = TypeVar("F", bound=Callable[..., Any])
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


class _WithOldNames(SourceFileLoader):
    def create_module(self, spec: ModuleSpec) -> ModuleType:
        """Not in `exec_module`: a tool that measures coverage runs the code in its own way."""
        module = ModuleType(spec.name)
        _moved.exec_module(module)
        return module


class _StillThere(MetaPathFinder):
    """Finds those modules of `keep_names` that are on the disk, and have only lost some names."""

    def find_spec(self, name: str, path: Sequence[str] | None, _target: object = None) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path) if name in _moved.modules else None
        if spec is None or spec.origin is None:
            return None
        spec.loader = _WithOldNames(name, spec.origin)
        return spec


_moved = _Moved()
sys.meta_path.insert(sys.meta_path.index(PathFinder), _StillThere())
sys.meta_path.append(_moved)  # asked last: only for what is not on the disk


def keep_names(modules: Mapping[str, Now]) -> None:
    """Let these old names be imported, whether their module is gone or not. Each is loaded when it is asked for."""
    _moved.modules |= {old: {"*": now} if isinstance(now, str) else now for old, now in modules.items()}


def now_in(module: str, *names: str) -> dict[str, str]:
    """For `keep_names`: names that have moved to this module."""
    return {name: f"{module}.{name}" for name in names}


def former_call(former: str, *, if_given: tuple[int, type] | None = None) -> Callable[[F], F]:
    """Hand a call that does not fit this function or class to `former`, a dotted path, with today's function first.

    `if_given`: a place (`self` is 0) and the type there that tells a former call which would fit by its length.
    """

    def decorate(today: F) -> F:
        if isinstance(today, type):
            made: Any = today
            made.__init__ = decorate(made.__init__)
            return today

        @wraps(today)
        def either(*args: object, **given: object) -> object:
            if not (if_given and len(args) > if_given[0] and isinstance(args[if_given[0]], if_given[1])):
                try:
                    return today(*args, **given)
                except TypeError:
                    if _fits(today, args, given):
                        raise
            return pkgutil.resolve_name(former)(today, *args, **given)

        vars(either)["former"] = former  # for the test of the releases' arguments
        return cast("F", either)

    return decorate


def _fits(function: Callable[..., object], args: Sequence[object], given: Mapping[str, object]) -> bool:
    try:
        inspect.signature(function).bind(*args, **given)
    except TypeError:
        return False
    return True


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
