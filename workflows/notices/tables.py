"""The table of the call list."""

from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.tables import Column, Table, TemplateColumn
from evaluation.base.core.wording import join_clauses


class CallsTable(Table):
    """Lists whom to call and what to say, on one page for printing. Phone numbers stay text to keep leading zeros."""

    list_key = "notices.calls"
    title = _("Call list")
    per_page = 1000
    whom = Column(_("Name"))
    phone = Column(
        _("Phone"),
        accessor="call__phone",
        linkify=lambda value: f"tel:{value}" if value else None,
    )
    text = Column(_("What to say"))
    done = TemplateColumn(pgettext_lazy("call", "Done"), "notices/call_made.html")

    def render_text(self, value: str) -> str:
        return join_clauses(value.split("\n"))

    def value_text(self, value: str) -> str:
        return value

    def render_phone(self, value: str) -> str:
        return value or gettext("no number on record")

    def value_phone(self, value: str) -> str:
        return value
