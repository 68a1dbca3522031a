"""Queries about results; every list goes through `visible_to`."""

from collections.abc import Collection, Sequence
from datetime import date, timedelta

from django.db.models import Exists, F, Min, OuterRef, Q, QuerySet
from django.utils import timezone
from django.utils.translation import gettext

from evaluation.base.core.calendar import last_day_as_told
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.transitions import NOBODY
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.relations import while_in_office
from evaluation.base.roster.states import Level, Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.tellers import open_to_teller
from evaluation.cycle.opinion.queries import read_by
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import due_on, is_unrated, rules_of, schedule_of, taking_part
from evaluation.cycle.plan.recognition.dates import day_named
from evaluation.cycle.plan.relations import of, of_own_units, oneself, reviewer
from evaluation.cycle.plan.states import Delivery, PlanState, Process, Stage
from evaluation.cycle.plan.steps import with_step
from evaluation.cycle.result.models import Handover, RemarkState, Result, VoterRemark
from evaluation.cycle.result.states import ResultState
from voting.models import Officer, Poll

PUBLISHES_LATER = Q(parameters__published_later__value=True)  # over plans
IN_PUBLIC = "on_the_spot"
RECEIVING = frozenset({Role.ORGANISER, Role.PRESIDIUM, Role.SYSTEM})
IN_THE_HALL = frozenset({Role.GROUP_LEADER, Role.DEPUTY, Role.COLLECTOR, Role.ADMINISTRATOR})

_HANDOVERS = Handover.objects.filter(result=OuterRef("pk"))
# The deputy still knows only the figures from before a correction. A reply of theirs shows that they know the new
# ones, and so does a first letter that went out afterwards. No time to object and no sealing ends this.
CORRECTION_OWED = Q(
    with_step(Stage.FEEDBACK, "assessment__plan"),
    ~Exists(_HANDOVERS) | Exists(_HANDOVERS.filter(entered_at__lte=OuterRef("corrected_at"))),
    state__in=(ResultState.ANNOUNCED, ResultState.FED_BACK),
    corrected_at__gt=F("notified_at"),
    correction_given_on=None,
    correction_waiver="",
)


def results() -> QuerySet[Result]:
    """Results with everything that a page about one needs, in one query."""
    return Result.objects.select_related("assessment__mandate__deputy", "assessment__plan__congress", "tally")


def visible_to(member: Membership) -> QuerySet[Result]:
    """The one rule for a result's grade and figures. A role that is not named here reads none.

    - the office and the presidium, which receive them; the leader of the group, and whoever was named to inform the
      deputy
    - a teller: those of a vote in which they hold an office, until its meeting is over
    - announced at the meeting or published after it: those `IN_THE_HALL`, a deputy while holding a seat
    - public: the superior congress's office and presidium too
    - the own result: once the deputy or the unit has been told, and no sooner in any other role
    """
    return _visible_to(member).all()


@once_per_page  # the queryset, which is slow to build, and never its results
def _visible_to(member: Membership) -> QuerySet[Result]:
    near = inside = Q(assessment__plan__congress=member.congress_id)
    if member.role in RECEIVING:
        congresses = [member.congress_id] if member.congress.level == Level.TOWN else _and_below(member.congress_id)
        near = Q(assessment__plan__congress__in=congresses)
        readable = inside if member.role == Role.SYSTEM else inside | _public(congresses)
    elif member.role in IN_THE_HALL:
        readable = _announced(Plan.objects.filter(congress=member.congress_id))
    elif member.role == Role.DEPARTMENT:
        readable = NOBODY
    elif member.role == Role.TELLER:
        served = Officer.objects.filter(name=member.user.name).values("poll__code")
        meetings = Meeting.objects.filter(open_to_teller(member), poll_code__in=served)
        readable = Q(poll_code__in=meetings.values("poll_code"))
    else:
        return results().none()
    if member.role == Role.DEPUTY:
        readable &= while_in_office(member)
    if member.role == Role.GROUP_LEADER:
        readable |= Q(assessment__group_id=member.group_id) | Q(assessment__reviewer__user_id=member.user_id)
    told = Q(notified_at__isnull=False)
    if member.role != Role.SYSTEM:
        readable &= told | ~_about(member)
    return results().filter(near, readable | (_answered_for(member) & inside & told))


@once_per_page
def _and_below(congress_id: int) -> list[int]:
    """As a list: with a subquery the database reads the plans and results of the whole city."""
    return list(Congress.objects.filter(Q(pk=congress_id) | Q(parent=congress_id)).values_list("pk", flat=True))


def own_told(member: Membership) -> QuerySet[Result]:
    """The results about this person that they may read, the latest first."""
    return visible_to(member).filter(_answered_for(member), notified_at__isnull=False).order_by("-notified_at", "-pk")


def own_untold(member: Membership) -> QuerySet[Result]:
    """The results about this person of which they have not been told."""
    return Result.objects.filter(_about(member), notified_at=None)


def noting_own(seen: QuerySet[Result], member: Membership, among: Q) -> QuerySet[Result]:
    """For `left_out_note`: each row knows whether `among` has one that is kept from this person as their own."""
    return seen.annotate(lacks_own=Exists(own_untold(member).filter(among)))


def left_out_note(seen: Sequence[Result]) -> str:
    """What a table or picture of these must say. No total includes that result: it could be worked out."""
    if not (seen and getattr(seen[0], "lacks_own", False)):
        return ""
    return gettext("Incomplete: the rows and their totals leave out the reader's own result, which is not yet told.")


def _about(member: Membership) -> Q:
    """What is kept from somebody: a name alone is enough for that."""
    return Q(assessment__in=Assessment.objects.filter(oneself(member, in_one_query=True)))


def _answered_for(member: Membership) -> Q:
    """What is given to somebody: only an account that is tied to the deputy or unit, never a namesake's."""
    seats = Mandate.objects.filter(deputy__memberships__user=member.user_id)
    return Q(assessment__mandate__in=seats) | of_own_units(member, "assessment__")


def _announced(plans: QuerySet[Plan]) -> Q:
    """The rule is read once a plan, not once a result."""
    on_the_spot = Q(assessment__plan__in=plans.filter(parameters__announce__value=IN_PUBLIC))
    return Q(publication__isnull=False) | (on_the_spot & ~Q(state=ResultState.GRADED))


def _public(congresses: list[int]) -> Q:
    plans = Plan.objects.filter(congress__in=congresses)
    return _announced(plans.exclude(pk__in=plans.filter(PUBLISHES_LATER)))


def with_readable_words(member: Membership) -> QuerySet[Result]:
    """Figures that were announced are public; what deputy and office write to each other is theirs."""
    inside = visible_to(member).filter(assessment__plan__congress=member.congress_id)
    return inside if member.role == Role.PRESIDIUM else inside.filter(_answered_for(member) | of(reviewer)(member))


def _counted_at(meeting: Meeting) -> Q:
    """By its poll or its recorded tally. A deputy may also stand on the agenda of a meeting that gave no result."""
    counted = Q(poll_code=meeting.poll_code) & (Q(tally=None) | Q(tally__meeting=meeting))
    return counted & Q(assessment__agenda_items__meeting=meeting)


def remarks_visible_to(member: Membership) -> QuerySet[VoterRemark]:
    """Ballot comments: all for a `raw_reader`; those that were passed on for the readers of a told result."""
    told = with_readable_words(member).filter(notified_at__isnull=False).values("assessment")
    sorting = read_by(member)
    return VoterRemark.objects.filter(Q(assessment__in=sorting) | Q(assessment__in=told, state=RemarkState.PASSED_ON))


def results_of(meeting: Meeting) -> QuerySet[Result]:
    """The results of a meeting in the order of its agenda."""
    return (
        Result.objects.filter(_counted_at(meeting))
        .select_related("assessment__mandate__deputy", "notified_by__user", "tally")
        .prefetch_related("grades")
        .order_by("assessment__agenda_items__order")
    )


def seen_at(member: Membership, meeting: Meeting) -> QuerySet[Result]:
    """Those of them that this membership may see."""
    seen = noting_own(visible_to(member).filter(_counted_at(meeting)), member, _counted_at(meeting))
    return seen.order_by("assessment__agenda_items__order").prefetch_related("grades")


def has_letter(result: Result) -> bool:
    """A private result has its letter before the talk, so that whoever tells it can take the letter along."""
    return result.notified_at is not None or rules_of(result.assessment.plan).announce != "on_the_spot"


def notified_on(result: Result) -> date | None:
    """The day on which the deputy was told; None before."""
    return timezone.localtime(result.notified_at).date() if result.notified_at else None


def letter_follows(plan: Plan) -> bool:
    """Return whether results are announced first, and fed back by a letter."""
    return rules_of(plan).letter_follows and plan.process == Process.CYCLE


def awaits_first_letter(plan: Plan) -> bool:
    """Return whether an announced result is still to be followed by its letter."""
    return letter_follows(plan) and Stage.FEEDBACK not in plan.on_paper


def fed_back_on(result: Result, letter_day: date | None = None) -> date | None:
    """Return the day of the telling, or of the letter that follows an announcement; None before.

    `letter_day`: on which that letter is to go out.
    """
    told, plan = notified_on(result), result.assessment.plan
    if told is None or not letter_follows(plan):
        return told
    if on_paper := plan.on_paper.get(Stage.FEEDBACK):
        letter_day = date.fromisoformat(on_paper)
    handed_on = next((handover.day for handover in result.handovers.all()), letter_day)
    return handed_on and max(told, handed_on)


def objection_due(plan: Plan, since: date) -> date | None:
    """The last day for a word of a deputy who was told, or answered, on `since`; None where the plan sets none.

    A last day on which offices are closed moves to the next one on which they work (民法典第二百零三条).
    """
    rules = rules_of(plan)
    days = rules.objection_days if rules.objections else 0
    return last_day_as_told(since + timedelta(days=days), since) if days else None


def last_day_to_object(result: Result) -> date | None:
    """Until when the deputy may object; None before being told, and where the plan sets no day."""
    since = time_to_object_from(result)
    return objection_due(result.assessment.plan, since) if since else None


def time_to_object_from(result: Result) -> date | None:
    """The day on which the deputy was told, or that was entered: an earlier day never shortens the time to object.

    Nor does it begin before a letter that is to follow. If the year is sealed without one, it begins on that day.
    """
    if result.notified_at is None:
        return None
    entered = timezone.localdate(max(result.notified_at, result.notified_entered_at or result.notified_at))
    plan = result.assessment.plan
    if fed_back := fed_back_on(result) if rules_of(plan).objections else entered:
        return max(entered, fed_back)
    if plan.state == PlanState.RUNNING:
        return None
    sealed = plan.bundles.first()
    return max(entered, timezone.localdate(sealed.sealed_at)) if sealed else entered


def measures_due(plan: Plan, notified: date | None, ends: date | None = None) -> date | None:
    """Until when the deputy plans the measures: the plan's day, or its days from being told, never after the stage.

    None in a plan without rectification. A last day on which offices are closed moves as above.
    `ends`: the day on which the stage ends for this deputy.
    """
    rules, stage_ends = rules_of(plan), ends or due_on(plan, Stage.RECTIFICATION)
    if stage_ends is None:
        return None
    due = min(stage_ends, fixed_day_for_measures(plan) or stage_ends)
    if notified is None or not rules.measures_days:
        return due
    return min(last_day_as_told(notified + timedelta(days=rules.measures_days), notified), due)


def fixed_day_for_measures(plan: Plan) -> date | None:
    """Return the day that the plan's rule names: the first of that date once meetings may begin."""
    words = rules_of(plan).measures_by
    meeting = schedule_of(plan).get(Stage.MEETING) if words else None
    return day_named(words, meeting[0]) if meeting else None


def meeting_of(assessment: Assessment) -> Meeting | None:
    """The meeting at which the deputy reported; the last one, should the vote of an earlier one have been void."""
    meetings = Meeting.objects.filter(deputies__assessment=assessment, adds_to=None).select_related("plan__congress")
    tally = getattr(assessment, "result", None) and assessment.result.tally_id
    return (meetings.filter(tallies=tally) if tally else meetings).last()


def result_beside(about: Assessment) -> Result | None:
    """Return the result whose day of feedback also holds for a deputy who is not rated; None for any other deputy.

    It is the first to be given of their meeting, or of their plan if nobody is rated at that meeting.
    """
    if not is_unrated(about):
        return None
    rated, meeting = taking_part(about.plan).exclude(delivery=Delivery.WRITTEN), meeting_of(about)
    if meeting and (together := rated.filter(agenda_items__meeting=meeting)).exists():
        rated = together
    others = Result.objects.filter(assessment__in=rated).annotate(handed_on=Min("handovers__day"))
    return others.order_by(F("handed_on").asc(nulls_last=True), F("notified_at").asc(nulls_last=True), "pk").first()


def way_of_counting(result: Result) -> str:
    if result.tally is None:
        return gettext("Counted in the system")
    from_sheet = gettext("Counted by hand and entered from the signed tally sheet.")
    return result.tally.way if result.tally.times_typed else from_sheet


@once_per_page
def _moved_in(codes: frozenset[str]) -> tuple[dict[str, int], set[str]]:
    """Return the moved ballots of each of these polls that has some, and which of those polls are run-offs."""
    moved = dict(Poll.objects.filter(code__in=codes, paper_moved__gt=0).values_list("code", "paper_moved"))
    run_offs = Meeting.objects.filter(poll_code__in=moved, run_off_seats__gt=0)
    return moved, set(run_offs.values_list("poll_code", flat=True))


def paper_moved(results: Collection[Result]) -> dict[int, int]:
    """By assessment: the paper ballots that scrutineers cast with unused slips, which `by_phone` includes."""
    codes = {
        result.assessment_id: {result.poll_code, *(each.removeprefix("poll:") for each in result.counts_used.split())}
        for result in results
        if result.by_phone
    }
    moved, run_offs = _moved_in(frozenset(code for own in codes.values() for code in own))
    return {
        result.assessment_id: sum(
            moved.get(code, 0)
            for code in codes.get(result.assessment_id, ())
            if code == result.poll_code or code not in run_offs  # the ballots of a run-off are not added to the vote's
        )
        for result in results
    }


def public_results() -> Q:
    """Those announced at the meeting; but where the plan publishes afterwards, only those that were published."""
    later = Plan.objects.filter(PUBLISHES_LATER)  # a subquery: older plans lack the key, which a negation would miss
    announced = Q(assessment__plan__parameters__announce__value="on_the_spot", notified_at__isnull=False)
    return Q(publication__isnull=False) | (announced & ~Q(state=ResultState.GRADED) & ~Q(assessment__plan__in=later))
