import secrets

from evaluation.core.actions import atomic_action
from evaluation.duty.models import CalendarAddress
from evaluation.roster.models import Membership


@atomic_action
def renew_calendar_address(*, by: Membership) -> CalendarAddress:
    """Generate a new secret calendar URL, invalidating the previous one."""
    made, _new = CalendarAddress.objects.update_or_create(member=by, defaults={"secret": secrets.token_urlsafe(24)})
    return made
