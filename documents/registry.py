"""The registry through which a lower app calls a higher one, which it may not import."""

from typing import Any


class Registry[T](dict[str, T]):
    """The functions that higher apps have registered for one hook, in the order of registration.

    An app declares its registries in its `hooks.py`. Add a function with `register`, or assign it to a key if callers
    look it up by name.
    """

    def __init__(self, default: T | None = None) -> None:
        """Create an empty registry. `answer` returns `default` for as long as nothing is registered."""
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
        """Return the only registered function, or else the default. Use it for a hook that exactly one app answers."""
        if not self and self.default is not None:
            return self.default
        if len(self) != 1:
            raise LookupError(f"This hook needs exactly one answer, and has {list(self)}.")
        return next(iter(self.values()))


def dotted_path(function: Any) -> str:
    return f"{function.__module__}.{function.__qualname__}"
