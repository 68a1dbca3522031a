from collections.abc import Callable
from functools import partial

from django.contrib import messages
from django.db import transaction
from django.db.models import Q, QuerySet
from django.forms import BaseForm
from django.http import FileResponse, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from evaluation.core.forms import ReasonForm
from evaluation.core.models import Todo
from evaluation.core.tables import render_list
from evaluation.core.transitions import Transition
from evaluation.core.views import answer
from evaluation.plan.models import Assessment
from evaluation.plan.relations import reader
from evaluation.rectification import actions
from evaluation.rectification.forms import (
    MeasureForm,
    ProblemForm,
    ProgressForm,
    SuggestForm,
    WordsForm,
)
from evaluation.rectification.models import Item
from evaluation.rectification.presenters import ItemPage, ListPage
from evaluation.rectification.queries import DONE, visible_to
from evaluation.rectification.raised import candidates
from evaluation.rectification.tables import ItemsTable
from evaluation.rectification.todos import CLOSE
from evaluation.rectification.transitions import (
    ADD,
    CLOSE_LIST,
    HAND_IN,
    PLAN,
    REOPEN,
    REOPEN_LIST,
    REPORT,
    RETURN,
    SIGN_OFF,
    SUGGEST,
)
from evaluation.roster.models import Membership
from evaluation.roster.requests import MemberRequest
from evaluation.roster.states import Role


def page_of(request: MemberRequest, code: str) -> ItemPage:
    """The item as the current user may see it, or 404."""
    return ItemPage(get_object_or_404(visible_to(request.membership), code=code), request.membership)


def assessment_of(by: Membership, code: str) -> Assessment:
    """A deputy whose list the current user may see, or 404."""
    seen = Q(plan__congress=by.congress_id) if by.role == Role.PRESIDIUM else reader(by)
    found = Assessment.objects.filter(seen).select_related("plan", "mandate__deputy")
    return get_object_or_404(found, code=code)


@require_safe
def list_items(request: MemberRequest) -> HttpResponse:
    """Items by date; `?show=overdue|open|all`."""
    today = timezone.localdate()
    found = visible_to(request.membership).order_by("due_on", "pk")
    show = request.GET.get("show", "all" if "q" in request.GET else "open")
    if show == "overdue":
        found = found.filter(due_on__lt=today).exclude(state__in=DONE)
    elif show == "open":
        found = found.exclude(state__in=DONE)
    facts = {"show": show, "to_close": lists_to_close(request.membership).count()}
    return render_list(request, ItemsTable(found), "rectification/list_items.html", facts)


@require_safe
def item(request: MemberRequest, code: str) -> HttpResponse:
    return render(request, "rectification/item.html", _item_context(page_of(request, code)))


def _item_context(page: ItemPage) -> dict[str, object]:
    seen = {
        "measure": page.item.measure,
        "responsible": page.item.responsible or page.deputy.distinct_name,
        "due_on": page.item.due_on,
        "lock_version": page.item.lock_version,
    }
    return {
        "page": page,
        "measure": MeasureForm(initial=seen, prefix="measure"),
        "progress": ProgressForm(prefix="progress"),
        "words": WordsForm(prefix="words"),
        "suggest": SuggestForm(prefix="suggest"),
    }


@require_safe
def list_of(request: MemberRequest, code: str) -> HttpResponse:
    return render(
        request, "rectification/list_of.html", _list_context(request, assessment_of(request.membership, code))
    )


def _list_context(request: MemberRequest, assessment: Assessment) -> dict[str, object]:
    return {"page": ListPage(assessment, request.membership), "form": ProblemForm()}


@require_POST
def add_item(request: MemberRequest, code: str) -> HttpResponse:
    """Add a problem to the list, either typed in or picked from the opinions and comments."""
    assessment = assessment_of(request.membership, code)
    ADD.permit(request.membership, assessment)
    known = {found.key: found.origin for found in candidates(assessment)}
    return answer(
        request,
        partial(actions.add_item, assessment=assessment, raised=known.get(request.POST.get("raised", ""))),
        ProblemForm(request.POST),
        template="rectification/list_of.html",
        facts=partial(_list_context, request, assessment),
        message=_("Problem added to the list."),
        then=redirect("list_of_items", code),
    )


def lists_to_close(by: Membership) -> QuerySet[Assessment]:
    """The lists on which nothing is left to do, and that this person may close."""
    asked = list(Todo.objects.filter(kind=CLOSE.name, congress=by.congress_id).values_list("subject_id", flat=True))
    return CLOSE_LIST.open_to(by).filter(pk__in=asked) if asked else Assessment.objects.none()


@require_POST
def close_lists(request: MemberRequest) -> HttpResponse:
    """Close all completed lists that this user may close, in one transaction."""
    CLOSE_LIST.permit_role(request.membership)
    with transaction.atomic():
        closed = [
            actions.close_list(assessment=one, by=request.membership) for one in lists_to_close(request.membership)
        ]
    messages.success(request, _("Lists closed: %(count)s.") % {"count": len(closed)})
    return redirect("list_items")


@require_POST
def close_list(request: MemberRequest, code: str) -> HttpResponse:
    assessment = assessment_of(request.membership, code)
    leave_open = request.POST.get("leave_open") == "yes"
    actions.close_list(assessment=assessment, leave_open=leave_open, by=request.membership)
    return redirect("list_of_items", code)  # no message: the page shows who closed it and when


@require_POST
def reopen_list(request: MemberRequest, code: str) -> HttpResponse:
    assessment = assessment_of(request.membership, code)
    REOPEN_LIST.permit(request.membership, assessment)
    return answer(
        request,
        partial(actions.reopen_list, assessment=assessment),
        ReasonForm(request.POST),
        template="rectification/list_of.html",
        facts=partial(_list_context, request, assessment),
        name="reopen",
        message=_("List reopened. Both actions are on record."),
        then=redirect("list_of_items", code),
    )


@require_safe
def evidence(request: MemberRequest, code: str, number: int) -> FileResponse:
    """A file of evidence, always as a download."""
    found = get_object_or_404(page_of(request, code).item.evidence, pk=number)
    return FileResponse(found.file.open("rb"), as_attachment=True, filename=found.name)


def _step(
    request: MemberRequest,
    code: str,
    transition: Transition[Item],
    do: Callable[..., object],
    name: str,
    form: BaseForm,
    message: str,
) -> HttpResponse:
    """Run an action with the form's data. `name` is the form's template variable."""
    page = page_of(request, code)
    transition.permit(request.membership, page.item)
    return answer(
        request,
        partial(do, item=page.item),
        form,
        template="rectification/item.html",
        facts=_item_context(page) | {name: form},
        message=message,
        then=redirect("item", code),
    )


@require_POST
def plan_item(request: MemberRequest, code: str) -> HttpResponse:
    stored_day = visible_to(request.membership).filter(code=code).values_list("due_on", flat=True).first()
    form = MeasureForm(request.POST, prefix="measure", initial={"due_on": stored_day})
    return _step(request, code, PLAN, actions.plan_item, "measure", form, _("Measure recorded."))


@require_POST
def suggest_item(request: MemberRequest, code: str) -> HttpResponse:
    form = SuggestForm(request.POST, prefix="suggest")
    message = _("Suggestion drafted. Check it, then submit it.")
    return _step(request, code, SUGGEST, actions.suggest_item, "suggest", form, message)


@require_POST
def report_progress(request: MemberRequest, code: str) -> HttpResponse:
    form = ProgressForm(request.POST, request.FILES, prefix="progress")
    return _step(request, code, REPORT, actions.report_progress, "progress", form, _("Progress recorded."))


@require_POST
def hand_in_item(request: MemberRequest, code: str) -> HttpResponse:
    return _step_with_text(request, code, HAND_IN, actions.hand_in_item, "text", _("Item submitted for sign-off."))


@require_POST
def return_item(request: MemberRequest, code: str) -> HttpResponse:
    return _step_with_text(
        request, code, RETURN, actions.return_item, "remarks", _("Item returned with your comments.")
    )


@require_POST
def sign_off_item(request: MemberRequest, code: str) -> HttpResponse:
    return _step_with_text(request, code, SIGN_OFF, actions.sign_off_item, "remarks", _("Item signed off."))


@require_POST
def reopen_item(request: MemberRequest, code: str) -> HttpResponse:
    return _step_with_text(
        request, code, REOPEN, actions.reopen_item, "reason", _("Item reopened. Both actions are on record.")
    )


def _step_with_text(
    request: MemberRequest, code: str, transition: Transition[Item], do: Callable[..., object], takes: str, message: str
) -> HttpResponse:
    """Run an action with one text argument, whose name is given in `takes`."""

    def with_words(*, words: str, **facts: object) -> None:
        do(**facts, **{takes: words})

    form = WordsForm(request.POST, prefix="words")
    return _step(request, code, transition, with_words, "words", form, message)
