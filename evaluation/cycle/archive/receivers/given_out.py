"""Whether results have left the office on paper, for `typing_mistakes`. A print may lie on the clerk's desk."""

from datetime import datetime

from django.db.models import Q, QuerySet

from evaluation.cycle.archive.filing.use import holder_of, tells_results
from evaluation.cycle.archive.models import OF_A_FINAL, Bundle, KeptCopy, UpwardReport
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.result.models import Result


def has_left_office(meeting: Meeting, results: QuerySet[Result], since: datetime) -> bool:
    """Sealed, reported upward, issued with a number, or signed as a final version."""
    plans = _plans_of(meeting.plan)
    copies = _copies_about(meeting, results, since).filter(Q(is_sent=True, final_step="") | OF_A_FINAL)
    return (
        Bundle.objects.filter(plan__in=plans, sealed_at__gt=since).exists()
        or UpwardReport.objects.filter(plan__in=plans, at__gt=since).exists()
        or any(map(tells_results, copies.values_list("kind", flat=True)))
    )


def downloaded_titles(meeting: Meeting, results: QuerySet[Result], since: datetime) -> list[str]:
    """Return the titles of the copies that the office has taken away with these results."""
    copies = _copies_about(meeting, results, since).exclude(downloaded_at=None)
    return list(dict.fromkeys(title for kind, title in copies.values_list("kind", "title") if tells_results(kind)))


def _plans_of(plan: Plan) -> set[int]:
    return {plan.pk, holder_of(plan).pk, plan.part_of_id or plan.pk}


def _copies_about(meeting: Meeting, results: QuerySet[Result], since: datetime) -> QuerySet[KeptCopy]:
    """Return the copies made since then that can have these results. Those of another meeting cannot."""
    about = Q(assessment=None) | Q(assessment__in=results.values("assessment"))
    held_at = Q(meeting_code__in=("", meeting.code)) | Q(meeting_code__in=meeting.additions.values("code"))
    return KeptCopy.objects.filter(about, held_at, plan__in=_plans_of(meeting.plan), at__gt=since)
