"""Views for publishing quarters. Deputies check their own points before everyone's are published."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from evaluation.base.core.papers import send_office_paper
from evaluation.base.core.tables import render_list
from evaluation.base.core.transitions import allowed
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster.requests import MemberRequest
from evaluation.outcomes.points import actions
from evaluation.outcomes.points.forms.tables import QuarterForm
from evaluation.outcomes.points.ledger.posting import bring_up_to_date
from evaluation.outcomes.points.models import Quarter
from evaluation.outcomes.points.papers import points_sheet
from evaluation.outcomes.points.presenters.quarters import title_of
from evaluation.outcomes.points.queries import (
    changed_since,
    is_running,
    last_job,
    lines_of,
    next_quarter,
    open_points,
    quarters_visible_to,
)
from evaluation.outcomes.points.states import QuarterState
from evaluation.outcomes.points.tables import SheetTable
from evaluation.outcomes.points.transitions import PUBLISH, SHOW


@require_http_methods(["GET", "POST"])
def quarters(request: MemberRequest) -> HttpResponse:
    """List quarters, with a form for the office to start the next one."""
    by = request.membership
    if request.method == "POST":
        SHOW.permit(by, by.congress)
    return answer(
        request,
        partial(actions.show_quarter, congress=by.congress),
        QuarterForm(posted(request), initial=next_quarter()),
        template="points/quarters.html",
        facts={"quarters": [(one, title_of(one)) for one in quarters_visible_to(by)], "shows": SHOW.role_may(by)},
        message=_("All deputies have been asked to check their points."),
        then=lambda quarter: redirect("quarter", quarter.code),
        edits=False,
    )


@require_safe
def quarter(request: MemberRequest, code: str) -> HttpResponse:
    found = _quarter(request, code)
    job, is_published = last_job(found.congress), found.state == QuarterState.PUBLISHED
    if is_published:
        bring_up_to_date(found.congress, found.year)
    facts = {
        "quarter": found,
        "title": title_of(found),
        "publishes": allowed(request.membership, PUBLISH, found) and found.publish_from <= timezone.localdate(),
        "open": 0 if is_published else open_points(found),
        "changed": changed_since(found) if is_published else 0,
        "job": job if is_running(job) else None,
    }
    return render_list(request, SheetTable(lines_of(found)), "points/quarter.html", facts)


@require_safe
def quarter_sheet(request: MemberRequest, code: str) -> HttpResponse:
    """The sheet to post, as Word or PDF (`?as=pdf`)."""
    found = get_object_or_404(quarters_visible_to(request.membership), code=code, state=QuarterState.PUBLISHED)
    return send_office_paper(request, found.congress, points_sheet(found), found.code, title_of(found))


@require_POST
@only_who_may(PUBLISH)
def publish_quarter(request: MemberRequest, code: str) -> HttpResponse:
    """Enqueue the recount and publication. The quarter page shows the progress."""
    actions.ask_to_publish(quarter=_quarter(request, code), by=request.membership)
    return redirect("quarter", code)


def _quarter(request: MemberRequest, code: str) -> Quarter:
    return get_object_or_404(quarters_visible_to(request.membership), code=code)
