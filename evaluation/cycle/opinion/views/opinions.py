"""Collecting and moderating opinions."""

from collections import Counter
from collections.abc import Mapping
from functools import partial
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.db.models import Exists, OuterRef
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from documents.speaking import speak_of
from documents.vocabulary import DEPUTY
from evaluation.base.core.forms.fields import ReasonForm
from evaluation.base.core.forms.recording import OWNER, offer_recording
from evaluation.base.core.tables import looked_for, render_list
from evaluation.base.core.views import answer
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.base.roster.views.table_imports import receive_table
from evaluation.cycle.opinion.actions import collecting as collecting_actions
from evaluation.cycle.opinion.closing import close_all
from evaluation.cycle.opinion.forms import ListForm, OpinionForm, nobody_in
from evaluation.cycle.opinion.importers import OpinionsImporter
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.presenters import OpinionsPage
from evaluation.cycle.opinion.queries import (
    LATEST_FIRST,
    closable,
    collectable,
    collecting,
    in_plans,
    next_after,
    problems_put_off,
    read_by,
    reviewed_by,
    summaries_with_wordings,
    visible_to,
    waiting_for,
    with_heard,
    within_reach,
)
from evaluation.cycle.opinion.tables import MyOpinionsTable, OpinionsTable, SummaryTable
from evaluation.cycle.opinion.transitions import ADD, CLOSE, IMPORT
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.subjects import name_contains, subject_name

NAMED = 50  # deputies above the list of opinions; the search finds the others


@require_safe
def list_opinions(request: MemberRequest) -> HttpResponse:
    """What was collected for the running plans, newest first; a search and `?show=all` look through all years.

    `?show=put_off` lists the criticism that is open for want of a report.
    """
    by = request.membership
    ADD.permit_role(by)
    about = with_heard(within_reach(by))
    if typed := looked_for(request):
        about = about.filter(name_contains(typed))
    read = "pk", "plan", "plan__code", "code", "heard", "unread", "is_closed", "mandate__deputy", "reviewer__user__name"
    named = list(about.values(*read, label=subject_name())[:NAMED])
    for one in named:
        one["name"] = one.pop("label")
    running = collecting(by)
    reviewed = set(reviewed_by(by).filter(pk__in=[one["pk"] for one in named]).order_by().values_list("pk", flat=True))
    show = request.GET.get("show")
    found = problems_put_off(by) if show == "put_off" else visible_to(by)
    found = found.order_by(*LATEST_FIRST)
    found = found.annotate(is_reviewed=Exists(reviewed_by(by).filter(pk=OuterRef("assessment"))))
    is_narrowed = bool(running) and not typed and show not in {"all", "put_off"}
    table = OpinionsTable(found.filter(in_plans(running)) if is_narrowed else found)
    to_close = closable(by).count() if reviewed else 0
    own_plans = {one["plan"] for one in named if one["pk"] in reviewed}
    if by.role != Role.ORGANISER:
        own_unread = Counter(waiting_for(by).values_list("assessment", flat=True))
        for one in named:
            one["unread"] = own_unread[one["pk"]]
    facts = {
        "sheets": [plan for plan in running if plan.pk in own_plans],
        "about": named,
        "named": NAMED,
        "reviewed": reviewed,
        "is_narrowed": is_narrowed,
        "is_open": bool(to_close) or collectable(by).exists(),
        "to_close": to_close,
        "own": [one for one in named if by.deputy_id and one["mandate__deputy"] == by.deputy_id],
    }
    return render_list(request, table, "opinion/list_opinions.html", facts)


@require_http_methods(["GET", "POST"])
def add_opinion(request: MemberRequest) -> HttpResponse:
    """One opinion after another: deputy, channel, date and place stay filled in for the next one."""
    ADD.permit_role(request.membership)

    def next_one(last: Opinion) -> HttpResponse:
        same = {"channel": last.channel, "heard_on": last.heard_on, "place": last.place}
        same |= {OWNER: request.POST[OWNER]} if OWNER in request.POST else {}
        plan = last.plan
        same |= {} if plan.subjects == DEPUTY else {"plan": plan.code}  # the page keeps the words for its subjects
        return redirect(reverse("add_opinion", query={"assessment": last.assessment_id or nobody_in(plan), **same}))

    return answer(
        request,
        _add_opinion,
        OpinionForm(posted(request), request.FILES or None, by=request.membership, initial=request.GET.dict()),
        template="opinion/add_opinion.html",
        facts={"is_open": request.method == "POST" or collectable(request.membership).exists()},
        message=_("Opinion recorded. Add another?"),
        then=next_one,
        edits=False,
    )


def _add_opinion(*, assessment: Assessment | Plan, tags: list[str], by: Membership, **heard: Any) -> Opinion:
    if isinstance(assessment, Assessment):
        return collecting_actions.add_opinion(assessment=assessment, tags=tags, by=by, **heard)
    said = collecting_actions.Heard(**heard)
    return collecting_actions.add_opinion_about_nobody(plan=assessment, heard=said, tags=tags, by=by)


@require_http_methods(["GET", "POST"])
def import_opinions(request: MemberRequest) -> HttpResponse:
    """A list from Excel, taken over as a whole or not at all."""
    IMPORT.permit_role(request.membership)
    # a list that arrives after the closing is read as well: its rows are told why they come too late
    about = within_reach if request.method == "POST" else collectable
    plans = Plan.objects.filter(pk__in=about(request.membership).values("plan"))
    plan = get_object_or_404(plans, code=request.GET["plan"]) if "plan" in request.GET else plans.first()
    if plan:
        speak_of(plan.subjects)
    form = ListForm(posted(request), request.FILES or None)
    return answer(
        request,
        partial(_import_file, plan=plan),
        form,
        template="opinion/import_opinions.html",
        facts={"plan": plan, "plans": plans},
        then=lambda page: page,
    )


def _import_file(*, plan: Plan | None, file: UploadedFile[bytes], by: Membership) -> HttpResponse:
    if plan is None:
        raise ValidationError(_("No plan is currently collecting opinions."))
    return receive_table(OpinionsImporter(by, plan.code), file.name or "", file.read())


def reviewed_assessment(request: MemberRequest, code: str) -> Assessment:
    """A deputy whom the current user reviews, or 404. `is_read`: the user reads voters' own words about them."""
    by = request.membership
    found = reviewed_by(by).annotate(is_read=Exists(read_by(by).filter(pk=OuterRef("pk"))))
    return get_object_or_404(found.select_related("plan", "mandate__deputy", "result"), code=code)


def reviewed_plan(request: MemberRequest, code: str) -> Plan:
    """A plan in which the current user reviews somebody, or 404."""
    reviewed = reviewed_by(request.membership).filter(plan=OuterRef("pk"))
    return get_object_or_404(Plan.objects.filter(Exists(reviewed)).select_related("congress"), code=code)


@require_safe
def moderate_opinions(request: MemberRequest, code: str) -> HttpResponse:
    return _moderation_page(request, reviewed_assessment(request, code), {})


def _moderation_page(request: MemberRequest, assessment: Assessment, facts: Mapping[str, object]) -> HttpResponse:
    page = OpinionsPage(assessment, request.membership)
    table = SummaryTable(page.lines)
    table.title = _("Opinions about %(name)s") % {"name": page.subject.name}
    close = offer_recording(forms.Form(), request, CLOSE, assessment) if page.is_open else None
    facts = {"page": page, "close": close, "following": next_after(request.membership, assessment), **facts}
    return render_list(request, table, "opinion/moderate_opinions.html", facts, excel=request.method != "POST")


@require_safe
def my_opinions(request: MemberRequest) -> HttpResponse:
    """What a deputy reads of the opinions collected, the last year first: the words and how often they were said."""
    by = request.membership
    own = Assessment.objects.filter(plan__congress_id=by.congress_id, mandate__deputy_id=by.deputy_id or 0)
    by_year = summaries_with_wordings(list(own.select_related("plan").order_by("-plan__year"))).items()
    rows = [(assessment.plan.year, *line) for assessment, lines in by_year for line in lines]
    return render_list(request, MyOpinionsTable(rows), "opinion/my_opinions.html", {"has_reported": bool(by_year)})


@require_POST
def close_collection(request: MemberRequest, code: str) -> HttpResponse:
    assessment = reviewed_assessment(request, code)
    return answer(
        request,
        partial(collecting_actions.close_collection, assessment=assessment),
        offer_recording(forms.Form(request.POST), request, CLOSE, assessment),
        template=partial(_moderation_page, request, assessment),
        name="close",
        then=redirect("moderate_opinions", code),  # the page itself says that it is closed, when and by whom
    )


@require_POST
def close_collections(request: MemberRequest) -> HttpResponse:
    """End the collection about everybody whom the current user reviews, in one step."""
    ADD.permit_role(request.membership)
    with transaction.atomic():
        closed = list(closable(request.membership))
        close_all(closed, request.membership)
    message = _("Deputies whose collection was closed: %(count)s.") % {"count": len(closed)}
    messages.success(request, message)
    if unread := waiting_for(request.membership).count():
        messages.warning(request, _("Opinions waiting: %(count)s") % {"count": unread})
    return redirect("list_opinions")


@require_POST
def reopen_collection(request: MemberRequest, code: str) -> HttpResponse:
    assessment = reviewed_assessment(request, code)
    return answer(
        request,
        partial(collecting_actions.reopen_collection, assessment=assessment),
        ReasonForm(request.POST),
        template=partial(_moderation_page, request, assessment),
        name="reopen",
        message=_("Collection reopened. Both actions are on record."),
        then=redirect("moderate_opinions", code),
    )
