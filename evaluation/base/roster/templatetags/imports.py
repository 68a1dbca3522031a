from django import template
from django.template import RequestContext

from evaluation.base.roster.models import TableImport
from evaluation.base.roster.transitions import UNDO_TABLE_IMPORT

register = template.Library()
MOST_SHOWN = 5


@register.inclusion_tag("roster/recent_imports.html", takes_context=True)
def recent_imports(context: RequestContext, kind: str, target: str = "") -> dict[str, object]:
    """The last imports of this kind, each with the way to undo it."""
    own = TableImport.objects.filter(UNDO_TABLE_IMPORT.who(context["request"].membership), kind=kind, target=target)
    return {
        "imports": own.exclude(saved_at=None).defer("data", "undo", "removed").select_related("by__user")[:MOST_SHOWN]
    }
