"""The sittings into which a meeting was split: same plan, time, place and name, but for the constituency."""

from django.db.models import QuerySet

from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import BEFORE


def whole_title(sitting: Meeting) -> str:
    """Empty for a meeting that is named after no constituency."""
    return sitting.title.rpartition("（")[0] if sitting.title.endswith("）") and not sitting.adds_to_id else ""


def other_sittings(sitting: Meeting) -> QuerySet[Meeting]:
    """Those that have not begun."""
    if not whole_title(sitting) or sitting.state not in BEFORE:
        return Meeting.objects.none()
    same = {name: getattr(sitting, name) for name in ("plan_id", "group_id", "starts_at", "place")}
    alike = Meeting.objects.filter(
        **same, title__startswith=f"{whole_title(sitting)}（", adds_to=None, state__in=BEFORE
    )
    return alike.exclude(pk=sitting.pk).order_by("pk")
