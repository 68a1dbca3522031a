"""Pages on which the office brings points in: one item by hand, a ledger, or opening balances."""

from django.core.exceptions import ValidationError
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import answer_form, posted
from evaluation.base.core.views import answer, only_who_may, year_asked
from evaluation.base.roster.errors import UnreadableTable
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.views.table_imports import receive_table
from evaluation.outcomes.points import actions
from evaluation.outcomes.points.forms.tables import BalancesForm, HandEntryForm, LedgerForm
from evaluation.outcomes.points.importers import BalancesImporter, LedgerImporter
from evaluation.outcomes.points.importing.kept_files import year_of_totals
from evaluation.outcomes.points.queries import table_of
from evaluation.outcomes.points.transitions import ENTER, IMPORT_LEDGER


def _year(request: MemberRequest) -> int:
    return min(year_asked(request), timezone.localdate().year)


@require_http_methods(["GET", "POST"])
@only_who_may(ENTER)
def enter_points(request: MemberRequest) -> HttpResponse:
    by, year = request.membership, _year(request)
    if (table := table_of(by.congress, year)) is None:
        return render(request, "points/enter.html", {"year": year})
    return answer(
        request,
        actions.enter_points,
        HandEntryForm(posted(request), congress_id=by.congress_id, rules=table.rules, year=year),
        template="points/enter.html",
        facts={"year": year},
        message=_("Entry recorded."),
        then=redirect(reverse("enter_points", query={"year": year})),
        edits=False,
    )


@require_http_methods(["GET", "POST"])
@only_who_may(IMPORT_LEDGER)
def import_ledger(request: MemberRequest, *, balances: bool = False) -> HttpResponse:
    by, year = request.membership, _year(request)
    sent = posted(request), request.FILES or None
    form = BalancesForm(*sent, year=year) if balances else LedgerForm(*sent)
    importer = BalancesImporter if balances else LedgerImporter

    def receive(*, file_name: str, data: bytes, until: object = None, **_typed: object) -> HttpResponse:
        target = until or year
        if balances and (titled := year_of_totals(data)) and titled != year:
            today = timezone.localdate()
            if request.POST.get("until") or titled > today.year:
                reason = _("The sheet's title says %(titled)s, not %(year)s. Correct the title, or the day above.")
                raise ValidationError({"table": reason % {"titled": titled, "year": year}})
            target = today if titled == today.year else titled
        try:
            return receive_table(importer(by, str(target)), file_name, data)
        except UnreadableTable as refusal:
            raise ValidationError({"table": str(refusal)}) from refusal

    context = {
        "year": year,
        "balances": balances,
        "table_in_force": table_of(by.congress, year),
        "kind": importer.kind,
    }
    return answer_form(request, receive, form, template="points/import.html", facts=context, then=lambda page: page)
