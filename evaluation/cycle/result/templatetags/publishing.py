"""The publication that a plan asks for, on the pages that lead past it."""

from typing import Any

from django import template

from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.follow_up.queries import publishable
from evaluation.cycle.result.follow_up.transitions import PUBLISH

register = template.Library()


@register.inclusion_tag("result/to_publish.html", takes_context=True)
def results_to_publish(context: template.Context, plan: Plan) -> dict[str, Any]:
    """Tell the office how many results wait to be published."""
    by = context["request"].membership
    if not (rules_of(plan).published_later and plan.congress_id == by.congress_id and PUBLISH.role_may(by)):
        return {}
    return {"plan": plan, "waiting": publishable().filter(assessment__plan=plan).count()}
