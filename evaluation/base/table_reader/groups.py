"""Which group somebody belongs to, in a column or a heading, and when two names mean one group."""

import re
from collections.abc import Iterable, Sequence

from documents.numerals import read_numeral
from documents.spelling import Spellings
from evaluation.base.table_reader.cells import squeezed

_DIGITS = "一二三四五六七八九"
_NUMBERED = re.compile(r"第?([一二三四五六七八九十]{1,3}|\d{1,2})(?:(?:人大)?代表)?(?:小?组)?")
_BEFORE = re.compile(r"\(?[一二三四五六七八九十\d]+(?:[、.]|\))")
_PLACE = re.compile(r".{1,12}(?:村|社区|居委会|街道|镇|乡|片区|林场|农场)")
_BEHIND = re.compile(r"(?:的?(?:选民)?(?:代表|成员|人员|组员)?(?:名单|名册)?)?(?:\(.*\))?:?$")


def group_of_heading(heading: str) -> str:
    """“一、第一代表小组（14人）” → 第一代表小组; empty for a heading that names no group."""
    name = _name_in(heading)
    return name if name.endswith(("小组", "代表团")) or re.fullmatch(rf"第?[{_DIGITS}十\d]+组", name) else ""


def place_of_heading(heading: str) -> str:
    """“云坪村（3人）” → 云坪村; empty for a heading that names no place."""
    name = _name_in(heading)
    return name if _PLACE.fullmatch(name) else ""


def _name_in(heading: str) -> str:
    return _BEHIND.sub("", _BEFORE.sub("", heading, count=1), count=1)


def known_as(name: str, names: Iterable[str]) -> str:
    """The one of `names` that means the same group: “一组” is 第一代表小组; else `name` itself."""
    names = list(names)
    if stored := Spellings(names).find(name):
        return stored
    if (number := _number(name)) is None:
        return name
    return next((other for other in names if _number(other) == number), name)


def as_known(names: Sequence[str], known: Iterable[str]) -> dict[str, str]:
    """Map each group name to its spelling in `known`, else to the first spelling seen."""
    known, found = list(known), {}
    for name in filter(None, names):
        if name not in found:
            found[name] = known_as(name, known)
            known.append(found[name])
    return found


def _number(name: str) -> int | None:
    match = _NUMBERED.fullmatch(squeezed(name))
    return read_numeral(match[1]) if match else None
