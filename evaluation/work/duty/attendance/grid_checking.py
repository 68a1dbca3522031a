"""What only the database can say about an attendance grid: which activity each column is, and who held a seat."""

import re
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date
from typing import cast

from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import override

from evaluation.base.core.recording import event_day_error
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress
from evaluation.base.roster.seats.holding import seats_of
from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.records import Comparison, Reading, Record
from evaluation.work.duty.attendance.grid import Event, GridCell
from evaluation.work.duty.attendance.near_days import OTHER, days_near, is_same, span_of_activity
from evaluation.work.duty.attendance.seating import in_office
from evaluation.work.duty.attendance.text import Mark
from evaluation.work.duty.kinds import ACTIVITIES, DutyKind
from evaluation.work.duty.models import Activity, Attendance
from evaluation.work.duty.records.mandates import MandatesByName
from evaluation.work.duty.states import THERE, ActivityState, Answer, Presence

NEW = OTHER


@dataclass(slots=True)
class GridActivity:
    """A column as it will be saved. `activity` is the one that the system has already, if any."""

    event: Event
    first: date
    last: date
    kind: str
    activity: Activity | None
    marks: dict[int, Mark] = field(default_factory=dict)  # by mandate ID
    uninvited: list[int] = field(default_factory=list)
    blank: list[int] = field(default_factory=list)  # those of the marks that stand for an empty cell


class GridCheck:
    """Adds its findings and totals to the reading. Queries do not grow with rows."""

    def __init__(self, reading: Reading, congress: Congress, year: int) -> None:
        self.reading, self.findings, self.congress, self.year = reading, reading.findings, congress, year
        self.people, self.seats = MandatesByName.of(congress.pk), seats_of(congress.pk)
        activities = Activity.objects.filter(congress=congress).exclude(state=ActivityState.CANCELLED)
        self.known = {activity: timezone.localdate(activity.begins_at) for activity in activities}
        with override("zh-hans"):  # answers are kept, and read in either language
            self.kinds = {str(kind.label): kind.value for kind in ACTIVITIES}
        self._first_rows: dict[object, int] = {}

    def run(self) -> list[GridActivity]:
        cells = [(record, cell) for record in self.reading.records for cell in _cells(record)]
        events = dict.fromkeys(cell.event for _record, cell in cells if cell.entry)
        columns = {event: column for event in events if (column := self._column(event))}
        held = {day: in_office(self.seats, day, self.congress.level) for day in {c.first for c in columns.values()}}
        for record in self.reading.records:
            if deputy := self._deputy(record, list(held)):
                self._row(record, deputy, columns, held)
        self._match_near(list(columns.values()))
        if not self.reading.replacing:
            _keep_recorded(columns.values())
        saved = [column for column in columns.values() if column.marks]
        self._check_apart(saved)
        for column in saved:
            self._announce(column)
        return saved

    def _column(self, event: Event) -> GridActivity | None:
        first = event.first
        named = [each for each in self.known if squeezed(each.title) == squeezed(event.title)]
        same = [
            each for each in named if self.known[each] == first or (not first and self.known[each].year == self.year)
        ]
        if first is None and len(same) == 1 and not self.reading.cell(f"cell:{event.row}:day"):
            first = self.known[same[0]]
        if first is None or event_day_error(first):
            reason = event_day_error(first) or _("On which day was it? Enter it like “3月5日” or “3月5日至7日”.")
            self._refuse(event, reason)
            return None
        activity = same[0] if len(same) == 1 else None
        others = {each.title[:60]: each for each, day in self.known.items() if day == first} if not activity else {}
        alike = [each for each in others.values() if each.kind == event.kind and event.kind]
        if len(alike) == 1 and not alike[0].by_name:
            activity = alike[0]
        elif alike or (others and not event.kind):
            reason = _("Is “%(heading)s” one of the activities that the system has for that day?")
            answer = self._ask(f"value:activity:{event.heading[:59]}:", event, reason, [*others, NEW])
            if answer is None:
                return None
            activity = others.get(answer)
        kind: str | None = activity.kind if activity else event.kind
        if kind is None:
            reason = _("What kind of activity is “%(heading)s”?")
            kind = self.kinds.get(self._ask(f"value:kind:{event.title[:60]}", event, reason, list(self.kinds)) or "")
        return GridActivity(event, first, event.last or first, kind, activity) if kind else None

    def _match_near(self, columns: list[GridActivity]) -> None:
        """A new column may be an activity that the system has on another day, unless another column is that one."""
        free = [each for each in self.known if all(column.activity != each for column in columns)]
        for column in (column for column in columns if column.activity is None):
            free.sort(key=lambda each: abs(self.known[each] - column.first))
            named = [each for each in free if squeezed(each.title) == squeezed(column.event.title)]
            near = [each for each in free if (each.kind == column.kind or each in named) and _is_near(column, each)]
            for activity in dict.fromkeys([*near, *_marked_alike(column, named)[:1]]):
                if self._is_same(column, activity):
                    column.activity = activity
                    free.remove(activity)
                    break

    def _is_same(self, column: GridActivity, activity: Activity) -> bool:
        reason = _("Is “%(heading)s” the activity that the system has as “%(title)s” on %(day)s?")
        reason %= {"heading": column.event.heading, "title": activity.title, "day": date_format(self.known[activity])}
        return is_same(self.findings, f"value:near:{activity.pk} {column.event.heading}"[:70] + ":", reason)

    def _refuse(self, event: Event, reason: str) -> None:
        self.findings.error("refused", event.row, event.heading, reason=reason, field="day", for_column=1)

    def _ask(self, question: str, event: Event, reason: str, choices: list[str]) -> str | None:
        if (answer := self.findings.answers.get(question)) in choices:
            return answer
        reason %= {"heading": event.heading}
        self.findings.error("refused", 0, reason=reason, question=question, choices="\n".join(choices))
        return None

    def _deputy(self, record: Record, days: list[date]) -> int | None:
        if not (name := str(record.values["name"] or "")):
            return None
        first, last = (min(days), max(days)) if days else (date(self.year, 1, 1), date(self.year, 12, 31))
        deputies = {
            each.deputy_id for each in self.people.serving(name, first, last) or self.people.names.get(name, [])
        }
        if len(deputies) == 1:
            deputy = deputies.pop()
            return None if self.reading.refuse_repeat(record, deputy, self._first_rows) else deputy
        self.reading.refuse_name(record, self.people.names)
        return None

    def _row(
        self, record: Record, deputy: int, columns: dict[Event, GridActivity], held: dict[date, dict[int, int]]
    ) -> None:
        name, came, unseated = str(record.values["name"]), 0, []
        for cell in _cells(record):
            if (column := columns.get(cell.event)) is None:
                continue
            mark, mandate = cell.mark, held[column.first].get(deputy)
            if mandate is None and mark and mark.presence in THERE:  # the last day of a mandate
                serving = self.people.serving(name, column.first)
                mandate = next((each.pk for each in serving if each.deputy_id == deputy), None)
            if mandate is None:
                unseated += [cell.event.heading] if mark else []
            elif mark is None:
                column.uninvited.append(mandate)
            else:
                column.marks[mandate] = mark
                if cell.is_blank:
                    column.blank.append(mandate)
                came += mark.presence in THERE
        why = _("%(name)s was not a deputy at the time of %(events)s. These cells are left out.")
        why %= {"name": name, "events": join_words(unseated)}
        if unseated:
            self.findings.warn("refused", record.row, reason=why)
        if (stated := record.values["came"]) is not None and not self.reading.errors:
            other = _("We count the cells that say present, late or left early.")
            self.reading.totals.append(
                Comparison(name, f"{float(str(stated)):g}", str(came), why if unseated else other)
            )

    def _check_apart(self, columns: list[GridActivity]) -> None:
        """Two columns for one activity would overwrite each other, as 上午 and 下午 do."""
        seen: dict[object, set[int]] = defaultdict(set)
        for column in columns:
            key = column.activity or (column.first, re.sub(r"[上下]午|\s", "", column.event.title))
            if seen[key] & column.marks.keys():
                reason = _("An earlier column is the same activity. Merge them, half-days too, or correct its day.")
                self._refuse(column.event, reason)
            seen[key] |= column.marks.keys()

    def _announce(self, column: GridActivity) -> None:
        event, activity = column.event, column.activity
        about = {
            "title": activity.title if activity else event.title,
            "kind": DutyKind(column.kind).label,
            "day": date_format(self.known[activity] if activity else column.first),
            "invited": len(column.marks),
            "came": sum(mark.presence in THERE for mark in column.marks.values()),
        }
        if activity is None:
            reason = _("A new activity: %(title)s (%(kind)s), %(day)s. Invited: %(invited)s. Attended: %(came)s.")
        else:
            reason = _("Recorded at “%(title)s”, %(day)s. Invited: %(invited)s. Attended: %(came)s.")
        self.findings.warn("refused", event.row, event.heading, reason=reason % about)
        is_compared = not self.reading.errors  # until then it is open whether an import is replaced
        rows = list(activity.attendances.select_related("mandate__deputy")) if activity and is_compared else []
        for about_recorded, reason, people in (
            (
                1,
                _("Blank in the grid, but recorded or replied in the system, which stays: %(names)s."),
                [row for row in rows if row.mandate_id in column.uninvited and (row.presence or row.answer)],
            ),
            (
                0,
                _("It counts only once these invited deputies are recorded too: %(names)s."),
                [row for row in rows if _stays_open(row, column)],
            ),
        ):
            if names := join_words(row.mandate.deputy.distinct_name for row in people):
                self.findings.warn(
                    "refused", event.row, event.heading, reason=reason % {"names": names}, recorded=about_recorded
                )


def _cells(record: Record) -> tuple[GridCell, ...]:
    return cast("tuple[GridCell, ...]", record.values["marks"] or ())


def _keep_recorded(columns: Iterable[GridActivity]) -> None:
    """Leave out the empty cells of those who are recorded already."""
    for column in columns:
        if column.activity and column.blank:
            recorded = column.activity.attendances.filter(mandate__in=column.blank).exclude(presence=Presence.UNKNOWN)
            for mandate in recorded.values_list("mandate", flat=True):
                del column.marks[mandate]


def _is_near(column: GridActivity, activity: Activity) -> bool:
    first, last = span_of_activity(activity)
    days = column.first, column.last
    return column.first in days_near(activity.kind, first, last) or first in days_near(column.kind, *days)


def _marked_alike(column: GridActivity, activities: list[Activity]) -> list[Activity]:
    """Those of its year with the same people, of whom at most one is recorded otherwise.

    Where the title recurs in that year, only those of its month.
    """
    of_year = [each for each in activities if span_of_activity(each)[0].year == column.first.year]
    if len(of_year) > 1:
        of_year = [each for each in of_year if span_of_activity(each)[0].month == column.first.month]
    rows: dict[int, dict[int, bool]] = defaultdict(dict)
    for row in Attendance.objects.filter(activity__in=of_year).exclude(presence=Presence.UNKNOWN):
        rows[row.activity_id][row.mandate_id] = _differs(row, column)
    alike = {pk for pk, differs in rows.items() if differs.keys() == column.marks.keys() and sum(differs.values()) <= 1}
    return [each for each in of_year if each.pk in alike]


def _differs(row: Attendance, column: GridActivity) -> bool:
    mark = column.marks.get(row.mandate_id)
    if mark is None or row.presence == Presence.UNKNOWN:
        return False
    return row.presence != mark.presence or mark.excused not in {None, row.answer == Answer.EXCUSED}


def _stays_open(row: Attendance, column: GridActivity) -> bool:
    is_dropped = row.mandate_id in column.uninvited and row.answer == Answer.OPEN
    return row.presence == Presence.UNKNOWN and row.mandate_id not in column.marks and not is_dropped
