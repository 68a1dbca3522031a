"""An uploaded Word file against the draft of its paper. The outcome is stored with the final version, as JSON."""

from dataclasses import asdict
from typing import Any

from documents.facts import KINDS, OfRound
from documents.finals import Checks, Segment, Upload, changed_lines, check, lines_of_draft
from documents.finals.changes import plain
from documents.finals.checks import is_checked_whole
from evaluation.base.roster.models import Congress, Deputy
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.comparing.editions import edition
from evaluation.cycle.archive.errors import NotALetter
from evaluation.cycle.archive.filing.finals import current_finals, lines_of_facts
from evaluation.cycle.archive.letters.issuing import draft_of
from evaluation.cycle.archive.models import FinalVersion, Letter
from evaluation.cycle.meeting.models import Attendee
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.schemes.of_record import own_scheme
from evaluation.cycle.plan.subjects import subject_value

# the papers that repeat figures or grades of a certified count
CERTIFIED = frozenset(
    {
        "zero_report",
        "tally_sheet",
        "result_sheet",
        "result_bulletin",
        "feedback_letter",
        "objection_answer",
        "meeting_record",
        "meeting_summary",
        "presidium_report",
    }
)
TITLES = frozenset({kind.name for kind in KINDS.values()} | {"通知", "通报", "报告", "记录", "纪要"})


def compare(congress: Congress, plan: Plan | None, entry: Entry, upload: Upload) -> dict[str, Any] | None:
    """None for a scan or PDF: nothing is compared."""
    if upload.lines is None:
        return None
    facts = entry.facts()
    scheme = own_scheme(plan) if plan and entry.kind == "implementation_plan" else None
    draft = (
        [*filter(str.strip, scheme.text.splitlines())] if scheme else lines_of_draft(draft_of(congress, plan, entry)[1])
    )
    checks = check(
        draft,
        upload.lines,
        names=_people(congress, plan),
        grades=facts.round.grades if isinstance(facts, OfRound) else (),
        certified=entry.kind in CERTIFIED,
        titles=TITLES,
    )
    changes, count = changed_lines(draft, upload.lines)
    return {
        "checks": asdict(checks),
        "changes": changes,
        "changed": count,
        "tracked": upload.has_tracked_changes,
        "unread": [*upload.unread, *(() if is_checked_whole(draft, upload.lines) else ("rest",))],
        "head": plain("".join(upload.lines[:10]))[:500],  # where a letter's number stands
    }


def checks_of(final: FinalVersion) -> Checks:
    return Checks(**final.comparison["checks"]) if final.comparison else Checks()


def is_doubtful(final: FinalVersion, entry: Entry) -> bool:
    """Whether it has a warning, or the facts have changed since it was uploaded."""
    return bool(checks_of(final)) or bool(_changes_since(final, entry))


def doubtful_finals(plan: Plan) -> list[FinalVersion]:
    finals = ((final, find(plan, key)) for key, final in current_finals(plan).items())
    return [final for final, entry in finals if entry and is_doubtful(final, entry)]


def warnings_of(final: FinalVersion, entry: Entry, letter: Letter | None) -> dict[str, object]:
    """The context of `archive/final_warnings.html`."""
    since = _changes_since(final, entry)
    return {"checks": checks_of(final), "lacks_number": _lacks_number(final, letter), "since": since}


def _changes_since(final: FinalVersion, entry: Entry) -> list[list[Segment]]:
    """None are known where another release worded its draft, as in a year that was finished before an upgrade."""
    try:
        return changed_lines(final.draft_lines, lines_of_facts(entry))[0] if final.edition == edition() else []
    except NotALetter:  # a reminder of something that is no longer due
        return []


def _lacks_number(final: FinalVersion, letter: Letter | None) -> bool:
    """Whether a Word file was issued under a number that does not stand in it."""
    if not (letter and letter.number and final.comparison):
        return False
    head = final.comparison["head"].translate(str.maketrans("[(【])】", "〔〔〔〕〕〕"))
    return plain(letter.number.printed) not in head


def _people(congress: Congress, plan: Plan | None) -> set[str]:
    deputies = Deputy.objects.filter(congress=congress).values_list("name", flat=True)
    attendees = Attendee.objects.filter(meeting__plan=plan).values_list("name", flat=True) if plan else ()
    subjects = plan.assessments.values_list(subject_value("name"), flat=True) if plan else ()
    return {*deputies, *attendees, *filter(None, subjects)}
