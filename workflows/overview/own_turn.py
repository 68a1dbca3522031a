"""Tells a reporting deputy, on the home page, when and where they speak and how many opinions have arrived."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime

from django.db.models import OuterRef, Subquery
from django.urls import reverse

from evaluation.base.core.tables import number_of
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import AgendaItem
from evaluation.cycle.meeting.states import NOT_OVER
from evaluation.cycle.opinion.queries import released
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.relations import own
from evaluation.cycle.plan.states import Delivery, Participation, PlanState


@dataclass(frozen=True, slots=True)
class OwnTurn:
    """A deputy's part in a plan. `starts_at` is None if no meeting is pending. `opinions` counts the released ones."""

    member: Membership
    meeting: str
    starts_at: datetime | None
    place: str
    is_written: bool
    opinions: int

    @property
    def url(self) -> str:
        return reverse("my_opinions")


def own_turns(mine: Iterable[Membership], plans: Sequence[Plan]) -> list[OwnTurn]:
    """Return the user's turns that have a pending meeting or released opinions, in one query per deputy role."""
    seats = [member for member in mine if member.role == Role.DEPUTY and plans]
    return [turn for member in seats for turn in _turns_of(member) if turn.starts_at or turn.opinions]


def _turns_of(member: Membership) -> list[OwnTurn]:
    agenda = AgendaItem.objects.filter(assessment=OuterRef("pk"), meeting__state__in=NOT_OVER)
    agenda = agenda.filter(meeting__practice_of=None).order_by("meeting__starts_at", "pk")
    reporting = Assessment.objects.filter(own(member), plan__state=PlanState.RUNNING)
    rows = reporting.filter(participation=Participation.ACTIVE).values_list(
        *(Subquery(agenda.values(f"meeting__{column}")[:1]) for column in ("title", "starts_at", "place")),
        "delivery",
        number_of(released(), "assessment"),
    )
    return [
        OwnTurn(member, title or "", starts_at, place or "", delivery == Delivery.WRITTEN, opinions)
        for title, starts_at, place, delivery, opinions in rows
    ]
