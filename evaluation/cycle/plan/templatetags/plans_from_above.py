from typing import Any

from django import template

from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.from_above import can_go_down, is_for_towns, is_left_to_towns
from evaluation.cycle.plan.from_above import plans_from_above as offered_to
from evaluation.cycle.plan.transitions import CREATE

register = template.Library()
register.filter(is_for_towns)
register.filter(can_go_down)
register.filter(is_left_to_towns)


@register.inclusion_tag("plan/from_above.html")
def plans_from_above(by: Membership) -> dict[str, Any]:
    """A button for each plan that the congress above has handed down."""
    return {"plans": offered_to(by.congress) if CREATE.role_may(by) else []}
