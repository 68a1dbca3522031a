"""Views of the ballot book. The voter's device loads all of it and searches it: no tracker is sent to the server."""

import json

from django.http import Http404, HttpRequest, HttpResponse
from django.utils import translation
from django.views.decorators.http import require_safe

from voting.book import verifier
from voting.errors import NoSuchVote, NotPublished
from voting.line_words import line_title
from voting.models import Poll
from voting.presenters.booth import DisplayOptions, get_poll
from voting.queries import results
from voting.states import SIGNED, State
from voting.views.responses import private_response, render_page
from voting.views.speaking import speaking_to_voter

MAX_LISTED = 1_000  # rows on the page; a longer book is only a file


@require_safe
def ballot_book(request: HttpRequest, code: str) -> HttpResponse:
    """Grades after the announcement; before that only which trackers were counted."""
    display = DisplayOptions.of(request)
    with speaking_to_voter(display, code):
        try:
            poll = get_poll(code)
        except NoSuchVote as refusal:
            return render_page("voting/refused.html", display, {"refusal": refusal}, status=refusal.status)
        is_thin = poll.state == State.ANNOUNCED and results.has_thin_line(poll)
        is_announced = poll.state == State.ANNOUNCED and not is_thin
        facts = {
            "poll": poll,
            "is_announced": is_announced,
            "is_thin": is_thin,
            "is_private": poll.state == State.PRIVATE,
            "counted": poll.state in SIGNED,
            "questions": _questions(poll) if is_announced else [],
        }
        return render_page("voting/book.html", display, facts)


@require_safe
def ballot_book_file(_request: HttpRequest, code: str) -> HttpResponse:
    poll = _announced_poll(code)
    return _download(results.book_bytes(poll), results.book_name(poll))


@require_safe
def totals_file(_request: HttpRequest, code: str) -> HttpResponse:
    poll = _announced_poll(code)
    return _download(results.totals_bytes(poll), results.totals_name(poll))


@require_safe
def verifier_file(_request: HttpRequest) -> HttpResponse:
    """The program that counts a ballot book again. It needs only Python."""
    return _download(verifier(), "verify.py", content_type="text/x-python; charset=utf-8")


@require_safe
def counted_file(_request: HttpRequest, code: str) -> HttpResponse:
    """All trackers, without question or grade."""
    try:
        trackers = results.counted_trackers(get_poll(code))
    except NoSuchVote, NotPublished:
        raise Http404 from None
    return _download(json.dumps(trackers).encode(), f"counted-{code}.json")


def _announced_poll(code: str) -> Poll:
    poll = Poll.objects.filter(code=code, state=State.ANNOUNCED).first()
    if poll is None or results.has_thin_line(poll):
        raise Http404
    return poll


def _download(body: bytes, name: str, content_type: str = "application/json") -> HttpResponse:
    response = private_response(body, content_type=content_type)
    response.headers["Content-Disposition"] = f'attachment; filename="{name}"'
    return response


def _questions(poll: Poll) -> list[dict[str, object]]:
    """The book for devices without JavaScript, if it is short."""
    book = results.published_book(poll)
    if sum(len(question["ballots"]) for question in book["questions"]) > MAX_LISTED:
        return []
    labels = {
        **dict(enumerate(book["scale"])),
        -1: translation.gettext("abstained"),
        -2: translation.gettext("invalid"),
    }
    return [
        {
            "title": line_title(q["title"], q.get("criterion", "")),
            "ballots": [(tracker, labels.get(code, code)) for tracker, code in q["ballots"]],  # a score is itself
        }
        for q in book["questions"]
    ]
