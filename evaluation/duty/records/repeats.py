"""A ledger's row can repeat what is on record already. Only the points table can tell, so `evaluation.points` does."""

import re
from collections.abc import Callable, Iterable, Iterator
from datetime import date, timedelta

from evaluation.duty.kinds import Kind
from evaluation.duty.models import Record
from evaluation.duty.queries import Fact
from evaluation.duty.states import Origin, RecordState
from evaluation.roster.models import Congress

UNTIL_ACCEPTED = timedelta(days=31)  # a suggestion that is dated later than this after a row is another. Our choice
FURTHER = "（另计）"  # ends a row's title: the office says that it repeats no suggestion from longer before
once_each: Callable[[Congress, Iterable[Fact]], Iterator[Fact]]  # set when the site starts


def subject_in(title: str) -> str:
    return found[1] if (found := re.search(r"关于(.+?)的?(?:建议|议案)", title)) else ""


def is_long_after(row: date, known: date) -> bool:
    return row - known > UNTIL_ACCEPTED


def count_later_rows(congress_id: int, raised: Iterable[tuple[int, date]]) -> int:
    """The ledger's rows without a title that may pass for suggestions raised long before: (mandate, day) of each."""
    first = {(mandate, day.year): day for mandate, day in sorted(raised, reverse=True)}
    rows = Record.objects.filter(
        congress=congress_id, origin=Origin.LEDGER, kind=Kind.SUGGESTION, state=RecordState.VERIFIED,
        day__year__in={year for _mandate, year in first},
    ).exclude(title__endswith=FURTHER)  # fmt: skip
    return sum(
        is_long_after(day, first.get((mandate, day.year), day)) and not subject_in(title)
        for mandate, day, title in rows.values_list("mandate", "day", "title")
    )
