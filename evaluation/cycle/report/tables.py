"""The list of reports."""

from typing import Any

from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from evaluation.base.core.tables import Column, NumberColumn, StateColumn, Table, TemplateColumn
from evaluation.cycle.plan.presenters.subject_column import SubjectColumn
from evaluation.cycle.plan.subjects import subject_columns, subject_search
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.report.states import ReportState


class ReportsTable(Table):
    list_key = "report.reports"
    title = _("Duty reports")
    looks = "cards brief"
    reads = (
        "state",
        "waiver_reason",
        "due_on",
        "saved_at",
        "accepted__words_low",
        "assessment__code",
        "assessment__participation",
        "assessment__participation_reason",
        "assessment__plan__year",
        "assessment__plan__state",
        "assessment__plan__on_paper",
        "assessment__group__name",
        *subject_columns("assessment__"),
    )
    search = subject_search("assessment__")
    name = SubjectColumn(
        _("Deputy"),
        "assessment__",
        linkify=("report", [A("assessment__code")]),
    )
    year = Column(_("Year"), accessor="assessment__plan__year", order_by="assessment__plan__year")
    group = Column(_("Group"), accessor="assessment__group__name", order_by="assessment__group__order")
    state = StateColumn(
        _("Status"), order_by="state", marks={ReportState.ACCEPTED: "done", ReportState.SUBMITTED: "now"}
    )
    due_on = TemplateColumn(_("Due"), "report/due.html", exclude_from_export=False)
    words = NumberColumn(_("Words"), accessor="accepted__words_low", visible=False)

    def render_state(self, record: DutyReport, bound_column: Any) -> object:
        return bound_column.column.render(record.status, record, bound_column)

    def value_state(self, record: DutyReport) -> str:
        return record.status
