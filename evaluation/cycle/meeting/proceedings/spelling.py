"""Names that were corrected after they were used at a meeting: one spelling for later papers, and a note (更正)."""

import re
from collections.abc import Callable, Collection
from datetime import date
from typing import NamedTuple

from django.utils import timezone

from documents.names import unmarked
from documents.statements.count import day_words
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.cycle.meeting.models import Meeting, line_of
from evaluation.cycle.meeting.queries import agenda_of, poll_of
from evaluation.cycle.plan.models import Assessment
from voting.models import Question


class Correction(NamedTuple):
    """`on` is None for a name that was corrected before corrections were kept."""

    was: str
    now: str
    on: date | None


@once_per_page
def corrections_of(meeting: Meeting) -> list[Correction]:
    """Each old spelling with the present one. A correction that was taken back is none."""
    latest: dict[str, Correction] = {}
    for change in meeting.changes.filter(noted=True):
        day = timezone.localdate(change.at)
        earlier = [correction.was for correction in latest.values() if correction.now == change.before]
        taken_back = change.after in earlier
        latest |= {was: Correction(was, change.after, day) for was in earlier}
        if not taken_back:
            latest[change.before] = Correction(change.before, change.after, day)
    questions = Question.objects.filter(poll__code=meeting.poll_code)
    printed = dict(questions.values_list("ref", "title")) if meeting.poll_code else {}
    for item in agenda_of(meeting) if printed else ():
        was = unmarked(printed.get(item.assessment.code, ""))
        if was and was != unmarked(item.subject.plain_name):
            latest.setdefault(was, Correction(was, item.subject.plain_name, None))
    return [correction for correction in latest.values() if correction.was != correction.now]


def correction_note(meeting: Meeting, names: Collection[str] | None = None) -> str:
    """The note for a paper of the meeting; "" if there is nothing to note.

    names   the people whom the paper names, as they are spelt now; None: everybody
    """
    named = None if names is None else {unmarked(name) for name in names}
    corrections = corrections_of(meeting)
    noted = [each for each in corrections if named is None or unmarked(each.now) in named]
    return _note(noted, things_at(meeting)) if noted else ""


def deputy_note(*assessments: Assessment) -> str:
    """The note for a paper about these deputies; "" if there is nothing to note."""
    names = {unmarked(assessment.subject.plain_name) for assessment in assessments}
    meetings = Meeting.objects.filter(deputies__assessment__in=assessments).exclude(poll_code="", changes=None)
    corrections = (each for meeting in meetings.distinct() for each in corrections_of(meeting))
    things = [about.subject.name for about in assessments if not about.subject.is_person]
    return _note(dict.fromkeys(each for each in corrections if unmarked(each.now) in names), things)


def respelling(meeting: Meeting) -> Callable[[str], str]:
    """A function that puts the present spellings into a text typed earlier. Other people's names are left alone."""
    spellings = {correction.was: correction.now for correction in corrections_of(meeting)}
    if not spellings:
        return str
    others = [*spellings.values(), *(person.plain_name for person in meeting.attendees.all())]
    spellings |= {name: name for name in others}
    names = re.compile("|".join(map(re.escape, sorted(spellings, key=len, reverse=True))))
    return lambda text: names.sub(lambda match: spellings[match[0]], text)


def officer_names(meeting: Meeting) -> list[tuple[str, str]]:
    """Role and present name of each officer of the vote. The vote itself keeps the names that signed."""
    poll = poll_of(meeting)
    officers = list(poll.officers.all()) if poll else []
    listed = {person.ref: person.name for person in meeting.attendees.all()} if officers else {}
    respell = respelling(meeting) if any(officer.ref not in listed for officer in officers) else str
    return [(officer.role, listed.get(officer.ref) or respell(officer.name)) for officer in officers]


def names_at(meeting: Meeting) -> list[str]:
    """Everybody whom the meeting's papers name: deputies, officers, the chair, the minute-taker, then the list."""
    listed = list(meeting.attendees.all())
    deputies = [(line_of(item.assessment, listed) or item.subject).name for item in agenda_of(meeting)]
    officers = [name for _role, name in officer_names(meeting)]
    people = [person.name for person in listed]
    return list(dict.fromkeys(filter(None, [*deputies, *officers, meeting.host_name, meeting.minute_taker, *people])))


def things_at(meeting: Meeting) -> list[str]:
    """Those of `names_at` that are of units or matters."""
    return [item.subject.name for item in agenda_of(meeting) if not item.subject.is_person]


def _note(corrections: Collection[Correction], things: Collection[str]) -> str:
    what = "名称" if any(each.now in things for each in corrections) else "姓名"
    clauses = [f"{now}，原误作“{was}”" + (f"，{day_words(on)}更正" if on else "") for was, now, on in corrections]
    return f"{what}更正：{'；'.join(clauses)}。更正前已签字的材料不作改动。" if clauses else ""
