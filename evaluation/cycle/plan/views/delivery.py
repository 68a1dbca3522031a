"""Who speaks and who reports in writing, for a whole list at once."""

from django.core.paginator import Paginator
from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from documents.forms.stale_pages import is_merged
from evaluation.base.core.transitions import allowed
from evaluation.base.core.views import answer
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.actions.assessments import set_delivery
from evaluation.cycle.plan.forms.deputies import WrittenForm
from evaluation.cycle.plan.presenters.choosing import A_PAGE
from evaluation.cycle.plan.queries import listed_in
from evaluation.cycle.plan.states import Delivery
from evaluation.cycle.plan.transitions import CHOOSE, PUBLISH, SET_DELIVERY
from evaluation.cycle.plan.views.common import page_of


@require_http_methods(["GET", "POST"])
def choose_delivery(request: MemberRequest, code: str) -> HttpResponse:
    """Tick those who report in writing. Only ticks that the user changed are saved."""
    page = page_of(request, code)
    CHOOSE.permit(request.membership, page.plan)
    changeable = SET_DELIVERY.open_to(request.membership).filter(plan=page.plan).order_by("order", "pk")
    everybody = listed_in(page.plan, changeable)
    listed = Paginator(everybody, A_PAGE).get_page(request.GET.get("page"))
    reason = _("As the plan provides") if page.is_draft else ""
    elsewhere = everybody[: max(listed.start_index() - 1, 0)] + everybody[listed.end_index() :]
    form = WrittenForm(posted(request), assessments=list(listed), reason=reason, elsewhere=elsewhere)

    def save(*, written: list[str], shown: str, reason: str, by: Membership) -> None:
        changed = set(written) ^ set(form.initial["written"] if is_merged(request) else shown.split())
        with transaction.atomic():
            for about in changeable.filter(code__in=changed):
                delivery = Delivery.WRITTEN if about.code in written else Delivery.ORAL
                set_delivery(assessment=about, delivery=delivery, reason=reason, by=by)

    def go_on(_saved: None) -> HttpResponse:
        if listed.has_next():
            return redirect(f"{request.path}?page={listed.next_page_number()}")
        return redirect("publish_plan" if allowed(request.membership, PUBLISH, page.plan) else "plan", code)

    return answer(
        request,
        save,
        form,
        template="plan/choose_delivery.html",
        facts={"page": page, "listed": listed},
        message=_("Form of report saved."),
        then=go_on,
    )
