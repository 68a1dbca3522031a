"""The answers to “and if that was a mistake?”. Each transition gives one of them as `back=`.

Transitions are named as in the audit log, so that two can name each other and a module can name a later one.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum, auto
from typing import TYPE_CHECKING, TypeAlias

if TYPE_CHECKING:
    from django.utils.functional import Promise


@dataclass(frozen=True, slots=True)
class Undo:
    """After that transition, pages and papers say what they said before. Only the history and the log differ.

    `or_by` is for those who may not use `by`, as a deputy withdraws an entry that the office would delete.
    """

    by: str
    or_by: str = ""


@dataclass(frozen=True, slots=True)
class Correction:
    """That transition puts the mistake right, though it leaves a trace or something has to be entered again."""

    by: str


class Harmless(Enum):
    NO_CHANGE = auto()  # it only calculates, prints or reminds
    REPEAT = auto()  # doing it again with the right values corrects it
    REDO = auto()  # it takes back one of several kinds of step, and that step can be done again


NO_CHANGE, REPEAT, REDO = Harmless


class Ground(Enum):
    """The only grounds on which a step may have no way back."""

    SECRECY = auto()
    SIGNATURE = auto()
    LAW = auto()


@dataclass(frozen=True, slots=True)
class Irreversible:
    """There is no way back. The step's page shows `reason` beforehand, with the tag `no_way_back`."""

    ground: Ground
    reason: str | Promise


WayBack: TypeAlias = Undo | Correction | Harmless | Irreversible

IRREVERSIBLE: dict[str, Irreversible] = {}  # by the transition's name
UNCHANGING: set[str] = set()  # the names of those with `NO_CHANGE`
