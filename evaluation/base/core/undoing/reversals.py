"""Actions that take something back and ask for nothing but a reason. They share one page.

A module registers each in its `reversals.py`, and shows the link with the tags of `templatetags/way_back.py`.
"""

from __future__ import annotations

import inspect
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
    """The page asks for a reason if the action takes `reason`, and insists unless that has a default.

    help   what will happen, said before the button
    page   the address of the page that shows the row
    then   where to go afterwards, if not there
    about  the row in words
    last   for an action that takes back a row's latest step: its key and name. The action gets the key as `seen`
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
        return inspect.signature(self.action).parameters

    def url(self, row: Model) -> str:
        return reverse("take_back", args=[self.transition.name, row.pk])


def register(*reversals: Reversal) -> None:
    REVERSALS.update({reversal.transition.name: reversal for reversal in reversals})


def page_by_code(url_name: str) -> Callable[[Any], str]:
    return lambda row: reverse(url_name, args=[row.code])


def fixed_page(url_name: str) -> Callable[[Any], str]:
    return lambda _row: reverse(url_name)


def given_reason(reason: str, *, is_needed: bool = True, longest: int = LONGEST_REASON) -> str:
    """The reason as it is stored. Raises ReasonMissing, TextTooLong."""
    cleaned = clean_text(reason, longest)
    if is_needed and not cleaned:
        raise ReasonMissing
    return cleaned
