"""Contact cards (联系卡) to print: the office's for everybody, and a deputy's own."""

from dataclasses import dataclass

from django.core.paginator import Paginator
from django.db.models import QuerySet
from django.http import FileResponse, Http404, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.views.decorators.http import require_safe

from evaluation.base.core.drawings import qr
from evaluation.base.core.views import only_for
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.queries.visible import of_visible_mandates
from evaluation.base.roster.requests import MemberRequest, phones_reach, printed_address
from evaluation.base.roster.states import Role
from evaluation.outcomes.public.contacts import ON_CARDS, Contact, contact_of
from evaluation.outcomes.public.models import Site
from evaluation.outcomes.public.queries import deputies_of
from evaluation.outcomes.public.states import Part
from evaluation.work.station.models import Station

A_SHEET = 8
A_PAGE = 5 * A_SHEET  # each code takes some milliseconds to draw


@dataclass(frozen=True, slots=True)
class Card:
    contact: Contact
    station: Station | None
    code: str  # a QR code, if there is a page to open


def _mandates(request: MemberRequest) -> QuerySet[Mandate]:
    by = request.membership
    return deputies_of(by.congress).filter(of_visible_mandates(by, ""))


@require_safe
@only_for(Role.ORGANISER, Role.DEPUTY)
def contact_cards(request: MemberRequest) -> HttpResponse:
    """One card for each deputy, or a whole sheet for `?deputy=`."""
    by, mandates = request.membership, _mandates(request).prefetch_related("stations")
    asked = request.GET.get("deputy", "")[:18]
    if asked.isdecimal():
        mandates = mandates.filter(deputy=int(asked))
    is_sheet = asked.isdecimal() or by.role == Role.DEPUTY
    page = Paginator(mandates, A_PAGE).get_page(request.GET.get("page"))
    has_pages = Site.objects.filter(congress=by.congress_id, parts__has_key=Part.DEPUTIES.value).exists()
    cards = [_card(request, mandate, has_page=has_pages) for mandate in page]
    context = {
        "cards": [card for card in cards for _copy in range(A_SHEET if is_sheet else 1)],
        "page": page,
        "is_sheet": is_sheet,
        "unreachable": not by.congress.phone and any(not card.station and not card.contact.phone for card in cards),
    }
    return render(request, "public/contact_cards.html", context)


def _card(request: MemberRequest, mandate: Mandate, *, has_page: bool) -> Card:
    station, path = next(iter(mandate.stations.all()), None), ""
    if station:
        path = reverse("meet", args=[station.code], query={"to": mandate.pk})
    elif has_page:
        path = reverse("public_deputy", args=[request.membership.congress.code, mandate.pk])
    code = qr(printed_address(request, path)) if path and phones_reach(request) else ""
    return Card(contact_of(mandate, ON_CARDS), station, code)


@require_safe
@only_for(Role.ORGANISER, Role.DEPUTY)
def card_photo(request: MemberRequest, number: int) -> FileResponse:
    mandate = get_object_or_404(_mandates(request), pk=number)
    if not contact_of(mandate, ON_CARDS).has_photo:
        raise Http404
    return FileResponse(mandate.deputy.profile.photo.open("rb"), content_type="image/jpeg")
