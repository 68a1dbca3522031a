"""What the home page says after the site had to take another port."""

from evaluation.base.core.installation.ports import recent_port_change
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import NOT_OVER


def port_change_facts(who: Membership) -> dict[str, object]:
    """Return the change and the meetings whose slips lead to the former port; nothing for those who print none."""
    if who.role not in {Role.ORGANISER, Role.ADMINISTRATOR} or not (change := recent_port_change()):
        return {}
    meetings = Meeting.objects.filter(
        plan__congress=who.congress, state__in=NOT_OVER, hall_address__endswith=f":{change.before}"
    )
    return {"port_change": change, "meetings_on_former_port": meetings if who.role == Role.ORGANISER else ()}
