"""连任 follows from the rows: who held a seat at the same level until the previous term ended was re-elected."""

from typing import Any

from django.db.models import BooleanField, Case, Exists, F, OuterRef, QuerySet, When
from django.db.models.functions import Coalesce

from evaluation.base.roster.models import Mandate
from evaluation.base.roster.seats.holding import KEPT


def with_re_election(mandates: QuerySet[Mandate]) -> QuerySet[Any]:
    """Adds `is_re_elected`. What the office stated holds; it is None without that and without the previous roster."""
    previous = Mandate.objects.filter(
        term__congress=OuterRef("term__congress"), term__number=OuterRef("term__number") - 1, level=OuterRef("level")
    )
    kept = previous.filter(deputy=OuterRef("deputy"), end_reason__in=KEPT)  # no election took place
    own = previous.filter(deputy=OuterRef("deputy")).exclude(ended_on__lt=F("term__ended_on"))
    derived = Case(
        When(Exists(kept), then=None),
        When(Exists(own), then=True),
        When(Exists(previous), then=False),
        output_field=BooleanField(),
    )
    return mandates.annotate(is_re_elected=Coalesce("re_elected", derived))
