"""Importing the attendance list of one activity, and a year's grid."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import timedelta
from typing import Any

from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.core.errors import NotAllowed
from evaluation.core.texts import clean_text
from evaluation.duty.actions.activities import plan_activity
from evaluation.duty.actions.attendance import marks_in, record_attendance
from evaluation.duty.actions.taking_back import delete_activity
from evaluation.duty.attendance_grid import grid_layout
from evaluation.duty.attendance_sheet import ATTENDANCE
from evaluation.duty.grid_checking import GridActivity, GridCheck
from evaluation.duty.models import Activity, Attendance, DutyYear
from evaluation.duty.queries import start_of
from evaluation.duty.seating import count_list
from evaluation.duty.states import THERE, ActivityState, Answer, Presence
from evaluation.duty.sums import sum_up, sum_up_years
from evaluation.duty.transitions import PLAN, RECORD_ATTENDANCE
from evaluation.roster.errors import ImportBuiltOn
from evaluation.roster.importing import Importer, Saved, check_not_built_on
from evaluation.roster.models import Mandate, Membership, TableImport
from evaluation.roster.parsing.layouts import Layout
from evaluation.roster.parsing.records import Reading
from evaluation.roster.saving.snapshots import changes, check_unchanged, restore, snapshot
from evaluation.roster.states import Role

CHANGED = ("answer", "presence", "spoke")


class AttendanceImporter(Importer):
    """The target is the activity's code."""

    kind = "attendance"
    button = gettext_lazy("Import attendance")
    caution = gettext_lazy("Anyone absent who has not asked for leave counts as absent without leave.")

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        self.activity = get_object_or_404(Activity, congress=by.congress_id, code=target)
        RECORD_ATTENDANCE.permit(by, self.activity)

    @property
    def layout(self) -> Layout:
        return ATTENDANCE

    @property
    def back(self) -> str:
        return reverse("activity", args=[self.target])

    def check(self, reading: Reading) -> None:
        marks_in(reading, self.activity)

    def save(self, reading: Reading) -> Saved:
        activity, _same = RECORD_ATTENDANCE.lock(self.by, self.activity)
        state, before = activity.state, snapshot(activity.attendances.all(), CHANGED)
        record_attendance(activity=activity, by=self.by, marks=marks_in(reading, activity))
        changed = changes(before, snapshot(activity.attendances.all(), CHANGED))
        return Saved(_("Attendance recorded."), {"state": state, "rows": changed} if changed else None)

    def check_undo(self, done: TableImport) -> None:
        _check_unchanged(done, self.activity, done.undo)

    def undo(self, done: TableImport) -> None:
        _restore(done, self.activity, done.undo, self.by)


class GridImporter(Importer):
    """A year's grid of deputies by events. The target is the year."""

    kind = "attendance-grid"
    button = gettext_lazy("Import attendance")
    caution = gettext_lazy("A new activity counts as half a day, unless its heading gives several days or “全天”.")

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        PLAN.permit(by, by.congress)
        if by.role != Role.ORGANISER:
            raise NotAllowed(role=by.get_role_display())
        self.year = int(target)
        self.columns: list[GridActivity] = []

    @property
    def layout(self) -> Layout:
        return grid_layout(self.year)

    @property
    def back(self) -> str:
        return reverse("activities", query={"show": "past"})

    def check(self, reading: Reading) -> None:
        self.columns = GridCheck(reading, self.by.congress, self.year).run()

    def save(self, reading: Reading) -> Saved:  # noqa: ARG002 - `check` has read it
        PLAN.lock(self.by, self.by.congress)
        changed = [undo for undo in map(self._save_column, self.columns) if undo["rows"] or undo["dropped"]]
        counts = {"count": len(self.columns), "new": sum(column.activity is None for column in self.columns)}
        message = _("Attendance recorded for %(count)s activities, of which %(new)s are new.") % counts
        return Saved(message, {"activities": changed} if changed else None)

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
            "activity": activity.pk, "is_new": column.activity is None, "state": state, "dropped": dropped,
            "rows": changes(before, snapshot(activity.attendances.all(), CHANGED)),
        }  # fmt: skip

    def _plan(self, column: GridActivity) -> Activity:
        """By name, so that nobody is told of it as news. A grid gives no hour."""
        begins_at = start_of(column.first)
        is_whole = column.last > column.first or "全天" in column.event.heading
        return plan_activity(
            congress=self.by.congress, by=self.by, kind=column.kind, title=clean_text(column.event.title, 120),
            begins_at=begins_at, ends_at=start_of(column.last) + timedelta(hours=23, minutes=59) * is_whole,
            notes="据年度考勤表补录，表中没有具体时间。", in_plan=False, groups=(), place="",
            mandates=[Mandate(pk=pk) for pk in column.marks],
        )  # fmt: skip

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
