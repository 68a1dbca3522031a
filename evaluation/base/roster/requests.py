"""Request helpers, and the request type that carries the user's role."""

from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from django.conf import settings
from django.http import HttpRequest
from django.utils.http import url_has_allowed_host_and_scheme

from evaluation.base.core.installation import phone_access
from evaluation.base.core.installation.addresses import THIS_COMPUTER, own_addresses
from evaluation.base.roster.models import Congress, Membership, User

if TYPE_CHECKING:
    from django_htmx.middleware import HtmxDetails

ONLY_HERE = {"127.0.0.1", "localhost"}  # on a phone these resolve to the phone itself
DRAFT = "draft"
"""The field by which a form says that the browser keeps a draft of it: its id, a blank, and the address of its page."""


def opened_here_only(request: HttpRequest) -> bool:
    """Whether the site was opened under an address that only this computer knows."""
    return request.get_host().split(":")[0] in ONLY_HERE


def printed_address(request: HttpRequest, path: str) -> str:
    """An absolute URL for other devices: 127.0.0.1 is replaced with this computer's network address."""
    if settings.VOTERS_PORT:  # whoever prints has come by card, but whoever scans must meet no warning
        return phone_access.origin_at(settings.PHONE_ACCESS_ADDRESS, settings.VOTERS_PORT) + path
    address = request.build_absolute_uri(path)
    if not opened_here_only(request):
        return address
    local = urlsplit(address)
    if phone_access.has_phone_access() and (host := phone_access.open_address()):
        return phone_access.origin_at(host, local.port or request.get_port()) + path
    if settings.LISTENS_ON and settings.LISTENS_ON not in THIS_COMPUTER and (own := own_addresses()):
        return address.replace(str(local.hostname), own[0], 1)
    return address


def phones_reach(request: HttpRequest) -> bool:
    """Whether a telephone that reads a printed code finds the site."""
    return urlsplit(printed_address(request, "/")).hostname not in ONLY_HERE


def safe_path(request: HttpRequest, wanted: str) -> str:
    """`wanted` if it is a URL on this site, else the home page."""
    own = url_has_allowed_host_and_scheme(wanted, {request.get_host()}, require_https=request.is_secure())
    return wanted if own else "/"


def page_before(request: HttpRequest) -> str:
    return safe_path(request, request.headers.get("Referer", "/"))


def name_office(request: HttpRequest, congress: Congress) -> None:
    """Set the congress whose name and phone number appear on a public page and its error pages."""
    request.congress = congress  # type: ignore[attr-defined]


class MemberRequest(HttpRequest):
    """The request of a signed-in person: a type for views, never made.

    `membership` is the role in which the person acts now, `memberships` all that have not ended. Views that
    anybody may open (`login_not_required`) get None and an empty list there, and take a plain HttpRequest.
    """

    user: User
    membership: Membership
    memberships: list[Membership]
    htmx: HtmxDetails
