"""Prompts on the home page that are computed on each request instead of being stored.

Use them for what goes to thousands of people, such as invitations, where to-dos would need a row per person.
"""

from dataclasses import dataclass
from typing import TYPE_CHECKING

from evaluation.base.core.hooks import PROMPTS

if TYPE_CHECKING:
    from datetime import date

    from evaluation.base.roster.models import Membership


@dataclass(frozen=True, slots=True)
class Reply:
    """A one-click reply on the home page. `otherwise` labels the link to the other options."""

    url: str
    field: tuple[str, str]  # the name and value that the button posts
    words: str
    otherwise: str


@dataclass(frozen=True, slots=True)
class Ask:
    title: str
    url: str
    about: str = ""
    due_on: date | None = None
    reply: Reply | None = None
    is_first: bool = False  # shown before all work that has a due date
    can_wait: bool = False  # shown below current work, and never given the main button


def asked_of(who: Membership) -> list[Ask]:
    return [ask for question in PROMPTS.values() for ask in question(who)]
