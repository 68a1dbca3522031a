"""Registers reversals: actions that undo something and need no input except a reason. They share one page.

An app registers them in its `reversals.py`, and links to them with the tags in `templatetags/way_back.py`.
"""

import inspect
from annotationlib import Format
from dataclasses import KW_ONLY, dataclass
from typing import TYPE_CHECKING, Any, cast

from django.urls import reverse

from documents.forms.fields import LONGEST_REASON
from evaluation.base.core.errors import ReasonMissing
from evaluation.base.core.hooks import REVERSALS
from evaluation.base.core.texts import clean_text

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from django.db.models import Model
    from django.utils.functional import Promise

    from evaluation.base.core.transitions import Transition


@dataclass(frozen=True, slots=True)
class Reversal:
    """An undo action and the texts of its confirmation page.

    The page asks for a reason if the action has a `reason` parameter. The reason is required unless it has a default.

    - `help` says what will happen, and is shown above the button.
    - `page` returns the URL of the page that shows the row.
    - `then` returns the URL to redirect to afterwards, if that is not `page`.
    - `about` returns a description of the row.
    - `last` is for an action that undoes a row's latest step, and returns that step's key and name. The action receives
        the key as `seen`.
    """

    action: Callable[..., object]
    button: str | Promise
    help: str | Promise
    _: KW_ONLY
    page: Callable[[Any], str]
    then: Callable[[Any], str] | None = None
    about: Callable[[Any], object] = str
    last: Callable[[Any], tuple[int, object]] | None = None

    @property
    def transition(self) -> Transition[Any]:
        return cast("Transition[Any]", vars(self.action)["transition"])

    @property
    def arguments(self) -> Mapping[str, inspect.Parameter]:
        return inspect.signature(self.action, annotation_format=Format.STRING).parameters

    def url(self, row: Model) -> str:
        return reverse("take_back", args=[self.transition.name, row.pk])


def register(*reversals: Reversal) -> None:
    REVERSALS.update({reversal.transition.name: reversal for reversal in reversals})


def page_by_code(url_name: str) -> Callable[[Any], str]:
    return lambda row: reverse(url_name, args=[row.code])


def fixed_page(url_name: str) -> Callable[[Any], str]:
    return lambda _row: reverse(url_name)


def given_reason(reason: str, *, is_needed: bool = True, longest: int = LONGEST_REASON) -> str:
    """Return the reason, stripped for storage. Raise ReasonMissing or TextTooLong if it is not acceptable."""
    cleaned = clean_text(reason, longest)
    if is_needed and not cleaned:
        raise ReasonMissing
    return cleaned
