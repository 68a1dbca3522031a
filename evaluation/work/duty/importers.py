"""Importing the attendance list of one activity, and a year's grid."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING, Any, cast

from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.base.core.errors import NotAllowed
from evaluation.base.core.texts import clean_text
from evaluation.base.core.wording import labelled
from evaluation.base.roster.errors import ImportBuiltOn
from evaluation.base.roster.importing.differences import Row
from evaluation.base.roster.importing.importer import Saved, check_not_built_on, year_of_most
from evaluation.base.roster.importing.on_record import OnRecord
from evaluation.base.roster.importing.replacing import CHANGED_BY_HAND, History, Replacement, ReplacingImporter
from evaluation.base.roster.models import Mandate, Membership, TableImport
from evaluation.base.roster.saving.undoing import Removal, changes, check_unchanged, restore, snapshot
from evaluation.base.roster.states import Role
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.records import Reading
from evaluation.work.duty.actions.activities import half_days, plan_activity
from evaluation.work.duty.actions.attendance import attendance_on_record, marks_in, record_attendance
from evaluation.work.duty.actions.taking_back import delete_activity
from evaluation.work.duty.attendance.grid import GridCell, grid_layout
from evaluation.work.duty.attendance.grid_checking import GridActivity, GridCheck
from evaluation.work.duty.attendance.near_days import span_of_activity
from evaluation.work.duty.attendance.seating import count_list
from evaluation.work.duty.attendance.sheet import ATTENDANCE
from evaluation.work.duty.attendance.sums import sum_up, sum_up_years
from evaluation.work.duty.corrections import CHANGED, ImportedAttendance, StoredEntry, recount_activities
from evaluation.work.duty.models import Activity, Attendance, DutyYear, Record
from evaluation.work.duty.queries import begun_in, start_of
from evaluation.work.duty.records.adding import month_of
from evaluation.work.duty.states import THERE, ActivityState, Answer, Presence
from evaluation.work.duty.transitions import PLAN, RECORD_ATTENDANCE

if TYPE_CHECKING:
    from evaluation.work.duty.attendance.text import Mark

KEEP, REMOVE = "保留", "删除"  # answers are kept, and read in either language
NO_COLUMN = gettext_lazy("The spreadsheet has no column for it")


class AttendanceImporter(ReplacingImporter):
    """The target is the activity's code."""

    kind = "attendance"
    button = gettext_lazy("Import attendance")
    caution = gettext_lazy("Anyone absent who has not asked for leave counts as absent without leave.")
    totals_are = gettext_lazy("Activities attended, in these spreadsheets")

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        self.activity = get_object_or_404(Activity, congress=by.congress_id, code=target)
        RECORD_ATTENDANCE.permit(by, self.activity)
        self._marks: dict[int, Mark] = {}
        self._staying: set[int] = set()  # mandates whose entries a replacement leaves alone

    @property
    def layout(self) -> Layout:
        return ATTENDANCE

    @property
    def back(self) -> str:
        return reverse("activity", args=[self.target])

    def on_record(self, reading: Reading) -> Iterable[OnRecord]:
        return attendance_on_record(reading, self.activity)

    def check(self, reading: Reading) -> None:
        self._marks = marks_in(reading, self.activity)

    def save(self, reading: Reading) -> Saved:
        activity, _same = RECORD_ATTENDANCE.lock(self.by, self.activity)
        state, before = activity.state, snapshot(activity.attendances.all(), CHANGED)
        marks = {pk: mark for pk, mark in marks_in(reading, activity).items() if pk not in self._staying}
        record_attendance(activity=activity, by=self.by, marks=marks)
        changed = changes(before, snapshot(activity.attendances.all(), CHANGED))
        undo = {"state": state, "rows": changed}
        return Saved(_("Attendance recorded."), undo if changed else None)

    def rows_to_compare(self, reading: Reading, history: History) -> tuple[list[Row], list[Row]]:  # noqa: ARG002 - `check` has read it
        imported = ImportedAttendance(history, lambda undo: [undo | {"activity": self.activity.pk}])
        return imported.rows(self.activity, self._marks, self.by.congress_id)

    def check_replacement(self, replacement: Replacement) -> None:
        replacement.notes = self.issued([span_of_activity(self.activity)[0].year])

    def lock(self) -> None:
        RECORD_ATTENDANCE.lock(self.by, self.activity)

    def remove(self, replacement: Replacement, removal: Removal) -> None:
        self._staying = {row.source.mandate for row in replacement.differences.overruled}
        ImportedAttendance.remove([row.source for row in replacement.differences.outgoing], removal)

    def recount(self, facts: dict[str, Any]) -> None:
        recount_activities(self.by.congress_id, facts)

    def check_undo(self, done: TableImport) -> None:
        _check_unchanged(done, self.activity, done.undo)

    def undo(self, done: TableImport) -> None:
        _restore(done, self.activity, done.undo, self.by)
        _move_back(done)


class GridImporter(ReplacingImporter):
    """A year's grid of deputies by events. The target is the year."""

    kind = "attendance-grid"
    button = gettext_lazy("Import attendance")
    caution = gettext_lazy("A new activity counts as half a day, unless its heading gives several days or “全天”.")
    totals_are = AttendanceImporter.totals_are

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        PLAN.permit(by, by.congress)
        if by.role != Role.ORGANISER:
            raise NotAllowed(role=by.get_role_display())
        self.year = int(target)
        self.columns: list[GridActivity] = []

    @property
    def layout(self) -> Layout:
        return replace(grid_layout(self.year), year=self.year)

    @property
    def back(self) -> str:
        return reverse("activities", query={"show": "past"})

    def target_of(self, reading: Reading) -> str:
        rows = (cast("tuple[GridCell, ...]", record.values["marks"] or ()) for record in reading.records)
        return str(year_of_most(cell.event.first for cells in rows for cell in cells) or self.year)

    def check(self, reading: Reading) -> None:
        self.columns = GridCheck(reading, self.by.congress, self.year).run()

    def save(self, reading: Reading) -> Saved:  # noqa: ARG002 - `check` has read it
        PLAN.lock(self.by, self.by.congress)
        changed = [undo for undo in map(self._save_column, self.columns) if undo["rows"] or undo["dropped"]]
        counts = {"count": len(self.columns), "new": sum(column.activity is None for column in self.columns)}
        message = _("Attendance recorded for %(count)s activities, of which %(new)s are new.") % counts
        return Saved(message, {"activities": changed} if changed else None)

    def rows_to_compare(self, reading: Reading, history: History) -> tuple[list[Row], list[Row]]:
        """The entries; and the headings of activities that a grid made, which a corrected one may rename or move."""
        imported = ImportedAttendance(history, lambda undo: undo["activities"])
        columns = {column.activity.pk: column for column in self.columns if column.activity}
        stored: list[Row] = []
        listed: list[Row] = []
        for activity in Activity.objects.filter(pk__in={*imported.owners, *columns}).exclude(
            state=ActivityState.CANCELLED
        ):
            column = columns.get(activity.pk)
            before, after = imported.rows(activity, column.marks if column else {}, self.by.congress_id)
            if owner := imported.makers.get(activity.pk):
                heading = _heading(activity, activity.title, activity.begins_at, activity.ends_at)
                is_used = not column and activity.attendances.count() > sum(not row.stays for row in before)
                heading.imported, heading.stays = owner, str(CHANGED_BY_HAND) * bool(activity.lock_version or is_used)
                before.insert(0, heading)
                listed += [_heading(activity, *_planned(column))] if column else []
            if not column and reading.findings.answers.get(_question_about(activity)) != REMOVE:
                for row in before:
                    row.stays = row.stays or str(NO_COLUMN)
            stored += before
            listed += after
        for column in (column for column in self.columns if not column.activity):
            unsaved = Activity(title=column.event.title, begins_at=start_of(column.first))
            listed += imported.rows(unsaved, column.marks, self.by.congress_id)[1]
        return stored, listed

    def check_replacement(self, replacement: Replacement) -> None:
        differences, findings = replacement.differences, replacement.reading.findings
        chosen = {done.pk for done in replacement.replaced}
        compared = {row.source.activity for row in replacement.stored if row.imported in chosen}
        places = {column.event.row for column in self.columns if column.activity in compared}
        findings.all = [
            finding for finding in findings.all if finding.row not in places or not finding.facts.get("recorded")
        ]
        for activity in dict.fromkeys(
            row.source.activity for row, _listed in differences.staying if row.stays == str(NO_COLUMN)
        ):
            _ask_about_removing(activity, findings)
        rows = (*differences.outgoing, *differences.incoming)
        replacement.notes = self.issued({span_of_activity(row.source.activity)[0].year for row in rows})

    def lock(self) -> None:
        PLAN.lock(self.by, self.by.congress)
        activities = Activity.objects.filter(begun_in(self.year, ""), congress=self.by.congress_id)
        list(activities.select_for_update(no_key=True).values_list("pk"))

    def remove(self, replacement: Replacement, removal: Removal) -> None:
        differences = replacement.differences
        columns = {column.activity.pk: column for column in self.columns if column.activity}
        for row in differences.overruled:
            columns[row.source.activity.pk].marks.pop(row.source.mandate, None)
        uninvited = {(pk, mandate) for pk, column in columns.items() for mandate in column.uninvited}
        ImportedAttendance.remove([row.source for row in differences.outgoing], removal, uninvited)
        for activity in (row.source.activity for row in differences.outgoing if not row.source.mandate):
            rows = Activity.objects.filter(pk=activity.pk)
            if column := columns.get(activity.pk):
                title, begins_at, ends_at = _planned(column)
                length = half_days(begins_at, ends_at)
                removal.update(rows, title=title, begins_at=begins_at, ends_at=ends_at, half_days=length)
            else:
                removal.delete(rows.filter(attendances=None))

    def recount(self, facts: dict[str, Any]) -> None:
        recount_activities(self.by.congress_id, facts)

    def _save_column(self, column: GridActivity) -> dict[str, Any]:
        activity, _same = RECORD_ATTENDANCE.lock(self.by, column.activity or self._plan(column))
        rows = activity.attendances.all()
        state, before = activity.state, snapshot(rows, CHANGED) if column.activity else {}
        uninvited = rows.filter(mandate__in=column.uninvited, presence=Presence.UNKNOWN, answer=Answer.OPEN)
        dropped = list(uninvited.values_list("mandate", flat=True))
        uninvited.delete()
        _invite(activity, column.marks)
        spoke = set(rows.filter(spoke=True).values_list("mandate", flat=True))  # a grid seldom says who spoke
        marks = {
            pk: replace(mark, spoke=True) if pk in spoke and mark.presence in THERE else mark
            for pk, mark in column.marks.items()
        }
        count_list(record_attendance(activity=activity, by=self.by, marks=marks))
        return {
            "activity": activity.pk,
            "is_new": column.activity is None,
            "state": state,
            "dropped": dropped,
            "rows": changes(before, snapshot(activity.attendances.all(), CHANGED)),
        }

    def _plan(self, column: GridActivity) -> Activity:
        """By name, so that nobody is told of it as news. A grid gives no hour."""
        title, begins_at, ends_at = _planned(column)
        return plan_activity(
            congress=self.by.congress,
            by=self.by,
            kind=column.kind,
            title=title,
            begins_at=begins_at,
            ends_at=ends_at,
            notes="据年度考勤表补录，表中没有具体时间。",
            in_plan=False,
            groups=(),
            place="",
            mandates=[Mandate(pk=pk) for pk in column.marks],
        )

    def _changed(self, done: TableImport) -> list[tuple[Activity, dict[str, Any]]]:
        """Those that have not been deleted since."""
        undos = {undo["activity"]: undo for undo in done.undo["activities"]}
        return [(each, undos[each.pk]) for each in Activity.objects.filter(congress=done.congress_id, pk__in=undos)]

    def check_undo(self, done: TableImport) -> None:
        for activity, undo in self._changed(done):
            _check_unchanged(done, activity, undo)
            if undo["is_new"] and activity.attendances.exclude(pk__in=undo["rows"]).exists():
                raise ImportBuiltOn(why=_("Somebody has since been added to “%(title)s”.") % {"title": activity.title})

    def undo(self, done: TableImport) -> None:
        self.check_undo(done)
        for activity, undo in self._changed(done):
            _invite(activity, undo["dropped"])
            _restore(done, activity, undo, self.by)
            count_list(activity)
            if undo["is_new"]:
                delete_activity(activity=activity, by=self.by)
        _move_back(done)


def _question_about(activity: Activity) -> str:
    return f"value:no_column:{activity.pk} {activity.title}"[:75] + ":"


def _ask_about_removing(activity: Activity, findings: Findings) -> None:
    """Offer to remove what was imported for an activity that the grid has no column for. Unanswered, it stays."""
    if (question := _question_about(activity)) not in findings.answers:
        reason = _(
            "The spreadsheet has no column for “%(title)s”, %(day)s. Its attendance stays, unless you remove it."
        )
        reason %= {"title": activity.title, "day": date_format(span_of_activity(activity)[0])}
        findings.warn("refused", 0, reason=reason, question=question, choices=f"{KEEP}\n{REMOVE}")


def _planned(column: GridActivity) -> tuple[str, datetime, datetime]:
    """The title, beginning and end of the activity that a column makes."""
    is_whole = column.last > column.first or "全天" in column.event.heading
    ends_at = start_of(column.last) + timedelta(hours=23, minutes=59) * is_whole
    return clean_text(column.event.title, 120), start_of(column.first), ends_at


def _heading(activity: Activity, title: str, begins_at: datetime, ends_at: datetime) -> Row:
    length = half_days(begins_at, ends_at)
    cells = timezone.localdate(begins_at), title, labelled(_("Half days"), str(length))
    return Row(activity.pk, cells, _("Activity"), cells, StoredEntry(activity, 0), is_heading=True)


def _move_back(done: TableImport) -> None:
    """Give a ledger's rows back the days and titles that an import of 0.6.0 or earlier has changed."""
    for pk, written in done.undo.get("ledger", {}).items():
        day = date.fromisoformat(written)
        Record.objects.filter(pk=pk).update(day=day, month=month_of(done.congress, day))
    for pk, title in done.undo.get("sums", {}).items():
        Record.objects.filter(pk=pk).update(title=title)


def _invite(activity: Activity, mandates: Iterable[int]) -> None:
    Attendance.objects.bulk_create(
        (Attendance(activity=activity, mandate_id=pk) for pk in mandates), ignore_conflicts=True
    )


def _check_unchanged(done: TableImport, activity: Activity, undo: dict[str, Any]) -> None:
    check_not_built_on(done, timezone.localdate(activity.begins_at).year)
    rows = activity.attendances.all()
    objected = rows.filter(pk__in=undo["rows"]).exclude(objection="").values_list("pk", flat=True)
    check_unchanged(rows, CHANGED, undo["rows"], list(objected))


def _restore(done: TableImport, activity: Activity, undo: dict[str, Any], by: Membership) -> None:
    activity, _same = RECORD_ATTENDANCE.lock(by, activity)
    year, rows = timezone.localdate(activity.begins_at).year, activity.attendances.all()
    _check_unchanged(done, activity, undo)
    mandates = list(rows.values_list("mandate", flat=True))
    restore(rows, CHANGED, undo["rows"])
    if activity.attendances.filter(presence="").exists() or undo["state"] == ActivityState.PLANNED:
        activity.state = ActivityState.PLANNED  # it counts as held only while everybody is recorded
        activity.save(update_fields=["state"])
    DutyYear.objects.filter(year=year, mandate__in=mandates).delete()
    sum_up(activity, [])
    sum_up_years(activity.congress_id, year, mandates)
