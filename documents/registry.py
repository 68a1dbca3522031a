"""The registry through which a lower app calls a higher one, which it may not import."""

from typing import Any, TypeVar

T = TypeVar("T")


class Registry(dict[str, T]):
    """What higher apps have registered for one purpose, in the order of registration.

    An app declares its registries in its `hooks.py`. A function is added with `register`. Anything that is looked up
    by a name is assigned to that name.
    """

    def __init__(self, default: T | None = None) -> None:
        """`default` answers for as long as nothing is registered."""
        super().__init__()
        self.default = default

    def register(self, function: T) -> T:
        """Add a function under its dotted path and return it, so that this also works as a decorator."""
        name = dotted_path(function)
        if self.setdefault(name, function) is not function:
            raise ValueError(f"Another function is already registered as {name}.")
        return function

    @property
    def answer(self) -> T:
        """The registered function, for a hook that exactly one app answers."""
        if not self and self.default is not None:
            return self.default
        if len(self) != 1:
            raise LookupError(f"This hook needs exactly one answer, and has {list(self)}.")
        return next(iter(self.values()))


def dotted_path(function: Any) -> str:
    return f"{function.__module__}.{function.__qualname__}"
