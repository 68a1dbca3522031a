"""Queries for the public site. Disabled sections are never shown. A page takes five queries, more with a ledger."""

from datetime import date
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery
from django.http import Http404
from django.utils import timezone

from evaluation.base.cases.models import Promise
from evaluation.base.cases.promises import CURRENT, count_promises, with_standing
from evaluation.base.cases.states import Standing
from evaluation.base.core.lists.name_order import name_key
from evaluation.base.roster.models import Congress, Mandate, Term
from evaluation.base.roster.public_names import public_name
from evaluation.base.roster.seats.holding import seated
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.states import SubjectKind
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import public_results
from evaluation.outcomes.points.ledger.sources import counted_of, noting_ledgers
from evaluation.outcomes.public.models import Article, Picture, Site
from evaluation.outcomes.public.states import Part
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.queries import verified
from evaluation.work.duty.states import ActivityState
from evaluation.work.station.models import Reception
from evaluation.work.station.queries import staffed
from evaluation.work.suggestion.models import Reply, Suggestion
from evaluation.work.suggestion.queries import PUBLIC, listed

NO_DEED = {DutyKind.SESSION_LEAVE, DutyKind.LEAVE, DutyKind.LATE, DutyKind.ABSENT, DutyKind.BREACH}


def site_of(code: str, *parts: str) -> Site:
    """Return a congress's public site. Raises Http404 if any of these sections is disabled."""
    found = Site.objects.select_related("congress").filter(congress__code=code).first()
    if found is None or not found.parts or not all(found.shows(part) for part in parts):
        raise Http404
    return found


def articles_of(congress: Congress) -> QuerySet[Article]:
    return Article.objects.filter(congress=congress, published_at__lte=timezone.now())


def news_of(congress: Congress) -> QuerySet[Article]:
    """For lists: without the text, and with `cover`, the number of the first picture."""
    first = Picture.objects.filter(article=OuterRef("pk")).values("number")[:1]
    return articles_of(congress).defer("text").annotate(cover=Subquery(first))


def columns_in(articles: QuerySet[Article]) -> list[str]:
    return list(articles.exclude(column="").order_by("column").values_list("column", flat=True).distinct())


def deputies_of(congress: Congress) -> QuerySet[Mandate]:
    """The mandates of serving deputies, each with its `public_name`."""
    found = Mandate.objects.filter(seated(), deputy__congress=congress).annotate(public_name=public_name())
    return found.select_related("deputy__profile", "group", "constituency").order_by(
        "group__order", "group__pk", name_key("deputy__"), "pk"
    )


def deputies_for_deeds(congress: Congress) -> QuerySet[Mandate]:
    """Return `deputies_of` for a page that counts one deputy's work."""
    return noting_ledgers(deputies_of(congress), congress.pk)


def deeds_of(mandate: Mandate, congress: Congress, year: int) -> dict[str, int]:
    """Count a deputy's work in a year by kind label, excluding leave, lateness, absence and breaches."""
    found: dict[str, int] = {}
    of_any_term: Any = Mandate.objects.filter(deputy=mandate.deputy_id).values("pk")  # a subquery
    facts = verified(congress, date(year, 1, 1), date(year, 12, 31), of_any_term)
    for fact in counted_of(mandate, congress, facts):
        if fact.kind not in NO_DEED:
            label = str(DutyKind(fact.kind).label)
            found[label] = found.get(label, 0) + fact.quantity
    return found


def suggestions_of(congress: Congress) -> QuerySet[Suggestion]:
    """Accepted, not confidential and approved for the public, the latest first (代表法 art. 51)."""
    terms = congress.terms.values("pk")  # uses the term index instead of the one on all cases
    seen = Suggestion.objects.filter(
        PUBLIC, term__in=terms, approval__is_public=True, approval__version=F("lock_version")
    )
    return listed(seen).select_related("congress", "approval").order_by("-pk")


def replies_of(congress: Congress) -> QuerySet[Reply]:
    """The approved replies to public suggestions."""
    public = suggestions_of(congress).order_by().values("pk")
    return Reply.objects.filter(suggestion__in=public, turn__lte=F("suggestion__approval__turn"))


def publishable(congress_id: int) -> QuerySet[Suggestion]:
    """The suggestions that the office may approve."""
    return Suggestion.objects.filter(PUBLIC, term__in=Term.objects.filter(congress=congress_id).values("pk"))


def awaiting_approval(congress_id: int) -> QuerySet[Suggestion]:
    """Those on which nobody has decided, and public ones with a reply that nobody has seen in a preview."""
    new_reply = Reply.objects.filter(suggestion=OuterRef("pk"), turn__gt=OuterRef("approval__seen_turn"))
    return publishable(congress_id).filter(
        Q(approval=None)
        | Q(approval__version__lt=F("lock_version"))
        | Q(approval__is_public=True, turn__gt=F("approval__seen_turn")) & Q(Exists(new_reply))
    )


def promises_of(congress: Congress) -> QuerySet[Promise]:
    """Approved promises, except those dropped before their day. A postponed one keeps its words and its approval."""
    approved = Promise.objects.filter(
        case=OuterRef("case"), text=OuterRef("text"), pk__lte=OuterRef("case__suggestion__approval__last_promise")
    )
    found = Promise.objects.filter(Exists(approved), case__in=suggestions_of(congress).order_by().values("pk"))
    counted = with_standing(found.filter(CURRENT)).exclude(standing=Standing.DROPPED)
    return counted.select_related("case__suggestion__approval").order_by("due_on", "pk")


def results_of(congress: Congress) -> QuerySet[Result]:
    """Results that were announced at the meeting, or published afterwards."""
    found = Result.objects.filter(public_results(), assessment__plan__congress=congress).select_related("publication")
    found = found.filter(assessment__plan__subjects=SubjectKind.DEPUTY)  # these pages are about deputies
    found = found.select_related("assessment__plan", "assessment__mandate__deputy", "tally")
    found = found.annotate(public_name=public_name("assessment__mandate__"))
    return found.prefetch_related("grades").order_by("-assessment__plan__year", "assessment__order", "pk")


def shows_results(meeting: Meeting, results: QuerySet[Result], _since: object) -> bool:
    """Whether the public pages show one of these."""
    plan = meeting.plan
    site = Site.objects.filter(congress=plan.congress_id).first()
    return bool(site and site.shows(Part.RESULTS)) and results_of(plan.congress).filter(pk__in=results).exists()


def receptions_of(congress: Congress) -> QuerySet[Reception]:
    """Announced receptions that have not ended."""
    found = Reception.objects.filter(
        staffed(), station__congress=congress, announced_on__isnull=False, activity__ends_at__gte=timezone.now()
    ).exclude(activity__state=ActivityState.CANCELLED)
    return found.select_related("station", "activity").order_by("activity__begins_at", "pk")


def sums_of_promises(congress: Congress) -> dict[str, int]:
    """Count promises kept on time, missed (whatever came of them later) and not yet due."""
    counts = count_promises(promises_of(congress))
    return {"kept": counts.kept, "missed": counts.missed, "kept_late": counts.kept_late, "open": counts.not_due}
