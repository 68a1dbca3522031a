"""What the list of opinions shows of all three ways in."""

from typing import Any

from django import template

from evaluation.base.core.tables import looked_for
from evaluation.cycle.result.raised.searching import referrals, search_raised

register = template.Library()


@register.inclusion_tag("result/raised_lists.html", takes_context=True)
def raised_beside_opinions(context: template.Context) -> dict[str, Any]:
    """Show what a search finds in the hall and on ballots; without a search, who got each referral."""
    request = context["request"]
    if typed := looked_for(request):
        return {"hits": search_raised(request.membership, typed)}
    return {"referrals": referrals(request.membership, all_years=not context["is_narrowed"])}
