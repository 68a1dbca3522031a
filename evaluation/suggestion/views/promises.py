from django.db.models import Exists, OuterRef, Subquery
from django.http import HttpResponse
from django.views.decorators.http import require_safe

from evaluation.cases.models import Promise
from evaluation.cases.states import Outcome
from evaluation.core.tables import render_list
from evaluation.roster.requests import MemberRequest
from evaluation.suggestion.models import Handling
from evaluation.suggestion.queries import visible_to
from evaluation.suggestion.tables import PromisesTable


@require_safe
def promises(request: MemberRequest) -> HttpResponse:
    """List the promises in replies visible to the user, earliest due date first."""
    lead = Handling.objects.filter(suggestion=OuterRef("case"), leads=True).values("department__name")[:1]
    seen = visible_to(request.membership).filter(pk=OuterRef("case"))
    found = Promise.objects.filter(Exists(seen)).select_related("case")
    shown = request.GET.get("show", Outcome.OPEN)
    shown = shown if shown in Outcome.values else Outcome.OPEN
    rows = found.filter(outcome=shown).annotate(lead=Subquery(lead)).order_by("due_on", "pk")
    tabs = [(one, one.label) for one in Outcome if one != Outcome.REPLACED]
    return render_list(request, PromisesTable(rows), "suggestion/promises.html", {"show": shown, "tabs": tabs})
