"""Views for star ratings: the overview and one station's breakdown."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_http_methods, require_safe

from documents.forms.answering import posted
from evaluation.base.core.tables import render_list
from evaluation.base.core.transitions import allowed
from evaluation.base.core.views import answer, year_so_far
from evaluation.base.roster.requests import MemberRequest
from evaluation.work.station.actions.stations import declare_equipment
from evaluation.work.station.forms import EquipmentForm
from evaluation.work.station.queries import stations_visible_to
from evaluation.work.station.ratings.figures import rated
from evaluation.work.station.ratings.stars import scheme
from evaluation.work.station.tables import StarsTable
from evaluation.work.station.transitions import EQUIP
from evaluation.work.station.views.stations import station_of


@require_safe
def stars(request: MemberRequest) -> HttpResponse:
    """List the ratings of `?year=`, sorted by name to avoid implying a ranking."""
    years = year_so_far(request)
    table = StarsTable(stations_visible_to(request.membership), years["year"])
    return render_list(request, table, "station/stars.html", {**years, "scheme": scheme()})


@require_http_methods(["GET", "POST"])
def station_stars(request: MemberRequest, code: str) -> HttpResponse:
    found, years = station_of(request.membership, code), year_so_far(request)
    year = years["year"]
    if request.method == "POST":
        EQUIP.permit(request.membership, found)
    [rating] = rated([found], year)
    facts = {"rating": rating, **years, "scheme": scheme(), "says": allowed(request.membership, EQUIP, found)}
    return answer(
        request,
        partial(declare_equipment, station=found, year=year),
        EquipmentForm(posted(request), initial={"lines": rating.equipment}),
        template="station/station_stars.html",
        facts=facts,
        then=redirect(request.get_full_path()),
    )
