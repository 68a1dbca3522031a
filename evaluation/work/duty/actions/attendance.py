"""Recording attendance from a checklist, a sentence, a spreadsheet or a check-in."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from evaluation.base.core.errors import NotAllowed, ReasonMissing
from evaluation.base.core.notices import announce
from evaluation.base.core.recording import (
    check_not_before,
)
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_words
from evaluation.base.roster.importing.on_record import OnRecord
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.seats.holding import seated, seats_of
from evaluation.base.roster.states import Role
from evaluation.base.table_reader.records import Reading
from evaluation.work.duty.attendance.seating import count_list, is_listed
from evaluation.work.duty.attendance.sheet import COLUMNS_THAT_SAY, mark_of
from evaluation.work.duty.attendance.sums import sum_up
from evaluation.work.duty.attendance.text import Mark, read_line
from evaluation.work.duty.attendance.words import LEAVE
from evaluation.work.duty.errors import NotStarted, NotUnderstood
from evaluation.work.duty.models import Activity, Attendance
from evaluation.work.duty.records.mandates import serving_on
from evaluation.work.duty.states import THERE, ActivityState, Answer, Presence
from evaluation.work.duty.transitions import MARK_HELD, OBJECT_TO_LIST, RECORD_ATTENDANCE, RESOLVE_OBJECTION, SIGN_IN

WRITTEN = ("answer", "presence", "spoke", "unseated")
CORRECTED = gettext_noop("Following your objection, you are now marked present at “%(title)s”")
ATTENDANCE_UNCHANGED = gettext_noop("The office has checked your objection. Attendance for “%(title)s” is unchanged")


@action(RECORD_ATTENDANCE)
def record_attendance(
    *, activity: Activity, by: Membership, marks: Mapping[int, Mark], rest: str = Presence.UNKNOWN
) -> Logged[Activity]:
    """Record attendance from `marks` (mandate ID → mark). `rest` applies to invitees not yet recorded.

    The activity is marked as held once everyone is recorded. Raises NotStarted.
    """
    _check_day(activity)
    complete = _write(activity, marks, rest)
    if complete and activity.state == ActivityState.PLANNED:
        activity = mark_held(activity=activity, by=by)
    sum_up(activity)
    return Logged(activity, {"people": len(marks)})


@action(MARK_HELD)
def mark_held(*, activity: Activity, by: Membership) -> Logged[Activity]:
    """Mark the activity as held, so that its attendance counts."""
    return Logged(activity)


def record_sentence(*, activity: Activity, by: Membership, line: str) -> Activity:
    """Record attendance from a sentence such as “除张三请假外全部到会；李四发言”. Raises NotUnderstood."""
    RECORD_ATTENDANCE.check(by, activity)
    people = _people(activity)
    parsed = read_line(line, list(people))
    if errors := parsed.unknown + [name for name in parsed.marks if len(people[name]) > 1]:
        raise NotUnderstood(errors=join_words(_("“%(name)s”") % {"name": name} for name in errors))
    marks = {people[name][0]: mark for name, mark in parsed.marks.items()}
    return record_attendance(activity=activity, by=by, marks=marks, rest=parsed.rest)


def marks_in(reading: Reading, activity: Activity) -> dict[int, Mark]:
    """Mandate ID → mark. Guests who are no deputies are skipped; any other unknown name is added to the errors."""
    people, marks = _people(activity), {}
    first_rows: dict[object, int] = {}
    for record in list(reading.records):
        name = str(record.values["name"] or "")
        known = people.get(name, [])
        if len(known) == 1:
            reading.refuse_repeat(record, known[0], first_rows)
            marks[known[0]] = mark_of(record)
        elif not known and record.values["guest"]:
            reading.skip(record, "guest")
        elif name:
            reading.refuse_name(record, people)
    return marks


def attendance_on_record(reading: Reading, activity: Activity) -> Iterator[OnRecord]:
    """Yield the rows about deputies who are recorded already, each with what is recorded and fits the row."""
    people = _people(activity)
    recorded = {attendance.mandate_id: attendance for attendance in activity.attendances.exclude(presence="")}
    for record in reading.records:
        mandates = people.get(str(record.values["name"]), [])
        if len(mandates) != 1 or not (stored := recorded.get(mandates[0])):
            continue
        is_on_leave = stored.presence == Presence.ABSENT and stored.answer == Answer.EXCUSED
        presence = LEAVE if is_on_leave else stored.presence
        if record.values["spoke"] and presence not in THERE:  # who spoke was there
            continue
        is_emptied = reading.replacing and record.columns & COLUMNS_THAT_SAY[presence]
        values: dict[str, object] = {} if is_emptied or reading.says(record, "presence") else {"presence": presence}
        if values.get("presence", record.values["presence"]) in THERE:
            values["spoke"] = stored.spoke
        yield OnRecord(record, values, lasting={"presence"})


def _as_shown(attendance: Attendance) -> str:
    absence = _("Absent with leave") if attendance.answer == Answer.EXCUSED else _("Absent without leave")
    presence = absence if attendance.presence == Presence.ABSENT else attendance.get_presence_display()
    return join_words([presence, _("Spoke")]) if attendance.spoke else presence


@action(RECORD_ATTENDANCE)
def sign_in_at_desk(*, activity: Activity, by: Membership, mandate: int) -> Logged[Activity]:
    """Check a deputy in at the reception desk, whether or not they were invited."""
    _check_day(activity)
    _write(activity, {mandate: Mark(Presence.PRESENT)}, Presence.UNKNOWN)
    if activity.state == ActivityState.HELD:
        sum_up(activity, [mandate])
    return Logged(activity, None)


@action(SIGN_IN)
def sign_in(*, activity: Activity, by: Membership) -> Logged[Attendance]:
    """Check in a deputy who scanned the QR code at the entrance, even if uninvited. Raises NotStarted."""
    _check_day(activity)
    found = activity.attendances.filter(mandate__deputy=by.deputy_id).first()
    if found is None:
        mandate = Mandate.objects.filter(seated(timezone.localdate(activity.begins_at)), deputy=by.deputy_id).first()
        if mandate is None:
            raise NotAllowed(role=by.get_role_display())
        found = Attendance(activity=activity, mandate=mandate, invited=False)
    if found.presence not in THERE:
        found.presence = Presence.PRESENT
        found.save()
        _close_when_all_came(activity)
    return Logged(found, None)


def _close_when_all_came(activity: Activity) -> None:
    """Close an activity with individual invitations, such as station duty, once everyone expected has arrived."""
    expected = activity.attendances.filter(presence="", invited=True).exclude(answer=Answer.EXCUSED)
    if activity.by_name and activity.state == ActivityState.PLANNED and not expected.exists():
        product = system_membership(activity.congress)
        record_attendance(activity=activity, by=product, marks={}, rest=Presence.ABSENT)


@action(OBJECT_TO_LIST)
def object_to_attendance(*, attendance: Attendance, by: Membership, words: str) -> Logged[Attendance]:
    """Save a deputy's objection to their recorded attendance. Raises ReasonMissing."""
    if not words.strip():
        raise ReasonMissing
    check_not_before(by, attendance.activity.begins_at, _("That is the day of the activity."))
    attendance.objection = clean_text(words, 200)
    attendance.save(update_fields=["objection"])
    return Logged(attendance, {"mandate": attendance.mandate_id}, attendance.activity)


@action(RESOLVE_OBJECTION)
def resolve_objection(*, attendance: Attendance, by: Membership, there: bool) -> Logged[Attendance]:
    """Mark the deputy present or leave the attendance unchanged, and notify them."""
    attendance.objection = ""
    if there:
        attendance.presence = Presence.PRESENT
    attendance.save(update_fields=["objection", "presence"])
    sum_up(attendance.activity, [attendance.mandate_id])
    deputy = attendance.mandate.deputy_id
    people = Membership.objects.filter(congress=by.congress_id, role=Role.DEPUTY, deputy=deputy, ended_at=None)
    announce(
        congress_id=by.congress_id,
        to=people.values_list("user", flat=True),
        key=f"objection:{attendance.pk}:{timezone.now():%Y%m%d%H%M}",
        text=CORRECTED if there else ATTENDANCE_UNCHANGED,
        facts={"title": attendance.activity.title},
        link=reverse("activity", args=[attendance.activity.code]),
    )
    return Logged(attendance, {"mandate": attendance.mandate_id, "there": there}, attendance.activity)


def _check_day(activity: Activity) -> None:
    if timezone.localdate(activity.begins_at) > timezone.localdate():
        raise NotStarted(name=activity.title)


def _people(activity: Activity) -> dict[str, list[int]]:
    """Map deputies' names to mandate IDs. If several share a name, prefer those on the attendance list."""
    listed = {one.deputy_id: one for one in Mandate.objects.filter(pk__in=activity.attendances.values("mandate"))}
    day = timezone.localdate(activity.begins_at)
    here = Mandate.objects.filter(serving_on(day), deputy__congress=activity.congress_id).select_related("deputy")
    found: dict[str, dict[int, int]] = defaultdict(dict)
    for one in here:
        for name in one.names:
            found[name][one.deputy_id] = listed.get(one.deputy_id, one).pk
    return {
        name: [pk for deputy, pk in people.items() if deputy in listed] or list(people.values())
        for name, people in found.items()
    }


def _write(activity: Activity, marks: Mapping[int, Mark], rest: str) -> bool:
    """Save the marks and return whether everyone's attendance is now recorded."""
    known = {one.mandate_id: one for one in activity.attendances.all()}
    new = [Attendance(activity=activity, mandate_id=pk, invited=False) for pk in marks if pk not in known]
    seats, day = seats_of(activity.congress_id), timezone.localdate(activity.begins_at)
    for one in (*known.values(), *new):
        was_open = one.presence == Presence.UNKNOWN
        if mark := marks.get(one.mandate_id):
            _mark(one, mark)
        if was_open and not is_listed(one, seats, day):  # also an ID from a form that is not of this congress
            one.unseated = True
        elif one.presence == Presence.UNKNOWN and (one.invited or not mark):  # a mark may say nothing about presence
            one.presence = Presence.ABSENT if rest == Presence.PRESENT and one.answer == Answer.EXCUSED else rest
    Attendance.objects.bulk_update(known.values(), WRITTEN, batch_size=500)
    Attendance.objects.bulk_create(
        [one for one in new if not one.unseated],
        batch_size=500,
        update_conflicts=True,
        unique_fields=["mandate", "activity"],
        update_fields=WRITTEN,  # a row set aside
    )
    if any(one.unseated for one in known.values()):
        count_list(activity)
    return all(one.presence or one.unseated for one in known.values())


def _mark(one: Attendance, mark: Mark) -> None:
    """Apply a mark over the earlier values. Speaking implies presence."""
    one.spoke = mark.spoke
    if mark.presence or mark.spoke:
        one.presence = mark.presence or (one.presence if one.presence == Presence.PARTLY else Presence.PRESENT)
    if mark.excused or (mark.excused is False and one.answer == Answer.EXCUSED):
        one.answer = Answer.EXCUSED if mark.excused else Answer.NOT_EXCUSED


def entry_after(entry: Sequence[Any], mark: Mark) -> list[Any]:
    """What the mark makes of an entry: its answer, presence and whether the deputy spoke."""
    attendance = Attendance(answer=entry[0], presence=entry[1], spoke=entry[2])
    _mark(attendance, mark)
    return [str(attendance.answer), str(attendance.presence), attendance.spoke]


def entry_in_words(entry: Sequence[Any]) -> str:
    return _as_shown(Attendance(answer=entry[0], presence=entry[1], spoke=entry[2]))
