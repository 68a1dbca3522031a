"""Who no longer belongs on an agenda or on the voters' list, and how printed ballots differ from them."""

from dataclasses import dataclass

from django.db.models import Exists, OuterRef, Q, QuerySet

from evaluation.base.roster.models import Deputy, Mandate
from evaluation.base.roster.seats.holding import not_ended
from evaluation.cycle.meeting.models import AgendaItem, Attendee, Meeting
from evaluation.cycle.meeting.queries import poll_of, rated_items, seat_day
from evaluation.cycle.meeting.states import NOT_OVER
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import Participation
from voting.models import Poll
from voting.queries.figures import slips_cast
from voting.states import BEFORE_OPENING, SIGNED, State


def voted_on() -> Q:
    """The meetings whose vote is certified: nothing that happens afterwards changes their agenda."""
    return Q(poll_code__in=Poll.objects.filter(state__in=SIGNED).values("code"))


def meetings_to_come() -> QuerySet[Meeting]:
    """The meetings whose agenda follows the plan and the roster."""
    return Meeting.objects.filter(state__in=NOT_OVER).exclude(voted_on())


def belongs(item: AgendaItem, meeting: Meeting) -> bool:
    """Whether the deputy takes part in the round and still holds the seat on the day of the meeting."""
    assessment = item.assessment
    return assessment.participation == Participation.ACTIVE and not assessment.subject.has_left(seat_day(meeting))


def takes_newcomers(meeting: Meeting) -> bool:
    """Whether ballots can still be printed for another agenda."""
    poll = poll_of(meeting)
    return poll is None or poll.state in {*BEFORE_OPENING, State.VOID}


def place_kept(assessment: Assessment) -> AgendaItem | None:
    """The place on an agenda that a deputy who left can take again."""
    places = AgendaItem.with_left.filter(assessment=assessment, meeting__in=meetings_to_come())
    item = places.select_related("meeting").order_by("-left_at").first()
    if item is None or places.filter(left_at=None).exists():
        return None
    poll = poll_of(item.meeting)
    on_ballot = poll is not None and poll.questions.filter(ref=assessment.code).exists()
    if poll is not None and poll.state != State.VOID and _may_have_been_skipped(poll, assessment):
        return None
    return item if on_ballot or takes_newcomers(item.meeting) else None


def _may_have_been_skipped(poll: Poll, assessment: Assessment) -> bool:
    """Lines that phones left blank without asking would count as abstentions."""
    if not poll.skipped or not (poll.roll.filter(drawn=True).exists() or slips_cast(poll)):
        return False
    return any(poll.subjects()[int(number) - 1].ref == assessment.code for number in poll.skipped.split())


def unseated_deputies(meeting: Meeting) -> QuerySet[Deputy]:
    """Former deputies of the congress that meets. A place on its committee ends with the seat."""
    own = Mandate.objects.filter(deputy=OuterRef("pk"), level=meeting.plan.congress.level)
    former = Deputy.objects.filter(Exists(own), congress=meeting.plan.congress_id)
    return former.exclude(Exists(own.filter(not_ended(seat_day(meeting)))))


def unseated_members(meeting: Meeting) -> QuerySet[Attendee]:
    """Committee members who are on the list as voters although their seat has ended."""
    return meeting.attendees.filter(votes=True, member__isnull=False, deputy__in=unseated_deputies(meeting))


@dataclass(frozen=True, slots=True)
class Misprint:
    """Names that printed ballots carry and should not (`extra`), and names that they lack (`missing`)."""

    extra: tuple[str, ...] = ()
    missing: tuple[str, ...] = ()

    def __bool__(self) -> bool:
        return bool(self.extra or self.missing)


def misprint_of(meeting: Meeting, poll: Poll | None) -> Misprint:
    """How the printed ballots differ from the agenda, until the count is certified."""
    if poll is None or poll.state in {State.PREPARED, State.VOID, *SIGNED} or meeting.practice:
        return Misprint()
    printed = dict(poll.questions.values_list("ref", "title"))
    rated = {item.assessment.code: item.subject.name for item in rated_items(meeting)}
    return Misprint(
        extra=tuple(name for ref, name in printed.items() if ref not in rated),
        missing=tuple(name for ref, name in rated.items() if ref not in printed),
    )
