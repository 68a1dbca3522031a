"""Reading plans, and trying their rule on made-up counts."""

from typing import TYPE_CHECKING

from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from evaluation.base.core.tables import as_excel, number_of, render_list, rows_as_excel
from evaluation.base.core.transitions import allowed
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.forms.simulation import SimulationForm
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.presenters.choosing import Choosing
from evaluation.cycle.plan.states import Participation, Process
from evaluation.cycle.plan.tables import PlansTable
from evaluation.cycle.plan.transitions import CHOOSE, CREATE
from evaluation.cycle.plan.views.common import page_of, plans_for
from evaluation.cycle.plan.views.grading_page import Simulation

if TYPE_CHECKING:
    from documents.tables import Value


@require_safe
def list_plans(request: MemberRequest) -> HttpResponse:
    """Every plan that the asking person may see, with how many deputies report."""
    active = number_of(Assessment.objects.filter(participation=Participation.ACTIVE), "plan")
    plans = (
        plans_for(request)
        .exclude(process=Process.MEETING)
        .annotate(reporting=active)
        .order_by("-year", "congress__code", "-pk")
    )
    creates = allowed(request.membership, CREATE, request.membership.congress)
    return render_list(request, PlansTable(plans), "plan/list_plans.html", {"creates": creates})


@require_safe
def plan(request: MemberRequest, code: str) -> HttpResponse:
    page = page_of(request, code)
    if page.plan.is_single_meeting and (
        meeting := page.plan.meetings.filter(plan__congress=request.membership.congress_id, adds_to=None).last()
    ):
        return redirect("meeting", meeting.code)
    return render(request, "plan/plan.html", {"page": page})


@require_safe
def export_rules(request: MemberRequest, code: str) -> HttpResponse:
    """The plan's rules, content items and days, each with where it comes from, as an Excel table."""
    page = page_of(request, code)
    heading = [_("Rule"), _("What it says"), _("Source"), _("Basis"), _("Start date"), _("End date")]
    rows: list[list[Value]] = [
        [line.label, line.value, line.source_label, line.basis, None, None] for line in page.lines
    ]
    rows += [
        [_("Content item %(number)s") % {"number": number}, item.text, str(item.source.label), item.basis, None, None]
        for number, item in enumerate(page.items, 1)
    ]
    rows += [[days.title, None, str(days.source.label), days.basis, days.first, days.last] for days in page.schedule]
    return as_excel(page.plan.title, heading, rows)


@require_safe
def export_coverage(request: MemberRequest, code: str) -> HttpResponse:
    """Who has reported when, who must and who is proposed this year, as an Excel table."""
    page = page_of(request, code)
    CHOOSE.permit(request.membership, page.plan)
    heading = [
        _("Group"),
        _("Deputy"),
        _("Level"),
        _("Employer and job title"),
        _("On the list"),
        _("Must report this year"),
        _("On leave"),
        _("Times reported this term"),
        _("Last reported in"),
    ]
    choosing = Choosing(page.plan, request.membership)
    reported = choosing.reported
    rows = [
        [
            group,
            choice.mandate.distinct_name,
            choice.mandate.get_level_display(),
            choice.mandate.post,
            _("yes") if choice.checked else _("no"),
            _("yes") if choice.must else _("no"),
            choice.leave,
            len(reported[choice.mandate.pk]),
            max(reported[choice.mandate.pk], default=None),
        ]
        for group, _about, choices in choosing.everybody
        for choice in choices
    ]
    return rows_as_excel(request, "coverage", _("Coverage for %(year)s") % {"year": page.plan.year}, heading, rows)


@require_safe
def simulate(request: MemberRequest, code: str) -> HttpResponse:
    """Simulate the grading rule on the entered counts, including the case of exactly one half."""
    page = page_of(request, code)
    form = SimulationForm(request.GET if "due" in request.GET else None, scale=page.rules.scale)
    template = "plan/outcome.html" if request.htmx else "plan/simulate.html"
    return render(request, template, {"page": page, "simulation": Simulation(form, page.rules)})
