"""Sorts people's names in the order that the office chose: by pinyin or by stroke count (姓氏笔画)."""

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING

from django.db.models import Case, CharField, F, Q, TextChoices, When
from django.utils.translation import gettext_lazy as _

from documents.strokes import stroke_key, unknown_characters

if TYPE_CHECKING:
    from evaluation.base.roster.models import Congress


class NameOrder(TextChoices):
    PINYIN = "pinyin", _("As entered; sorted lists by pinyin")
    STROKES = "strokes", _("By the strokes of the surname")


def name_key(path: str = "") -> Case:
    """Return an `order_by` expression for the office's order of names.

    `path` is the lookup path to a deputy or a listed person, and ends in "__".
    """
    by_strokes = When(Q((f"{path}congress__name_order", NameOrder.STROKES)), then=F(f"{path}strokes"))
    return Case(by_strokes, default=F(f"{path}pinyin"), output_field=CharField())


def as_listed[Item](congress: Congress, people: Iterable[Item], name: Callable[[Item], str]) -> list[Item]:
    """Return the people in the order for papers: by strokes if the office chose that, otherwise as given."""
    if congress.name_order != NameOrder.STROKES:
        return list(people)
    return sorted(people, key=lambda person: stroke_key(name(person)))


def without_strokes(names: Iterable[str]) -> list[str]:
    """Return the names that cannot be sorted by strokes, each followed by its unknown characters: 陈㛃（㛃）."""
    return [f"{name}（{unknown}）" for name in dict.fromkeys(names) if (unknown := unknown_characters(name))]
