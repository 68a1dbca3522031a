"""The ways in which a mistaken action can be undone. Each transition declares one of them as `back=`.

Transitions are referred to by their names in the audit log. That lets two transitions refer to each other, and lets an
app refer to a transition of a higher app.
"""

from dataclasses import dataclass
from enum import Enum, auto
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from django.utils.functional import Promise


@dataclass(frozen=True, slots=True)
class Undo:
    """The transition named `by` undoes the action fully. Only the history and the audit log show that it happened.

    `or_by` names an alternative for users who may not use `by`. For example, the office deletes an entry, but a deputy
    withdraws it.
    """

    by: str
    or_by: str = ""


@dataclass(frozen=True, slots=True)
class Correction:
    """The transition named `by` corrects the mistake, but it leaves a trace or something must be entered again."""

    by: str


class Harmless(Enum):
    NO_CHANGE = auto()  # the action only calculates, prints or reminds
    REPEAT = auto()  # repeating the action with the right values corrects it
    REDO = auto()  # the action itself undoes one of several kinds of step, and that step can be done again


NO_CHANGE, REPEAT, REDO = Harmless


class Ground(Enum):
    """The only accepted reasons for an action to be irreversible."""

    SECRECY = auto()
    SIGNATURE = auto()
    LAW = auto()


@dataclass(frozen=True, slots=True)
class Irreversible:
    """The action cannot be undone. Its page shows `reason` beforehand, with the template tag `no_way_back`."""

    ground: Ground
    reason: str | Promise


type WayBack = Undo | Correction | Harmless | Irreversible

IRREVERSIBLE: dict[str, Irreversible] = {}  # by the transition's name
UNCHANGING: set[str] = set()  # the names of the transitions with `back=NO_CHANGE`
