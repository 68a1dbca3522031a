"""Finds the fact that a name in a template refers to."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cache
from operator import attrgetter
from typing import Any

from documents.facts import Slot, slots_of
from documents.facts.base import is_row
from documents.numerals import chinese_number
from documents.templates.former import FORMER
from documents.templates.nodes import Context, Frame, Getter

COUNTERS = {
    "序号": "position in the list, from 1",
    "中文序号": "position in the list in Chinese numerals (一、二、三)",
    "首项": "this is the first item (for conditions)",
    "末项": "this is the last item (for conditions)",
}
_COUNTER_VALUES: dict[str, Callable[[Frame], Any]] = {
    "序号": lambda frame: frame.number,
    "中文序号": lambda frame: chinese_number(frame.number),
    "首项": lambda frame: frame.number == 1,
    "末项": lambda frame: frame.number == frame.total,
}
ITSELF = "本项"  # the item of a list of strings


@dataclass(frozen=True, slots=True)
class Variable:
    """`get` returns the value from a context. `rows`: as in Slot. `printable`: False for lists and yes/no facts."""

    get: Getter
    rows: type | None
    printable: bool


@dataclass(frozen=True, slots=True)
class Attribute:
    """A fact of the item at this depth of the context. Getters are data, so that they can leave the sandbox."""

    depth: int
    path: str

    def __call__(self, context: Context) -> Any:
        return _fetcher(self.path)(context[self.depth].item)


@dataclass(frozen=True, slots=True)
class Counter:
    name: str
    depth: int

    def __call__(self, context: Context) -> Any:
        return _COUNTER_VALUES[self.name](context[self.depth])


@dataclass(frozen=True, slots=True)
class Itself:
    depth: int

    def __call__(self, context: Context) -> Any:
        return context[self.depth].item


@cache
def _fetcher(path: str) -> Callable[[Any], Any]:
    return FORMER[path][1] if path in FORMER else attrgetter(path)


def find_variable(name: str, scopes: list[type]) -> Variable | None:
    """Search the nested scopes from the innermost; the first is the paper. None for an unknown name."""
    inner = len(scopes) - 1
    if inner and name in COUNTERS:
        return Variable(Counter(name, inner), None, printable=name not in ("首项", "末项"))
    if inner and name == ITSELF and not is_row(scopes[inner]):
        return Variable(Itself(inner), None, printable=True)
    for depth in range(inner, -1, -1):
        slot: Slot | None = slots_of(scopes[depth]).get(name) if is_row(scopes[depth]) else None
        if slot:
            return Variable(Attribute(depth, slot.path), slot.rows, printable=slot.rows is None and not slot.flag)
        if name in FORMER and issubclass(scopes[depth], FORMER[name][0]):
            return Variable(Attribute(depth, name), None, printable=True)
    return None
