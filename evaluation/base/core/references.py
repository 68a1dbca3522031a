"""Keeps private titles out of stored notices. A title is looked up when a notice is shown, if the reader may see it.

A notice stores a neutral name, such as a number, and a reference to the row that has the title:

    {"title": "三次会议第12号建议", "title@": "suggestion.suggestion:40"}
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from django.db.models import Model, QuerySet

from evaluation.base.core.hooks import PRIVATE_TITLES
from evaluation.base.core.models import Notice
from evaluation.base.core.wording import format_message

if TYPE_CHECKING:
    from evaluation.base.roster.models import Membership

SUFFIX = "@"


@dataclass(frozen=True, slots=True)
class PrivateTitles:
    """A model whose titles are private.

    `visible_to` returns the rows that a membership may read. `neutral_name` returns a name that anybody may see.
    """

    model: type[Model]
    visible_to: Callable[[Membership], QuerySet[Any]]
    neutral_name: Callable[[Any], str]


def register(titles: PrivateTitles) -> None:
    PRIVATE_TITLES[titles.model._meta.label_lower] = titles  # noqa: SLF001 - Django documents it


def refer(name: str, row: Model) -> dict[str, str]:
    """Return the notice facts for the placeholder `name`: the row's neutral name and a reference to the row."""
    label = row._meta.label_lower  # noqa: SLF001 - Django documents it
    return {name: PRIVATE_TITLES[label].neutral_name(row), name + SUFFIX: f"{label}:{row.pk}"}


def refer_to_subject(name: str, label: str, pk: int) -> dict[str, str]:
    """Return the facts of `refer` for a to-do's subject, or {} if it is gone or has no private title."""
    row = PRIVATE_TITLES[label].model._default_manager.filter(pk=pk).first() if label in PRIVATE_TITLES else None  # noqa: SLF001 - Django documents it
    return refer(name, row) if row else {}


def texts_of(notices: Sequence[Notice], readers: Iterable[Membership]) -> list[str]:
    """Return the text of each notice, with the private titles that any of these memberships may read now."""
    wanted: dict[str, set[int]] = defaultdict(set)
    for notice in notices:
        for label, _colon, pk in (reference.partition(":") for reference in _references(notice).values()):
            wanted[label].add(int(pk))
    titles = {
        f"{label}:{pk}": title
        for reader in (readers if wanted else ())
        for label, ids in wanted.items()
        for pk, title in PRIVATE_TITLES[label].visible_to(reader).filter(pk__in=ids).values_list("pk", "title")
    }
    texts = []
    for notice in notices:
        readable = {name: titles[reference] for name, reference in _references(notice).items() if reference in titles}
        texts.append(format_message(notice.text, notice.facts | readable))
    return texts


def _references(notice: Notice) -> dict[str, str]:
    return {name.removesuffix(SUFFIX): fact for name, fact in notice.facts.items() if name.endswith(SUFFIX)}
