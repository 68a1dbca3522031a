"""The placeholders that a template may use, for the page that explains them.

Their meanings are written in English in `documents.facts` and translated under the context `placeholder`.
"""

from dataclasses import dataclass
from enum import Enum
from operator import attrgetter

from django.utils.translation import pgettext as translated

from documents.facts import PAPERS, Slot, slots_of
from documents.facts.base import is_row
from documents.samples import sample
from documents.templates.nodes import format_value
from documents.templates.variables import COUNTERS, ITSELF


class Use(Enum):
    """How a placeholder is written."""

    VALUE = "value"  # {{name}}, and in conditions {{?name}} … {{/name}}, {{^name}} … {{/name}}
    CONDITION = "condition"  # {{?name}} … {{/name}}, {{^name}} … {{/name}}
    LIST = "list"  # {{#name}} … {{/name}}; {{|name}} … {{/name}} repeats a column


@dataclass(frozen=True, slots=True)
class PlaceholderHelp:
    """`name` is Chinese, `meaning` English. `inside`: the placeholders inside a list."""

    name: str
    meaning: str
    use: Use
    example: str = ""
    inside: tuple[PlaceholderHelp, ...] = ()

    @property
    def written(self) -> str:
        """As it is written in a template."""
        if self.use is Use.VALUE:
            return f"{{{{{self.name}}}}}"
        return f"{{{{{'?' if self.use is Use.CONDITION else '#'}{self.name}}}}} … {{{{/{self.name}}}}}"

    @property
    def meant(self) -> str:
        """The meaning in the user's language."""
        return translated("placeholder", self.meaning)


def placeholders(kind: str, scheme: str = "county") -> tuple[PlaceholderHelp, ...]:
    """All placeholders of one kind of paper, with examples from `documents.samples`."""
    return _of(PAPERS[kind], sample(kind, scheme))


def _of(facts: type, example: object) -> tuple[PlaceholderHelp, ...]:
    return tuple(_describe(slot, example) for slot in slots_of(facts).values())


def _describe(slot: Slot, example: object) -> PlaceholderHelp:
    value = attrgetter(slot.path)(example) if example is not None else None
    if slot.flag:
        return PlaceholderHelp(slot.name, slot.meaning, Use.CONDITION)
    if slot.rows is None:
        return PlaceholderHelp(slot.name, slot.meaning, Use.VALUE, format_value(value))
    first = value[0] if value else None
    fields = (
        _of(slot.rows, first)
        if is_row(slot.rows)
        else (PlaceholderHelp(ITSELF, "the item itself", Use.VALUE, format_value(first)),)
    )
    counters = tuple(
        PlaceholderHelp(name, meaning, Use.CONDITION if name in ("首项", "末项") else Use.VALUE)
        for name, meaning in COUNTERS.items()
    )
    return PlaceholderHelp(slot.name, slot.meaning, Use.LIST, "", fields + counters)
