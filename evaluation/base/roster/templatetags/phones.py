"""`{% phones_notice %}` warns that phones cannot open the page's QR codes and offers a button to fix it.

`{% same_network %}` stands beside a printed code, and says so if only phones on the office's network can open it.
"""

from typing import Any

from django import template

from documents.addresses import is_local_address
from evaluation.base.core.installation.addresses import can_be_switched, refused_address
from evaluation.base.roster.requests import phones_reach, printed_address
from evaluation.base.roster.transitions import OPEN_TO_PHONES

register = template.Library()


@register.inclusion_tag("roster/phones_notice.html", takes_context=True)
def phones_notice(context: dict[str, Any]) -> dict[str, Any]:
    request = context["request"]
    return {
        "lost": not phones_reach(request),
        **same_network(context),
        "may_open": can_be_switched() and OPEN_TO_PHONES.role_may(request.membership),
        "back": request.get_full_path(),
        "csrf_token": context.get("csrf_token"),
    }


@register.inclusion_tag("roster/same_network.html", takes_context=True)
def same_network(context: dict[str, Any]) -> dict[str, bool]:
    return {"is_local": is_local_address(printed_address(context["request"], "/"))}


@register.inclusion_tag("roster/phones_refused.html")
def phones_refused() -> dict[str, str]:
    return {"port": refused_address().rpartition(":")[2]}
