"""The term's table, on the page and in Excel. On the page a year is one cell; in Excel each measure has a column."""

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Any

from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from documents.speaking import in_chinese
from evaluation.base.core.tables import Column, Table
from evaluation.base.core.wording import join_clauses
from evaluation.cycle.result.held_reports import result_of
from evaluation.outcomes.appraisal.presenters.file_year import FileYear, dated_problem, votes_without_grade
from evaluation.outcomes.figures.term.account import DeputyTerm, TermAccount, marked_outcome, origin_of
from evaluation.outcomes.figures.term.papers import term_sheet

_SHORT_NAME = 4  # signs; a longer one may have to break on a phone
_BREAK = SafeString("<br>")
_LINK = '<a href="{}">{}</a>'


class _YearColumn(Column):
    def __init__(self, heading: str, year: int, **options: Any) -> None:
        super().__init__(heading, accessor="name_order", **options)
        self.year = year

    def render(self, record: DeputyTerm) -> object:  # type: ignore[override]  # called by name
        told = record.years.get(self.year)
        if told is None:
            return record.report_in(self.year)
        further = format_html_join(" · ", _LINK, self._links(record, told))
        links = [format_html("<small>{}</small>", further)] if further else []
        if not told.outcome:
            return SafeString("<br>".join(["—", *links]))
        notes = [format_html('<span class="state wait">{}</span>', note) for note in record.notes_in(self.year)]
        return SafeString("<br>".join([*self._report_lines(record, told), *notes, *links]))

    def _in_duty_file(self, record: DeputyTerm) -> str:
        return f"{record.duty_file_address}#year-{self.year}"

    def _report_lines(self, record: DeputyTerm, told: FileYear) -> Iterator[str]:
        """Yield the lines of each of the year's reports, or what became of the one that was planned."""
        if not told.reports:
            yield format_html(_LINK, self._in_duty_file(record), told.outcome)
        for report in told.reports:
            result, origin = result_of(report), origin_of(report, told)
            address = reverse("result", args=[result.assessment.code]) if result else self._in_duty_file(record)
            link = format_html(_LINK, address, marked_outcome(report))
            yield format_html('{} <small class="soft nowrap">{}</small>', link, origin) if origin else link
            for votes in votes_without_grade(report):
                yield format_html('<small class="nowrap">{}</small>', votes)

    def _links(self, record: DeputyTerm, told: FileYear) -> Iterator[tuple[str, str]]:
        """Yield each further fact of the year after the address of its ground."""
        in_duty_file = self._in_duty_file(record)
        if told.invited:
            yield in_duty_file, told.attended
        if told.points:
            yield f"{record.points_address}?year={self.year}", _("Duty points: %(points)s") % {"points": told.points}
        if told.appraisal_code and told.band_in_words:
            yield reverse("deputy_appraisal", args=[told.appraisal_code, record.mandate.pk]), told.band_in_words
        elif told.band_in_words:
            yield in_duty_file, told.band_in_words

    def value(self, record: DeputyTerm) -> object:
        return record.report_in(self.year)


class _AttendanceColumn(_YearColumn):
    def value(self, record: DeputyTerm) -> object:
        told = record.years.get(self.year)
        return told.attended if told and told.invited else ""


class _PointsColumn(_YearColumn):
    def value(self, record: DeputyTerm) -> object:
        told = record.years.get(self.year)
        return Decimal(told.points) if told and told.points else None


class _BandColumn(_YearColumn):
    def value(self, record: DeputyTerm) -> object:
        told = record.years.get(self.year)
        return told.with_honour(told.band) if told else ""


class TermTable(Table):
    list_key = "figures.term"
    looks = "cards brief named"
    has_title_row = True
    name = Column(gettext_lazy("Name"), order_by="name_order")
    constituency = Column(gettext_lazy("Constituency"), order_by="constituency")
    group = Column(gettext_lazy("Group"), order_by="group_order")
    problems = Column(gettext_lazy("Open problems"), accessor="problems_in_words", order_by="open_count")
    standing = Column(gettext_lazy("Reports this term"), order_by="times_reported")
    service = Column(gettext_lazy("Time in office"), visible=False)

    def __init__(self, account: TermAccount, rows: Sequence[DeputyTerm], title: str) -> None:
        self.account, self.title = account, title
        years = dict(_year_columns(account))
        places = "constituency", "group"
        super().__init__(
            list(rows),
            extra_columns=list(years.items()),
            sequence=("name", *places, *years, "..."),
            exclude=[place for place in places if not any(getattr(row, place) for row in account.rows)],
        )

    def notes(self) -> Sequence[str]:
        with in_chinese():
            paper = term_sheet(self.account, self.data.data)
        day = timezone.localdate()
        return paper.coverage, paper.note, f"{paper.round.issuer}\u3000\u3000{day.year}年{day.month}月{day.day}日"

    def complete(self, rows: Sequence[DeputyTerm]) -> None:
        self.account.fill(rows)

    def render_name(self, value: str, record: DeputyTerm) -> SafeString:
        looks = "nowrap" if len(value) <= _SHORT_NAME else ""
        link = format_html('<a class="{}" href="{}">{}</a>', looks, record.duty_file_address, value)
        notes = join_clauses(filter(None, [record.seat, record.service]))
        return format_html('{}<br><small class="soft">{}</small>', link, notes) if notes else link

    def value_name(self, value: str) -> str:
        return value

    def render_problems(self, record: DeputyTerm) -> str:
        earlier = reverse("list_items", fragment="earlier") if record.open_count else ""
        links = [
            (reverse("item", args=[code]) if code else earlier, dated_problem(words, year))
            for year, words, code in record.open_problems
        ]
        return format_html_join(_BREAK, '<a href="{}">{}</a>', links) or "—"

    def value_problems(self, value: str) -> str:
        return value

    def render_standing(self, value: str, record: DeputyTerm) -> str:
        return value if record.reported else format_html('<span class="state wait">{}</span>', value)

    def value_standing(self, value: str) -> str:
        return value


def _year_columns(account: TermAccount) -> Iterator[tuple[str, Column]]:
    for year in account.years:
        named = {"year": year}
        yield f"year_{year}", _YearColumn(_("Year %(year)s") % named, year, order_by=f"order_by_year__{year}")
        if account.has("attendance", year):
            yield f"attendance_{year}", _AttendanceColumn(_("Attendance in %(year)s") % named, year, visible=False)
        if account.has("points", year):
            yield f"points_{year}", _PointsColumn(_("Points in %(year)s") % named, year, visible=False)
        if account.has("band", year):
            yield f"band_{year}", _BandColumn(_("Appraisal in %(year)s") % named, year, visible=False)
