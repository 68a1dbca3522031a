"""The annual deputy work plan document. Documents are always in Chinese, whatever the user's language."""

from datetime import date

from django.utils import timezone

from documents.facts import ActivityRow, WorkPlan
from documents.speaking import in_chinese
from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import facts_of_office
from evaluation.work.duty.models import Activity
from evaluation.work.duty.models import WorkPlan as Published
from evaluation.work.duty.queries import planned_in
from evaluation.work.duty.states import ActivityState


def work_plan(congress: Congress, year: int) -> WorkPlan:
    """Build the 年度代表工作计划 from the current activities, excluding cancelled ones."""
    published = Published.objects.filter(congress=congress, year=year).first()
    activities = planned_in(congress, year).exclude(state=ActivityState.CANCELLED)
    with in_chinese():
        return WorkPlan(
            round=facts_of_office(congress, year),
            made_on=timezone.localdate(published.published_at) if published else None,
            activities=tuple(_row(activity) for activity in activities),
        )


def _row(activity: Activity) -> ActivityRow:
    groups = "、".join(group.name for group in activity.groups.all())
    return ActivityRow(
        when=_span(timezone.localdate(activity.begins_at), timezone.localdate(activity.ends_at)),
        title=activity.title,
        kind=activity.get_kind_display(),
        place=activity.place,
        for_whom=groups or ("指定代表" if activity.by_name else "全体代表"),
    )


def _span(first: date, last: date) -> str:
    """Format a date range: 3月27日, 3月27日至29日, 3月30日至4月2日."""
    if first == last:
        return f"{first.month}月{first.day}日"
    month = "" if first.month == last.month else f"{last.month}月"
    return f"{first.month}月{first.day}日至{month}{last.day}日"
