"""Keep every deputy's points as they stand, now that nothing matches a ledger's rows with records any more.

What the matching decided is read from the posted entries, and stored. Each ledger gets a choice for each of its items.
"""

from calendar import monthrange
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any

from django.db import migrations

from evaluation.base.core.rounding import half_up

CENT, ZERO = Decimal("0.01"), Decimal(0)
SHARED_ROLES = {"联名第一人", "联名其他人"}  # their worth depends on how many signed


@dataclass
class Posted:
    """The last entry of a fact under a line, and the sum of the points of all its entries."""

    key: str
    line: str
    table: int
    day: date
    turn: int
    claimed: Decimal
    limited_by: str
    points: Decimal


def carry_counts(apps: Any, editor: Any) -> None:
    def rows(app: str, model: str) -> Any:
        return apps.get_model(app, model).objects.using(editor.connection.alias)

    lines = {
        (table.pk, line["code"]): line
        for table in rows("points", "PointsTable")
        for heading in table.data.get("headings", ())
        for line in heading["lines"]
    }
    ledger = rows("duty", "Record").filter(origin="ledger", state="verified").exclude(item="opening")
    carried, choices = rows("points", "CarriedCount"), rows("points", "SourceChoice")
    coverage: dict[tuple[int, int], Coverage] = defaultdict(Coverage)  # by import and year
    for deputy in list(ledger.order_by().values_list("mandate__deputy", flat=True).distinct()):
        mandates = list(rows("roster", "Mandate").filter(deputy=deputy).values_list("pk", flat=True))
        years = defaultdict(list)
        for row in ledger.filter(mandate__in=mandates).order_by("pk"):
            years[row.day.year].append(row)
        for year, own in years.items():
            posted = _posted(rows("points", "Entry").filter(mandate__in=mandates, year=year))
            counts = carried.bulk_create(carried.model(**values) for values in _carried(own, posted, lines))
            reduced = {posted[count.key].line for count in counts}
            imported = rows("duty", "Record").filter(mandate__in=mandates, day__year=year, source__startswith="ledger:")
            of_ledgers = {f"record:{pk}" for pk in imported.values_list("pk", flat=True)} | {"start"}
            recorded = [entry for entry in posted.values() if entry.key not in of_ledgers]
            for row in own:
                if row.source and (entry := posted.get(f"record:{row.pk}")):
                    coverage[int(row.source.split(":")[1]), year].add(row, entry, mandates, recorded, reduced)
    known = set(rows("points", "LedgerImport").values_list("pk", flat=True))
    for (imported, year), covered in sorted(coverage.items()):
        if imported in known:
            choices.bulk_create(choices.model(ledger_id=imported, **values) for values in covered.choices(year))


def _posted(entries: Any) -> dict[str, Posted]:
    """Return what stands of each fact. A deputy of two levels has it twice, and a new table may have moved it."""
    latest: dict[str, Posted] = {}
    sums: dict[tuple[int, str, str], Decimal] = defaultdict(Decimal)
    moved_to: set[tuple[str, int]] = set()
    columns = "mandate", "key", "line", "table", "day", "turn", "claimed", "limited_by", "points"
    for mandate, key, line, table, *values, points in entries.order_by("pk").values_list(*columns):
        sums[mandate, key, line] += points
        entry = Posted(key, line, table, *values, sums[mandate, key, line])
        if not (_is_taken_back(entry) and (key, table) in moved_to and latest[key].line != line):
            latest[key] = entry
            moved_to.add((key, table))
    return latest


def _is_taken_back(entry: Posted) -> bool:
    return entry.turn > 0 and not (entry.claimed or entry.points or entry.limited_by)


def _carried(rows: list[Any], posted: dict[str, Posted], lines: dict[tuple[int, str], Any]) -> list[dict[str, Any]]:
    """Return what is left of each row that repeated something, and the scores that it gave to what it repeated."""
    own: dict[str, dict[str, Any]] = {}
    fixed: dict[str, dict[str, Any]] = {}
    for row in rows:
        entry = posted.get(f"record:{row.pk}")
        if entry is None or (line := lines.get((entry.table, entry.line))) is None:
            continue
        others = [other for other in posted.values() if other.line == entry.line and other is not entry]
        scored: list[Posted] = []
        if rest := _rest(row, entry, line):
            own[entry.key] = {"row_id": row.pk, "key": entry.key, **rest}
            scored = _repeated(row, others, posted) if row.checked_points is not None else []
        elif others and _quantity(row) > 1 and _hides_quantity(line):
            scored = [entry, *others]
        for other in scored:
            if other.key != "start" and not _is_taken_back(other):
                fixed[other.key] = {"row_id": row.pk, "key": other.key, "points": other.points}
    return [fixed.get(key, {}) | own.get(key, {}) for key in sorted(own.keys() | fixed.keys())]


def _quantity(row: Any) -> Decimal:
    return Decimal(row.quantity) if row.amount is None else Decimal(row.amount)


def _hides_quantity(line: dict[str, Any]) -> bool:
    return bool(line.get("expected") or SHARED_ROLES & line.get("by_role", {}).keys())


def _rest(row: Any, entry: Posted, line: dict[str, Any]) -> dict[str, Decimal]:
    """Return the quantity, and the score if it was the ledger's own, that was left of a row. Empty if it was whole."""
    if entry.limited_by == "twice" or (_is_taken_back(entry) and not line.get("expected")):
        return {"quantity": ZERO, "points": entry.points}
    if entry.limited_by == "opening":
        return {}
    if row.checked_points is not None:
        if entry.claimed == row.checked_points:
            return {}
        share = entry.claimed / row.checked_points if row.checked_points else ZERO
        left = half_up(_quantity(row) * share, 2) if 0 < share < 1 else _quantity(row)
        return {"quantity": max(left, CENT), "points": entry.points}
    worth = Decimal(str(line.get("by_role", {}).get(row.role, line["points"])))
    if not worth or _hides_quantity(line) or entry.claimed == half_up(worth * _quantity(row), 2):
        return {}
    left = half_up(entry.claimed / worth, 2)
    is_exact = 0 < left < _quantity(row) and half_up(worth * left, 2) == entry.claimed
    return {"quantity": left} if is_exact else {"points": entry.points}


def _repeated(row: Any, others: list[Posted], posted: dict[str, Posted]) -> list[Posted]:
    """Return what may have taken over the row's own score. No limit has cut such a score."""
    is_sum = row.title.endswith("（合计）") or "全年" in row.title  # it could include other items too
    same_day = [other for other in others if other.day == row.day and _quantity(row) == 1]
    candidates = posted.values() if is_sum else same_day or others
    return [other for other in candidates if other.points == other.claimed and not other.limited_by]




class Coverage:
    """The deputies, months and items of one ledger in one year, and the records that these deputies have too."""

    def __init__(self) -> None:
        self.mandates: set[int] = set()
        self.months: set[int] = set()
        self.tables: dict[str, int] = {}  # by line
        self.recorded: dict[str, set[str]] = defaultdict(set)  # the keys, by line
        self.reduced: set[str] = set()  # the lines under which something repeated something else

    def add(self, row: Any, entry: Posted, mandates: list[int], recorded: list[Posted], reduced: set[str]) -> None:
        if not self.mandates.issuperset(mandates):
            for record in recorded:
                self.recorded[record.line].add(record.key)
        self.mandates.update(mandates)
        self.months.update((1, 12) if "全年" in row.title else [row.day.month])
        self.tables[entry.line] = entry.table
        self.reduced |= reduced

    def choices(self, year: int) -> Iterator[dict[str, Any]]:
        first, last = (min(self.months) - 1) // 3 * 3 + 1, (max(self.months) + 2) // 3 * 3
        for line, table in sorted(self.tables.items()):
            yield {
                "table_id": table,
                "line": line,
                "first_day": date(year, first, 1),
                "last_day": date(year, last, monthrange(year, last)[1]),
                "mandates": sorted(self.mandates),
                "source": "as_before" if self.recorded[line] or line in self.reduced else "not_asked",
                "claims": dict.fromkeys(sorted(self.recorded[line]), True),
            }


class Migration(migrations.Migration):
    dependencies = [("points", "0006_source_choices")]

    operations = [migrations.RunPython(carry_counts, migrations.RunPython.noop)]
