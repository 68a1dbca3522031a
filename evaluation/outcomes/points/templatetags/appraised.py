from django import template
from django.template import RequestContext

from evaluation.outcomes.points.appraised import too_late_for_appraisal

register = template.Library()


@register.inclusion_tag("points/appraisal_is_final.html", takes_context=True)
def appraisal_is_final(context: RequestContext, year: int) -> dict[str, str]:
    """Says so on a page that shows or changes the points of that year."""
    return {"words": too_late_for_appraisal(context["request"].membership.congress_id, year)}
