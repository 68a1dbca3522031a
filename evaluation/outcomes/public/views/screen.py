"""The touch screen in a station's hall. It links nowhere and takes no text, which the next visitor could read."""

from django.contrib.auth.decorators import login_not_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from evaluation.base.core.drawings import qr
from evaluation.base.roster.models import Congress, Mandate
from evaluation.base.roster.requests import name_office, phones_reach, printed_address
from evaluation.outcomes.public import queries
from evaluation.outcomes.public.articles import blocks_of
from evaluation.outcomes.public.contacts import contact_of
from evaluation.outcomes.public.states import Part
from evaluation.work.station.models import Station
from evaluation.work.station.presenters import Rota

TABS = {"deputies": _("Our deputies"), "days": _("Reception days"), "news": _("News and notices")}
IDLE_SECONDS = 300  # then the first page returns, with today's data
LATEST_NEWS = 12


@login_not_required
@require_safe
def station_screen(request: HttpRequest, code: str) -> HttpResponse:
    """Open like the station's page for voters. Photos, numbers, duty and news need the public pages' switches."""
    station = get_object_or_404(Station.objects.select_related("congress__public_site"), code=code)
    congress = station.congress
    name_office(request, congress)
    parts = congress.public_site.parts if hasattr(congress, "public_site") else {}
    tabs = {key: label for key, label in TABS.items() if key != "news" or Part.NEWS in parts}
    show = request.GET["show"] if request.GET.get("show") in tabs else "deputies"
    context: dict[str, object] = {"station": station, "congress": congress, "tabs": tabs, "show": show}
    path = reverse("meet", args=[code])
    if show == "days":
        context["rota"] = Rota(station, public=True)
    elif show == "news":
        context |= _news(request, station)
    else:
        contacts = [contact_of(mandate, parts) for mandate in queries.deputies_of(congress).filter(stations=station)]
        chosen = next((each for each in contacts if str(each.mandate.pk) == request.GET.get("deputy")), None)
        context |= {"contacts": contacts, "contact": chosen}
        if chosen and Part.DUTY in parts and Part.DEPUTIES in parts:
            context["years"] = _duty_record(chosen.mandate, congress)
        path += f"?to={chosen.mandate.pk}" if chosen else ""
    context["code"] = qr(printed_address(request, path)) if phones_reach(request) else ""
    response = render(request, "public/screen.html", context)
    response["Refresh"] = f"{IDLE_SECONDS}; url={request.path}"
    return response


def _duty_record(mandate: Mandate, congress: Congress) -> dict[int, dict[str, int]]:
    """What the deputy's public page shows, for this year and the last."""
    this_year = timezone.localdate().year
    return {year: deeds for year in (this_year, this_year - 1) if (deeds := queries.deeds_of(mandate, congress, year))}


def _news(request: HttpRequest, station: Station) -> dict[str, object]:
    news = list(queries.news_of(station.congress)[:LATEST_NEWS])
    article = next((each for each in news if each.code == request.GET.get("article")), None)
    return {"news": news, "article": article, "blocks": article and blocks_of(article.text, article.pictures.all())}
