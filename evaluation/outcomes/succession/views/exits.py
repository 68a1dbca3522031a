"""Pages of exit cases."""

from collections.abc import Sequence
from datetime import date
from functools import partial
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from evaluation.base.core.forms.recording import DAY, add_recording_fields
from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.pages.action_page import ActionPage, own_congress
from evaluation.base.core.papers import send_fixed_paper, send_office_paper
from evaluation.base.core.recording import recording
from evaluation.base.core.tables import looked_for, render_list
from evaluation.base.core.undoing.reversals import fixed_page
from evaluation.base.core.views import answer, check_form, only_for, only_who_may
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.queries.lists import latest_term
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.seats.holding import runs_on
from evaluation.outcomes.appraisal.queries import appraisals_of
from evaluation.outcomes.succession import transitions
from evaluation.outcomes.succession.actions import exits
from evaluation.outcomes.succession.flags import flags_of
from evaluation.outcomes.succession.forms import CorrectStepForm, GroundsForm, OpenCaseForm, StepForm
from evaluation.outcomes.succession.grounds import Grounds
from evaluation.outcomes.succession.models import ExitCase, ExitStep
from evaluation.outcomes.succession.papers import GIVEN_OUT, papers_of
from evaluation.outcomes.succession.presenters.exits import MOVES, CasePage, flagged, result_talks
from evaluation.outcomes.succession.queries import READERS, of_others, steps_visible_to, visible_to
from evaluation.outcomes.succession.states import ENDING, ExitState
from evaluation.outcomes.succession.tables import ExitCasesTable

MOST_NAMED = 20


def _case(request: MemberRequest, code: str) -> ExitCase:
    return get_object_or_404(visible_to(request.membership), code=code)


def _step(request: MemberRequest, code: str, number: int) -> ExitStep:
    return get_object_or_404(steps_visible_to(request.membership), case__code=code, pk=number)


@require_safe
@only_for(*READERS)
def exit_cases(request: MemberRequest) -> HttpResponse:
    """Flags and cases. A search also offers to open a case for the deputies that it names."""
    by, table = request.membership, ExitCasesTable(visible_to(request.membership))
    may_open, named = transitions.OPEN_CASE.role_may(by), []
    if may_open and (typed := looked_for(request)):
        free = transitions.OPEN_CASE.open_to(by).filter(term=latest_term(by))
        named = list(free.filter(deputy__name__mentions=typed)[:MOST_NAMED])
    context = {
        "flagged": flagged(by),
        "grounds": Grounds(by.congress_id).used.values(),
        "may_open": may_open,
        "named": named,
    }
    return render_list(request, table, "succession/exit_cases.html", context)


@require_safe
@only_for(*READERS)
def appraisal_flags(request: MemberRequest, code: str) -> HttpResponse:
    """Where an appraisal's to-do leads."""
    get_object_or_404(appraisals_of(request.membership), code=code)
    return redirect("exit_cases")


set_grounds = ActionPage(
    exits.set_grounds,
    lambda request, congress: GroundsForm(posted(request), grounds=Grounds(congress.pk)),
    row=own_congress,
    guard=only_who_may(transitions.SET_GROUNDS),
    title=gettext_lazy("List of grounds"),
    explanation=[
        gettext_lazy("Make this list match your own rules. A ground only raises a flag: people decide what follows.")
    ],
    button=gettext_lazy("Save list of grounds"),
    back=fixed_page("exit_cases"),
    message=gettext_lazy("Changes saved."),
)


@require_http_methods(["GET", "HEAD", "POST"])
@only_who_may(transitions.OPEN_CASE)
def open_case(request: MemberRequest, number: int) -> HttpResponse:
    by = request.membership
    mandate = get_object_or_404(Mandate.objects.filter(of_others(by)).select_related("deputy"), pk=number)
    existing = visible_to(by).filter(mandate=mandate).exclude(state=ExitState.CLOSED).first()
    if existing and request.method != "POST":
        return redirect("exit_case", existing.code)
    check_form(request, transitions.OPEN_CASE, mandate)
    listed = Grounds(by.congress_id)
    flags = flags_of(Mandate.objects.filter(pk=number), listed).get(number, [])
    return answer(
        request,
        partial(exits.open_case, mandate=mandate),
        OpenCaseForm(posted(request), listed=listed, initial={"grounds": [flag.ground.key for flag in flags]}),
        template="succession/open_case.html",
        facts={"mandate": mandate, "flags": flags},
        then=lambda case: redirect("exit_case", case.code),
        edits=False,
    )


@require_safe
def exit_case(request: MemberRequest, code: str) -> HttpResponse:
    return render(request, "succession/exit_case.html", {"page": CasePage(_case(request, code), request.membership)})


@require_safe
def exit_paper(request: MemberRequest, code: str, key: str) -> HttpResponse:
    case = _case(request, code)
    reference = code + "-post" * (key == "post")
    if key in GIVEN_OUT and (fixed := send_fixed_paper(request, case.congress, f"{GIVEN_OUT[key]}-{reference}")):
        return fixed
    if (paper := papers_of(case).get(key)) is None:
        raise Http404
    return send_office_paper(request, case.congress, paper, reference)


@require_http_methods(["GET", "HEAD", "POST"])
@only_who_may(transitions.CLOSE)
def record_step(request: MemberRequest, code: str, kind: str) -> HttpResponse:
    """`?talk=` fills the form from a talk that was recorded after a poor result."""
    case = _case(request, code)
    if (move := MOVES.get(kind)) is None:
        raise Http404
    check_form(request, move.transition, case)
    talks = {str(talk.pk): talk for talk in result_talks(request.membership, case.mandate)}
    talk = talks.get(request.GET.get("talk", ""))
    initial = {"people": talk.talked_by, "text": talk.summary, DAY: talk.day} if talk else {}
    form = StepForm(posted(request), request.FILES or None, kind=kind, ends_by_law=case.ends_by_law, initial=initial)
    add_recording_fields(form)
    form.order_fields([DAY])
    return answer(
        request,
        partial(move.do, case=case),
        form,
        template="succession/step.html",
        facts={
            "case": case,
            "title": move.label_for(case),
            "by_law": kind == ExitState.ENDED,
            "ends": kind in ENDING and runs_on(case.mandate),
        },
        message=_("Entry saved."),
        then=redirect("exit_case", code),
        edits=False,
    )


def _correct_with_scans(
    *, step: ExitStep, scans: Sequence[ScannedFile], day: date, by: Membership, **typed: Any
) -> None:
    exits.correct_step(step=step, day=day, by=recording(by, on=day, scans=scans) if scans else by, **typed)


correct_step = ActionPage(
    _correct_with_scans,
    lambda request, step: CorrectStepForm(posted(request), request.FILES or None, step=step),
    row=_step,
    transition=transitions.CORRECT_STEP,
    guard=only_who_may(transitions.CORRECT_STEP),
    title=lambda step: f"{step.case.mandate.distinct_name} · " + _("Correct or add scans"),
    button=gettext_lazy("Save"),
    back=lambda step: reverse("exit_case", args=[step.case.code]),
    message=gettext_lazy("Correction recorded."),
)


@require_POST
@only_who_may(transitions.TAKE_BACK_STEP)
def take_back_step(request: MemberRequest, code: str, number: int) -> HttpResponse:
    exits.take_back_step(step=_step(request, code, number), by=request.membership)
    messages.success(request, _("The step has been taken back."))
    return redirect("exit_case", code)


@require_POST
@only_who_may(transitions.DELETE_CASE)
def delete_case(request: MemberRequest, code: str) -> HttpResponse:
    exits.delete_case(case=_case(request, code), by=request.membership)
    messages.success(request, _("The case has been deleted."))
    return redirect("exit_cases")
