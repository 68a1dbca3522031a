"""Tables for the library."""

from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from evaluation.base.core.free_text.search import TextSearch
from evaluation.base.core.tables import Column, Table, by_name
from evaluation.work.library.models import TextWords


class TextsTable(Table):
    list_key = "library.texts"
    looks = "cards brief"
    title = _("Library")
    search = ("search_text",)
    name = Column(_("Title"), accessor="title", linkify=("text", [A("code")]), order_by="title")
    shelf = Column(_("Category"), order_by="shelf")
    dated_on = Column(_("Version date"), order_by="dated_on")
    read_by = Column(_("Reading deadline for all deputies"), order_by="read_by")

    def text_search(self, typed: str) -> TextSearch:
        return TextSearch(TextWords, typed)


class ReadersTable(Table):
    list_key = "library.readers"
    title = _("Who has read it")
    search = by_name("deputy__")
    per_page = 100
    name = Column(_("Name"), accessor="distinct_name", order_by="deputy__pinyin")
    group = Column(_("Group"), accessor="group__name", order_by="group__order")
    read_on = Column(_("Date read"), order_by="read_on")
