"""Staff views for concerns."""

from datetime import timedelta
from functools import partial

from django.http import FileResponse, Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from documents.forms.seen import decides_on
from evaluation.base.cases.photos import send_photo
from evaluation.base.core.forms.recording import offer_recording
from evaluation.base.core.pages.moves import possible, recordable
from evaluation.base.core.tables import render_list
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.work.station.actions import concerns as concerns_actions
from evaluation.work.station.models import Concern
from evaluation.work.station.presenters import ConcernPage
from evaluation.work.station.queries import concerns_visible_to
from evaluation.work.station.states import WAITING
from evaluation.work.station.tables import ConcernsTable
from evaluation.work.station.transitions import NEW_SLIP
from evaluation.work.station.views.moves import MOVES
from evaluation.work.station.views.stations import show_slip

A_MONTH = timedelta(days=31)


@require_safe
def concerns(request: MemberRequest) -> HttpResponse:
    """List pending concerns, oldest first. `?show=all` lists a `?station=` or the last month. Search covers all."""
    by, searched = request.membership, "q" in request.GET
    everything = searched or request.GET.get("show") == "all"
    found = concerns_visible_to(by)
    if code := request.GET.get("station"):
        found = found.filter(station__code=code)
    elif everything and not searched:
        found = found.filter(made_on__gte=timezone.localdate() - A_MONTH)
    found = found if everything else found.filter(state__in=WAITING).order_by("clock_from", "pk")
    table = ConcernsTable(found.select_related("department").defer("text"), by)
    return render_list(request, table, "station/concerns.html", {"everything": everything, "code": code})


def concern_of(by: Membership, code: str) -> Concern:
    return get_object_or_404(concerns_visible_to(by), code=code)


@require_safe
def concern(request: MemberRequest, code: str) -> HttpResponse:
    found = concern_of(request.membership, code)
    moves = possible(MOVES.values(), found, request.membership)
    facts = {"page": ConcernPage(found, request.membership), "moves": [move for move in moves if not move.is_aside]}
    facts["asides"] = [move for move in moves if move.is_aside]
    facts["recorded_moves"] = recordable(MOVES.values(), found, request.membership)
    return render(request, "station/concern.html", facts)


@require_http_methods(["GET", "POST"])
def move_concern(request: MemberRequest, code: str, name: str) -> HttpResponse:
    """Show the form for an action in `MOVES`, and run the action on POST."""
    found, move = concern_of(request.membership, code), MOVES.get(name)
    if move is None:
        raise Http404
    check_form(request, move.transition, found)
    form = decides_on(move.form(posted(request), concern=found), found, found, *found.steps.order_by("-pk")[:1])
    return answer(
        request,
        partial(move.do, concern=found),
        offer_recording(form, request, move.transition, found),
        template="station/move.html",
        facts={"concern": found, "move": move, "page": ConcernPage(found, request.membership)},
        message=_("“%(what)s” has been recorded.") % {"what": move.button},
        then=redirect("concern", code),
    )


@require_POST
def new_slip(request: MemberRequest, code: str) -> HttpResponse:
    found = concern_of(request.membership, code)
    NEW_SLIP.permit(request.membership, found)
    return show_slip(request, concerns_actions.new_slip(concern=found, by=request.membership))


@require_safe
def concern_photo(request: MemberRequest, code: str, number: int) -> FileResponse:
    return send_photo(concern_of(request.membership, code), number)
