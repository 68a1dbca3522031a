"""Rows of a ledger that may repeat an attendance under another day, such as a session's last."""

from collections import defaultdict
from collections.abc import Sequence
from functools import cache

from evaluation.base.table_reader.findings import Findings
from evaluation.outcomes.points.importing.own_totals import ScoredRow
from evaluation.outcomes.points.rules import Table
from evaluation.work.duty.attendance.near_days import days_called_same, days_near, is_repeat, span_of_activity
from evaluation.work.duty.models import Activity, Attendance
from evaluation.work.duty.states import THERE, ActivityState


def put_on_activity_days(congress_id: int, rules: Table, rows: Sequence[ScoredRow], findings: Findings) -> None:
    """Ask once for each activity and day. A row that is the same gets the activity's day, on which it counts once."""
    line_of = cache(lambda kind, role="": line.code if (line := rules.counting(kind, role)) else "")
    listed: dict[tuple[str, str], list[ScoredRow]] = defaultdict(list)
    for scored in rows:
        if not scored.row.refused:
            listed[scored.row.item or line_of(scored.row.kind, scored.row.role), scored.row.day].append(scored)
    years = {int(day[:4]) for _line, day in listed}
    held = Activity.objects.filter(congress=congress_id, state=ActivityState.HELD, begins_at__year__in=years)
    activities = [(each, line_of(each.kind), *span_of_activity(each)) for each in held if line_of(each.kind)]
    far = days_called_same(congress_id)
    near = [
        (activity, line, first, day)
        for activity, line, first, last in activities
        for day in dict.fromkeys((first, *days_near(activity.kind, first, last), *far[first]))
        if (line, day.isoformat()) in listed
    ]
    if all(first == day for _activity, _line, first, day in near):
        return
    came: dict[int, set[int]] = defaultdict(set)
    attendances = Attendance.objects.filter(activity__in={activity for activity, *_rest in near}, presence__in=THERE)
    for activity_id, mandate in attendances.values_list("activity", "mandate").iterator():
        came[activity_id].add(mandate)
    attended: dict[tuple[str, object], set[int]] = defaultdict(set)
    for activity, line, first, _day in near:
        attended[line, first] |= came[activity.pk]
    for activity, line, first, day in sorted(near, key=lambda each: abs(each[3] - each[2])):
        matched = {scored.row.mandate for scored in listed.get((line, first.isoformat()), ())}
        open_mandates = came[activity.pk] - matched - attended[line, day]
        doubtful = [
            scored
            for scored in listed[line, day.isoformat()]
            if scored.row.mandate in open_mandates and not scored.written_day
        ]
        if doubtful and is_repeat(findings, [each.row.title for each in doubtful], day, activity.title, first):
            for scored in doubtful:
                scored.written_day, scored.row = scored.row.day, scored.row._replace(day=first.isoformat())
            listed[line, first.isoformat()] += doubtful
