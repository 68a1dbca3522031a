"""What several papers of a meeting say."""

from collections import Counter
from dataclasses import replace

from django.utils import timezone

from documents.facts import (
    DeputyRow,
)
from evaluation.cycle.meeting.models import Meeting, on_agenda, stayed_away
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


def _has_sheet_alone(meeting: Meeting) -> bool:
    """Counted by hand, and nobody was checked in here: the list says who came, but for those marked as away."""
    return tally_of(meeting) is not None and not meeting.attendees.filter(presence=Presence.PRESENT).exists()


def guests_words(meeting: Meeting, *, present: bool = False, named: bool = False) -> str:
    """Who attends without a vote, by post: 乡镇人大主席15人. Many different posts are summed up.

    `present`: only those who have come. `named`: those with posts are named, unless they are many.
    """
    guests = meeting.attendees.filter(votes=False, staff=False).exclude(on_agenda()).exclude(stayed_away())
    if present and _has_sheet_alone(meeting):
        guests = guests.exclude(presence__in=(Presence.LEAVE, Presence.ABSENT))
    elif present:
        guests = guests.filter(presence=Presence.PRESENT)
    rows = list(guests.values_list("title", "voter", "name"))
    posts = Counter("选民代表" if voter else post for post, voter, _name in rows)
    by_name = [(post, name) for post, voter, name in rows if named and post and not voter and posts[post] <= MOST_POSTS]
    by_name = by_name if len(by_name) <= _MOST_NAMED else []
    posts -= Counter(post for post, _name in by_name)
    counted = [f"{post}{count}人" for post, count in posts.items()]
    if "" in posts or len(posts) > MOST_POSTS:
        counted = [f"有关人员{posts.total()}人"]
    return "、".join([*(f"{post}{name}" for post, name in by_name), *counted])
