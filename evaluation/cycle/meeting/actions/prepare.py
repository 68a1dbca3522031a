"""From the first line of a meeting until it is ready; or it is cancelled."""

from collections.abc import Iterable
from datetime import datetime

from django.db.models import Q
from django.utils.translation import gettext as _

from evaluation.base.core.errors import NotAllowed, ReasonMissing
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import DeputyGroup, Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.actions.attendees import follow_agenda
from evaluation.cycle.meeting.actions.changes import keeping_changes
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.attendees.constituencies import other_constituency
from evaluation.cycle.meeting.errors import (
    BallotDoesNotFit,
    BallotsInBox,
    HasMinutes,
    InTheMinutes,
    NotReady,
    VoteCalled,
    WrongAgenda,
)
from evaluation.cycle.meeting.models import AgendaItem, Details, Meeting, MeetingChange, Remark, details_of
from evaluation.cycle.meeting.queries import (
    agenda_size,
    attendance_of,
    deputies_without_meeting,
    poll_of,
    rules_of,
    unresolved_namesakes,
    vote_prepared,
)
from evaluation.cycle.meeting.states import BEFORE, Changed, MeetingState
from evaluation.cycle.meeting.transitions import (
    CANCEL,
    CREATE,
    MAKE_READY,
    REOPEN,
    SET_AGENDA,
    SET_HALL_ADDRESS,
)
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import Delivery
from voting.actions.preparing import origin_of
from voting.actions.preparing import set_hall_address as set_address_of_vote
from voting.count.scoring import BallotRuleError
from voting.spec_errors import in_words
from voting.states import BEFORE_OPENING, SIGNED, WITH_BALLOTS


@action(CREATE)
def create_meeting(
    *,
    plan: Plan,
    title: str,
    place: str,
    starts_at: datetime,
    group: DeputyGroup | None = None,
    electorate: int | None = None,
    by: Membership,
    **details: str,
) -> Logged[Meeting]:
    """Create a meeting of a running plan; at town level each group holds its own, and a leader creates only that."""
    if by.role == Role.GROUP_LEADER:
        group = group or by.group
        if group is None or group.pk != by.group_id:
            raise NotAllowed(role=by.get_role_display())
    meeting = Meeting.objects.create(
        plan=plan,
        title=title,
        place=place,
        starts_at=starts_at,
        group=group,
        electorate=electorate or 0,
        **details_of(Details(**details)),
    )
    return Logged(meeting, about=meeting)


@action(SET_AGENDA)
def set_agenda(*, meeting: Meeting, assessments: Iterable[Assessment], by: Membership) -> Logged[list[AgendaItem]]:
    """Set who reports at this meeting, in this order. Raises WrongAgenda, or VoteCalled once slips bear the names."""
    if vote_prepared(meeting):
        raise VoteCalled
    chosen = list(assessments)
    fitting = set(deputies_without_meeting(meeting).values_list("pk", flat=True))
    for assessment in chosen:
        if assessment.pk not in fitting:
            raise WrongAgenda(name=assessment.subject.name)
    _check_ballot(meeting, chosen)
    with keeping_changes(meeting, by, wanted=meeting.state == MeetingState.READY):
        listed = AgendaItem.with_left.filter(Q(left_at=None) | Q(assessment__in=chosen), meeting=meeting)
        minuted = listed.filter(remarks__isnull=False)  # the meeting had begun, and that step was taken back
        if dropped := minuted.exclude(assessment__in=chosen).first():
            raise InTheMinutes(name=dropped.subject.name)
        kept = {item.assessment_id: item.pk for item in minuted}
        listed.exclude(pk__in=kept.values()).delete()
        places = {assessment.pk: order for order, assessment in enumerate(chosen, start=1)}
        for assessment_id, pk in kept.items():
            AgendaItem.with_left.filter(pk=pk).update(order=places.pop(assessment_id), left_at=None)
        AgendaItem.objects.bulk_create(
            AgendaItem(meeting=meeting, assessment_id=assessment_id, order=order)
            for assessment_id, order in places.items()
        )
    if meeting.attendees.exists():
        follow_agenda(meeting, by=by)
    return Logged(list(meeting.deputies.all()), {"deputies": len(chosen)})


def _check_ballot(meeting: Meeting, chosen: list[Assessment]) -> None:
    rules = rules_of(meeting)
    rated = sum(rules.written_on_ballot or about.delivery != Delivery.WRITTEN for about in chosen)
    try:
        rules.ballot.check(len(rules.marks), rated or None)
    except BallotRuleError as error:
        raise BallotDoesNotFit(error=in_words(error)) from None


@action(SET_HALL_ADDRESS)
def set_hall_address(*, meeting: Meeting, address: str, by: Membership) -> Logged[Meeting]:
    """Set the address under which phones in the hall reach this computer; it may differ from the office's.

    Printed slips carry the address of that moment; the vote gets the new one for what is still to be printed.
    Raises InvalidAddress (of voting.errors).
    """
    before, meeting.hall_address = meeting.hall_address, origin_of(address)
    meeting.save(update_fields=["hall_address"])
    poll = poll_of(meeting)
    slips = poll is not None and poll.batches.filter(trial=False, voided=False).exists()
    if (before or slips) and before != meeting.hall_address:
        MeetingChange.objects.create(
            meeting=meeting, what=Changed.ADDRESS, before=before, after=meeting.hall_address, by=by
        )
    if poll is not None and poll.state in BEFORE_OPENING:
        set_address_of_vote(poll=poll, by=organiser(by), address=meeting.hall_address)
    return Logged(meeting, {"address": meeting.hall_address})


@action(MAKE_READY)
def make_ready(*, meeting: Meeting, by: Membership) -> Logged[Meeting]:
    """Declare that the meeting can begin: agenda, list and electorate are complete. Raises NotReady."""
    if missing := missing_for(meeting):
        raise NotReady(missing=_("; ").join(missing))
    return Logged(meeting)


def missing_for(meeting: Meeting) -> list[str]:
    """What a meeting still lacks before it can begin, in words."""
    rules, voters = rules_of(meeting), attendance_of(meeting).due
    smallest, fewest = rules.smallest_group, rules.fewest_voters(meeting.electorate)
    missing = []
    if not agenda_size(meeting):
        missing.append(_("deputies on the agenda"))
    if voters < smallest:
        figures = {"voters": voters, "smallest": smallest}
        missing.append(_("enough voters (%(voters)s can vote, and a secret vote needs %(smallest)s)") % figures)
    if rules.voters_share and not meeting.electorate:
        missing.append(_("the number of registered voters, under “Change meeting details”"))
    if voters < fewest:
        figures = {"voters": voters, "fewest": fewest}
        missing.append(_("enough voters (%(voters)s can vote, and the plan needs %(fewest)s present)") % figures)
    if other_constituency(meeting):
        missing.append(_("a separate vote for each constituency"))
    missing += [
        _("whether the two entries for %(name)s are the same person") % {"name": one.plain_name}
        for one, _other in unresolved_namesakes(meeting)
    ]
    return missing


@action(REOPEN)
def reopen_meeting(*, meeting: Meeting, by: Membership) -> Logged[Meeting]:
    """Go back from "ready" to preparing, to change the agenda or the list."""
    return Logged(meeting)


@action(CANCEL)
def cancel_meeting(*, meeting: Meeting, reason: str, by: Membership) -> Logged[Meeting]:
    """Cancel a meeting, or adjourn it because too few came (流会). Its deputies are free for another one.

    Raises ReasonMissing, HasMinutes, BallotsInBox (an opened vote is voided first).
    """
    if not reason.strip():
        raise ReasonMissing
    poll = poll_of(meeting)
    if poll is not None and poll.state in (*WITH_BALLOTS, *SIGNED):
        raise BallotsInBox
    has_speeches = meeting.state not in BEFORE and meeting.speeches.exists()
    if Remark.objects.filter(agenda_item__meeting=meeting).exists() or has_speeches:
        raise HasMinutes
    agenda = meeting.deputies.values_list("assessment__code", flat=True)
    places = meeting.deputies.values_list("order", flat=True)
    facts = {"agenda": " ".join(agenda), "places": " ".join(map(str, places)), "was": meeting.state}
    AgendaItem.with_left.filter(meeting=meeting).delete()
    meeting.cancelled_reason = clean_text(reason, 200)
    meeting.save(update_fields=["cancelled_reason"])
    return Logged(meeting, facts)
