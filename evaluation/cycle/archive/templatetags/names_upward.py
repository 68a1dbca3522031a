from typing import Any

from django import template

from evaluation.cycle.archive.papers.names_upward import has_chosen_names, nameable
from evaluation.cycle.plan.models import Plan

register = template.Library()


@register.inclusion_tag("archive/names_upward.html", takes_context=True)
def names_upward(context: template.Context, plan: Plan) -> dict[str, Any]:
    """The choice to name the addressee's own deputies, where there is one to make."""
    count = nameable(plan)
    return {
        "plan": plan,
        "nameable": count,
        "with_names": count and has_chosen_names(plan),
        "back": context["request"].path,
    }
