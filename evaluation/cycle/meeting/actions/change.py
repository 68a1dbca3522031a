"""Plans change: another day, place or chair, a written report, new ballots, a vote for each constituency."""

from collections.abc import Mapping
from datetime import datetime

from django.utils import timezone

from evaluation.base.core.errors import ReasonMissing
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.actions.attendees import follow_agenda
from evaluation.cycle.meeting.actions.changes import keeping_changes
from evaluation.cycle.meeting.actions.clock import stop_clock
from evaluation.cycle.meeting.actions.desk import expect_again
from evaluation.cycle.meeting.actions.follow import follow_list, follow_plan, take_back_vote
from evaluation.cycle.meeting.actions.particulars import hand_on_particulars
from evaluation.cycle.meeting.actions.prepare import create_meeting
from evaluation.cycle.meeting.actions.roll import has_drawn
from evaluation.cycle.meeting.actions.vote import renew_vote
from evaluation.cycle.meeting.attendees.constituencies import constituencies_of
from evaluation.cycle.meeting.errors import (
    AlreadyBegun,
    BallotsHandedOut,
    NothingToSplit,
    PartOfTheCount,
    RatingOutOfOrder,
    VoteCalled,
    VoteNotCalled,
    VotingBegun,
)
from evaluation.cycle.meeting.models import DETAIL_NAMES, AgendaItem, Attendee, Details, Meeting, details_of
from evaluation.cycle.meeting.queries import agenda_of, poll_of, rated_on, rules_of, vote_prepared
from evaluation.cycle.meeting.requirements.quorum import statutory_quorum
from evaluation.cycle.meeting.requirements.rating_order import out_of_order
from evaluation.cycle.meeting.states import BEFORE, ClockState, MeetingState, Presence
from evaluation.cycle.meeting.transitions import CHANGE, SET_DELIVERY, SETTLE_CHANGES, SPLIT, WITHDRAW_VOTE
from evaluation.cycle.plan import actions as plan_actions
from evaluation.cycle.plan.states import Delivery
from voting.states import BEFORE_OPENING

LONGEST_TITLE = 120


@action(CHANGE)
def change_meeting(
    *,
    meeting: Meeting,
    by: Membership,
    title: str | None = None,
    place: str | None = None,
    starts_at: datetime | None = None,
    electorate: int | None = None,
    **details: str | None,
) -> Logged[Meeting]:
    """Move the meeting, or change its name, place or `Details`; None leaves a value as it is.

    Once it has ended, only what is `beside_the_count` changes. Raises AlreadyBegun, BallotsHandedOut, PartOfTheCount.
    """
    Details(**dict.fromkeys(details, ""))  # raises TypeError for any other column
    given = {"title": title, "place": place, "starts_at": starts_at, **details, "electorate": electorate}
    changed = {name: value for name, value in given.items() if value not in {None, getattr(meeting, name)}}
    if not changed:
        return Logged(meeting, facts=None)
    other_day = starts_at is not None and timezone.localdate(starts_at) != timezone.localdate(meeting.starts_at)
    if meeting.state == MeetingState.CLOSED:
        if other_day or not beside_the_count(meeting, title or meeting.title).issuperset(changed):
            raise PartOfTheCount
        hand_on_particulars(meeting, changed)
        _save(meeting, changed)
        return Logged(meeting, {"changed": " ".join(changed)})
    if starts_at is not None and other_day:
        subjects = (item.assessment for item in agenda_of(meeting))
        if reason := out_of_order(meeting.plan, subjects, timezone.localdate(starts_at)):
            raise RatingOutOfOrder(why=reason)
    if other_day and meeting.state not in BEFORE:
        raise AlreadyBegun
    if other_day and has_drawn(meeting):
        raise BallotsHandedOut
    with keeping_changes(meeting, by):
        _save(meeting, changed)
    if other_day:  # who came on the day that was called off has not come on the new one
        for person in meeting.attendees.filter(presence=Presence.PRESENT):
            expect_again(person, by=by)
    renew_vote(meeting, by=by, voters_change=False)
    follow_plan(meeting)  # a seat may end between the two days
    meeting.refresh_from_db()
    return Logged(meeting, {"changed": " ".join(changed)})


def beside_the_count(meeting: Meeting, title: str) -> set[str]:
    """The columns on which no result depends; of `starts_at` only the hour.

    A ballot book carries the title, and another `title` may make the meeting a session.
    """
    names, rules = {"place", "starts_at", *DETAIL_NAMES}, rules_of(meeting)
    is_alike = statutory_quorum(meeting.plan, rules, meeting.title) == statutory_quorum(meeting.plan, rules, title)
    return names | {"title"} if is_alike and not meeting.poll_code else names


def _save(meeting: Meeting, changed: Mapping[str, object]) -> None:
    for name, value in changed.items():
        setattr(meeting, name, value)
    meeting.save(update_fields=list(changed))


@action(SETTLE_CHANGES)
def settle_changes(*, meeting: Meeting, by: Membership) -> Logged[int]:
    """The papers are printed again and people are told: the page stops asking."""
    count = meeting.changes.filter(settled_at=None).update(settled_at=timezone.now())
    return Logged(count, {"changes": count})


@action(WITHDRAW_VOTE)
def withdraw_vote(*, meeting: Meeting, reason: str, by: Membership) -> Logged[Meeting]:
    """Take back a vote that was never opened. Its slips stop working; agenda and voters can be changed again.

    Raises ReasonMissing, VoteNotCalled, VotingBegun.
    """
    poll = poll_of(meeting)
    if not reason.strip():
        raise ReasonMissing
    if poll is None:
        raise VoteNotCalled
    if poll.state not in BEFORE_OPENING:
        raise VotingBegun
    take_back_vote(meeting, poll, reason=clean_text(reason, 200), by=by)
    with keeping_changes(meeting, by):
        follow_list(meeting, by)
    if meeting.state in BEFORE:
        meeting.changes.update(noted=False)  # no ballot with an old spelling is left
    return Logged(meeting, {"poll": poll.code})


@action(SET_DELIVERY)
def set_delivery(*, agenda_item: AgendaItem, delivery: str, reason: str, by: Membership) -> Logged[AgendaItem]:
    """Let a deputy on the agenda report orally or in writing. Raises what the plan's `set_delivery` raises."""
    if (agenda_item.assessment.delivery, agenda_item.assessment.delivery_reason) == (delivery, reason):
        return Logged(agenda_item, facts=None)
    if delivery == Delivery.WRITTEN and agenda_item.clock in {ClockState.RUNNING, ClockState.PAUSED}:
        stop_clock(agenda_item=agenda_item, by=by)
    agenda_item.assessment = plan_actions.set_delivery(
        assessment=agenda_item.assessment, delivery=delivery, reason=reason, by=by
    )
    return Logged(agenda_item, {"delivery": delivery})


@action(SPLIT)
def split_meeting(*, meeting: Meeting, by: Membership) -> Logged[list[Meeting]]:
    """Make one sitting for each constituency on the ballot, at the same time and place, each with its own vote.

    Voters go with their constituency; those who belong to no sitting attend the first one without a vote.
    Raises VoteCalled, NothingToSplit.
    """
    if vote_prepared(meeting):
        raise VoteCalled
    constituencies = constituencies_of(meeting)
    if not constituencies.mixed:
        raise NothingToSplit
    first, *others = sorted(constituencies.of_deputies, key=lambda name: not name)
    title = meeting.title
    with keeping_changes(meeting, by, wanted=meeting.state == MeetingState.READY):
        sittings = [meeting, *(_sitting(meeting, name, by) for name in others)]
        voters = meeting.attendees.filter(votes=True).exclude(voter__constituency__name=first)
        strangers = voters if others else voters.filter(voter__constituency__isnull=False)
        Attendee.objects.filter(pk__in=list(strangers.values_list("pk", flat=True))).update(votes=False)
        meeting.title = _titled(title, first) if others else title
        meeting.state = MeetingState.PREPARING  # each sitting needs enough voters of its own
        meeting.electorate = 0 if others else meeting.electorate
        meeting.save(update_fields=["title", "state", "electorate"])
        follow_agenda(meeting, by=by)
    return Logged(sittings, {"sittings": len(sittings)})


def _sitting(meeting: Meeting, constituency: str, by: Membership) -> Meeting:
    """Move one constituency's deputies and voters to a new meeting; "" stands for those who have none entered."""
    sitting = create_meeting(
        plan=meeting.plan,
        title=_titled(meeting.title, constituency or "其他选区"),
        place=meeting.place,
        starts_at=meeting.starts_at,
        group=meeting.group,
        by=by,
        **details_of(meeting),
    )
    sitting.hall_address = meeting.hall_address
    sitting.save(update_fields=["hall_address"])
    items = rated_on(meeting).filter(assessment__mandate__constituency__name=constituency or None)
    for order, item in enumerate(list(items), start=1):
        AgendaItem.objects.filter(pk=item.pk).update(meeting=sitting, order=order)
    voters = meeting.attendees.filter(votes=True, voter__constituency__name=constituency or None)
    Attendee.objects.filter(pk__in=list(voters.values_list("pk", flat=True))).update(meeting=sitting)
    follow_agenda(sitting, by=by)
    return sitting


def _titled(title: str, constituency: str) -> str:
    tail = f"（{constituency}）"
    return title[: LONGEST_TITLE - len(tail)] + tail
