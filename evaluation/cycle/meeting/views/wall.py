"""Views of the wall: the projector's page and the speaker's own clock. They need no sign-in, only the code.

They show what the hall sees anyway. The address holds 49 random bits.
"""

from functools import lru_cache
from time import time

from django.contrib.auth.decorators import login_not_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.translation import get_language
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from documents.speaking import speak_of
from evaluation.base.core.drawings import qr
from evaluation.base.roster.requests import name_office
from evaluation.cycle.meeting.live import timed, version_of, version_shown
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.wall import heading_of, scene_of
from evaluation.cycle.meeting.run_sheet.run_offs import run_off_under_way
from evaluation.cycle.plan.papers.facts import vocabulary_of

JOINED = "_"


@login_not_required
@never_cache
@require_safe
def wall(request: HttpRequest, code: str) -> HttpResponse:
    """The whole page; `?dark` for a dark hall."""
    facts = {**_scene(_meeting(code), _asked(request)), "dark": "dark" in request.GET}
    return timed(render(request, "meeting/wall.html", facts))


@login_not_required
@never_cache
@require_safe
def wall_now(request: HttpRequest, code: str) -> HttpResponse:
    """The new scene. Asked for every second; `live.NothingNew` answers as long as nothing has changed.

    Then all walls ask at once, and the first one's answer serves the others.
    """
    version, shown = version_of(code), request.GET.get("version", "")
    if JOINED in shown:  # a run-off stands on the wall, and `NothingNew` knows only the meeting's own version
        version = JOINED.join((version, run_off := shown.split(JOINED)[1], version_of(run_off)))
        if version == shown:
            return timed(HttpResponse(status=204))
    template = "meeting/parts/speaker.html" if "speaker" in request.GET else "meeting/parts/scene.html"
    return timed(HttpResponse(_written(template, code, _asked(request), version, get_language(), int(time()))))


@lru_cache(maxsize=64)
def _written(template: str, code: str, asked: tuple[int, bool], _version: str, _language: str, _second: int) -> str:
    return render_to_string(template, _scene(_meeting(code), asked))


@login_not_required
@never_cache
@require_safe
def speaker_clock(request: HttpRequest, code: str) -> HttpResponse:
    """The clock on the speaker's own telephone."""
    meeting = _meeting(code)
    name_office(request, meeting.plan.congress)
    return timed(render(request, "meeting/speaker_clock.html", _scene(meeting)))


def _meeting(code: str) -> Meeting:
    meeting = get_object_or_404(Meeting.with_practice.select_related("plan__congress"), code=code)
    speak_of(vocabulary_of(meeting.plan))
    return meeting


def _asked(request: HttpRequest) -> tuple[int, bool]:
    """`?table=` of a recorded tally, which has no run sheet to turn pages; with it, whether somebody is signed in."""
    typed = request.GET.get("table", "")[:2]
    return (int(typed), request.user.is_authenticated) if typed.isdecimal() else (0, False)


def _scene(meeting: Meeting, asked: tuple[int, bool] = (0, False)) -> dict[str, object]:
    version = version_shown(meeting)  # first: a ballot that comes in between is shown, and asked for once more
    if run_off := run_off_under_way(meeting):
        return _scene(run_off) | {
            "meeting": meeting,
            "version": JOINED.join((version, run_off.code, version_shown(run_off))),
        }
    table, signed_in = asked
    scene = scene_of(meeting, table, signed_in=signed_in)
    address = (
        scene.vote_address and meeting.poll_code and scene.vote_address + reverse("vote", args=[meeting.poll_code])
    )
    return {
        "meeting": meeting,
        "heading": heading_of(meeting),
        "scene": scene,
        "table": str(table) if table or signed_in else "",
        "version": version,
        "vote_code": qr(address) if address else "",
        "vote_address": address,
    }
