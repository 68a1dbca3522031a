"""One deputy's result, and what office and deputy write about it.

The office's fields stand in one `<form>`, and so do the deputy's. Whichever button is pressed, nothing typed is lost.
"""

from collections.abc import Callable
from functools import partial
from typing import Any

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from documents.forms.kept_uploads import untaken_files
from documents.forms.seen import decides_on
from documents.forms.stale_pages import remember
from evaluation.base.core.forms.recording import FIELDS, offer_recording
from evaluation.base.core.recording import in_person, recording
from evaluation.base.core.tables import as_excel, wants_excel
from evaluation.base.core.transitions import Transition, may_record
from evaluation.base.core.views import answer
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.result import actions, taking_back
from evaluation.cycle.result.errors import ObjectionTyped
from evaluation.cycle.result.forms import AnswerForm, FeedbackForm, ObjectionForm, ReplyForm
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.presenters.one_result import ResultPage
from evaluation.cycle.result.queries import meeting_of, visible_to
from evaluation.cycle.result.tables import figures_of
from evaluation.cycle.result.transitions import ACKNOWLEDGE, ANSWER, FEED_BACK, OBJECT, WRITE_LETTER

PAGE = "result/result.html"


def _page_of(request: MemberRequest, code: str) -> ResultPage:
    readable = visible_to(request.membership).select_related("notified_by__user")
    row = get_object_or_404(readable.prefetch_related("grades", "handovers"), assessment__code=code)
    return ResultPage(row, request.membership, meeting_of(row.assessment))


def _forms(request: MemberRequest, page: ResultPage, bound: str = "") -> dict[str, forms.Form]:
    """The page's forms, with what was typed into them. Only the one named `bound` is validated."""
    typed = {name: request.POST[name] for name in ("text", "answer", *FIELDS) if name in request.POST}

    def data(name: str, **stored: str) -> dict[str, Any]:
        return {"data": request.POST if name == bound else None, "initial": stored | typed}

    feedback = FeedbackForm(**data("feedback_form", text=page.result.feedback_text))
    if page.result.assessment.plan.is_review:
        feedback.fields["text"].help_text = _(
            "This text stands under “二、评议意见” in the letter, so number its headings “（一）”, “（二）”. "
            "The problems that were collected follow it word for word, unless you have collated them."
        )
    if page.may_feed_back:
        offer_recording(feedback, request, FEED_BACK, page.result, day=_("Feedback given on"))
        feedback.fields["text"].required = False
    reply = offer_recording(AnswerForm(**data("answer_form")), request, ANSWER, page.result, day=_("Answered on"))
    return {"feedback_form": feedback, "answer_form": reply, "objection_form": ObjectionForm(**data("objection_form"))}


def _stored(page: ResultPage) -> forms.Form:
    """What the office's one form holds of the result, under the names of its controls."""
    form = decides_on(forms.Form(), page.row.name, page.result.grade)
    if page.may_feed_back or page.may_write_letter:
        label = FeedbackForm.base_fields["text"].label
        form.fields["text"] = forms.Field(label=label, initial=page.result.feedback_text)
    return form


def _context(request: MemberRequest, page: ResultPage) -> dict[str, object]:
    stored = remember(request, _stored(page), "office", address=reverse("result", args=[page.result.assessment.code]))
    return {"page": page, "stored": stored, **_forms(request, page)}


@require_safe
def result(request: MemberRequest, code: str) -> HttpResponse:
    page = _page_of(request, code)
    if wants_excel(request):
        heading = [_("Grade"), _("Ballots"), _("Share (%)")]
        return as_excel(_("Result for %(name)s") % {"name": page.row.name}, heading, figures_of(page.result))
    return render(request, PAGE, _context(request, page))


def _save_letter(request: MemberRequest, page: ResultPage) -> None:
    """Save the letter's text if it was changed."""
    text = request.POST.get("text", "").replace("\r\n", "\n").strip()
    written = page.result.feedback_text.replace("\r\n", "\n")
    if text and text != written and page.may_write_letter:
        actions.write_letter(result=page.result, text=text, by=in_person(request.membership))


def _afterwards(request: MemberRequest, code: str) -> HttpResponse:
    """Feedback and answers reach the deputy, so only their own button sends them. Until then they stay on the page."""
    page = _page_of(request, code)
    unsent = [name for name, open_ in (("text", page.may_feed_back), ("answer", page.to_answer)) if open_]
    if any(request.POST.get(name, "").strip() for name in unsent) or (unsent and untaken_files(request)):
        messages.warning(request, _("What you typed below is not saved yet. Select the button under it."))
        return render(request, PAGE, _context(request, page))
    return redirect("result", code)


def _press(
    request: MemberRequest,
    code: str,
    transition: Transition[Result],
    do: Callable[..., object],
    name: str,
    message: str,
) -> HttpResponse:
    page = _page_of(request, code)
    transition.permit(request.membership, page.result)

    @transaction.atomic
    def run(**given: object) -> None:
        if transition is ANSWER:
            _save_letter(request, page)
        do(result=page.result, **given)

    return answer(
        request,
        run,
        _forms(request, page, bound=name).get(name, forms.Form(request.POST)),
        template=PAGE,
        facts=partial(_context, request, page),
        name=name,
        message=message,
        then=lambda _done: _afterwards(request, code),
    )


@require_POST
def feed_back(request: MemberRequest, code: str) -> HttpResponse:
    return _press(request, code, FEED_BACK, actions.feed_back, "feedback_form", _("Feedback given to the deputy."))


@require_POST
def write_letter(request: MemberRequest, code: str) -> HttpResponse:
    message = _("Evaluation added to the feedback letter.")
    return _press(request, code, WRITE_LETTER, actions.write_letter, "feedback_form", message)


@require_POST
def raise_objection(request: MemberRequest, code: str) -> HttpResponse:
    return _press(request, code, OBJECT, actions.raise_objection, "objection_form", _("Objection submitted."))


@require_POST
def answer_objection(request: MemberRequest, code: str) -> HttpResponse:
    return _press(request, code, ANSWER, actions.answer_objection, "answer_form", _("Answer submitted."))


@require_POST
def acknowledge_result(request: MemberRequest, code: str) -> HttpResponse:
    def acknowledge(*, result: Result, by: Membership) -> None:
        if request.POST.get("text", "").strip():
            raise ObjectionTyped
        actions.acknowledge_result(result=result, by=by)

    return _press(request, code, ACKNOWLEDGE, acknowledge, "form", _("You have acknowledged the result."))


@require_http_methods(["GET", "POST"])
def record_reply(request: MemberRequest, code: str) -> HttpResponse:
    """The office records the deputy's acknowledgement or objection."""
    page, by = _page_of(request, code), request.membership
    may_acknowledge, may_object = (may_record(by, step, page.result) for step in (ACKNOWLEDGE, OBJECT))
    clerk, step = recording(by, on=timezone.localdate()), OBJECT if may_object else ACKNOWLEDGE
    (step.permit if request.method == "POST" else step.check)(clerk, page.result)
    if request.method == "POST" and not (may_acknowledge or may_object):
        may_acknowledge = may_object = True  # the action refuses, and what was typed comes back
    form = ReplyForm(posted(request), may_acknowledge=may_acknowledge, may_object=may_object, late=page.late)

    def record(*, reply: str, by: Membership, text: str = "", admit_late: bool = False) -> None:
        if reply == "object":
            actions.raise_objection(result=page.result, text=text, admit_late=admit_late, by=by)
        else:
            actions.acknowledge_result(result=page.result, by=by)

    return answer(
        request,
        record,
        offer_recording(form, request, step, page.result),
        template="result/record_reply.html",
        facts={"page": page},
        message=_("The deputy's reply has been recorded."),
        then=redirect("result", code),
    )


@require_POST
def take_back_acknowledgement(request: MemberRequest, code: str) -> HttpResponse:
    return _take_back(request, code, taking_back.take_back_acknowledgement)


@require_POST
def take_back_objection(request: MemberRequest, code: str) -> HttpResponse:
    return _take_back(request, code, taking_back.take_back_objection)


@require_POST
def take_back_feedback(request: MemberRequest, code: str) -> HttpResponse:
    return _take_back(request, code, taking_back.take_back_feedback)


def _take_back(request: MemberRequest, code: str, do: Callable[..., object]) -> HttpResponse:
    do(result=_page_of(request, code).result, by=request.membership)
    messages.success(request, _("The entry has been taken back."))
    return redirect("result", code)
