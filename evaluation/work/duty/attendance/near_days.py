"""A column of a grid may be an activity that the system has under another day. The office is asked."""

from datetime import date, timedelta

from django.utils import timezone

from evaluation.base.table_reader.findings import Findings
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.models import Activity

SAME, OTHER = "同一次活动", "另一次活动"
DAYS_APART, DAYS_APART_OF_SESSIONS = 3, 7  # within which the office is asked. Our choice


def span_of_activity(activity: Activity) -> tuple[date, date]:
    return timezone.localdate(activity.begins_at), timezone.localdate(activity.ends_at)


def days_near(kind: str, first: date, last: date) -> list[date]:
    """The other days of the same year under which a file may list this activity."""
    apart = DAYS_APART_OF_SESSIONS if kind == DutyKind.SESSION else DAYS_APART
    days = (first + timedelta(offset) for offset in range(-apart, (last - first).days + apart + 1) if offset)
    return [day for day in days if day.year == first.year]


def is_same(findings: Findings, question: str, reason: str) -> bool:
    """The office's answer. Until there is one, the preview asks."""
    answer = findings.answers.get(question)
    if answer not in {SAME, OTHER}:
        findings.warn("refused", 0, "", reason=reason, question=question, choices=f"{SAME}\n{OTHER}", doubt=1)
    return answer == SAME
