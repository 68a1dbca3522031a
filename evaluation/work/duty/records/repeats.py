"""A ledger's row can repeat what is on record already."""

from collections.abc import Iterable
from datetime import date

from evaluation.work.duty.kinds import Kind
from evaluation.work.duty.models import Record
from evaluation.work.duty.records.row_words import FURTHER, is_in_doubt, subjects_in
from evaluation.work.duty.states import Origin, RecordState


def count_later_rows(congress_id: int, raised: Iterable[tuple[int, date]]) -> int:
    """The ledger's rows without a title that may pass for suggestions raised before: (mandate, day) of each."""
    first = {(mandate, day.year): day for mandate, day in sorted(raised, reverse=True)}
    rows = Record.objects.filter(
        congress=congress_id,
        origin=Origin.LEDGER,
        kind=Kind.SUGGESTION,
        state=RecordState.VERIFIED,
        day__year__in={year for _mandate, year in first},
    ).exclude(title__endswith=FURTHER)
    return sum(
        not subjects_in(title) and is_in_doubt(title, "", day - first.get((mandate, day.year), day))
        for mandate, day, title in rows.values_list("mandate", "day", "title")
    )
