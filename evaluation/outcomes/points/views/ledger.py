"""Views for the points overview and each deputy's entries."""

from collections.abc import Iterator

from django.db.models import Count, Q, QuerySet
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_POST, require_safe

from evaluation.base.core.tables import render_list
from evaluation.base.core.views import only_for, only_who_may, year_asked
from evaluation.base.roster.models import Mandate, Membership, Term
from evaluation.base.roster.queries.visible import mandates_visible_to
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.seats.terms import terms_in
from evaluation.base.roster.states import Role
from evaluation.outcomes.points import actions
from evaluation.outcomes.points.ledger.posting import bring_up_to_date
from evaluation.outcomes.points.ledger.sources import choices_in_force
from evaluation.outcomes.points.presenters.deputy import DeputyPage
from evaluation.outcomes.points.presenters.years import YearTab, year_label
from evaluation.outcomes.points.queries import is_running, last_job, scores_visible_to, table_of
from evaluation.outcomes.points.tables import ScoresTable
from evaluation.outcomes.points.transitions import COUNT

READERS = (Role.ORGANISER, Role.PRESIDIUM, Role.GROUP_LEADER, Role.DEPUTY)
CHOICES = {"all": Count("pk"), "asking": Count("pk", filter=Q(is_asking=True))}


@require_safe
@only_for(*READERS)
def points(request: MemberRequest) -> HttpResponse:
    """List the scores visible to the user. Deputies get their own page instead."""
    by, year = request.membership, year_asked(request)
    terms = terms_in(by.congress_id, year)
    if by.role == Role.DEPUTY:
        own = _seen(by).order_by("-term__number", "pk")
        of_year = (mandate for term in terms for mandate in own if mandate.term_id == term.pk)
        return _page(request, next(of_year, None) or own.first(), year)
    term = next((term for term in terms if str(term.number) == request.GET.get("term")), terms[0] if terms else None)
    counted = bring_up_to_date(by.congress, year)
    scores, job = scores_visible_to(by, year), last_job(by.congress)
    facts = {
        "year": year,
        "counted": counted,
        "tabs": list(_tabs(by.congress_id, year, term)),
        "table_in_force": table_of(by.congress, year),
        "counts": COUNT.role_may(by),
        "choices": choices_in_force(by.congress_id).filter(first_day__year=year).aggregate(**CHOICES),
        "job": job if is_running(job) else None,
    }
    table = ScoresTable(scores.filter(mandate__term=term) if len(terms) > 1 else scores, year)
    return render_list(request, table, "points/points.html", facts)


def _tabs(congress_id: int, open_year: int, open_term: Term | None) -> Iterator[YearTab]:
    for year in range(open_year - 1, open_year + 1 + (open_year < timezone.localdate().year)):
        terms = sorted(terms_in(congress_id, year), key=lambda term: term.number)
        if len(terms) <= 1:
            yield YearTab(str(year), f"?year={year}", year == open_year)
        for term in terms if len(terms) > 1 else ():
            is_open = (year, term) == (open_year, open_term)
            yield YearTab(year_label(year, term), f"?year={year}&term={term.number}", is_open)


@require_safe
@only_for(*READERS)
def points_of(request: MemberRequest, number: int) -> HttpResponse:
    """One deputy's year: what counted, how much, and by which line."""
    return _page(request, _seen(request.membership).filter(pk=number).first(), year_asked(request))


def _seen(by: Membership) -> QuerySet[Mandate]:
    return mandates_visible_to(by).select_related("deputy__congress", "term", "group")


def _page(request: MemberRequest, mandate: Mandate | None, year: int) -> HttpResponse:
    if mandate is None:
        raise Http404
    counted = bring_up_to_date(mandate.deputy.congress, year, mandate.pk)
    page = DeputyPage(mandate, year, request.membership, request.GET.get("line", ""))
    return render(request, "points/deputy.html", {"page": page, "counted": counted})


@require_POST
@only_who_may(COUNT)
def count_now(request: MemberRequest) -> HttpResponse:
    year = year_asked(request)
    actions.count_now(congress=request.membership.congress, year=year, by=request.membership)
    return redirect(reverse("points", query={"year": year} if year != timezone.localdate().year else None))


@require_safe
@only_who_may(COUNT)
def counting(request: MemberRequest) -> HttpResponse:
    """Show counting progress, and reload the page when the job finishes."""
    job = last_job(request.membership.congress)
    if not request.htmx or job is None:
        return redirect("points")
    if not is_running(job):
        return HttpResponse(headers={"HX-Refresh": "true"})
    return render(request, "points/counting.html", {"job": job})
