"""The list of suggestions."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from django.db.models import Q, QuerySet
from django.utils import timezone
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from documents.names import marked
from evaluation.base.cases.deadlines import earliest
from evaluation.base.cases.models import CaseText, Promise
from evaluation.base.cases.promises import standing_badge
from evaluation.base.cases.states import Standing
from evaluation.base.core.free_text.search import TextSearch
from evaluation.base.core.tables import Column, Table
from evaluation.work.suggestion.deadlines import due_on
from evaluation.work.suggestion.figures.particulars import HEADINGS, add_particulars
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.queries import RuleBook, word_of
from evaluation.work.suggestion.states import State
from evaluation.work.suggestion.wording import DELIVERED, MARKS


class SuggestionsTable(Table):
    """Expects a queryset from `listed`. Deadlines are computed from the office's rules."""

    list_key = "suggestion.suggestions"
    title = _("Suggestions")
    search = ("search_text",)
    confidential = Q(is_confidential=True)
    looks = "cards brief named"
    name = Column(_("Title"), accessor="title", linkify=("suggestion", [A("code")]))
    kind = Column(_("Submission type"), accessor="kind", visible=False)
    series = Column(_("Session"), visible=False)
    number = Column(_("Suggestion number"), order_by=("term", "series", "number"))
    first_signer = Column(_("Deputy"))
    lead = Column(_("Handling unit"), order_by="lead")
    state = Column(_("Status"), order_by="state")
    due = Column(_("Due"), accessor="clock_from")

    def __init__(self, rows: QuerySet[Suggestion], book: RuleBook, *, particulars: bool = False) -> None:
        """`particulars`: also offer the columns that only the office may read."""
        self.optional = tuple(HEADINGS) if particulars else ()
        extra = [
            (name, Column(HEADINGS[name], accessor=f"particulars__{name}", visible=False)) for name in self.optional
        ]
        super().__init__(rows, extra_columns=extra)
        self.book = book

    def complete(self, rows: Sequence[Suggestion]) -> None:
        if set(self.exported) & set(self.optional):
            add_particulars(rows)

    def text_search(self, typed: str) -> TextSearch:
        return TextSearch(CaseText, typed, [word_of(self.book.congress_id)])

    def render_first_signer(self, record: Suggestion, value: str) -> str:
        return marked(value, vars(record)["signer_mark"]) if value else ""

    value_first_signer = render_first_signer

    def render_due(self, record: Suggestion) -> date | None:
        promised: date | None = record.promised_on  # type: ignore[attr-defined]  # annotated by `listed`
        return earliest(promised, due_on(record, self.book.on(record.clock_from)))

    value_due = render_due

    def render_state(self, record: Suggestion, value: str) -> SafeString:
        due = self.render_due(record)
        mark = "late" if due and due < timezone.localdate() else "now" if record.is_planned else MARKS[record.state]
        return format_html('<span class="state {}">{}</span>', mark, self.value_state(record, value))

    def value_state(self, record: Suggestion, value: str) -> str:
        is_delivered = record.state == State.ANSWERED and (vars(record)["replied_in"] or record.turn) < record.turn
        return str(DELIVERED) if is_delivered else record.get_state_display() if record.is_planned else value


class PromisesTable(Table):
    """Promises with their unit, due date and standing. Expects a queryset from `with_standing`."""

    list_key = "suggestion.promises"
    title = _("Promises")
    search = ("text__contains", "case__title__contains", "lead__mentions")
    confidential = Q(case__suggestion__is_confidential=True)
    text = Column(_("Promised action"), linkify=("suggestion", [A("case__code")]))
    of = Column(_("Suggestion"), accessor="case__title")
    lead = Column(_("Handling unit"), order_by="lead")
    first_due_on = Column(_("Complete by"), order_by="promised_on")
    due_on = Column(_("Postponed to"), order_by="due_on")
    outcome = Column(_("Status"), order_by="standing")
    note = Column(_("Delivery details"))

    def render_due_on(self, record: Promise) -> date | str:
        return record.due_on if record.postponed_from else ""

    value_due_on = render_due_on

    def render_outcome(self, record: Promise) -> SafeString:
        return standing_badge(record)

    def value_outcome(self, record: Any) -> str:
        return str(Standing(record.standing).label)
