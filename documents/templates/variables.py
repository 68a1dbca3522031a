"""Finds the fact that a name in a template refers to."""

from collections.abc import Callable
from dataclasses import dataclass
from operator import attrgetter
from typing import Any

from documents.facts import Slot, slots_of
from documents.facts.base import is_row
from documents.templates.nodes import Frame, Getter, chinese_number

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


def _attribute(depth: int, path: str) -> Getter:
    fetch = attrgetter(path)
    return lambda context: fetch(context[depth].item)


def _counter(name: str, depth: int) -> Getter:
    value = _COUNTER_VALUES[name]
    return lambda context: value(context[depth])


def find_variable(name: str, scopes: list[type]) -> Variable | None:
    """Search the nested scopes from the innermost; the first is the paper. None for an unknown name."""
    inner = len(scopes) - 1
    if inner and name in COUNTERS:
        return Variable(_counter(name, inner), None, printable=name not in ("首项", "末项"))
    if inner and name == ITSELF and not is_row(scopes[inner]):
        return Variable(lambda context: context[inner].item, None, printable=True)
    for depth in range(inner, -1, -1):
        slot: Slot | None = slots_of(scopes[depth]).get(name) if is_row(scopes[depth]) else None
        if slot:
            return Variable(_attribute(depth, slot.path), slot.rows, printable=slot.rows is None and not slot.flag)
    return None
