"""Let opinions follow a deputy who did not report in the year in which they were collected."""

from collections.abc import Sequence

from django.db.models import F

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.audit import log_events
from evaluation.base.core.todos import refresh
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import (
    CARRIED,
    TO_CARRY,
)
from evaluation.cycle.opinion.states import Nature, OpinionState, fields_of
from evaluation.cycle.opinion.transitions import (
    ADD,
)
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import IN_FORCE

_COPIED = ("channel", "heard_on", "place", "text", "original", "tags", "label", "joint_code", *fields_of(Nature.OTHER))


@atomic_action
def carry_over_opinions(*, assessments: Sequence[Assessment], by: Membership) -> list[Opinion]:
    """Copy the standing opinions about each of these who was deferred or replaced when last listed; return the copies.

    The earlier year stays as it is. The copies keep their days, and wait to be read.
    """
    plan = assessments[0].plan
    done = set(Opinion.objects.filter(CARRIED, assessment__in=assessments).values_list("assessment", flat=True))
    coming = {about.subject.deputy_id: about for about in assessments if about.pk not in done}
    earlier = Assessment.objects.filter(
        plan__congress=plan.congress_id,
        plan__year__lt=plan.year,
        plan__state__in=IN_FORCE,
        plan__subjects=plan.subjects,
        mandate__deputy__in=coming,
    )
    last = dict(earlier.order_by("plan__year", "pk").values_list("mandate__deputy", "pk"))
    left = Opinion.objects.filter(TO_CARRY, assessment__in=last.values())
    copies = Opinion.objects.bulk_create(
        Opinion(assessment=coming[row.pop("deputy")], state=OpinionState.UNREAD, is_imported=True, **row)
        for row in left.values(*_COPIED, deputy=F("assessment__mandate__deputy"))
    )
    if copies:
        log_events(by, ADD.name, copies)
        refresh(Assessment, {copy.assessment_id for copy in copies if copy.assessment_id})
    return copies
