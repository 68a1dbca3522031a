"""What the report upward tells of its meetings beside their votes: guests, leaders, and the work of those heard."""

from collections import Counter
from collections.abc import Sequence
from typing import Any

from django.utils import timezone

from documents.facts import PresidiumReport
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.proceedings.course import leaders_words_at
from evaluation.cycle.meeting.proceedings.paper_facts import invited_who_came
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import has_reported, rules_of
from evaluation.cycle.report.duty_totals import duty_totals


def hearing_facts(report: PresidiumReport, plan: Plan, meetings: Sequence[Meeting]) -> dict[str, Any]:
    """Return these fields of the report. All but the leaders' words and the use of results are only for a hearing."""
    facts = {"comments": leaders_words_at(meetings), "use_of_result": rules_of(plan).use_of_result}
    if not (report.is_of_a_hearing and meetings):
        return facts
    silent = {row.name for row in report.silent}
    listed = plan.assessments.filter(has_reported()).select_related("mandate__deputy", "mandate__term")
    heard = [about for about in listed.order_by("order", "pk") if about.subject.name not in silent]
    categories = Counter(about.subject.category for about in heard)
    return facts | {
        "categories": () if "" in categories else tuple(categories.items()),
        "guests": tuple(dict.fromkeys(guest for meeting in meetings for guest in invited_who_came(meeting))),
        "items": tuple(plan.content_items.values_list("text", flat=True)),
        "duty": duty_totals(plan, heard, timezone.localdate(meetings[-1].starts_at))[0],
    }
