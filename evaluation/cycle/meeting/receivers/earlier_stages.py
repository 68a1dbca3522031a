"""What a meeting forbids in the stages before it. They cannot import it, so it answers their hooks."""

from django.db.models import Exists, OuterRef, Q
from django.db.models.functions import Coalesce

from evaluation.base.core.transitions import Condition
from evaluation.base.roster.seats.holding import TERM_ENDED
from evaluation.cycle.meeting.attendees.departures import meetings_to_come
from evaluation.cycle.meeting.models import AgendaItem
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.opinion.errors import CollectionPast
from evaluation.cycle.opinion.hooks import NEEDED_TO_REOPEN_COLLECTION
from evaluation.cycle.plan.errors import RoundVoted
from evaluation.cycle.plan.hooks import NEEDED_TO_REJOIN
from evaluation.cycle.plan.on_paper import on_paper
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import waits_for
from voting.models import Poll, Question
from voting.states import BEFORE_OPENING, State

READY = (MeetingState.READY, MeetingState.UNDER_WAY, MeetingState.CLOSED)


def has_met() -> Q:
    """The assessments whose meeting is ready or over."""
    places = AgendaItem.with_left.filter(meeting__practice_of=None, meeting__state__in=READY)
    return Q(pk__in=places.values("assessment")) | Q(result__isnull=False) | on_paper(Stage.MEETING)


def _keeps_place() -> Q:
    """`departures.place_kept` for a query."""
    opened = Poll.objects.filter(code=OuterRef("meeting__poll_code")).exclude(state__in=[*BEFORE_OPENING, State.VOID])
    on_ballot = Question.objects.filter(poll__code=OuterRef("meeting__poll_code"), ref=OuterRef("assessment__code"))
    places = AgendaItem.with_left.filter(assessment=OuterRef("pk"), meeting__in=meetings_to_come())
    return Q(Exists(places.filter(~Exists(opened) | Exists(on_ballot))))


def _round_voted() -> Q:
    """The assessments in whose round a vote was prepared or a tally recorded."""
    places = AgendaItem.objects.filter(assessment__plan=OuterRef("plan"), meeting__practice_of=None)
    voted = places.filter(~Q(meeting__poll_code="") | Q(meeting__tallies__isnull=False))
    of_group = voted.alias(round=Coalesce("assessment__group", 0)).filter(round=Coalesce(OuterRef("group"), 0))
    return Q(Exists(of_group)) | Q(Exists(voted)) & ~Q(plan__parameters__evaluators__value="voters")


def add_conditions() -> None:
    may_collect = ~has_met() | waits_for(Stage.OPINIONS, Stage.MEETING)
    NEEDED_TO_REOPEN_COLLECTION["not_met"] = Condition(may_collect, CollectionPast)
    left_with_term = Q(participation_reason__in=TERM_ENDED)  # that end was taken back: the deputy never left
    NEEDED_TO_REJOIN["round_not_voted"] = Condition(left_with_term | _keeps_place() | ~_round_voted(), RoundVoted)
