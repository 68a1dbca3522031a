"""Importing an attendance list."""

from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.duty.actions.attendance import marks_in, record_attendance
from evaluation.duty.attendance_sheet import ATTENDANCE
from evaluation.duty.models import Activity, DutyYear
from evaluation.duty.states import ActivityState
from evaluation.duty.sums import sum_up, sum_up_years
from evaluation.duty.transitions import RECORD_ATTENDANCE
from evaluation.roster.importing import Importer, Saved, check_not_built_on
from evaluation.roster.models import Membership, TableImport
from evaluation.roster.parsing.layouts import Layout
from evaluation.roster.parsing.records import Reading
from evaluation.roster.saving.snapshots import changes, check_unchanged, restore, snapshot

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
        check_not_built_on(done, timezone.localdate(self.activity.begins_at).year)
        rows = self.activity.attendances.all()
        objected = rows.filter(pk__in=done.undo["rows"]).exclude(objection="").values_list("pk", flat=True)
        check_unchanged(rows, CHANGED, done.undo["rows"], list(objected))

    def undo(self, done: TableImport) -> None:
        activity, _same = RECORD_ATTENDANCE.lock(self.by, self.activity)
        year, rows = timezone.localdate(activity.begins_at).year, activity.attendances.all()
        self.check_undo(done)
        mandates = list(rows.values_list("mandate", flat=True))
        restore(rows, CHANGED, done.undo["rows"])
        if activity.attendances.filter(presence="").exists() or done.undo["state"] == ActivityState.PLANNED:
            activity.state = ActivityState.PLANNED  # it counts as held only while everybody is recorded
            activity.save(update_fields=["state"])
        DutyYear.objects.filter(year=year, mandate__in=mandates).delete()
        sum_up(activity, [])
        sum_up_years(activity.congress_id, year, mandates)
