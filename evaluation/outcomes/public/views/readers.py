"""Public pages. They need no account, scripts or cookies, and browsers and proxies may cache them for five minutes."""

from collections.abc import Callable, Iterator
from typing import Any

from django.contrib.auth.decorators import login_not_required
from django.core.paginator import Paginator
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import get_object_or_404, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import cache_control
from django.views.decorators.http import require_safe

from evaluation.base.cases.promises import standing_badge
from evaluation.base.core.tables import Table, render_list
from evaluation.base.core.views import year_so_far
from evaluation.base.roster.public_names import public_name
from evaluation.base.roster.requests import name_office
from evaluation.outcomes.appraisal.public_file import public_years
from evaluation.outcomes.public import queries
from evaluation.outcomes.public.articles import blocks_of
from evaluation.outcomes.public.contacts import Contact, contact_of
from evaluation.outcomes.public.models import Picture, Profile, Site
from evaluation.outcomes.public.obligations import obligations_of
from evaluation.outcomes.public.states import OF_TERM, Part
from evaluation.outcomes.public.tables import DeputiesTable, PromisesTable, ResultsTable, SuggestionsTable
from evaluation.work.duty.models import WorkPlan
from evaluation.work.duty.queries import planned_in
from evaluation.work.suggestion.privacy import SIGNED_IN_CONFIDENCE

FIVE_MINUTES = 300
NEWS_A_PAGE = 20
Page = Callable[..., HttpResponseBase]


def public(*parts: str) -> Callable[[Callable[..., HttpResponseBase]], Page]:
    """Make a view public while these sections are enabled. It receives the site instead of the congress code."""

    def make(view: Callable[..., HttpResponseBase]) -> Page:
        @login_not_required
        @cache_control(public=True, max_age=FIVE_MINUTES)
        @require_safe
        def page(request: HttpRequest, congress: str, **rest: Any) -> HttpResponseBase:
            site = queries.site_of(congress, *parts)
            name_office(request, site.congress)
            return view(request, site, **rest)

        return page

    return make


def _list(request: HttpRequest, site: Site, table: Table, **facts: object) -> HttpResponse:
    return render_list(request, table, "public/list.html", {"site": site, "title": table.title, **facts}, excel=False)


@public()
def home(request: HttpRequest, site: Site) -> HttpResponse:
    congress = site.congress
    facts = {
        "news": queries.news_of(congress)[:10] if site.shows(Part.NEWS) else [],
        "receptions": queries.receptions_of(congress)[:5] if site.shows(Part.STATIONS) else [],
    }
    return render(request, "public/home.html", {"site": site, **facts})


@public(Part.DEPUTIES)
def deputies(request: HttpRequest, site: Site) -> HttpResponse:
    return _list(request, site, DeputiesTable(queries.deputies_of(site.congress), site))


@public(Part.DEPUTIES)
def deputy(request: HttpRequest, site: Site, number: int) -> HttpResponse:
    mandate = get_object_or_404(queries.deputies_for_deeds(site.congress), pk=number)
    years = year_so_far(request)
    contact = contact_of(mandate, site.parts)
    facts = {
        "mandate": mandate,
        "contact": contact,
        "facts": list(_facts_of(contact)),
        "stations": mandate.stations.all() if site.shows(Part.STATIONS) else [],
        "deeds": queries.deeds_of(mandate, site.congress, years["year"]) if site.shows(Part.DUTY) else {},
        "shows_deeds": site.shows(Part.DUTY),
        **years,
        "has_term": any(map(site.shows, OF_TERM)),
    }
    return render(request, "public/deputy.html", {"site": site, **facts})


@public(Part.DEPUTIES)
def term(request: HttpRequest, site: Site, number: int) -> HttpResponse:
    """The public version of the duty file, with the columns that the office chose."""
    if not any(map(site.shows, OF_TERM)):
        raise Http404
    mandate = get_object_or_404(queries.deputies_for_deeds(site.congress).select_related("deputy__congress"), pk=number)
    return render(request, "public/term.html", {"site": site, "mandate": mandate, "years": public_years(mandate)})


def _facts_of(contact: Contact) -> Iterator[tuple[str, object]]:
    mandate = contact.mandate
    yield _("Level"), mandate.get_level_display()
    if contact.post:
        yield _("Employer and job title"), contact.post
    if mandate.constituency:
        yield _("Constituency"), mandate.constituency
    if mandate.group:
        yield _("Group"), mandate.group


@public(Part.DEPUTIES, Part.PHOTOGRAPHS)
def portrait(_request: HttpRequest, site: Site, number: int) -> FileResponse:
    """Serve a deputy's photo, only if they have consented and while they serve."""
    agreed = Profile.objects.exclude(photo="").filter(deputy__congress=site.congress)
    found = get_object_or_404(agreed, deputy__in=queries.deputies_of(site.congress).filter(pk=number).values("deputy"))
    return FileResponse(found.photo.open("rb"), content_type="image/jpeg")


@public(Part.PLAN)
def plan(request: HttpRequest, site: Site) -> HttpResponse:
    """The latest plan that was published."""
    published = WorkPlan.objects.filter(congress=site.congress).first()
    activities = planned_in(site.congress, published.year) if published else []
    return render(request, "public/plan.html", {"site": site, "published": published, "activities": activities})


@public(Part.SUGGESTIONS)
def suggestions(request: HttpRequest, site: Site) -> HttpResponse:
    return _list(request, site, SuggestionsTable(queries.suggestions_of(site.congress)), feed="suggestions_feed")


@public(Part.SUGGESTIONS)
def suggestion(request: HttpRequest, site: Site, code: str) -> HttpResponse:
    """Show a suggestion and its replies. The unit's contact details appear only on the deputies' page."""
    found = get_object_or_404(queries.suggestions_of(site.congress).defer(None), code=code)
    signers = found.signers.filter(by_merger=False).exclude(signed_at=None).exclude(SIGNED_IN_CONFIDENCE)
    shown = found.approval.shown
    texts = {"situation": shown(found.situation), "proposal": shown(found.proposal)}
    replies = [(one, shown(one.text)) for one in found.replies.filter(turn__lte=found.approval.turn).order_by("-turn")]
    promises = queries.promises_of(site.congress).filter(case=found) if site.shows(Part.PROMISES) else []
    facts = {
        "suggestion": found,
        **texts,
        "replies": replies,
        "signers": signers.annotate(public_name=public_name("mandate__")),
        "promises": [(promise, shown(promise.text), standing_badge(promise)) for promise in promises],
    }
    return render(request, "public/suggestion.html", {"site": site, **facts})


@public(Part.SUGGESTIONS, Part.PROMISES)
def promises(request: HttpRequest, site: Site) -> HttpResponse:
    table = PromisesTable(queries.promises_of(site.congress), site)
    return _list(request, site, table, sums=queries.sums_of_promises(site.congress))


@public(Part.RESULTS)
def results(request: HttpRequest, site: Site) -> HttpResponse:
    return _list(request, site, ResultsTable(queries.results_of(site.congress)))


@public(Part.NEWS)
def article(request: HttpRequest, site: Site, code: str) -> HttpResponse:
    found = get_object_or_404(queries.articles_of(site.congress), code=code)
    blocks = blocks_of(found.text, found.pictures.all())
    return render(request, "public/article.html", {"site": site, "article": found, "blocks": blocks})


@public(Part.NEWS)
def news(request: HttpRequest, site: Site) -> HttpResponse:
    """All articles, or those of `?column=`."""
    columns, listed = queries.columns_in(queries.articles_of(site.congress)), queries.news_of(site.congress)
    column = request.GET.get("column") if request.GET.get("column") in columns else ""
    page = Paginator(listed.filter(column=column) if column else listed, NEWS_A_PAGE).get_page(request.GET.get("page"))
    return render(request, "public/news.html", {"site": site, "news": page, "columns": columns, "column": column})


@public(Part.NEWS)
def news_picture(_request: HttpRequest, site: Site, code: str, number: int) -> FileResponse:
    published = queries.articles_of(site.congress).filter(code=code).values("pk")
    picture = get_object_or_404(Picture, article__in=published, number=number)
    return FileResponse(picture.image.open("rb"), content_type="image/jpeg")


@public()
def must_be_public(request: HttpRequest, site: Site) -> HttpResponse:
    years = year_so_far(request)
    facts = {**years, "lines": obligations_of(site.congress, years["year"], site)}
    return render(request, "public/must_be_public.html", {"site": site, **facts})
