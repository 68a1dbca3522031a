"""Queries for library texts and their readers."""

from django.db.models import OuterRef, Q, QuerySet, Subquery

from evaluation.base.core.lists.name_order import name_key
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.seats.holding import seated
from evaluation.work.library.models import Reading, Text

LEVELS_ABOVE = 3  # town → county → city → province


def texts_visible_to(by: Membership) -> QuerySet[Text]:
    return texts_of(by.congress_id) if by.ended_at is None else Text.objects.none()


def texts_of(congress_id: int) -> QuerySet[Text]:
    """Its own, plus those shared by higher-level congresses."""
    above = Q()
    for depth in range(1, LEVELS_ABOVE + 1):
        above |= Q(**{"__".join(["subordinates"] * depth): congress_id})
    shared = Q(is_shared=True, congress__in=Congress.objects.filter(above).values("pk"))
    return Text.objects.filter(Q(congress=congress_id) | shared)


def readers_of(text: Text, by: Membership) -> QuerySet[Mandate]:
    """The congress's deputies, annotated with the date they read the text."""
    read = Reading.objects.filter(text=text, mandate__deputy=OuterRef("deputy")).values("read_on")[:1]
    here = Mandate.objects.filter(seated(), deputy__congress=by.congress_id).select_related("deputy", "group")
    return here.annotate(read_on=Subquery(read)).order_by("group__order", name_key("deputy__"), "pk")
