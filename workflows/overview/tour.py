"""The demonstration's tour: hold a meeting, vote on a phone, see the hall screen, open the documents."""

from functools import partial
from http import HTTPStatus

from django.forms import Form
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import get_language
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.drawings.qr import qr
from evaluation.base.core.views import answer
from evaluation.base.roster.accounts.demo_accounts import may_take_tour
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest, phones_reach, printed_address
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import poll_of
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.single.presenters import single_meetings
from voting.queries.figures import turnout
from voting.states import State
from workflows.overview.tour_meeting import BALLOTS, OFFICERS, TITLE, go_on, open_meeting

SLIP = "tour_slip"  # in the session: the code of the meeting, and the visitor's slip for it


@never_cache
@require_http_methods(["GET", "POST"])
def tour(request: MemberRequest) -> HttpResponse:
    """Only in a made-up office, since it casts made-up ballots."""
    if not may_take_tour(request.membership):
        raise Http404
    toured = single_meetings(request.membership).filter(title=TITLE)
    meeting = toured.filter(state=MeetingState.UNDER_WAY).first()
    if request.htmx and "ballot" in _facts(request, meeting):  # the page asks whether the visitor has voted
        return HttpResponse(status=HTTPStatus.NO_CONTENT)

    def take_step(*, by: Membership) -> None:
        is_stranded = "again" in request.POST and not _slip(request, meeting)
        if is_stranded or ("open" in request.POST and not _is_voting(meeting)):
            if meeting:
                go_on(meeting=meeting, by=by)
            opened, slip = open_meeting(by=by)
            request.session[SLIP] = [opened.code, slip]
        elif "announce" in request.POST and meeting:
            go_on(meeting=meeting, by=by, until=steps.CLOSE)  # the hall screen shows the result until then
        elif "close" in request.POST and meeting:
            go_on(meeting=meeting, by=by)

    then = redirect("single_meeting", meeting.code) if "close" in request.POST and meeting else redirect("tour")
    facts = partial(_facts, request, meeting)
    return answer(request, take_step, Form(posted(request)), template="workflows/tour.html", facts=facts, then=then)


def _is_voting(meeting: Meeting | None) -> bool:
    poll = poll_of(meeting) if meeting else None
    return poll is not None and poll.state != State.ANNOUNCED


def _slip(request: MemberRequest, meeting: Meeting | None) -> str:
    """The visitor's; "" in another browser than the one that began the meeting."""
    code, slip = request.session.get(SLIP, ("", ""))
    return slip if meeting and code == meeting.code else ""


def _facts(request: MemberRequest, meeting: Meeting | None) -> dict[str, object]:
    facts: dict[str, object] = {"meeting": meeting, "others": len(BALLOTS), "voters": len(BALLOTS) + 1}
    poll = poll_of(meeting) if meeting else None
    if meeting is None or poll is None:
        return facts
    facts |= {"is_voting": _is_voting(meeting), "has_result": poll.state == State.ANNOUNCED}
    facts["pins"] = [pin for _role, pin in OFFICERS.values()]
    if poll.state != State.OPEN:
        return facts
    if turnout(poll).cast > len(BALLOTS):
        facts["all_voted"] = True
    elif not (slip := _slip(request, meeting)):
        facts["is_stranded"] = True
    else:
        ballot = f"{reverse('vote', args=[poll.code], query={'lang': get_language()})}#{slip}"
        facts["ballot"] = ballot
        facts["ballot_code"] = qr(printed_address(request, ballot)) if phones_reach(request) else ""
    return facts
