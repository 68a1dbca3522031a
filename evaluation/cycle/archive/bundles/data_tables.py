"""The CSV files of a bundle."""

from collections import Counter
from collections.abc import Iterable, Iterator

from django.db.models import Q
from django.utils.timezone import localdate

from documents.bundle import table
from documents.numerals import chinese_number
from documents.speaking import in_chinese, speaking_of
from documents.vocabulary import reword, word_for
from evaluation.cycle.meeting.models import Attendee, Meeting, RecordedTally, stayed_away
from evaluation.cycle.meeting.papers.script import standing_votes
from evaluation.cycle.meeting.recorded import WAYS, tally_of
from evaluation.cycle.meeting.states import MeetingState, Presence
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.matters.queries import Matter
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.papers.items import state_words
from evaluation.cycle.rectification.queries import with_disputes
from evaluation.cycle.result.models import Objection, Result, Withdrawal, Withdrawn
from evaluation.cycle.result.raised.gathering import SOURCES, Raised
from evaluation.cycle.result.tally.typing_mistakes import figures_before

NOT_RECORDED = "未记录"
PRESENCE_WORDS = {
    Presence.EXPECTED: NOT_RECORDED,  # a meeting on paper checks nobody in
    Presence.PRESENT: "到会",
    Presence.LEAVE: "请假",
    Presence.ABSENT: "缺席",
}
TOOK_PART = {Presence.EXPECTED: NOT_RECORDED, Presence.PRESENT: "是", Presence.LEAVE: "否", Presence.ABSENT: "否"}


def attendance_table(plan: Plan) -> Iterator[bytes]:
    further = Plan.objects.filter(assessments__repeats__plan=plan).exclude(state=PlanState.CANCELLED)
    meetings = Meeting.objects.filter(Q(plan=plan) | Q(plan__in=further))
    held = meetings.filter(state__in=(MeetingState.UNDER_WAY, MeetingState.CLOSED))
    people = Attendee.objects.filter(meeting__in=held).select_related("meeting__plan")
    away = set(people.filter(stayed_away()).values_list("pk", flat=True))
    vocabulary = vocabulary_of(plan)
    with speaking_of(vocabulary), in_chinese():
        rows = [
            (
                person.meeting.title,
                person.name,
                person.title,
                reword("原定述职代表", vocabulary) if person.pk in away else person.capacity,
                TOOK_PART[Presence(person.presence)] if person.votes else "否",
                PRESENCE_WORDS[Presence(person.presence)],
                person.leave_reason,
            )
            for person in people.order_by("meeting__starts_at", "meeting", "order", "pk")
        ]
    for meeting in held.order_by("starts_at", "pk"):
        listed = set(meeting.attendees.values_list("presence", flat=True))
        if (tally := tally_of(meeting)) and (not listed or Presence.EXPECTED in listed):
            lack = "签到未逐人记录" if listed else "名单未录入"
            rows.append((meeting.title, "", "", "", "", f"{lack}；应到{tally.due}人，实到{tally.present}人", ""))
    return table(
        ("会议", "姓名", "单位及职务", "参会身份", f"参加{word_for('vote', vocabulary)}", "到会情况", "请假事由"), rows
    )


def results_table(plan: Plan) -> Iterator[bytes]:
    """The further ratings of a review follow its own, and say beside the name which they are."""
    every = Result.objects.select_related("assessment__mandate__deputy", "tally").prefetch_related("grades")
    results = list(every.filter(assessment__plan=plan).order_by("assessment__order", "pk"))
    names = [result.assessment.subject.name for result in results]
    further = every.filter(assessment__repeats__plan=plan).exclude(assessment__plan__state=PlanState.CANCELLED)
    repeated, vote = Counter[int | None](), word_for("vote", vocabulary_of(plan))
    for result in further.order_by("assessment"):
        about = result.assessment
        repeated[about.repeats_id] += 1
        results.append(result)
        names.append(f"{about.subject.name}（第{chinese_number(repeated[about.repeats_id] + 1)}次{vote}）")
    counts = [{grade.grade: grade.count for grade in result.grades.all()} for result in results]
    grades = list(dict.fromkeys(grade for counted in counts for grade in counted))
    disputed = set(Objection.objects.filter(result__in=results, answered_at=None).values_list("result", flat=True))
    ballots = ("应到人数", "实到人数", "发出票数", "收回票数", "有效票数", "无效票数")
    summed = "（各项合计）" if any(result.standing and result.standing.is_summed for result in results) else ""
    named = word_for("name", vocabulary_of(plan))
    headings = (named, *(f"{mark}{summed}" for mark in (*grades, "弃权", "无效")), *ballots, "等次", "票册摘要")
    has_standings = any(result.standing_json for result in results)
    headings += (f"{vote}情况",) if has_standings else ()
    rows = (
        (
            name,
            *(counted.get(grade, "") for grade in grades),
            result.abstained,
            result.invalid_rows,
            result.due,
            result.present,
            result.issued,
            result.returned,
            result.valid,
            result.invalid,
            f"{result.grade}（异议待答复）" if result.pk in disputed else result.grade,
            WAYS[result.tally.times_typed] if result.tally else result.book_digest,
            *([standing_votes(result.standing) if result.standing else ""] if has_standings else []),
        )
        for name, result, counted in zip(names, results, counts, strict=True)
    )
    return table(headings, rows)


def items_table(plan: Plan) -> Iterator[bytes]:
    items = Item.objects.filter(assessment__plan=plan).select_related("assessment__mandate__deputy").order_by("pk")
    vocabulary = vocabulary_of(plan)
    with speaking_of(vocabulary), in_chinese():
        rows = [
            (
                item.assessment.subject.name,
                item.problem,
                item.measure,
                item.responsible,
                item.due or "",
                state_words(item),
            )
            for item in with_disputes(items)
        ]
    return table((word_for("noun", vocabulary), "问题", "整改措施", "责任人", "完成时限", "办理结果"), rows)


def matters_table(matters: Iterable[Matter]) -> Iterator[bytes]:
    with in_chinese():
        rows = [
            (
                matter.row.topic,
                matter.wording,
                matter.villages,
                matter.count,
                matter.row.unit,
                str(matter.row.handed_on or ""),
                str(matter.row.due_on or ""),
                matter.row.reply,
                str(matter.row.replied_on or ""),
                matter.row.get_state_display(),
            )
            for matter in matters
        ]
    what = ("主题", "事项", "涉及村（社区）", "意见条数")
    return table((*what, "承办单位", "交办日期", "办理期限", "答复", "答复日期", "状态"), rows)


def general_opinions_table(entries: Iterable[Raised]) -> Iterator[bytes]:
    """The opinions about nobody. Of one that was not passed on, it gives only the channel and the state."""
    with in_chinese():
        rows = [
            (
                str(SOURCES[raised.source]),
                str(raised.state.label),
                *((str(raised.nature.label), raised.topic, raised.wording) if raised.is_passed_on else ("", "", "")),
            )
            for raised in entries
        ]
    return table(("渠道", "状态", "类别", "主题", "意见"), rows)


def withdrawals_table(withdrawals: Iterable[Withdrawal]) -> Iterator[bytes]:
    """That they happened, and why; not what was withdrawn."""
    with in_chinese():
        rows = [
            (row.meeting.title, str(Withdrawn(row.what).label), row.reason, str(localdate(row.at)), row.by.user.name)
            for row in withdrawals
        ]
    return table(("会议", "事项", "原因", "日期", "经办人"), rows)


def tally_changes_table(entries: Iterable[RecordedTally]) -> Iterator[bytes]:
    """Every entry that replaced another, slips of the typing too, with what the other said."""
    with in_chinese():
        rows = [
            (
                entry.meeting.title,
                entry.get_fault_display(),
                entry.reason,
                figures_before(entry.corrects),
                str(localdate(entry.recorded_at)),
                entry.recorded_by.user.name,
            )
            for entry in entries
            if entry.corrects
        ]
    return table(("会议", "何处有误", "原因", "修改前的记录", "日期", "经办人"), rows)
