"""The button that lets telephones in the same network open the site."""

from django.http import HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_POST

from evaluation.core.views import only_who_may
from evaluation.roster import actions, transitions
from evaluation.roster.requests import MemberRequest, safe_path


@require_POST
@only_who_may(transitions.OPEN_TO_PHONES)
def open_to_phones(request: MemberRequest) -> HttpResponse:
    """The server restarts on different addresses; an interim page waits for it."""
    by = request.membership
    actions.open_to_phones(congress=by.congress, opened=request.POST.get("opened") == "yes", by=by)
    return render(request, "roster/site_restarts.html", {"back": safe_path(request, request.POST.get("next", ""))})
