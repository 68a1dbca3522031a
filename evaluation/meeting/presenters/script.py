"""What the host says at each step, with the figures of this moment: a sentence or two, to be read aloud.

The default sentence is used unless the office has its own, and whenever that names something that is not known yet.
"""

from collections.abc import Callable

from django.utils.translation import gettext as _

from evaluation.core.wording import join_words
from evaluation.meeting import steps
from evaluation.meeting.departures import misprint_of
from evaluation.meeting.models import AgendaItem, Meeting
from evaluation.meeting.presenters.people import own_line
from evaluation.meeting.proceedings import silent_at
from evaluation.meeting.queries import (
    agenda_of,
    attendance_of,
    cast_and_issued,
    enough_present,
    host_words,
    is_absent,
    is_short,
    poll_of,
    rated_on,
    rules_of,
)
from evaluation.meeting.spelling import officer_names
from evaluation.meeting.steps import Step
from evaluation.meeting.wording import WORDING, fill
from evaluation.plan.ballot_words import how_to_mark
from evaluation.roster.states import Role
from voting.states import Role as Office
from voting.states import State

Facts = dict[str, object]
# steps that a void round stops at
VOTING = frozenset({steps.SLIPS, steps.OPEN_VOTE, steps.CLOSE_VOTE, steps.COUNT, steps.CERTIFY})


def sentence(meeting: Meeting, step: Step) -> str:
    """The host's words for a step."""
    facts = _FACTS[step.kind](meeting, step) if step.kind in _FACTS else {}
    if step.kind == steps.QUORUM and not enough_present(meeting, attendance_of(meeting)):
        text = _(
            "Of the %(due)s people entitled to vote, %(present)s are present. We do not yet have a quorum. Thank you "
            "for waiting."
        )
        return text % facts
    if void := void_words(meeting, step):
        return void
    if special := _ballot_words(meeting, step) or _special_words(meeting, step):
        return special
    if step.kind == steps.REPORT and meeting.plan.rates_again:
        return _("We now hear the report on rectification: %(name)s.") % facts
    own = host_words(meeting.plan.congress_id).get(step.kind, "")
    words = (own and fill(own, facts)) or _default(meeting, step, facts) % facts
    if step.kind == steps.SCRUTINEERS and is_short(meeting):  # it has no step for the quorum
        opening = _("Of the %(due)s people entitled to vote, %(present)s are present. I declare the meeting open. ")
        return opening % _present(meeting, step) + words
    return words + own_line(meeting) + _extra_rows(meeting) if step.kind == steps.SLIPS else words


def _extra_rows(meeting: Meeting) -> str:
    """Said where the ballots in the hall carry a deputy who is no longer rated."""
    extra = misprint_of(meeting, poll_of(meeting)).extra
    return _(" The rows for %s give no result.") % join_words(extra) if extra else ""


def _ballot_words(meeting: Meeting, step: Step) -> str:
    """Where the usual sentence is true only of one grade a name, in one hall; else empty."""
    if step.kind == steps.SLIPS and not rules_of(meeting).ballot.is_plain:
        words = _("We now move to the secret vote. Sign and take one slip or ballot each. %s")
        return words % how_to_mark(rules_of(meeting)) + own_line(meeting) + _extra_rows(meeting)
    if step.kind == steps.PRIVATE and meeting.voter_group:
        return _("The vote is valid. These ballots will be counted with the others, and are not announced here.")
    return ""


def _special_words(meeting: Meeting, step: Step) -> str:
    """Where the usual sentence, the office's own too, would say what does not happen; else empty."""
    item = agenda_of(meeting).filter(order=step.order).first() if step.kind == steps.REPORT else None
    if item is not None and item.written:
        return _("Deputy %(name)s reports in writing.") % {"name": item.subject.name}
    if item is not None and is_short(meeting) and not meeting.practice and is_absent(item):
        return _("%(name)s is not here yet.") % {"name": item.subject.name}
    if step.kind == steps.PRIVATE and is_short(meeting):  # it has no plan to refer to
        return _("The vote is valid. The results will not be announced here. Each person will be told afterwards.")
    if step.kind == steps.CLOSE and not meeting.practice:
        poll = poll_of(meeting)
        if poll is None or poll.state == State.VOID:
            return _("There is no result of a vote today. The meeting is closed.")
        if meeting.adds_to_id or rated_on(meeting).count() != meeting.deputies.count() or silent_at(meeting):
            return _("That concludes the agenda. The meeting is closed.")
    return ""


def void_words(meeting: Meeting, step: Step) -> str:
    """What host and wall say where a void round stopped the vote; else empty."""
    poll = poll_of(meeting) if step.kind in VOTING else None
    if poll is None or poll.state != State.VOID:
        return ""
    return _("This round is void and its ballots will not be read. We will now vote again.")


def _default(meeting: Meeting, step: Step, facts: Facts) -> str:
    """The default sentence in this situation."""
    if words := _with_paper(meeting, step):
        return words
    if step.kind == steps.SCRUTINEERS and not facts["names"]:
        return _(
            "We will now approve the scrutineers and tellers. Deputies reporting today and their close relatives are "
            "not eligible."
        )
    if step.kind == steps.SCRUTINEERS and not facts["tellers"]:
        return _("%(names)s are proposed as scrutineers. All those in favour, raise your hands. – Carried.")
    if step.kind == steps.REPORT and not facts["minutes"]:
        return _("I invite Deputy %(name)s to give their duty report.")
    if step.kind == steps.PRIVATE and _leaders_give_results(meeting):
        return _(
            "The vote is valid. Under the plan, the results will not be announced here. The group leader will tell "
            "each deputy after the meeting."
        )
    return str(WORDING[step.kind].host)


def _with_paper(meeting: Meeting, step: Step) -> str:
    """Where paper ballots were printed; without slips nobody is told to scan one. Else empty."""
    words = {
        steps.SLIPS: _(
            "We now move to the vote. Sign and take one ballot each. Choose one grade for each deputy. Do not write "
            "your name on it."
        ),
        steps.OPEN_VOTE: _(
            "The box is empty and the secret vote is now open. Fill in your ballot and put it in the box."
        ),
        steps.CLOSE_VOTE: _("Has everyone voted? – Voting has now ended."),
    }
    poll = poll_of(meeting) if step.kind in words and not meeting.practice else None
    if poll is None or not poll.printed_paper:
        return ""
    if not poll.batches.filter(trial=False, voided=False).exists():
        return words[step.kind]
    either = _(
        "We now move to the vote. Sign and take either a slip, at random, to vote by phone, or a paper ballot. "
        "Do not write your name on it."
    )
    return either if step.kind == steps.SLIPS else ""


def _leaders_give_results(meeting: Meeting) -> bool:
    """Whether leaders tell everybody who reports here; the office does where a leader is evaluated as well."""
    return not agenda_of(meeting).exclude(assessment__reviewer__role=Role.GROUP_LEADER).exists()


def _present(meeting: Meeting, _step: Step) -> Facts:
    figures = attendance_of(meeting)
    return {"due": figures.due, "present": figures.present, "title": meeting.title}


def _officers(meeting: Meeting, _step: Step) -> Facts:
    officers = officer_names(meeting)
    tellers = any(role == Office.TELLER for role, _name in officers)
    return {"names": _(", ").join(name for _role, name in officers), "tellers": tellers}


def _speaker(meeting: Meeting, step: Step) -> Facts:
    agenda_item: AgendaItem | None = agenda_of(meeting).filter(order=step.order).first()
    name = agenda_item.subject.name if agenda_item else ""
    return {"name": name, "minutes": rules_of(meeting).minutes_limit or ""}


def _cast(meeting: Meeting, _step: Step) -> Facts:
    cast, _issued = cast_and_issued(poll_of(meeting))
    return {"cast": cast}


_FACTS: dict[str, Callable[[Meeting, Step], Facts]] = {
    steps.SIGN_IN: lambda meeting, _step: {"title": meeting.title},
    steps.QUORUM: _present,
    steps.SCRUTINEERS: _officers,
    steps.REPORT: _speaker,
    steps.QUESTIONS: _speaker,
    steps.CLOSE_VOTE: _cast,
    steps.CLOSE: lambda meeting, _step: {"count": meeting.deputies.count()},
}
