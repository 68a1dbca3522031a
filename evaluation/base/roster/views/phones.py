"""The button that lets telephones in the same network open the site."""

from urllib.parse import urlsplit

from django.http import HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_POST

from evaluation.base.core.installation.addresses import THIS_COMPUTER
from evaluation.base.core.views import only_who_may
from evaluation.base.roster import transitions
from evaluation.base.roster.actions import congress
from evaluation.base.roster.requests import MemberRequest, safe_path


@require_POST
@only_who_may(transitions.OPEN_TO_PHONES)
def open_to_phones(request: MemberRequest) -> HttpResponse:
    """The server restarts on different addresses; an interim page waits for it."""
    by, opened = request.membership, request.POST.get("opened") == "yes"
    congress.open_to_phones(congress=by.congress, opened=opened, by=by)
    back = safe_path(request, request.POST.get("next", ""))
    is_cut_off = not opened and urlsplit(request.build_absolute_uri()).hostname not in THIS_COMPUTER
    local = f"{request.scheme}://127.0.0.1:{request.get_port()}" * is_cut_off
    return render(request, "roster/site_restarts.html", {"back": back, "local": local})
