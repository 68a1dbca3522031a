"""The page on which a meeting that was counted by hand is entered, and corrected."""

from collections.abc import Sequence
from functools import partial
from typing import Any

from django.conf import settings
from django.contrib import messages
from django.core.files.uploadedfile import UploadedFile
from django.http import HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import posted
from documents.speaking import speak_of
from evaluation.base.core.views import answer, check_form
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.base.roster.views.table_imports import receive_table
from evaluation.cycle.meeting.models import DETAIL_NAMES, Fault, Meeting, RecordedTally, line_of
from evaluation.cycle.meeting.precedent import propose_again
from evaluation.cycle.meeting.queries import agenda_of, attendance_of, rated_in
from evaluation.cycle.meeting.recorded import proposed_title, tally_of
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from evaluation.cycle.meeting.states import Presence
from evaluation.cycle.meeting.transitions import CREATE
from evaluation.cycle.meeting.views.common import meeting_of
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.on_paper import stages_on_paper
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.parties import deputies_who_vote
from evaluation.cycle.plan.queries import day_of_review, rules_of
from evaluation.cycle.plan.relations import leader, office
from evaluation.cycle.plan.states import Process, Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.result.importers import TallyImporter, figures_read, forget_figures
from evaluation.cycle.result.tally import actions as tally_actions
from evaluation.cycle.result.tally.actions import check_recordable, may_be_rated, sheet_of
from evaluation.cycle.result.tally.cells import Cells
from evaluation.cycle.result.tally.correction_form import CorrectionForm, as_typed
from evaluation.cycle.result.tally.doubts import left_standing, rated_poorly
from evaluation.cycle.result.tally.form import AWAY, CAME, TallyForm, TallyUploadForm
from evaluation.cycle.result.tally.live_check import check_so_far
from evaluation.cycle.result.tally.signed_sheet import SignedSheet
from evaluation.cycle.result.tally.transitions import CORRECT_TALLY, RECORD_TALLY, awaiting_tally

PAGE = "result/record_tally.html"
UPLOAD_PAGE = "result/upload_tally.html"
CHECK_ONLY = "check_only"  # the page's script adds it to what is typed so far: nothing is saved
UNCHOSEN = 40  # rows that are shown without asking who was rated
OTHER_FIELDS, BESIDE_CELLS = 30, 2


@require_http_methods(["GET", "POST"])
def record_held_meeting(request: MemberRequest) -> HttpResponse:
    """For a meeting of which nothing was entered. Those that were prepared here are offered first."""
    member = request.membership
    CREATE.permit_role(member)
    plans = CREATE.open_to(member).exclude(process=Process.MEETING).order_by("year", "pk")
    if code := request.GET.get("plan"):  # a year that was sealed meanwhile is refused, with the form as typed
        plan: Plan | None = get_object_or_404(Plan, congress=member.congress_id, code=code)
    else:
        plan = next((plan for plan in plans if plan.assessments.filter(result=None).exists()), plans.first())
    if plan is None:
        return render(request, PAGE)
    speak_of(vocabulary_of(plan))
    check_form(request, CREATE, plan)
    group = member.group if member.role == Role.GROUP_LEADER else None
    unsaved = Meeting(pk=0, plan=plan, group=group)
    prepared = list(awaiting_tally(member, plan))
    offered = list(may_be_rated(unsaved).order_by("order", "pk"))
    has_others = prepared and may_be_rated(unsaved).filter(rated_in(rules_of(plan))).exists()
    if prepared and not has_others and (code or len(plans) == 1) and request.method == "GET":
        return redirect("record_tally", prepared[0].code)
    facts = {"plan": plan, "plans": plans, "prepared": prepared, "action": f"?plan={plan.code}"}
    deputies = _rows(request, plan, [], offered)
    if deputies is None:
        return _choose(request, plan, offered, facts)
    title = proposed_title(plan, group)
    planned = day_of_review(plan)
    proposed = planned if planned and planned <= timezone.localdate() and not plan.meetings.exists() else None
    initial = {"title": title, "held_on": stages_on_paper(plan).get(Stage.MEETING) or proposed}
    form = TallyForm(
        posted(request),
        request.FILES or None,
        initial=initial,
        plan=plan,
        deputies=deputies,
        voters=voters_among_rated(unsaved),
    )
    propose_again(form, plan, deputies)
    if CHECK_ONLY in request.POST:
        return JsonResponse(check_so_far(form))

    def record(sheet: SignedSheet, by: Membership) -> RecordedTally:
        return tally_actions.record_held_meeting(plan=plan, sheet=sheet, by=by)

    return answer(request, record, form, template=PAGE, facts=facts, then=partial(_recorded, request), edits=False)


@require_http_methods(["GET", "POST"])
def record_tally(request: MemberRequest, code: str) -> HttpResponse:
    """For a meeting that was prepared or begun here."""
    meeting = meeting_of(request, code)
    check_form(request, RECORD_TALLY, meeting)
    if request.method == "GET":
        if tally_of(meeting):
            return redirect("correct_tally", code)
        check_recordable(meeting)
    offered = list(may_be_rated(meeting).order_by("order", "pk"))
    expected = [item.assessment for item in agenda_of(meeting) if item.assessment in offered]
    deputies = _rows(request, meeting.plan, expected, offered)
    if deputies is None:
        return _choose(request, meeting.plan, offered, {"meeting": meeting})
    form = TallyForm(
        posted(request),
        request.FILES or None,
        initial=as_prepared(meeting),
        plan=meeting.plan,
        deputies=deputies,
        expected={assessment.pk for assessment in expected},
        voters=voters_among_rated(meeting),
        meeting=meeting,
        read=figures_read(request, code),
    )
    if CHECK_ONLY in request.POST:
        return JsonResponse(check_so_far(form))
    propose_again(form, meeting.plan, expected, only_officers=True)
    record = partial(tally_actions.record_tally, meeting=meeting)
    return answer(
        request,
        record,
        form,
        template=PAGE,
        facts={
            "meeting": meeting,
            "upload": TallyUploadForm(),
            "awaiting": awaiting_tally(request.membership, meeting.plan),
        },
        then=partial(_recorded, request),
        edits=False,
    )


@require_http_methods(["GET", "POST"])
def correct_tally(request: MemberRequest, code: str) -> HttpResponse:
    meeting = meeting_of(request, code, CORRECT_TALLY)
    tally = tally_of(meeting)
    if tally is None:
        return redirect("record_tally", code)
    check_form(request, CORRECT_TALLY, meeting)
    sheet, began, poor = sheet_of(tally), timezone.now(), rated_poorly(tally)
    expected = [*(deputy.assessment for deputy in sheet.deputies), *sheet.unrated]
    form = CorrectionForm(
        posted(request),
        request.FILES or None,
        initial={**as_typed(sheet, rules_at(meeting)), "corrects": tally.pk},
        plan=meeting.plan,
        deputies=_rows(request, meeting.plan, expected, list(may_be_rated(meeting).order_by("order", "pk"))) or [],
        expected={assessment.pk for assessment in expected},
        voters=voters_among_rated(meeting),
        before=sheet,
        meeting=meeting,
        read=figures_read(request, code),
    )
    if not form.read:  # figures from a file are no stored ones: they replace only the entry that was shown
        vars(form)["versions"] = ("corrects",)
    if CHECK_ONLY in request.POST:
        return JsonResponse(check_so_far(form))

    def corrected(entry: RecordedTally) -> HttpResponse:
        forget_figures(request)
        saved = _("Scans saved.") if form.cleaned_data["sheet"].scans else _("Saved. The tally is unchanged.")
        messages.success(request, saved if entry == tally else _("Correction recorded."))
        if entry != tally and entry.is_correction and form.cleaned_data.get("fault") == Fault.TYPING:
            messages.warning(request, _("The wrong figures were given out, so documents mention the correction."))
        again = entry.results.filter(notified_entered_at__gte=began).select_related("assessment__mandate__deputy")
        names = join_words(result.assessment.subject.name for result in again)
        if names and has_step(meeting.plan, Stage.FEEDBACK):
            words = _("The time to object starts anew for %(names)s. Give each of them the new feedback letter.")
            if not rules_of(meeting.plan).objections:
                words = _("Give the new feedback letter to: %(names)s.")
            messages.warning(request, words % {"names": names})
        for sentence in left_standing(poor - rated_poorly(entry), request.membership):
            messages.warning(request, sentence)
        return to_results(meeting)

    correct = partial(tally_actions.correct_tally, meeting=meeting)
    return answer(
        request,
        correct,
        form,
        template=PAGE,
        facts={"meeting": meeting, "corrects": tally, "upload": TallyUploadForm()},
        then=corrected,
    )


@require_POST
def upload_tally(request: MemberRequest, code: str) -> HttpResponse:
    """Leads to the preview, and from there back to the form."""
    importer, form = TallyImporter(request.membership, code), TallyUploadForm(request.POST, request.FILES)

    def receive(*, table: UploadedFile[bytes], by: Membership) -> HttpResponse:  # noqa: ARG001 - the importer has it
        return receive_table(importer, table.name or "", table.read())

    context = {"meeting": importer.meeting, "importer": importer}
    return answer(request, receive, form, template=UPLOAD_PAGE, facts=context, name="upload", then=lambda page: page)


def as_prepared(meeting: Meeting) -> dict[str, Any]:
    """The initial values of the tally's form, from what the meeting knows."""
    begins, people = timezone.localtime(meeting.starts_at), attendance_of(meeting)
    initial = {name: getattr(meeting, name) for name in ("title", "place", *DETAIL_NAMES)}
    initial |= {"due": people.due or None, "present": people.present or None, "electorate": meeting.electorate or None}
    if meeting.run_off_seats and meeting.adds_to and (first := tally_of(meeting.adds_to)):  # its officers go on
        initial |= {name: getattr(first, name) for name in ("scrutineers", "tellers", "chief")}
    day = begins.date() if begins.date() <= timezone.localdate() else None
    return initial | {"held_on": day, "held_at": begins.time()}


def _recorded(request: MemberRequest, tally: RecordedTally) -> HttpResponse:
    forget_figures(request)
    messages.success(request, _("Tally recorded. Deputies rated: %d") % tally.rows.count())
    return to_results(tally.meeting)


def to_results(meeting: Meeting) -> HttpResponse:
    meeting = meeting.adds_to or meeting
    return redirect("meeting" if meeting.plan.is_single_meeting else "results", meeting.code)


def _most_rows(plan: Plan) -> int:
    """As many as one request can carry."""
    cells = len(Cells(rules_of(plan)).of_subject(""))
    return (settings.DATA_UPLOAD_MAX_NUMBER_FIELDS - OTHER_FIELDS) // (cells + BESIDE_CELLS)


def _rows(
    request: MemberRequest, plan: Plan, expected: Sequence[Assessment], offered: Sequence[Assessment]
) -> list[Assessment] | None:
    """Whose rows the form has; None if there are too many to show without asking.

    A posted row is kept even if its deputy is no longer offered: the action says why, and nothing typed vanishes.
    """
    others = [assessment for assessment in offered if assessment not in expected]
    if request.method == "POST":
        codes = {name.rpartition("-")[0] for name in request.POST}
        known = plan.assessments.filter(code__in=codes).select_related("mandate__deputy").order_by("order", "pk")
        known = known.filter(office(request.membership) | leader(request.membership))
        return [*expected, *(assessment for assessment in known if assessment not in expected)]
    if chosen := request.GET.getlist("deputy"):
        others = [assessment for assessment in others if assessment.code in chosen]
        return [*expected, *others] if len(expected) + len(others) <= _most_rows(plan) else None
    return [*expected, *others] if len(others) <= UNCHOSEN else list(expected) or None


def _choose(
    request: MemberRequest, plan: Plan, offered: Sequence[Assessment], facts: dict[str, object]
) -> HttpResponse:
    choice = {"plan": plan, "offered": offered, "chosen": request.GET.getlist("deputy"), "most": _most_rows(plan)}
    return render(request, PAGE, {**facts, **choice})


def voters_among_rated(meeting: Meeting) -> dict[int, str]:
    """By assessment: those who vote as well, by the meeting's list or else by the roster."""
    if rules_of(meeting.plan).own_line != "recused":
        return {}
    if listed := list(meeting.attendees.filter(votes=True)):
        away = {Presence.LEAVE, Presence.ABSENT}
        planned = meeting.plan.assessments.select_related("mandate__deputy")
        lines = {about.pk: line_of(about, listed) for about in planned}
        return {pk: AWAY if person.presence in away else CAME for pk, person in lines.items() if person}
    rated = meeting.plan.assessments.filter(mandate__deputy__in=deputies_who_vote(meeting.plan))
    return dict.fromkeys(rated.values_list("pk", flat=True), CAME)
