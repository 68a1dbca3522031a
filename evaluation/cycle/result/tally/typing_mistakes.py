"""Whether a change to a recorded tally is a slip of the typing, of which no paper speaks, or a correction."""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

from django.db.models import Q, QuerySet

from documents.speaking import in_chinese
from evaluation.base.core.recording import recordings_of
from evaluation.cycle.meeting.count.corrections import figures_in
from evaluation.cycle.meeting.count.standings import standing_of
from evaluation.cycle.meeting.models import Fault, RecordedTally
from evaluation.cycle.meeting.papers.script import standing_votes
from evaluation.cycle.meeting.recorded import graded
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from evaluation.cycle.result.hooks import DOWNLOADED, GIVEN_OUT
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import results_of
from evaluation.cycle.result.tally.signed_sheet import SignedSheet
from evaluation.cycle.result.transitions import ACKNOWLEDGE, OBJECT


def changed_subjects(before: SignedSheet, sheet: SignedSheet) -> set[str]:
    """Return the codes of the assessments about whose votes the two sheets differ."""
    old, new = _by_subject(before), _by_subject(sheet)
    return {code for code in old | new if old.get(code) != new.get(code)}


def _by_subject(sheet: SignedSheet) -> dict[str, object]:
    lines, heads = sheet.totals.scores or sheet.totals.rows, replace(sheet.totals, rows=(), scores=())
    size = len(lines) // len(sheet.deputies)
    return {
        deputy.assessment.code: (heads, lines[at * size : (at + 1) * size]) for at, deputy in enumerate(sheet.deputies)
    }


def fault_of(stated: str, former: RecordedTally, changed: Collection[str] | None = None) -> str:
    """What the office says was wrong with an entry, unless the records show that its figures were given out.

    `changed`: the codes of the assessments whose figures were wrong; None for all.
    """
    is_known = stated == Fault.TYPING and was_given_out(former, changed)
    return Fault.GIVEN_OUT if is_known else stated and Fault(stated)


def was_given_out(entry: RecordedTally, changed: Collection[str] | None = None) -> bool:
    """Return whether these figures were told, delivered, published, issued, reported or sealed after they were typed.

    The order of entry decides, and no stated day. A telling that the entry itself states came from the signed sheet.
    What the hall's screen showed only the office knows. For a withdrawn entry it was settled when it was withdrawn.
    """
    if entry.withdrawn_because:
        return entry.given_out
    results, since = _affected_results(entry, changed), _typed_at(entry, changed)
    if changed != set() and _reached_somebody(results, since):
        return True
    meeting = entry.meeting.adds_to or entry.meeting
    return any(is_given_out(meeting, results, since) for is_given_out in GIVEN_OUT.values())


def downloads_in_doubt(entry: RecordedTally, changed: Collection[str] | None = None) -> list[str]:
    """Return the titles of papers that were downloaded with these figures. Only the office knows where they went."""
    if fault_of(Fault.TYPING, entry, changed) != Fault.TYPING:
        return []
    results, since = _affected_results(entry, changed), _typed_at(entry, changed)
    meeting = entry.meeting.adds_to or entry.meeting
    return [title for downloaded in DOWNLOADED.values() for title in downloaded(meeting, results, since)]


def _affected_results(entry: RecordedTally, changed: Collection[str] | None) -> QuerySet[Result]:
    meeting = entry.meeting.adds_to or entry.meeting
    if changed and rules_at(meeting).is_plain_vote:  # on another ballot one row moves the places of all
        return results_of(meeting).filter(assessment__code__in=changed)
    return results_of(meeting)


def _reached_somebody(results: QuerySet[Result], since: datetime) -> bool:
    """Return whether a telling, a letter, a deputy's reply or a publication of one of these was entered since then."""
    told = Q(notified_entered_at__gt=since) | Q(notified_entered_at=None, notified_at__gt=since)
    delivered = Q(handovers__entered_at__gt=since)
    delivered |= Q(assessment__review_steps__step="letter", assessment__review_steps__entered_at__gt=since)
    replied = Q(acknowledged_at__gt=since) | Q(objections__raised_at__gt=since)
    published = Q(publication__entered_at__gt=since)
    replies_on_paper = recordings_of(results).filter(action__in=[ACKNOWLEDGE.name, OBJECT.name], entered_at__gt=since)
    return results.filter(told | delivered | replied | published).exists() or replies_on_paper.exists()


def _typed_at(entry: RecordedTally, changed: Collection[str] | None) -> datetime:
    """Return when the wrong figures were first typed. A wrong row may have stood through changes to other rows."""
    while (former := entry.corrects) and (former.given_out or not former.withdrawn_because):
        if not any(figures_in(former, code) == figures_in(entry, code) for code in changed or ()):
            break
        entry = former
    return entry.recorded_at


def figures_before(former: RecordedTally, codes: Collection[str] | None = None) -> str:
    """What a replaced entry said, in Chinese: its head counts, and the votes of these assessments or of all."""
    rules = rules_at(former.meeting)
    heads = f"应到{former.due}人，实到{former.present}人，"
    heads += f"发出{former.issued}张，收回{former.returned}张，无效{former.invalid}张"
    with in_chinese():
        votes = [
            f"{subject.title}：{standing_votes(standing_of(subject.outcome, rules).unplaced())}"
            for subject in graded(former).subjects
            if codes is None or subject.ref in codes
        ]
    return "；".join([heads, *votes])
