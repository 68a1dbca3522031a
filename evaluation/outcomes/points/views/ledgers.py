"""Pages that score a ledger kept in Excel. It has the preview of every table, and is not saved."""

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.transitions import allowed
from evaluation.base.core.views import only_who_may
from evaluation.base.roster.errors import UnreadableTable
from evaluation.base.roster.importing.importer import Importer
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.views.table_imports import receive_table
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.records import Reading
from evaluation.outcomes.points.forms.tables import LedgerForm
from evaluation.outcomes.points.models import PointsTable
from evaluation.outcomes.points.presenters.tables import MoveRow, TablePage
from evaluation.outcomes.points.queries import table_of
from evaluation.outcomes.points.schemes import presets, table_data
from evaluation.outcomes.points.transitions import ADOPT, DRAW_UP, EDIT
from evaluation.outcomes.points.trial.comparing import Move, compare_reading, compare_year
from evaluation.outcomes.points.trial.ledger_file import ledger_layout, ledger_of
from evaluation.outcomes.points.trial.replay import Outcome, replay
from evaluation.outcomes.points.wording import limits_of, name_of, total_of


class LedgerTrial(Importer):
    """The target is the code of the table of points that is tried."""

    kind = "ledger"
    button = gettext_lazy("Score ledger")

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        self.table = get_object_or_404(PointsTable, congress=by.congress_id, code=target)
        EDIT.permit_role(by)
        self.year = timezone.localdate().year - 1
        known = table_of(by.congress, self.year + 1)
        self.old = known.rules if known and known != self.table else None

    @property
    def layout(self) -> Layout:
        return ledger_layout(self.table.rules)

    @property
    def back(self) -> str:
        return reverse("try_points", args=[self.target])

    def show(self, request: MemberRequest, reading: Reading) -> HttpResponse:
        return self.page(request, LedgerForm(), compare_reading(reading, self.table.rules, self.old))

    def page(self, request: MemberRequest, form: LedgerForm, moves: list[Move], left_out: int = 0) -> HttpResponse:
        context = {
            "table": self.table,
            "form": form,
            "year": self.year,
            "may_adopt": allowed(self.by, ADOPT, self.table),
            "left_out": left_out,
            "moves": [MoveRow.of(move) for move in moves],
            "old": any(move.before for move in moves),
            "moving": sum(move.moves for move in moves),
            "here": self.back,
        }
        return render(request, "points/try_table.html", context, status=422 if form.errors else 200)


class GroupLedgerTrial(Importer):
    """The target is the key of a preset for groups or villages."""

    kind = "group-ledger"
    button = gettext_lazy("Score ledger")

    def __init__(self, by: Membership, target: str = "") -> None:
        DRAW_UP.permit_role(by)
        self.tables = {key: table for key, table in presets().items() if table.subject != "deputy"}
        super().__init__(by, target if target in self.tables else next(iter(self.tables)))
        self.rules = self.tables[self.target]

    @property
    def layout(self) -> Layout:
        return ledger_layout(self.rules)

    @property
    def back(self) -> str:
        return reverse("points_of_groups", query={"by": self.target})

    def show(self, request: MemberRequest, reading: Reading) -> HttpResponse:
        return self.page(request, LedgerForm(), replay(self.rules, ledger_of(reading, self.rules).people))

    def page(self, request: MemberRequest, form: LedgerForm, outcomes: list[Outcome]) -> HttpResponse:
        context = {
            "page": TablePage(PointsTable(data=table_data(self.rules))),
            "form": form,
            "here": self.back,
            "tables": [(key, name_of(table), key == self.target) for key, table in self.tables.items()],
            "rows": [(outcome.name, total_of(outcome), limits_of(outcome)) for outcome in outcomes],
        }
        return render(request, "points/groups.html", context, status=422 if form.errors else 200)


def _received(trial: Importer, form: LedgerForm) -> HttpResponse | None:
    """None if no ledger was sent, or if the form now says what is wrong with it."""
    try:
        if form.is_valid():
            return receive_table(trial, form.cleaned_data["file_name"], form.cleaned_data["data"])
    except UnreadableTable as refusal:
        form.add_error("table", str(refusal))
    return None


@require_http_methods(["GET", "POST"])
@only_who_may(EDIT)
def try_points(request: MemberRequest, code: str) -> HttpResponse:
    """Last year under the new table: from the duty records, or from a ledger kept in Excel."""
    trial, form = LedgerTrial(request.membership, code), LedgerForm(posted(request), request.FILES or None)
    return _received(trial, form) or trial.page(
        request, form, *compare_year(trial.table.congress, trial.year, trial.table.rules, trial.old)
    )


@require_http_methods(["GET", "POST"])
@only_who_may(DRAW_UP)
def points_of_groups(request: MemberRequest) -> HttpResponse:
    """Score an uploaded ledger of deputy groups or villages against a preset."""
    trial = GroupLedgerTrial(request.membership, request.GET.get("by", ""))
    form = LedgerForm(posted(request), request.FILES or None)
    return _received(trial, form) or trial.page(request, form, [])
