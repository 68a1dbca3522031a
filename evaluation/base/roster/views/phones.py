"""The page that lets phones on this computer's network open the site."""

from datetime import date, timedelta

from django.contrib import messages
from django.http import Http404, HttpResponse, HttpResponseRedirect
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import posted
from evaluation.base.core.installation import firewall, phone_access
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster import transitions
from evaluation.base.roster.actions import phones
from evaluation.base.roster.forms.office import usual_last_day_of_cards
from evaluation.base.roster.forms.phones import LONGEST_OPENING, OpeningForm
from evaluation.base.roster.hooks import END_OF_STAGE
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import valid_links
from evaluation.base.roster.requests import MemberRequest, safe_path

WITHOUT_A_STAGE = timedelta(days=30)  # proposed where no year is running


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.OPEN_TO_PHONES)
def open_to_phones(request: MemberRequest) -> HttpResponse:
    """The page that leads here may propose `purpose` and `last_day`."""
    member = request.membership
    if request.POST.get("opened") == "no":
        phones.open_to_phones(congress=member.congress, opening=None, by=member)
        messages.success(request, _("Phone access is off."))
        return _back(request)

    def open_phone_access(*, address: str, purpose: str, last_day: date, by: Membership) -> None:
        if not phone_access.has_phone_access():
            raise Http404
        opening = phone_access.Opening.here(address, phone_access.Purpose(purpose), last_day)
        phones.open_to_phones(congress=by.congress, opening=opening, by=by)

    proposed = {"purpose": request.GET.get("purpose"), "last_day": _proposed_last_day(request)}
    return answer(
        request,
        open_phone_access,
        OpeningForm(posted(request), initial=proposed),
        template="roster/open_to_phones.html",
        facts={
            "cards_valid_until": _last_day_of_cards(member.congress_id),
            "has_phone_access": phone_access.has_phone_access(),
            "has_network": bool(phone_access.network_addresses()),
        },
        then=_back(request),
        edits=False,
    )


def _proposed_last_day(request: MemberRequest) -> date:
    """Return until when the codes are needed. An earlier opening for the same purpose is not cut short."""
    purpose = request.GET.get("purpose", "")
    try:
        needed_until = date.fromisoformat(request.GET.get("last_day", ""))
    except ValueError:
        needed_until = _usually_needed_until(purpose, request.membership.congress_id)
    open_until = [opening.last_day for opening in phone_access.openings() if opening.purpose == purpose]
    return min(max([needed_until, *open_until]), timezone.localdate() + LONGEST_OPENING)


def _usually_needed_until(purpose: str, congress_id: int) -> date:
    match purpose:
        case phone_access.Purpose.CARDS:
            return _last_day_of_cards(congress_id) or usual_last_day_of_cards()
        case phone_access.Purpose.STATIONS:  # their posters hang all year
            return usual_last_day_of_cards()
        case _:
            return END_OF_STAGE.answer(congress_id) or timezone.localdate() + WITHOUT_A_STAGE


def _last_day_of_cards(congress_id: int) -> date | None:
    """Return the day on which the last card expires; None if no card is valid after today."""
    last_card = valid_links().filter(congress=congress_id).order_by("expires_at").last()
    last_day = timezone.localdate(last_card.expires_at) if last_card else None
    return last_day if last_day and last_day > timezone.localdate() else None


@require_POST
@only_who_may(transitions.SET_HALL_CERTIFICATE)
def set_hall_certificate(request: MemberRequest) -> HttpResponse:
    by, active = request.membership, request.POST.get("active") == "yes"
    phones.set_hall_certificate(congress=by.congress, active=active, by=by)
    scheme = "https" if active else "http"
    messages.success(request, _("The address for phones now begins with %(scheme)s.") % {"scheme": scheme})
    return _back(request)


@require_POST
@only_who_may(transitions.OPEN_TO_PHONES)
def allow_in_firewall(request: MemberRequest) -> HttpResponse:
    """Windows asks for consent on this computer's screen, and the answer waits for it."""
    if not (phone_access.has_phone_access() and firewall.can_set_rule()):
        raise Http404
    if firewall.set_rule(phone_access.voters_port(request)):
        messages.success(request, _("Windows was asked to let phones in. Try again with a phone."))
    else:
        messages.error(request, _("The firewall was not changed. An administrator of Windows must agree."))
    return _back(request)


def _back(request: MemberRequest) -> HttpResponse:
    wanted = request.POST.get("next") or request.GET.get("next") or reverse("open_to_phones")
    return HttpResponseRedirect(safe_path(request, wanted))
