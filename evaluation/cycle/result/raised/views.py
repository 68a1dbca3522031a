"""The page of the sheet, with the blank forms, the poster and what came in by other ways."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.html import format_html
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from evaluation.base.core.views import answer
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.queries import reviewed_by, within_reach
from evaluation.cycle.opinion.states import ABOUT_NOBODY
from evaluation.cycle.opinion.transitions import ADD_WORDS
from evaluation.cycle.opinion.views.opinions import reviewed_plan
from evaluation.cycle.plan.queries import due_on
from evaluation.cycle.plan.states import PlanState, Stage
from evaluation.cycle.result.raised.gathering import count_waiting
from evaluation.cycle.result.raised.late_sheet import LateSheet
from evaluation.cycle.result.raised.sheet import OpinionSheet

_QUOTED = 20  # characters


@require_http_methods(["GET", "POST"])
def opinion_sheet(request: MemberRequest, code: str) -> HttpResponse:
    """It stays while something of this save waits. Else it returns to the year, or with `?then=telling` to that."""
    plan, by = reviewed_plan(request, code), request.membership
    off_the_list = reviewed_by(by).filter(plan=plan, code=request.GET.get("about", "").replace("\0", ""))
    about = off_the_list.exclude(pk__in=within_reach(by).values("pk")).first()
    if about or (request.GET.get("about") == ABOUT_NOBODY and plan.state != PlanState.RUNNING):
        late = LateSheet(request, plan, about)
        stay = redirect(request.get_full_path())
        return answer(request, late.save, late, template="result/late_sheet.html", message=_("Saved."), then=stay)
    sheet = OpinionSheet(request, plan)
    facts = {"may_add_words": ADD_WORDS.role_may(by)}
    nobody_in = [plan.pk] if by.role == Role.ORGANISER else []

    def go_on(saved: int) -> HttpResponse:
        if saved:
            counts = {"saved": saved, "released": sheet.released}
            messages.success(request, _("Opinions saved: %(saved)s. Released: %(released)s.") % counts)
        _warn_of_late_days(request, sheet)
        for item_code, text in sheet.no_longer_problems.items():
            said = _("No longer a problem, but still on the rectification list and in papers: %s.")
            said %= f"“{Truncator(text).chars(_QUOTED)}”"
            link = reverse("item", args=[item_code]), _("Open the item and take it off")
            messages.warning(request, format_html('{} <a href="{}">{}</a>', said, *link))
        if sheet.still_listed:
            said = _(
                "Referred or set aside, but still on the rectification list: %(count)s. "
                "An item stays open until it is done or dropped."
            )
            messages.warning(request, said % {"count": sheet.still_listed})
        if sheet.cleaned_data.get("closes"):
            messages.success(request, _("Collection closed."))
        if sheet.left_waiting:
            said = _("Opinions waiting: %(count)s. Read each one, give it its kind, and tick it.")
            messages.warning(
                request, said % {"count": max(count_waiting(list(sheet.read), nobody_in), sheet.left_waiting)}
            )
        elif sheet.cleaned_data.get("closes") and (unread := count_waiting(list(sheet.read), nobody_in)):
            said = _("Opinions that wait, and have not been passed on: %s.") % unread
            messages.warning(request, format_html('<a href="{}">{}</a>', request.path, said))
        if sheet.left_waiting or sheet.is_narrowed:
            return redirect(request.get_full_path())
        return redirect("telling_sheet" if request.GET.get("then") == "telling" else "year_of", code)

    return answer(request, sheet.save, sheet, template="result/raised_sheet.html", facts=facts, then=go_on)


def _warn_of_late_days(request: MemberRequest, sheet: OpinionSheet) -> None:
    """Notes are often typed weeks later, and the day that the sheet proposes is then wrong."""
    last = due_on(sheet.plan, Stage.OPINIONS) if sheet.heard_today else None
    if last and last < timezone.localdate():
        said = _(
            "Opinions without a day count as heard today, after the plan's last day for collecting (%(last)s): "
            "%(count)s. Papers give that day."
        ) % {"last": date_format(last), "count": len(sheet.heard_today)}
        address = reverse("opinion_sheet", args=[sheet.plan.code], query={"source": sheet.heard_today[0].channel})
        messages.warning(request, format_html('{} <a href="{}">{}</a>', said, address, _("Correct their days")))
