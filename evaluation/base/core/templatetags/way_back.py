"""Links to the way back, and the warning for a step that has none."""

from typing import Any

from django import template
from django.db.models import Model

from evaluation.base.core.hooks import REVERSALS
from evaluation.base.core.transitions import allowed_among
from evaluation.base.core.undoing.way_back import IRREVERSIBLE

register = template.Library()


@register.inclusion_tag("way_back/links.html", takes_context=True)
def ways_back(context: template.Context, row: Model | None, *names: str) -> dict[str, Any]:
    """Links to those of the named reversals that the reader may apply to the row now. At most one query."""
    transitions = [REVERSALS[name].transition for name in names]
    offered = allowed_among(context["request"].membership, transitions, row) if row else []
    reversals = [REVERSALS[transition.name] for transition in offered]
    return {"links": [(reversal.url(row), reversal.button) for reversal in reversals] if row else []}


@register.inclusion_tag("way_back/rows.html", takes_context=True)
def ways_back_among(context: template.Context, name: str, **lookups: object) -> dict[str, Any]:
    """A link for each row that `lookups` select and the reader may take back now. At most one query."""
    reversal, by = REVERSALS[name], context["request"].membership
    rows = reversal.transition.open_to(by).filter(**lookups) if reversal.transition.role_may(by) else ()
    return {"button": reversal.button, "links": [(reversal.url(row), reversal.about(row)) for row in rows]}


@register.inclusion_tag("way_back/none.html")
def no_way_back(name: str) -> dict[str, Any]:
    """Say, above the button, why the transition of this name cannot be taken back."""
    return {"reason": IRREVERSIBLE[name].reason}
