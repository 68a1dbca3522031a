from typing import Any

from django import template

from evaluation.plan.models import Assessment, Plan
from evaluation.rectification.adding import may_add_stage, proposed_last_day
from evaluation.rectification.forms.steps import StageForm
from evaluation.rectification.problems.courses import courses_of

register = template.Library()


@register.inclusion_tag("rectification/offer.html", takes_context=True)
def offer_rectification(context: template.Context, plan: Plan) -> dict[str, Any]:
    """Offer to add rectification to a year that lacks it, once a problem has been raised."""
    if not may_add_stage(plan, context["request"].membership):
        return {}
    form = StageForm(initial={"last_day": proposed_last_day(plan)})
    return {"plan": plan, "form": form, "csrf_token": context.get("csrf_token")}


@register.inclusion_tag("rectification/courses.html")
def what_became_of(about: Assessment) -> dict[str, Any]:
    """Show the office what became of each thing that was raised about this subject. It holds raw words."""
    return {"courses": courses_of(about)}
