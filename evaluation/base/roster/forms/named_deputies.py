"""Which deputies a typed list of names means."""

import re
from collections import defaultdict
from collections.abc import Iterator

from django import forms
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from documents.names import marked
from documents.spelling import Spellings
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Mandate

_PARTS = re.compile(r"(?:[(（][^()（）\n]{0,40}[)）]|[^,，、;；\n])+")
_MOST_WORDS = 5  # of one name that is typed with spaces


def mandates_named(typed: str, among: QuerySet[Mandate]) -> list[Mandate]:
    """Return one mandate for each deputy named. Raises ValidationError for a name that is unknown or shared."""
    if not typed.strip():
        return []
    seats: dict[str, dict[int, int]] = defaultdict(dict)  # name → deputy → first mandate
    for pk, deputy, name, mark in among.order_by("pk").values_list("pk", "deputy", "deputy__name", "deputy__mark"):
        for spelling in (name, marked(name, mark)):
            seats[spelling].setdefault(deputy, pk)
    names = list(dict.fromkeys(_names_in(typed, Spellings(seats))))
    if unknown := [name for name in names if len(seats[name]) != 1]:
        words = _("Not found, or shared by several deputies: %(names)s. Enter names as they appear on the roster.")
        raise forms.ValidationError(words, params={"names": join_words(unknown)})
    chosen = list(dict.fromkeys(pk for name in names for pk in seats[name].values()))
    mandates = among.select_related("deputy").in_bulk(chosen)
    return [mandates[pk] for pk in chosen]


def _names_in(typed: str, spellings: Spellings) -> Iterator[str]:
    """Yield the names as the roster spells them. A space separates two names, unless the words together are one."""
    for part in _PARTS.findall(typed):
        words = part.split()
        while words:
            lengths = range(min(len(words), _MOST_WORDS), 1, -1)
            length = next((length for length in lengths if spellings.find(" ".join(words[:length]))), 1)
            yield spellings.of(" ".join(words[:length]))
            del words[:length]
