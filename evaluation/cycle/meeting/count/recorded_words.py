"""What papers say about a recorded tally and the way of counting. Papers are Chinese, whoever asks for them."""

from datetime import date

from django.utils import timezone

from documents.facts.words import words_of
from documents.statements import count
from documents.statements.result import TO_BE_ANNOUNCED, counted_together, recipient, was_told_on
from documents.vocabulary import DEPUTY
from evaluation.cycle.meeting.count.boxes import box_of_poll, box_of_tally, joint_boxes
from evaluation.cycle.meeting.count.corrections import Codes, corrections_behind
from evaluation.cycle.meeting.models import RecordedTally
from evaluation.cycle.meeting.recorded import signers_of
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.parameters import Rules
from voting.models import Poll
from voting.queries.results import certified_tally
from voting.states import SIGNED


def way_words(
    poll: Poll | None, vocabulary: str = DEPUTY, joint: count.Count | None = None, *, on_sheet: bool = False
) -> str:
    """As a sentence; "" until the count is signed. `joint`: the boxes that are counted with it."""
    if poll is None or poll.state not in SIGNED:
        return ""
    return count.how_counted(words_of(vocabulary), joint or box_of_poll(certified_tally(poll)), on_sheet=on_sheet)


def last_day_told(tally: RecordedTally) -> date:
    """The date of a paper that tells of this entry: the meeting's, or that of a later feedback or correction."""
    corrected_on = [timezone.localdate(correction.recorded_at) for correction in corrections_of(tally)]
    return max(filter(None, (timezone.localdate(tally.meeting.starts_at), tally.notified_on, *corrected_on)))


def corrections_of(tally: RecordedTally) -> list[RecordedTally]:
    """The corrections up to this entry, the earliest first."""
    entries = tally.meeting.tallies.filter(pk__lte=tally.pk) if tally.corrects_id else ()
    return [entry for entry in entries if entry.is_correction]


def recorded_words(
    tally: RecordedTally | None,
    corrections: list[RecordedTally] | None = None,
    *,
    alone: bool = False,
    on_sheet: bool = False,
) -> str:
    """How the figures came about; "" for a poll.

    `corrections`: those to name, if not all. `alone`: the paper gives the figures of this box only.
    `on_sheet`: it is a sheet of figures, which the signed one overrules.
    """
    if tally is None:
        return ""
    words, joint = words_of(vocabulary_of(tally.meeting.plan)), None if alone else joint_boxes(tally.meeting)
    way = count.how_counted(words, joint or box_of_tally(tally), on_sheet=on_sheet)
    return way + correction_words(tally, corrections)


def correction_words(tally: RecordedTally, corrections: list[RecordedTally] | None = None) -> str:
    """A void round before this tally, and its corrections. `corrections`: those to name, if not all."""
    named = corrections_of(tally) if corrections is None else corrections
    made = ((timezone.localdate(correction.recorded_at), correction.reason) for correction in named)
    words = words_of(vocabulary_of(tally.meeting.plan))
    return count.corrections(words, made, after_void_round=bool(tally.voided_poll))


def announcement_words(
    tally: RecordedTally | None, deputy: str = "代表", codes: Codes = None, *, on_sheet: bool = False
) -> str:
    """Whether and when the results were made known; "" for a poll. `deputy`: 您 in a letter to them.

    `on_sheet`: for the result sheet, which is signed before the chair reads it out.
    """
    if tally is None:
        return ""
    plan = tally.meeting.plan
    words, is_public = words_of(vocabulary_of(plan)), Rules.of(plan.parameters).announce == "on_the_spot"
    if tally.meeting.voter_group:
        return counted_together(words)
    to = "" if is_public else recipient(plan.subjects, words, in_letter=deputy == "您")
    corrected = bool(corrections_behind(tally.meeting, codes))
    is_open = is_public and tally.notified_on is None
    if on_sheet and not corrected and (is_open or tally.announced_at_meeting):
        return TO_BE_ANNOUNCED
    if is_open:
        return ""
    return was_told_on(words, tally.notified_on, at_meeting=tally.announced_at_meeting, to=to, corrected=corrected)


def signers_words(tally: RecordedTally) -> str:
    """计票人甲、乙，监票人丙."""
    names: dict[str, list[str]] = {}
    for office, name in signers_of(tally):
        names.setdefault(office, []).append(name)
    return "，".join(office + "、".join(people) for office, people in names.items())
