"""The page that makes a laptop ready for a hall: its addresses, the QR, whether phones reach it."""

from datetime import datetime, time
from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import login_not_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from evaluation.base.core.drawings import qr
from evaluation.base.core.installation import phone_access
from evaluation.base.core.installation.addresses import own_addresses
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster.actions.accounts import make_helper_card
from evaluation.base.roster.actions.phones import open_to_phones
from evaluation.base.roster.models import PersonalLink
from evaluation.base.roster.presenters.cards import card_of
from evaluation.base.roster.requests import MemberRequest, printed_address, safe_path
from evaluation.base.roster.states import Role
from evaluation.base.roster.transitions import MAKE_LINK
from evaluation.cycle.meeting.actions import prepare
from evaluation.cycle.meeting.forms.helpers import HelperForm
from evaluation.cycle.meeting.forms.meeting import HallForm
from evaluation.cycle.meeting.hall_access import address_for, is_shut
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.changes import changes_of
from evaluation.cycle.meeting.queries import slips_printed
from evaluation.cycle.meeting.transitions import SET_HALL_ADDRESS
from evaluation.cycle.meeting.views.common import meeting_of


@never_cache
@require_http_methods(["GET", "POST"])
def set_hall_address(request: MemberRequest, code: str) -> HttpResponse:
    meeting = meeting_of(request, code, SET_HALL_ADDRESS)
    form = HallForm(posted(request), initial={"address": meeting.hall_address})
    to_printing = request.POST.get("back") == "print_slips" and meeting.poll_code

    def saved(changed: Meeting) -> HttpResponse:
        if to_printing and changed.hall_address != meeting.hall_address and slips_printed(changed):
            messages.warning(request, _("QR codes that are already printed carry the old address."))
        return redirect("print_slips", meeting.poll_code) if to_printing else redirect("set_hall_address", code)

    return answer(
        request,
        partial(prepare.set_hall_address, meeting=meeting),
        form,
        template="meeting/set_hall_address.html",
        facts=_facts(request, meeting),
        message=_("Hall address saved."),
        then=saved,
    )


@require_POST
def open_hall(request: MemberRequest, code: str) -> HttpResponse:
    """Open phone access for today, and give the meeting its address if it has none."""
    meeting, by = meeting_of(request, code, SET_HALL_ADDRESS), request.membership
    if phone_access.has_phone_access() and (address := address_for(meeting)):
        if not meeting.hall_address:
            prepare.set_hall_address(
                meeting=meeting, address=phone_access.origin_at(address, phone_access.voters_port(request)), by=by
            )
        opening = phone_access.Opening.here(address, phone_access.Purpose.MEETING, timezone.localdate(), meeting.code)
        open_to_phones(congress=by.congress, opening=opening, by=by)
        return redirect(safe_path(request, request.POST.get("next") or reverse("set_hall_address", args=[code])))
    return redirect("set_hall_address", code)


@never_cache
@require_http_methods(["GET", "POST"])
@only_who_may(MAKE_LINK)
def helper_card(request: MemberRequest, code: str) -> HttpResponse:
    """A card for the check-in desk or a second teller, valid until the end of the meeting's day."""
    meeting = meeting_of(request, code, SET_HALL_ADDRESS)
    last_day = max(timezone.localdate(), timezone.localdate(meeting.starts_at))
    until = timezone.make_aware(datetime.combine(last_day, time.max))
    entrance = (meeting.hall_address or printed_address(request, "/").rstrip("/")) + reverse("enter")

    def sheet(made: tuple[PersonalLink, str]) -> HttpResponse:
        link, secret = made
        to_the_meeting = f"{entrance}?next={reverse('run_sheet', args=[code])}"
        card = card_of(link.user.name, str(Role.TELLER.label), secret, to_the_meeting)
        return render(request, "roster/cards.html", {"cards": [card], "until": until, "entrance": entrance})

    return answer(
        request,
        partial(make_helper_card, congress=request.membership.congress, expires_at=until),
        HelperForm(posted(request)),
        template="meeting/helper_card.html",
        facts={"meeting": meeting},
        then=sheet,
        edits=False,
    )


def _facts(request: MemberRequest, meeting: Meeting) -> dict[str, object]:
    port = phone_access.voters_port(request)
    if phone_access.has_phone_access():
        known = [phone_access.origin_at(address, port) for address in phone_access.network_addresses()]
    else:
        known = [f"{request.scheme}://{address}:{port}" for address in own_addresses()]
    check = f"{meeting.hall_address}/hall/{meeting.code}/" if meeting.hall_address else ""
    return {
        "meeting": meeting,
        "changes": changes_of(meeting),
        "addresses": known,
        "moved": bool(meeting.hall_address and known and meeting.hall_address not in known),
        "check": check,
        "check_code": qr(check) if check else "",
        "is_shut": is_shut(meeting),
        "may_make_card": MAKE_LINK.role_may(request.membership),
    }


@login_not_required
@never_cache
@require_safe
def hall_reached(request: HttpRequest, code: str) -> HttpResponse:
    """What a phone shows that scanned the code on the page above: it has reached the laptop."""
    meeting = Meeting.with_practice.filter(code=code).first()
    return render(request, "meeting/hall_reached.html", {"meeting": meeting}, status=200 if meeting else 404)
