"""For the home page of a deputy who reports: when and where they speak, and the opinions that have arrived."""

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
    """`starts_at`: None unless a meeting is still to come. `opinions`: how many the office has released."""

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
    """Those of which there is something to say, in whatever role the person acts. One query for each seat."""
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
