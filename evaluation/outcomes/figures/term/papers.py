"""届内履职一览表 as a Word paper. Call it `in_chinese`, on an account that was made there."""

from collections.abc import Sequence

from django.utils import timezone

from documents.facts import TermRow, TermSheet
from evaluation.base.roster.office import facts_of_office
from evaluation.outcomes.figures.term.account import DeputyTerm, TermAccount


def term_sheet(account: TermAccount, rows: Sequence[DeputyTerm], selection: str = "") -> TermSheet:
    """Return the paper with these rows of the account. `selection` says how they were chosen, if they are not all."""
    account.fill(rows)
    today, left = timezone.localdate(), [row for row in account.rows if row.has_left]
    *_higher, term = account.own_terms.values()
    return TermSheet(
        round=facts_of_office(account.reader.congress, today.year),
        made_on=today,
        deputies=account.deputies,
        term=term.ordinal,
        years=tuple(f"{year}年" for year in account.years),
        rows=tuple(_row(row, account.years) for row in rows),
        serving=len(account.serving),
        covered=account.covered,
        share=account.share,
        left=len(left),
        left_covered=sum(bool(row.reported) for row in left),
        by_year=tuple(f"{line.words}{line.count}人（{line.share}）" for line in account.by_year.lines),
        selection=selection,
        place=term.place,
    )


def _row(row: DeputyTerm, years: Sequence[int]) -> TermRow:
    return TermRow(
        name=row.name,
        constituency=row.constituency,
        group=row.group,
        cells=tuple(_cell(row, year) for year in years),
        problems=row.problems_in_words,
        standing="；".join(filter(None, [row.standing, row.seat, row.service])),
    )


def _cell(row: DeputyTerm, year: int) -> str:
    told = row.years.get(year)
    if told is None:
        return row.report_in(year)
    appraised = "，".join(filter(None, [told.points and f"积分{told.points}", told.band_in_words]))
    lines = [told.outcome and row.report_in(year), told.attended if told.invited else "", appraised]
    return "\n".join(filter(None, lines)) or row.report_in(year)
