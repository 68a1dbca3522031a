"""What the views of a meeting share: the meeting that the reader may see, and pages whose buttons lead back to them."""

from collections.abc import Callable
from dataclasses import dataclass

from django.forms import BaseForm, Form
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render

from evaluation.base.core.views import answer
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting.models import Attendee, Meeting
from evaluation.cycle.meeting.queries import visible_to
from evaluation.cycle.meeting.transitions import AtMeeting


def meeting_of(request: MemberRequest, code: str, transition: AtMeeting | None = None) -> Meeting:
    """The meeting, or 404. Raises NotAllowed or BeingEvaluated for whoever may never do `transition` there."""
    meeting = get_object_or_404(visible_to(request.membership, practice=True), code=code)
    if transition:
        transition.permit(request.membership, meeting)
    return meeting


def person_of(request: MemberRequest, meeting: Meeting, field: str = "person") -> Attendee:
    """The person on the list whose code was posted, or 404."""
    return get_object_or_404(meeting.attendees, code=request.POST.get(field, ""))


@dataclass(frozen=True, slots=True)
class Page:
    """A page of a meeting. `name` is that of its address, `facts` what its template shows."""

    name: str
    template: str
    facts: Callable[[MemberRequest, Meeting], dict[str, object]]

    def show(self, request: MemberRequest, code: str, status: int = 200, **more: object) -> HttpResponse:
        """The page as things stand now, and `more` that it shows."""
        return render(request, self.template, {**self.facts(request, meeting_of(request, code)), **more}, status=status)

    def press(
        self,
        request: MemberRequest,
        code: str,
        do: Callable[..., object],
        form: BaseForm | None = None,
        *,
        message: str = "",
        then: HttpResponse | Callable[..., HttpResponse] | None = None,
        **more: object,
    ) -> HttpResponse:
        """Answer a button or form of the page: do the action and come back, or show why not, with `more` as typed."""
        return answer(
            request,
            do,
            form or Form({}),
            template=self.template,
            facts=lambda: {**self.facts(request, meeting_of(request, code)), **more},
            message=message,
            then=then or redirect(self.name, code),
        )
