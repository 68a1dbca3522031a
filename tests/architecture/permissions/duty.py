"""Addresses of activities and records; `tests/architecture/test_permissions.py` tells how to read this."""

from typing import Any

from django.core.files.base import ContentFile
from django.utils.timezone import localdate

from evaluation.work.duty.actions.activities import answer_invitation, renew_calendar_address
from evaluation.work.duty.actions.attendance import object_to_attendance, record_sentence
from evaluation.work.duty.actions.records import add_record, refuse_record
from evaluation.work.duty.models import Record
from tests.documents.test_photographs import photograph
from tests.factories import make_activity
from tests.people import People

# activities of the office for every deputy: one goes on now, for the others there are some days yet
TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
activities         GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
activities_month   GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
plan_activity      GET    200     200    200    403    403   403     403    403    403   | 200    403   200    | in
plan_activity      POST   set     set    set    403    403   403     403    403    403   | set    403   409    | in
import_attendance_grid GET 200    404    404    404    404   404     404    404    404   | 200    404   200    | in
import_attendance_grid POST 422   404    404    404    404   404     404    404    404   | 422    404   422    | in
activity           GET    200     200    200    200    200   404     404    200    200   | 404    404   404    | in
edit_activity      GET    200     403    403    403    403   404     404    403    403   | 404    404   404    | in
edit_activity      POST   set     403    403    403    403   404     404    403    403   | 404    404   404    | in
remind_invited     POST   set     403    403    403    403   404     404    403    403   | 404    404   404    | in
cancel_activity    GET    200     403    403    403    403   404     404    403    403   | 404    404   404    | in
cancel_activity    POST   set     403    403    403    403   404     404    403    403   | 404    404   404    | in
answer_invitation  POST   404     404    404    set    set   404     404    404    404   | 404    404   404    | in
decide_leave       POST   set     403    403    403    403   404     404    403    403   | 404    404   404    | in
object_to_attendance POST 404   404    404    set    set   404     404    404    404   | 404    404   404    | in
resolve_objection  POST   set     403    403    403    403   404     404    403    403   | 404    404   404    | in
attendance         GET    200     403    403    403    403   404     404    403    403   | 404    404   404    | in
record_sentence    POST   set     403    403    403    403   404     404    403    403   | 404    404   404    | in
import_attendance  POST   422     403    403    403    403   404     404    403    403   | 404    404   404    | in
tick_attendance    GET    200     403    403    403    403   404     404    403    403   | 404    404   404    | in
tick_attendance    POST   set     403    403    403    403   404     404    403    403   | 404    404   404    | in
sign_in_desk       GET    200     403    403    403    403   404     404    403    403   | 404    404   404    | in
sign_in_desk       POST   set     403    403    403    403   404     404    403    403   | 404    404   404    | in
sign_in_poster     GET    200     403    403    403    403   404     404    403    403   | 404    404   404    | in
present_here       GET    403     403    403    200    200   403     403    403    403   | 404    404   404    | in
present_here       POST   403     403    403    200    200   403     403    403    403   | 404    404   404    | in
record_invitation_reply GET 200 404 404    404    404   404     404    404    404   | 404    404   404    | in
record_invitation_reply POST set 404 404   404    404   404     404    404    404   | 404    404   404    | in
record_attendance_objection GET 200 404 404    404    404   404     404    404    404   | 404    404   404    | in
record_attendance_objection POST set 404 404   404    404   404     404    404    404   | 404    404   404    | in
record_for_claimant GET 200 404 404    404    404   404     404    404    404   | 404    404   404    | in
record_for_claimant POST set 404 404   404    404   404     404    404    404   | 404    404   404    | in
my_duty            GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
records            GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
add_record         GET    200     403    403    200    200   403     403    403    403   | 200    200   200    | in
add_record         POST   set     403    403    set    set   403     403    403    403   | 422    set   422    | in
record             GET    200     200    404    200    404   404     404    200    200   | 404    404   404    | in
photo              GET    200     200    404    200    404   404     404    200    200   | 404    404   404    | in
count_record       POST   set     set    404    403    404   404     404    403    403   | 404    404   404    | in
refuse_record      POST   set     set    404    403    404   404     404    403    403   | 404    404   404    | in
object_to_record   POST   403     403    404    set    404   404     404    403    403   | 404    404   404    | in
withdraw_record    POST   403     403    404    set    404   404     404    403    403   | 404    404   404    | in
check_records      GET    200     200    200    403    403   403     403    403    403   | 404    403   404    | in
check_records      POST   set     set    set    403    403   403     403    403    403   | 404    403   404    | in
record_rules       GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
record_rules       POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
work_plan          GET    200     200    200    404    404   404     404    200    404   | 200    404   200    | in
publish_work_plan  POST   set     403    403    403    403   403     403    403    403   | 409    403   409    | in
work_plan_paper    GET    200     200    200    404    404   404     404    200    404   | 200    404   200    | in
participation      GET    200     200    200    404    404   404     404    200    404   | 200    404   200    | in
my_calendar        GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
my_calendar        POST   set     set    set    set    set   set     set    set    set   | set    set   set    | in
calendar_file      GET    200
"""
NOW = (
    "attendance",
    "record_sentence",
    "import_attendance",
    "tick_attendance",
    "sign_in_poster",
    "sign_in_desk",
    "present_here",
)
LATER = ("activity", "edit_activity", "remind_invited", "cancel_activity", "answer_invitation")


def arguments(people: People) -> dict[str, dict[str, Any]]:
    under_way, later, asked = (make_activity(people.insider, hours=hours) for hours in (-1, 72, 96))
    own = asked.attendances.get(mandate=people.deputy_mandate)
    answer_invitation(attendance=own, comes=False, reason="出差", by=people.deputy)
    held = make_activity(people.insider, days=-2)
    record_sentence(activity=held, line="唐小溪缺席", by=people.insider)
    wrong = held.attendances.get(mandate=people.deputy_mandate)
    object_to_attendance(attendance=wrong, words="我到会了", by=people.deputy)
    claim, doubted = (_record(people, title) for title in ("走访河湾村", "单位会议"))
    refuse_record(record=doubted, reason="own_job", by=people.insider)
    return {
        **{name: {"code": claim.code} for name in ("record", "count_record", "refuse_record", "withdraw_record")},
        "object_to_record": {"code": doubted.code},
        "photo": {"code": claim.code, "number": claim.photos.get().pk},
        "check_records": {"month": claim.month.code},
        **{name: {"code": under_way.code} for name in NOW},
        **{name: {"code": later.code} for name in LATER},
        "decide_leave": {"code": asked.code, "number": own.pk},
        **{name: {"year": later.begins_at.year} for name in ("work_plan", "publish_work_plan", "work_plan_paper")},
        "object_to_attendance": {"code": held.code},
        "resolve_objection": {"code": held.code, "number": wrong.pk},
        "record_invitation_reply": {"code": asked.code, "number": own.pk},
        "record_attendance_objection": {"code": held.code, "number": wrong.pk},
        "record_for_claimant": {"code": doubted.code, "name": "object"},
        "calendar_file": {"secret": renew_calendar_address(by=people.deputy).secret},
    }


def _record(people: People, title: str) -> Record:
    photo = ContentFile(photograph((8, 6)), name="a.jpg")
    return add_record(
        mandate=people.deputy_mandate,
        by=people.deputy,
        kind="visit_voters",
        title=title,
        day=localdate(),
        photos=[photo],
    )


def posted(people: People) -> dict[str, dict[str, Any]]:
    planned = {
        "kind": "training",
        "title": "代表履职培训",
        "place": "代表之家",
        "begins_at": "2027-01-08T09:00",
        "ends_at": "2027-01-08T12:00",
    }
    return {
        "plan_activity": planned,
        "edit_activity": planned | {"lock_version": 0},
        "cancel_activity": {"reason": "大雪"},
        "answer_invitation": {"comes": "yes"},
        "record_invitation_reply": {"reply": "comes", "recorded_on": localdate()},
        "record_attendance_objection": {"words": "我到会了", "recorded_on": localdate()},
        "record_for_claimant": {"words": "是以代表身份参加的", "recorded_on": localdate()},
        "decide_leave": {"granted": "yes"},
        "record_sentence": {"line": "全部到会"},
        "sign_in_desk": {"mandate": people.deputy_mandate.pk},
        "tick_attendance": {"rest": "present"},
        "add_record": {
            "name": "唐小溪",
            "kind": "visit_voters",
            "title": "慰问老人",
            "day": localdate().isoformat(),
            "quantity": 1,
        },
        "refuse_record": {"reason": "own_job"},
        "object_to_attendance": {"words": "我到会了"},
        "resolve_objection": {"there": "yes"},
        "object_to_record": {"words": "是以代表身份参加的"},
    }
