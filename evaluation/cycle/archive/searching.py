"""Finds the papers of a plan's catalogue by their names."""

from collections.abc import Iterator

from django.urls import reverse
from django.utils.translation import gettext as _

from documents.facts import KINDS
from evaluation.base.core.pages.site_map import Hit, menu_entries
from evaluation.base.roster.accounts.audiences import MAKE_PAPERS
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.catalogue import deputies_of, meetings_of, of_deputy, of_meeting, of_plan
from evaluation.cycle.archive.readers import may_read
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.queries import plans_seen_by
from evaluation.cycle.plan.states import PlanState

_LATEST_PLANS = 3
_LATEST_MEETINGS = 4  # of each plan; its page lists the others


def search_papers(by: Membership, typed: str) -> list[Hit]:
    """Return the pages of the latest plans that offer such a paper. One that none offers yet is said to be so."""
    elsewhere = {kind for entry in menu_entries for kind in entry.papers}
    kinds = [key for key, kind in KINDS.items() if typed.casefold() in kind.name.casefold() and key not in elsewhere]
    if not kinds or by.role not in MAKE_PAPERS:
        return []
    plans = plans_seen_by(by).filter(congress=by.congress_id).exclude(state=PlanState.CANCELLED)
    latest = list(plans.order_by("-year", "-pk")[:_LATEST_PLANS])
    hits: dict[Hit, str] = {}
    for plan in latest:
        for entry, query, about in _offered(plan):
            if entry.kind in kinds and may_read(by, plan, entry):
                hits[Hit(entry.title, reverse("list_papers", args=[plan.code], query=query), about)] = entry.kind
    page = reverse("list_papers", args=[latest[0].code]) if latest else reverse("meetings")
    later = _("Documents appear here as you reach each stage.")
    return [*hits, *(Hit(KINDS[kind].name, page, later) for kind in kinds if kind not in hits.values())]


def _offered(plan: Plan) -> Iterator[tuple[Entry, dict[str, str], str]]:
    """Yield each paper with the query of its list and what it is about. The first deputy stands for all."""
    yield from ((entry, {}, plan.title) for entry in of_plan(plan))
    for meeting in meetings_of(plan).order_by("-starts_at")[:_LATEST_MEETINGS]:
        yield from ((entry, {"meeting": meeting.code}, meeting.title) for entry in of_meeting(meeting))
    for about in deputies_of(plan)[:1]:
        yield from ((entry, {}, f"{plan.title} · {_('Documents by deputy')}") for entry in of_deputy(about))
