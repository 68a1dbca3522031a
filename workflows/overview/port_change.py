"""Builds the home page's warning after the site had to change its port."""

from evaluation.base.core.installation.ports import recent_port_change
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import NOT_OVER


def port_change_facts(who: Membership) -> dict[str, object]:
    """Return template context: the port change, and the meetings whose printed slips point to the old port.

    It is empty unless the user is an organiser or an administrator and the port changed recently.
    """
    if who.role not in {Role.ORGANISER, Role.ADMINISTRATOR} or not (change := recent_port_change()):
        return {}
    meetings = Meeting.objects.filter(
        plan__congress=who.congress, state__in=NOT_OVER, hall_address__endswith=f":{change.before}"
    )
    return {"port_change": change, "meetings_on_former_port": meetings if who.role == Role.ORGANISER else ()}
