"""Counting paper ballots in the hall: they are typed, and the page ends in what is signed and read out."""

from functools import partial

from django.http import HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from documents.speaking import in_chinese
from evaluation.base.core.transitions import allowed
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting.models import Meeting, RecordedTally
from evaluation.cycle.meeting.papers.script import words_after_count
from evaluation.cycle.meeting.precedent import propose_again
from evaluation.cycle.meeting.queries import agenda_of, rules_of
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.meeting.views.common import meeting_of
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.result.queries import IN_PUBLIC, seen_at
from evaluation.cycle.result.tally import actions as tally_actions
from evaluation.cycle.result.tally.announcement_form import AnnouncementForm
from evaluation.cycle.result.tally.hall_form import HallCountForm
from evaluation.cycle.result.tally.live_check import check_so_far
from evaluation.cycle.result.tally.transitions import CORRECT_TALLY, RECORD_TALLY
from evaluation.cycle.result.transitions import ANNOUNCE
from evaluation.cycle.result.views.tally import CHECK_ONLY, as_prepared, to_results, voters_among_rated


@sensitive_post_parameters()
@require_http_methods(["GET", "POST"])
def count_ballots(request: MemberRequest, code: str) -> HttpResponse:
    """`?CODE-row=` and `?CODE-voter=` say of a deputy what the tally page asks in that row."""
    meeting = meeting_of(request, code)
    if request.method == "GET" and (tally := tally_of(meeting)):
        CORRECT_TALLY.permit(request.membership, meeting)
        return _counted(request, meeting, tally)
    check_form(request, RECORD_TALLY, meeting)
    if request.method == "GET":
        tally_actions.check_recordable(meeting)
    deputies = _on_ballot(request, meeting)
    if not deputies or rules_of(meeting).ballot.is_scored:
        return redirect("record_tally", code)
    chosen = {name: value for name, value in request.GET.items() if name.endswith(("-row", "-voter"))}
    form = HallCountForm(
        posted(request),
        initial=as_prepared(meeting) | chosen,
        plan=meeting.plan,
        deputies=deputies,
        expected={about.pk for about in deputies},
        voters=voters_among_rated(meeting),
        meeting=meeting,
    )
    if CHECK_ONLY in request.POST:
        return JsonResponse(check_so_far(form))
    propose_again(form, meeting.plan, deputies, only_officers=True)
    record, facts = partial(tally_actions.record_tally, meeting=meeting), {"meeting": meeting}
    then = redirect("count_ballots", code)
    return answer(request, record, form, template="result/count.html", facts=facts, then=then, edits=False)


def _on_ballot(request: MemberRequest, meeting: Meeting) -> list[Assessment]:
    """In the order that the page showed: an agenda that was changed meanwhile must not give a mark to another name."""
    shown = [name.removesuffix("-row") for name in request.POST if name.endswith("-row")]
    known = {about.code: about for about in tally_actions.may_be_rated(meeting).select_related("mandate__deputy")}
    codes = dict.fromkeys([*shown, *(item.assessment.code for item in agenda_of(meeting))])
    return [known[code] for code in codes if code in known]


def _counted(request: MemberRequest, meeting: Meeting, tally: RecordedTally) -> HttpResponse:
    """With nothing to read out, such as while another hall still counts, the meeting's page says what follows."""
    results = [] if meeting.adds_to_id else list(seen_at(request.membership, meeting))
    if not (results or meeting.run_off_seats):
        return to_results(meeting)
    with in_chinese():
        words = words_after_count(meeting)
    is_told = all(result.notified_at for result in results) if results else tally.notified_on
    is_due = rules_of(meeting).announce == IN_PUBLIC and not is_told
    facts = {"meeting": meeting, "words": words, "announces": is_due and allowed(request.membership, ANNOUNCE, meeting)}
    return render(request, "result/counted.html", facts | {"announcement": AnnouncementForm(meeting=meeting)})
