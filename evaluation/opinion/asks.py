"""Tells whoever collates that opinions wait. It is not stored: the time of a to-do could tell who wrote one."""

from collections.abc import Iterator

from django.db.models import Count
from django.urls import reverse
from django.utils.translation import gettext as _

from evaluation.core.asks import Ask, asks
from evaluation.opinion.queries import ARCHIVED, waiting_for
from evaluation.roster.models import Membership
from evaluation.roster.states import Role


@asks
def about_waiting_opinions(who: Membership) -> Iterator[Ask]:
    if who.role not in {Role.ORGANISER, Role.GROUP_LEADER}:
        return
    rows = list(
        waiting_for(who).order_by().values_list("assessment__code", "assessment__plan__state").annotate(Count("pk"))
    )
    counts = {code: count for code, state, count in rows if state not in ARCHIVED}
    late = {code: count for code, state, count in rows if state in ARCHIVED}
    if late:  # the list of opinions shows running plans, so these come one after another
        about = _("Opinions waiting: %(count)s") % {"count": sum(late.values())}
        yield Ask(_("Answer opinions of a sealed year"), reverse("collate_opinions", args=[min(late)]), about)
    if counts:
        url = reverse("collate_opinions", args=[*counts]) if len(counts) == 1 else reverse("list_opinions")
        yield Ask(
            _("Read and release opinions"), url, _("Opinions waiting: %(count)s") % {"count": sum(counts.values())}
        )
