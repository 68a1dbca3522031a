"""A ledger's row may add up activities that attendance lists have. Whichever file comes second asks the office."""

import re
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import cache
from typing import NamedTuple

from django.utils import translation
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.core.wording import join_words
from evaluation.duty.attendance.near_days import Occasion, kinds_alike, ledger_of
from evaluation.duty.kinds import Kind
from evaluation.duty.models import Attendance, Record
from evaluation.duty.records.row_words import (
    BY_DEPUTY,
    SUMMED,
    TIMES,
    is_within,
    is_years_total,
    months_in,
    with_mark,
)
from evaluation.duty.states import THERE, ActivityState
from evaluation.roster.models import Congress
from evaluation.roster.queries.names import names_by_mandate
from evaluation.table_reader.findings import Findings

_SUM = "value:sum:"
SHARED_QUESTIONS = _SUM, "value:near:"  # by ledgers and attendance lists
_INCLUDES, _BESIDES = "含考勤中的，不重复计算", "是另外的活动"  # answers are kept, and read in either language
_LIKE_SUM = re.compile(rf"[全半]年|[年季]度|[合累共小总]计|汇总|{TIMES}")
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
    attended = _attended(congress, rows, coming, said)
    names = names_by_mandate(congress.pk) if attended else {}
    asked: dict[str, list[Written]] = defaultdict(list)
    for row in attended:
        question = _question(row)
        is_parted = findings.answers.get(question) == BY_DEPUTY
        asked[f"{question} {names[row.mandate][:16]}" if is_parted else question].append(row)
    sums: dict[int, str] = {}
    for question, alike in asked.items():
        if (answer := findings.answers.get(question)) == _INCLUDES:
            sums |= {row.key: with_mark(row.title, SUMMED) for row in alike}
        elif answer != _BESIDES:
            each = _("%(row)s (ledger: %(count)s, attended: %(attended)s)")
            named = join_words(
                each
                % {"row": place(row.key) + names[row.mandate], "count": f"{row.quantity:g}", "attended": attended[row]}
                for row in alike[:_MOST_NAMED]
            )
            reason = _("Does the ledger's “%(title)s” (%(kind)s, %(day)s) include what attendance lists have? %(rows)s")
            reason %= {
                "title": alike[0].title, "kind": Kind(alike[0].kind).label, "day": date_format(alike[0].day),
                "rows": named + (_(" and others, %s rows") % len(alike)) * (len(alike) > _MOST_NAMED),
            }  # fmt: skip
            choices = [_INCLUDES, _BESIDES, *[BY_DEPUTY] * (len({row.mandate for row in alike}) > 1)]
            findings.warn("refused", 0, reason=reason, question=question, choices="\n".join(choices), doubt=1)
    if sums:
        reason = _("Rows of the ledger that include attendance, of which only the surplus is added: %s.")
        findings.warn("refused", 0, reason=reason % len(sums))
    return sums


def _question(row: Written) -> str:
    with translation.override("zh-hans"):
        return f"{_SUM}{row.day} {Kind(row.kind).label[:10]}“{re.sub(TIMES, '', row.title)[:20]}”"


def _attended(
    congress: Congress, rows: Sequence[Written], coming: Sequence[Occasion], said: set[str]
) -> dict[Written, int]:
    """The rows in doubt, with how many activities each would include.

    A sum of one is known by others of its day, or by a question about its day that is among those `said`.
    """
    like_sum = cache(lambda title, day: bool(_LIKE_SUM.search(title) or months_in(title, day) or str(day) in said))
    likely = [row for row in rows if row.quantity > 1 or like_sum(row.title, row.day)]
    item = cache(lambda kind, year: (min(kinds_alike(congress, year, kind)), year))
    held = Attendance.objects.filter(
        activity__congress=congress, activity__state=ActivityState.HELD, presence__in=THERE,
        activity__begins_at__year__in={row.day.year for row in likely},
    ).values_list("mandate", "activity__kind", "activity__begins_at__date")  # fmt: skip
    came: dict[object, dict[int, set[date]]] = defaultdict(lambda: defaultdict(set))
    for marks in (held.iterator(), ((pk, each.kind, each.first) for each in coming for pk in each.came)):
        for mandate, kind, day in marks:
            came[item(kind, day.year)][mandate].add(day)
    summing = {row.day for row in likely if came and item(row.kind, row.day.year) in came}
    dated = {(row.mandate, item(row.kind, row.day.year), row.day) for row in rows} if summing else set()
    attended = {}
    for row in (row for row in rows if row.day in summing and not is_years_total(row.title)):
        own = item(row.kind, row.day.year)
        days = {day for day in came[own][row.mandate] if is_within(day, row.title, row.day)}
        if not months_in(row.title, row.day):
            days = {day for day in days if day == row.day or (row.mandate, own, day) not in dated}
        if days - {row.day} and (row.day not in days or row.quantity > 1):
            attended[row] = len(days)
    return attended


def stored_sums(
    congress: Congress, coming: Sequence[Occasion], findings: Findings, moves: Mapping[int, date]
) -> dict[int, str]:
    """Hold a file's activities against the stored ledger. Returns the titles that change, by record ID."""
    stored = ledger_of(congress).filter(day__year__in={each.first.year for each in coming}).order_by("pk")
    rows, titles = [], {}
    for pk, mandate, day, kind, title, quantity in stored.values_list("pk", *Written._fields[1:]):
        rows.append(Written(pk, mandate, moves.get(pk, day), kind, title.removesuffix(SUMMED), quantity))
        titles[pk] = title
    sums = marked_sums(congress, rows, findings, coming) if rows else {}
    return {row.key: title for row in rows if (title := sums.get(row.key, row.title)) != titles[row.key]}


def retitle(titles: Mapping[int, str]) -> dict[str, str]:
    """Returns the titles that the records had."""
    records = Record.objects.only("title").in_bulk(list(titles))
    Record.objects.bulk_update([Record(pk=pk, title=titles[pk]) for pk in records], ["title"])
    return {str(pk): record.title for pk, record in records.items()}
