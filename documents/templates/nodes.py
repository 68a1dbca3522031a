"""A compiled template: constant XML, and nodes that are rendered for every paper.

Rendering only appends strings. The context is a stack with one frame for the paper and one for each list entered.
"""

import html
import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple, Protocol

from documents.characters import UNPRINTABLE
from documents.layout.name_cards import fit_word_art
from documents.layout.signature import signature_indents
from documents.layout.titles import shape_title
from documents.names import listed_name
from documents.statements.count import day_words

_SPECIAL = re.compile(r"[&<>\n\r\t]")
_SOFT_BREAK = re.compile(r"(?<![\x00-\x1f])\v(?![\x00-\x1f])")  # as pasted from Word; among other controls it is none
LINE_BREAK = '</w:t><w:br/><w:t xml:space="preserve">'


class Frame(NamedTuple):
    """One item of a list that is being rendered: its number from 1, and the length of the list."""

    item: Any
    number: int
    total: int


Context = list[Frame]
Getter = Callable[[Context], Any]


class Node(Protocol):
    """A part of a template that depends on the facts of the paper."""

    def render(self, out: list[str], context: Context) -> None: ...


NodeList = Sequence[str | Node]


def render_nodes(nodes: NodeList, out: list[str], context: Context) -> None:
    """Append the rendered nodes to `out`."""
    for node in nodes:
        if isinstance(node, str):
            out.append(node)
        else:
            node.render(out, context)


def render_text(nodes: NodeList, context: Context) -> str:
    """The rendered nodes as plain text."""
    out: list[str] = []
    render_nodes(nodes, out, context)
    return html.unescape("".join(out).replace(LINE_BREAK, "\n"))


def format_value(value: object) -> str:
    """A fact as Chinese papers write it. Characters that XML forbids are left out."""
    if isinstance(value, str):
        return UNPRINTABLE.sub("", _SOFT_BREAK.sub("\n", value) if "\v" in value else value)
    if isinstance(value, date):
        return day_words(value)
    return "" if value is None else str(value)


def escape(text: str) -> str:
    """Text for `w:t`: a newline becomes a line break, a tab a space."""
    if not _SPECIAL.search(text):
        return text
    text = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\t", " ")
    return text.replace("\r\n", "\n").replace("\r", "\n").replace("\n", LINE_BREAK)


@dataclass(frozen=True, slots=True)
class Value:
    """One fact. `newline`: the XML between its lines."""

    get: Getter
    newline: str = LINE_BREAK

    def render(self, out: list[str], context: Context) -> None:
        value = self.get(context)
        if type(value) is str and value.isprintable() and not _SPECIAL.search(value):  # nearly all of them
            out.append(value)
            return
        text = escape(format_value(value))
        out.append(text.replace(LINE_BREAK, self.newline) if self.newline is not LINE_BREAK else text)


@dataclass(frozen=True, slots=True)
class ListedName:
    """A name alone in the cell of a table."""

    get: Getter

    def render(self, out: list[str], context: Context) -> None:
        name = format_value(self.get(context))
        out.append(escape(listed_name(name) if context[0].item.lists_people else name))


@dataclass(frozen=True, slots=True)
class FittedStyle:
    """The `style` of word art, made to fit its text."""

    get: Getter
    style: str

    def render(self, out: list[str], context: Context) -> None:
        out.append(html.escape(fit_word_art(self.style, format_value(self.get(context)))))


@dataclass(frozen=True, slots=True)
class AttributeValue:
    """One fact in an XML attribute (word art)."""

    get: Getter

    def render(self, out: list[str], context: Context) -> None:
        out.append(html.escape(" ".join(format_value(self.get(context)).split())))


@dataclass(frozen=True, slots=True)
class Loop:
    """Renders its body for every item of a list, or `empty` for an empty list."""

    get: Getter
    body: NodeList
    empty: str = ""

    def render(self, out: list[str], context: Context) -> None:
        items = self.get(context)
        if not items:
            out.append(self.empty)
        for number, item in enumerate(items, 1):
            context.append(Frame(item, number, len(items)))
            render_nodes(self.body, out, context)
            context.pop()


@dataclass(frozen=True, slots=True)
class Condition:
    """Renders its body when the fact is true (or, with `expected=False`, false), else `otherwise`."""

    get: Getter
    expected: bool
    body: NodeList
    otherwise: str = ""

    def render(self, out: list[str], context: Context) -> None:
        if bool(self.get(context)) is self.expected:
            render_nodes(self.body, out, context)
        else:
            out.append(self.otherwise)


@dataclass(frozen=True, slots=True)
class ColumnWidth:
    """The width of each repeated column, which share `width` (in twentieths of a point)."""

    get: Getter
    width: int

    def render(self, out: list[str], context: Context) -> None:
        out.append(str(self.width // max(1, len(self.get(context)))))


@dataclass(frozen=True, slots=True)
class ColumnSpan:
    """The columns that a cell covers: `fixed` ones and a repeated one."""

    get: Getter
    fixed: int

    def render(self, out: list[str], context: Context) -> None:
        out.append(str(self.fixed + max(1, len(self.get(context)))))


@dataclass(frozen=True, slots=True)
class Title:
    """A title, broken into lines that form a trapezoid or a rhombus (GB/T 9704-2012, 7.3.1)."""

    text: NodeList

    def render(self, out: list[str], context: Context) -> None:
        out.append(LINE_BREAK.join(escape(line) for line in shape_title(render_text(self.text, context))))


@dataclass(frozen=True, slots=True)
class Signature:
    """Signature and date, placed by GB/T 9704-2012, 7.3.5.

    `xml`: the XML before, between and after the indent of the name, the name, the indent of the date, and the date.
    """

    xml: tuple[str, str, str, str, str]
    name: NodeList
    day: NodeList

    def render(self, out: list[str], context: Context) -> None:
        name, day = render_text(self.name, context), render_text(self.day, context)
        indents = signature_indents(name, day, sealed=context[0].item.under_seal)
        values = (str(indents.name), escape(name), str(indents.day), escape(day), "")
        for constant, value in zip(self.xml, values, strict=True):
            out += (constant, value)


def merge_strings(nodes: list[str | Node]) -> NodeList:
    """The same nodes with neighbouring strings joined."""
    merged: list[str | Node] = []
    for node in nodes:
        if isinstance(node, str) and merged and isinstance(merged[-1], str):
            merged[-1] += node
        elif node != "":
            merged.append(node)
    return tuple(merged)
