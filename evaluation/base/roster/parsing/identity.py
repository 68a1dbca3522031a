"""Whether two entries of one name are one person. A name alone never decides."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from operator import ne
from typing import Literal

from evaluation.base.table_reader.rows import AnyRow, DeputyRow


@dataclass(frozen=True, slots=True)
class Marks:
    """Attributes that distinguish people. An empty value means unknown.

    seats        a stored deputy's group and constituency, the latest at each level
    former_term  the last term of a deputy who has no mandate in the running one
    """

    phone: str = ""
    birth_month: str = ""
    sex: str = ""
    unit: str = ""
    trade: str = ""
    group: str = ""
    # not in the repr, from which the stored digests of confirmed repeats are made
    constituency: str = field(default="", repr=False)
    seats: tuple[tuple[str, str], ...] = field(default=(), repr=False)
    former_term: int = field(default=0, repr=False)

    def __str__(self) -> str:
        details = (self.unit, self.trade, self.group, self.constituency, self.birth_month, self.phone)
        return "，".join(filter(None, details))

    def regrouped(self, names: Mapping[str, str]) -> Marks:
        """Return the marks with the names under which a table lists whole groups."""
        if not names:
            return self
        seats = tuple((names.get(group, group), constituency) for group, constituency in self.seats)
        return replace(self, group=names.get(self.group, self.group), seats=seats)

    def compared(self, other: Marks) -> tuple[set[str], set[str]]:
        """The marks that both have and that agree, and those that differ."""
        both = [(name, getattr(self, name), getattr(other, name)) for name in _COMPARED]
        agree = {name for name, one, two in both if one and one == two}
        return agree, {name for name, one, two in both if one and two and one != two}


SURE = {"phone", "birth_month"}
_COMPARED = ("phone", "birth_month", "sex", "unit", "trade", "group")


def marks_of(one: object) -> Marks:
    """The distinguishing attributes of a table row or a stored person."""

    def first(*names: str) -> str:
        return next((str(value) for name in names if (value := getattr(one, name, ""))), "")

    return Marks(
        phone=first("phone"),
        birth_month=first("birth_month"),
        sex=first("sex"),
        unit=first("employer_title", "village", "title", "township"),
        trade=first("category", "trade"),
        group=first("group"),
        constituency=first("constituency"),
    )


def likeness(one: Marks, other: Marks) -> Literal["same", "alike", "unclear", "other"]:
    """One person has the same telephone or month of birth, two people differ in both.

    `alike`: nothing differs, and something agrees that namesakes may share, such as the unit.
    """
    agree, differ = one.compared(other)
    if agree & SURE and not differ & {"birth_month", "sex"}:
        return "same"
    if differ >= SURE:
        return "other"
    return "alike" if agree - {"sex"} and not differ else "unclear"


def two_people(one: Marks, other: Marks) -> bool:
    """Whether two lines of one table are beyond doubt about two people."""
    agree, differ = one.compared(other)
    return "birth_month" in differ or ("sex" in differ and not agree & SURE)


def one_mark_changed(one: Marks, other: Marks) -> bool:
    """A looser match for a name unique in both list and table: allows a new phone, post or group."""
    agree, differ = one.compared(other)
    if not agree - {"sex"}:  # a name alone decides only where one side says nothing else
        return not (differ or all(str(replace(marks, constituency="")) for marks in (one, other)))
    return len(differ) <= 1 and not differ & {"birth_month", "sex"}


def same_seat(row: Marks, known: Marks) -> bool:
    """Return whether a row has a deputy's group and constituency, and differs in neither sex nor birth.

    Where an office keeps only one of the two, nothing at all may differ.
    """
    seat, (_agree, differ) = (row.group, row.constituency), row.compared(known)
    if not any(seat) or seat not in known.seats:
        return False
    return not differ & {"birth_month", "sex"} if all(seat) else not differ


def is_respelt(name: str, row: Marks, stored: str, known: Marks) -> bool:
    """Return whether the names differ in one character, and all else says that they are one person."""
    is_near = len(name) == len(stored) and sum(map(ne, name, stored, strict=True)) == 1
    return is_near and (same_seat(row, known) or likeness(row, known) == "same")


def resembles(row: Marks, known: Marks, *, alone: bool) -> bool:
    """Return whether the lesser marks are enough for a match. `alone`: the name is unique in both list and table.

    After an election, a namesake in another seat needs the same work unit, and the old group alone proves nothing.
    """
    if known.former_term:
        pairs = ((row.group, known.group), (row.constituency, known.constituency))
        has_moved = any(new and old and new != old for new, old in pairs)
        if has_moved and not (row.unit and row.unit == known.unit):
            return False
        known = replace(known, group="")
    return likeness(row, known) == "alike" or (alone and one_mark_changed(row, known))


def two_mandates(one: AnyRow, other: AnyRow) -> bool:
    """Whether two lines about one person are two mandates (区 and 镇), and neither repeats the other."""
    return isinstance(one, DeputyRow) and isinstance(other, DeputyRow) and one.level != other.level
