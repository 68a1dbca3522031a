"""The append-only points ledger. Counting posts the difference between the stored and the computed points.

A year's ledger therefore always matches its records and table, and every correction stays visible.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator
from datetime import date, datetime
from decimal import Decimal
from secrets import token_hex
from typing import Any, NamedTuple

from django.db import connection, transaction
from django.db.models import Exists, Max, OuterRef, Q, Sum
from django.utils import timezone

from evaluation.base.core import jobs
from evaluation.base.core.append_only import unprotected
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress, Mandate
from evaluation.base.roster.seats.changes import SeatChange
from evaluation.base.roster.seats.holding import NO_TENURE
from evaluation.outcomes.points.appraised import appraised
from evaluation.outcomes.points.counting import CENT, Score, count
from evaluation.outcomes.points.errors import PointsSealed
from evaluation.outcomes.points.ledger.facts import YearEntries, done_in
from evaluation.outcomes.points.ledger.freshness import sources_of
from evaluation.outcomes.points.ledger.questions import ask_only_about
from evaluation.outcomes.points.ledger.reports import reports_owed
from evaluation.outcomes.points.models import Entry, PointsTable, Seal, YearCount, YearScore
from evaluation.outcomes.points.queries import counted_mandates, is_running, last_job, table_of
from evaluation.outcomes.points.rules import LEAST_MONTHS, TOTALS_ALONE, ZERO
from evaluation.outcomes.points.schemes import table_data
from evaluation.outcomes.points.states import TableState
from evaluation.outcomes.points.terms import months_served
from evaluation.work.duty.kinds import OPENING_ITEM
from evaluation.work.duty.models import Record

Progress = Callable[[int, int], object]  # is told how many deputies are counted, and of how many
AT_ONCE = 200  # deputies in one transaction
IN_A_JOB = 50  # the same where nobody waits for the count, but a ballot may wait for the transaction
WHILE_WAITING = 600  # deputies; any county
MOST_NAMED = 5
COLUMNS = (
    "mandate_id",
    "table_id",
    "year",
    "key",
    "line",
    "turn",
    "day",
    "title",
    "claimed",
    "points",
    "limited_by",
)
EntryKey = tuple[str, str]  # key and line of an entry


class Posted(NamedTuple):
    """The points posted for one (key, line), and the number of corrections so far."""

    points: Decimal
    turn: int


def lock_ledger(congress: Congress) -> None:
    """Block other transactions from posting to or sealing the ledger until this one ends."""
    list(Congress.objects.select_for_update(no_key=True).filter(pk=congress.pk).values_list("pk"))


def _counting_table(congress: Congress, year: int) -> PointsTable | None:
    """Return the table in force, or else one for the entries of imported totals, which is never in force."""
    if table := table_of(congress, year):
        return table
    days = date(year, 1, 1), date(year, 12, 31)
    if not Record.objects.filter(congress=congress, item=OPENING_ITEM, day__range=days).exists():
        return None
    tables, unlisted = congress.points_tables, TableState.DISCARDED
    known = tables.filter(state=unlisted, data__key=TOTALS_ALONE.key).first()
    return known or tables.create(state=unlisted, year=year, data=table_data(TOTALS_ALONE))


def _silently(_done: int, _of: int) -> None:
    pass


def count_year(congress: Congress, year: int, progress: Progress = _silently) -> int:
    """Bring the ledger of a year up to date; return how many entries were added. Without a table, only totals do."""
    table = _counting_table(congress, year)
    return _count_all(congress, year, table, sources_of(congress.pk, year), progress, IN_A_JOB) if table else 0


def _count_all(
    congress: Congress,
    year: int,
    table: PointsTable,
    sources: str,
    progress: Progress = _silently,
    at_once: int = AT_ONCE,
) -> int:
    """Count everybody's year. `sources` must have been read before, so that a change meanwhile is noticed."""
    everybody, not_held = _held_and_not(congress, year)
    began = {"counted_at": timezone.now(), "sources": sources}
    added, asking = _clear(congress, year, table, not_held), set[int]()
    for start in range(0, len(everybody), at_once):
        with transaction.atomic():
            batch = _count(congress, year, table, everybody[start : start + at_once])
        added, asking = added + batch.entries, asking | batch.asking
        progress(min(start + at_once, len(everybody)), len(everybody))
    with transaction.atomic():
        ask_only_about(congress.pk, year, asking)
    YearCount.objects.update_or_create(congress=congress, year=year, defaults=began)
    return added


def _held_and_not(congress: Congress, year: int) -> tuple[list[int], list[int]]:
    """Return the mandates that were held in the year, and those that were not but still have points in it."""
    held = Q(pk__in=counted_mandates(congress, year).values("pk"))
    entries = Entry.objects.filter(mandate=OuterRef("pk"), year=year).order_by().values("key", "line")
    standing = entries.annotate(left=Sum("points")).exclude(left__range=(-CENT / 2, CENT / 2))  # SQLite adds floats
    mandates = Mandate.objects.filter(held | Exists(standing), deputy__congress=congress).annotate(is_held=held)
    rows = mandates.order_by("pk").values_list("pk", "is_held")
    return [pk for pk, is_held in rows if is_held], [pk for pk, is_held in rows if not is_held]


def _clear(congress: Congress, year: int, table: PointsTable, mandates: Collection[int]) -> int:
    """Reverse all that was posted in a year in which these mandates were not held; return how many entries it took."""
    if not mandates:
        return 0
    with transaction.atomic():
        lock_ledger(congress)
        new = [
            {"mandate_id": mandate, "table_id": table.pk, "year": year, "limited_by": "", **values}
            for mandate, posted in _posted(mandates, year).items()
            for values in _taken_back(mandate, year, posted)
        ]
        if new:
            _post(new)
        YearScore.objects.filter(year=year, mandate__in=mandates).delete()
    return len(new)


class Counted(NamedTuple):
    """When the points on a page were counted. `is_behind`: there are later entries, and a job has to count them."""

    at: datetime | None
    is_behind: bool = False


def bring_up_to_date(congress: Congress, year: int, mandate: int | None = None) -> Counted:
    """Before points are shown: count again if their sources have changed, for one `mandate` or for all."""
    last = YearCount.objects.filter(congress=congress, year=year).first()
    sources = sources_of(congress.pk, year)
    if last and last.sources == sources:
        return Counted(last.counted_at)
    if last is None and not counts_quickly(congress, year):
        return Counted(None)  # counted by an earlier release: nothing is known until the night
    scores = YearScore.objects.filter(Q(mandate=mandate) if mandate else Q(), congress=congress, year=year)
    if not scores.exists() or (table := _counting_table(congress, year)) is None:
        return Counted(None)  # the first count follows the adoption of a table
    if mandate:
        with transaction.atomic():
            _count(congress, year, table, [mandate])
    elif counts_quickly(congress, year):
        _count_all(congress, year, table, sources)
    else:
        if not is_running(last_job(congress)):
            key = f"points:behind:{congress.pk}:{year}:{timezone.now():%Y%m%d%H}"  # a long count, at most hourly
            facts = {"year": year, "congress": congress.pk}
            jobs.enqueue(kind="points.count", key=key, congress_id=congress.pk, facts=facts)
        return Counted(last.counted_at if last else None, is_behind=True)
    return Counted(timezone.now())


def follow_seats(change: SeatChange, **_kwargs: object) -> None:
    """Count again at once where a mandate's days moved in a year that was counted for it."""
    if leaving := change.leaving:
        _forget(Congress.objects.get(pk=change.congress_id), leaving)
    moved = [pk for pk, move in change.moves.items() if pk in change.seats and move.before != NO_TENURE]
    scores = YearScore.objects.filter(mandate__in=moved).order_by().values_list("year", "mandate")
    posted = Entry.objects.filter(mandate__in=moved).order_by().values_list("year", "mandate")
    by_year = defaultdict(list)
    for year, mandate in scores.union(posted).order_by():
        if change.moves[mandate].touches_year(year):
            by_year[year].append(mandate)
    for year, mandates in by_year.items():
        congress = Congress.objects.get(pk=change.congress_id)
        held = set(counted_mandates(congress, year).filter(pk__in=mandates).values_list("pk", flat=True))
        not_held = [mandate for mandate in mandates if mandate not in held]
        if len(mandates) > WHILE_WAITING:
            key, asked = f"points:seats:{token_hex(8)}", {"year": year, "congress": congress.pk}
            jobs.enqueue(kind="points.count", key=key, congress_id=congress.pk, facts=asked)
        elif table := _counting_table(congress, year):
            _count(congress, year, table, sorted(held))
            _clear(congress, year, table, not_held)
        YearScore.objects.filter(year=year, mandate__in=not_held).delete()


def _forget(congress: Congress, mandates: list[int]) -> None:
    """A mandate that never was has no points. What a seal covers cannot go. Raises PointsSealed."""
    lock_ledger(congress)
    YearScore.objects.filter(mandate__in=mandates).delete()
    entries = Entry.objects.filter(mandate__in=mandates)
    sealed = Seal.objects.filter(congress=congress).aggregate(last=Max("last_entry", default=0))["last"]
    held = Mandate.objects.filter(pk__in=entries.filter(pk__lte=sealed).values("mandate")).select_related("deputy")
    if names := [mandate.deputy.distinct_name for mandate in held.order_by("pk")[: MOST_NAMED + 1]]:
        raise PointsSealed(names=join_words(names[:MOST_NAMED]) + "…" * (len(names) > MOST_NAMED))
    if entries.exists():
        with unprotected("points_entry"):
            entries.delete()


def counts_quickly(congress: Congress, year: int) -> bool:
    """Whether somebody can wait for the count on a page. Otherwise a job does it, and shows its progress."""
    return counted_mandates(congress, year).count() <= WHILE_WAITING


class Batch(NamedTuple):
    """How many entries the count of some deputies added, and the IDs of the choices that their records wait for."""

    entries: int
    asking: set[int]


def _count(congress: Congress, year: int, table: PointsTable, mandates: Collection[int]) -> Batch:
    """Count a batch of deputies. Without the lock, concurrent runs could post twice and a seal could miss entries."""
    lock_ledger(congress)
    rules = table.rules
    done = done_in(congress, year, mandates, rules)
    scores = {mandate: count(rules, of.entries) for mandate, of in done.items()}
    asking = {choice for of in done.values() for choice in of.asking}
    posted = _posted(mandates, year)
    new = [
        {"mandate_id": mandate, "table_id": table.pk, "year": year, "limited_by": "", **values}
        for mandate, score in scores.items()
        for values in (
            *_missing(score, done[mandate], posted[mandate], date(year, 1, 1)),
            *_taken_back(mandate, year, posted[mandate]),  # whatever `_missing` did not pop
        )
    ]
    if new:
        _post(new)
    if rules.key == TOTALS_ALONE.key:  # whoever is not on the office's sheet has no total, rather than nought
        scores = {mandate: score for mandate, score in scores.items() if done[mandate].entries}
        YearScore.objects.filter(year=year, mandate__in=done.keys() - scores.keys()).delete()
        done = {mandate: YearEntries(of.entries, of.titles) for mandate, of in done.items()}
    _write_scores(year, table, scores, done)
    return Batch(len(new), asking)


def _post(entries: list[dict[str, Any]]) -> None:
    """Insert with raw SQL: a large congress's first count has two million entries, and ORM overhead dominated."""
    now = connection.ops.adapt_datetimefield_value(timezone.now())
    places = ", ".join(["%s"] * (len(COLUMNS) + 1))
    statement = f"INSERT INTO points_entry ({', '.join(COLUMNS)}, posted_at) VALUES ({places})"  # noqa: S608 - names
    with connection.cursor() as cursor:
        cursor.executemany(statement, [(*(entry[name] for name in COLUMNS), now) for entry in entries])


def _posted(mandates: Collection[int], year: int) -> dict[int, dict[EntryKey, Posted]]:
    """Summed up by the database: a year of a large congress has millions of entries."""
    found: dict[int, dict[EntryKey, Posted]] = {mandate: {} for mandate in mandates}
    entries = Entry.objects.filter(mandate__in=mandates, year=year).order_by().values_list("mandate", "key", "line")
    for mandate, key, line, points, turn in entries.annotate(Sum("points"), Max("turn")):
        found[mandate][key, line] = Posted(points.quantize(CENT), turn)
    return found


def _missing(
    score: Score, done: YearEntries, posted: dict[EntryKey, Posted], new_year: date
) -> Iterator[dict[str, object]]:
    """Yield new entries and corrections, popping each matched item from `posted`."""
    for award in score.awards:
        key = award.entry.key if award.entry else "start"
        known = posted.pop((key, award.line.code), None)
        if known is None or known.points != award.points:
            yield {
                "key": key,
                "line": award.line.code,
                "turn": known.turn + 1 if known else 0,
                "day": award.entry.day if award.entry else new_year,
                "title": done.titles.get(key, award.line.title),
                "claimed": award.claimed,
                "points": award.points - (known.points if known else ZERO),
                "limited_by": award.limited_by or "",
            }


def _taken_back(mandate: int, year: int, left: dict[EntryKey, Posted]) -> Iterator[dict[str, object]]:
    """Yield reversals for the items in `left`, which were posted earlier but no longer count."""
    if not any(known.points for known in left.values()):
        return
    entries = Entry.objects.filter(mandate=mandate, year=year).values_list("key", "line", "day", "title")
    latest = {(key, line): {"day": day, "title": title, "claimed": ZERO} for key, line, day, title in entries}
    for (key, line), known in left.items():
        if known.points:
            yield {"key": key, "line": line, "turn": known.turn + 1, "points": -known.points, **latest[key, line]}


def _write_scores(year: int, table: PointsTable, scores: dict[int, Score], done: dict[int, YearEntries]) -> None:
    """Save the yearly totals shown in lists.

    Bands are set once the year is over. Too little of something calls for a talk from then on, or once the year is
    appraised; a missing report only if it was the deputy's turn. Neither after short service. A breach counts at once.
    """
    is_over, appraisal = year < timezone.localdate().year, appraised(table.congress_id, year)
    past = Mandate.objects.filter(pk__in=scores).select_related("term") if is_over or appraisal else ()
    judged = {mandate.pk for mandate in past if months_served(mandate, year) >= LEAST_MONTHS}
    answerable = judged - appraisal.exempt if appraisal else judged
    rules, owing = table.rules, reports_owed(year, answerable)
    rows = []
    for mandate, score in scores.items():
        band = rules.band(score.points) if is_over and mandate in judged else None
        due = (line for line in score.talk if line in score.vetoes or mandate in owing or not line.is_by_turn)
        talk = "；".join(line.title for line in (due if mandate in answerable else score.vetoes))
        rows.append(
            YearScore(
                mandate_id=mandate,
                congress_id=table.congress_id,
                year=year,
                claimed=score.claimed,
                points=score.points,
                uncounted=len(done[mandate].uncounted),
                veto="；".join(line.title for line in score.vetoes)[:200],
                band=band.title if band else "",
                talk=talk[:200],
            )
        )
    values = ["claimed", "points", "band", "talk", "veto", "uncounted"]
    YearScore.objects.bulk_create(rows, update_conflicts=True, unique_fields=["mandate", "year"], update_fields=values)
