"""Views for listing, showing, planning and cancelling activities."""

from datetime import timedelta
from functools import partial

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from evaluation.base.core.forms.fields import ReasonForm
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.tables import render_list
from evaluation.base.core.undoing.reversals import page_by_code
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.work.duty.actions import activities as activities_actions
from evaluation.work.duty.forms import ActivityForm
from evaluation.work.duty.models import Activity, Attendance
from evaluation.work.duty.presenters.activities import ActivityPage, InvitationPage, headline
from evaluation.work.duty.presenters.month import MonthPage
from evaluation.work.duty.queries import activities_visible_to, people_of
from evaluation.work.duty.states import ActivityState
from evaluation.work.duty.tables import ActivitiesTable, PeopleTable, RecordingPeopleTable
from evaluation.work.duty.transitions import EDIT, PLAN, REMIND

SOON = timedelta(days=30)
LEADING = (Role.ORGANISER, Role.GROUP_LEADER, Role.PRESIDIUM)


def activity_of(by: Membership, code: str) -> Activity:
    """An activity that this person may see, or 404."""
    return get_object_or_404(activities_visible_to(by), code=code)


@require_safe
def activities(request: MemberRequest) -> HttpResponse:
    """List upcoming activities, or past ones with `?show=past`, nearest first."""
    now, by = timezone.now(), request.membership
    seen = activities_visible_to(by)
    past = request.GET.get("show") == "past"
    found = seen.filter(ends_at__lt=now).order_by("-begins_at", "-pk") if past else seen.filter(ends_at__gte=now)
    soon = seen.filter(state=ActivityState.PLANNED, ends_at__gte=now, begins_at__lt=now + SOON).count()
    facts = {
        "past": past,
        "headline": headline(soon),
        "plans": PLAN.role_may(by),
        "year": timezone.localdate().year,
        "leads": by.role in LEADING,
    }
    return render_list(request, ActivitiesTable(found), "duty/activities.html", facts)


@require_safe
def activities_month(request: MemberRequest) -> HttpResponse:
    page = MonthPage(activities_visible_to(request.membership), request.GET.get("month", ""))
    return render(request, "duty/month.html", {"page": page, "weeks": page.weeks()})


@require_safe
def activity(request: MemberRequest, code: str) -> HttpResponse:
    """Show staff the attendance list, and a deputy their own invitation."""
    found, by = activity_of(request.membership, code), request.membership
    if by.role == Role.DEPUTY:
        own = Attendance.objects.select_related("activity").get(activity=found, mandate__deputy=by.deputy_id)
        return render(request, "duty/invitation.html", {"page": InvitationPage(own, by)})
    records = by.role == Role.ORGANISER and found.state != ActivityState.CANCELLED
    table = RecordingPeopleTable(found, by) if records else PeopleTable(people_of(found))
    return render_list(request, table, "duty/activity.html", {"page": ActivityPage(found, by)})


@require_http_methods(["GET", "POST"])
def plan_activity(request: MemberRequest) -> HttpResponse:
    by = request.membership
    check_form(request, PLAN, by.congress)
    return answer(
        request,
        partial(activities_actions.plan_activity, congress=by.congress),
        ActivityForm(posted(request), member=by),
        template="duty/plan_activity.html",
        message=_("Activity planned. Everyone invited can see it in their calendar."),
        then=lambda planned: redirect("activity", planned.code),
    )


@require_http_methods(["GET", "POST"])
def edit_activity(request: MemberRequest, code: str) -> HttpResponse:
    by, found = request.membership, activity_of(request.membership, code)
    check_form(request, EDIT, found)
    return answer(
        request,
        partial(activities_actions.edit_activity, activity=found),
        ActivityForm(posted(request), member=by, activity=found),
        template="duty/plan_activity.html",
        facts={"activity": found},
        message=_("Change saved."),
        then=redirect("activity", code),
    )


cancel_activity = ActionPage(
    activities_actions.cancel_activity,
    ReasonForm,
    row=lambda request, code: activity_of(request.membership, code),
    title=lambda activity: _("Cancel “%(title)s”") % {"title": activity.title},
    explanation=[
        gettext_lazy(
            "Everyone invited will see the reason in their calendar. You cannot undo this. "
            "If the activity does go ahead, plan it again."
        )
    ],
    button=gettext_lazy("Cancel activity"),
    back=page_by_code("activity"),
    trail=lambda activity: activity.title,
    message=gettext_lazy("Activity cancelled. Deputies can see the reason in their calendars."),
)


@require_POST
def remind_invited(request: MemberRequest, code: str) -> HttpResponse:
    found = activity_of(request.membership, code)
    REMIND.permit(request.membership, found)
    activities_actions.remind_invited(activity=found, by=request.membership)
    messages.success(
        request, _("Deputies who have not replied have been reminded. No one gets more than one reminder a day.")
    )
    return redirect("activity", code)
