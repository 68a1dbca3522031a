"""Views of the speaking clock and of the minutes."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from documents.forms.stale_pages import remember
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting.actions import run_sheet
from evaluation.cycle.meeting.forms.meeting import AnswerForm, RemarkForm
from evaluation.cycle.meeting.forms.speeches import SpeechForm, StepSpeechForm
from evaluation.cycle.meeting.models import AgendaItem, Meeting
from evaluation.cycle.meeting.queries import agenda_of
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.meeting.transitions import (
    ADD_REMARK,
    ADD_SPEECH,
    CHANGE_REMARK,
    CHANGE_SPEECH,
    MAKE_READY,
    PAUSE_CLOCK,
    REMOVE_SPEECH,
    START_CLOCK,
    STOP_CLOCK,
    AtMeeting,
)
from evaluation.cycle.meeting.views.common import Page, meeting_of
from evaluation.cycle.meeting.views.sheet import SHEET, pressed_there
from evaluation.cycle.plan.states import PlanState


def _item(request: MemberRequest, code: str, order: int, transition: AtMeeting) -> AgendaItem:
    return get_object_or_404(meeting_of(request, code, transition).deputies, order=order)


@require_POST
def start_clock(request: MemberRequest, code: str, order: int) -> HttpResponse:
    item = _item(request, code, order, START_CLOCK)
    return SHEET.press(request, code, partial(run_sheet.start_clock, agenda_item=item))


@require_POST
def pause_clock(request: MemberRequest, code: str, order: int) -> HttpResponse:
    item = _item(request, code, order, PAUSE_CLOCK)
    return SHEET.press(request, code, partial(run_sheet.pause_clock, agenda_item=item))


@require_POST
def stop_clock(request: MemberRequest, code: str, order: int) -> HttpResponse:
    item = _item(request, code, order, STOP_CLOCK)
    return SHEET.press(request, code, partial(run_sheet.stop_clock, agenda_item=item))


def _facts(request: MemberRequest, meeting: Meeting) -> dict[str, object]:
    agenda = agenda_of(meeting).prefetch_related("remarks")
    printed = meeting.state == MeetingState.CLOSED and MAKE_READY.may(request.membership, meeting)
    remembered = partial(remember, request, address=reverse("minutes", args=[meeting.code]))
    for agenda_item in agenda:
        for remark in agenda_item.remarks.all():
            form = AnswerForm(initial=vars(remark) | {"nature": remark.nature}, auto_id=f"%s-{remark.pk}")
            vars(remark)["form"] = remembered(form, f"remark-{remark.pk}")
    speeches = [(each, remembered(SpeechForm.of(each), f"speech-{each.pk}")) for each in meeting.speeches.all()]
    new_speech = SpeechForm(auto_id="speech-%s")
    facts = {"meeting": meeting, "agenda": agenda, "printed": printed, "speeches": speeches, "speech_form": new_speech}
    return facts | {"is_fixed": meeting.plan.state != PlanState.RUNNING}


MINUTES = Page("minutes", "meeting/minutes.html", _facts)


@require_safe
def minutes(request: MemberRequest, code: str) -> HttpResponse:
    """What was asked and said, deputy by deputy; completed after the meeting too."""
    meeting_of(request, code, ADD_REMARK)
    return MINUTES.show(request, code, form=RemarkForm(), typed_for=request.GET.get("about"))


@require_POST
def add_remark(request: MemberRequest, code: str, order: int) -> HttpResponse:
    """From the minutes; what was typed comes back below its deputy."""
    item, form = _item(request, code, order, ADD_REMARK), RemarkForm(request.POST)
    do = partial(run_sheet.add_remark, agenda_item=item)
    return MINUTES.press(request, code, do, form, typed_for=str(order))


@require_POST
def change_remark(request: MemberRequest, code: str, order: int, remark: int) -> HttpResponse:
    changed = get_object_or_404(_item(request, code, order, CHANGE_REMARK).remarks, pk=remark)
    form = AnswerForm({"text": changed.text, "answer": changed.answer, **request.POST.dict()}, auto_id=f"%s-{remark}")
    do = partial(run_sheet.change_remark, remark=changed)
    return MINUTES.press(request, code, do, form, message=_("Saved to the minutes."), sent_for=changed)


@require_POST
def add_speech(request: MemberRequest, code: str) -> HttpResponse:
    """From the run sheet or the minutes."""
    do = partial(run_sheet.add_speech, meeting=meeting_of(request, code, ADD_SPEECH))
    if not pressed_there(request):
        form = SpeechForm(request.POST, auto_id="speech-%s")
        return MINUTES.press(request, code, do, form, message=_("Saved to the minutes."), speech_form=form)
    form = StepSpeechForm(request.POST)
    return SHEET.press(request, code, do, form, speech_form=form)


@require_POST
def change_speech(request: MemberRequest, code: str, speech: int) -> HttpResponse:
    meeting = meeting_of(request, code, CHANGE_SPEECH)
    changed = get_object_or_404(meeting.speeches, pk=speech)
    form, do = SpeechForm.of(changed, request.POST), partial(run_sheet.change_speech, speech=changed)
    return MINUTES.press(request, code, do, form, message=_("Saved to the minutes."), sent_for=changed)


@require_POST
def remove_speech(request: MemberRequest, code: str, speech: int) -> HttpResponse:
    removed = get_object_or_404(meeting_of(request, code, REMOVE_SPEECH).speeches, pk=speech)
    do = partial(run_sheet.remove_speech, speech=removed)
    return MINUTES.press(request, code, do, message=_("Removed from the minutes."))
