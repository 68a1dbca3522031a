"""What a deputy adds: checked by one person and by another; who disagrees is heard once."""

from datetime import date, datetime, timedelta

import pytest
import time_machine
from django.core.files.base import ContentFile
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.calendar import SHANGHAI
from evaluation.base.core.errors import NotAllowed, NotYourself, ReasonMissing
from evaluation.base.core.forms.photos import NoPhotograph
from evaluation.base.core.models import Notice, Todo
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.states import Role
from evaluation.work.duty.actions.records import (
    add_record,
    check_record,
    object_to_record,
    refuse_record,
    reject_record,
    set_rules,
    verify_record,
    withdraw_record,
)
from evaluation.work.duty.errors import DayAhead, ObjectedBefore, RecordNotNow, SecondPerson
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.models import Month, Record
from evaluation.work.duty.queries import verified
from evaluation.work.duty.states import Reason, RecordState
from tests.documents.test_photographs import photograph
from tests.factories import make_activity
from tests.people import People, join, make_user, sign_in
from workflows.jobs.run import run_due
from workflows.jobs.runners.duty import remind_at_the_end_of_the_month
from workflows.jobs.runners.reminders import remind_every_morning

DAY = date(2026, 5, 6)


@pytest.fixture(autouse=True)
def june() -> object:
    with time_machine.travel("2026-06-01 09:00+08:00"):
        yield


def claim(people: People, title: str = "走访河湾村十二户", by: Membership | None = None, **facts: object) -> Record:
    by = by or people.deputy
    mandate = Mandate.objects.get(deputy=by.deputy_id)
    values = {"kind": DutyKind.VISIT_VOTERS, "day": DAY} | facts
    return add_record(mandate=mandate, title=title, by=by, **values)  # type: ignore[arg-type]


def test_an_entry_counts_after_two_people_have_looked_at_it(people: People) -> None:
    record = claim(people)
    assert not list(verified(people.town, DAY, DAY))
    record = verify_record(record=check_record(record=record, by=people.colleague), by=people.insider)
    assert [fact.key for fact in verified(people.town, DAY, DAY)] == [f"record:{record.pk}"]
    assert [step.state_after for step in record.decisions.all()] == [RecordState.CHECKED, RecordState.VERIFIED]


def test_nobody_checks_the_own_entries(people: People) -> None:
    own = claim(people, by=people.colleague_as_deputy)
    with pytest.raises(NotYourself):
        check_record(record=own, by=people.colleague)
    with pytest.raises(NotAllowed):
        check_record(record=own, by=people.other_leader)
    assert check_record(record=own, by=people.insider).state == RecordState.CHECKED


def test_the_recheck_is_somebody_elses_where_the_office_has_two(people: People) -> None:
    record = check_record(record=claim(people), by=people.insider)
    second = join(make_user("lanhua", "兰华"), people.town, Role.ORGANISER)
    with pytest.raises(SecondPerson):
        verify_record(record=record, by=people.insider)
    assert verify_record(record=record, by=second).state == RecordState.VERIFIED


def test_one_person_alone_in_an_office_is_not_stuck(people: People) -> None:
    record = check_record(record=claim(people), by=people.insider)
    assert verify_record(record=record, by=people.insider).state == RecordState.VERIFIED


def test_what_does_not_count_says_why_and_is_looked_at_again_once(people: People) -> None:
    record = refuse_record(record=claim(people), reason=Reason.OWN_JOB, by=people.colleague)
    with pytest.raises(ReasonMissing):
        object_to_record(record=record, words=" ", by=people.deputy)
    record = object_to_record(record=record, words="当天是休息日，以代表身份走访", by=people.deputy)
    record = reject_record(record=record, reason=Reason.OTHER, words="与工作日志一致", by=people.insider)
    assert record.state == RecordState.NOT_COUNTED
    with pytest.raises(ObjectedBefore):
        object_to_record(record=record, words="请再看一次", by=people.deputy)


def test_another_reason_needs_words(people: People) -> None:
    with pytest.raises(ReasonMissing):
        refuse_record(record=claim(people), reason=Reason.OTHER, by=people.colleague)


def test_a_checker_corrects_the_number_on_the_record(people: People) -> None:
    record = claim(people, kind=DutyKind.OPINION_COLLECTED, quantity=12)
    record = check_record(record=record, quantity=7, by=people.colleague)
    assert (record.quantity, record.decisions.get().words) == (7, "12 → 7")


def test_only_what_nobody_has_checked_can_be_withdrawn(people: People) -> None:
    assert withdraw_record(record=claim(people), by=people.deputy).state == RecordState.WITHDRAWN
    checked = check_record(record=claim(people), by=people.colleague)
    with pytest.raises(RecordNotNow):
        withdraw_record(record=checked, by=people.deputy)


def test_a_thumb_that_presses_twice_makes_one_entry(people: People) -> None:
    assert claim(people) == claim(people)
    assert Record.objects.count() == 1


def test_what_is_still_to_come_is_not_on_record(people: People) -> None:
    with pytest.raises(DayAhead):
        claim(people, day=timezone.localdate() + timedelta(days=1))
    for day in (timezone.localdate(), timezone.localdate() - timedelta(days=1)):
        assert claim(people, day=day).day == day


@pytest.mark.slow
def test_a_photograph_is_kept_small_and_a_false_one_refuses_the_whole_entry(people: People) -> None:
    record = claim(people, photos=[ContentFile(photograph(), name="IMG_1.jpg")])
    photo = record.photos.get()
    assert photo.taken_on == DAY
    with photo.image.open() as kept:
        assert b"SecretPhone" not in kept.read()
    with pytest.raises(NoPhotograph):
        claim(people, "慰问老人", photos=[ContentFile(b"%PDF", name="a.jpg")])
    assert Record.objects.count() == 1


def test_a_month_asks_each_checker_once(people: People) -> None:
    for title in ("走访一组", "走访二组"):
        claim(people, title)
    claim(people, by=people.colleague_as_deputy)
    asked = {(todo.kind, todo.role, todo.group_id) for todo in Todo.objects.all()}
    assert asked == {
        ("duty.check_records", Role.GROUP_LEADER, people.first_group.pk),
        ("duty.check_records", Role.ORGANISER, None),  # what the leader did
    }
    assert {todo.due_on for todo in Todo.objects.all()} == {date(2026, 6, 5)}
    for record in Record.objects.all():
        check_record(record=record, by=people.insider)
    assert [todo.kind for todo in Todo.objects.all()] == ["duty.recheck_records"]
    for record in Record.objects.all():
        verify_record(record=record, by=people.insider)
    assert not Todo.objects.exists()


def test_checkers_are_reminded_around_the_day_until_nothing_waits(people: People) -> None:
    claim(people)
    remind_every_morning()
    for day, notices in ((2, 0), (4, 1), (5, 2), (8, 2), (9, 3)):  # Thursday, Friday; after the weekend two days later
        with time_machine.travel(datetime(2026, 6, day, 9, 5, tzinfo=SHANGHAI)):
            remind_every_morning()
            run_due()
            assert Notice.objects.filter(user=people.colleague.user).count() == notices, day
    check_record(record=Record.objects.get(), by=people.colleague)
    verify_record(record=Record.objects.get(), by=people.insider)
    with time_machine.travel(datetime(2026, 6, 12, 9, 5, tzinfo=SHANGHAI)):
        run_due()
    assert Notice.objects.filter(user=people.colleague.user).count() == 3


@pytest.mark.slow
def test_of_1100_points_claimed_630_are_verified(people: People) -> None:
    """Shigu: the director of a community had entered her job (自评1100多分, 最终只有630分)."""
    points = 5  # of each activity
    for number in range(220):
        claim(people, f"活动{number}", day=date(2026, 1, 1) + timedelta(days=number // 2))
    for number, record in enumerate(Record.objects.order_by("pk")):
        if number < 126:
            verify_record(record=check_record(record=record, by=people.colleague), by=people.insider)
        else:
            refuse_record(record=record, reason=Reason.OWN_JOB, by=people.colleague)
    assert Record.objects.count() * points == 1100
    assert len(list(verified(people.town, date(2026, 1, 1), date(2026, 12, 31)))) * points == 630
    assert not Todo.objects.filter(subject_type=Month._meta.label_lower).exists()


def test_an_office_may_find_one_check_enough(people: People) -> None:
    set_rules(congress=people.town, one_check=True, reminds=True, basis="积分办法第八条", by=people.insider)
    assert check_record(record=claim(people), by=people.colleague).state == RecordState.VERIFIED
    assert not Todo.objects.exists()


def test_deputies_are_reminded_before_a_month_ends_unless_the_office_does_not_want_it(people: People) -> None:
    make_activity(people.insider)
    for day, reminded in ((25, 0), (26, 3), (29, 3)):  # the 26th is the third last working day of June 2026
        with time_machine.travel(datetime(2026, 6, day, 9, 5, tzinfo=SHANGHAI)):
            remind_at_the_end_of_the_month()
            run_due()
            assert Notice.objects.filter(about="duty.add:2026-06").count() == reminded, day
    set_rules(congress=people.town, one_check=False, reminds=False, basis="", by=people.insider)
    with time_machine.travel("2026-07-29 09:05+08:00"):
        remind_at_the_end_of_the_month()
        run_due()
    assert not Notice.objects.filter(about="duty.add:2026-07").exists()


@pytest.mark.slow
def test_approving_in_bulk_says_what_was_left_out(people: People, monkeypatch: pytest.MonkeyPatch) -> None:
    decided, refused, waiting = (claim(people, title) for title in ("走访", "视察", "调研"))
    check_record(record=decided, by=people.colleague)

    def check(*, record: Record, by: Membership) -> Record:
        if record == refused:  # a colleague comes first, after the list was read
            refuse_record(record=record, reason=Reason.OWN_JOB, by=by)
        return check_record(record=record, by=by)

    monkeypatch.setattr("evaluation.work.duty.actions.records.check_record", check)
    ticked = {"record": [decided.pk, refused.pk, waiting.pk]}
    page = sign_in(people.colleague).post(reverse("check_records", args=[waiting.month.code]), ticked, follow=True)
    about_refused, about_decided, success = map(str, page.context["messages"])
    assert about_refused.startswith("视察：")
    assert about_decided == "有1项此前已经处理，未作改动。"
    assert "1" in success
