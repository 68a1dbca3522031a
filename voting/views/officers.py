"""The page of the officers of a vote, with a form for new PINs."""

from typing import TYPE_CHECKING

from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters, sensitive_variables
from django.views.decorators.http import require_http_methods

from documents.forms.answering import answer_form, posted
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
    facts = {
        "poll": poll,
        "access": access,
        "officers": [(officer, not officer.pin_hash or officer.wrong_pins >= MAX_WRONG_PINS) for officer in enrolled],
        "renewals": new_pins(poll),
    }
    return answer_form(
        request,
        lambda officer, pin: renew_pin(poll=poll, by=by, officer_id=officer, pin=pin),
        NewPinForm(posted(request), officers=enrolled),
        template="voting/officers.html",
        facts=facts,
        message=_("The new PIN is active and the change is recorded."),
        then=redirect("officers", code),
    )
