"""The page of a plan's public matters."""

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from evaluation.base.core.views import answer, only_for
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.queries import plans_seen_by
from evaluation.cycle.plan.states import IN_FORCE, Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.rectification.matters.papers import letters_about, reminders_about
from evaluation.cycle.rectification.matters.sheet import MattersSheet


@require_http_methods(["GET", "HEAD", "POST"])
@only_for(Role.ORGANISER)
def matters_sheet(request: MemberRequest, code: str) -> HttpResponse:
    by = request.membership
    plan = get_object_or_404(plans_seen_by(by).filter(congress=by.congress_id, state__in=IN_FORCE), code=code)
    sheet = MattersSheet(request, plan)

    def facts() -> dict[str, object]:
        standing = [matter for matter in sheet.shown if matter.entries]
        return {
            "letters": list(letters_about(plan, (matter.row for matter in standing))),
            "reminders": reminders_about(plan, standing, timezone.localdate()),
            "has_step": has_step(plan, Stage.RECTIFICATION),
            "done": sum(matter.is_done for matter in standing),
            "total": len(standing),
        }

    template, back = "rectification/matters_sheet.html", redirect("matters_sheet", code)
    return answer(request, sheet.save, sheet, template=template, facts=facts, message=_("Matters saved."), then=back)
