"""Actions that prepare a meeting's poll and enrol its officers. The officers then run the poll in `voting`."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any

from django.utils import timezone
from django.utils.translation import gettext as _

from documents.names import bare_key
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.attendees.constituencies import other_constituency
from evaluation.cycle.meeting.errors import NobodyRated, ScrutineersUnfit, SlipsPrinted, VoteCalled, VoteNotCalled
from evaluation.cycle.meeting.models import Attendee, Meeting, line_of
from evaluation.cycle.meeting.queries import agenda_of, namesakes_open, poll_of, rated_on, rules_of, slips_printed
from evaluation.cycle.meeting.states import Presence
from evaluation.cycle.meeting.transitions import AGREE_SCRUTINEERS, CALL_VOTE
from evaluation.cycle.plan.parameters import Rules
from voting.actions.enrol_officer import enrol_officer
from voting.actions.preparing import admitted_refs, new_round, prepare_poll, revise_poll, withdraw_admissions
from voting.actions.update_roll import update_roll
from voting.models import Poll
from voting.specs import EnrolledOfficer, QuestionSpec, RollSpec, VoteRules
from voting.states import Attendance, Role, State

VOTE_STEPS = (
    steps.SCRUTINEERS,
    steps.BOX,
    steps.SLIPS,
    steps.OPEN_VOTE,
    steps.CLOSE_VOTE,
    steps.COUNT,
    steps.CERTIFY,
    steps.ANNOUNCE,
    steps.PRIVATE,
)


@dataclass(frozen=True, slots=True)
class AgreedOfficer:
    """A scrutineer or teller whom the meeting approved.

    `no_relative` is the person's declaration that no close relative is being rated (by analogy with 选举法 art. 43).
    Without a `pin`, the person chooses one at the first action. `typed_name` names somebody who is not an attendee.
    """

    attendee: Attendee | None
    office: Role
    pin: str = field(default="", repr=False)
    no_relative: bool = False
    typed_name: str = ""

    @property
    def name(self) -> str:
        return self.attendee.name if self.attendee else self.typed_name


@action(CALL_VOTE)
def call_vote(*, meeting: Meeting, by: Membership) -> Logged[Poll]:
    """Create the meeting's poll from the deputies on the agenda, the attendees and the plan's rules.

    If the last poll is void, this starts a new round and reopens the voting steps of the run sheet. Raises VoteCalled
    if a valid poll exists, NamesakesOpen, OtherConstituency, NobodyRated, and the refusals in `voting.errors`.
    """
    if refusal := namesakes_open(meeting) or other_constituency(meeting):
        raise refusal
    if not rated_on(meeting).exists():
        raise NobodyRated
    former = poll_of(meeting)
    if former is None:
        poll = _prepare(meeting, by)
    elif former.state == State.VOID:
        poll = new_round(poll=former, by=organiser(by))
        _revise_poll(meeting, poll, by)  # the list may have changed since
        reopen_vote_steps(meeting, by)
    else:
        raise VoteCalled
    meeting.poll_code, meeting.wall_page = poll.code, 0
    meeting.save(update_fields=["poll_code", "wall_page"])
    return Logged(poll, {"poll": poll.code, "round": poll.round})


@action(AGREE_SCRUTINEERS)
def agree_scrutineers(
    *, meeting: Meeting, people: Sequence[AgreedOfficer], by: Membership
) -> Logged[list[EnrolledOfficer]]:
    """Enrol the scrutineers and tellers whom the meeting approved. Each has a personal PIN for this meeting.

    Raises VoteNotCalled, and ScrutineersUnfit for somebody who is being rated, is a close relative, or is absent.
    """
    poll = poll_of(meeting)
    if poll is None:
        raise VoteNotCalled
    for person in people:
        _refuse_unfit(meeting, person)
    enrolled = [
        enrol_officer(
            poll=poll,
            by=organiser(by),
            name=person.name,
            role=person.office,
            pin=person.pin,
            ref=person.attendee.ref if person.attendee else "",
            pin_later=True,
        )
        for person in people
    ]
    return Logged(enrolled, {"people": len(enrolled)})


def renew_vote(meeting: Meeting, *, by: Membership, voters_change: bool) -> None:
    """Update the poll after the meeting's list has changed, as long as no slips have been printed.

    After printing, a change to who votes raises SlipsPrinted, unless it only undoes `admit_voter`.
    """
    poll = poll_of(meeting)
    if poll is not None and poll.state == State.PREPARED:
        _revise_poll(meeting, poll, by)
    elif poll is not None and voters_change and slips_printed(meeting):
        listed = {person.ref for person in meeting.attendees.filter(votes=True)}
        differing = listed ^ set(poll.roll.filter(may_vote=True).values_list("ref", flat=True))
        if not differing or not differing <= admitted_refs(poll):
            raise SlipsPrinted
        withdraw_admissions(poll=poll, by=organiser(by), refs=differing)


def _prepare(meeting: Meeting, by: Membership) -> Poll:
    poll = prepare_poll(**_poll_facts(meeting), by=organiser(by))
    _mark_present(poll, meeting, by)
    return poll


def _revise_poll(meeting: Meeting, poll: Poll, by: Membership) -> None:
    revise_poll(poll=poll, **_poll_facts(meeting), by=organiser(by))
    _mark_present(poll, meeting, by)


def _poll_facts(meeting: Meeting) -> dict[str, Any]:
    """Return the arguments for `prepare_poll` and `revise_poll` that describe the meeting."""
    people, rules = list(meeting.attendees.all()), rules_of(meeting)
    rated = list(rated_on(meeting))
    voters = [person for person in people if person.votes and person.reports and rules.own_line != "filled"]
    recused = {item.pk: person.ref for item in rated if (person := line_of(item.assessment, voters))}
    return {
        "title": meeting.title,
        "questions": [
            QuestionSpec(
                number=number,
                title=agenda_item.subject.name,
                subtitle=agenda_item.subject.post_beside_name,
                ref=agenda_item.assessment.code,
                recused=int(agenda_item.pk in recused),
                recused_ref=recused.get(agenda_item.pk, ""),
            )
            for number, agenda_item in enumerate(rated, start=1)
        ],
        "roll": [
            RollSpec(name=person.name, ref=person.ref, kind=person.capacity, may_vote=person.votes) for person in people
        ],
        "rules": vote_rules(rules),
        "hall_address": meeting.hall_address,
    }


def vote_rules(rules: Rules) -> VoteRules:
    """Convert the plan's rules into the `VoteRules` that `voting` uses."""
    return VoteRules(
        grades=rules.marks,
        ballot=rules.ballot,
        blank_is=rules.blank_is,
        void_scope=rules.void_scope,
        k=rules.smallest_group,
        grading=rules.grading,
        remarks=rules.ballot_remarks,
        secrecy="trackers" if rules.receipts else "no_receipt",
        key_cards=rules.key_cards,
        recused_count=rules.own_line == "blank",
    )


def _mark_present(poll: Poll, meeting: Meeting, by: Membership) -> None:
    entries = dict(poll.roll.values_list("ref", "pk"))
    for person in meeting.attendees.filter(presence=Presence.PRESENT):
        update_roll(poll=poll, by=organiser(by), entry_id=entries[person.ref], attendance=Attendance.PRESENT)


def reopen_vote_steps(meeting: Meeting, by: Membership) -> None:
    done = meeting.steps_done.filter(step__in=VOTE_STEPS, undone_at=None)
    done.update(undone_at=timezone.now(), undone_by=by)


def _refuse_unfit(meeting: Meeting, person: AgreedOfficer) -> None:
    who, attendee = {"name": person.name}, person.attendee
    evaluated = (bare_key(item.assessment.subject.plain_name) for item in agenda_of(meeting))
    if attendee.reports if attendee else bare_key(person.name) in evaluated:
        raise ScrutineersUnfit(error=_("%(name)s is being evaluated.") % who)
    if attendee and attendee.presence != Presence.PRESENT:
        raise ScrutineersUnfit(error=_("%(name)s has not checked in.") % who)
    if not person.no_relative:
        raise ScrutineersUnfit(
            error=_("%(name)s has not declared that they are not a close relative of a deputy being evaluated.") % who
        )
