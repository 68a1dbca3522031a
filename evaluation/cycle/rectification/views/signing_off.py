"""The page on which several items are signed off at once."""

from django import forms
from django.contrib import messages
from django.core.paginator import Paginator
from django.db.models import Max, Prefetch
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from documents.forms.paging import TURN
from documents.forms.seen import decides_on
from documents.forms.stale_pages import conflict_in, remember, saving, unlock
from evaluation.base.cases.models import Step
from evaluation.base.core.forms.fields import TicksField
from evaluation.base.core.views import do_each
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.rectification.actions.items import sign_off_item
from evaluation.cycle.rectification.queries import with_disputes
from evaluation.cycle.rectification.transitions import HAND_IN, SIGN_OFF

PER_PAGE = 50


class _TicksForm(forms.Form):
    is_paged = True
    item = TicksField()


@require_http_methods(["GET", "HEAD", "POST"])
def sign_off_items(request: MemberRequest) -> HttpResponse:
    """Each with what was reported and its photographs. Nothing is ticked beforehand."""
    by = request.membership
    SIGN_OFF.permit_role(by)
    waiting = SIGN_OFF.open_to(by).order_by("assessment", "pk")
    form, ticked, refusal = _TicksForm(posted(request)), request.POST.getlist("item"), conflict_in(request)
    for code, problem, last_step in waiting.values_list("code", "problem").annotate(Max("steps")):
        decides_on(form, problem, problem, last_step, key=code)
    remember(request, form)
    if request.method == "POST" and TURN not in request.POST and not refusal:
        codes = {*ticked, *(request.POST.getlist("shown") if "all" in request.POST else ())}
        chosen = waiting.filter(code__in=codes)
        if not codes:
            messages.warning(request, _("Tick the items that you have checked."))
            return redirect("sign_off_items")
        with saving(request):
            done = do_each(request, lambda item: sign_off_item(item=item, by=by), chosen, chosen=len(codes))
        messages.success(request, _("Items signed off: %(count)s.") % {"count": done})
        return redirect("sign_off_items" if waiting.exists() else "list_items")
    unlock(request)
    reports = Prefetch("steps", Step.objects.filter(action=HAND_IN.name).order_by("-pk"), to_attr="reports")
    rows = with_disputes(waiting).prefetch_related(reports, "evidence")
    page = Paginator(rows, PER_PAGE).get_page(request.GET.get("page"))
    facts = {"page_obj": page, "form": form, "ticked": ticked, "refusal": refusal}
    return render(request, "rectification/sign_off_items.html", facts, status=refusal.status if refusal else 200)
