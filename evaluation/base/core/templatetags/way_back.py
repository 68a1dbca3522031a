"""Template tags for undo links, and for the warning that an action cannot be undone."""

from typing import Any

from django import template
from django.db.models import Model

from evaluation.base.core.hooks import REVERSALS
from evaluation.base.core.transitions import allowed_among
from evaluation.base.core.undoing.way_back import IRREVERSIBLE

register = template.Library()


@register.inclusion_tag("way_back/links.html", takes_context=True)
def ways_back(context: template.Context, row: Model | None, *names: str) -> dict[str, Any]:
    """Render links to those of the named reversals that the user may apply to the row now. At most one query."""
    transitions = [REVERSALS[name].transition for name in names]
    offered = allowed_among(context["request"].membership, transitions, row) if row else []
    reversals = [REVERSALS[transition.name] for transition in offered]
    return {"links": [(reversal.url(row), reversal.button) for reversal in reversals] if row else []}


@register.inclusion_tag("way_back/rows.html", takes_context=True)
def ways_back_among(context: template.Context, name: str, **lookups: object) -> dict[str, Any]:
    """Render an undo link for each row that matches `lookups` and that the user may undo now. At most one query."""
    reversal, by = REVERSALS[name], context["request"].membership
    rows = reversal.transition.open_to(by).filter(**lookups) if reversal.transition.role_may(by) else ()
    return {"button": reversal.button, "links": [(reversal.url(row), reversal.about(row)) for row in rows]}


@register.inclusion_tag("way_back/none.html")
def no_way_back(name: str) -> dict[str, Any]:
    """Render the reason why the named transition cannot be undone. Put this tag above the action's button."""
    return {"reason": IRREVERSIBLE[name].reason}
