"""Action buttons on a detail page, each with its transition and form."""

from dataclasses import dataclass
from typing import TYPE_CHECKING, cast

from django.db.models import Model
from django.utils import timezone

from evaluation.base.core.recording import recording
from evaluation.base.core.transitions import Transition, allowed_among

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from django.forms import Form
    from django.utils.functional import Promise

    from evaluation.base.roster.models import Membership


@dataclass(frozen=True, slots=True)
class Move[M: Model]:
    """An action button on a detail page. `name` is its URL slug, `button` its label, and `help` explains its effect."""

    name: str
    transition: Transition[M]
    do: Callable[..., object]
    form: Callable[..., Form]  # a form class that takes extra arguments
    button: str | Promise
    help: str | Promise = ""
    is_aside: bool = False  # optional; nobody is waiting for it

    @property
    def asks(self) -> bool:
        """Return whether the move has form fields or help text to show."""
        return bool(cast("type[Form]", self.form).base_fields) or bool(self.help)


def possible[M: Model](moves: Iterable[Move[M]], row: M, by: Membership) -> list[Move[M]]:
    """Return the moves that `by` may perform on the row now, in one query."""
    candidates = list(moves)
    may = allowed_among(by, [move.transition for move in candidates], row)
    return [move for move in candidates if move.transition in may]


def recordable[M: Model](moves: Iterable[Move[M]], row: M, by: Membership) -> list[Move[M]]:
    """Return the moves that `by` may record for somebody else now but cannot perform in person. At most one query."""
    others = [move for move in moves if move.transition.recorded and not move.transition.role_may(by)]
    return possible(others, row, recording(by, on=timezone.localdate()))
