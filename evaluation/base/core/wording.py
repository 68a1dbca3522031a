"""Formats messages. They are stored in English with their parameters (“facts”) and shown in the reader's language."""

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from datetime import date, datetime
from typing import Any

from django.conf import settings
from django.utils.formats import date_format
from django.utils.functional import lazy
from django.utils.translation import gettext, override, pgettext

Fact = str | int | date
ISO_DAY = re.compile(r"\d{4}-\d\d-\d\d")
ISO_MINUTE = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d")  # local time


def serialise(facts: Mapping[str, Fact]) -> dict[str, str | int]:
    """Convert dates to ISO strings for storage."""
    return {name: fact.isoformat() if isinstance(fact, date) else fact for name, fact in facts.items()}


def format_message(text: str, facts: Mapping[str, Any]) -> str:
    """Translate and fill in the message. The `what` parameter is translated too; ISO dates are localised."""
    shown = {name: _shown(fact) for name, fact in facts.items()}
    if "what" in facts:
        shown["what"] = gettext(str(facts["what"])) % shown
    return gettext(text) % shown


def stored_day(day: date) -> str:
    """Format a date in the site's default language, for text that is stored and later read by other users."""
    with override(settings.LANGUAGE_CODE):
        return date_format(day, "DATE_FORMAT")


def join_words(words: Iterable[object]) -> str:
    """Join values with the active language's list separator."""
    return pgettext("between words", ", ").join(map(str, words))


def join_clauses(clauses: Iterable[str]) -> str:
    return pgettext("between clauses", "; ").join(clauses)


def labelled(what: object, words: object) -> str:
    return gettext("%(what)s: %(words)s") % {"what": what, "words": words}


def _shown(fact: object) -> object:
    if isinstance(fact, str) and ISO_DAY.fullmatch(fact):
        with suppress(ValueError):  # typed text may only look like a date
            return date_format(date.fromisoformat(fact), "DATE_FORMAT")
    if isinstance(fact, str) and ISO_MINUTE.fullmatch(fact):
        with suppress(ValueError):
            return date_format(datetime.fromisoformat(fact), "DATETIME_FORMAT")
    return fact


def _sentences(*sentences: object) -> str:
    return " ".join(map(str, sentences)).replace("。 ", "。")  # no space after a Chinese full stop


join_sentences = lazy(_sentences, str)
