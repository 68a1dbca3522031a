"""The pages of rectification items."""

from functools import partial
from io import BytesIO

from django.contrib import messages
from django.db import transaction
from django.db.models import Exists, OuterRef, Q
from django.http import FileResponse, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from documents.forms.stale_pages import remember
from documents.sandbox.kinds import kind_of
from evaluation.base.core.forms.fields import ReasonForm
from evaluation.base.core.recording import recording
from evaluation.base.core.tables import looked_for, render_list
from evaluation.base.core.transitions import Transition
from evaluation.base.core.views import actor, answer, only_who_may
from evaluation.base.roster.models import Membership, PriorReport
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import SUBJECT_ROLES
from evaluation.cycle.opinion.outstanding import outstanding
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.actions import items, lists
from evaluation.cycle.rectification.evidence import PICTURES, as_handed_out
from evaluation.cycle.rectification.forms.item import ItemForm
from evaluation.cycle.rectification.forms.steps import ClosingDayForm
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.overview import READERS
from evaluation.cycle.rectification.presenters.item import ItemPage
from evaluation.cycle.rectification.presenters.lists import MOST_TO_CHOOSE, ListPage, lists_to_choose, plans_with_sheets
from evaluation.cycle.rectification.queries import (
    OWED_ON,
    earlier_problems,
    lists_visible_to,
    open_earlier_problems,
    standings,
    visible_to,
    with_disputes,
)
from evaluation.cycle.rectification.sheets.closing import lists_to_close
from evaluation.cycle.rectification.signers import OFFICE
from evaluation.cycle.rectification.tables import ItemsTable
from evaluation.cycle.rectification.transitions import (
    ADD,
    CLOSE_LIST,
    END,
    FINISH,
    HAND_IN,
    PLAN,
    REOPEN,
    REOPEN_LIST,
    REPORT,
    RESUME,
    RETURN,
    SETTLE_EARLIER,
    SIGN_OFF,
    SUGGEST,
)
from evaluation.cycle.rectification.views.list_form import ListForm
from evaluation.cycle.result.queries import own_told

LONGEST_NUMBER = 10


def page_of(request: MemberRequest, code: str) -> ItemPage:
    """The item as the current user may see it, or 404."""
    by = request.membership
    rows = with_disputes(visible_to(by), by)
    rows = rows.select_related("assessment__reviewer__user", "opinion", "written", "remark")
    return ItemPage(get_object_or_404(rows, code=code), by)


def assessment_of(by: Membership, code: str) -> Assessment:
    """A deputy whose list the current user may see, or 404."""
    earlier = open_earlier_problems(by).filter(mandate__deputy=OuterRef("mandate__deputy"))
    return get_object_or_404(lists_visible_to(by).annotate(has_earlier_problems=Exists(earlier)), code=code)


@require_safe
def list_items(request: MemberRequest) -> HttpResponse:
    """Items by date; `?show=open|due|overdue|disputed|all`, of a `?year=` and `?group=`. `?deputy=` leads to a list."""
    by = request.membership
    if chosen := request.GET.get("deputy"):
        return redirect("list_of_items", assessment_of(by, chosen).code)
    show = request.GET.get("show", "all" if "q" in request.GET else "open")
    shown = visible_to(by).filter(standings(timezone.localdate(), by).get(show, Q())).order_by(OWED_ON, "pk")
    year, group = (_number(request.GET.get(name, "")) for name in ("year", "group"))
    if year:
        shown = shown.filter(assessment__plan__year=year)
    if group is not None:
        shown = shown.filter(assessment__group=group or None)
    context = {
        "earlier": _earlier_shown(request, show, year, group),
        "show": show,
        "year": year,
        "is_of_group": group is not None,
        "to_close": lists_to_close(by).count(),
        "plans": plans_with_sheets(by),
        "own_result": own_told(by).first() if by.role in SUBJECT_ROLES else None,
        "has_overview": by.role in READERS,
        "lists": partial(lists_to_choose, by, looked_for(request)),
        "most": MOST_TO_CHOOSE,
    }
    return render_list(request, ItemsTable(with_disputes(shown, by)), "rectification/list_items.html", context)


def _earlier_shown(request: MemberRequest, show: str, year: int | None, group: int | None) -> list[PriorReport]:
    """Return the imported problems that belong under the same tab, filters and search as the items."""
    if show not in {"open", "all"} or request.membership.role not in READERS:
        return []
    wanted = Q(is_rectified=False, is_settled=False) if show == "open" else Q()
    if year:
        wanted &= Q(year=year)
    if group is not None:
        wanted &= Q(mandate__group=group or None)
    if typed := looked_for(request):
        wanted &= Q(problem__contains=typed) | Q(mandate__deputy__name__mentions=typed)
    return list(earlier_problems(request.membership).filter(wanted))


def _number(typed: str) -> int | None:
    return int(typed) if typed.isascii() and typed.isdigit() and len(typed) < LONGEST_NUMBER else None


@require_safe
def item(request: MemberRequest, code: str) -> HttpResponse:
    page = page_of(request, code)
    form = remember(request, ItemForm(request, page.item))
    return render(request, "rectification/item.html", _item_context(page, form))


def _item_context(page: ItemPage, form: ItemForm) -> dict[str, object]:
    return {"page": page, "form": form, **form.parts}


@require_safe
def list_of(request: MemberRequest, code: str) -> HttpResponse:
    return render(
        request, "rectification/list_of.html", _list_context(request, assessment_of(request.membership, code))
    )


def _list_context(request: MemberRequest, assessment: Assessment) -> dict[str, object]:
    page = ListPage(assessment, request.membership)
    form = ListForm(None, page)
    return {"page": page, "form": remember(request, form, address=reverse("list_of_items", args=[assessment.code]))}


@require_POST
def add_item(request: MemberRequest, code: str) -> HttpResponse:
    """Save the list's form: what is ticked or typed joins the list."""
    assessment = assessment_of(request.membership, code)
    ADD.permit(request.membership, assessment)
    form = ListForm(request.POST, ListPage(assessment, request.membership))
    return answer(
        request,
        form.save,
        form,
        template="rectification/list_of.html",
        facts=partial(_list_context, request, assessment),
        message=_("Problem added to the list."),
        then=redirect("list_of_items", code),
    )


@require_POST
def close_lists(request: MemberRequest) -> HttpResponse:
    """Close all completed lists that this user may close, in one transaction."""
    CLOSE_LIST.permit_role(request.membership)
    by, form = request.membership, ClosingDayForm(request.POST)
    if not form.is_valid():
        messages.error(request, str(form.errors["closed_on"][0]))
        return redirect("list_items")
    day = form.cleaned_data["closed_on"]
    acting = recording(by, on=day, owner=OFFICE) if day and day != timezone.localdate() else by
    with transaction.atomic():
        closed = [lists.close_list(assessment=one, by=acting) for one in lists_to_close(by)]
    messages.success(request, _("Lists closed: %(count)s.") % {"count": len(closed)})
    for line in outstanding(closed):
        messages.warning(request, line)
    return redirect("list_items")


@require_POST
def close_list(request: MemberRequest, code: str) -> HttpResponse:
    assessment = assessment_of(request.membership, code)
    CLOSE_LIST.permit(request.membership, assessment)
    if ListForm(request.POST, ListPage(assessment, request.membership)).is_filled:
        messages.warning(request, _("The list was not closed, as you had entered a problem."))
        return add_item(request, code)
    leave_open = request.POST.get("leave_open") == "yes"
    lists.close_list(assessment=assessment, leave_open=leave_open, by=request.membership)
    return redirect("list_of_items", code)  # no message: the page shows who closed it and when


@require_POST
def reopen_list(request: MemberRequest, code: str) -> HttpResponse:
    assessment = assessment_of(request.membership, code)
    REOPEN_LIST.permit(request.membership, assessment)
    return answer(
        request,
        partial(lists.reopen_list, assessment=assessment),
        ReasonForm(request.POST),
        template="rectification/list_of.html",
        facts=partial(_list_context, request, assessment),
        name="reopen",
        message=_("List reopened. Both actions are on record."),
        then=redirect("list_of_items", code),
    )


@require_safe
def evidence(request: MemberRequest, code: str, number: int) -> FileResponse:
    """A file of evidence as a download; with `?inline` a photograph is shown."""
    found = get_object_or_404(page_of(request, code).item.evidence, pk=number)
    name, data = as_handed_out(found.name, found.file)
    if "inline" in request.GET and (content_type := PICTURES.get(kind_of(data))):
        return FileResponse(BytesIO(data), content_type=content_type)
    return FileResponse(BytesIO(data), as_attachment=True, filename=name)


def _step(request: MemberRequest, code: str, pressed: Transition[Item], message: str) -> HttpResponse:
    """Save the item's form. A form that is faulty or refused comes back as it was typed."""
    page = page_of(request, code)
    pressed.permit(actor(request, pressed, page.item), page.item)
    form = ItemForm(request, page.item, pressed)
    return answer(
        request,
        form.save,
        form,
        template="rectification/item.html",
        facts=_item_context(page, form),
        message=message,
        then=redirect("item", code),
    )


@require_POST
def plan_item(request: MemberRequest, code: str) -> HttpResponse:
    return _step(request, code, PLAN, _("Measure recorded."))


@require_POST
def suggest_item(request: MemberRequest, code: str) -> HttpResponse:
    drafts = SUGGEST.role_may(request.membership)
    message = _("Suggestion drafted. Check it, then submit it.") if drafts else _("Suggestion recorded as submitted.")
    return _step(request, code, SUGGEST, message)


@require_POST
def report_progress(request: MemberRequest, code: str) -> HttpResponse:
    return _step(request, code, REPORT, _("Progress recorded."))


@require_POST
def hand_in_item(request: MemberRequest, code: str) -> HttpResponse:
    return _step(request, code, HAND_IN, _("Item submitted for sign-off."))


@require_POST
def finish_item(request: MemberRequest, code: str) -> HttpResponse:
    return _step(request, code, FINISH, _("Item marked as done."))


@require_POST
def return_item(request: MemberRequest, code: str) -> HttpResponse:
    return _step(request, code, RETURN, _("Item returned with your comments."))


@require_POST
def sign_off_item(request: MemberRequest, code: str) -> HttpResponse:
    return _step(request, code, SIGN_OFF, _("Item signed off."))


@require_POST
def reopen_item(request: MemberRequest, code: str) -> HttpResponse:
    return _step(request, code, REOPEN, _("Item reopened. Both actions are on record."))


@require_POST
def end_item(request: MemberRequest, code: str) -> HttpResponse:
    return _step(request, code, END, _("Item discontinued. It does not count as rectified."))


@require_POST
def resume_item(request: MemberRequest, code: str) -> HttpResponse:
    return _step(request, code, RESUME, _("Item reopened. Both actions are on record."))


# -- The button beside a problem of the office's list of earlier reports.


@require_POST
@only_who_may(SETTLE_EARLIER)
def settle_earlier_problem(request: MemberRequest, number: int) -> HttpResponse:
    """Mark the problem as done, with `drop` as discontinued, or with `reopen` as open again."""
    report = get_object_or_404(earlier_problems(request.membership), pk=number, is_rectified=False)
    is_settled = "reopen" not in request.POST
    items.settle_earlier_problem(
        report=report, is_settled=is_settled, is_dropped="drop" in request.POST, by=request.membership
    )
    messages.success(
        request,
        _("Recorded. It can be reopened under “All”.") if is_settled else _("The problem is open again."),
    )
    return redirect(reverse("list_items", fragment="earlier"))
