"""What the user is told after correcting an entry of a year that has left the office in part."""

from django.contrib import messages
from django.http import HttpRequest
from django.utils.translation import gettext as _

from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState


def warn_of_what_stays(request: HttpRequest, plan: Plan) -> None:
    if Plan.objects.filter(pk=plan.pk, upward_report__isnull=False).exists():
        words = _("The report to the higher level stays as it was filed. You can correct it on the archive page.")
        messages.warning(request, words)
    if plan.state in {PlanState.SEALED, PlanState.FINISHED}:
        words = _("The sealed archive does not change. If it tells of this entry, seal a correction on its page.")
        messages.warning(request, words)
