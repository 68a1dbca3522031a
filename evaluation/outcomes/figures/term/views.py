"""The page of a term, with its Excel and Word files, and the upload of earlier reports."""

from functools import cached_property, reduce
from operator import or_

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from documents.speaking import in_chinese
from evaluation.base.core import papers
from evaluation.base.core.tables import by_name, looked_for, render_list, word_filter
from evaluation.base.core.views import answer, only_for, only_who_may
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Term
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.seats.terms import term_on, terms_of
from evaluation.base.roster.states import Role
from evaluation.base.roster.views.table_imports import receive_table
from evaluation.cycle.archive.readers import has_own_untold_in
from evaluation.cycle.plan.transitions import TIE_NAMES
from evaluation.outcomes.appraisal.forms.appraisals import TableFileForm
from evaluation.outcomes.figures.models import GivenTable
from evaluation.outcomes.figures.term import actions
from evaluation.outcomes.figures.term.account import DeputyTerm, TermAccount
from evaluation.outcomes.figures.term.importer import ReportsImporter
from evaluation.outcomes.figures.term.papers import term_sheet
from evaluation.outcomes.figures.term.tables import TermTable
from evaluation.outcomes.figures.term.transitions import GIVE_TABLE, IMPORT_REPORTS

_SHOWN = {
    "": gettext_lazy("All deputies"),
    "never": gettext_lazy("Not reported this term"),
    "open": gettext_lazy("With open problems"),
    "left": gettext_lazy("Left during the term"),
}


class _Selection:
    """What the address asks for: `?term=5&group=3&level=town&show=never&q=王`."""

    def __init__(self, request: MemberRequest, term: Term) -> None:
        asked = request.GET
        self.show = asked["show"] if asked.get("show") in _SHOWN else ""
        self.typed, self.sort = looked_for(request), asked.get("sort", "")
        self.account = TermAccount(
            term,
            request.membership,
            group=asked.get("group", ""),
            level=asked.get("level", ""),
            own_term=asked.get("own_term", ""),
        )

    def rows(self) -> list[DeputyTerm]:
        rows = self.account.rows
        if self.typed:
            named = reduce(or_, (word_filter(lookup, self.typed) for lookup in by_name("deputy__")))
            matching = set(self.account.mandates.filter(named).values_list("pk", flat=True))
            rows = [row for row in rows if row.mandate.pk in matching]
        if self.show == "open" or self.sort.lstrip("-").startswith(("year_", "problems")):
            self.account.fill(rows)
        match self.show:
            case "never":
                return [row for row in rows if not row.reported]
            case "open":
                return [row for row in rows if row.open_count]
            case "left":
                return [row for row in rows if row.has_left]
        return rows

    @property
    def words(self) -> str:
        account = self.account
        level = _("Deputy (%(level)s)") % {"level": account.levels[account.level]} if account.level else ""
        parts = [account.groups.get(account.group or 0), level, self.show and _SHOWN[self.show], self.typed]
        return join_words(str(part) for part in parts if part)

    @property
    def title(self) -> str:
        return _("Duty record of the term: “%(deputies)s”") % {"deputies": self.account.deputies}

    @cached_property
    def is_whole(self) -> bool:
        """Return whether the table is not narrowed, and has nothing that is kept from its reader."""
        account = self.account
        return not (self.words or account.day or has_own_untold_in(account.reader, account.term.number))

    @cached_property
    def given(self) -> list[GivenTable]:
        """Return the times that this table went out, the latest first."""
        given = list(GivenTable.objects.filter(term=self.account.term).select_related("term").reverse())
        return given if given and self.is_whole else []

    def table(self) -> TermTable:
        title = self.title
        return TermTable(self.account, self.rows(), f"{title}（{self.words}）" if self.words else title)


@require_safe
@only_for(Role.ORGANISER, Role.PRESIDIUM)
def term_table(request: MemberRequest) -> HttpResponse:
    """Show a term's table, by default today's. Export with `?format=xlsx`, `?as=word` or `?as=pdf`."""
    congress_id, asked = request.membership.congress_id, request.GET.get("term")
    terms = terms_of(congress_id)
    if not terms:
        return render(request, "figures/term.html")
    named = (term for term in terms if str(term.number) == asked)
    term = next(named, None) if asked else term_on(congress_id, timezone.localdate())
    if term is None:
        raise Http404
    selection = _Selection(request, term)
    if request.GET.get("as") in {"word", "pdf"}:
        return _send_paper(request, selection)
    account = selection.account
    context = {"terms": terms, "term": term, "selection": selection, "account": account, "shown": _SHOWN}
    context |= {"untied": account.untied, "may_tie": TIE_NAMES.role_may(request.membership)}
    return render_list(request, selection.table(), "figures/term.html", context | {"figures": _figures(account)})


def _figures(account: TermAccount) -> list[tuple[str, object]]:
    serving = len(account.serving)
    return [
        (_("Serving deputies"), serving),
        (_("Of them, reported this term"), account.covered),
        (_("Coverage of the term"), account.share),
        (_("Of them, not reported"), serving - account.covered),
    ]


def _send_paper(request: MemberRequest, selection: _Selection) -> HttpResponse:
    with in_chinese():
        table = selection.table()
        table.order_by = selection.sort
        paper = term_sheet(selection.account, list(table.data), selection.words)
    reference = selection.given[0].reference if selection.given else "draft"
    return papers.send_office_paper(request, request.membership.congress, paper, reference)


@require_POST
@only_who_may(GIVE_TABLE)
def give_table(request: MemberRequest, number: int) -> HttpResponse:
    """Record that the table of a term was issued or handed over."""
    term = get_object_or_404(request.membership.congress.terms, number=number)
    actions.give_table(term=term, by=request.membership)
    messages.success(request, _("Recorded. From now on the Word download of the whole table is this copy."))
    return redirect(reverse("term_table", query={"term": number}))


@require_http_methods(["GET", "POST"])
@only_who_may(IMPORT_REPORTS)
def import_reports(request: MemberRequest) -> HttpResponse:
    """Take the office's list of earlier reports to its preview."""

    def receive(*, data: bytes, **_others: object) -> HttpResponse:
        name = str(getattr(request.FILES.get("table"), "name", ""))
        return receive_table(ReportsImporter(request.membership), name, data)

    form = TableFileForm(posted(request), request.FILES or None)
    return answer(request, receive, form, template="figures/import_reports.html", then=lambda preview: preview)
