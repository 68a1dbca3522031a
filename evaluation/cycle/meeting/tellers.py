"""A teller's access ends with the vote."""

from datetime import timedelta

from django.db.models import Q
from django.utils import timezone

from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.models import StepDone
from evaluation.cycle.meeting.states import NOT_OVER

CLEARING_UP = timedelta(hours=12)  # after the last step: the sheets are printed and the minutes completed


def open_to_teller(by: Membership) -> Q:
    """Selects the congress's meetings that are to come, are being held, or have just ended."""
    just_held = StepDone.objects.filter(at__gt=timezone.now() - CLEARING_UP).values("meeting")
    return Q(plan__congress=by.congress_id) & (Q(state__in=NOT_OVER) | Q(pk__in=just_held))
