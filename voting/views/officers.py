"""The page of the officers of a vote, with a form for new PINs."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.contrib import messages
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters, sensitive_variables
from django.views.decorators.http import require_http_methods

from documents.errors import Refusal
from documents.forms import posted
from voting.actions.enrol_officer import renew_pin
from voting.forms import NewPinForm
from voting.queries.figures import new_pins
from voting.transitions import MAX_WRONG_PINS
from voting.views.common import get_poll_for_organiser

if TYPE_CHECKING:
    from django.http import HttpRequest, HttpResponse


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@sensitive_post_parameters()
@sensitive_variables()
def officers(request: HttpRequest, code: str) -> HttpResponse:
    """The page lists every new PIN that was set, so that none is set secretly."""
    poll, access, by = get_poll_for_organiser(request, code)
    enrolled = list(poll.officers.all())
    form, refusal = NewPinForm(posted(request), officers=enrolled), None
    if form.is_valid():
        try:
            renew_pin(poll=poll, by=by, officer_id=form.cleaned_data["officer"], pin=form.cleaned_data["pin"])
        except Refusal as error:
            refusal = error
        else:
            messages.success(request, _("The new PIN is active and the change is recorded."))
            return redirect("officers", code)
    facts = {
        "poll": poll,
        "access": access,
        "form": form,
        "refusal": refusal,
        "officers": [(officer, not officer.pin_hash or officer.wrong_pins >= MAX_WRONG_PINS) for officer in enrolled],
        "renewals": new_pins(poll),
    }
    status = refusal.status if refusal else 422 if form.is_bound else 200
    return render(request, "voting/officers.html", facts, status=status)
