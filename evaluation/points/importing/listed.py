"""Tells which of a ledger's suggestions are taken for those that the list has already."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from decimal import Decimal

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.duty.kinds import Kind
from evaluation.points.counting import TWICE
from evaluation.points.importing.own_totals import ScoredRow, with_stored
from evaluation.points.rules import Table
from evaluation.points.wording import number
from evaluation.roster.models import Congress
from evaluation.table_reader.findings import Findings

_MOST_NAMED = 20  # the latest, which are the likeliest to be further ones


def warn_of_listed(congress: Congress, rules: Table, rows: Sequence[ScoredRow], findings: Findings) -> None:
    words = _("%(name)s, %(day)s, %(title)s: %(count)s not counted again.")
    repeated = list(_repeated(congress, rules, rows))
    if repeated:
        reason = _(
            "Rows that are taken for suggestions or motions on record: %s. "
            "If one is a further one, add （另计） in the column that is read as 说明, and upload the ledger again."
        )
        findings.warn("refused", 0, reason=reason % len(repeated))
    for each, count in sorted(repeated, key=lambda pair: pair[0].row.day, reverse=True)[:_MOST_NAMED]:
        about = {"name": each.name, "day": date_format(each.fact.day), "title": each.row.title, "count": number(count)}
        findings.warn("refused", 0, reason=words % about)


def _repeated(congress: Congress, rules: Table, rows: Sequence[ScoredRow]) -> Iterator[tuple[ScoredRow, Decimal]]:
    new = {each.key: each for each in rows if each.is_new and each.row.kind in {Kind.SUGGESTION, Kind.MOTION}}
    years: dict[int, dict[int, list[ScoredRow]]] = defaultdict(lambda: defaultdict(list))
    for each in new.values():
        years[int(each.row.day[:4])][each.row.mandate].append(each)
    for year, people in years.items():
        entries = {one.key: one for _mandate, done in with_stored(congress, year, rules, people) for one in done}
        for key in sorted(entries.keys() & new.keys()):
            left = 0 if entries[key].role == TWICE else entries[key].quantity
            if (count := Decimal(new[key].row.quantity) - left) >= 1:  # less is a co-signer's share
                yield new[key], count
