from datetime import date
from functools import partial

from django.contrib import messages
from django.db.models import prefetch_related_objects
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_http_methods, require_safe
from django.views.decorators.vary import vary_on_headers

from documents.conversion.libreoffice import can_make_pdf
from documents.pictures.chart import picture_of
from evaluation.base.core.drawings import as_picture
from evaluation.base.core.lists.long_exports import leave_to_worker
from evaluation.base.core.tables import render_list, rows_as_excel
from evaluation.base.core.views import only_for
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Level, Role
from evaluation.base.roster.views.keepers import administrator_of, backup_keeper_of
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.own_steps.declaring import has_own_steps
from evaluation.cycle.plan.queries import has_joined, plans_seen_by, running_plan
from evaluation.cycle.plan.states import IN_FORCE, NO_YEAR, PlanState
from evaluation.cycle.plan.transitions import REMIND
from evaluation.cycle.review.queries import reviews_visible_to
from evaluation.cycle.single.presenters import home_card
from evaluation.outcomes.figures.county.presenters import READERS_OF_RETURNS, SumPage
from evaluation.outcomes.figures.returns.years import years_of
from workflows.deployment import is_deploying, unfinished_deployment
from workflows.health import health_checks, slow_checks
from workflows.overview.coming_days import coming_days
from workflows.overview.computer import computer_facts
from workflows.overview.confirming_date import clock_facts
from workflows.overview.desk import desks_of, stage_links
from workflows.overview.health_of_documents import document_checks
from workflows.overview.home import HomePage
from workflows.overview.inbox import done_by
from workflows.overview.newcomer import newcomer
from workflows.overview.onboarding import OnboardingStep, has_begun, onboarding_steps
from workflows.overview.port_change import port_change_facts
from workflows.overview.reminding import awaited, dated_todos, next_day, text_for_group, to_chase
from workflows.overview.reminding import remind_people as remind
from workflows.overview.results_table import results_table
from workflows.overview.round_brief import brief_of
from workflows.overview.subordinates import ABOVE, progress_of_subordinates
from workflows.overview.tables import SubordinatesTable, YearTable
from workflows.overview.year import Year, has_running_meeting, stages_asked, steps_with_days
from workflows.overview.year_charts import YearCharts
from workflows.overview.year_outcome import YearOutcome
from workflows.overview.year_page import YearPage


@require_safe
def my_todos(request: MemberRequest) -> HttpResponse:
    """Show the home page: the user's to-dos in all roles, and whom they are waiting for."""
    who, today = request.membership, timezone.localdate()
    if who.role == Role.AUDITOR:  # an auditor has no to-dos and reads only the audit log
        return redirect("event_log")
    home = HomePage(who, request.memberships, today, lists_all=request.GET.get("show") == "all")
    onboarding = (
        [] if home.unfinished_years else onboarding_steps(who, home.draft, [year.plan.pk for year in home.years])
    )
    is_above = who.role in ABOVE
    # An office that has had a year before gets a single step.
    next_year = onboarding[0] if len(onboarding) == 1 else None
    facts = {
        "home": home,
        "next_year": next_year,
        "year_leads": next_year and (next_year.is_due or not home.next),
        "single": home_card(who),
        "newcomer": newcomer(who, home.years),
        "today": today,
        # If the office has a year of its own, the card of lower congresses loads when it is scrolled into view.
        "subordinates_later": is_above and any(vars(year.plan)["has_subordinates"] for year in home.years),
        "subordinates": progress_of_subordinates(who, with_results=False) if is_above and not home.years else [],
        **_steps(onboarding),
        "has_begun": has_begun(onboarding),
        "done": done_by(who),
        **port_change_facts(who),
        **clock_facts(request),
        **computer_facts(request),
        "coming": coming_days(who, home.years),
    }
    return render(request, "workflows/my_todos.html", facts)


def _steps(onboarding: list[OnboardingStep]) -> dict[str, object]:
    needed = (step for step in onboarding if not (step.done or step.is_optional))
    return {"onboarding": onboarding, "first_open": next(needed, None)}


@require_safe
@only_for(Role.ORGANISER)
def start_year(request: MemberRequest) -> HttpResponse:
    """Show the steps for setting up an annual plan."""
    who = request.membership
    draft = HomePage(who, (), timezone.localdate()).draft
    return render(request, "workflows/start_year.html", _steps(onboarding_steps(who, draft)))


@require_safe
@only_for(Role.ORGANISER)
def bring_in_records(request: MemberRequest) -> HttpResponse:
    return render(request, "workflows/bring_in_records.html")


@require_safe
def health(request: MemberRequest) -> HttpResponse:
    """Show the system status to an administrator. Monitoring programs use `health.HealthMiddleware` instead."""
    if (administrator := administrator_of(request)) is None:
        raise Http404
    signs = [*health_checks(), *slow_checks(may_back_up=backup_keeper_of(request) is not None), *document_checks()]
    return render(request, "workflows/health.html", {"signs": signs, "administrator": administrator})


READERS = frozenset({Role.ADMINISTRATOR, Role.ORGANISER, Role.PRESIDIUM, Role.GROUP_LEADER})


def plan_of(request: MemberRequest, code: str) -> Plan:
    """Return the plan with this code. Raise Http404 unless the user may see its overview."""
    if request.membership.role not in READERS:
        raise Http404
    reminds = REMIND.flag(request.membership)  # whether to show the reminder button
    plans = plans_seen_by(request.membership).select_related("term")
    plans = plans.annotate(
        reminds=reminds,
        is_deploying=is_deploying(),
        has_joined=has_joined(),
        has_own_steps=has_own_steps(),
        has_running_meeting=has_running_meeting(),
    )
    return get_object_or_404(plans, code=code)


@require_safe
@only_for(*READERS)
def year(request: MemberRequest) -> HttpResponse:
    """Redirect to the running year, or else the latest one, or else the list of plans."""
    own = plans_seen_by(request.membership).filter(congress=request.membership.congress_id)
    over = (
        own.exclude(process__in=NO_YEAR)
        .exclude(state__in=(PlanState.DRAFT, PlanState.CANCELLED))
        .order_by("-year", "-pk")
    )
    plan = running_plan(request.membership) or over.first()
    return redirect("year_of", plan.code) if plan else redirect("list_plans")


@require_safe
@vary_on_headers("HX-Request")
@only_for(*ABOVE)
def subordinates(request: MemberRequest) -> HttpResponse:
    """Show one year of the lower congresses: the sum of their returns, and the progress of those on this site."""
    if request.htmx:
        progress = progress_of_subordinates(request.membership, with_results=False)
        return render(request, "workflows/subordinates_card.html", {"subordinates": progress})
    who = request.membership
    year, years = years_of(request, who.congress)
    is_above = who.congress.level != Level.TOWN
    facts = {
        "year": year,
        "years": years,
        "page": SumPage(who, year) if is_above and who.role in READERS_OF_RETURNS else None,
        "sends_down": is_above and who.role == Role.ORGANISER,
    }
    table = SubordinatesTable(progress_of_subordinates(who, year=year))
    return render_list(request, table, "workflows/subordinates.html", facts)


@require_safe
def year_of(request: MemberRequest, code: str) -> HttpResponse:
    plan = plan_of(request, code)
    if plan.state == PlanState.SENT_DOWN and plan.congress_id == request.membership.congress_id:
        is_read = request.membership.role in ABOVE
        return redirect(reverse("subordinates", query={"year": plan.year})) if is_read else redirect("plan", code)
    if plan.is_review and reviews_visible_to(request.membership).filter(pk=plan.pk).exists():
        return redirect("review", code)
    if not plan.is_year or plan.state == PlanState.SENT_DOWN:
        return redirect("plan", code)
    deploying = unfinished_deployment(plan) if vars(plan)["is_deploying"] else None
    if request.htmx and "progress" in request.GET:
        if deploying is None:
            return HttpResponse(headers={"HX-Refresh": "true"})
        return render(request, "workflows/deploying.html", {"deploying": deploying})
    dated = list(dated_todos(plan, request.membership)) if vars(plan)["reminds"] else None
    prefetch_related_objects([plan], steps_with_days(plan.process))
    desk = next(iter(desks_of(request.membership, [plan])), None)
    asked = stages_asked([plan], desk.open_kinds)[plan.pk] if desk else None
    shown = Year(plan, request.membership, asked, dated)
    facts = {
        "desk": desk,
        "links": partial(stage_links, shown, desk) if desk else None,  # lazy, because an export does not need it
        "deploying": deploying,
        "year": shown,
        "to_chase": to_chase(dated, request.membership) if dated else 0,
        "plan": plan,
    }
    return render_list(request, YearTable(shown, request.GET.get("show", "")), "workflows/year.html", facts)


@require_safe
def year_outcome(request: MemberRequest, code: str) -> HttpResponse:
    """Show what came of the year so far, and who is still awaited. The year's page loads this beside its rows."""
    plan, who = plan_of(request, code), request.membership
    if plan.congress_id != who.congress_id or not plan.is_year:
        raise Http404
    prefetch_related_objects([plan], steps_with_days(plan.process))
    outcome = YearOutcome(Year(plan, who))
    home = HomePage(who, (), outcome.year.today)
    has_brief = outcome.sees_whole and plan.state in IN_FORCE
    facts = {
        "plan": plan,
        "outcome": outcome,
        "todos": [] if outcome.year.has_running_meeting else home.single_todos_of(plan),  # a talk tells of a result
        "waiting": [sort for sort in home.waiting if sort.plan == plan],
        "brief": brief_of(outcome) if has_brief else "",
    }
    return render(request, "workflows/year_outcome.html", facts)


@require_safe
def year_charts(request: MemberRequest, code: str) -> HttpResponse:
    """Show the year's one-page summary for the higher level, and its charts with their figures."""
    plan = plan_of(request, code)
    charts = YearCharts(Year(plan, request.membership))
    facts = {"plan": plan, "page": YearPage(charts), "charts": list(charts), "pdf": can_make_pdf()}
    return render(request, "workflows/year_charts.html", facts)


@require_safe
def year_page(request: MemberRequest, code: str, kind: str) -> HttpResponse:
    """Return the year's one-page summary as SVG or PDF."""
    return as_picture(YearPage(YearCharts(Year(plan_of(request, code), request.membership))).svg(), kind)


@require_safe
def year_picture(request: MemberRequest, code: str, name: str) -> HttpResponse:
    """Return one of the year's charts as an SVG file."""
    charts = dict(YearCharts(Year(plan_of(request, code), request.membership)))
    if name not in charts:
        raise Http404
    return as_picture(picture_of(charts[name]))


@require_http_methods(["GET", "POST"])
def remind_people(request: MemberRequest, code: str) -> HttpResponse:
    """Show who can be reminded, with those late or due next already ticked. On POST, send the reminders."""
    plan = plan_of(request, code)
    REMIND.check(request.membership, plan)
    if request.method == "POST":
        count = remind(plan=plan, todos=map(int, request.POST.getlist("todo")), by=request.membership)
        if count:
            sent = ngettext("%(count)s reminder sent.", "%(count)s reminders sent.", count)
            messages.success(request, sent % {"count": count})
        else:
            messages.info(
                request, _("No reminders sent. Everyone selected has already been reminded today or has no account.")
            )
        return redirect("my_todos")
    rows = awaited(plan, request.membership, request.GET.getlist("kind"))
    # With `?kind=`, all to-dos of that kind are ticked, to match the count on the button that led here.
    until = date.max if "kind" in request.GET else next_day(rows)
    facts = {"plan": plan, "awaited": rows, "until": until, "can_send": any(row.has_account for row in rows)}
    return render(request, "workflows/remind.html", facts | {"chat_text": text_for_group(plan, rows, until)})


@require_safe
def export_results(request: MemberRequest, code: str) -> HttpResponse:
    """Export the year's results to Excel, for the annual appraisal and the choice of outstanding deputies."""
    plan = plan_of(request, code)
    if plan.congress_id != request.membership.congress_id:
        raise Http404
    title = _("Results for %(year)s") % {"year": plan.year}
    later = leave_to_worker(request, title, plan.assessments.all())
    return later or rows_as_excel(request, "year_results", title, *results_table(plan, request.membership))
