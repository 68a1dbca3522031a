"""A ledger's row may add up attendance or other records. Whichever file comes second asks the office."""

import re
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import cache, partial
from itertools import chain
from typing import NamedTuple

from django.db.models import QuerySet
from django.utils import translation
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress
from evaluation.base.roster.queries.lists import names_by_mandate
from evaluation.base.table_reader.findings import Findings
from evaluation.work.duty.attendance.near_days import Occasion, kinds_alike, ledger_of
from evaluation.work.duty.kinds import SIGNED, Kind
from evaluation.work.duty.models import Attendance, Record
from evaluation.work.duty.records.row_words import (
    BY_DEPUTY,
    FURTHER,
    SUMMED,
    TIMES,
    is_within,
    is_years_total,
    kinds_in,
    months_in,
    unmarked,
    with_mark,
)
from evaluation.work.duty.states import THERE, ActivityState, RecordState

_SUM = "value:sum:"
SHARED_QUESTIONS = _SUM, "value:near:"  # by ledgers and attendance lists
_INCLUDES, BESIDES = "含已有记录，不重复计算", "是另外的"  # answers are kept, and read in either language
_LIKE_SUM = re.compile(rf"半年|[年季]度|[合共小总]计|汇总|{TIMES}")
_MOST_NAMED = 3


class Written(NamedTuple):
    """A ledger's row. `key`: its place in the file, or its record's ID."""

    key: int
    mandate: int
    day: date
    kind: str
    title: str
    quantity: float


def marked_sums(
    congress: Congress,
    rows: Sequence[Written],
    findings: Findings,
    coming: Sequence[Occasion] = (),
    place: Callable[[int], str] = lambda _key: "",
) -> dict[int, str]:
    """Ask once for the rows of one day, kind and wording. Returns the new titles of those that are sums.

    `coming`: activities that are not saved yet. `place`: words for where a row stands.
    """
    said = {key.removeprefix(_SUM)[:10] for key in findings.answers if key.startswith(_SUM)}
    doubted = _in_doubt(congress, rows, coming, said)
    names = names_by_mandate(congress.pk) if doubted else {}
    asked: dict[str, list[Written]] = defaultdict(list)
    for row in doubted:
        question = _question(row)
        is_parted = findings.answers.get(question) == BY_DEPUTY
        asked[f"{question} {names[row.mandate][:16]}" if is_parted else question].append(row)
    sums: dict[int, str] = {}
    for question, alike in asked.items():
        if (answer := findings.answers.get(question)) == _INCLUDES:
            sums |= {row.key: with_mark(row.title, SUMMED) for row in alike}
        elif answer != BESIDES:
            each = _("%(row)s (ledger: %(count)s, records: %(records)s)")
            named = [
                each
                % {"row": place(row.key) + names[row.mandate], "count": f"{row.quantity:g}", "records": doubted[row]}
                for row in alike
            ]
            _ask(findings, question, alike, _first_few(named))
    if taken := [f"{names[row.mandate]}“{row.title}”" for row in doubted if row.key in sums]:
        reason = _("Rows of the ledger that you called sums, of which only the surplus is added: %s.")
        findings.warn("refused", 0, reason=reason % _first_few(taken))
    alone = (row for row in rows if row not in doubted and _counts_a_period(row))
    return sums | {
        row.key: with_mark(row.title, SUMMED) for row in alone if findings.answers.get(_question(row)) != BESIDES
    }


def _counts_a_period(row: Written) -> bool:
    """上半年视察2次. Unless the office says otherwise, it includes what is recorded for its months later."""
    has_count = row.kind not in SIGNED and (row.quantity > 1 or re.search(f"{TIMES}|[合小总]计", row.title))
    return bool(has_count and months_in(row.title, row.day)) and not is_years_total(row.title)


def _first_few(rows: Sequence[str]) -> str:
    return join_words(rows[:_MOST_NAMED]) + (_(" and others, %s rows") % len(rows)) * (len(rows) > _MOST_NAMED)


def _ask(findings: Findings, question: str, rows: Sequence[Written], named: str) -> None:
    first = rows[0]
    has_months = bool(months_in(first.title, first.day))
    reason = _("Does the ledger's “%(title)s” (%(about)s) include what is on record? %(rows)s") % {
        "title": first.title,
        "about": join_words([str(Kind(first.kind).label), *([] if has_months else [date_format(first.day)])]),
        "rows": named,
    }
    choices = "\n".join([_INCLUDES, BESIDES, *[BY_DEPUTY] * (len({row.mandate for row in rows}) > 1)])
    proposed = _INCLUDES if any(map(_counts_a_period, rows)) else ""
    findings.warn("refused", 0, reason=reason, question=question, choices=choices, proposed=proposed, doubt=1)


def _question(row: Written) -> str:
    with translation.override("zh-hans"):
        return f"{_SUM}{row.day} {Kind(row.kind).label[:10]}“{re.sub(TIMES, '', unmarked(row.title))[:20]}”"


def _in_doubt(
    congress: Congress, rows: Sequence[Written], coming: Sequence[Occasion], said: set[str]
) -> dict[Written, int]:
    """Return the rows to ask about, with how many records each would include.

    One that names its months includes all records in them; another only attendance that no row repeats. A sum of one
    is known by others of its day, or by a question about its day that is among those `said`.
    """
    months, alike = cache(months_in), cache(partial(kinds_alike, congress))
    like_sum = cache(lambda title, day: bool(_LIKE_SUM.search(title) or months(title, day) or str(day) in said))
    rows = [row for row in rows if row.kind not in SIGNED]
    if not (likely := [row for row in rows if row.quantity > 1 or like_sum(row.title, row.day)]):
        return {}
    years = {row.day.year for row in likely}
    came, recorded = _attended(congress, years, coming), defaultdict(list)
    stored = Record.objects.filter(congress=congress, state=RecordState.VERIFIED, item="", day__year__in=years)
    for row in (*rows, *(_written(stored) if any(months(row.title, row.day) for row in likely) else ())):
        recorded[row.mandate].append(row)
    held = {kind for marks in came.values() for kind, _day in marks}
    summing = {row.day for row in likely if held & alike(row.day.year, row.kind)}
    doubted = {}
    for row in rows:
        if is_years_total(row.title) or not ((span := len(months(row.title, row.day))) or row.day in summing):
            continue
        kinds, named = alike(row.day.year, row.kind), kinds_in(row.title)
        kinds = kinds | named if kinds & named else kinds
        days = {day for kind, day in came[row.mandate] if kind in kinds}
        others = [other for other in recorded[row.mandate] if other.kind in kinds and FURTHER not in other.title]
        if span:
            days |= {other.day for other in others if len(months(other.title, other.day)) < span}
        else:
            days -= {other.day for other in others} - {row.day}
        is_single = row.quantity <= 1 and row.day in days and not _counts_a_period(row)
        days = {day for day in days if day.year == row.day.year and is_within(day, row.title, row.day)}
        if not is_single and (days if span else days - {row.day}):
            doubted[row] = len(days)
    return doubted


def _attended(congress: Congress, years: set[int], coming: Sequence[Occasion]) -> dict[int, list[tuple[str, date]]]:
    """Return the kinds and days of each mandate's activities."""
    held = Attendance.objects.filter(
        activity__congress=congress,
        activity__state=ActivityState.HELD,
        presence__in=THERE,
        activity__begins_at__year__in=years,
    ).values_list("mandate", "activity__kind", "activity__begins_at__date")
    came = defaultdict(list)
    for mandate, kind, day in chain(held.iterator(), ((pk, one.kind, one.first) for one in coming for pk in one.came)):
        came[mandate].append((kind, day))
    return came


def _written(records: QuerySet[Record]) -> list[Written]:
    return [Written(*row) for row in records.order_by("pk").values_list("pk", *Written._fields[1:])]


def stored_sums(
    congress: Congress, coming: Sequence[Occasion], findings: Findings, moves: Mapping[int, date]
) -> dict[int, str]:
    """Hold a file's activities against the stored ledger. Returns the titles that change, by record ID."""
    stored = _written(ledger_of(congress).filter(day__year__in={each.first.year for each in coming}))
    rows = [row._replace(day=moves.get(row.key, row.day), title=row.title.removesuffix(SUMMED)) for row in stored]
    sums = marked_sums(congress, rows, findings, coming)
    titles = {row.key: sums.get(row.key, row.title) for row in rows}
    return {row.key: titles[row.key] for row in stored if titles[row.key] != row.title}


def retitle(titles: Mapping[int, str]) -> dict[str, str]:
    """Returns the titles that the records had."""
    records = Record.objects.only("title").in_bulk(list(titles))
    Record.objects.bulk_update([Record(pk=pk, title=titles[pk]) for pk in records], ["title"])
    return {str(pk): record.title for pk, record in records.items()}
