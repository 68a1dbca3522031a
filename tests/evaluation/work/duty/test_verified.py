"""What points, duty files and reports read: one list of facts, from activities and from records."""

from datetime import date, datetime
from zoneinfo import ZoneInfo

from evaluation.outcomes.points.schemes import presets
from evaluation.work.duty.kinds import DutyKind, Part
from evaluation.work.duty.models import Activity, Attendance, Record
from evaluation.work.duty.queries import verified
from evaluation.work.duty.records.adding import record
from evaluation.work.duty.states import ActivityState, Answer, Presence, RecordState
from tests.people import People

YEAR = (date(2026, 1, 1), date(2026, 12, 31))


def held(people: People, kind: str, day: date) -> Activity:
    at = datetime(day.year, day.month, day.day, 9, tzinfo=ZoneInfo("Asia/Shanghai"))
    return Activity.objects.create(
        congress=people.town,
        kind=kind,
        title="代表培训",
        begins_at=at,
        ends_at=at,
        made_by=people.insider,
        state=ActivityState.HELD,
    )


def kinds(people: People) -> list[str]:
    return sorted(fact.kind for fact in verified(people.town, *YEAR))


def test_somebody_who_was_there_and_spoke_did_two_things(people: People) -> None:
    session = held(people, DutyKind.SESSION, date(2026, 3, 27))
    Attendance.objects.create(activity=session, mandate=people.deputy_mandate, presence=Presence.PRESENT, spoke=True)
    assert kinds(people) == [DutyKind.SESSION, DutyKind.SPEECH]


def test_who_was_excused_was_not_absent(people: People) -> None:
    training = held(people, DutyKind.TRAINING, date(2026, 5, 8))
    away = {"activity": training, "presence": Presence.ABSENT}
    Attendance.objects.create(mandate=people.deputy_mandate, answer=Answer.EXCUSED, **away)
    Attendance.objects.create(mandate=people.leader_mandate, answer=Answer.COMING, **away)
    Attendance.objects.create(mandate=people.other_mandate, invited=False, **away)
    assert kinds(people) == [DutyKind.ABSENT, DutyKind.LEAVE]


def test_leave_from_a_session_is_a_thing_of_its_own(people: People) -> None:
    """Some places take points for it (江北区), none for leave from other activities."""
    session = held(people, DutyKind.SESSION, date(2026, 3, 27))
    away = {"activity": session, "presence": Presence.ABSENT, "answer": Answer.EXCUSED}
    Attendance.objects.create(mandate=people.deputy_mandate, **away)
    assert kinds(people) == [DutyKind.SESSION_LEAVE]
    table = presets()["default"]
    assert [table.counting(kind).points for kind in ("session_leave", "leave")] == [-1, 0]  # type: ignore[union-attr]


def test_the_last_evening_of_the_year_counts_and_the_next_morning_does_not(people: People) -> None:
    for day in (date(2026, 12, 31), date(2027, 1, 1)):
        Attendance.objects.create(
            activity=held(people, DutyKind.VOLUNTEERING, day), mandate=people.deputy_mandate, presence=Presence.PRESENT
        )
    assert kinds(people) == [DutyKind.VOLUNTEERING]


def test_another_stage_records_each_thing_once_and_may_correct_it(people: People) -> None:
    for part in (Part.CO_SIGNER, Part.LEAD):
        record(
            mandate=people.deputy_mandate,
            kind=DutyKind.SUGGESTION,
            day=date(2026, 3, 28),
            title="关于修路的建议",
            source="suggestion:1",
            part=part,
        )
    (fact,) = verified(people.town, *YEAR)
    assert (fact.kind, fact.part, fact.day) == (DutyKind.SUGGESTION, Part.LEAD, date(2026, 3, 28))
    Record.objects.update(state=RecordState.DISPUTED)
    assert not kinds(people)
