"""Views before the meeting: create it, set its agenda, make it ready, practise it."""

from functools import partial
from random import SystemRandom

from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.facts import KINDS
from documents.forms.answering import posted
from evaluation.base.core.forms.fields import ReasonForm
from evaluation.base.core.tables import render_list
from evaluation.base.core.views import answer
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.actions import attendees, practice, prepare, run_sheet, vote
from evaluation.cycle.meeting.attendees.constituencies import constituencies_of
from evaluation.cycle.meeting.catalogue import FOR_GUESTS_AND_LEADERS, PAPERS_OF_THE_VOTE
from evaluation.cycle.meeting.forms.meeting import AgendaForm, HostWordsForm, MeetingForm
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.chair import rated_chair
from evaluation.cycle.meeting.presenters.changes import changes_of, printed_ballots
from evaluation.cycle.meeting.presenters.checklist import checklist_of, headline
from evaluation.cycle.meeting.presenters.meeting import facts_of
from evaluation.cycle.meeting.queries import (
    agenda_items,
    deputies_without_meeting,
    host_words,
    poll_of,
    rules_of,
    unresolved_namesakes,
    visible_to,
)
from evaluation.cycle.meeting.recorded import gives_way, tally_of
from evaluation.cycle.meeting.states import BEFORE, NOT_OVER, MeetingState
from evaluation.cycle.meeting.tables import MeetingsTable
from evaluation.cycle.meeting.transitions import (
    CALL_VOTE,
    CANCEL,
    CREATE,
    DO_STEP,
    END_PRACTICE,
    FILL_ATTENDEES,
    MAKE_READY,
    REOPEN,
    SET_AGENDA,
    STAFF,
    START_PRACTICE,
    WORD_HOST,
    being_evaluated,
    is_evaluated,
    leader,
    records_held_meetings,
)
from evaluation.cycle.meeting.views.common import Page, meeting_of
from evaluation.cycle.meeting.views.sheet import SHEET, pressed_there
from evaluation.cycle.meeting.wording import WORDING, default_sentence
from evaluation.cycle.plan.papers.registry import meeting_papers
from evaluation.cycle.plan.queries import counting_in, plans_seen_by
from evaluation.cycle.plan.states import PlanState, Process
from voting.models import Poll
from voting.states import BEFORE_OPENING


@require_safe
def meetings(request: MemberRequest) -> HttpResponse:
    """List the meetings. With `?plan=` it is the page of that plan's stage, and lists and begins its meetings only."""
    member, code = request.membership, request.GET.get("plan", "")
    plan = plans_seen_by(member).filter(congress=member.congress_id, code=code).first() if code.isalnum() else None
    listed = visible_to(member).filter(plan__in=counting_in(plan)) if plan else visible_to(member)
    table = MeetingsTable(listed.order_by("-starts_at", "-pk"))
    facts: dict[str, object] = {"may_create": CREATE.role_may(member), "may_record": records_held_meetings(member)}
    facts["plan"] = plan
    facts["in_plan"] = f"?plan={plan.code}" if plan and plan.state == PlanState.RUNNING else ""
    is_of_a_year = plan is not None and plan.is_year and plan.is_about_deputies
    facts["has_sheet"] = is_of_a_year and facts["in_plan"] and member.role == Role.ORGANISER
    facts["may_word"] = WORD_HOST.may(member, member.congress)
    if facts["may_create"]:  # the to-dos of a round lead here, also once its meeting has been created
        own = listed.filter(leader(member), state__in=NOT_OVER, plan__state=PlanState.RUNNING)
        facts["unfinished"] = own.exclude(plan__process=Process.MEETING).order_by("starts_at", "pk").first()
    return render_list(request, table, "meeting/meetings.html", facts)


@require_http_methods(["GET", "POST"])
def create_meeting(request: MemberRequest) -> HttpResponse:
    member = request.membership
    CREATE.permit_role(member)
    plans = CREATE.open_to(member).exclude(process=Process.MEETING)
    if "plan" in request.GET:
        plans = plans.filter(code=request.GET["plan"]) or plans
    return answer(
        request,
        prepare.create_meeting,
        MeetingForm(posted(request), plans=plans, member=member),
        template="meeting/create_meeting.html",
        facts={"plans": plans},
        then=lambda meeting: redirect("set_agenda", meeting.code),
        edits=False,
    )


@require_http_methods(["GET", "POST"])
def word_host(request: MemberRequest) -> HttpResponse:
    """The host's sentences of this office, all on one page; an empty one is the default again."""
    congress = request.membership.congress
    WORD_HOST.permit(request.membership, congress)
    lines = [(kind, str(wording.label), default_sentence(kind)) for kind, wording in WORDING.items()]
    return answer(
        request,
        lambda by, **words: run_sheet.word_host(congress=congress, words=words, by=by),
        HostWordsForm(posted(request), lines=lines, own=host_words(congress.pk)),
        template="meeting/word_host.html",
        message=_("Chair's lines saved. The run sheet now uses them."),
        then=redirect("word_host"),
    )


def _facts(request: MemberRequest, meeting: Meeting) -> dict[str, object]:
    member = request.membership
    leads = MAKE_READY.may(member, meeting)
    prints = leads and meeting.poll_code and meeting.plan.state == PlanState.RUNNING
    stands_back = not leads and member.role in STAFF and is_evaluated(member, meeting)
    checklist = checklist_of(meeting) if leads and meeting.state in BEFORE and not meeting.practice else None
    poll, recorded = poll_of(meeting) if leads else None, tally_of(meeting)
    return {
        "changes": changes_of(meeting) if leads else None,
        "rated_chair": rated_chair(meeting) if leads else "",
        "printed_ballots": printed_ballots(meeting, poll),
        "constituencies": constituencies_of(meeting) if checklist else None,
        "own_only": rules_of(meeting).own_constituency_only,
        "may_withdraw": poll is not None and poll.state in BEFORE_OPENING and meeting.state in NOT_OVER,
        "withdraw_form": ReasonForm(auto_id="withdraw_%s"),
        "recorded": recorded,
        "may_record": leads and not recorded and _may_take_tally(meeting, poll),
        "meeting": meeting,
        "checklist": checklist,
        "headline": headline(meeting, checklist.left) if checklist else "",
        "facts": facts_of(meeting),
        "agenda": agenda_items(meeting),
        "namesakes": unresolved_namesakes(meeting) if leads else [],
        "print_url": reverse("print_slips", args=[meeting.poll_code]) if prints else "",
        "leads": leads,
        "hall_papers": _hall_papers(meeting) if checklist else (),
        "helps": leads or DO_STEP.may(member, meeting),
        "cancel_form": ReasonForm(),
        "own_case": being_evaluated(MAKE_READY, meeting) if stands_back else None,
    }


def _hall_papers(meeting: Meeting) -> list[tuple[str, str]]:
    """Return the name and the key of each paper for guests and leaders that can be made now."""
    offers = meeting_papers.papers(meeting, before=PAPERS_OF_THE_VOTE)
    kinds = (offer.kind for offer in offers if offer.kind in FOR_GUESTS_AND_LEADERS)
    return [(KINDS[kind].name, f"{kind}-{meeting.code}") for kind in kinds]


def _may_take_tally(meeting: Meeting, poll: Poll | None) -> bool:
    """Whether the page offers to record a count by hand; the action has the last word."""
    running = meeting.plan.state == PlanState.RUNNING and meeting.state != MeetingState.CANCELLED
    return running and not meeting.practice and gives_way(poll)


MEETING = Page("meeting", "meeting/meeting.html", _facts)


@require_safe
def meeting(request: MemberRequest, code: str) -> HttpResponse:
    """What is prepared and what is still missing; after the meeting, what came of it."""
    shown, member = meeting_of(request, code), request.membership
    if shown.has_one_page and member.role == Role.ORGANISER and MAKE_READY.may(member, shown):
        return redirect("single_meeting", code)
    return render(request, MEETING.template, _facts(request, shown))


@require_http_methods(["GET", "POST"])
def set_agenda(request: MemberRequest, code: str) -> HttpResponse:
    """The order as typed or moved; or drawn by lot, and shown to whoever watches."""
    meeting, by_lot = meeting_of(request, code, SET_AGENDA), "lot" in request.POST
    deputies = list(deputies_without_meeting(meeting).order_by("order", "pk"))
    form = AgendaForm(posted(request), deputies=deputies, meeting=meeting)

    def save(by: Membership, **_numbers: int) -> None:
        chosen = form.in_order()
        if by_lot:
            chosen = chosen or list(deputies)
            SystemRandom().shuffle(chosen)
        prepare.set_agenda(meeting=meeting, assessments=chosen, by=by)
        if not meeting.attendees.exists() and FILL_ATTENDEES.may(by, meeting):
            attendees.fill_attendees(meeting=meeting, by=by)

    return answer(
        request,
        save,
        form,
        template="meeting/set_agenda.html",
        facts={"meeting": meeting, "deputies": deputies},
        message=_("Order drawn by lot and saved.") if by_lot else _("Agenda saved."),
        then=redirect("set_agenda" if by_lot else "meeting", code),
    )


@require_POST
def make_ready(request: MemberRequest, code: str) -> HttpResponse:
    meeting = meeting_of(request, code, MAKE_READY)
    return MEETING.press(request, code, partial(prepare.make_ready, meeting=meeting))


@require_POST
def reopen_meeting(request: MemberRequest, code: str) -> HttpResponse:
    meeting = meeting_of(request, code, REOPEN)
    return MEETING.press(request, code, partial(prepare.reopen_meeting, meeting=meeting))


@require_POST
def call_vote(request: MemberRequest, code: str) -> HttpResponse:
    meeting = meeting_of(request, code, CALL_VOTE)
    page = SHEET if pressed_there(request) else MEETING
    return page.press(request, code, partial(vote.call_vote, meeting=meeting))


@require_POST
def cancel_meeting(request: MemberRequest, code: str) -> HttpResponse:
    meeting, form = meeting_of(request, code, CANCEL), ReasonForm(request.POST)
    return MEETING.press(request, code, partial(prepare.cancel_meeting, meeting=meeting), form, cancel_form=form)


@require_POST
def start_practice(request: MemberRequest, code: str) -> HttpResponse:
    start = partial(practice.start_practice, meeting=meeting_of(request, code, START_PRACTICE))
    return MEETING.press(request, code, start, then=lambda copy: redirect("run_sheet", copy.code))


@require_POST
def end_practice(request: MemberRequest, code: str) -> HttpResponse:
    end = partial(practice.end_practice, meeting=meeting_of(request, code, END_PRACTICE))
    return MEETING.press(request, code, end, then=lambda original: redirect("meeting", original.code))
