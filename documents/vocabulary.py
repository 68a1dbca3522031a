"""The product's texts are written about deputies. For other subjects they are reworded by `wording/vocabulary.toml`.

Only fixed text is reworded, before anything is filled in: what people typed never changes.
"""

import re
import tomllib
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache, lru_cache
from importlib.resources import files
from typing import Any, Final

from django.conf import settings
from django.utils.translation import trans_real

DEPUTY: Final = "deputy"
NAME_OF_PAPER: Final = "names"  # in place of a kind of paper, for what papers are called
_PLACEHOLDER = r"\{\{[^{}]*\}\}|%\(\w+\)[sd]|\{\w+\}"
_SLOT = re.compile(r"<(\w+)>")
_spoken_of: ContextVar[str | None] = ContextVar("spoken_of", default=None)


@cache
def _tables() -> dict[str, Any]:
    return tomllib.loads(files("documents.wording").joinpath("vocabulary.toml").read_text(encoding="utf-8"))


def word_for(slot: str, subjects: str) -> str:
    """One word of a kind other than deputies, such as its "subject" or its "review"."""
    return str(_tables()["words"][subjects][slot])


@cache
def _phrases(subjects: str, paper: str) -> tuple[re.Pattern[str], dict[str, str]]:
    tables = _tables()
    phrases = {kept: kept for kept in tables["kept"]} | tables["all"] | tables["only"].get(subjects, {})
    phrases |= tables["papers"].get(paper, {})
    phrases = {old: _SLOT.sub(lambda slot: word_for(slot[1], subjects), new) for old, new in phrases.items()}
    phrases |= {_capital(old): _capital(new) for old, new in phrases.items() if old[0].islower()}
    longest_first = map(re.escape, sorted(phrases, key=len, reverse=True))
    return re.compile("|".join([*longest_first, _PLACEHOLDER])), phrases


def _capital(phrase: str) -> str:
    return phrase[:1].upper() + phrase[1:]


@lru_cache(maxsize=4096)
def reword(text: str, subjects: str, paper: str = "") -> str:
    """A fixed text of the product, for a plan with these subjects. `paper`: the kind of paper in which it stands."""
    if subjects == DEPUTY:
        return text
    pattern, phrases = _phrases(subjects, paper)
    return pattern.sub(lambda match: phrases.get(match[0], match[0]), text)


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
