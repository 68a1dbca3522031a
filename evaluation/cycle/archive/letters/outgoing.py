"""Papers that go out as letters: those of a yearly plan, and those of the office, which belong to no plan."""

from datetime import date
from functools import partial

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from documents.facts import KINDS, Paper
from evaluation.base.core.hooks import OFFICE_PAPERS
from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.bundles.index import archive_index
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.errors import NotALetter
from evaluation.cycle.archive.filing.finals import current_final, file_of
from evaluation.cycle.archive.filing.register import handed_out
from evaluation.cycle.archive.filing.use import holder_of
from evaluation.cycle.archive.letters.issuing import dispatch_sheet, final_copy, letter_of
from evaluation.cycle.archive.models import KeptCopy, Letter
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry, ready_made
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.papers.suggestions import hand_over_notice, suggestion_reminder

SUGGESTIONS = "suggestions"  # stands in addresses where others have the code of their plan
OFFICE = "office"  # likewise, for the other papers that belong to no plan
WITHOUT_PLAN = frozenset({SUGGESTIONS, OFFICE})
INDEX, SHEET = "index", "sheet-"  # the keys of the archive's index, and of a letter's 发文稿纸 before the letter's own


def find_paper(congress: Congress, plan: Plan | None, key: str) -> Entry | None:
    """Any paper that can be downloaded now, and so be given a final version."""
    if key.startswith(SHEET):
        return _sheet_of(congress, plan, key.removeprefix(SHEET))
    if plan and key == INDEX:
        return Entry(key, "archive_index", "", partial(archive_index, plan))
    return find(plan, key) if plan else _of_office(congress, key) or _about_suggestions(congress, key)


def given_out_entry(congress: Congress, plan: Plan | None, key: str) -> Entry | None:
    """Return the entry of a paper that was given out. It is read from the stored rows, and asks nothing of today."""
    letter = letter_of(congress, plan, key)
    if letter and letter.paper:
        paper = letter.paper
        return Entry(key, paper.kind, "", _no_facts, assessment=paper.assessment, meeting_code=paper.meeting_code)
    copy = final_copy(plan or congress, key)
    if copy is None and plan and holder_of(plan) != plan and "-" in key:  # the review holds the papers of its meetings
        copy = final_copy(holder_of(plan), key)
        return stored_entry(copy) if copy and copy.meeting_code else None
    return stored_entry(copy) if copy else None


def stored_entry(copy: KeptCopy) -> Entry:
    """Return an entry that says whose paper this copy is. It has no facts."""
    return Entry(copy.key, copy.kind, "", _no_facts, assessment=copy.assessment, meeting_code=copy.meeting_code)


def _no_facts() -> Paper:
    raise NotALetter


def final_file(congress: Congress, key: str) -> tuple[str, bytes] | None:
    """The final version of a paper that belongs to no plan."""
    final = current_final(congress, None, key)
    return file_of(final) if final else None


def issued_file(congress: Congress, key: str) -> tuple[str, bytes] | None:
    """Such a paper as it was issued with its number."""
    letter = letter_of(congress, None, key)
    return handed_out(letter.paper) if letter and letter.paper else None


def _of_office(congress: Congress, key: str) -> Entry | None:
    kind, _dash, reference = key.partition("-")
    paper = OFFICE_PAPERS[kind](congress, reference) if kind in OFFICE_PAPERS else None
    return Entry(key, kind, paper.about or f"{paper.round.year}年", ready_made(paper)) if paper else None


def _sheet_of(congress: Congress, plan: Plan | None, key: str) -> Entry | None:
    entry = find_letter(congress, plan, key)
    if entry is None:
        return None
    letter = letter_of(congress, plan, key) or Letter()
    return Entry(
        f"{SHEET}{key}",
        "dispatch_sheet",
        f"{entry.title}{entry.about}",
        lambda: dispatch_sheet(congress, entry.facts(), letter),
    )


def find_letter(congress: Congress, plan: Plan | None, key: str) -> Entry | None:
    entry = find(plan, key) if plan else _of_office(congress, key) or _about_suggestions(congress, key)
    return entry if entry and KINDS[entry.kind].letter else None


def _about_suggestions(congress: Congress, key: str) -> Entry | None:
    """`reminder-CODE-20260630`: of what is due that day; `hand_over-20260330`: of what was handed over that day."""
    what, _dash, of = key.partition("-")
    code, _dash, due = of.partition("-")
    if what == "reminder" and due.isdecimal():
        found = Suggestion.objects.select_related("congress").filter(congress=congress, code=code).first()
        return Entry(key, "suggestion_reminder", found.title, partial(_reminder, found)) if found else None
    try:
        day = date.fromisoformat(of) if what == "hand_over" else None
    except ValueError:
        day = None
    if day is None:
        return None
    about = _("assigned on %(day)s") % {"day": date_format(day)}
    return Entry(key, "hand_over_notice", about, partial(hand_over_notice, congress, day))


def _reminder(suggestion: Suggestion) -> Paper:
    """Raises NotALetter once nothing is due any more."""
    if (facts := suggestion_reminder(suggestion)) is None:
        raise NotALetter
    return facts
