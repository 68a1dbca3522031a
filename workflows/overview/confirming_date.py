"""The home page asks the office to confirm the date after the computer's clock has jumped."""

from django.contrib import messages
from django.db import transaction
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from evaluation.base.core.audit import log_event
from evaluation.base.core.installation.clock import believe_date, read_clock
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role

OF_THE_OFFICE = frozenset({Role.ORGANISER, Role.ADMINISTRATOR})


def _confirmer(request: MemberRequest) -> Membership | None:
    return next((by for by in (request.membership, *request.memberships) if by.role in OF_THE_OFFICE), None)


def clock_facts(request: MemberRequest) -> dict[str, object]:
    """Return template context: the clock jump that this user may confirm, and the trusted time for expiring drafts."""
    clock = read_clock()
    return {
        "jumped_clock": clock if clock.is_in_doubt and _confirmer(request) else None,
        "believed_now": None if clock.is_in_doubt else clock.now,
    }


@require_POST
@transaction.atomic
def confirm_date(request: MemberRequest) -> HttpResponse:
    """Confirm the computer's date, but only if it is still the date that the page showed."""
    if (by := _confirmer(request)) is None:
        raise Http404
    today = timezone.localdate().isoformat()
    if request.POST.get("day") == today and read_clock().is_in_doubt:
        believe_date()
        log_event(by, "clock.confirm_date", by.congress, day=today)
        messages.success(request, _("The date is confirmed."))
    return redirect("my_todos")
