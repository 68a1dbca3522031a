"""Suggestion documents as Word or PDF (`?as=pdf`)."""

import re
from dataclasses import replace

from django.db.models import QuerySet
from django.http import Http404, HttpResponse
from django.views.decorators.http import require_safe

from documents.downloads import download
from documents.facts import SuggestionReminder
from documents.facts.suggestions import AboutSuggestion
from evaluation.base.core.lists.natural_order import Natural
from evaluation.base.core.papers import send_office_paper
from evaluation.base.roster.models import Deputy, Membership
from evaluation.base.roster.queries.visible import deputies_visible_to
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.papers.suggestions import (
    PAPERS,
    hand_over_files,
    hand_over_list,
    reminder_key,
    suggestion_reply,
)
from evaluation.work.suggestion.queries import visible_to
from evaluation.work.suggestion.states import State
from evaluation.work.suggestion.transitions import HAND_OVER
from evaluation.work.suggestion.views.cases import suggestion_of


@require_safe
def suggestion_paper(request: MemberRequest, code: str, name: str) -> HttpResponse:
    """One of `papers.PAPERS`; 404 while there is nothing to print."""
    found = suggestion_of(request.membership, code)
    if name == "reminder":
        HAND_OVER.permit(request.membership, found)  # it is signed by the office
    if found.merged_into and name != "sheet":  # these print the other suggestion's reply
        suggestion_of(request.membership, found.merged_into.code)
    reference, turn = found.code, request.GET.get("turn", "")
    paper = PAPERS[name](found) if name in PAPERS else None
    if name == "reply" and re.fullmatch(r"[1-9][0-9]{0,3}", turn):  # an earlier one; a final version is of the latest
        reference, paper = f"{found.code}-{turn}", suggestion_reply(found, int(turn))
    if paper is None:
        raise Http404
    if isinstance(paper, AboutSuggestion):
        phones = _phones_for(request.membership, found)
        signers = (signer if signer.phone in phones else replace(signer, phone="") for signer in paper.signers)
        paper = replace(paper, signers=tuple(signers))
    key = reminder_key(found, paper.due_on) if isinstance(paper, SuggestionReminder) else ""
    return send_office_paper(request, found.congress, paper, reference, key=key)


def _phones_for(by: Membership, suggestion: Suggestion) -> set[str]:
    """The signers' numbers that the roster shows to `by`. A handling unit gets all, because it has to call them."""
    deputies = Deputy.objects.all() if by.role == Role.DEPARTMENT else deputies_visible_to(by)
    return set(deputies.filter(pk__in=suggestion.signers.values("mandate__deputy")).values_list("phone", flat=True))


@require_safe
def print_hand_over_list(request: MemberRequest) -> HttpResponse:
    """Download the list of assigned suggestions that units have yet to sign for."""
    by = request.membership
    waiting = _handed_over(by)
    days = {suggestion.clock_from for suggestion in waiting}
    day = f"{days.pop():%Y%m%d}" if len(days) == 1 and all(days) else ""  # a final version is that of one day
    return send_office_paper(request, by.congress, hand_over_list(by.congress, waiting), day)


@require_safe
def hand_over_package(request: MemberRequest) -> HttpResponse:
    """Download a zip for the assignment meeting, with each unit's list and suggestions."""
    by = request.membership
    files = hand_over_files(by.congress, _handed_over(by))
    return download(files, "代表建议交办材料.zip", "application/zip")


def _handed_over(by: Membership) -> QuerySet[Suggestion]:
    """Raises NotAllowed for everybody but the office."""
    HAND_OVER.permit_role(by)
    waiting = visible_to(by).filter(state=State.HANDED_OVER).order_by(Natural("series"), "number")
    return waiting.prefetch_related("signers__mandate__deputy", "handlings__department")
