"""One activity under two days: a grid dates a session by its first day, and a ledger by its last."""

import re
from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from datetime import date, timedelta
from typing import NamedTuple

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.roster.models import Congress, KnownAnswer
from evaluation.base.table_reader.findings import Findings
from evaluation.work.duty.hooks import SCORED_ALIKE
from evaluation.work.duty.kinds import Kind
from evaluation.work.duty.models import Activity, Attendance, Record
from evaluation.work.duty.records.adding import month_of
from evaluation.work.duty.states import THERE, Origin, RecordState

SAME, OTHER = "同一次活动", "另一次活动"
DAYS_APART, DAYS_APART_OF_SESSIONS = 3, 7  # within which the office is asked. Our choice


def span_of_activity(activity: Activity) -> tuple[date, date]:
    return timezone.localdate(activity.begins_at), timezone.localdate(activity.ends_at)


def days_near(kind: str, first: date, last: date) -> list[date]:
    """The other days of the same year under which a file may list this activity."""
    apart = DAYS_APART_OF_SESSIONS if kind == Kind.SESSION else DAYS_APART
    days = (first + timedelta(offset) for offset in range(-apart, (last - first).days + apart + 1) if offset)
    return [day for day in days if day.year == first.year]


def is_same(findings: Findings, question: str, reason: str, **facts: int) -> bool:
    """The office's answer. Until there is one, the preview asks."""
    answer = findings.answers.get(question)
    if answer not in {SAME, OTHER}:
        findings.warn("refused", 0, "", reason=reason, question=question, choices=f"{SAME}\n{OTHER}", doubt=1, **facts)
    return answer == SAME


class Occasion(NamedTuple):
    """An activity as a file has it. `came` are mandate IDs."""

    title: str
    kind: str
    first: date
    last: date
    came: Collection[int]


def ledger_of(congress: Congress) -> QuerySet[Record]:
    return Record.objects.filter(congress=congress, origin=Origin.LEDGER, state=RecordState.VERIFIED, item="")


def kinds_alike(congress: Congress, year: int, kind: str) -> set[str]:
    return {kind, *(alike for ask in SCORED_ALIKE.values() for alike in ask(congress, year, kind))}


def attended_that_day(kinds: Collection[str]) -> QuerySet[Attendance]:
    """For a query of records."""
    own = Attendance.objects.filter(mandate=OuterRef("mandate"), presence__in=THERE, activity__kind__in=kinds)
    return own.filter(activity__begins_at__date=OuterRef("day"))


def ledger_repeats(
    congress: Congress, occasions: Sequence[Occasion], findings: Findings, redated: Collection[int] = (), **facts: int
) -> dict[int, date]:
    """Ask about the ledger's rows near these activities. Returns record ID → the day of the activity that it repeats.

    `redated` are the IDs of activities that will not keep the day that they have.
    """
    ledger = ledger_of(congress)
    moves: dict[int, date] = {}
    former = [(each.title, span_of_activity(each)[0]) for each in Activity.objects.filter(pk__in=redated)]
    for title, kind, first, last, came in occasions if ledger.exists() else ():
        kinds = kinds_alike(congress, first.year, kind)
        attended = attended_that_day(kinds).exclude(activity__in=redated)
        days = days_near(kind, first, last)
        days += [day for old, day in former if old == title and first == _nearest(occasions, title, day)]
        near = ledger.filter(Q(day=first) | Q(~Exists(attended), day__in=days), kind__in=kinds)
        rows = [row for row in near.values_list("pk", "mandate", "day", "title") if row[1] in came]
        matched = {mandate for _pk, mandate, day, _title in rows if day == first}
        by_day: dict[date, dict[int, str]] = defaultdict(dict)
        for pk, mandate, day, written in rows:
            is_other = any(each.first == day and each.kind in kinds and mandate in each.came for each in occasions)
            if mandate not in matched and pk not in moves and not is_other:
                by_day[day][pk] = written
        for day, titles in by_day.items():
            if is_repeat(findings, list(titles.values()), day, title, first, **facts):
                moves |= dict.fromkeys(titles, first)
    return moves


def _nearest(occasions: Sequence[Occasion], title: str, day: date) -> date:
    return min((each.first for each in occasions if each.title == title), key=lambda first: abs(first - day))


def is_repeat(findings: Findings, rows: Sequence[str], day: date, title: str, first: date, **facts: int) -> bool:
    """Whether the ledger's `rows` of a day are the activity of another. The answer is remembered."""
    reason = _(
        "The ledger has “%(row)s” on %(day)s for deputies who attended “%(title)s” on %(first)s (rows: %(count)s). "
        "If it is the same activity, it counts once."
    ) % {"row": rows[0], "day": date_format(day), "title": title, "first": date_format(first), "count": len(rows)}
    return is_same(findings, f"value:near:{day} / {first} {title}"[:71], reason, **facts)


def days_called_same(congress_id: int) -> dict[date, list[date]]:
    """By an activity's day: the ledger's days of which the office has said so, in whichever import."""
    said = KnownAnswer.objects.filter(congress=congress_id, question__startswith="value:near:", answer=SAME)
    days = defaultdict(list)
    for question in said.order_by("question").values_list("question", flat=True):
        if found := re.match(r"value:near:(\d{4}-\d\d-\d\d) / (\d{4}-\d\d-\d\d)", question):
            with suppress(ValueError):
                days[date.fromisoformat(found[2])].append(date.fromisoformat(found[1]))
    return days


def move_records(congress: Congress, moves: Mapping[int, date]) -> dict[str, str]:
    """On its activity's day a ledger's row counts once. Returns the days that the records had."""
    before = {str(pk): day.isoformat() for pk, day in Record.objects.filter(pk__in=moves).values_list("pk", "day")}
    for day in set(moves.values()):
        moved = Record.objects.filter(pk__in=[pk for pk, to in moves.items() if to == day])
        moved.update(day=day, month=month_of(congress, day))
    return before
