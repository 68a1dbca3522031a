"""The base for lists. One definition of columns gives the page, its phone layout, search, sorting and the Excel file.

Each stage declares its lists in `tables.py`, with the columns of django-tables2:

    class ReportsTable(Table):
        list_key = "report.reports"                                         # stored with the chosen columns
        title = _("Duty reports")                                           # names the Excel file
        search = by_name("deputy__")                                        # what `?q=` looks through
        name = Column(_("Name"), accessor="deputy__distinct_name", order_by="deputy__pinyin",
                      linkify=("report", [A("code")]))                      # the first column names the row
        state = StateColumn(_("State"), marks={"accepted": "done"})         # a choice is shown in words
        words = NumberColumn(_("Words"), order_by="words")                  # with `order_by` it can be sorted
        phone = Column(_("Telephone"), visible=False)                       # in the Excel file only
        actions = TemplateColumn(_("Change"), "report/buttons.html")        # on the page only; `record` is the row

        def render_words(self, record: Report) -> str: ...                  # the cell, if it is more than a value
        def value_words(self, record: Report) -> int: ...                   # the same in the Excel file, if it differs

The view answers with `render_list(request, ReportsTable(reports), "report/reports.html", {...})`; the template says
`{% include "ui/table.html" %}`, and `{% search_box … %}` where `search` is set. The same address with `?format=xlsx`
gives all rows as an Excel file, which a worker makes if they are many. Cells hold dates and numbers as such; the page
writes dates in words. The office can choose the file's columns (`lists/columns.py`), including those in `optional`.
Rows may be a queryset or a list; fetch what the cells show (`select_related`), or every row costs a query.
"""

from dataclasses import replace
from datetime import datetime
from functools import reduce
from operator import or_
from typing import TYPE_CHECKING, Any, ClassVar, TypeGuard, cast

import django_tables2
from django.contrib import messages
from django.core.paginator import Paginator
from django.db.models import CharField, Count, OrderBy, OuterRef, Q, QuerySet, Subquery, TextField
from django.db.models.functions import Coalesce
from django.shortcuts import render
from django.template import Context
from django.template.context_processors import csrf
from django.template.loader import get_template
from django.utils import timezone, translation
from django.utils.functional import cached_property
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext
from django.utils.translation import gettext as _

from documents.downloads import download
from documents.spelling import comparable
from documents.tables import MEDIA_TYPE, Sheet, Value, to_xlsx
from evaluation.base.core.lists.cells import exportable, percent_of, values_of
from evaluation.base.core.lists.columns import Offer, choice_page, columns_asked, is_choosing, is_for_another_platform
from evaluation.base.core.lists.long_exports import leave_to_worker
from evaluation.base.core.lists.name_order import name_key
from evaluation.base.core.lists.natural_order import Natural, any_numerals

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    from django.http import HttpRequest, HttpResponse
    from django.utils.functional import Promise

    from evaluation.base.core.free_text.search import TextSearch


LONGEST = 100  # the maximum length of a search query


class Column(django_tables2.Column):
    """A column that is sortable only if it is given `order_by`."""

    empty_values = ()  # so that `render_…` is called for empty values too

    def __init__(
        self, verbose_name: str | Promise, *, order_by: str | Sequence[str] | None = None, **options: Any
    ) -> None:
        super().__init__(verbose_name, order_by=order_by, orderable=order_by is not None, **options)

    def render(self, value: object, record: object, bound_column: Any) -> object:
        """Return the value. A wrong accessor raises here; django-tables2 would silently show an empty cell."""
        return bound_column.accessor.resolve(record) if value is None else value

    def order(self, queryset: QuerySet[Any], is_descending: bool) -> tuple[QuerySet[Any], bool]:  # noqa: FBT001
        """Sort by this column. Ties keep the list's default order, so that pagination never skips a row."""
        keys = [_sort_key(queryset, key) for key in (self.order_by.opposite if is_descending else self.order_by)]
        return queryset.order_by(*keys, *queryset.query.order_by, "pk"), True


def _sort_key(rows: QuerySet[Any], key: str) -> str | OrderBy:
    """Return the `order_by` term for a key: names sort in the office's order, and other text in natural order."""
    path, descending = key.removeprefix("-"), key.startswith("-")
    if path.endswith("pinyin"):
        return OrderBy(name_key(path.removesuffix("pinyin")), descending=descending)
    field = rows.all().query.resolve_ref(path).output_field
    is_text = isinstance(field, CharField | TextField) and not field.choices
    return OrderBy(Natural(path), descending=descending) if is_text else key


class NumberColumn(Column):
    attrs: ClassVar = {"cell": {"class": "number"}}


class StateColumn(Column):
    """A column that shows a state's label. `marks` maps each state to a CSS class: done, now or late."""

    def __init__(self, verbose_name: str | Promise, *, marks: Mapping[str, str], **options: Any) -> None:
        super().__init__(verbose_name, **options)
        self.marks = marks

    def render(self, value: object, record: object, bound_column: Any) -> object:
        mark = self.marks.get(bound_column.accessor.resolve(record), "")
        return format_html('<span class="state {}">{}</span>', mark, value)

    def value(self, value: object) -> object:
        return value


class TemplateColumn(django_tables2.TemplateColumn):
    """A column rendered by a template. It is not exported by default; if it is, the Excel file has the plain value."""

    def __init__(
        self, verbose_name: str | Promise, template_name: str, *, exclude_from_export: bool = True, **options: Any
    ) -> None:
        options |= {"verbose_name": verbose_name, "exclude_from_export": exclude_from_export}
        super().__init__(template_name=template_name, **options)

    def render(self, table: Table, **cell: Any) -> SafeString:
        template = cast("Any", get_template(self.template_name)).template
        with table.cell_context.push(self.get_context_data(table=table, **cell)):
            return SafeString(template.render(table.cell_context).strip())  # the template has escaped its values

    def value(self, value: object) -> object:
        return value


class Table(django_tables2.Table):
    list_key: ClassVar[str]  # an office's chosen columns are stored under it, so it never changes
    title: str | Promise = ""
    search: Sequence[str] = ()  # the lookups that `?q=` searches; a row matches if any of them does
    reads: Sequence[str] = ()  # if set, only these fields are loaded; use it for models with large rows
    excel_language: str | None = None  # the language of the Excel file, if not the user's
    has_excel = False  # whether to show export links; set it only if a view answers them
    has_title_row = False  # for a list that is printed and signed: Excel gets a title row and no empty columns
    excel_address = ""  # the URL of the export view, if it is not the page's own
    optional: Sequence[str] = ()  # columns that are exported only if the office chooses them, and never shown
    confidential: Q | None = None  # selects the rows that an export for another platform leaves out
    exported: Sequence[str] = ()  # the columns of the export in progress, which `complete` may read
    per_page = 50
    # The CSS classes for phones: "cards brief" puts a row's values on one line; "cards brief named" adds headings.
    looks = "cards"
    counted_ahead = 1000  # rows are counted only this far past the current page, because a full count is slow
    has_more = False  # whether there are more rows than were counted
    search_is_cut = False

    def __init__(self, rows: QuerySet[Any] | Sequence[Any], **options: Any) -> None:
        super().__init__(rows, **{"attrs": {"class": self.looks}, "orderable": False, **options})
        if isinstance(rows, QuerySet) and "order_by" not in options:
            # django-tables2 re-sorts by the ordering keys that match its columns, which can change the order. Undo
            # that.
            if self.data.data.query.order_by[:1] != rows.query.order_by[:1]:
                self._order_by = None  # show no column as the sorted one
            self.data.data = rows

    def complete(self, rows: Sequence[Any]) -> None:
        """Override to add values to the fetched rows, such as sums that are too slow to compute for the whole list."""

    def notes(self) -> Sequence[str]:
        """Return the lines to print below the table in the Excel file."""
        return ()

    def text_search(self, typed: str) -> TextSearch | None:  # noqa: ARG002 - for subclasses
        """Override to answer `?q=` by full-text search instead of the lookups in `search`."""
        return None

    def search_filter(self, typed: str) -> Q:
        """Return a Q that selects the rows matching the search text."""
        if texts := self.text_search(typed):
            return texts.matches()
        return reduce(or_, (word_filter(lookup, typed) for lookup in self.search))

    @cached_property
    def cell_context(self) -> Context:
        """Return one template context for all cells. django-tables2 would run the context processors for each cell."""
        request = getattr(self, "request", None)
        given = getattr(self, "context", Context()).flatten()
        return Context(given | ({"request": request, **csrf(request)} if request else {}))

    @property
    def is_sortable(self) -> bool:
        return any(column.orderable for column in self.columns)


def word_filter(lookup: str, word: str) -> Q:
    """Return a Q that searches for `word` with this lookup.

    A constituency or group also matches if its number is written differently. Other text also matches without the typed
    spaces, as in “tang xiao”. A word without letter case, such as a Chinese one, uses `contains`, because `icontains`
    is slow on PostgreSQL.
    """
    if lookup.endswith(("constituency__name__mentions", "group__name__mentions")) and (pattern := any_numerals(word)):
        return Q(**{lookup: word}) | Q(**{lookup.replace("__mentions", "__regex"): pattern})
    if lookup.endswith("__mentions"):
        return Q(**{lookup: word})
    if word.lower() == word.upper():
        lookup = lookup.replace("__icontains", "__contains")
    spellings = dict.fromkeys(filter(None, (word, comparable(word))))
    return Q(*((lookup, spelling) for spelling in spellings), _connector=Q.OR)


def by_name(path: str = "") -> tuple[str, ...]:
    """Return `search` lookups for part of a name, or the start of its pinyin or initials.

    `path` is the lookup path to the person, and ends in "__".
    """
    return f"{path}name__mentions", f"{path}pinyin__istartswith", f"{path}initials__istartswith"


def number_of(rows: QuerySet[Any], field: str, outer: str = "pk") -> Coalesce:
    """Return a subquery for `annotate` that counts the `rows` whose `field` refers to the outer row."""
    counted = rows.filter(**{field: OuterRef(outer)}).order_by().values(field).annotate(found=Count("*"))
    return Coalesce(Subquery(counted.values("found")), 0)


def looked_for(request: HttpRequest) -> str:
    """Return the search text in `?q=`, cut to `LONGEST` characters because SQLite rejects very long patterns."""
    return request.GET.get("q", "").strip()[:LONGEST]


def wants_excel(request: HttpRequest) -> bool:
    return request.GET.get("format") == "xlsx"


def render_list(
    request: HttpRequest,
    table: Table,
    template: str,
    context: Mapping[str, object] | None = None,
    *,
    excel: bool = True,
) -> HttpResponse:
    """Return one page of the searched and sorted table, or all rows as an Excel file if the request asks for that.

    With `excel=False` the list offers no export.
    """
    table.request, table.has_excel = request, excel
    typed = looked_for(request)
    if typed and table.search:
        table.data.data = table.data.data.filter(table.search_filter(typed))
    if "sort" in request.GET:
        table.order_by = request.GET["sort"]
    if excel and wants_excel(request):
        _leave_out_confidential(request, table)
        return leave_to_worker(request, str(table.title), table.data.data) or table_as_excel(request, table)
    if typed and table.search and (texts := table.text_search(typed)):
        table.search_is_cut = texts.is_cut()
    if _is_model_queryset(table.data.data):
        _count_ahead(table, table.data.data, request.GET.get("page", ""))
    table.paginator = Paginator(table.rows, table.per_page)
    table.page = table.paginator.get_page(request.GET.get("page"))
    table.page.object_list.data = _completed(table, table.page.object_list.data)
    return render(request, template, {"table": table, **(context or {})})


def _leave_out_confidential(request: HttpRequest, table: Table) -> None:
    """Keep confidential rows out of a file for another platform. The page before the file says how many they are."""
    if table.confidential is None or not is_for_another_platform(request):
        return
    rows = table.data.data
    if is_choosing(request) and (count := rows.filter(table.confidential).count()):
        messages.info(request, gettext("Confidential rows that this file leaves out: %(count)s.") % {"count": count})
    table.data.data = rows.exclude(table.confidential)


def table_as_excel(request: HttpRequest, table: Table) -> HttpResponse:
    offer = _offer(table)
    if page := choice_page(request, offer):
        return page
    columns = columns_asked(request, offer)
    table.exported = [column.name for column in columns]
    table.data.data = _completed(table, table.data.data)
    on_progress = getattr(request, "on_progress", None)  # set only when a worker makes the file
    with translation.override(table.excel_language or translation.get_language()):
        lines = []
        for number, line in enumerate(values_of(table, table.exported)):
            lines.append(line)
            if on_progress:
                on_progress(number, len(table.data.data))
        name = str(table.title)
        sheet = Sheet(
            name, [column.heading for column in columns], lines[1:], name * table.has_title_row, table.notes()
        )
        return send_excel(name, [_without_empty_columns(sheet) if table.has_title_row else sheet])


def _without_empty_columns(sheet: Sheet) -> Sheet:
    filled = [at for at in range(len(sheet.heading)) if any(row[at] not in {None, ""} for row in sheet.rows)]
    heading, *rows = ([line[at] for at in filled] for line in (sheet.heading, *sheet.rows))
    return replace(sheet, heading=list(map(str, heading)), rows=rows) if filled else sheet


def _offer(table: Table) -> Offer:
    with translation.override(table.excel_language or translation.get_language()):
        headings = {name: str(column.header) for name, column in exportable(table).items()}
    usual = [name for name in headings if name not in table.optional]
    return Offer(table.list_key, str(table.title), headings, usual)


def rows_as_excel(
    request: HttpRequest,
    list_key: str,
    title: str,
    heading: Sequence[str],
    rows: Sequence[Sequence[Value]],
    *,
    signed: Sequence[str] = (),
) -> HttpResponse:
    """Export plain rows as `table_as_excel` exports a `Table`. The list's page includes `ui/columns_link.html`.

    `signed` holds signature lines to print below the rows. If there are any, the worksheet also gets a title row.
    """
    offer = Offer.of_headings(list_key, title, heading)
    if page := choice_page(request, offer):
        return page
    columns = columns_asked(request, offer)
    cells = (dict(zip(offer.usual, row, strict=False)) for row in rows)
    chosen = [[row.get(column.name) for column in columns] for row in cells]
    return send_excel(
        title, [Sheet(title, [column.heading for column in columns], chosen, title * bool(signed), signed)]
    )


def _count_ahead(table: Table, rows: QuerySet[Any], page: str) -> None:
    """Count the rows only up to `counted_ahead` past this page. If there are more, the page says "more than"."""
    most = (int(page[:6]) if page.isdecimal() else 1) * table.per_page + table.counted_ahead
    count = rows.values("pk").order_by()[: most + 1].count()
    table.has_more = count > most
    table.data._length = min(count, most)  # noqa: SLF001 - where the library keeps its own count


def _is_model_queryset(data: QuerySet[Any] | Sequence[Any]) -> TypeGuard[QuerySet[Any]]:
    """Return whether `data` is a queryset of model instances, and not a `values()` queryset or a list."""
    return isinstance(data, QuerySet) and getattr(data, "_fields", None) is None


def _narrowed(table: Table, rows: QuerySet[Any]) -> QuerySet[Any]:
    if not table.reads:
        return rows.all()
    joined = {path.rpartition("__")[0] for path in table.reads} - {""}
    narrow = rows.select_related(None).only(*table.reads)
    return narrow.select_related(*joined) if joined else narrow


def _completed(table: Table, rows: QuerySet[Any] | Sequence[Any]) -> list[Any]:
    fetched = list(_narrowed(table, rows) if _is_model_queryset(rows) else rows)
    table.complete(fetched)
    return fetched


def as_excel(name: str, heading: Sequence[str], rows: Sequence[Sequence[Value]]) -> HttpResponse:
    """Return the download `name`.xlsx, which has one worksheet of the same name."""
    return send_excel(name, [Sheet(name, heading, rows)])


def statistics_as_excel(name: str, sections: Iterable[Any]) -> HttpResponse:
    """Return an Excel download with all sections of the statistics on one worksheet.

    Each section has a `title` and `lines`. Each line has `words`, `count` and `share`.
    """
    rows = [
        (section.title, line.words, line.count, percent_of(line.share))
        for section in sections
        for line in section.lines
    ]
    return as_excel(name, [_("Section"), _("Statistic"), _("Count"), _("Share (%)")], rows)


def send_excel(name: str, sheets: Iterable[Sheet]) -> HttpResponse:
    """Return an Excel download with these worksheets. Times are converted to local time."""
    local = [replace(sheet, rows=[[_in_local_time(value) for value in row] for row in sheet.rows]) for sheet in sheets]
    return download(to_xlsx(local), f"{name}.xlsx", MEDIA_TYPE)


def _in_local_time(value: Value) -> Value:
    return timezone.localtime(value) if isinstance(value, datetime) else value
