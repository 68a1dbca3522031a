"""Which of the names typed on the change page are new spellings of names on the agenda."""

import re
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher

from django.utils.translation import gettext

from evaluation.base.roster.pinyin import pinyin_of
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import agenda_of
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.subjects import subject_name

_LEAST_LIKENESS = 0.5  # one character of two


def corrected_names(meeting: Meeting | None, typed: Sequence[TypedName]) -> dict[str, Assessment]:
    """Map each new name to the row whose name it resembles and replaces. The roster's names are corrected there."""
    if meeting is None:
        return {}
    names = [person.name for person in typed]
    listed = set(meeting.plan.assessments.values_list(subject_name(), flat=True))
    agenda = [item.assessment for item in agenda_of(meeting)]
    gone = [about for about in agenda if about.subject.roster_entry is None and about.name not in names]
    pairs = [(name, about) for name in names if name not in listed for about in gone]
    corrected: dict[str, Assessment] = {}
    for name, about in sorted(pairs, key=lambda pair: -_likeness(pair[0], pair[1].name)):
        is_free = name not in corrected and about not in corrected.values()
        if is_free and _likeness(name, about.name) >= _LEAST_LIKENESS:
            corrected[name] = about
    return corrected


def correction_doubts(meeting: Meeting | None, typed: Sequence[TypedName]) -> Iterator[str]:
    """Ask about each correction that sounds different: it may be another person."""
    words = gettext("“%(was)s” is corrected to “%(now)s”. (For a replacement, add it, save, then delete the old line.)")
    for name, about in corrected_names(meeting, typed).items():
        if _likeness(name, about.name) < 1:
            yield words % {"was": about.name, "now": name}


def _likeness(name: str, other: str) -> float:
    is_all_han = re.fullmatch(r"[一-鿿（）]+", name + other)  # pinyin leaves out digits and letters
    return 1 if is_all_han and pinyin_of(name) == pinyin_of(other) else SequenceMatcher(None, name, other).ratio()
