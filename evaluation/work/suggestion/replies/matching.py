"""Which suggestion a row of replies is about: by its code, or by its number and title."""

import re
from collections.abc import Iterable
from difflib import SequenceMatcher

from django.utils.translation import gettext as _

from documents.errors import Refusal
from evaluation.base.table_reader.cells import squeezed
from evaluation.work.suggestion.models import Suggestion

NUMBER = re.compile(r"(?:第|No\.?)?([0-9]{1,6})(?:\.0)?号?")
ALIKE = 0.6  # of two titles without their usual frame: offices shorten them


class WaitingSuggestions:
    """Numbers begin again with each session, so a title, where there is one, must fit too."""

    def __init__(self, suggestions: Iterable[Suggestion]) -> None:
        self._by_code: dict[str, Suggestion] = {}
        self._by_number: dict[int | None, list[Suggestion]] = {}
        for suggestion in suggestions:
            self._by_code[suggestion.code] = suggestion
            self._by_number.setdefault(suggestion.number, []).append(suggestion)

    def find(self, written: str, title: str) -> Suggestion:
        """Raises a Refusal that says why no single one is meant."""
        if written in self._by_code:
            return self._by_code[written]
        number = NUMBER.fullmatch(written)
        numbered = self._by_number.get(int(number[1]), []) if number else []
        if not numbered:
            raise Refusal(what=_("No suggestion awaiting a reply has this code or number."))
        fitting = [each for each in numbered if _subject(each.title) == _subject(title)] or [
            each for each in numbered if not title or _are_alike(each.title, title)
        ]
        if not fitting:
            what = _("The suggestion with this number has another title: %(title)s. Check the number.")
            raise Refusal(what=what, title=numbered[0].title)
        if len(fitting) > 1:
            raise Refusal(what=_("Several suggestions have this number. Add their titles, or use the download."))
        return fitting[0]


def _subject(title: str) -> str:
    return re.sub(r"^关于|的?(?:建议|议案)$", "", squeezed(title).strip("《》"))


def _are_alike(title: str, other: str) -> bool:
    whole, short = _subject(title), _subject(other)
    return short in whole or SequenceMatcher(None, whole, short).ratio() >= ALIKE
