"""The pages that set up and waive a second report."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.forms.fields import ReasonForm
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting.models import details_of
from evaluation.cycle.meeting.queries import group_holding
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.relations import of, office
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import meeting_of, visible_to
from evaluation.cycle.result.second_report import actions
from evaluation.cycle.result.second_report.forms import SecondReportForm
from evaluation.cycle.result.second_report.queries import owing_second_report, second_report_due
from evaluation.cycle.result.second_report.transitions import SET_UP


def _result(request: MemberRequest, code: str) -> Result:
    by = request.membership
    return get_object_or_404(visible_to(by).filter(of(office)(by)), assessment__code=code)


def _have_same_voters(first: Assessment, other: Assessment) -> bool:
    plan = first.plan
    if rules_of(plan).own_constituency_only:
        return len({about.mandate and about.mandate.constituency_id for about in (first, other)}) == 1
    return group_holding(plan, [first]) == group_holding(plan, [other])


def _waiting_beside(first: Assessment, by: Membership) -> list[Assessment]:
    """Return the other deputies who owe a second report to the same voters."""
    results = SET_UP.open_to(by).filter(assessment__plan=first.plan_id).exclude(assessment=first)
    owing = owing_second_report(result.assessment for result in results.order_by("assessment__order"))
    return [about for about in owing if _have_same_voters(first, about)]


@require_http_methods(["GET", "HEAD", "POST"])
def second_report(request: MemberRequest, code: str) -> HttpResponse:
    """Show the form that sets up the meeting, filled in as the first meeting was."""
    result = _result(request, code)
    check_form(request, SET_UP, result)
    first, before = result.assessment, meeting_of(result.assessment)
    usual = {"place": before.place, **details_of(before)} if before else {}
    waiting = _waiting_beside(first, request.membership)
    return answer(
        request,
        partial(actions.set_up_second_report, result=result),
        SecondReportForm(posted(request), first=first, waiting=waiting, initial=usual),
        template="result/second_report.html",
        facts={"first": first, "due": second_report_due(first) if owing_second_report([first]) else None},
        then=lambda meeting: redirect("single_meeting", meeting.code),
        edits=False,
    )


waive_second_report = ActionPage(
    actions.waive_second_report,
    ReasonForm,
    row=_result,
    title=gettext_lazy("Do without a second report"),
    explanation=[gettext_lazy("The to-do ends. The reason is shown with the result, to the office and the deputy.")],
    button=gettext_lazy("Do without a second report"),
    back=lambda result: reverse("result", args=[result.assessment.code]),
    trail=lambda result: _("Result for %(name)s") % {"name": result.assessment.subject.name},
    message=gettext_lazy("Entry saved."),
)
