"""The pages on which a plan is created, edited, approved and published."""

from functools import partial
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from documents.errors import Refusal
from documents.forms.answering import posted
from documents.forms.merging import proposed
from documents.forms.stale_pages import is_merged
from evaluation.base.core.transitions import allowed
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.actions import choosing as choosing_actions
from evaluation.cycle.plan.actions import creating, editing, ending, publishing
from evaluation.cycle.plan.actions.creating import take_over_plan as take_over
from evaluation.cycle.plan.actions.publishing import check_complete, check_rules
from evaluation.cycle.plan.forms.deputies import ApprovalForm, ChoosingForm, PublishForm
from evaluation.cycle.plan.forms.drawing_up import AmendForm, CopyForm, CreateForm, DetailsForm, ReasonForm
from evaluation.cycle.plan.forms.rules import RulesForm
from evaluation.cycle.plan.from_above import is_left_to_towns, plans_from_above
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.scheme import approving_body
from evaluation.cycle.plan.parameters import EDITED, FROZEN
from evaluation.cycle.plan.parties import holder_is_open
from evaluation.cycle.plan.presenters.choosing import Choosing
from evaluation.cycle.plan.presenters.plan import PlanPage
from evaluation.cycle.plan.processes import stages_under
from evaluation.cycle.plan.queries import draft_fingerprint, reviewers, rules_of, schedule_of
from evaluation.cycle.plan.recognition.approval import passed_by
from evaluation.cycle.plan.schemes.rescheduling import reschedule
from evaluation.cycle.plan.schemes.shipped import usual_preset
from evaluation.cycle.plan.stages import known_stages
from evaluation.cycle.plan.states import IN_FORCE, PlanState, Stage
from evaluation.cycle.plan.subjects import applying
from evaluation.cycle.plan.transitions import AMEND, CANCEL, CHOOSE, COPY, CREATE, EDIT, PUBLISH, RECORD_APPROVAL
from evaluation.cycle.plan.validation import possible_stages
from evaluation.cycle.plan.views.common import page_for
from evaluation.cycle.plan.views.deputies import choose_subjects
from evaluation.cycle.plan.views.grading_page import KEYS, GradingPage
from evaluation.cycle.plan.views.stages import ScheduleTable

# -- Records a draft's approval. The form is on the publishing page.


def approval_form(page: PlanPage, data: Any = None) -> ApprovalForm:
    """Uses prefixed field IDs because the page may contain another form."""
    seen = {"seen": draft_fingerprint(page.plan), "body": approving_body(page.plan)}
    known = page.lapsed_approval or (passed_by(page.own_scheme.text) if page.own_scheme else None)
    met = {"body": known.body, "number": known.number, "decided_on": known.decided_on} if known else {}
    return ApprovalForm(data, initial=seen | met, auto_id="approval_%s")


@require_POST
def record_approval(request: MemberRequest, code: str) -> HttpResponse:
    """Which meeting approved the draft, and when."""
    page = page_for(request, code, RECORD_APPROVAL)
    return answer(
        request,
        partial(publishing.record_approval, plan=page.plan),
        form := approval_form(page, request.POST),
        template="plan/publish_plan.html",
        facts={"page": page, "approval": form},
        message=_("Approval recorded."),
        then=redirect(reverse("publish_plan", args=[code], query={"down": 1} if is_left_to_towns(page.plan) else None)),
    )


# -- Drawing a plan up, publishing, amending, copying and cancelling it.


RULES = tuple(key for key in EDITED if key not in KEYS)
AMENDED = tuple(key for key in EDITED if key not in FROZEN)


@require_http_methods(["GET", "POST"])
def create_plan(request: MemberRequest) -> HttpResponse:
    """Choose the scheme and the year; everything else is filled in from the scheme."""
    congress = request.membership.congress
    CREATE.check(request.membership, congress)
    usual = {"year": timezone.localdate().year, "scheme": usual_preset(congress.level).key}
    years = Plan.objects.years().filter(congress=congress)
    return answer(
        request,
        partial(creating.create_plan, congress=congress),
        CreateForm(posted(request), initial=usual, alike=years),
        template="plan/create_plan.html",
        facts={"model": years.filter(state__in=IN_FORCE).order_by("year", "pk").last()},
        then=lambda plan: redirect("write_plan" if "as_text" in request.POST else "edit_grading", plan.code),
        edits=False,
    )


@require_http_methods(["GET", "POST"])
def edit_grading(request: MemberRequest, code: str) -> HttpResponse:
    """Edit the grading rule. A trial submission shows the outcome without saving."""
    page = page_for(request, code, EDIT)
    tries = "try" in request.POST
    grading = GradingPage(page.plan, posted(request), tries=tries)
    facts = {"page": page, "grading": grading, "tries": tries}
    if tries:
        return render(request, "plan/grading_live.html" if request.htmx else "plan/edit_grading.html", facts)
    return answer(
        request,
        lambda by, **_typed: editing.edit_plan(plan=page.plan, by=by, step=page.step, **grading.form.changes()),
        grading.form,
        template="plan/edit_grading.html",
        facts=facts,
        then=redirect("edit_plan", code),
    )


@require_http_methods(["GET", "POST"])
def edit_plan(request: MemberRequest, code: str) -> HttpResponse:
    """The rules: each with its source; what the office changes becomes its own."""
    page = page_for(request, code, EDIT)
    plan = page.plan
    form = RulesForm(
        posted(request),
        parameters=plan.parameters,
        keys=applying(RULES, plan.subjects),
        has_groups=plan.is_about_deputies,
        initial={"lock_version": plan.lock_version},
    )
    if "try" in request.POST:
        return render(request, "plan/rules_live.html", {"form": form})
    return answer(
        request,
        lambda by, **_typed: editing.edit_plan(plan=plan, by=by, step=page.step, **form.changes()),
        form,
        template="plan/edit_plan.html",
        facts={"page": page},
        then=redirect("edit_schedule", code),
    )


@require_http_methods(["GET", "POST"])
def edit_schedule(request: MemberRequest, code: str) -> HttpResponse:
    """Title, content items and the dates of every stage."""
    page = page_for(request, code, EDIT)
    plan = page.plan
    items = "\n".join(item.text for item in plan.content_items.all())
    stages = [stage.key for stage in stages_under(page.rules, plan.process)]
    days = {stage: span for stage, span in schedule_of(plan).items() if stage in stages}
    moved = {} if "keep" in request.GET else reschedule(days, timezone.localdate(), plan.process)
    form = DetailsForm(
        posted(request),
        schedule={**days, **moved},
        stages=stages,
        initial={"lock_version": plan.lock_version, "title": plan.title, "items": items},
    )
    for stage, (first, last) in moved.items():
        form.initial = {**form.initial, f"{stage}__first": proposed(first), f"{stage}__last": proposed(last)}
    dates = ScheduleTable(form, () if form.is_bound else moved)
    if "try" in request.POST:
        return render(request, "plan/dates_live.html", {"dates": dates})
    return answer(
        request,
        lambda by, **_typed: editing.edit_plan(plan=plan, by=by, step=page.step, **form.changes()),
        form,
        template="plan/edit_schedule.html",
        facts={"page": page, "dates": dates},
        then=redirect("choose_deputies", code),
    )


@require_http_methods(["GET", "POST"])
def choose_deputies(request: MemberRequest, code: str) -> HttpResponse:
    """Who reports, beside what the coverage rule proposes; a long roster has several pages."""
    page = page_for(request, code, CHOOSE)
    if not page.plan.is_about_deputies:
        return choose_subjects(request, code)
    choosing = Choosing(page.plan, request.membership, request.GET.get("page", "1"))
    form = ChoosingForm(posted(request), initial={"seen": choosing.fingerprint, "mandate": choosing.chosen})
    keys = request.POST.getlist("mandate")
    mandates = choosing.having(keys) if is_merged(request) else choosing.ticked(keys)
    if request.POST.get("seen") == choosing.fingerprint:  # a refused list keeps its ticks, unless it changed meanwhile
        choosing.chosen = {mandate.pk for mandate in mandates}
    return answer(
        request,
        lambda by, seen, **_ticks: choosing_actions.choose_deputies(
            plan=page.plan, mandates=mandates, seen=seen, by=by
        ),
        form,
        template="plan/choose_deputies.html",
        facts={"page": page, "choosing": choosing},
        message=_("Deputies on the list: %(count)s.") % {"count": len(mandates)},
        then=lambda _chosen: _after_choosing(request, page.plan, choosing),
    )


def _after_choosing(request: MemberRequest, plan: Plan, choosing: Choosing) -> HttpResponse:
    if choosing.page.has_next():
        return redirect(f"{request.path}?page={choosing.page.next_page_number()}")
    if rules_of(plan).oral_share:
        return redirect("choose_delivery", plan.code)
    return redirect("publish_plan" if allowed(request.membership, PUBLISH, plan) else "plan", plan.code)


@require_http_methods(["GET", "POST"])
def publish_plan(request: MemberRequest, code: str) -> HttpResponse:
    """The last look at the draft. While something is missing the page says what, and offers nothing."""
    page = page_for(request, code, PUBLISH)
    try:
        (check_rules if "down" in request.GET or page.goes_down else check_complete)(page.plan)
    except Refusal as refusal:
        status = refusal.status if request.method == "POST" else 200
        return render(request, "plan/publish_plan.html", {"page": page, "refusal": refusal}, status=status)
    if page.lacks_approval and request.method == "GET":
        return render(request, "plan/publish_plan.html", {"page": page, "approval": approval_form(page)})
    if "down" in request.GET or page.goes_down:
        return redirect(reverse("send_down", query={"year": page.plan.year}))
    fit = page.reviewing.fit_for(page.reviewing.lacking)
    form = PublishForm(
        posted(request),
        seen=draft_fingerprint(page.plan),
        left_off=page.left_off is not None and page.left_off.unexcused > 0,
        unreviewed=bool(page.reviewing.lacking and fit),
        reviewers=reviewers(page.plan.congress).filter(pk__in=fit),
    )
    if holder_is_open(page.plan):
        form.ask_who_holds()
    if page.has_begun:
        form.ask_about(page.plan)
    return answer(
        request,
        partial(publishing.publish_plan, plan=page.plan),
        form,
        template="plan/publish_plan.html",
        facts={"page": page},
        then=partial(_published, request),
        edits=False,
    )


def _published(request: MemberRequest, plan: Plan) -> HttpResponse:
    if Stage.DRAFTING in plan.on_paper:
        messages.success(request, _("Plan published. No one is asked for the stages done on paper."))
    else:
        messages.success(
            request, _("Plan published. Deputies with an account see a to-do for their report. Tell the others.")
        )
    return redirect("year_of", plan.code)


@require_http_methods(["GET", "POST"])
def amend_plan(request: MemberRequest, code: str) -> HttpResponse:
    """Dates and those rules that publishing did not freeze, with a reason that goes on record."""
    page = page_for(request, code, AMEND)
    plan = page.plan
    possible = possible_stages(page.rules, plan.process) | schedule_of(plan).keys()
    form = AmendForm(
        posted(request),
        schedule=schedule_of(plan),
        stages=[stage for stage in known_stages(plan.process) if stage in possible],
        parameters=plan.parameters,
        keys=applying(AMENDED, plan.subjects),
        initial={"lock_version": plan.lock_version},
    )
    dates = ScheduleTable(form)
    if "try" in request.POST:
        live = "plan/dates_live.html" if request.POST["try"] == "dates" else "plan/rules_live.html"
        return render(request, live, {"form": form, "dates": dates})
    return answer(
        request,
        lambda by, **_typed: editing.amend_plan(plan=plan, by=by, **form.changes()),
        form,
        template="plan/amend_plan.html",
        facts={"page": page, "dates": dates},
        message=_("Amendment recorded. Open to-dos now use the new dates."),
        then=redirect("plan", code),
    )


@require_http_methods(["GET", "POST"])
def cancel_plan(request: MemberRequest, code: str) -> HttpResponse:
    page = page_for(request, code, CANCEL)
    return answer(
        request,
        partial(ending.cancel_plan, plan=page.plan),
        ReasonForm(posted(request)),
        template="plan/cancel_plan.html",
        facts={"page": page},
        message=_("Round cancelled. Everything entered so far stays on record."),
        then=redirect("plan", code),
    )


@require_http_methods(["GET", "POST"])
def copy_plan(request: MemberRequest, code: str) -> HttpResponse:
    """Next year's plan from this one."""
    page = page_for(request, code, COPY)
    plans = Plan.objects.filter(congress=page.plan.congress_id)
    alike = plans.years() if page.plan.is_year else plans.filter(process=page.plan.process, scheme=page.plan.scheme)
    return answer(
        request,
        partial(creating.copy_plan, plan=page.plan),
        CopyForm(posted(request), plan=page.plan, texts=creating.texts_with_a_year(page.plan), alike=alike),
        template="plan/copy_plan.html",
        facts={"page": page},
        then=partial(_copied, request, page.plan),
        edits=False,
    )


def _copied(request: MemberRequest, plan: Plan, copy: Plan) -> HttpResponse:
    """Go on as last year: to sending down, or to the deputies."""
    page = PlanPage(copy, request.membership)
    step = page.open_step
    if plan.state == PlanState.SENT_DOWN and step == "choose_deputies":
        messages.success(request, _("The new plan has last year's rules and updated dates."))
        if page.has_former_text:  # the page that sends it down does not offer the text
            return redirect("plan", copy.code)
        return redirect(reverse("send_down", query={"year": copy.year}))
    messages.success(request, _("The new plan has last year's rules and updated dates. Now choose the deputies."))
    return redirect(step, copy.code)


# -- The one button that starts a plan from that of the congress above.


@require_POST
@only_who_may(CREATE)
def take_over_plan(request: MemberRequest, code: str) -> HttpResponse:
    by = request.membership
    plan = next((offered for offered in plans_from_above(by.congress) if offered.code == code), None)
    if plan is None:
        raise Http404
    draft = take_over(plan=plan, by=by)
    messages.success(request, _("Rules and dates taken over. Now choose the deputies."))
    return redirect("choose_deputies", draft.code)
