"""The timeline on a plan's page. The plan's app cannot import the progress of its stages."""

from typing import Any

from django import template

from evaluation.cycle.plan.presenters.plan import PlanPage
from workflows.overview.timeline import Timeline

register = template.Library()


@register.inclusion_tag("workflows/timeline.html")
def plan_timeline(page: PlanPage) -> dict[str, Any]:
    """Render the plan's stages in their order, with the office's own steps among them."""
    timeline, is_inside = Timeline(page.plan, page.reader), page.plan.congress_id == page.reader.congress_id
    opens = "change_own_step" if page.can["add_own_step"] else "own_step"
    return {"timeline": timeline, "step_page": opens if is_inside else ""}
