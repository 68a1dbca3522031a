"""Views for voters, who have no account: the station's public page and concern tracking."""

import hmac
from typing import Any

from django.conf import settings
from django.contrib.auth.decorators import login_not_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from documents.calendar import MEDIA_TYPE, Event, to_ics
from documents.forms.answering import answer_form, posted
from evaluation.base.core.drawings import qr
from evaluation.base.roster.accounts.credentials import grouped
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.requests import MemberRequest, name_office
from evaluation.work.station.actions import concerns
from evaluation.work.station.forms import HearForm, ReopenForm
from evaluation.work.station.models import Station
from evaluation.work.station.presenters import Rota, SlipPage, names_of
from evaluation.work.station.queries import concern_of_slip, is_last_step, today_at
from evaluation.work.station.states import Channel
from evaluation.work.station.transitions import CONFIRM, REOPEN


def _station(request: HttpRequest, code: str) -> Station:
    found = get_object_or_404(Station.objects.select_related("congress"), code=code)
    name_office(request, found.congress)
    return found


def sender_of(request: HttpRequest) -> str:
    """A keyed daily hash of the IP address, for rate limiting. It is blanked after its day."""
    origin = f"{timezone.localdate()} {request.META.get('REMOTE_ADDR', '')}"
    return hmac.new(settings.SECRET_KEY.encode(), origin.encode(), "sha256").hexdigest()[:16]


@login_not_required
@never_cache
@require_http_methods(["GET", "POST"])
def meet(request: HttpRequest, code: str) -> HttpResponse:
    """The page that the poster's QR code opens: upcoming reception days and the concern form."""
    station = _station(request, code)

    def hear(**typed: Any) -> HttpResponse:
        by = system_membership(station.congress)
        slip = concerns.hear(station=station, by=by, channel=Channel.WEB, sender=sender_of(request), **typed)
        address = request.build_absolute_uri(reverse("slip", args=[slip.code]))
        facts = {"concern": slip.concern, "code": grouped(slip.code), "address": address, "picture": qr(address)}
        return render(request, "station/sent.html", facts)

    return answer_form(
        request,
        hear,
        HearForm(posted(request), request.FILES or None, station=station, to=request.GET.get("to", "")),
        template="station/meet.html",
        facts=lambda: {"station": station, "rota": Rota(station, public=True)},
        then=lambda sent: sent,
    )


@login_not_required
@require_safe
def rota_file(request: HttpRequest, code: str) -> HttpResponse:
    """An iCalendar feed of announced reception days."""
    station = _station(request, code)
    events = [
        Event(
            key=f"{day.activity.code}@{request.get_host().split(':')[0]}",
            version=day.activity.lock_version,
            title=day.activity.title,
            begins_at=day.activity.begins_at,
            ends_at=day.activity.ends_at,
            place=station.address,
            notes="、".join(names_of(day)),
        )
        for day in Rota(station, public=True).days
    ]
    return HttpResponse(to_ics(station.name, events, timezone.now()), content_type=MEDIA_TYPE)


@login_not_required
@never_cache
@require_http_methods(["GET", "POST"])
def slip(request: HttpRequest, code: str) -> HttpResponse:
    """Show a concern's progress. The voter posts `solved=yes`, or `solved=no` with a comment."""
    concern = concern_of_slip(code)
    name_office(request, concern.congress)

    def reply(words: str) -> None:
        by = system_membership(concern.congress)
        is_solved = request.POST.get("solved") == "yes"
        if is_last_step(concern, CONFIRM.name if is_solved else REOPEN.name, by, words):  # the form was sent twice
            return
        if is_solved:
            concerns.confirm_solved(concern=concern, by=by, words=words)
        else:
            concerns.reopen(concern=concern, by=by, words=words)

    return answer_form(
        request,
        reply,
        ReopenForm(posted(request)),
        template="station/follow.html",
        facts=lambda: {"page": SlipPage(concern)},
        then=redirect("slip", code),
    )


@require_safe
def station_here(request: MemberRequest, code: str) -> HttpResponse:
    """Redirect a deputy who scanned the entrance QR code to check-in for today's reception."""
    found = get_object_or_404(Station, congress=request.membership.congress_id, code=code)
    today = today_at(found)
    return (
        redirect("present_here", today.activity.code)
        if today
        else render(request, "station/here.html", {"station": found})
    )
