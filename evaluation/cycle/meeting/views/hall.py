"""The page that makes a laptop ready for a hall: its addresses, the QR, whether phones reach it."""

from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import login_not_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from documents.forms.answering import posted
from evaluation.base.core.drawings import qr
from evaluation.base.core.installation.addresses import answers_phones, can_be_switched, own_addresses
from evaluation.base.core.views import answer
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting.actions import prepare
from evaluation.cycle.meeting.forms.meeting import HallForm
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


def _facts(request: MemberRequest, meeting: Meeting) -> dict[str, object]:
    port = request.get_port()
    scheme = "https" if request.is_secure() else "http"
    known = [f"{scheme}://{address}:{port}" for address in own_addresses()]
    check = f"{meeting.hall_address}/hall/{meeting.code}/" if meeting.hall_address else ""
    return {
        "meeting": meeting,
        "changes": changes_of(meeting),
        "addresses": known,
        "moved": bool(meeting.hall_address and known and meeting.hall_address not in known),
        "check": check,
        "check_code": qr(check) if check else "",
        "answers_phones": answers_phones(),
        "can_be_switched": can_be_switched(),
    }


@login_not_required
@never_cache
@require_safe
def hall_reached(request: HttpRequest, code: str) -> HttpResponse:
    """What a phone shows that scanned the code on the page above: it has reached the laptop."""
    meeting = Meeting.with_practice.filter(code=code).first()
    return render(request, "meeting/hall_reached.html", {"meeting": meeting}, status=200 if meeting else 404)
