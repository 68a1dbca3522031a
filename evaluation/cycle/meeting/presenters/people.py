"""Who votes at a meeting, who does not, and why: the same words on every page and paper."""

from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from evaluation.cycle.meeting.attendees.invitees import missing_from
from evaluation.cycle.meeting.models import Attendee, Meeting
from evaluation.cycle.meeting.queries import attendance_of, rules_of
from evaluation.cycle.meeting.requirements.attendance import Attendance, Person, count_people
from evaluation.cycle.plan.wording import own_line_words


@dataclass(frozen=True, slots=True)
class Line:
    """One person, and why the person votes or does not."""

    person: Attendee
    why: str


def people_words(figures: Attendance) -> str:
    """Return who is due to vote and who is not: 应到31人，述职代表12人（其中1人同时参加测评），列席6人."""
    return pgettext("between clauses", ", ").join(
        filter(None, [_("%(due)s expected to vote") % {"due": figures.due}, others_words(figures)])
    )


def others_words(figures: Attendance) -> str:
    """Everybody on the list beside those who vote."""
    reporting = _("%(count)s reporting") % {"count": figures.reporting}
    if figures.reporting_due:
        reporting = _("%(reporting)s (%(count)s also voting)") % {
            "reporting": reporting,
            "count": figures.reporting_due,
        }
    parts = (
        (figures.reporting, reporting),
        (figures.guests, _("%(count)s attending without a vote") % {"count": figures.guests}),
        (figures.staff, _("%(count)s staff") % {"count": figures.staff}),
    )
    return pgettext("between clauses", ", ").join(words for count, words in parts if count)


def own_line(meeting: Meeting) -> str:
    """What deputies who vote as well do with the line about themselves; "" where nobody is both."""
    return own_line_words(rules_of(meeting)) if attendance_of(meeting).reporting_due else ""


def lines_of(meeting: Meeting) -> list[Line]:
    people = meeting.attendees.select_related("member", "voter", "meeting__plan")
    return [Line(person, _why(person)) for person in people]


def missing_words(meeting: Meeting) -> str:
    """Whom the plan names and the list lacks, in figures; "" when nobody."""
    missing = missing_from(meeting)
    people = [Person(one.votes, reports=bool(one.deputy or one.assessment), staff=one.staff) for one in missing]
    return people_words(count_people(people)) if people else ""


def _why(person: Attendee) -> str:
    listed = person.member or person.voter
    if listed is None:
        return _("reporting at this meeting") if person.reports and not person.votes else _("added manually")
    if listed.votes != person.votes:
        return _("changed for this meeting")
    if not listed.votes:
        return _("listed as a guest")
    return _("voter representative list") if person.member is None else _("committee member list")
