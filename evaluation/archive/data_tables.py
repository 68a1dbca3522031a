"""The CSV files of a bundle."""

from collections import Counter
from collections.abc import Iterator

from django.db.models import Q

from documents.bundle import table
from documents.speaking import in_chinese
from documents.templates.nodes import chinese_number
from evaluation.meeting.models import Attendee, Meeting
from evaluation.meeting.papers import standing_votes
from evaluation.meeting.recorded import WAYS, tally_of
from evaluation.meeting.states import MeetingState, Presence
from evaluation.plan.models import Plan
from evaluation.plan.states import PlanState
from evaluation.rectification.models import Item
from evaluation.rectification.papers import STATE_WORDS
from evaluation.rectification.states import ItemState
from evaluation.result.models import Result

PRESENCE_WORDS = {
    Presence.EXPECTED: "未到",
    Presence.PRESENT: "到会",
    Presence.LEAVE: "请假",
    Presence.ABSENT: "缺席",
}


def attendance_table(plan: Plan) -> Iterator[bytes]:
    further = Plan.objects.filter(assessments__repeats__plan=plan).exclude(state=PlanState.CANCELLED)
    meetings = Meeting.objects.filter(Q(plan=plan) | Q(plan__in=further))
    held = meetings.filter(state__in=(MeetingState.UNDER_WAY, MeetingState.CLOSED))
    people = Attendee.objects.filter(meeting__in=held).select_related("meeting__plan")
    with in_chinese():
        rows = [
            (
                person.meeting.title,
                person.name,
                person.title,
                person.capacity,
                "是" if person.votes else "否",
                PRESENCE_WORDS[Presence(person.presence)],
                person.leave_reason,
            )
            for person in people.order_by("meeting__starts_at", "meeting", "order", "pk")
        ]
    rows += [
        (meeting.title, "", "", "", "", f"名单未录入；应到{tally.due}人，实到{tally.present}人", "")
        for meeting in held.filter(attendees=None).order_by("starts_at", "pk")
        if (tally := tally_of(meeting))
    ]
    return table(("会议", "姓名", "单位及职务", "参会身份", "参加测评", "到会情况", "请假事由"), rows)


def results_table(plan: Plan) -> Iterator[bytes]:
    """The further ratings of a review follow its own, and say beside the name which they are."""
    every = Result.objects.select_related("assessment__mandate__deputy", "tally").prefetch_related("grades")
    results = list(every.filter(assessment__plan=plan).order_by("assessment__order", "pk"))
    names = [result.assessment.subject.name for result in results]
    further = every.filter(assessment__repeats__plan=plan).exclude(assessment__plan__state=PlanState.CANCELLED)
    repeated = Counter[int | None]()
    for result in further.order_by("assessment"):
        about = result.assessment
        repeated[about.repeats_id] += 1
        results.append(result)
        names.append(f"{about.subject.name}（第{chinese_number(repeated[about.repeats_id] + 1)}次测评）")
    grades = [grade.grade for grade in results[0].grades.all()] if results else []
    ballots = ("应到人数", "实到人数", "发出票数", "收回票数", "有效票数", "无效票数")
    headings = ("姓名", *grades, "弃权", "无效", *ballots, "等次", "票册摘要")
    headings += ("测评情况",) if results and results[0].standing_json else ()
    rows = (
        (
            name,
            *(grade.count for grade in result.grades.all()),
            result.abstained,
            result.invalid_rows,
            result.due,
            result.present,
            result.issued,
            result.returned,
            result.valid,
            result.invalid,
            result.grade,
            WAYS[result.tally.times_typed] if result.tally else result.book_digest,
            *([standing_votes(result.standing)] if result.standing else []),
        )
        for name, result in zip(names, results, strict=True)
    )
    return table(headings, rows)


def items_table(plan: Plan) -> Iterator[bytes]:
    items = Item.objects.filter(assessment__plan=plan).select_related("assessment__mandate__deputy").order_by("pk")
    rows = (
        (
            item.assessment.subject.name,
            item.problem,
            item.measure,
            item.responsible,
            item.due_on or "",
            STATE_WORDS[ItemState(item.state)],
        )
        for item in items
    )
    return table(("代表", "问题", "整改措施", "责任人", "完成时限", "办理结果"), rows)
