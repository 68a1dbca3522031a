"""Views for station staff."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from documents.pictures.poster import Poster, draw_poster
from evaluation.base.core.drawings import as_picture, qr
from evaluation.base.core.forms.recording import offer_recording
from evaluation.base.core.pages.action_page import ActionPage, own_congress
from evaluation.base.core.tables import render_list
from evaluation.base.core.undoing.reversals import fixed_page, page_by_code
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.accounts.credentials import grouped
from evaluation.base.roster.models import Membership
from evaluation.base.roster.office import organiser_of
from evaluation.base.roster.requests import MemberRequest, printed_address
from evaluation.work.station.actions import concerns, rota
from evaluation.work.station.actions import stations as stations_actions
from evaluation.work.station.forms import DeskForm, PastReceptionForm, RotaForm, RulesForm, StationForm
from evaluation.work.station.models import Station
from evaluation.work.station.presenters import Rota, StationPage
from evaluation.work.station.queries import RuleBook, stations_visible_to, with_sums
from evaluation.work.station.rules import LIMITS
from evaluation.work.station.tables import StationsTable
from evaluation.work.station.transitions import ADD, ANNOUNCE, CLOSE_DAY, HEAR, PLAN_ROTA, SET_RULES
from evaluation.work.station.wording import LIMIT_WORDS


def station_of(by: Membership, code: str) -> Station:
    return get_object_or_404(stations_visible_to(by), code=code)


def _station(request: MemberRequest, code: str) -> Station:
    return station_of(request.membership, code)


@require_safe
def stations(request: MemberRequest) -> HttpResponse:
    """List the visible stations. Redirect if there is only one and the user cannot add more."""
    by = request.membership
    found = stations_visible_to(by)
    adds = ADD.role_may(by)
    if not adds and "q" not in request.GET and len(only := found[:2]) == 1:
        return redirect("station", only[0].code)
    return render_list(request, StationsTable(with_sums(found)), "station/stations.html", {"adds": adds})


add_station = ActionPage(
    stations_actions.add_station,
    lambda request, _congress: StationForm(posted(request), by=request.membership),
    row=own_congress,
    title=gettext_lazy("Add a station"),
    button=gettext_lazy("Add station"),
    back=fixed_page("stations"),
    trail=gettext_lazy("Liaison stations"),
    then=lambda _request, added: redirect("station", added.code),
)


@require_safe
def station(request: MemberRequest, code: str) -> HttpResponse:
    found = station_of(request.membership, code)
    return render(request, "station/station.html", {"page": StationPage(found, request.membership)})


edit_station = ActionPage(
    stations_actions.edit_station,
    lambda request, station: StationForm(posted(request), by=request.membership, station=station),
    row=_station,
    title=gettext_lazy("Edit station"),
    button=gettext_lazy("Save station"),
    back=page_by_code("station"),
    trail=str,
)


plan_rota = ActionPage(
    rota.plan_rota,
    RotaForm,
    row=_station,
    title=gettext_lazy("Schedule reception days"),
    button=gettext_lazy("Schedule these days"),
    back=page_by_code("station"),
    trail=str,
    message=gettext_lazy("Reception days scheduled and added to each deputy's calendar."),
)


# The form comes back empty, for the next day of the paper register.
record_reception = ActionPage(
    rota.record_reception,
    lambda request, station: PastReceptionForm(posted(request), station=station),
    row=_station,
    transition=PLAN_ROTA,
    title=gettext_lazy("Record a past reception"),
    button=gettext_lazy("Record reception"),
    back=page_by_code("station"),
    trail=str,
    message=gettext_lazy("The reception is recorded. You can enter the next one."),
    then=lambda request, _reception: redirect(request.path),
)


@require_POST
def announce_rota(request: MemberRequest, code: str) -> HttpResponse:
    found = station_of(request.membership, code)
    ANNOUNCE.permit(request.membership, found)
    rota.announce_rota(station=found, by=request.membership)
    return redirect("station", code)


@require_POST
def close_day(request: MemberRequest, code: str) -> HttpResponse:
    found = station_of(request.membership, code)
    CLOSE_DAY.permit(request.membership, found)
    rota.close_day(station=found, by=request.membership)
    return redirect("station", code)


@require_http_methods(["GET", "POST"])
def hear(request: MemberRequest, code: str) -> HttpResponse:
    """Record a concern at the desk and show the receipt for printing."""
    found = station_of(request.membership, code)
    check_form(request, HEAR, found)
    return answer(
        request,
        partial(concerns.hear, station=found),
        offer_recording(DeskForm(posted(request), request.FILES or None, station=found), request, HEAR, found),
        template="station/hear.html",
        facts={"station": found},
        then=partial(show_slip, request),
    )


def show_slip(request: MemberRequest, slip: concerns.Slip) -> HttpResponse:
    """Render the voter's printable receipt. The look-up code cannot be shown again."""
    address = printed_address(request, reverse("slip", args=[slip.code]))
    facts = {"concern": slip.concern, "code": grouped(slip.code), "address": address, "picture": qr(address)}
    return render(request, "station/slip.html", facts)


@require_safe
def station_poster(request: MemberRequest, code: str) -> HttpResponse:
    """Printouts for the station: the poster, the rota and the deputies' check-in QR code."""
    found = station_of(request.membership, code)
    here = printed_address(request, reverse("station_here", args=[code]))
    facts = {"station": found, "rota": Rota(found, public=True), "here": qr(here)}
    return render(request, "station/poster.html", facts)


@require_safe
def station_poster_picture(request: MemberRequest, code: str, kind: str) -> HttpResponse:
    found = station_of(request.membership, code)
    drawn = Poster(
        office=organiser_of(found.congress),
        about=f"{found.name}：有话请对代表说",
        opinion_url=printed_address(request, reverse("meet", args=[code])),
        look_up=printed_address(request, reverse("look_up")),
        phone=found.phone or found.congress.phone,
        asked=("您身边有什么事要办？", "代表哪天在站里接待？"),
    )
    return as_picture(draw_poster(drawn), kind)


@require_http_methods(["GET", "POST"])
def station_rules(request: MemberRequest) -> HttpResponse:
    """Show the current rules and their sources. Only the organiser can change them."""
    by = request.membership
    if request.method == "POST":
        SET_RULES.permit_role(by)
    rules = RuleBook(by.congress_id).on()
    lines = [(LIMIT_WORDS[name], getattr(rules, name), rules.source_of(name)) for name in LIMITS]
    return answer(
        request,
        partial(stations_actions.set_rules, congress=by.congress),
        RulesForm(posted(request), rules=rules),
        template="station/rules.html",
        facts={"lines": lines, "sets": SET_RULES.role_may(by)},
        message=_("These rules apply to concerns received from today."),
        then=redirect("station_rules"),
    )
