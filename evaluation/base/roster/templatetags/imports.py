from django import template
from django.db.models import Q, QuerySet
from django.template import RequestContext
from django.utils.module_loading import autodiscover_modules

from evaluation.base.roster.hooks import IMPORTERS
from evaluation.base.roster.importing.replacing import ReplacingImporter
from evaluation.base.roster.models import TableImport
from evaluation.base.roster.transitions import UNDO_TABLE_IMPORT

register = template.Library()
MOST_SHOWN = 5  # besides those that can be replaced


@register.inclusion_tag("roster/recent_imports.html", takes_context=True)
def recent_imports(context: RequestContext, kind: str, target: str | int = "", also: str = "") -> dict[str, object]:
    """List the last imports of this kind whose target begins so, and all that can still be replaced.

    `also` is a further kind that the same page takes.
    """
    autodiscover_modules("importers")
    own = TableImport.objects.filter(UNDO_TABLE_IMPORT.who(context["request"].membership), kind__in=(kind, also))
    saved = own.filter(target__startswith=str(target)).exclude(saved_at=None)
    replaceable = _standing(saved.filter(kind=kind)) if issubclass(IMPORTERS[kind], ReplacingImporter) else set()
    shown = saved.filter(Q(pk__in=saved.values("pk")[:MOST_SHOWN]) | Q(pk__in=replaceable))
    return {"imports": shown.defer("data", "undo", "removed").select_related("by__user"), "replaceable": replaceable}


def _standing(saved: QuerySet[TableImport]) -> set[int]:
    standing = saved.filter(undone_at=None, replaced_by=None).exclude(undo={}, removed__isnull=True)
    return set(standing.values_list("pk", flat=True))
