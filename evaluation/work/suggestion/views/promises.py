from django.db.models import Exists, F, OuterRef
from django.db.models.functions import Coalesce
from django.http import HttpResponse
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from evaluation.base.cases.models import Promise
from evaluation.base.cases.promises import CURRENT, with_standing
from evaluation.base.cases.states import Outcome, Standing
from evaluation.base.core.tables import render_list
from evaluation.base.roster.requests import MemberRequest
from evaluation.work.suggestion.queries import visible_to
from evaluation.work.suggestion.tables import PromisesTable

TABS = {"open": Outcome.OPEN.label, "kept": Outcome.KEPT.label, "missed": _("Not delivered on time")}


@require_safe
def promises(request: MemberRequest) -> HttpResponse:
    """List the promises in replies visible to the user, earliest due date first."""
    seen = visible_to(request.membership).filter(pk=OuterRef("case"))
    rows = with_standing(Promise.objects.filter(Exists(seen), CURRENT).select_related("case"))
    shown = request.GET["show"] if request.GET.get("show") in TABS else "open"
    late = rows.filter(standing__in=(Standing.OVERDUE, Standing.KEPT_LATE))
    rows = late if shown == "missed" else rows.filter(outcome=shown)
    rows = rows.annotate(lead=F("department__name"), promised_on=Coalesce("postponed_from", "due_on"))
    table = PromisesTable(rows.order_by("due_on", "pk"))
    return render_list(request, table, "suggestion/promises.html", {"show": shown, "tabs": TABS.items()})
