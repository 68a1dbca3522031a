"""The list of a meeting: who is on it, who votes, and which lines are one person."""

from collections import Counter
from functools import partial

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.template import Context
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import posted
from evaluation.base.core.tables import render_list, wants_excel
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting.actions import attendees as attendees_actions
from evaluation.cycle.meeting.forms.meeting import GuestForm
from evaluation.cycle.meeting.models import Attendee, Meeting
from evaluation.cycle.meeting.presenters.people import lines_of, missing_words, people_words
from evaluation.cycle.meeting.queries import attendance_of, rules_of, slips_printed, unresolved_namesakes
from evaluation.cycle.meeting.states import NOT_OVER
from evaluation.cycle.meeting.tables import PeopleTable
from evaluation.cycle.meeting.transitions import (
    DROP_ATTENDEE,
    FILL_ATTENDEES,
    INVITE_ATTENDEES,
    RESOLVE_NAMESAKES,
    SET_ENTITLED,
)
from evaluation.cycle.meeting.views.common import Page, meeting_of, person_of


def _facts(request: MemberRequest, meeting: Meeting) -> dict[str, object]:
    lines = lines_of(meeting)
    voting = PeopleTable([line for line in lines if line.person.votes])
    others = PeopleTable([line for line in lines if not line.person.votes])
    offered = {
        "meeting": meeting,
        "printed": slips_printed(meeting),
        "over": meeting.state not in NOT_OVER,
    }
    for table in (voting, others):
        table.request, table.context, table.has_excel = request, Context(offered), False
    return offered | {
        "guest_form": GuestForm(rules=rules_of(meeting)),
        "people_words": people_words(attendance_of(meeting)),
        "voting": voting,
        "others": others,
        "missing": missing_words(meeting),
        "namesakes": unresolved_namesakes(meeting),
        "told_apart": [] if offered["over"] else _told_apart([line.person for line in lines]),
    }


def _told_apart(people: list[Attendee]) -> list[tuple[Attendee, Attendee]]:
    names = Counter(person.plain_name for person in people)
    alike = (person for person in people if names[person.plain_name] > 1)
    return [(person, other) for person in alike for other in person.others.filter(pk__gt=person.pk)]


PEOPLE = Page("attendees", "meeting/attendees.html", _facts)


@require_http_methods(["GET", "POST"])
def attendees(request: MemberRequest, code: str) -> HttpResponse:
    """The list: whom the plan names, and people by hand."""
    meeting, form = meeting_of(request, code, INVITE_ATTENDEES), GuestForm(posted(request))
    if wants_excel(request):
        table = PeopleTable(lines_of(meeting))
        table.title = meeting.title + _("Attendance")
        return render_list(request, table, PEOPLE.template)

    def invite(by: Membership, **_typed: object) -> None:
        attendees_actions.invite_attendees(meeting=meeting, people=form.invitees(), by=by)

    return PEOPLE.press(request, code, invite, form, guest_form=form)


@require_POST
def fill_attendees(request: MemberRequest, code: str) -> HttpResponse:
    def report(added: list[Attendee]) -> HttpResponse:
        text = ngettext(
            "%(count)s person was added to the list.", "%(count)s people were added to the list.", len(added)
        )
        messages.success(request, text % {"count": len(added)})
        return redirect("attendees", code)

    meeting = meeting_of(request, code, FILL_ATTENDEES)
    return PEOPLE.press(request, code, partial(attendees_actions.fill_attendees, meeting=meeting), then=report)


@require_POST
def drop_attendee(request: MemberRequest, code: str, person: str) -> HttpResponse:
    attendee = get_object_or_404(meeting_of(request, code, DROP_ATTENDEE).attendees, code=person)
    return PEOPLE.press(request, code, partial(attendees_actions.drop_attendee, attendee=attendee))


@require_POST
def set_entitled(request: MemberRequest, code: str, person: str) -> HttpResponse:
    """One click: somebody votes, or attends without a vote."""
    attendee = get_object_or_404(meeting_of(request, code, SET_ENTITLED).attendees, code=person)
    return PEOPLE.press(
        request, code, partial(attendees_actions.set_entitled, attendee=attendee, votes="votes" in request.POST)
    )


@require_POST
def resolve_namesakes(request: MemberRequest, code: str) -> HttpResponse:
    """The answer to whether two lines of one name are one person."""
    meeting = meeting_of(request, code, RESOLVE_NAMESAKES)
    one, other = (person_of(request, meeting, name) for name in ("one", "other"))
    same = "same" in request.POST
    return PEOPLE.press(
        request, code, partial(attendees_actions.resolve_namesakes, attendee=one, other=other, same=same)
    )
