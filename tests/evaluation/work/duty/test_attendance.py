"""Who came to an activity: from a line of text, a table or the entrance, and after an objection."""

from contextlib import nullcontext
from datetime import timedelta

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from documents.tables import Sheet, to_xlsx
from evaluation.base.core.models import AuditEvent, Notice
from evaluation.base.core.pages.asks import asked_of
from evaluation.base.core.recording import recording
from evaluation.base.core.transitions import who_may
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.queries.people import system_membership
from evaluation.work.duty.actions.activities import answer_invitation
from evaluation.work.duty.actions.attendance import (
    object_to_attendance,
    record_attendance,
    record_sentence,
    resolve_objection,
    sign_in,
)
from evaluation.work.duty.attendance.text import Mark
from evaluation.work.duty.errors import NotStarted, NotUnderstood, RepliedTooLate
from evaluation.work.duty.states import ActivityState, Answer, Presence
from evaluation.work.duty.transitions import SIGN_IN
from tests.evaluation.work.duty.test_activities import of
from tests.factories import make_activity
from tests.people import People, make_deputy
from tests.people import sign_in as browser_of


def test_one_line_records_everybody(people: People) -> None:
    activity = make_activity(people.insider, days=-1)
    record_sentence(activity=activity, line="除唐小溪请假、苏映荷缺席外全部到会；温向阳发言", by=people.insider)
    activity.refresh_from_db()
    assert activity.state == ActivityState.HELD
    assert (of(activity, "唐小溪").answer, of(activity, "唐小溪").presence) == (Answer.EXCUSED, Presence.ABSENT)
    assert (of(activity, "温向阳").presence, of(activity, "温向阳").spoke) == (Presence.PRESENT, True)


def test_who_has_leave_is_not_recorded_as_present_with_the_rest(people: People) -> None:
    activity = make_activity(people.insider, days=-1)
    activity.attendances.filter(mandate=people.deputy_mandate).update(answer=Answer.EXCUSED)
    record_sentence(activity=activity, line="全部到会", by=people.insider)
    assert of(activity, "唐小溪").presence == Presence.ABSENT


def test_a_name_that_two_deputies_have_is_not_guessed(people: People) -> None:
    make_deputy(people.town, people.term, "唐小溪", group=people.first_group)
    activity = make_activity(people.insider, days=-1)
    with pytest.raises(NotUnderstood, match="唐小溪"):
        record_sentence(activity=activity, line="唐小溪请假", by=people.insider)
    few = make_activity(people.insider, days=-1)
    few.attendances.exclude(mandate=people.deputy_mandate).delete()
    record_sentence(activity=few, line="唐小溪请假", by=people.insider)  # only one of them was invited
    assert few.attendances.get().answer == Answer.EXCUSED


def table(*rows: tuple[str, str, str]) -> bytes:
    return to_xlsx([Sheet("签到表", ("序号", "姓名", "备注"), rows)])


def import_attendance(*, activity, data, by):
    """Upload the table, confirm its preview, and return the page that answers."""
    clerk, file = browser_of(by), SimpleUploadedFile("签到表.xlsx", data)
    page = clerk.post(reverse("import_attendance", args=[activity.code]), {"table": file}, follow=True)
    if not page.redirect_chain:
        return page
    return clerk.post(page.request["PATH_INFO"], {"confirm": page.context["page"].digest}, follow=True)


def test_an_attendance_table_says_who_came(people: People) -> None:
    activity = make_activity(people.insider, days=-1)
    rows = ("1", "唐 小溪", ""), ("2", "苏映荷", "出差请假"), ("3", "温向阳", "迟到"), ("4", "某记者", "列席")
    import_attendance(activity=activity, data=table(*rows), by=people.insider)
    found = [of(activity, name).presence for name in ("唐小溪", "苏映荷", "温向阳", "阿依古丽·买买提")]
    assert found == [Presence.PRESENT, Presence.ABSENT, Presence.PARTLY, Presence.UNKNOWN]
    activity.refresh_from_db()
    assert activity.state == ActivityState.PLANNED  # of one nothing is known yet
    record_attendance(activity=activity, marks={}, rest=Presence.ABSENT, by=people.insider)
    activity.refresh_from_db()
    assert activity.state == ActivityState.HELD


@pytest.mark.slow
def test_a_row_that_names_nobody_known_refuses_the_whole_table(people: People) -> None:
    activity = make_activity(people.insider, days=-1)
    page = import_attendance(activity=activity, data=table(("1", "唐小溪", ""), ("2", "王五", "")), by=people.insider)
    assert "名册中没有王五" in page.text
    assert of(activity, "唐小溪").presence == Presence.UNKNOWN
    assert import_attendance(activity=activity, data=b"\x00\x01", by=people.insider).status_code == 422


def test_nobody_was_there_before_the_day(people: People) -> None:
    activity = make_activity(people.insider, days=2)
    with pytest.raises(NotStarted):
        record_sentence(activity=activity, line="全部到会", by=people.insider)
    with pytest.raises(NotStarted):
        sign_in(activity=activity, by=people.deputy)


def test_only_a_deputy_with_a_mandate_may_check_in(people: People) -> None:
    activity = make_activity(people.insider, hours=-1)
    Mandate.objects.filter(pk=people.other_mandate.pk).update(ended_on=people.term.started_on)
    accounts = [people.deputy, people.other_deputy, system_membership(people.town)]
    assert who_may(accounts, SIGN_IN, activity) == [people.deputy]


def test_who_signs_in_at_the_entrance_is_there_invited_or_not(people: People) -> None:
    activity = make_activity(people.insider, groups=[people.first_group], hours=0)
    sign_in(activity=activity, by=people.deputy)
    guest = sign_in(activity=activity, by=people.other_deputy)
    assert (of(activity, "唐小溪").presence, guest.presence, guest.invited) == ("present", "present", False)


def test_a_wrong_list_is_corrected_after_an_objection(people: People) -> None:
    activity = make_activity(people.insider, days=-1)
    record_sentence(activity=activity, line="唐小溪缺席", by=people.insider)
    wrong = of(activity, "唐小溪")
    object_to_attendance(attendance=wrong, words="我到会了，坐在后排", by=people.deputy)
    assert [ask.url for ask in asked_of(people.insider) if not ask.can_wait] == [f"/activities/{activity.code}/"]
    resolve_objection(attendance=wrong, there=True, by=people.insider)
    assert of(activity, "唐小溪").presence == Presence.PRESENT
    assert all(ask.can_wait for ask in asked_of(people.insider))
    assert Notice.objects.get().user == people.deputy.user
    logged = AuditEvent.objects.filter(action__contains="object").order_by("pk").values_list("action", "user")
    assert list(logged) == [
        ("duty.object_to_attendance", people.deputy.user_id),
        ("duty.resolve_objection", people.insider.user_id),
    ]


def test_a_table_may_answer_yes_and_no(people: People) -> None:
    activity = make_activity(people.insider, days=-1)
    rows = [("唐小溪", *"是否否"), ("苏映荷", *"否是否"), ("温向阳", *"否否否"), ("阿依古丽·买买提", *"是否是")]
    data = to_xlsx([Sheet("签到表", ("姓名", "出席", "请假", "迟到", "备注"), rows)])
    import_attendance(activity=activity, data=data, by=people.insider)
    found = [of(activity, row[0]) for row in rows]
    assert [one.presence for one in found] == [Presence.PRESENT, Presence.ABSENT, Presence.ABSENT, Presence.PARTLY]
    assert [one.answer == Answer.EXCUSED for one in found] == [False, True, False, False]


def test_a_deputy_of_another_congress_cannot_be_put_on_the_list(people: People) -> None:
    activity, other = make_activity(people.insider, days=-1), Mandate.objects.get(deputy__congress=people.neighbour)
    record_attendance(activity=activity, marks={other.pk: Mark(Presence.PRESENT)}, rest="", by=people.insider)
    assert not other.attendances.exists()


@pytest.mark.parametrize("after", [-1, 0, 1])
def test_attendance_is_entered_from_the_day_of_the_activity(people, after):
    activity = make_activity(people.insider, days=2)
    day = timezone.localdate(activity.begins_at) + timedelta(after)
    with time_machine.travel(f"{day} 00:01+08:00"), pytest.raises(NotStarted) if after < 0 else nullcontext():
        record_sentence(activity=activity, line="全部到会", by=people.insider)
    assert of(activity, "唐小溪").presence == (Presence.UNKNOWN if after < 0 else Presence.PRESENT)


@pytest.mark.parametrize("after", [-1, 0, 1])
def test_leave_is_asked_for_by_the_day_of_the_activity(people, after):
    activity = make_activity(people.insider, days=-5)
    clerk = recording(people.insider, on=timezone.localdate(activity.begins_at) + timedelta(after))
    with pytest.raises(RepliedTooLate) if after > 0 else nullcontext():
        answer_invitation(attendance=of(activity, "唐小溪"), comes=False, reason="出差", by=clerk)
    assert of(activity, "唐小溪").leave_reason == ("" if after > 0 else "出差")
