"""The views for voters: find the poll, fill in the ballot, review it and cast it.

With JavaScript, the device seals the ballot and signs it with the slip's code, which never leaves the device. Without
JavaScript, a form leads to a review page, the voter types the slip's code there, and the server seals the ballot.
"""

import json
import secrets
import time
from functools import lru_cache
from typing import TYPE_CHECKING

from django.db import DatabaseError
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import reverse
from django.utils import translation
from django.views.decorators.debug import sensitive_variables
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.disk import is_disk_full
from documents.errors import Refusal
from voting.actions.cast_ballot import complete_trackers, id_of, seal_here, store_envelope
from voting.box.sealing import SignedEnvelope
from voting.box.store import find_poll, find_slip
from voting.codes import KEY, new_tracker
from voting.count.marks import is_void_by_scores, mistakes_in
from voting.errors import (
    BadBallot,
    BoxReplaced,
    NoRoomForBallot,
    NoSuchVote,
    SlipClosed,
    SpentSlip,
    TooManyAttempts,
    UnknownSlip,
)
from voting.key_errors import VoteAltered
from voting.models import Poll
from voting.presenters.booth import (
    BallotPage,
    DisplayOptions,
    as_displayed,
    ballot_page,
    checked_ballot_page,
    get_poll,
    phase_of,
)
from voting.presenters.filled import posted_marks, review_rows, with_mistakes
from voting.states import SlipStatus, State
from voting.views import rate_limit
from voting.views.responses import PRIVATE_HEADERS, private_response, render_page, render_text
from voting.views.speaking import speaking_to_voter
from voting.workers import end_with

if TYPE_CHECKING:
    from collections.abc import Mapping

    from voting.count.marks import Mistake

_MAX_CACHED = 3_000  # 500 halls, each in a few phases and text sizes
_cached_pages: dict[tuple[object, ...], bytes] = {}


@require_safe
def vote(request: HttpRequest, code: str) -> HttpResponse:
    """Show the ballot that a slip's QR code opens. The page is cached by phase and display options."""
    display = DisplayOptions.of(request)
    if code != code.upper():  # typed by hand
        return _redirect_to_vote(code.upper(), display)
    row = find_poll(code)
    if row is None or row[0] == State.PREPARED:  # nobody has a slip yet, and the questions can still change
        return _refused(display, NoSuchVote())
    state, frozen, box_key = row
    key = (code, phase_of(state), frozen, box_key, display)
    if key in _cached_pages:
        return private_response(_cached_pages[key])
    with speaking_to_voter(display, code):
        try:
            ballot = as_displayed(checked_ballot_page(get_poll(code)), display)
        except VoteAltered as refusal:
            return _refused(display, refusal)
        body = render_text("voting/vote.html", display, {"form": ballot}).encode()
    if len(_cached_pages) >= _MAX_CACHED:
        _cached_pages.clear()
    _cached_pages[key] = body
    return private_response(body)


@require_safe
def vote_phase(_request: HttpRequest, code: str) -> HttpResponse:
    """Return the poll's phase as one word. Only a page that is waiting for the poll to open requests it."""
    phase = _phase_at(code, int(time.monotonic()))
    return private_response(phase, status=200 if phase else NoSuchVote.status, content_type="text/plain")


@lru_cache(maxsize=1_000)
def _phase_at(code: str, _second: int) -> str:
    """Return the poll's phase. `_second` is part of the cache key, so a process queries at most once a second."""
    row = find_poll(code)
    return phase_of(row[0]) if row else ""


@require_safe
def find_vote(request: HttpRequest) -> HttpResponse:
    """Redirect a voter who typed the short address to the open poll, if there is exactly one."""
    display = DisplayOptions.of(request)
    codes = list(Poll.objects.filter(state__in=(State.OPEN, State.TRIAL)).values_list("code", flat=True)[:2])
    if len(codes) == 1:
        return _redirect_to_vote(codes[0], display)
    with translation.override(display.language):
        return render_page("voting/find_vote.html", display, {"several": bool(codes)})


@require_safe
def phone_reached(request: HttpRequest) -> HttpResponse:
    """Show the test page, which proves that a phone can reach this server."""
    display = DisplayOptions.of(request)
    with translation.override(display.language):
        return render_page("voting/phone_reached.html", display, {})


@sensitive_variables()
@require_http_methods(["GET", "HEAD", "POST"])
def review(request: HttpRequest, code: str) -> HttpResponse:
    """Show a voter without JavaScript their choices, and a field for the slip's code."""
    display = DisplayOptions.of(request)
    if request.method != "POST":
        return _redirect_to_vote(code, display)
    with speaking_to_voter(display, code):
        try:
            ballot = as_displayed(ballot_page(get_poll(code)), display)
        except NoSuchVote as refusal:
            return _refused(display, refusal)
        end_with(code)
        marks = posted_marks(ballot, request.POST.dict())
        if not display.copy and (mistakes := mistakes_in(ballot.spec, marks)):
            return _form_again(request, code, display, mistakes)
        trackers = [new_tracker() for _ in ballot.line_titles]
        return _review_page(display, ballot, marks, trackers, _remarks(request, ballot), secrets.token_hex(KEY))


@sensitive_variables()
def _form_again(request: HttpRequest, code: str, display: DisplayOptions, mistakes: list[Mistake]) -> HttpResponse:
    """Show the ballot again with its mistakes marked. It is never cached, because it holds one voter's marks."""
    try:
        ballot = with_mistakes(checked_ballot_page(get_poll(code)), request.POST.dict(), mistakes)
    except VoteAltered as refusal:
        return _refused(display, refusal)
    return render_page("voting/vote.html", display, {"form": ballot}, status=BadBallot.status)


@sensitive_variables()
@require_POST
def cast(request: HttpRequest, code: str) -> HttpResponse:
    """Store one ballot. The script sends and receives JSON, the review page sends a form."""
    if request.content_type == "application/json":
        return _cast_by_script(request, code)
    display = DisplayOptions.of(request)
    with speaking_to_voter(display, code):
        return _cast_by_form(request, code, display)


def _cast_by_script(request: HttpRequest, code: str) -> HttpResponse:
    try:
        parts = _store(request, code, _parse_envelope(request))
    except Refusal as refusal:
        with translation.override(DisplayOptions.of(request).language):
            answer: dict[str, object] = {"code": refusal.code, "sentences": refusal.sentences()}
        if isinstance(refusal, BoxReplaced):  # the script seals the ballot again with the new key
            answer["key"] = refusal.facts["key"]
        return private_response(json.dumps(answer), status=refusal.status, content_type="application/json")
    return private_response(json.dumps({"counted": True, "parts": parts}), content_type="application/json")


@sensitive_variables()
def _cast_by_form(request: HttpRequest, code: str, display: DisplayOptions) -> HttpResponse:
    marks, trackers = request.POST.get("marks", ""), request.POST.get("trackers", "").split(",")
    slip, once = request.POST.get("slip", ""), request.POST.get("once", "")
    remarks: dict[int, str] = {}
    try:
        ballot = as_displayed(ballot_page(get_poll(code)), display)
        end_with(code)
        remarks = _remarks(request, ballot)
        envelope = seal_here(
            code=code,
            secret=slip,
            marks=marks,
            trackers=trackers,
            remarks=remarks,
            once=once.encode(),
            paper=display.copy,
        )
        parts = _store(request, code, envelope)
    except (NoSuchVote, VoteAltered) as refusal:
        return _refused(display, refusal)
    except BadBallot as refusal:
        return render_page("voting/refused.html", display, {"refusal": refusal, "code": code}, status=refusal.status)
    except Refusal as refusal:
        return _review_page(display, ballot, marks, trackers, remarks, once, refusal, slip)
    pairs = list(zip(ballot.line_titles, complete_trackers(trackers, parts), strict=False))
    return render_page("voting/counted.html", display, {"form": ballot, "pairs": pairs})


def _store(request: HttpRequest, code: str, envelope: SignedEnvelope) -> list[str]:
    """Store the envelope, subject to the rate limit.

    Raises TooManyAttempts, NoRoomForBallot, and the refusals of `store_envelope`.
    """
    address = request.META.get("REMOTE_ADDR", "")
    if rate_limit.is_blocked(address):  # a whole hall may share this address, so unused slips are accepted
        slip = find_slip(envelope.slip, id_of(envelope))
        if slip and slip.status is SlipStatus.UNUSED:
            raise SlipClosed
        if slip is None or slip.status not in {SlipStatus.USABLE, SlipStatus.SPENT}:
            raise TooManyAttempts
        if slip.status is SlipStatus.SPENT and not slip.has_envelope:
            raise SpentSlip
    try:
        return store_envelope(code=code, envelope=envelope)
    except Refusal:
        rate_limit.record_refusal(address)
        raise
    except (DatabaseError, OSError) as error:
        if not is_disk_full(error):
            raise
        raise NoRoomForBallot from error


def _parse_envelope(request: HttpRequest) -> SignedEnvelope:
    """Return the envelope in the request's JSON body. Raises BadBallot."""
    try:
        return SignedEnvelope.from_message(json.loads(request.body))
    except ValueError, KeyError, TypeError, RecursionError:
        raise BadBallot from None


def _remarks(request: HttpRequest, ballot: BallotPage) -> dict[int, str]:
    """Return the posted remarks, keyed by the index of their subject."""
    if not ballot.remark_chars:
        return {}
    # A browser sends each line break as two characters, but counts it as one for maxlength.
    texts = [request.POST.get(question.remark, "").replace("\r\n", "\n") for question in ballot.questions]
    return {index: text for index, text in enumerate(texts) if text.strip()}


@sensitive_variables()
def _review_page(
    display: DisplayOptions,
    ballot: BallotPage,
    marks: str,
    trackers: list[str],
    remarks: Mapping[int, str],
    once: str,
    refusal: Refusal | None = None,
    typed: str = "",
) -> HttpResponse:
    rows = review_rows(ballot, marks, remarks)
    facts = {
        "form": ballot,
        "rows": rows,
        "blanks": sum(row.blank for row in rows),
        "is_void": is_void_by_scores(ballot.spec, marks),
        "marks": marks,
        "trackers": ",".join(trackers),
        "once": once,
        "spent": isinstance(refusal, SpentSlip),  # the form is not shown again
        # Only an unknown code is shown again, for correction. A real slip's code never appears on a page.
        "typed": typed if isinstance(refusal, UnknownSlip) else "",
        "refusal": refusal,
    }
    return render_page("voting/review.html", display, facts, status=refusal.status if refusal else 200)


def _redirect_to_vote(code: str, display: DisplayOptions) -> HttpResponse:
    return HttpResponseRedirect(reverse("vote", args=[code]) + display.query(), headers=PRIVATE_HEADERS)


def _refused(display: DisplayOptions, refusal: Refusal) -> HttpResponse:
    with translation.override(display.language):
        return render_page("voting/refused.html", display, {"refusal": refusal}, status=refusal.status)
