"""Views of results: the sheet of a meeting, one deputy's result, telling, acknowledging, objecting."""

from collections.abc import Callable
from functools import partial
from math import ceil
from typing import Any

from django.http import HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect
from django.utils import timezone
from django.views.decorators.http import require_POST, require_safe

from evaluation.base.core.recording import recordings_of
from evaluation.base.core.tables import render_list, table_as_excel, wants_excel
from evaluation.base.core.transitions import allowed
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.announcement import A_TABLE
from evaluation.cycle.meeting.queries import poll_of, rules_of
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.meeting.transitions import AtMeeting
from evaluation.cycle.meeting.views.common import Page
from evaluation.cycle.meeting.views.common import meeting_of as meeting_for
from evaluation.cycle.meeting.views.sheet import SHEET, pressed_there
from evaluation.cycle.result import actions
from evaluation.cycle.result.grading.poor_results import missed_pass_mark
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.presenters.result import Row, base_of, chart_of, rule_of, totals_of
from evaluation.cycle.result.presenters.tally import note_for
from evaluation.cycle.result.queries import IN_PUBLIC, seen_at, visible_to
from evaluation.cycle.result.tables import ResultSheetTable, ResultsTable, sheet_table
from evaluation.cycle.result.tally.announcement_form import AnnouncementForm
from evaluation.cycle.result.tally.transitions import (
    CORRECT_TALLY,
    FILE_SIGNED_TALLY,
    awaiting_tally,
    with_readable_sheet,
)
from evaluation.cycle.result.transitions import ANNOUNCE, KEEP_PRIVATE
from evaluation.cycle.result.views.tally import to_results
from voting.models import Poll
from voting.states import State


@require_safe
def list_results(request: MemberRequest) -> HttpResponse:
    found = visible_to(request.membership).order_by(
        "-assessment__plan__year", "assessment__plan__congress", "assessment__plan", "assessment__order", "pk"
    )
    return render_list(request, ResultsTable(found), "result/list_results.html")


def _facts(request: MemberRequest, meeting: Meeting) -> dict[str, object]:
    found = list(seen_at(request.membership, meeting))
    poll, tally = poll_of(meeting), tally_of(meeting)
    rows, rules = list(map(Row, found)), rules_of(meeting)
    waits = tally.notified_on is None and rules.announce == IN_PUBLIC if tally else _is_certified(poll)
    return {
        **(_tally_facts(request.membership, meeting, found) if tally else {}),
        "meeting": meeting,
        "count": tally.pk if tally else meeting.poll_code,
        "rows": rows,
        "warnings": [(row.name, missed_pass_mark(row.result, rules) + row.result.warnings) for row in rows],
        "table": sheet_table(meeting, found),
        "chart": chart_of(found),
        "first": found[0] if found else None,
        "base": base_of(found) if found else "",
        "rule": rule_of(found[0]) if found else "",
        "totals": totals_of(found[0]) if found else [],
        "leads": waits and allowed(request.membership, ANNOUNCE, meeting),
        "announcement": AnnouncementForm(meeting=meeting) if waits else None,
        "on_the_spot": rules.announce == "on_the_spot",
    }


def _is_certified(poll: Poll | None) -> bool:
    return poll is not None and poll.state == State.CERTIFIED


def _tally_facts(member: Membership, meeting: Meeting, seen: list[Result]) -> dict[str, object]:
    whole = with_readable_sheet(member).filter(pk=meeting.pk).exists()
    return {
        "note": note_for(seen, whole=whole),
        "signed_sheets": recordings_of(meeting).filter(action=FILE_SIGNED_TALLY.name) if whole else (),
        "wall_tables": range(ceil(len(seen) / A_TABLE)),
        "may_correct": allowed(member, CORRECT_TALLY, meeting),
        "next_to_record": awaiting_tally(member, meeting.plan).filter(starts_at__lte=timezone.now()).first(),
    }


RESULTS = Page("results", "result/results.html", _facts)


@require_safe
def results(request: MemberRequest, code: str) -> HttpResponse:
    """The result sheet of a meeting, as far as this reader may see it; printable."""
    if wants_excel(request):
        found = list(seen_at(request.membership, meeting_for(request, code)))
        return table_as_excel(request, ResultSheetTable(found))
    if request.membership.role == Role.DEPUTY and (own := _only_own_result(request, code)):
        return redirect("result", own.assessment.code)
    return RESULTS.show(request, code)


def _only_own_result(request: MemberRequest, code: str) -> Result | None:
    """Return the reader's own result, if the meeting shows them no other. Its page says all that this one would."""
    found = list(seen_at(request.membership, meeting_for(request, code))[:2])
    is_own = len(found) == 1 and found[0].assessment.subject.deputy_id == request.membership.deputy_id
    return found[0] if is_own else None


@require_POST
def announce_results(request: MemberRequest, code: str) -> HttpResponse:
    return _announce_or_keep_private(request, code, ANNOUNCE, actions.announce_results)


@require_POST
def keep_results_private(request: MemberRequest, code: str) -> HttpResponse:
    return _announce_or_keep_private(request, code, KEEP_PRIVATE, actions.keep_results_private)


def _announce_or_keep_private(
    request: MemberRequest, code: str, transition: AtMeeting, do: Callable[..., object]
) -> HttpResponse:
    """The button stands on the run sheet and on the page of the results."""
    page = SHEET if pressed_there(request) else RESULTS
    meeting = meeting_for(request, code, transition)
    form = AnnouncementForm(request.POST, meeting=meeting) if transition is ANNOUNCE and page is RESULTS else None
    typed: dict[str, Any] = {"form": form, "announcement": form} if form and form.fields else {}
    response = page.press(request, code, partial(do, meeting=meeting), **typed)
    is_done = page is RESULTS and isinstance(response, HttpResponseRedirect)
    return to_results(meeting) if is_done and meeting.run_off_seats else response
