"""The attendance that earlier imports left, beside a corrected list or grid."""

from collections.abc import Callable, Collection, Mapping, Sequence
from functools import cache
from typing import Any, NamedTuple

from evaluation.base.roster.importing.differences import Row
from evaluation.base.roster.importing.replacing import CHANGED_BY_HAND, History
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.queries.lists import names_by_mandate
from evaluation.base.roster.saving.undoing import Removal, left_by, removed_keys
from evaluation.work.duty.actions.attendance import entry_after, entry_in_words
from evaluation.work.duty.attendance.near_days import span_of_activity
from evaluation.work.duty.attendance.seating import count_list
from evaluation.work.duty.attendance.sums import sum_up_years
from evaluation.work.duty.attendance.text import Mark
from evaluation.work.duty.models import Activity, Attendance, DutyYear
from evaluation.work.duty.states import THERE, ActivityState, Answer, Presence

CHANGED = ("answer", "presence", "spoke")
BLANK = ["", "", False]


class StoredEntry(NamedTuple):
    """`mandate` is 0 for the activity itself. `before`: its values before any import; None if one made the row."""

    activity: Activity
    mandate: int
    before: list[Any] | None = None


class ImportedAttendance:
    """`owners` and `makers`: activity ID → the import that last wrote to it, and that made it.

    `parts` gives what an import's `undo` holds about each activity.
    """

    def __init__(self, history: History, parts: Callable[[dict[str, Any]], list[dict[str, Any]]]) -> None:
        steps = [(owner, done, parts(done.undo) if done.undo else []) for done, owner in history]
        self.owners = {part["activity"]: owner for owner, _done, own in steps for part in own}
        self.makers = {part["activity"]: owner for owner, _done, own in steps for part in own if part.get("is_new")}
        self._left = left_by(
            (
                owner,
                removed_keys(done.removed, Attendance),
                {pk: row for part in own for pk, row in part["rows"].items()},
            )
            for owner, done, own in steps
        )
        self._names, self._in_words = cache(names_by_mandate), cache(entry_in_words)

    def rows(self, activity: Activity, marks: Mapping[int, Mark], congress_id: int) -> tuple[list[Row], list[Row]]:
        """The stored entries, and what the marks would make of them had there been no import."""
        stored, listed, names = [], [], self._names(congress_id)
        entries = activity.attendances.values_list("pk", "mandate", "objection", *CHANGED) if activity.pk else ()
        beneath, day = {}, span_of_activity(activity)[0]

        def row(mandate: int, values: list[Any], before: list[Any] | None = None) -> Row:
            key, cells = (
                (activity.pk or (day, activity.title), mandate),
                (day, activity.title, self._in_words(tuple(values))),
            )
            counts_for = (names[mandate],) if values[1] in THERE else ()
            return Row(
                key, tuple(values), names[mandate], cells, StoredEntry(activity, mandate, before), (), counts_for
            )

        for pk, mandate, objection, *values in entries:
            left = self._left.get(str(pk))
            is_as_imported = left is not None and values == left.after and not objection
            beneath[mandate] = (left.before or BLANK) if left and is_as_imported else values
            if left or (values[1] and mandate in marks):
                entry = row(mandate, values, left.before if left else None)
                entry.imported = left.imported if left else self.owners.get(activity.pk, 0)
                entry.stays = "" if is_as_imported else str(CHANGED_BY_HAND)
                stored.append(entry)
                mark = marks.get(mandate)
                lacks_leave = mark and mark.presence == Presence.ABSENT and values[0] == Answer.EXCUSED
                if entry.imported and entry.stays and lacks_leave:
                    beneath[mandate] = ["", *values[1:]]  # a file that lacks the leave is shown to differ
        for mandate, mark in marks.items():
            values = entry_after(beneath.get(mandate, BLANK), mark)
            values[2] |= beneath.get(mandate, BLANK)[2] and values[1] in THERE  # a file seldom says who spoke
            listed.append(row(mandate, values))
        return stored, listed

    @staticmethod
    def remove(entries: Sequence[StoredEntry], removal: Removal, uninvited: Collection[tuple[int, int]] = ()) -> None:
        """Make the entries what they were before any import. `uninvited`: (activity ID, mandate ID)."""
        activities = {entry.activity for entry in entries}
        removal.facts["held"] = {str(each.pk): each.state == ActivityState.HELD for each in activities}
        removal.facts["years"] = sorted({span_of_activity(each)[0].year for each in activities})
        grouped: dict[tuple[Activity, tuple[Any, ...] | None], list[int]] = {}
        for activity, mandate, before in entries:
            is_dropped = before is None or (before == BLANK and (activity.pk, mandate) in uninvited)
            grouped.setdefault((activity, None if is_dropped else tuple(before or ())), []).append(mandate)
        for (activity, values), mandates in grouped.items():
            rows = activity.attendances.filter(mandate__in=mandates)
            if values is None:
                removal.delete(rows)
            else:
                removal.update(rows, **dict(zip(CHANGED, values, strict=True)))


def recount_activities(congress_id: int, facts: dict[str, Any]) -> None:
    """An activity counts as held only while everybody is recorded."""
    for activity in Activity.objects.filter(pk__in=facts["held"]).exclude(state=ActivityState.CANCELLED):
        if activity.attendances.filter(presence=Presence.UNKNOWN).exists():
            activity.state = ActivityState.PLANNED
        elif facts["held"][str(activity.pk)]:
            activity.state = ActivityState.HELD
        activity.save(update_fields=["state"])
        count_list(activity)
    mandates = list(Mandate.objects.filter(deputy__congress=congress_id).values_list("pk", flat=True))
    for year in facts["years"]:
        DutyYear.objects.filter(congress=congress_id, year=year).delete()
        sum_up_years(congress_id, year, mandates)
