"""The meetings that a year or a review has still to set up, and what the one page fills in for each."""

from dataclasses import dataclass
from datetime import time
from operator import attrgetter
from typing import Any

from django.db.models import Exists, OuterRef
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Constituency, DeputyGroup
from evaluation.cycle.meeting.models import AgendaItem, Meeting
from evaluation.cycle.meeting.queries import deputies_without_meeting, group_holding
from evaluation.cycle.meeting.recorded import title_for
from evaluation.cycle.meeting.states import MeetingState, VotingBy
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import with_defaults
from evaluation.cycle.plan.parties import groups_hold_meetings
from evaluation.cycle.plan.queries import day_of_review, rules_of
from evaluation.cycle.plan.states import Source
from evaluation.cycle.single.answers import USUAL_HOUR

_TOGETHER = "all"


@dataclass(frozen=True, slots=True)
class ComingMeeting:
    """`name`: of the group or constituency whose meeting it is; empty for one that hears all."""

    plan: Plan
    assessments: list[Assessment]
    group: DeputyGroup | None = None
    name: str = ""

    @property
    def key(self) -> str:
        return self.assessments[0].code if self.name else _TOGETHER

    @property
    def url(self) -> str:
        return f"{reverse('hold_meeting')}?plan={self.plan.code}&part={self.key}"

    @property
    def constituencies_in_question(self) -> list[str]:
        """Return its deputies' constituencies, if they are several and nobody has said whose voters rate whom.

        To set up the plan's first meeting for all of them is an answer too.
        """
        plan = self.plan
        is_unstated = with_defaults(plan.parameters)["own_constituency_only"]["source"] == Source.DEFAULT
        seats = (about.mandate for about in self.assessments if about.mandate)
        names = list(dict.fromkeys(seat.constituency.name for seat in seats if seat.constituency))
        if len(names) <= 1 or rules_of(plan).evaluators != "voters" or not is_unstated:
            return []
        return [] if plan.meetings.exclude(state=MeetingState.CANCELLED).exists() else names

    def answers(self) -> dict[str, Any]:
        """The page's initial values. The hour and the way of voting are those of the plan's latest meeting."""
        last = self.plan.meetings.exclude(state=MeetingState.CANCELLED).order_by("pk").last()
        hour = timezone.localtime(last.starts_at).time() if last else time.min
        return {
            "title": title_for(self.plan, self.group, self.assessments),
            "day": None if last else day_of_review(self.plan),
            "hour": USUAL_HOUR if hour == time.min else hour,
            "reporting": "\n".join(about.subject.name for about in self.assessments),
            "voting_by": (last and last.voting_by) or VotingBy.PAPER,
        }


def coming_meetings(plan: Plan) -> list[ComingMeeting]:
    """Who is on no agenda yet, by group or constituency where those meet apart; then all of them together.

    Whoever missed the meeting of his own comes last. Together is left out where there is one meeting anyway, or where
    voters rate only their own deputies.
    """
    rules = rules_of(plan)
    waiting = deputies_without_meeting(Meeting(pk=0, plan=plan), timezone.localdate())
    apart_by = "mandate__constituency" if rules.meets_by_constituency else "group"
    with_meeting = AgendaItem.objects.filter(assessment__plan=plan, **{f"assessment__{apart_by}": OuterRef(apart_by)})
    waiting = waiting.select_related("group", "mandate__constituency")
    assessments = list(waiting.order_by(Exists(with_meeting), "order", "pk"))
    by_groups = groups_hold_meetings(plan, rules)
    parts: dict[Constituency | DeputyGroup | None, list[Assessment]] = {}
    for about in assessments:
        group = about.group if by_groups else None
        constituency = about.mandate.constituency if about.mandate and rules.meets_by_constituency else None
        parts.setdefault(constituency or group, []).append(about)
    apart = [
        ComingMeeting(plan, heard, group_holding(plan, heard) if by_groups else None, owner.name if owner else "")
        for owner, heard in parts.items()
    ]
    if len(apart) < 2 or rules.own_constituency_only:  # noqa: PLR2004 - one meeting or none
        return apart
    return [*(part for part in apart if part.name), ComingMeeting(plan, sorted(assessments, key=attrgetter("order")))]
