"""A sheet and its rows. docs/develop/components.md shows how a stage uses them."""

import re
from contextlib import contextmanager
from copy import deepcopy
from datetime import date
from functools import cached_property
from html import unescape
from itertools import groupby
from typing import TYPE_CHECKING, Any, ClassVar

from django import forms
from django.db.models import Model
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.html import strip_tags
from django.utils.safestring import SafeString
from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal
from documents.forms.answering import posted
from documents.forms.fields import DayField
from documents.forms.limits import limit_other_fields
from documents.forms.paging import MOST_CELLS, MOST_MEGABYTES
from documents.forms.seen import decides_on
from documents.rollback import atomic_with_files
from evaluation.base.core.audit import batched_events, deferring_work
from evaluation.base.core.recording import event_day_error, recording
from evaluation.base.core.todos import refreshing_once
from evaluation.base.core.transitions import checked_together
from evaluation.base.core.wording import join_words
from evaluation.cycle.plan.actions.common import lock_assessments
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.relations import interested
from evaluation.cycle.plan.sheets.cells import DeadlineCell, KnownCell
from evaluation.cycle.plan.sheets.table import table_of

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

    from evaluation.base.core.transitions import Transition
    from evaluation.base.roster.models import Membership
    from evaluation.base.roster.requests import MemberRequest
    from evaluation.base.table_reader.layouts import Column

_NEW_ROW = re.compile(r"new(\d{1,5})-")


class SheetRow(forms.Form):
    """Its fields are the columns. `item` is what a stored row is about; a new row has none.

    A row in which nothing was entered is neither checked nor saved.
    """

    use_required_attribute = False
    identified_by: ClassVar[tuple[str, ...]] = ()
    """Columns, besides the first, by which a pasted line finds its stored row."""
    may_repeat: ClassVar[bool] = False
    """Whether equal rows can be two facts. Lines that are pasted into a new row then never go to a stored one."""
    headings: ClassVar[Mapping[str, Column]] = {}
    """By column: what else offices write above it, for pasted tables. Take it from the stage's importer."""

    def __init__(self, sheet: Sheet, prefix: str, item: Any = None) -> None:
        vars(self)["base_fields"] = sheet.columns
        data, files = (sheet.data, sheet.files) if sheet.is_bound else (None, None)
        super().__init__(data, files, prefix=prefix, renderer=sheet.renderer)
        self.sheet, self.item = sheet, item
        self.known: dict[str, Any] = {}
        self.below: str = ""
        """Text, or safe HTML, that stands under the row at its full width."""
        self.is_unfolded = False
        self.text_beside = ""  # HTML that is read beside the rows, such as a report
        """Whether its folded cells are in view from the start, because one of them matters."""
        self.show(**{name: "" for name, field in self.fields.items() if isinstance(field, KnownCell)})
        self.prepare()
        self.needed_of_sheet = [name for name, field in self.fields.items() if name in sheet.fields and field.required]
        for name in self.needed_of_sheet:
            self.fields[name].required = False
        for name, field in self.fields.items() if self.name else ():
            field.widget.attrs["aria-label"] = f"{self.name} {sheet.labels.get(name, '')}"
        if item is not None and not self.is_bound and any(self._is_proposed_tick(name) for name in self.fields):
            decides_on(self, self.name, *self.known.values(), self.below, self.text_beside)

    def _is_proposed_tick(self, name: str) -> bool:
        """Whether saving accepts this row although nobody touches it."""
        field = self.fields[name]
        return isinstance(field, forms.BooleanField) and callable(self.initial.get(name, field.initial))

    def prepare(self) -> None:
        """Call `show`, and put stored values into `initial`; a value that is only offered is `proposed(…)`."""

    def show(self, **cells: object) -> None:
        """Text, safe HTML or a day in place of these fields."""
        for name, shown in cells.items():
            self.fields.pop(name, None)
            self.known[name] = date_format(shown) if isinstance(shown, date) else shown

    def save(self, by: Membership) -> None:
        """Run the actions, unless the sheet has its own `save_rows`. A refusal is shown at this row."""
        raise NotImplementedError

    def recorder(self, by: Membership, **details: Any) -> Membership:
        """`by` as the recorder of what happened on the day of this row."""
        return recording(by, on=self.cleaned_data.get("day") or self.sheet.cleaned_data["day"], **details)

    @cached_property
    def name(self) -> str:
        """The text of the first cell, if that is known: it says which row is meant."""
        heading = self.known.get(next(iter(self.sheet.columns)), "")
        return unescape(strip_tags(heading)) if isinstance(heading, SafeString) else str(heading)

    @cached_property
    def is_filled(self) -> bool:
        """Whether there is anything to save. A proposed tick that was left counts; a proposed text does not."""
        return self.is_bound and any(self.is_entered(cell) for cell in self if not cell.is_hidden)

    def is_entered(self, cell: forms.BoundField) -> bool:
        """Return whether this cell holds something to save."""
        if cell.field.widget.value_omitted_from_data(self.data, self.files, cell.html_name):
            return False
        is_proposed = callable(self.initial.get(cell.name, cell.field.initial))
        if is_proposed and (isinstance(cell.field, forms.BooleanField) or not cell.data):
            return bool(cell.data)
        return cell.field.has_changed(cell.initial, cell.data)

    def full_clean(self) -> None:
        day = self.sheet.cleaned_data.get("day") if self.is_bound else None
        for field in self.fields.values():
            if isinstance(field, DeadlineCell):
                field.counted_from = day
        limit_other_fields(self)
        super().full_clean()

    def clean(self) -> dict[str, Any]:
        """A blank cell takes the value of the sheet's field of the same name. Call this before further checks."""
        typed = self.cleaned_data
        for name in self.fields:
            if name in self.sheet.cleaned_data and name in typed and not typed[name]:
                typed[name] = self.sheet.cleaned_data[name]
                if not typed[name] and name in self.needed_of_sheet:
                    self.add_error(name, self.fields[name].error_messages["required"])
        return typed


class Sheet(forms.Form):
    """The values for all rows, and `rows`: one for each item, then blank ones, to which the page adds.

    `answer(request, sheet.save, sheet, template=…)` answers it, with a template that extends `plan/sheet.html`.
    """

    row_class: ClassVar[type[SheetRow]]
    blank_rows = 0
    folded: tuple[str, ...] = ()
    """The columns that most rows leave empty. They open from the row's own button."""
    repeated_actions: ClassVar[tuple[str, ...]] = ()
    """The names of the actions that many rows run. Their listeners hear of them once, after the last row."""
    most_cells, most_megabytes = MOST_CELLS, MOST_MEGABYTES
    day = DayField(label=_("Day on which it happened"), initial=timezone.localdate)

    def __init__(self, request: MemberRequest, plan: Plan, items: Iterable[Any] = ()) -> None:
        super().__init__(posted(request), request.FILES or None)
        self.request, self.plan = request, plan
        self.columns: dict[str, forms.Field] = deepcopy(self.row_class.base_fields)
        self.prepare()
        self.labels = {name: str(field.label) for name, field in self.columns.items()}
        self.rows = [self.row_class(self, f"row{self.key_of(item)}", item) for item in items]
        if self.blank_rows:
            sent = {int(new[1]) for name in self.data if (new := _NEW_ROW.match(name))}
            self.rows += [self.row_class(self, f"new{number}") for number in sorted({*range(self.blank_rows), *sent})]

    @property
    def texts(self) -> list[str]:
        """Return the texts that are read beside the rows, in their order."""
        return [row.text_beside for row in self.rows if row.text_beside]

    def prepare(self) -> None:
        """Change `fields` and `columns` for this plan, before the rows are made."""

    def key_of(self, item: Any) -> object:
        """What tells a stored row from the others, also after rows have come or gone."""
        return item.pk

    @property
    def filled_rows(self) -> list[SheetRow]:
        return [row for row in self.rows if row.is_filled]

    @property
    def faulty_rows(self) -> list[SheetRow]:
        return [row for row in self.filled_rows if row.errors] if hasattr(self, "cleaned_data") else []

    @property
    def is_filled(self) -> bool:
        """Whether there is anything to save."""
        return bool(self.filled_rows)

    @property
    def own_cases(self) -> str:
        """The names for which the page has no rows, because nobody enters their own case."""
        barred = taking_part(self.plan).filter(interested(self.request.membership))
        return join_words(about.subject.name for about in barred)

    @property
    def table(self) -> SafeString:
        return table_of(self)

    def clean_day(self) -> Any:
        if fault := event_day_error(self.cleaned_data["day"]):
            raise forms.ValidationError(fault)
        return self.cleaned_data["day"]

    def clean(self) -> dict[str, Any]:
        """Faulty rows do not stop `save`: it tries the others, so that all faults are shown at once."""
        for row in self.filled_rows:
            row.is_valid()
        if not self.is_filled:
            self.add_error(None, _("Nothing was entered. Fill in at least one line."))
        return self.cleaned_data

    @atomic_with_files()
    @deferring_work()
    def save(self, by: Membership, **_for_all: Any) -> int:
        """Save all filled rows or none, and return how many they were."""
        self._lock()
        with refreshing_once(), batched_events(*self.repeated_actions):
            self.save_rows([row for row in self.filled_rows if row.is_valid()], by)
            if faulty := self.faulty_rows:
                raise forms.ValidationError(_("Nothing was saved. Rows to check, marked below: %d") % len(faulty))
        self.finish(by)
        return len(self.filled_rows)

    def save_rows(self, rows: Sequence[Any], by: Membership) -> None:
        """Save these valid rows one by one. A sheet with many rows runs each of its actions with `save_together`."""
        save_each(rows, lambda row: row.save(by))

    def finish(self, by: Membership) -> None:
        """What follows all rows, in the same transaction."""

    def _lock(self) -> None:
        Plan.objects.select_for_update(no_key=True).only("pk").get(pk=self.plan.pk)
        lock_assessments(*self.plan.assessments.only("pk", "plan"))
        stored = (row.item for row in self.filled_rows if isinstance(row.item, Model))
        for model, items in groupby(stored, lambda item: item.__class__):
            rows = model._base_manager.filter(pk__in=[item.pk for item in items])  # noqa: SLF001 - Django documents it
            list(rows.select_for_update(no_key=True).order_by("pk").values_list("pk"))


def save_each[R: SheetRow](rows: Iterable[R], save: Callable[[R], object]) -> None:
    """Call `save` with each of these rows that has no fault so far."""
    for row in rows:
        if not row.errors:
            with faults_shown_at(row):
                save(row)


def save_together[R: SheetRow, M: Model](
    transition: Transition[M], by: Membership, subjects: Mapping[R, M], save: Callable[[R], object]
) -> None:
    """Like `save_each`, where `save` runs this transition on the row's subject. They are checked in one query."""
    with checked_together(transition, by, subjects.values()):
        save_each(subjects, save)


@contextmanager
def faults_shown_at(*rows: SheetRow) -> Iterator[None]:
    """Show at these rows why the block is refused. `Sheet.save` then undoes the whole save."""
    try:
        yield
    except (Refusal, forms.ValidationError) as fault:
        for row in rows:
            row.add_error(None, str(fault) if isinstance(fault, Refusal) else fault)
