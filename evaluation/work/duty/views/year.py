"""Views for the annual work plan and participation."""

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from documents.forms.stale_pages import EditConflict, saving
from evaluation.base.core.papers import send_office_paper
from evaluation.base.core.tables import render_list
from evaluation.base.core.views import FIRST_YEAR, only_for, year_asked
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.seats.terms import terms_in
from evaluation.base.roster.states import Role
from evaluation.work.duty import papers
from evaluation.work.duty.actions import activities
from evaluation.work.duty.models import WorkPlan
from evaluation.work.duty.presenters.year import Participation
from evaluation.work.duty.queries import people_in, planned_in
from evaluation.work.duty.tables import ParticipationTable, WorkPlanTable
from evaluation.work.duty.transitions import PLAN, PUBLISH
from evaluation.work.duty.views.activities import LEADING


def published_for(by: Membership, year: int) -> WorkPlan | None:
    """The plan of the year if it is published. Raises Http404 where this reader may not see a draft."""
    known = WorkPlan.objects.filter(congress=by.congress_id, year=year).select_related("published_by").first()
    if known is None and not (PLAN.role_may(by) or by.role == Role.PRESIDIUM):
        raise Http404
    return known


@require_safe
def work_plan(request: MemberRequest, year: int) -> HttpResponse:
    if not FIRST_YEAR <= year <= timezone.localdate().year + 1:
        raise Http404
    return _work_plan_page(request, year)


def _work_plan_page(request: MemberRequest, year: int, refusal: EditConflict | None = None) -> HttpResponse:
    by = request.membership
    known, planned = published_for(by, year), planned_in(by.congress, year)
    facts = {
        "year": year,
        "published": known,
        "publishes": PUBLISH.role_may(by),
        "refusal": refusal,
        "listed": list(planned.values_list("title", "begins_at", "ends_at", "place")),
        "previous": year - 1 if PLAN.role_may(by) and planned_in(by.congress, year - 1).exists() else None,
        "next": year + 1 if year <= timezone.localdate().year and PLAN.role_may(by) else None,
    }
    return render_list(request, WorkPlanTable(planned), "duty/work_plan.html", facts)


@require_POST
def publish_work_plan(request: MemberRequest, year: int) -> HttpResponse:
    try:
        with saving(request):
            activities.publish_work_plan(congress=request.membership.congress, year=year, by=request.membership)
    except EditConflict as conflict:
        page = _work_plan_page(request, year, conflict)
        page.status_code = conflict.status
        return page
    messages.success(request, _("The work plan is published as it stands now."))
    return redirect("work_plan", year)


@require_safe
def work_plan_paper(request: MemberRequest, year: int) -> HttpResponse:
    published_for(request.membership, year)
    congress = request.membership.congress
    return send_office_paper(request, congress, papers.work_plan(congress, year), year, str(year))


@require_safe
@only_for(*LEADING)
def participation(request: MemberRequest) -> HttpResponse:
    """List each deputy's attendance against their invitations, without ranking."""
    by = request.membership
    year = year_asked(request)
    page = Participation(by, year, by_group=request.GET.get("by") == "group")
    facts = {"page": page, "year": year, "last_year": year - 1}
    table = ParticipationTable(people_in(by, year), names_terms=len(terms_in(by.congress_id, year)) > 1)
    return render_list(request, table, "duty/participation.html", facts)
