"""Rewords translated messages for the subjects that a page or a paper is about (`documents.vocabulary`)."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache
from typing import Any

from django.conf import settings
from django.utils.translation import trans_real

from documents.vocabulary import DEPUTY, reword

_spoken_of: ContextVar[str | None] = ContextVar("spoken_of", default=None)


@contextmanager
def speaking_of(subjects: str) -> Iterator[None]:
    """Inside, every translated message is reworded for these subjects."""
    token = _spoken_of.set(DEPUTY)
    try:
        speak_of(subjects)
        yield
    finally:
        _spoken_of.reset(token)


def speak_of(subjects: str) -> None:
    """From here to the end of the surrounding `speaking_of`, which every request has."""
    if _spoken_of.get() is None:
        return
    if subjects != DEPUTY:
        _reword_messages()
    _spoken_of.set(str(subjects))


@cache
def _reword_messages() -> None:
    """Django has no hook between looking a message up and filling it in, so each language's look-ups are wrapped."""
    for language, _name in settings.LANGUAGES:
        catalogue: Any = trans_real.translation(language)
        catalogue.gettext, catalogue.ngettext = _reworded(catalogue.gettext), _reworded(catalogue.ngettext)


def _reworded(look_up: Callable[..., str]) -> Callable[..., str]:
    def message(*args: object) -> str:
        text, subjects = look_up(*args), _spoken_of.get() or DEPUTY
        if subjects == DEPUTY:
            return text
        return reword(text.rpartition(trans_real.CONTEXT_SEPARATOR)[2], subjects)

    return message
