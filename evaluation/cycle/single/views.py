"""The one page that makes a meeting, and the meeting's own page."""

from collections.abc import Mapping, Sequence
from functools import partial

from django.contrib import messages
from django.forms import Form
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.downloads import download
from documents.forms.answering import posted
from documents.pictures.results import results_picture
from documents.speaking import speak_of, speaking_of
from documents.vocabulary import DECISION
from evaluation.base.core.drawings import as_picture
from evaluation.base.core.forms.fields import ReasonForm
from evaluation.base.core.papers import send_word
from evaluation.base.core.views import answer, check_form, only_who_may
from evaluation.base.roster.models import Deputy
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.archive.actions.copies import keep_printed
from evaluation.cycle.archive.comparing.outdated import outdated_among
from evaluation.cycle.archive.filing.use import OF_RECTIFICATION, holder_of
from evaluation.cycle.archive.models import KeptCopy
from evaluation.cycle.archive.views.papers import readable_copies
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.precedent import propose_again
from evaluation.cycle.meeting.presenters.chair import rated_chair
from evaluation.cycle.meeting.presenters.changes import changes_of, printed_ballots
from evaluation.cycle.meeting.queries import poll_of, slips_printed
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.meeting.transitions import SET_AGENDA, being_evaluated, evaluated, meetings
from evaluation.cycle.plan.actions.single_meetings import years_for
from evaluation.cycle.plan.ballots.words import is_decision
from evaluation.cycle.plan.forms.ballot import ELECTIONS
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.relations import office
from evaluation.cycle.plan.states import PlanState, Process, SubjectKind
from evaluation.cycle.plan.transitions import CREATE
from evaluation.cycle.result.papers.results import result_sheet
from evaluation.cycle.single import actions
from evaluation.cycle.single.answers import answers_by_plan, answers_like, answers_of, usual_answers
from evaluation.cycle.single.coming import ComingMeeting, coming_meetings
from evaluation.cycle.single.forms import OutlineForm, projects_title
from evaluation.cycle.single.outline import outline_of, without_former_deputies
from evaluation.cycle.single.pack import pack_with_drafts
from evaluation.cycle.single.plan_forms import ALONE, UnderPlanForm, year_field
from evaluation.cycle.single.presenters import MeetingPage, single_meetings

FORM, PAGE = "single/outline.html", "single/meeting.html"
OF_PROJECTS = {"subjects": SubjectKind.MATTER, "ballot_kind": "choose", "year": ALONE}
FRESH = "pack_to_download"  # in the session: the meeting whose page starts the download, once


def _meeting(request: MemberRequest, code: str) -> Meeting:
    """An organiser who is evaluated at it is told who can run it."""
    by = request.membership
    if meeting := single_meetings(by).filter(code=code).first():
        return meeting
    own = meetings().filter(office(by), evaluated(by))
    raise being_evaluated(SET_AGENDA, get_object_or_404(own, code=code))


def _has_roster(request: MemberRequest) -> bool:
    return Deputy.objects.filter(congress=request.membership.congress_id).exists()


@require_http_methods(["GET", "POST"])
@only_who_may(CREATE)
def hold_meeting(request: MemberRequest) -> HttpResponse:
    """`?like=`: filled in as that meeting was. `?plan=` or `?year=`: the next of that plan. `?for=projects`: a 票决."""
    by = request.membership
    if plan := _plan_asked(request):
        return _hold_under(request, plan)
    like = _meeting(request, request.GET["like"]) if request.GET.get("like") else None
    for_projects = request.GET.get("for") == "projects"
    years = [] if for_projects else list(years_for(by.congress_id))
    model, former = without_former_deputies(outline_of(like), by.congress_id) if like else (None, [])
    initial = answers_like(model) if model else usual_answers(by.congress)
    if model and former and not (model.voters or model.voter_count):
        initial["voters"] = ""
    if for_projects:
        initial |= OF_PROJECTS | {"title": projects_title(timezone.localdate())}
    elif not model:
        initial |= answers_by_plan(by.congress)
    decides = for_projects or bool(model and is_decision(model.subjects, model.ballot.spec))
    initial |= {"year": request.GET["year"]} if "year" in request.GET else {}
    year = next((plan for plan in years if plan.code == request.POST.get("year")), None)
    if not year and _is_vote_on_projects(posted(request) or initial):
        speak_of(DECISION)
    own_rules = OutlineForm(None if year else posted(request), initial=initial, congress=by.congress, decides=decides)
    form = UnderPlanForm(request.POST, plan=year) if year else own_rules
    if years or request.POST.get("year", ALONE) != ALONE:  # the year may have ended since the page was opened
        form.fields["year"] = year_field(years)
    others = single_meetings(by).filter(adds_to=None).exclude(plan__process=Process.MEETING, plan__copied_from__gt=0)
    last = others.exclude(state=MeetingState.CANCELLED).exclude(plan__process=Process.REVIEW).first()
    facts = {"like": like, "former": former, "last": last, "has_roster": _has_roster(request), "years": years}
    context = facts | {"own_rules": own_rules, "year_choice": "year" in form.fields}
    hold = partial(actions.hold_in_year, year=year) if year else partial(actions.hold_meeting, congress=by.congress)
    return answer(request, hold, form, template=FORM, facts=context, then=partial(_made, request), edits=False)


def _is_vote_on_projects(answers: Mapping[str, object]) -> bool:
    return answers.get("subjects") == SubjectKind.MATTER and answers.get("ballot_kind") in ELECTIONS


def _plan_asked(request: MemberRequest) -> Plan | None:
    """One that has ended since the page was opened is refused by the action, with the form as typed."""
    code = request.GET.get("plan") or request.GET.get("year")
    if not code or "like" in request.GET or request.POST.get("year", code) != code:
        return None
    plans = Plan.objects.filter(congress=request.membership.congress_id, code=code).exclude(process=Process.MEETING)
    return (plans if request.method == "POST" else plans.filter(state=PlanState.RUNNING)).first()


def _hold_under(request: MemberRequest, plan: Plan) -> HttpResponse:
    """`?part=`: which of its coming meetings, if not the first."""
    speak_of(vocabulary_of(plan))
    parts = coming_meetings(plan)
    first = parts[0] if parts else ComingMeeting(plan, [])
    part = next((part for part in parts if part.key == request.GET.get("part")), first)
    form = UnderPlanForm(posted(request), initial=part.answers(), plan=plan, group=part.group)
    propose_again(form, plan, part.assessments)
    hold, facts = partial(actions.hold_in_year, year=plan), {"plan": plan, "parts": parts, "part": part}
    return answer(request, hold, form, template=FORM, facts=facts, then=partial(_made, request), edits=False)


def _made(request: MemberRequest, meeting: Meeting) -> HttpResponse:
    if meeting.has_one_page and meeting.starts_at > timezone.now():  # the archive holds the last download
        request.session[FRESH] = meeting.code
    return redirect("single_meeting" if meeting.has_one_page else "meeting", meeting.code)


@require_http_methods(["GET", "POST"])
def revise_meeting(request: MemberRequest, code: str) -> HttpResponse:
    meeting = _meeting(request, code)
    check_form(request, SET_AGENDA, meeting)
    before, printed = outline_of(meeting), slips_printed(meeting)
    plan, initial = meeting.plan, answers_of(before)
    own_rules = None
    if plan.is_single_meeting and not plan.rates_again:
        own_rules = OutlineForm(
            posted(request), initial=initial, before=before, printed=printed, congress=plan.congress, meeting=meeting
        )
    form = own_rules or UnderPlanForm(posted(request), initial=initial, plan=plan, meeting=meeting)

    def revised(meeting: Meeting) -> HttpResponse:
        if printed and not slips_printed(meeting):
            words = _("Changes saved. The printed slips no longer work: destroy them. Print new slips and a new pack.")
            messages.warning(request, words)
        elif outline_of(meeting) != before:
            messages.success(request, _("Changes saved. If you have printed the pack, download and print it again."))
        return redirect("single_meeting", code)

    subjects = [name for name, _post in before.reporting]
    facts = {"meeting": meeting, "has_roster": _has_roster(request), "own_rules": own_rules, "subjects": subjects}
    revise = partial(actions.revise_meeting, meeting=meeting)
    return answer(request, revise, form, template=FORM, facts=facts, then=revised)


def _outdated_papers(meeting: Meeting) -> list[KeptCopy]:
    """Return the outdated papers about this meeting that were given out or uploaded.

    The notice of the meeting's changes names the downloads. Papers of rectification change as its work goes on.
    """
    copies = [copy for copy in outdated_among(holder_of(meeting.plan)) if copy.is_sent or copy.is_final]
    return [copy for copy in copies if copy.meeting_code in {"", meeting.code} and copy.kind not in OF_RECTIFICATION]


def _context(request: MemberRequest, code: str) -> dict[str, object]:
    meeting = _meeting(request, code)
    return {
        "page": MeetingPage(meeting, request.membership),
        "meeting": meeting,
        "leads": True,
        "changes": changes_of(meeting),
        "outdated": readable_copies(request.membership, _outdated_papers(meeting)),
        "printed_ballots": printed_ballots(meeting, poll_of(meeting)),
        "rated_chair": rated_chair(meeting),
        "cancel_form": ReasonForm(),
        "is_fresh": request.session.pop(FRESH, "") == code,
    }


@require_safe
def single_meeting(request: MemberRequest, code: str) -> HttpResponse:
    return render(request, PAGE, _context(request, code))


@require_safe
def meeting_pack(request: MemberRequest, code: str) -> HttpResponse:
    """Made anew from the present facts, and kept; `?as=pdf` through LibreOffice."""
    meeting = _meeting(request, code)
    is_due = MeetingPage(meeting, request.membership).may_call_off
    return (is_due and send_pack(request, [meeting], meeting.title)) or redirect("single_meeting", code)


def send_pack(request: MemberRequest, held: Sequence[Meeting], name: str) -> HttpResponse | None:
    """Return the packs of these meetings of one plan as a download, and keep their papers. None if there is no file."""
    pdf, title = request.GET.get("as") == "pdf", f"{name}会议材料"
    data, drafts = pack_with_drafts(held, title=title, pdf=pdf)
    if data is None:
        return None
    stem = title.replace("/", "_")
    response = download(data, f"{stem}.pdf", "application/pdf") if pdf else send_word(data, f"{stem}.docx")
    if request.method == "GET":
        keep_printed(held[0].plan, drafts, request.membership)
    return response


@require_safe
def result_picture(request: MemberRequest, code: str) -> HttpResponse:
    meeting = _meeting(request, code)
    if not MeetingPage(meeting, request.membership).has_picture:
        raise Http404
    with speaking_of(vocabulary_of(meeting.plan)):
        return as_picture(results_picture(result_sheet(meeting)))


@require_POST
def prepare_phones(request: MemberRequest, code: str) -> HttpResponse:
    prepare, facts = partial(actions.prepare_phones, meeting=_meeting(request, code)), partial(_context, request, code)
    return answer(
        request, prepare, Form({}), template=PAGE, facts=facts, then=lambda poll: redirect("print_slips", poll.code)
    )


@require_POST
def call_off_meeting(request: MemberRequest, code: str) -> HttpResponse:
    return answer(
        request,
        partial(actions.call_off, meeting=_meeting(request, code)),
        ReasonForm(request.POST),
        name="cancel_form",
        template=PAGE,
        facts=partial(_context, request, code),
        then=redirect("single_meeting", code),
    )
