"""Change a meeting's particulars, or a name in it."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db.models import Q
from django.utils import timezone

from documents.names import distinct_names
from evaluation.base.core.errors import ReasonMissing
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.actions.listed import edit_listed_person
from evaluation.base.roster.actions.mandates import edit_deputy
from evaluation.base.roster.models import Deputy, Membership, NameCorrection
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.standing_aside import stays_aside
from evaluation.base.table_reader.cells import LONGEST_NAME
from evaluation.cycle.meeting.actions.attendees import expect_again, follow_agenda
from evaluation.cycle.meeting.actions.changes import keeping_changes
from evaluation.cycle.meeting.actions.follow import follow_list, follow_plan, take_back_vote
from evaluation.cycle.meeting.actions.prepare import create_meeting
from evaluation.cycle.meeting.actions.roll import has_drawn
from evaluation.cycle.meeting.actions.run_sheet import stop_clock
from evaluation.cycle.meeting.actions.vote import renew_vote
from evaluation.cycle.meeting.attendees.constituencies import constituencies_of
from evaluation.cycle.meeting.attendees.invitees import LISTS
from evaluation.cycle.meeting.errors import (
    AlreadyBegun,
    BallotsHandedOut,
    NameInUse,
    NothingToSplit,
    PartOfTheCount,
    RatingOutOfOrder,
    UnknownName,
    VoteCalled,
    VoteNotCalled,
    VotingBegun,
)
from evaluation.cycle.meeting.models import (
    DETAIL_NAMES,
    AgendaItem,
    Attendee,
    Details,
    Meeting,
    MeetingChange,
    details_of,
)
from evaluation.cycle.meeting.proceedings.spelling import names_at
from evaluation.cycle.meeting.queries import agenda_of, poll_of, rated_on, rules_of, slips_printed, vote_prepared
from evaluation.cycle.meeting.requirements.quorum import statutory_quorum
from evaluation.cycle.meeting.requirements.rating_order import out_of_order
from evaluation.cycle.meeting.states import BEFORE, Changed, ClockState, MeetingState, Presence
from evaluation.cycle.meeting.transitions import (
    CHANGE,
    CORRECT_NAME,
    SET_DELIVERY,
    SETTLE_CHANGES,
    SPLIT,
    WITHDRAW_VOTE,
)
from evaluation.cycle.plan.actions import assessments
from evaluation.cycle.plan.actions.bare_names import rename
from evaluation.cycle.plan.actions.choosing import rename_thing
from evaluation.cycle.plan.actions.publishing import digest
from evaluation.cycle.plan.actions.single_meetings import LONGEST_TITLE
from evaluation.cycle.plan.actions.tie_names import merge_with_listed, tie_corrected_name
from evaluation.cycle.plan.states import Delivery, PlanState
from evaluation.cycle.plan.subjects import named_by_roster
from voting.states import BEFORE_OPENING

# -- A meeting's corrected particulars reach whatever was made from them.


def hand_on_particulars(meeting: Meeting, values: Mapping[str, Any]) -> None:
    """Call before the meeting gets these values. A vote with a ballot book keeps what the book says."""
    changed = {name: value for name, value in values.items() if value != getattr(meeting, name)}
    if not changed or meeting.adds_to_id:
        return
    plan, day = meeting.plan, timezone.localdate(meeting.starts_at)
    if "title" in changed and plan.is_single_meeting and (plan.title, plan.state) == (meeting.title, PlanState.RUNNING):
        plan.title = changed["title"]
        plan.frozen_digest = digest(plan)
        plan.save(update_fields=["title", "frozen_digest"])
    for added in meeting.additions.filter(poll_code=""):
        own = {}
        if added.run_off_seats and timezone.localdate(added.starts_at) == day:
            own = {name: value for name, value in changed.items() if getattr(added, name) == getattr(meeting, name)}
            if begins := changed.get("starts_at"):
                own.setdefault("starts_at", max(begins, added.starts_at + (timezone.localdate(begins) - day)))
                added.tallies.filter(notified_on=day).update(notified_on=timezone.localdate(begins))
        if "title" in changed and added.title.startswith(meeting.title):
            ending = added.title.removeprefix(meeting.title)
            own["title"] = changed["title"][: LONGEST_TITLE - len(ending)] + ending
        Meeting.objects.filter(pk=added.pk).update(**own)


# -- Plans change: another day, place or chair, a written report, new ballots, a vote for each constituency.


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
    agenda_item.assessment = assessments.set_delivery(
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


# -- Correct a name, before or after the meeting. What was signed, such as the ballot book, keeps the old spelling.


@action(CORRECT_NAME)
@stays_aside
def correct_name(*, meeting: Meeting, was: str, now: str, by: Membership) -> Logged[None]:
    """Correct one of `names_at(meeting)`; for somebody on the roster it is corrected there, which needs the office.

    Raises UnknownName, NameInUse, NotAllowed, WrongDeputies, WrongSubjects, NotMerged.
    """
    names, now = names_at(meeting), now.strip()
    if was not in names:
        raise UnknownName(name=was)
    if not now or now in names:
        raise NameInUse
    person = meeting.attendees.filter(name=was).first()
    agenda = [item.assessment for item in agenda_of(meeting)]
    same = (about for about in agenda if (person.is_subject_of(about) if person else about.subject.name == was))
    reporting = next(same, None)
    on_roster = reporting.subject.roster_entry if reporting else None
    listed = (person.deputy or person.member or person.voter) if person else on_roster
    if reporting and on_roster is None:
        merge_with_listed(reporting, now, by)
        (rename if reporting.subject.is_person else rename_thing)(reporting, now)
    if isinstance(listed, Deputy):
        edit_deputy(deputy=listed, lock_version=listed.lock_version, facts={"name": now}, by=by)
    elif listed is not None:
        edit_listed_person(person=listed, facts={"name": now}, by=by)
    if listed is None or listed.name == now:  # the roster has it right already, or does not have the person
        _rename(meeting, person, was=was, now=now, reports=reporting is not None, by=by)
    if reporting:
        tie_corrected_name(reporting, by)
    return Logged(None)


def follow_correction(correction: NameCorrection) -> None:
    """A name was corrected on the roster: every meeting that names the person follows."""
    same = Q(pk__in=[])
    for name in LISTS:
        same |= Q(**{name: listed}) if (listed := getattr(correction, name)) else Q()
    people = {person.meeting_id: person for person in Attendee.objects.filter(same)}
    items = AgendaItem.objects.filter(assessment__mandate__deputy=correction.deputy_id or 0)
    items = items.filter(named_by_roster("assessment__"))
    reporting = set(items.values_list("meeting", flat=True))
    for meeting in Meeting.objects.filter(pk__in={*people, *reporting}).exclude(state=MeetingState.CANCELLED):
        person, reports = people.get(meeting.pk), meeting.pk in reporting
        if reports or (person and person.plain_name != correction.now):
            _rename(meeting, person, was=correction.was, now=correction.now, reports=reports, by=correction.by)


def _rename(meeting: Meeting, person: Attendee | None, *, was: str, now: str, reports: bool, by: Membership) -> None:
    before = meeting.state in BEFORE
    MeetingChange.objects.create(
        meeting=meeting,
        what=Changed.DEPUTY_NAME if reports else Changed.NAME,
        before=was,
        after=now,
        noted=not before or (reports and slips_printed(meeting)),
        settled_at=None if before else timezone.now(),
        by=by,
    )
    for post in DETAIL_NAMES:
        if getattr(meeting, post) == was:
            setattr(meeting, post, now)
            meeting.save(update_fields=[post])
    if person is not None:
        Attendee.objects.filter(pk=person.pk).update(name=now, pinyin=pinyin_of(now), initials=initials_of(now))
        people = list(meeting.attendees.select_related(*LISTS))
        for other, name in zip(people, distinct_names([other.marks for other in people]), strict=True):
            other.name = name[:LONGEST_NAME]
        Attendee.objects.bulk_update(people, ["name"])
    renew_vote(meeting, by=system_membership(meeting.plan.congress), voters_change=False)
