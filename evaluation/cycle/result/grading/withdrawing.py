"""What “counts nowhere” means for a result: it leaves its table, and a `Withdrawal` keeps it in words.

So no list, figure, to-do or paper has to know of withdrawals.
"""

from collections.abc import Iterable, Iterator
from typing import cast

from django.db.models import Q, QuerySet

from documents.speaking import in_chinese
from evaluation.base.core.audit import log_events
from evaluation.base.core.recording import recordings_of, withdraw_recordings
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.transitions import evaluated, leader
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.relations import oneself
from evaluation.cycle.result.grading.from_count import WITHDRAWN, notify_deputy
from evaluation.cycle.result.models import Publication, Result, VoterRemark, Withdrawal

WITHDRAW_RESULT = "result.withdraw_result"
Line = tuple[int, str]  # of `Withdrawal.lines`


def standing_results(meeting: Meeting) -> QuerySet[Result]:
    """Those of any of its rounds or entries; not those that another meeting has given the same people since."""
    elsewhere = Meeting.objects.filter(plan=meeting.plan_id, adds_to=None).exclude(pk=meeting.pk)
    by_poll = Q(tally=None, assessment__in=meeting.deputies.values("assessment"))
    by_poll &= ~Q(poll_code__in=elsewhere.exclude(poll_code="").values("poll_code"))
    results = (
        Result.objects.filter(Q(tally__meeting=meeting) | by_poll) if not meeting.adds_to_id else Result.objects.none()
    )
    return results.select_related("assessment__mandate__deputy", "assessment__plan")


def withdraw_results(results: Iterable[Result], by: Membership) -> list[Line]:
    """Each goes with its objections, talks and ballot comments. Whoever was told of it is told of this."""
    lines, assessments, publications = list[Line](), list[Assessment](), set[int | None]()
    for result in results:
        about = result.assessment
        lines += [(about.pk, f"{about.subject.name}：{text}") for text in _in_words(result)]
        if result.notified_at:
            notify_deputy(about, f"result.withdrawn:result{result.pk}", WITHDRAWN)
        for row in (*result.objections.all(), *result.talks.all(), result):
            withdraw_recordings(recordings_of(row))
            row.delete()
        assessments.append(about)
        publications.add(result.publication_id)
    VoterRemark.objects.filter(assessment__in=assessments).delete()
    Publication.objects.filter(pk__in=cast("set[int]", publications - {None}), results=None).delete()
    if assessments:
        log_events(by, WITHDRAW_RESULT, list(Assessment.objects.filter(pk__in=[about.pk for about in assessments])))
    return lines


def _in_words(result: Result) -> Iterator[str]:
    votes = [f"{count.grade}{count.count}票" for count in result.grades.all()]
    votes += [f"弃权{result.abstained}票", f"无效{result.invalid_rows}票"]
    with in_chinese():
        outcome = f"；结果：{result.summary}" if result.summary else ""
    yield f"应到{result.due}人，实到{result.present}人，收回{result.returned}票；{'，'.join(votes)}{outcome}"
    if result.feedback_text:
        yield f"评议意见：{result.feedback_text}"
    for objection in result.objections.all():
        yield f"异议：{objection.text}" + (f" 答复：{objection.answer}" if objection.answer else "")
    for talk in result.talks.all():
        yield f"{'约谈' if talk.held else '不约谈'}（{talk.day}，{talk.talked_by}）：{talk.summary}"


def readable_lines(withdrawal: Withdrawal, by: Membership) -> list[str]:
    """For the office alone, and for nobody who was rated at that meeting: they hold private words."""
    if by.role != Role.ORGANISER:
        return []
    leads = Meeting.objects.filter(leader(by), pk=withdrawal.meeting_id).exclude(evaluated(by)).exists()
    was_rated = Assessment.objects.filter(oneself(by), pk__in={about for about, _text in withdrawal.lines}).exists()
    return [text for _about, text in withdrawal.lines] if leads and not was_rated else []
