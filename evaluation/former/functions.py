"""Functions, classes and lists that nothing of today needs."""

from collections.abc import Collection, Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

from django.db.models import Model, QuerySet

from documents.statements import count
from evaluation.archive.hooks.stale_drafts import ask_for_comparison
from evaluation.archive.models import LetterNumber
from evaluation.meeting.models import Remark
from evaluation.meeting.queries import remarks_about
from evaluation.plan.models import Assessment, Plan
from evaluation.plan.papers.registry import Entry
from evaluation.rectification.models import Item
from evaluation.rectification.queries import DONE, items
from evaluation.result.models import Result
from evaluation.result.transitions import FEED_BACK
from evaluation.roster.importing.differences import Row
from evaluation.roster.importing.importer import ISSUED_SINCE
from evaluation.roster.models import Membership, TableImport
from evaluation.suggestion.intake.checking import ListedSuggestion
from evaluation.suggestion.intake.corrections import ALIKE, StoredSuggestion

# Lists said which event outdates which kinds of paper. Papers are now compared with the facts.
NO_KINDS: tuple[str, ...] = ()
NO_KINDS_BY_EVENT: dict[str, tuple[str, ...]] = {}
AS_THINGS_STAND: frozenset[str] = frozenset()


class Line(NamedTuple):
    """One paper on the list. `number`: that of the issued letter; `can_be_issued`: by this person."""

    paper: Entry
    number: LetterNumber | None
    can_be_issued: bool


def discard_stale_drafts(_by: Membership, event: str, targets: Sequence[Model]) -> None:
    """The released name of `ask_for_comparison`."""
    ask_for_comparison(_by, event, targets)


def system_way(*, by_phone: int, by_paper: int) -> str:
    """How a poll went, by its ballots."""
    return count.way(count.counting_of(by_phone=by_phone, by_paper=by_paper))


def remarks_at_meetings(assessment: Assessment) -> QuerySet[Remark]:
    """Questions and comments about the deputy that may become items, excluding the leadership's remarks."""
    return remarks_about(assessment).exclude(kind="leadership")


def is_built_on(done: TableImport, year: int) -> bool:
    """Whether anything issued since the import rests on that year's records."""
    return any(issued(done, year) for issued in ISSUED_SINCE)


def permit_informer(by: Membership, act: str, result: Result) -> None:  # noqa: ARG001 - one rule for every action now
    """Raises a Refusal unless `by` is who gives this result to its deputy."""
    FEED_BACK.permit(by, result)


def settled_after_sealing(plan: Plan) -> QuerySet[Item]:
    """Items that were signed off, discontinued or carried over after the year was sealed."""
    return items().filter(assessment__plan=plan, after_sealing=True, state__in=DONE)


def is_addition(before: Row, after: Row) -> bool:
    """Whether a row of suggestions only adds a reply, a rating or the mark as a key suggestion."""
    return bool(before.values[:2] == after.values[:2])  # type: ignore[index]


def earlier_version(row: ListedSuggestion, outgoing: Collection[StoredSuggestion]) -> StoredSuggestion | None:
    """The suggestion with the row's title, or with its number and a title like it."""
    same = (each for each in outgoing if each.particulars.title == row.title)
    numbered = (each for each in outgoing if each.suggestion.number == row.number)
    alike = (each for each in numbered if SequenceMatcher(None, each.particulars.title, row.title).ratio() >= ALIKE)
    return min(same, key=lambda each: each.suggestion.number != row.number, default=None) or next(alike, None)
