"""The ratings of a review follow one another, each on a later day."""

from collections.abc import Iterable
from datetime import date

from django.db.models import Q
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.cycle.meeting.models import AgendaItem
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.stages import flow_has
from evaluation.cycle.plan.states import Stage


def out_of_order(plan: Plan, subjects: Iterable[Assessment], day: date) -> str:
    """Why these subjects of the plan cannot be rated on this day; empty if they can."""
    if not (flow_has(plan, Stage.RATING_AGAIN) or plan.rates_again):
        return ""
    own = {about.repeats_id or about.pk: about.pk for about in subjects}
    held = AgendaItem.objects.filter(
        Q(assessment__in=own) | Q(assessment__repeats__in=own),
        meeting__state=MeetingState.CLOSED,
        meeting__practice_of=None,
        meeting__adds_to=None,
    ).order_by("-meeting__starts_at")
    for pk, first, starts_at in held.values_list("assessment", "assessment__repeats", "meeting__starts_at"):
        other, this = timezone.localdate(starts_at), own[first or pk]
        if pk < this and day <= other:
            return _("The rating before this one was on %s. This one must be on a later day.") % date_format(other)
        if pk > this and day >= other:
            return _("The rating after this one was on %s. This one must be on an earlier day.") % date_format(other)
    return ""
