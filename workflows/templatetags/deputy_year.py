"""A deputy's year on the deputy's page. The plan's app cannot import the later stages."""

from typing import Any

from django import template

from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import IN_FORCE
from workflows.overview.deputy_year import DeputyYear

register = template.Library()


@register.inclusion_tag("workflows/deputy_year.html")
def deputy_year(about: Assessment, reader: Membership) -> dict[str, Any]:
    """Render the year of a plan that is in force. An administrator reads none of its parts."""
    is_told = about.plan.state in IN_FORCE and reader.role != Role.ADMINISTRATOR
    return {"year": DeputyYear(about, reader) if is_told else None, "about": about, "plan": about.plan}
