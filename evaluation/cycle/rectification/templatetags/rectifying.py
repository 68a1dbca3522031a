from typing import Any

from django import template
from django.db.models import Exists

from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.queries import TO_CARRY, deputy_in_office, later_copies
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import Participation
from evaluation.cycle.rectification.adding import may_add_stage, proposed_last_day
from evaluation.cycle.rectification.forms.steps import StageForm
from evaluation.cycle.rectification.problems.courses import courses_of
from evaluation.cycle.rectification.queries import open_earlier_problems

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
    put_off = about.opinions.none() if about.participation == Participation.ACTIVE else about.opinions.filter(TO_CARRY)
    may_report, is_carried = put_off.values_list(deputy_in_office(), Exists(later_copies())).first() or (False, False)
    return {"courses": courses_of(about), "is_put_off": may_report, "is_carried": is_carried}


@register.inclusion_tag("rectification/still_followed.html", takes_context=True)
def still_followed(context: template.Context, plan: Plan, about: Assessment | None = None) -> dict[str, Any]:
    """Show the office the open imported problems of a plan's deputies, or of one, so that it types none again."""
    by = context["request"].membership
    if by.role != Role.ORGANISER:
        return {}
    listed = plan.assessments.filter(pk=about.pk) if about else plan.assessments.all()
    deputies = listed.values("mandate__deputy")
    return {"earlier": open_earlier_problems(by).filter(mandate__deputy__in=deputies, year__lt=plan.year)}
