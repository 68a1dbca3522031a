"""A meeting's corrected particulars reach whatever was made from them."""

from collections.abc import Mapping
from typing import Any

from django.utils import timezone

from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.actions.meeting_plan import LONGEST_TITLE
from evaluation.cycle.plan.actions.publish_plan import digest
from evaluation.cycle.plan.states import PlanState


def hand_on_particulars(meeting: Meeting, values: Mapping[str, Any]) -> None:
    """Call before the meeting gets these values. A vote with a ballot book keeps what the book says."""
    changed = {name: value for name, value in values.items() if value != getattr(meeting, name)}
    if not changed or meeting.adds_to_id:
        return
    plan, day = meeting.plan, timezone.localdate(meeting.starts_at)
    if "title" in changed and plan.is_single_meeting and (plan.title, plan.state) == (meeting.title, PlanState.RUNNING):
        plan.title = changed["title"]
        plan.frozen_digest = digest(plan)
        plan.save(update_fields=["title", "frozen_digest"])
    for added in meeting.additions.filter(poll_code=""):
        own = {}
        if added.run_off_seats and timezone.localdate(added.starts_at) == day:
            own = {name: value for name, value in changed.items() if getattr(added, name) == getattr(meeting, name)}
            if begins := changed.get("starts_at"):
                own.setdefault("starts_at", max(begins, added.starts_at + (timezone.localdate(begins) - day)))
                added.tallies.filter(notified_on=day).update(notified_on=timezone.localdate(begins))
        if "title" in changed and added.title.startswith(meeting.title):
            ending = added.title.removeprefix(meeting.title)
            own["title"] = changed["title"][: LONGEST_TITLE - len(ending)] + ending
        Meeting.objects.filter(pk=added.pk).update(**own)
