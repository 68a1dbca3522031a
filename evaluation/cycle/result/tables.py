"""Lists of results: exactly what the reader sees on the pages, counts and shares as numbers."""

from typing import TYPE_CHECKING, Any

from django.db.models import prefetch_related_objects
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from documents.grades import glossed
from evaluation.base.core.lists.cells import percent_of
from evaluation.base.core.tables import Column, NumberColumn, StateColumn, Table
from evaluation.cycle.meeting.count.standing_words import StandingsTable, by_rank, counts_table, results_table
from evaluation.cycle.meeting.models import AgendaItem
from evaluation.cycle.plan.presenters.subject_column import SubjectColumn
from evaluation.cycle.plan.subjects import subject_columns
from evaluation.cycle.result.papers.results import votes_in_words
from evaluation.cycle.result.presenters.result import Row, named_standings, rule_of, totals_of
from evaluation.cycle.result.queries import left_out_note, notified_on, way_of_counting

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence
    from datetime import date

    from documents.tables import Value
    from evaluation.cycle.meeting.models import Meeting
    from evaluation.cycle.result.models import Result


class ResultsTable(Table):
    list_key = "result.results"
    title = _("Results")
    sorts_by_index = False
    reads = (
        "grade",
        "standing_json",
        "state",
        "notified_at",
        "tally__times_typed",
        "assessment__code",
        "abstained",
        "invalid_rows",
        "poll_code",
        "tally__meeting",
        "assessment__plan__year",
        "assessment__plan__congress__name",
        *subject_columns("assessment__"),
    )
    name = SubjectColumn(
        _("Deputy"),
        "assessment__",
        linkify=("result", [A("assessment__code")]),
    )
    year = Column(_("Year"), accessor="assessment__plan__year", order_by="assessment__plan__year")
    grade = Column(_("Grade"), accessor="summary")
    state = StateColumn(_("Status"), order_by="state", marks={})
    notified_at = Column(_("Date notified"), visible=False)
    counted = Column(_("Way of counting"), accessor="tally_id", visible=False, empty_values=())
    congress = Column(_("Congress"), accessor="assessment__plan__congress__name")
    meeting = Column(_("Meeting"), accessor="meeting_title")
    votes = Column(_("Votes received"), accessor="pk")

    def complete(self, rows: Sequence[Any]) -> None:
        """A deputy may also stand on the agenda of a meeting that gave no result."""
        prefetch_related_objects(rows, "grades")
        items = AgendaItem.objects.filter(assessment__in=[row.assessment_id for row in rows], meeting__adds_to=None)
        listed = list(items.values_list("assessment", "meeting", "meeting__poll_code", "meeting__title"))
        by_tally = {(about, meeting): title for about, meeting, _poll, title in listed}
        by_poll = {(about, poll): title for about, _meeting, poll, title in listed}
        for row in rows:
            row.meeting_title = (
                by_tally.get((row.assessment_id, row.tally.meeting_id), "")
                if row.tally
                else by_poll.get((row.assessment_id, row.poll_code), "")
            )

    def render_votes(self, record: Result) -> str:
        return votes_in_words(record)

    def value_grade(self, record: Result) -> str:
        return record.summary if record.standing_json else record.grade

    def value_counted(self, record: Result) -> str:
        return way_of_counting(record)

    def value_notified_at(self, record: Result) -> date | None:
        return notified_on(record)


def figures_of(result: Result) -> list[list[Value]]:
    """A line for each grade, then what was not given to one, then the ballots of the meeting."""
    if named := named_standings([result]):
        table = counts_table(named)
        cells = (pair for row in table.rows for pair in zip(table.columns, row.cells, strict=True))
        listed: list[tuple[str, str | int]] = [*cells, (gettext("Vote result"), result.summary), *totals_of(result)]
        return [[label, as_number(figure), None] for label, figure in listed]
    lines: list[list[Value]] = [[grade, count, percent_of(share)] for grade, count, share in Row(result).cells]
    others = [(gettext("abstentions"), result.abstained), (gettext("invalid rows"), result.invalid_rows)]
    lines += [[label, figure, None] for label, figure in [*others, *totals_of(result)]]
    return [*lines, [way_of_counting(result), None, None]] if result.tally_id else lines


class ResultSheetTable(Table):
    """The results of one meeting in the order of the agenda. The Excel file has the ballots in each line, too."""

    list_key = "result.result_sheet"
    title = _("Evaluation vote results")
    number = NumberColumn(_("No."), visible=False)
    name = Column(_("Deputy"), linkify=("result", [A("code")]))

    def __init__(self, results: Sequence[Result]) -> None:
        self.left_out = left_out_note(results)
        if self.left_out:
            self.title = _("Evaluation vote results (without the reader's own)")
        if named := named_standings(results):
            self._of_standings(results, results_table(named, in_order=True))
            return
        lines = [_line(number, result) for number, result in enumerate(results, 1)]
        super().__init__(lines, extra_columns=list(_columns_after_name(results[0])) if results else [])

    def _of_standings(self, results: Sequence[Result], table: StandingsTable) -> None:
        """The best first."""
        lines = [
            _line(number, result) | {f"figure{index}": cell for index, cell in enumerate(row.cells)}
            for number, (result, row) in enumerate(zip(results, table.rows, strict=True), 1)
        ]
        places = [by_rank(standing) for _name, standing in named_standings(results)]
        columns: list[tuple[str, Column]] = [
            (f"figure{index}", FigureColumn(heading)) for index, heading in enumerate(table.columns)
        ]
        columns += [pair for pair in _columns_after_name(results[0]) if pair[0].startswith(("total", "state", "count"))]
        ranked = [lines[index] for index in sorted(range(len(lines)), key=places.__getitem__)]
        super().__init__(ranked, extra_columns=columns)

    def render_grade(self, value: str) -> str:
        return format_html("<strong>{}</strong>", glossed(value))

    def value_grade(self, value: str) -> str:
        return value


def as_number(figure: str | int) -> Value:
    """A printed figure for Excel."""
    if isinstance(figure, int) or not figure.replace(".", "", 1).isdecimal():
        return figure
    return float(figure) if "." in figure else int(figure)


class FigureColumn(NumberColumn):
    def value(self, value: str) -> Value:
        return as_number(value)


class VotesColumn(NumberColumn):
    """The votes for one grade, and on the page their share beside them."""

    def render(self, value: Any, record: object, bound_column: Any) -> object:  # noqa: ARG002 - as its base
        return format_html("{} <small>{}</small>", *value)

    def value(self, value: tuple[int, str]) -> int:
        return value[0]


def _columns_after_name(first: Result) -> Iterator[tuple[str, Column]]:
    for index, (grade, _count, _share) in enumerate(Row(first).cells):
        yield f"votes{index}", VotesColumn(glossed(grade))
        yield f"share{index}", NumberColumn(f"{grade} (%)", visible=False)
    yield "abstained", NumberColumn(_("abstentions"))
    yield "invalid", NumberColumn(_("invalid rows"))
    for index, (label, _figure) in enumerate(totals_of(first)):
        yield f"total{index}", NumberColumn(label, visible=False)
    if rule_of(first):
        yield "grade", Column(_("Grade"))
    yield "state", Column(_("Status"), attrs={"cell": {"class": "no-print nowrap"}})
    if first.tally_id:
        yield "counted", Column(_("Way of counting"), visible=False)


def _line(number: int, result: Result) -> dict[str, object]:
    row = Row(result)
    line: dict[str, object] = {
        "number": number,
        "name": row.name,
        "code": result.assessment.code,
        "abstained": result.abstained,
        "invalid": result.invalid_rows,
        "grade": result.grade,
        "state": result.get_state_display(),
        "counted": way_of_counting(result),
    }
    for index, (_grade, count, share) in enumerate(row.cells):
        line |= {f"votes{index}": (count, share), f"share{index}": percent_of(share)}
    return line | {f"total{index}": figure for index, (_label, figure) in enumerate(totals_of(result))}


def sheet_table(meeting: Meeting, results: list[Result]) -> ResultSheetTable:
    """For any page that shows a meeting's results: its export links lead to the page of those results."""
    table = ResultSheetTable(results)
    table.has_excel, table.excel_address = True, reverse("results", args=[meeting.code])
    return table
