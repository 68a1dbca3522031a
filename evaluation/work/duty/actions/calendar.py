import secrets

from evaluation.base.core.actions import atomic_action
from evaluation.base.roster.models import Membership
from evaluation.work.duty.models import CalendarAddress


@atomic_action
def renew_calendar_address(*, by: Membership) -> CalendarAddress:
    """Generate a new secret calendar URL, invalidating the previous one."""
    made, _new = CalendarAddress.objects.update_or_create(member=by, defaults={"secret": secrets.token_urlsafe(24)})
    return made
