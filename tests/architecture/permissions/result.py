"""Addresses of results; `tests/architecture/test_permissions.py` tells how to read this."""

from typing import Any

from django.utils import timezone

from evaluation.cycle.meeting.models import AgendaItem, Meeting
from evaluation.cycle.result.models import GradeCount, Result
from tests.factories import make_assessment, make_plan
from tests.people import People

# the result of `deputy`, told in private by the leader of the first group
TABLE = """
# name            method insider leader o_lead deputy o_dep  collect teller presid admin  | strang s_dep superi | nobody
result             GET    200     200     404    200    404    404    404    200    404    | 404    404    404    | in
own_letter         GET    404     404     404    200    404    404    404    404    404    | 404    404    404    | in
feed_back          POST   409     409     404    403    404    404    404    403    404    | 404    404    404    | in
telling_sheet      GET    200     200     200    404    404    404    404    404    404    | 404    404    404    | in
telling_sheet      POST   422     422     422    404    404    404    404    404    404    | 404    404    404    | in
write_letter       POST   set     set     404    403    404    404    404    403    404    | 404    404    404    | in
acknowledge_result POST   403     403     404    set    404    404    404    403    404    | 404    404    404    | in
raise_objection    POST   403     403     404    set    404    404    404    403    404    | 404    404    404    | in
record_reply       GET    200     403     404    403    404    404    404    403    404    | 404    404    404    | in
record_reply       POST   422     403     404    403    404    404    404    403    404    | 404    404    404    | in
take_back_acknowledgement POST 409 403    404    403    404    404    404    403    404    | 404    404    404    | in
take_back_objection       POST 409 403    404    403    404    404    404    403    404    | 404    404    404    | in
take_back_feedback        POST 409 403    404    403    404    404    404    403    404    | 404    404    404    | in
waive_corrected_result GET  409   403     404    403    404    404    404    403    404    | 404    404    404    | in
waive_corrected_result POST 422   403     404    403    404    404    404    403    404    | 404    404    404    | in
answer_objection   POST   422     422     404    403    404    404    404    403    404    | 404    404    404    | in
results            GET    200     200     404    200    404    404    404    200    200    | 404    404    404    | in
announce_results   POST   409     409     404    403    404    404    404    403    403    | 404    404    404    | in
keep_results_private POST 409 409 404 403 404 404 404 403 403 | 404 404 404 | in
joint_count_file   GET    404     404     404    404    404    404    404    404    404    | 404    404    404    | in
decide_shortfalls  GET    200     200     404    403    404    404    404    403    403    | 404    404    404    | in
decide_shortfalls  POST   422     422     404    403    404    404    404    403    403    | 404    404    404    | in
awaited_decision   GET    set     set     set    set    set    set    set    set    set    | 404    404    set    | in
record_held_meeting GET   200     200     200    403    403    403    403    403    403    | 200    403    200    | in
record_held_meeting POST  422     422     422    403    403    403    403    403    403    | 200    403    200    | in
record_tally       GET    200     200     404    403    404    404    404    403    403    | 404    404    404    | in
record_tally       POST   422     422     404    403    404    404    404    403    403    | 404    404    404    | in
count_ballots      GET    200     200     404    403    404    404    404    403    403    | 404    404    404    | in
count_ballots      POST   422     422     404    403    404    404    404    403    403    | 404    404    404    | in
upload_tally       POST   422     422     404    403    404    404    404    403    403    | 404    404    404    | in
correct_tally      GET    set     set     404    403    404    404    404    403    403    | 404    404    404    | in
correct_tally      POST   set     set     404    403    404    404    404    403    403    | 404    404    404    | in
talks              GET    200     200     404    200    404    404    404    404    404    | 404    404    404    | in
talks              POST   set     set     404    403    404    404    404    404    404    | 404    404    404    | in
second_report      GET    200     404     404    404    404    404    404    404    404    | 404    404    404    | in
second_report      POST   422     404     404    404    404    404    404    404    404    | 404    404    404    | in
waive_second_report GET   200     404     404    404    404    404    404    404    404    | 404    404    404    | in
waive_second_report POST  422     404     404    404    404    404    404    404    404    | 404    404    404    | in
correct_talk       GET    200     200     404    403    404    404    404    404    404    | 404    404    404    | in
correct_talk       POST   422     422     404    403    404    404    404    404    404    | 404    404    404    | in
delete_talk        POST   set     set     404    403    404    404    404    404    404    | 404    404    404    | in
own_step           GET    200     200     200    200    200    404    404    200    200    | 404    404    404    | in
own_step           POST   422     403     403    403    403    404    404    403    403    | 404    404    404    | in
take_back_publication POST set    403     403    403    403    403    403    403    403    | 404    404    404    | in
publish_results    GET    409     403     403    403    403    403    403    403    403    | 404    404    404    | in
publish_results    POST   409     403     403    403    403    403    403    403    403    | 404    404    404    | in
list_results       GET    200     200     200    200    200    200    200    200    200    | 200    200    200    | in
"""

FIGURES = {"due": 30, "present": 29, "issued": 29, "returned": 29, "valid": 29, "invalid": 0}


def arguments(people: People) -> dict[str, dict[str, Any]]:
    plan = make_plan(people.town)
    assessment = make_assessment(plan, people.deputy_mandate)
    meeting = Meeting.objects.create(
        plan=plan, group=people.first_group, title="述职评议会", starts_at="2026-11-28T01:00:00Z", state="closed"
    )
    AgendaItem.objects.create(meeting=meeting, assessment=assessment, order=1)
    result = Result.objects.create(
        assessment=assessment,
        state="fed_back",
        poll_code="S",
        book_digest="0" * 64,
        grade="优秀",
        notified_at=timezone.now(),
        **FIGURES,
    )
    result.handovers.create(day=timezone.localdate())
    GradeCount.objects.create(result=result, order=1, grade="优秀", count=29)
    one, all_ = {"code": assessment.code}, {"code": meeting.code}
    named = dict.fromkeys(
        (
            "result",
            "feed_back",
            "write_letter",
            "acknowledge_result",
            "raise_objection",
            "answer_objection",
            "waive_corrected_result",
            "record_reply",
            "take_back_acknowledgement",
            "take_back_objection",
            "take_back_feedback",
            "second_report",
            "waive_second_report",
        ),
        one,
    )
    named["own_step"] = {
        "code": plan.own_steps.create(number=1, name="鉴定", after="meeting", concerns="deputies").code
    }
    named["own_letter"] = one | {"number": 1}
    entered = {"day": timezone.localdate(), "by": people.insider}
    talk = result.talks.create(talked_by="何清", summary="已约谈", **entered)
    named |= dict.fromkeys(("correct_talk", "delete_talk"), one | {"number": talk.pk})
    named["take_back_publication"] = {"code": plan.code, "number": plan.publications.create(way="公告栏", **entered).pk}
    of_meeting = "results", "announce_results", "keep_results_private", "record_tally", "correct_tally", "upload_tally"
    named["awaited_decision"] = named["telling_sheet"] = {"code": plan.code}
    of_meeting += ("count_ballots",)
    named["decide_shortfalls"] = named["joint_count_file"] = all_
    return {"talks": one, "publish_results": {"code": plan.code}} | named | dict.fromkeys(of_meeting, all_)


def posted(people: People) -> dict[str, dict[str, Any]]:
    return {
        "talks": {"held": "yes", "day": timezone.localdate(), "talked_by": "何清", "summary": "已约谈"},
        "publish_results": {"day": "2026-11-28", "way": "公告栏"},
        "feed_back": {"text": "请加强走访。"},
        "write_letter": {"text": "请加强走访。"},
        "raise_objection": {"text": "票数有误。"},
    }
