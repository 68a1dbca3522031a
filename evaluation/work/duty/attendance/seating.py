"""An activity lists those who were in office on its day, also after that day or a mandate's days were corrected."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import date
from typing import Any

from django.db.models import Exists, F, OuterRef, Q
from django.utils import timezone

from evaluation.base.roster.seats.changes import SeatChange
from evaluation.base.roster.seats.holding import NO_TENURE, Seat
from evaluation.base.roster.seats.levels import precedence
from evaluation.work.duty.attendance.sums import sum_up_years
from evaluation.work.duty.kinds import OPENING_ITEM
from evaluation.work.duty.models import Activity, Attendance, DutyYear, Record
from evaluation.work.duty.states import THERE, ActivityState, Answer, Presence

Seats = Mapping[int, Seat]  # by mandate ID


def is_listed(row: Attendance, seats: Seats, day: date) -> bool:
    """On the day on which a mandate ends its deputy is no longer expected, but counts if they came."""
    tenure = seats[row.mandate_id].tenure if row.mandate_id in seats else NO_TENURE
    return tenure.covers(day) or (tenure.reaches(day) and row.presence in THERE)


def in_office(seats: Seats, day: date, level: str, groups: Collection[int] = ()) -> dict[int, int]:
    """Deputy ID → the mandate held on the day, in these groups if any. Of two, the one at the congress's `level`."""
    held = [pk for pk, seat in seats.items() if seat.tenure.covers(day) and (not groups or seat.group_id in groups)]
    return {seats[pk].deputy_id: pk for pk in sorted(held, key=lambda pk: precedence(seats[pk].level, pk, level))}


def relist(activity: Activity, seats: Seats, deputies: Collection[int] | None = None) -> set[int]:
    """Put each row on the mandate that its deputy held on the day, or set it aside. Returns the deputies listed.

    A coming invitation by name stays when its deputy leaves, until the office passes the turn on.
    """
    day, rows = timezone.localdate(activity.begins_at), Attendance.with_unseated.filter(activity=activity)
    is_turn = activity.by_name and activity.state == ActivityState.PLANNED and activity.begins_at > timezone.now()
    held, own = in_office(seats, day, activity.congress.level), defaultdict(list)
    for row in (rows if deputies is None else rows.filter(mandate__deputy__in=deputies)).select_related("mandate"):
        own[row.mandate.deputy_id].append(row)
    changed, superseded = [], []
    for deputy, candidates in own.items():
        candidates.sort(key=lambda row: (_is_blank(row), row.unseated, not is_listed(row, seats, day)))
        for row in candidates:
            was = row.mandate_id, row.unseated
            if is_turn:
                has_left = row.mandate_id in seats and seats[row.mandate_id].tenure.until <= day
                row.unseated = not is_listed(row, seats, day) and (row.unseated or not has_left)
            elif row is not candidates[0] and deputy in held:
                superseded.append(row.pk)
            else:
                row.mandate_id = row.mandate_id if is_listed(row, seats, day) else held.get(deputy, row.mandate_id)
                row.unseated = not is_listed(row, seats, day)
            if was != (row.mandate_id, row.unseated):
                changed.append(row)
    rows.filter(pk__in=superseded).delete()
    Attendance.with_unseated.bulk_update(changed, ["mandate", "unseated"], batch_size=500)
    return {deputy for deputy, candidates in own.items() if not all(row.unseated for row in candidates)}


def _is_blank(row: Attendance) -> bool:
    return row.presence == Presence.UNKNOWN and row.answer == Answer.OPEN


def follow_seats(change: SeatChange, **_kwargs: object) -> None:
    """Put the lists of activities, the yearly totals and the records right.

    Who gains an activity's day is listed with no presence, which counts nowhere until the office records it. Somebody
    new to the roster joins only activities that are not recorded yet, or that have lost people.
    """
    seats = {pk: seat for pk, seat in change.seats.items() if seat.deputy_id in change.deputies}
    moves, years = set(change.moves.values()), set()
    only_new = all(move.before == NO_TENURE for move in moves)
    has_lost = Exists(Attendance.with_unseated.filter(activity=OuterRef("pk"), unseated=True))
    activities = Activity.objects.filter(congress=change.congress_id).select_related("congress")
    day_held: Any = F("activity__begins_at__date")
    too_early = Q(mandate__term__started_on__gt=day_held) | Q(mandate__started_on__gt=day_held)
    strays = Attendance.objects.filter(too_early | Q(mandate__ended_on__lt=day_held), mandate__in=change.moves)
    wrong = set() if only_new else set(strays.order_by().values_list("activity", flat=True).distinct())
    for activity in activities.annotate(has_lost=has_lost):
        day = timezone.localdate(activity.begins_at)
        takes_new = activity.state == ActivityState.PLANNED or activity.has_lost
        is_touched = any(move.touches(day) for move in moves)
        if (only_new and not takes_new) or not (is_touched or activity.pk in wrong):
            continue
        listed = relist(activity, seats, change.deputies)
        if not activity.by_name:
            expected = in_office(seats, day, activity.congress.level, {row.pk for row in activity.groups.all()})
            moved = ((pk, change.moves.get(pk)) for deputy, pk in expected.items() if deputy not in listed)
            joining = (
                pk
                for pk, move in moved
                if move and (move.gains(day) or not is_touched) and (takes_new or move.before != NO_TENURE)
            )
            Attendance.objects.bulk_create((Attendance(activity=activity, mandate_id=pk) for pk in joining), 1000)
        mere_invitations = Attendance.with_unseated.filter(activity=activity, presence=Presence.UNKNOWN)
        mere_invitations.filter(mandate__in=change.leaving).delete()
        count_list(activity)
        years |= {day.year} if activity.state == ActivityState.HELD else set()
    Attendance.with_unseated.filter(mandate__in=change.leaving, presence=Presence.UNKNOWN).delete()
    for year in years:
        DutyYear.objects.filter(year=year, mandate__in=[*seats, *change.leaving]).delete()
        sum_up_years(change.congress_id, year, list(seats))
    _move_records(change, seats)


def count_list(activity: Activity) -> None:
    activity.invited = activity.attendances.filter(invited=True).count()
    activity.came = activity.attendances.filter(presence__in=THERE).count()
    activity.save(update_fields=["invited", "came"])


def _move_records(change: SeatChange, seats: Seats) -> None:
    """As `mandate_on`: a record goes to the mandate that its deputy held on its day, if there is one."""
    own, moving = defaultdict(list), defaultdict(list)
    for pk, seat in seats.items():
        own[seat.deputy_id].append(pk)
    people = [deputy for deputy, mandates in own.items() if len(mandates) > 1 or change.leaving]
    records = Record.objects.filter(mandate__deputy__in=people).exclude(item=OPENING_ITEM)
    for pk, mandate, deputy, day in records.values_list("pk", "mandate", "mandate__deputy", "day").iterator():
        serving = [other for other in own[deputy] if seats[other].tenure.reaches(day)]
        if serving and mandate not in serving:
            moving[serving[0]].append(pk)
    for mandate, keys in moving.items():
        Record.objects.filter(pk__in=keys).update(mandate=mandate)
