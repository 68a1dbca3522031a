"""A teller's access ends with the vote."""

from datetime import timedelta

from django.db.models import Q
from django.utils import timezone

from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.models import StepDone
from evaluation.cycle.meeting.states import BEFORE, NOT_OVER
from evaluation.cycle.plan.models import SECOND_REPORTS, Plan

CLEARING_UP = timedelta(hours=12)  # after the last step: the sheets are printed and the minutes completed


def open_to_teller(by: Membership) -> Q:
    """Selects the congress's meetings that are to come, are being held, or have just ended.

    A second report tells of a poor result, so it opens only on its day.
    """
    just_held = StepDone.objects.filter(at__gt=timezone.now() - CLEARING_UP).values("meeting")
    second_reports = Plan.objects.filter(SECOND_REPORTS, congress=by.congress_id)
    is_ahead = Q(plan__in=second_reports, starts_at__date__gt=timezone.localdate(), state__in=BEFORE)
    return Q(plan__congress=by.congress_id) & (Q(state__in=NOT_OVER) | Q(pk__in=just_held)) & ~is_ahead
