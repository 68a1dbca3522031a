"""What is to be prepared until the hall opens, one thing after another: each with its state, one of them open."""

from dataclasses import dataclass, field

from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_clauses
from evaluation.cycle.meeting.actions.prepare import missing_for
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.meeting import unaccepted_words
from evaluation.cycle.meeting.presenters.people import people_words
from evaluation.cycle.meeting.queries import agenda_size, attendance_of, poll_of
from evaluation.cycle.meeting.run_sheet.checks import minimum_words
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.on_paper import has_reports_on_paper
from voting.models import Poll
from voting.states import State

PEOPLE, REPORTS, PAPERS, SLIPS, HALL, PRACTICE = "people", "reports", "papers", "slips", "hall", "practice"


@dataclass(frozen=True, slots=True)
class Item:
    """One thing to prepare. `missing` is what keeps it from being done, in sentences."""

    key: str
    label: str
    words: str
    done: bool = False
    missing: list[str] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class Checklist:
    items: list[Item]
    poll: Poll | None

    @property
    def open(self) -> str:
        """The key of what comes next; "" when the hall can open. Practice is never in the way."""
        return next((item.key for item in self.items if not item.done and item.key != PRACTICE), "")

    @property
    def left(self) -> int:
        return sum(not item.done for item in self.items if item.key != PRACTICE)


def checklist_of(meeting: Meeting) -> Checklist:
    agenda, poll = agenda_size(meeting), poll_of(meeting)
    declared = meeting.state != MeetingState.PREPARING
    unready, late = [] if declared else missing_for(meeting), unaccepted_words(meeting)
    printed = poll is not None and poll.state not in {State.PREPARED, State.VOID}
    slips = _("Slips for voting by phone, and paper ballots if needed")
    reports = _("%(accepted)s of %(agenda)s accepted") % {"accepted": agenda - len(late), "agenda": agenda}
    reports = _("Stage done on paper") if has_reports_on_paper(meeting.plan) else reports
    people = join_clauses(filter(None, [people_words(attendance_of(meeting)), minimum_words(meeting)]))
    return Checklist(
        [
            Item(PEOPLE, _("Agenda and attendees"), people, not unready, unready),
            # whoever declares the meeting ready lets those report whose papers are late
            Item(REPORTS, _("Duty reports"), reports, declared or bool(agenda and not late), late),
            Item(
                PAPERS,
                _("Meeting materials"),
                _("Notice, agenda, chair's script, check-in sheet, name cards"),
                declared,
            ),
            # slips carry the address of the hall
            Item(HALL, _("Hall"), _("Hall screen, phone network, check-in desk"), bool(meeting.hall_address)),
            Item(SLIPS, _("Slips and ballots"), poll.get_state_display() if poll else slips, printed),
            Item(PRACTICE, _("Practice"), _("About 10 minutes with trial ballots; the real meeting is not affected")),
        ],
        poll,
    )


def headline(meeting: Meeting, left: int) -> str:
    """How long there is, and how much is left to do: 明天开会 还差三步."""
    days = (timezone.localdate(meeting.starts_at) - timezone.localdate()).days
    later = _("%(days)s days until the meeting") if days > 0 else _("The meeting date has passed")
    when = {0: _("The meeting is today"), 1: _("The meeting is tomorrow")}.get(days, later) % {"days": days}
    todo = _("steps left: %(left)s") % {"left": left} if left else _("everything is ready")
    return f"{when} {todo}"
