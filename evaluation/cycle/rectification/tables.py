"""The list of items."""

from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from evaluation.base.core.tables import Column, Table, TemplateColumn
from evaluation.cycle.plan.presenters.subject_column import SubjectColumn
from evaluation.cycle.plan.subjects import subject_columns, subject_search
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.states import ItemSource


class ItemsTable(Table):
    list_key = "rectification.items"
    title = _("Rectification")
    looks = "cards brief"
    reads = (
        "code",
        "title",
        "problem",
        "source",
        "measure",
        "responsible",
        "state",
        "due_on",
        "due_words",
        "escalated_at",
        "is_proposal",
        "proposed_due_on",
        "is_unconfirmed",
        "assessment__code",
        "assessment__plan__year",
        "assessment__group__name",
        *subject_columns("assessment__"),
    )
    search = "problem__icontains", *subject_search("assessment__", spelt=False)
    problem = Column(_("Problem"), linkify=("item", [A("code")]))
    name = SubjectColumn(
        _("Deputy"),
        "assessment__",
        linkify=("list_of_items", [A("assessment__code")]),
    )
    source = Column(_("Source"), visible=False)
    measure = Column(_("Measure"), visible=False)
    responsible = Column(_("Person responsible"), visible=False)
    state = TemplateColumn(_("Status"), "rectification/state.html", exclude_from_export=False)
    due_on = TemplateColumn(_("Due"), "rectification/due.html", exclude_from_export=False)

    year = Column(_("Year"), accessor="assessment__plan__year")
    group = Column(_("Group"), accessor="assessment__group__name", visible=False)
    is_disputed = Column(_("Disputed"), visible=False)

    def value_is_disputed(self, record: Item) -> str:
        return str(_("yes") if record.is_disputed else _("no"))

    def render_problem(self, record: Item) -> str:
        return record.title

    def value_problem(self, value: str) -> str:
        return value

    def render_year(self, value: int, record: Item) -> str:
        return f"{value} · {ItemSource.LAST_YEAR.label}" if record.source == ItemSource.LAST_YEAR else str(value)

    def value_year(self, value: int) -> int:
        return value
