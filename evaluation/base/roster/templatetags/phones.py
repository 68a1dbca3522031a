"""What pages say about phones reaching the site.

`{% phones_notice %}` stands above QR codes, and leads to the page that opens phone access for them.
`{% same_network %}` stands beside a printed code, and says so if only phones on the office's network can open it.
`{% card_advice %}` stands on a sign-in card, and says how to pass the browser's warning.
`{% phone_access_state %}` says why and until when it is open.
`{% phone_access_options %}` offers certificate and firewall.
"""

from datetime import date, datetime
from typing import Any

from django import template
from django.conf import settings
from django.utils import timezone

from documents.addresses import is_local_address
from evaluation.base.core.installation import firewall, hall_certificate, phone_access
from evaluation.base.core.installation.ports import https_port
from evaluation.base.roster.requests import MemberRequest, phones_reach, printed_address
from evaluation.base.roster.transitions import OPEN_TO_PHONES, SET_HALL_CERTIFICATE

register = template.Library()


def may_open_phone_access(request: MemberRequest) -> bool:
    return (
        phone_access.has_phone_access()
        and not phone_access.came_by_phone_access(request)
        and OPEN_TO_PHONES.role_may(request.membership)
    )


def _for_forms(context: dict[str, Any]) -> dict[str, Any]:
    request = context["request"]
    return {"request": request, "back": request.get_full_path(), "csrf_token": context.get("csrf_token")}


@register.inclusion_tag("roster/phones_notice.html", takes_context=True)
def phones_notice(context: dict[str, Any], purpose: str, last_day: date | None = None) -> dict[str, Any]:
    """`last_day` is the day until which the codes are needed. It is proposed for the opening, with `purpose`."""
    request = context["request"]
    needed_until = _day_to_come(last_day)
    open_until = max((opening.last_day for opening in phone_access.open_now()), default=None)
    return {
        **_for_forms(context),
        **same_network(context),
        "lost": not phones_reach(request),
        "may_open": may_open_phone_access(request),
        "purpose": phone_access.Purpose(purpose).value,
        "last_day": needed_until.isoformat() if needed_until else "",
        "needed_until": needed_until,
        "open_until": open_until,
        "ends_early": needed_until and open_until and open_until < needed_until,
    }


def _day_to_come(last_day: date | None) -> date | None:
    day = timezone.localdate(last_day) if isinstance(last_day, datetime) else last_day
    return day if day and day >= timezone.localdate() else None


@register.inclusion_tag("roster/same_network.html", takes_context=True)
def same_network(context: dict[str, Any]) -> dict[str, bool]:
    return {"is_local": is_local_address(printed_address(context["request"], "/"))}


@register.inclusion_tag("roster/card_advice.html")
def card_advice() -> dict[str, bool]:
    """Browsers warn of a certificate that this computer has signed itself."""
    return {"browser_warns": phone_access.has_second_port() or hall_certificate.is_usable()}


@register.inclusion_tag("roster/phone_access_state.html", takes_context=True)
def phone_access_state(context: dict[str, Any], *, watches: bool = False) -> dict[str, Any]:
    """`watches`: the page asks again until a phone has connected."""
    if not (may_open_phone_access(context["request"]) and phone_access.openings()):
        return {}
    return {
        **_for_forms(context),
        "openings": phone_access.open_now(),
        "is_elsewhere": not phone_access.open_now(),
        "refused_port": phone_access.refused_port(),
        "was_reached": phone_access.marker(phone_access.REACHED).exists(),
        "watches": watches,
    }


@register.inclusion_tag("roster/phone_access_options.html", takes_context=True)
def phone_access_options(context: dict[str, Any]) -> dict[str, Any]:
    request = context["request"]
    if not may_open_phone_access(request):
        return {}
    return {
        **_for_forms(context),
        "offers_firewall": firewall.can_set_rule(),
        "ports": _ports(request),
        "offers_certificate": SET_HALL_CERTIFICATE.role_may(request.membership) and not settings.TLS,
        "has_certificate": hall_certificate.is_usable(),
    }


def _ports(request: MemberRequest) -> dict[str, int]:
    port = phone_access.voters_port(request)
    return {"voters": port, "cards": https_port(port)} if phone_access.has_second_port() else {}
