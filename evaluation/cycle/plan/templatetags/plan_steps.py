from typing import Any

from django import template

from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.presenters.later_steps import later_steps as steps_for
from evaluation.cycle.plan.steps import has_step

register = template.Library()


@register.inclusion_tag("plan/later_steps.html", takes_context=True)
def later_steps(context: template.Context, plan: Plan) -> dict[str, Any]:
    """The plan's optional steps, one button each; nothing before their turn has come."""
    steps = steps_for(plan, context["request"].membership)
    return {"plan": plan, "steps": steps, "csrf_token": context.get("csrf_token")}


register.filter(has_step)
