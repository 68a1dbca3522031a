"""Holding a single meeting and changing it. Each is the usual actions of a plan and a meeting, in one transaction."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from django.db.models import Q
from django.utils import timezone

from evaluation.base.core.actions import atomic_action
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.cycle.meeting.actions.attendees import (
    admit_voter,
    drop_attendee,
    fill_attendees,
    invite_attendees,
    resolve_namesakes,
)
from evaluation.cycle.meeting.actions.change import change_meeting, withdraw_vote
from evaluation.cycle.meeting.actions.follow import seat_newcomer
from evaluation.cycle.meeting.actions.prepare import cancel_meeting, create_meeting, make_ready, missing_for, set_agenda
from evaluation.cycle.meeting.actions.vote import call_vote
from evaluation.cycle.meeting.attendees.guests import typed_guests
from evaluation.cycle.meeting.attendees.invitees import Invitee, reporting
from evaluation.cycle.meeting.count.joint import added_to
from evaluation.cycle.meeting.errors import VotesAdded
from evaluation.cycle.meeting.models import DETAIL_NAMES, NUMBERED, Attendee, Meeting, on_agenda
from evaluation.cycle.meeting.queries import (
    agenda_of,
    attendance_of,
    group_holding,
    poll_of,
    slips_printed,
    unresolved_namesakes,
    vote_prepared,
)
from evaluation.cycle.meeting.states import BEFORE, NOT_OVER, MeetingState, VotingBy
from evaluation.cycle.meeting.transitions import SET_AGENDA
from evaluation.cycle.plan.actions.assessments import add_assessment, remove_assessment, set_delivery
from evaluation.cycle.plan.actions.bare_names import TypedName, add_name, rename
from evaluation.cycle.plan.actions.choosing import list_subjects, rename_thing, report_in_year
from evaluation.cycle.plan.actions.ending import cancel_plan
from evaluation.cycle.plan.actions.publishing import publish_plan
from evaluation.cycle.plan.actions.single_meetings import create_meeting_plan, join_year, revise_meeting_plan
from evaluation.cycle.plan.actions.tie_names import tie_corrected_name
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import FROZEN
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.selection.matching import Matching, reporting_elsewhere
from evaluation.cycle.plan.states import Delivery, PlanState
from evaluation.cycle.plan.transitions import ADD_ASSESSMENT, JOIN_YEAR
from evaluation.cycle.single.corrections import corrected_names
from evaluation.cycle.single.errors import FixedByReview, NotInThisYear, NotSeated
from evaluation.cycle.single.outline import Outline, outline_of
from evaluation.cycle.single.year_list import speakers_in
from voting.models import Poll

CHANGED = "会议安排有变动"  # kept as the reason for withdrawing a vote
MOVED = "已并入年度方案，另行建会"


@atomic_action
def hold_meeting(*, congress: Congress, outline: Outline, by: Membership, from_roster: bool = True) -> Meeting:
    """Make a meeting that is ready to begin. `from_roster`: a name that one seated deputy bears means that deputy."""
    day = timezone.localdate(outline.starts_at)
    plan = create_meeting_plan(
        congress=congress, title=outline.title, day=day, rules=outline.rules, subjects=outline.subjects, by=by
    )
    assessments = _list_names(plan, outline.reporting, from_roster=from_roster)
    plan = publish_plan(plan=plan, by=by)
    _set_deliveries(assessments, outline, by)
    meeting = create_meeting(plan=plan, **_details(outline), by=by)
    set_agenda(meeting=meeting, assessments=assessments, by=by)
    _list_people(meeting, outline, by)
    _invite_guests(meeting, outline, by)
    return make_ready(meeting=meeting, by=by)


@atomic_action
def revise_meeting(*, meeting: Meeting, outline: Outline, by: Membership, from_roster: bool = True) -> Meeting:
    """Change anything before the meeting begins. A vote that no longer fits is withdrawn, with its slips.

    Raises WrongState once the meeting has begun, and what the actions of the plan and the meeting raise.
    """
    Plan.objects.select_for_update(no_key=True).get(pk=meeting.plan_id)
    meeting, _same = SET_AGENDA.lock(by, meeting)
    if meeting.adds_to_id or added_to(meeting):
        raise VotesAdded
    before, day = outline_of(meeting), timezone.localdate(outline.starts_at)
    rules = {key: value for key, value in outline.rules.items() if value != before.rules.get(key)}
    if meeting.plan.rates_again and (FROZEN.intersection(rules) or outline.reporting != before.reporting):
        raise FixedByReview
    if vote_prepared(meeting) and not outline.has_vote_of(before):
        meeting = withdraw_vote(meeting=meeting, reason=CHANGED, by=by)
    if slips_printed(meeting) and (added := outline.voters_beyond(before)):
        for name, post in added:
            admit_voter(meeting=meeting, name=name, title=post, is_here=False, by=by)
        _tell_apart(meeting, by)
        Meeting.objects.filter(pk=meeting.pk).update(voters_expected=outline.voter_count)
        before = replace(before, voters=outline.voters, voter_count=outline.voter_count)
    _correct_names(meeting, outline.reporting, by, from_roster=from_roster)
    if not meeting.plan.is_single_meeting:
        return _revise_in_year(meeting, outline, before, by)
    plan = revise_meeting_plan(plan=meeting.plan, title=outline.title, day=day, rules=rules, by=by)
    meeting = change_meeting(meeting=meeting, **_details(outline), by=by)
    if outline.reporting != before.reporting:
        assessments = _list_names(plan, outline.reporting, from_roster=from_roster)
        set_agenda(meeting=meeting, assessments=assessments, by=by)
        for dropped in plan.assessments.exclude(pk__in=[about.pk for about in assessments]):
            meeting.attendees.filter(assessment=dropped).delete()
            remove_assessment(assessment=dropped, by=by)
    _set_deliveries([item.assessment for item in agenda_of(meeting)], outline, by)
    if outline.people != before.people:
        _list_people(meeting, outline, by)
    _invite_guests(meeting, outline, by)
    meeting.changes.filter(settled_at=None).update(settled_at=timezone.now())  # the whole pack is printed anew
    meeting.refresh_from_db()
    return meeting


@atomic_action
def hold_in_year(*, year: Plan, outline: Outline, by: Membership) -> Meeting:
    """The same for a meeting of a running year, whose rules it takes. Whoever is not on its list is added.

    Without voters in the outline, those of the roster vote. Raises NotInThisYear, NotAdded, NotReady.
    """
    year, _same = ADD_ASSESSMENT.lock(by, year)
    assessments = _in_year(year, outline.reporting, None, by)
    _set_deliveries(assessments, outline, by, keep_written=True)
    meeting = create_meeting(plan=year, **_details(outline), group=group_holding(year, assessments), by=by)
    set_agenda(meeting=meeting, assessments=assessments, by=by)
    _list_people(meeting, outline, by)
    if not (outline.voters or outline.voter_count):
        fill_attendees(meeting=meeting, by=by)
    _invite_guests(meeting, outline, by)
    # what is still open, such as namesakes, is settled on the meeting's full page
    is_short_of_voters = attendance_of(meeting).due < rules_of(year).smallest_group
    return make_ready(meeting=meeting, by=by) if is_short_of_voters or not missing_for(meeting) else meeting


def _in_year(year: Plan, names: Sequence[TypedName], meeting: Meeting | None, by: Membership) -> list[Assessment]:
    speakers = speakers_in(year, names, meeting)
    if errors := [speaker.error for speaker in speakers if speaker.error]:
        raise NotInThisYear(errors)
    reviewer = by if rules_of(year).reviewed_by == "person" else None
    return [
        speaker.assessment
        or add_assessment(plan=year, mandate=speaker.mandate, **speaker.typed._asdict(), reviewer=reviewer, by=by)
        for speaker in speakers
    ]


def _revise_in_year(meeting: Meeting, outline: Outline, before: Outline, by: Membership) -> Meeting:
    """Whoever leaves the agenda stays on the year's list. Voters keep their links to the roster if they can."""
    meeting = change_meeting(meeting=meeting, **_details(outline), by=by)
    if outline.reporting != before.reporting:
        assessments = _in_year(meeting.plan, outline.reporting, meeting, by)
        if meeting.group_id:
            meeting.group = group_holding(meeting.plan, assessments)
            meeting.save(update_fields=["group"])
        set_agenda(meeting=meeting, assessments=assessments, by=by)
    _set_deliveries([item.assessment for item in agenda_of(meeting)], outline, by)
    if outline.voters and outline.voters == before.voters:
        Meeting.objects.filter(pk=meeting.pk).update(voting_by=outline.voting_by)
    elif outline.people != before.people:
        _list_people(meeting, outline, by)
    _invite_guests(meeting, outline, by)
    meeting.changes.filter(settled_at=None).update(settled_at=timezone.now())
    meeting.refresh_from_db()
    return meeting


def is_still_to_come(meeting: Meeting) -> bool:
    """Nobody can have voted yet, here or on paper."""
    return meeting.state in BEFORE and meeting.starts_at > timezone.now() and not slips_printed(meeting)


@atomic_action
def move_to_year(*, meeting: Meeting, year: Plan, by: Membership) -> Meeting:
    """A meeting that was held keeps its rules. One that is still to come is set up anew under those of the year.

    Raises what `join_year` and `hold_in_year` raise.
    """
    plan, _same = JOIN_YEAR.lock(by, meeting.plan)
    meeting = Meeting.objects.get(pk=meeting.pk)
    if not is_still_to_come(meeting):
        join_year(plan=plan, year=year, by=by)
        return meeting
    outline = outline_of(meeting)
    call_off(meeting=meeting, reason=MOVED, by=by)
    return hold_in_year(year=year, outline=outline, by=by)


@atomic_action
def add_to_year(*, plan: Plan, by: Membership, meeting: Meeting | None = None, **who: Any) -> Assessment:
    """`add_assessment`, and the last place on the agenda of a meeting, even one under way. Raises NotSeated."""
    about = add_assessment(plan=plan, group=meeting.group if meeting else None, by=by, **who)
    if meeting and not seat_newcomer(meeting, about, by=by):
        raise NotSeated
    return about


@atomic_action
def prepare_phones(*, meeting: Meeting, by: Membership) -> Poll:
    """The vote whose slips can be printed; it is prepared if there is none. Raises NotReady, and as `call_vote`."""
    if meeting.state == MeetingState.PREPARING:
        meeting = make_ready(meeting=meeting, by=by)
    poll = poll_of(meeting) if vote_prepared(meeting) else None
    return poll or call_vote(meeting=meeting, by=by)


@atomic_action
def call_off(*, meeting: Meeting, reason: str, by: Membership) -> None:
    """Cancel the meeting, and the plan of a single one unless it only adds to another. Raises what both do."""
    cancel_meeting(meeting=meeting, reason=reason, by=by)
    if not meeting.adds_to_id:
        for added in added_to(meeting):
            if added.state in NOT_OVER:
                cancel_meeting(meeting=added, reason=reason, by=by)
        if meeting.plan.is_single_meeting:
            cancel_plan(plan=meeting.plan, reason=reason, by=by)


def _details(outline: Outline) -> dict[str, Any]:
    return {name: getattr(outline, name) for name in ("title", "place", "starts_at", *DETAIL_NAMES)}


def _correct_names(meeting: Meeting, names: Sequence[TypedName], by: Membership, *, from_roster: bool) -> None:
    """A corrected name keeps its row, with all that was entered about it. It may now be a deputy's of the roster."""
    plan = meeting.plan
    for name, about in corrected_names(meeting, names).items():
        lines = meeting.attendees.filter(assessment=about, name=about.name, votes=False)
        lines.update(name=name, pinyin=pinyin_of(name), initials=initials_of(name))
        (rename if plan.is_about_deputies else rename_thing)(about, name)
        if from_roster:
            tie_corrected_name(about, by)


def _set_deliveries(
    assessments: Sequence[Assessment], outline: Outline, by: Membership, *, keep_written: bool = False
) -> None:
    """Follow the marks on the outline's names. `keep_written`: its page did not show who reports in writing."""
    if outline.written is None:
        return
    for about, person in zip(assessments, outline.reporting, strict=True):
        delivery = Delivery.WRITTEN if person.name in outline.written else Delivery.ORAL
        if delivery != about.delivery and not (keep_written and delivery == Delivery.ORAL):
            set_delivery(assessment=about, delivery=delivery, reason=None, by=by)
            about.refresh_from_db(fields=["delivery", "delivery_reason"])


def _list_names(plan: Plan, names: Sequence[TypedName], *, from_roster: bool) -> list[Assessment]:
    """Their assessments in this order. Whoever is in the plan already keeps theirs."""
    if not plan.is_about_deputies:
        return list_subjects(plan, names)
    known = {about.subject.name: about for about in plan.assessments.select_related("mandate__deputy")}
    matching, assessments = Matching(plan), []
    for order, (name, post) in enumerate(names, start=1):
        mandate = matching.proposed(name) if from_roster else None
        if about := known.get(name):
            if about.subject.roster_entry is None and about.subject.post != post:
                rename(about, name, post=post)
        elif not mandate or reporting_elsewhere(plan, [mandate]):
            about = add_name(plan, name, post=post)
        elif mandate.deputy.distinct_name == name:
            about = Assessment.objects.create(plan=plan, mandate=mandate)
        else:  # the roster marks the name for a namesake who is out of office; the papers keep it as typed
            about = add_name(plan, name, post=post)
            is_listed = any(person.name == mandate.deputy.distinct_name for person in names)
            about.mandate = None if is_listed else mandate
        about.order = order
        assessments.append(about)
    Assessment.objects.bulk_update(assessments, ["order", "mandate"])
    if plan.state == PlanState.RUNNING:
        report_in_year(plan, assessments)
    return assessments


def _list_people(meeting: Meeting, outline: Outline, by: Membership) -> None:
    """Voters, then those who report, then any guests. A vote by phone needs a line for each voter, named or not."""
    meeting.voting_by, meeting.voters_expected = outline.voting_by, outline.voter_count
    meeting.save(update_fields=["voting_by", "voters_expected"])
    meeting.attendees.filter(Q(votes=True) | on_agenda()).delete()
    guests = list(meeting.attendees.all())
    numbered = 0 if outline.voting_by == VotingBy.PAPER else outline.voter_count
    voters = outline.voters or [TypedName(f"{number}{NUMBERED}") for number in range(1, numbered + 1)]
    lines = dict(
        zip((item.subject.name for item in agenda_of(meeting) if item.subject.attends), reporting(meeting), strict=True)
    )
    people = [replace(lines.pop(name, Invitee(name, post)), votes=True) for name, post in voters]
    added = invite_attendees(meeting=meeting, people=[*people, *lines.values()], by=by)
    for order, person in enumerate([*added, *guests], start=1):
        person.order = order
    Attendee.objects.bulk_update([*added, *guests], ["order"])
    _tell_apart(meeting, by)


def _invite_guests(meeting: Meeting, outline: Outline, by: Membership) -> None:
    """Add the guests whom the list does not have yet. Whoever reports is there already."""
    kept = {(guest.name, guest.title) for guest in outline.guests}
    for former in typed_guests(meeting) if outline.has_all_guests else ():
        if (former.name, former.title) not in kept:
            drop_attendee(attendee=former, by=by)
    listed = {*meeting.attendees.values_list("name", flat=True), *(person.name for person in outline.reporting)}
    if guests := [guest for guest in dict.fromkeys(outline.guests) if guest.name not in listed]:
        _tell_apart(meeting, by, invite_attendees(meeting=meeting, people=guests, by=by))


def _tell_apart(meeting: Meeting, by: Membership, guests: Sequence[Attendee] = ()) -> None:
    """On the one page, names that are written differently are different people. It does not list the guests."""
    for pair in unresolved_namesakes(meeting):
        if all(person.votes or person.reports or person in guests for person in pair):
            resolve_namesakes(attendee=pair[0], other=pair[1], same=False, by=by)
