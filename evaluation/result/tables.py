"""Lists of results: exactly what the reader sees on the pages, counts and shares as numbers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from evaluation.core.tables import Column, StateColumn, Table, name_of
from evaluation.result.presenters.result import Row, totals_of
from evaluation.result.queries import notified_on

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

    from documents.tables import Value
    from evaluation.result.models import Result


class ResultsTable(Table):
    title = _("Results")
    sorts_by_index = False
    reads = (
        "grade",
        "state",
        "notified_at",
        "assessment__code",
        "assessment__plan__year",
        *name_of("assessment__mandate__deputy"),
    )
    name = Column(
        _("Deputy"),
        accessor="assessment__mandate__deputy__distinct_name",
        order_by="assessment__mandate__deputy__pinyin",
        linkify=("result", [A("assessment__code")]),
    )
    year = Column(_("Year"), accessor="assessment__plan__year", order_by="assessment__plan__year")
    grade = Column(_("Grade"))
    state = StateColumn(_("Status"), order_by="state", marks={})
    notified_at = Column(_("Date notified"), visible=False)

    def value_notified_at(self, record: Result) -> date | None:
        return notified_on(record)


def figures_of(result: Result) -> list[list[Value]]:
    """A line for each grade, then what was not given to one, then the ballots of the meeting."""
    lines: list[list[Value]] = [[grade, count, _number(share)] for grade, count, share in Row(result).cells]
    others = [(gettext("abstentions"), result.abstained), (gettext("invalid rows"), result.invalid_rows)]
    return lines + [[label, figure, None] for label, figure in [*others, *totals_of(result)]]


def result_sheet(results: Sequence[Result]) -> tuple[list[str], list[list[Value]]]:
    """Heading and rows: a line for each deputy in the order of the agenda, with the ballots."""
    heading: list[str] = []
    if results:
        grades = [name for grade, _count, _share in Row(results[0]).cells for name in (grade, f"{grade} (%)")]
        totals = [label for label, _figure in totals_of(results[0])]
        heading = [*grades, gettext("abstentions"), gettext("invalid rows"), *totals]
    rows = [[number, *_line(result)] for number, result in enumerate(results, 1)]
    return [gettext("No."), gettext("Deputy"), *heading, gettext("Grade"), gettext("Status")], rows


def _line(result: Result) -> list[Value]:
    row = Row(result)
    counts = [figure for _grade, count, share in row.cells for figure in (count, _number(share))]
    totals = [figure for _label, figure in totals_of(result)]
    return [
        row.name, *counts, result.abstained, result.invalid_rows, *totals, result.grade, result.get_state_display(),
    ]  # fmt: skip


def _number(share: str) -> float | None:
    return None if share == "—" else float(share.removesuffix("%"))
