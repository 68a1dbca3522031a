"""The order in which an office lists names: by pinyin or by strokes (姓氏笔画). Every list asks here."""

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, TypeVar

from django.db.models import Case, CharField, F, Q, TextChoices, When
from django.utils.translation import gettext_lazy as _

from documents.strokes import stroke_key, unknown_characters

if TYPE_CHECKING:
    from evaluation.base.roster.models import Congress

Item = TypeVar("Item")


class NameOrder(TextChoices):
    PINYIN = "pinyin", _("As entered; sorted lists by pinyin")
    STROKES = "strokes", _("By the strokes of the surname")


def name_key(path: str = "") -> Case:
    """For `order_by`. `path` leads to a deputy or a listed person, with its "__"."""
    by_strokes = When(Q((f"{path}congress__name_order", NameOrder.STROKES)), then=F(f"{path}strokes"))
    return Case(by_strokes, default=F(f"{path}pinyin"), output_field=CharField())


def as_listed(congress: "Congress", people: Iterable[Item], name: Callable[[Item], str]) -> list[Item]:
    """A new list for papers: by strokes where the office has chosen them, else as it was given."""
    if congress.name_order != NameOrder.STROKES:
        return list(people)
    return sorted(people, key=lambda person: stroke_key(name(person)))


def without_strokes(names: Iterable[str]) -> list[str]:
    """The names that cannot be placed, each with its characters that the table lacks: 陈㛃（㛃）."""
    return [f"{name}（{unknown}）" for name in dict.fromkeys(names) if (unknown := unknown_characters(name))]
