"""Somebody can be a deputy at several levels in one term. They are one person, and their work counts once.

The mandate at the congress's own level stands for them, failing that the one entered first. The others are *further*.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable
from typing import Any

from django.db.models import Case, Exists, F, OuterRef, Q, QuerySet, When

from evaluation.base.roster.models import Mandate

OWN_LEVEL = Q(level=F("term__congress__level"))
OWN_LEVEL_FIRST = Case(When(OWN_LEVEL, then=0), default=1)  # to order by


def _is_further(among: QuerySet[Mandate]) -> Q:
    same_person = among.filter(deputy=OuterRef("deputy"), term=OuterRef("term"))
    return ~OWN_LEVEL & Q(Exists(same_person.filter(OWN_LEVEL | Q(pk__lt=OuterRef("pk")))))


def further(mandates: QuerySet[Mandate]) -> QuerySet[Mandate]:
    """Those of these mandates for whose deputy another of them stands."""
    return mandates.filter(_is_further(mandates))


def one_each(mandates: QuerySet[Mandate]) -> QuerySet[Mandate]:
    """Of these mandates, the one that stands for each person in each term."""
    return mandates.exclude(_is_further(mandates))


def one_to_report(mandates: QuerySet[Mandate], listed: Q) -> QuerySet[Mandate]:
    """Of these mandates, the one in which each person gives the duty report that does for all of them.

    It is the one that is `listed` already. Else one with a group, and of a higher congress, which counts it too.
    """
    rank = Case(When(listed, then=0), When(group=None, then=3), When(OWN_LEVEL, then=2), default=1)
    ranked = mandates.alias(rank=rank)
    is_before = Q(rank__lt=OuterRef("rank")) | Q(rank=OuterRef("rank"), pk__lt=OuterRef("pk"))
    return ranked.filter(~Exists(ranked.filter(is_before, deputy=OuterRef("deputy"), term=OuterRef("term"))))


def precedence(level: str, key: int, own_level: str) -> tuple[bool, int]:
    """The same rule for rows at hand: of one person's mandates, the greatest stands for them."""
    return level == own_level, -key


def held_with(mandate: Mandate, path: str = "mandate") -> Q:
    """Selects the rows whose mandate, at `path`, is this one or another of its deputy in its term."""
    return Q(**{f"{path}__in": Mandate.objects.filter(deputy=mandate.deputy_id, term=mandate.term_id)})


def sharing_work(mandates: Collection[int] | QuerySet[Mandate, Any]) -> dict[int, list[int]]:
    """Mandate ID → those of `mandates` that are of the same person and term, for which its work counts. One query."""
    rows: Iterable[tuple[int, int]] = Mandate.objects.filter(
        pk__in=mandates, deputy__mandates__term=F("term")
    ).values_list("deputy__mandates", "pk")
    shared = defaultdict(list)
    for held, asked in rows:
        shared[held].append(asked)
    return dict(shared)
