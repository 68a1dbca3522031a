"""The page on which the key cards are made. Their letters are in one answer and nowhere else."""

from typing import TYPE_CHECKING

from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_variables
from django.views.decorators.http import require_http_methods

from voting.actions.open_poll import make_key_cards
from voting.codes import grouped
from voting.states import CHART
from voting.views.common import get_poll_for_organiser

if TYPE_CHECKING:
    from django.http import HttpRequest, HttpResponse


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@sensitive_variables()
def key_cards(request: HttpRequest, code: str) -> HttpResponse:
    poll, access, by = get_poll_for_organiser(request, code)
    cards = [grouped(card) for card in make_key_cards(poll=poll, by=by)] if request.method == "POST" else []
    may_make = poll.vote_rules.key_cards and poll.state in CHART["make_key_cards"].within
    facts = {"poll": poll, "access": access, "cards": cards, "may_make": may_make}
    return render(request, "voting/key_cards.html", facts)
