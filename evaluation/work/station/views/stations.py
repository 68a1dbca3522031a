"""Views for station staff."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from documents.pictures.poster import Poster, draw_poster
from evaluation.base.core.drawings import as_picture, qr
from evaluation.base.core.forms.recording import offer_recording
from evaluation.base.core.tables import render_list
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
from evaluation.work.station.transitions import ADD, ANNOUNCE, CLOSE_DAY, EDIT, HEAR, PLAN_ROTA, SET_RULES
from evaluation.work.station.wording import LIMIT_WORDS

FORM = "station/form.html"


def station_of(by: Membership, code: str) -> Station:
    return get_object_or_404(stations_visible_to(by), code=code)


@require_safe
def stations(request: MemberRequest) -> HttpResponse:
    """List the visible stations. Redirect if there is only one and the user cannot add more."""
    by = request.membership
    found = stations_visible_to(by)
    adds = ADD.role_may(by)
    if not adds and "q" not in request.GET and len(only := found[:2]) == 1:
        return redirect("station", only[0].code)
    return render_list(request, StationsTable(with_sums(found)), "station/stations.html", {"adds": adds})


@require_http_methods(["GET", "POST"])
def add_station(request: MemberRequest) -> HttpResponse:
    by = request.membership
    check_form(request, ADD, by.congress)
    return answer(
        request,
        partial(stations_actions.add_station, congress=by.congress),
        StationForm(posted(request), by=by),
        template=FORM,
        facts={"title": _("Add a station"), "button": _("Add station")},
        then=lambda made: redirect("station", made.code),
    )


@require_safe
def station(request: MemberRequest, code: str) -> HttpResponse:
    found = station_of(request.membership, code)
    return render(request, "station/station.html", {"page": StationPage(found, request.membership)})


@require_http_methods(["GET", "POST"])
def edit_station(request: MemberRequest, code: str) -> HttpResponse:
    by, found = request.membership, station_of(request.membership, code)
    check_form(request, EDIT, found)
    return answer(
        request,
        partial(stations_actions.edit_station, station=found),
        StationForm(posted(request), by=by, station=found),
        template=FORM,
        facts={"title": _("Edit station"), "button": _("Save station"), "station": found},
        then=redirect("station", code),
    )


@require_http_methods(["GET", "POST"])
def plan_rota(request: MemberRequest, code: str) -> HttpResponse:
    found = station_of(request.membership, code)
    check_form(request, PLAN_ROTA, found)
    return answer(
        request,
        partial(rota.plan_rota, station=found),
        RotaForm(posted(request)),
        template=FORM,
        facts={"title": _("Schedule reception days"), "button": _("Schedule these days"), "station": found},
        message=_("Reception days scheduled and added to each deputy's calendar."),
        then=redirect("station", code),
    )


@require_http_methods(["GET", "POST"])
def record_reception(request: MemberRequest, code: str) -> HttpResponse:
    """The form comes back empty, for the next day of the paper register."""
    station = station_of(request.membership, code)
    check_form(request, PLAN_ROTA, station)
    return answer(
        request,
        partial(rota.record_reception, station=station),
        PastReceptionForm(posted(request), station=station),
        template=FORM,
        facts={"title": _("Record a past reception"), "button": _("Record reception"), "station": station},
        message=_("The reception is recorded. You can enter the next one."),
        then=redirect("record_reception", code),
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
