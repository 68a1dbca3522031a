"""What several papers of a meeting say."""

import re
from collections import Counter
from dataclasses import replace

from django.utils import timezone

from documents.facts import (
    DeputyRow,
)
from documents.statements.parts import short_body
from evaluation.base.roster.office import organiser_of
from evaluation.base.table_reader.cells import HAN
from evaluation.cycle.meeting.attendees.guests import guests_of
from evaluation.cycle.meeting.models import Attendee, Meeting
from evaluation.cycle.meeting.proceedings.spelling import correction_note, officer_names
from evaluation.cycle.meeting.queries import (
    agenda_of,
    rated_on,
    rules_of,
)
from evaluation.cycle.meeting.recorded import hour_is_known, tally_of
from evaluation.cycle.meeting.states import Presence
from evaluation.cycle.plan.papers.facts import at_meeting, ballot_facts, deputy_row, round_of
from voting.models import Poll

NOON = 12
MOST_POSTS = 4  # kinds of guests that are named one by one
_MOST_NAMED = 12
_BLANK_IN_CHINESE = re.compile(rf"(?<=[{HAN}])\s+(?=[{HAN}])")


def clock_words(meeting: Meeting) -> str:
    """上午9:00; "" where only the day is known."""
    if not hour_is_known(meeting):
        return ""
    local = timezone.localtime(meeting.starts_at)
    half, hour = ("上午", local.hour) if local.hour < NOON else ("下午", local.hour - NOON or NOON)
    return f"{half}{hour}:{local.minute:02d}"


def where(meeting: Meeting, *, calling: bool = False) -> dict[str, object]:
    """The fields that every paper of a meeting begins with. `calling`: it calls people to the meeting."""
    on = timezone.localtime(meeting.starts_at).date()
    shared = round_of(meeting.plan, [item.assessment for item in agenda_of(meeting)], meeting.voter_group)
    if meeting.adds_to_id:
        rules, is_group = rules_of(meeting), bool(meeting.voter_group)
        shared = replace(shared, **ballot_facts(rules), announced=rules.announce == "on_the_spot", is_part=is_group)
    return {
        "round": shared if calling else at_meeting(shared, meeting.plan, meeting.title, meeting.group),
        "made_on": on,
        "title": meeting.title,
        "on": on,
        "place": meeting.place,
    }


def reporting(meeting: Meeting) -> tuple[DeputyRow, ...]:
    return tuple(deputy_row(item.assessment) for item in agenda_of(meeting))


def in_writing(meeting: Meeting) -> tuple[DeputyRow, ...]:
    return tuple(deputy_row(item.assessment) for item in agenda_of(meeting) if item.written)


def on_ballot(meeting: Meeting) -> tuple[DeputyRow, ...]:
    return tuple(deputy_row(item.assessment) for item in rated_on(meeting))


def deputies_note(meeting: Meeting) -> str:
    """The note on corrected names for a paper that names the deputies, the chair and the officers."""
    deputies = [item.subject.plain_name for item in agenda_of(meeting)]
    return correction_note(meeting, [*deputies, meeting.host_name, *(name for _role, name in officer_names(meeting))])


def offers_phones(poll: Poll | None) -> bool:
    """Unless only paper ballots were printed: the papers do not speak of a square code that nobody has."""
    if poll is None or not poll.printed_paper:
        return True
    return poll.batches.filter(trial=False, voided=False, count__gt=0).exists()


def trial_ballots(poll: Poll | None) -> int:
    """How many ballots were cast on trial and wiped before the vote: what the host says and the certificate agree."""
    trial = poll.events.filter(action="end_trial").last() if poll else None
    return int(trial.facts.get("trial_cast", 0)) if trial else 0


def has_sheet_alone(meeting: Meeting) -> bool:
    """Counted by hand, and nobody was checked in here: the list says who came, but for those marked as away."""
    return tally_of(meeting) is not None and not meeting.attendees.filter(presence=Presence.PRESENT).exists()


def _guests(meeting: Meeting, *, present: bool) -> list[Attendee]:
    guests = guests_of(meeting)
    if present and has_sheet_alone(meeting):
        return list(guests.exclude(presence__in=(Presence.LEAVE, Presence.ABSENT)))
    return list(guests.filter(presence=Presence.PRESENT) if present else guests)


def guests_words(meeting: Meeting, *, present: bool = False) -> str:
    """Say who attends without a vote: a few by post and name, many by post (乡镇人大主席15人), and then whole bodies.

    `present`: only those who have come.
    """
    guests = _guests(meeting, present=present)
    people = [guest for guest in guests if not guest.is_body]
    posts = Counter("选民代表" if guest.voter_id else guest.title for guest in people)
    named = [guest for guest in people if guest.title and not guest.voter_id and posts[guest.title] <= MOST_POSTS]
    named = named if len(named) <= _MOST_NAMED else []
    posts -= Counter(guest.title for guest in named)
    counted = [f"{post}{count}人" for post, count in posts.items()]
    if "" in posts or len(posts) > MOST_POSTS:
        counted = [f"有关人员{posts.total()}人"]
    bodies = (guest.name for guest in guests if guest.is_body)
    return "、".join([*(guest.title + guest.name for guest in named), *bodies, *counted])


def invited_who_came(meeting: Meeting) -> tuple[str, ...]:
    """Return the few guests who came on invitation and have a name and a post, and the bodies of guests who did."""
    guests = [guest for guest in _guests(meeting, present=True) if not (guest.member_id or guest.voter_id)]
    posts = Counter(guest.title for guest in guests)
    named = [guest for guest in guests if guest.is_body or (guest.title and posts[guest.title] <= MOST_POSTS)]
    return tuple(guest.title + guest.name for guest in named) if len(named) <= _MOST_NAMED else ()


def with_post(meeting: Meeting, typed: str) -> str:
    """Return a typed chair or leader as a paper names them: without blanks, and with the post of a leading member."""
    name = _BLANK_IN_CHINESE.sub("", typed)
    heads = meeting.attendees.filter(name=name, member__isnull=False, title__regex="(^|常委会)副?主任$")
    title = heads.values_list("title", flat=True).first() if name else None
    if title is None:
        return name
    return (title if "常委会" in title else short_body(organiser_of(meeting.plan.congress)) + title) + name
