"""Actions on points: adopting tables, importing ledgers, publishing quarters and taking entries back."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from itertools import chain
from uuid import uuid4

from django.db.models import Model, Sum
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext_noop

from evaluation.base.core import jobs, todos
from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.models import Job, Notice
from evaluation.base.core.notices import announce
from evaluation.base.core.recording import check_event_day
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.seats.levels import one_each
from evaluation.base.roster.seats.terms import terms_between
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.result.grading.withdrawing import WITHDRAW_RESULT
from evaluation.outcomes.points.errors import (
    DraftExists,
    LedgerBusy,
    NeverScores,
    NoSuchItem,
    NoTable,
    QuarterNotOver,
    QuarterShown,
    StillChecking,
)
from evaluation.outcomes.points.ledger.entering import (
    AT_ONCE,
    LedgerRow,
    Replaced,
    enter_rows,
    meaning_of,
    records_of,
    set_replaced,
)
from evaluation.outcomes.points.ledger.posting import count_year, counts_quickly, lock_ledger
from evaluation.outcomes.points.ledger.questions import ask_about, choices_waited_for, questions_of
from evaluation.outcomes.points.ledger.sealing import seal
from evaluation.outcomes.points.models import (
    Entry,
    LedgerImport,
    PointsTable,
    Quarter,
    QuarterLine,
    SourceChoice,
    YearScore,
)
from evaluation.outcomes.points.queries import attendance_in, counted_mandates, table_of
from evaluation.outcomes.points.reach import dead_lines
from evaluation.outcomes.points.rules import LEAST_MONTHS, ZERO, Table, ranks_of
from evaluation.outcomes.points.schemes import table_data
from evaluation.outcomes.points.states import ANSWERS, TableState
from evaluation.outcomes.points.terms import months_served
from evaluation.outcomes.points.transitions import (
    ADOPT,
    ASK_TO_PUBLISH,
    CHOOSE_SOURCES,
    COUNT,
    DISCARD,
    DRAW_UP,
    EDIT,
    ENTER,
    IMPORT_LEDGER,
    PUBLISH,
    SHOW,
    TAKE_BACK_ADOPTION,
    TAKE_BACK_PUBLICATION,
    WITHDRAW_QUARTER,
)
from evaluation.work.duty.errors import DayAhead
from evaluation.work.duty.models import Activity, Attendance, Month, Record
from evaluation.work.duty.queries import attended, facts_of
from evaluation.work.duty.records.adding import month_of
from evaluation.work.duty.records.mandates import mandate_on
from evaluation.work.duty.states import ActivityState, RecordState
from evaluation.work.duty.transitions import ADD, COUNT_AT_ONCE, DELETE_RECORD, RECORD_ATTENDANCE, VERIFY

ARRIVALS = frozenset(step.name for step in (ADD, VERIFY, COUNT_AT_ONCE, RECORD_ATTENDANCE))

# -- Drafting and adopting points tables.


@action(DRAW_UP)
def draw_up_table(*, congress: Congress, rules: Table, by: Membership) -> Logged[PointsTable]:
    """Create a draft from existing rules. Raises DraftExists."""
    if congress.points_tables.filter(state=TableState.DRAFT).exists():
        raise DraftExists
    year = timezone.localdate().year
    table = PointsTable.objects.create(congress=congress, year=year, data=table_data(rules))
    return Logged(table, {"from": rules.key}, table)


@action(EDIT)
def edit_table(*, table: PointsTable, rules: Table, lock_version: int, by: Membership) -> Logged[PointsTable]:
    """Replace the rules of a draft. `lock_version` is the one that the writer saw. Raises ChangedMeanwhile."""
    if table.lock_version != lock_version:
        raise ChangedMeanwhile
    table.data, table.lock_version = table_data(rules), lock_version + 1
    table.save(update_fields=["data", "lock_version"])
    return Logged(table, {"lines": len(list(rules.lines))})


@action(DISCARD)
def discard_table(*, table: PointsTable, by: Membership) -> Logged[PointsTable]:
    return Logged(table)


@action(ADOPT)
def adopt_table(*, table: PointsTable, year: int, basis: str, by: Membership) -> Logged[PointsTable]:
    """Adopt a draft with effect from `year` and enqueue a recount. `basis` says who adopted it and when.

    Years before last year are only recounted on request. Raises NeverScores.
    """
    if dead := [dead.line.title for dead in dead_lines(table.rules)]:
        raise NeverScores(titles=join_words(dead))
    this_year, congress = timezone.localdate().year, table.congress_id
    for counted in range(max(year, this_year - 1), this_year + 1):
        facts = {"year": counted, "congress": congress}
        key = f"points:by:{table.pk}:{table.lock_version}:{counted}"
        jobs.enqueue(kind="points.count", key=key, congress_id=congress, facts=facts)
    table.year, table.basis, table.adopted_at, table.adopted_by = year, basis, timezone.now(), by
    table.save(update_fields=["year", "basis", "adopted_at", "adopted_by"])
    return Logged(table, {"year": year})


# -- Entering points by hand, and bringing in a ledger that was kept elsewhere.


@action(ENTER)
def enter_points(
    *,
    mandate: Mandate,
    line: str,
    day: date,
    by: Membership,
    quantity: Decimal = Decimal(1),
    role: str = "",
    title: str = "",
) -> Logged[Record]:
    """Enter one item of the table (`line` is its code), once. Raises DayAhead, NoTable, NoSuchItem."""
    congress = mandate.deputy.congress
    check_event_day(day, ahead=DayAhead)
    if (table := table_of(congress, day.year)) is None:
        raise NoTable(year=day.year)
    rules = table.rules
    if (item := next((item for item in rules.lines if item.code == line and not item.granted), None)) is None:
        raise NoSuchItem(year=day.year)
    row = LedgerRow(
        mandate_on(mandate, day).pk,
        day.isoformat(),
        *meaning_of(rules, item, role),
        str(quantity),
        clean_text(title, 120) or item.title,
    )
    record, made = Record.objects.get_or_create(
        **row.columns,
        source=None,
        state=RecordState.VERIFIED,
        defaults={"congress": congress, "month": month_of(congress, day)},
    )
    count_again(congress, [day.year], f"entered:{record.pk}")
    return Logged(record, {"kind": record.kind} if made else None, record)


@action(IMPORT_LEDGER)
def import_ledger(
    *,
    congress: Congress,
    rows: Sequence[LedgerRow],
    by: Membership,
    replaces: Replaced | None = None,
    years: Iterable[int] = (),
    choices: Sequence[SourceChoice] = (),
) -> Logged[LedgerImport]:
    """Take in all rows or none. A long ledger is left to a job, which shows its progress. Raises LedgerBusy.

    A corrected ledger `replaces` earlier records, which are of these `years`. The unsaved `choices` say what
    counts of the ledger's items.
    """
    if congress.ledger_imports.filter(counts_since=None, undone_at=None).exists():
        raise LedgerBusy
    years = sorted({*years, *(int(row.day[:4]) for row in rows), *(choice.first_day.year for choice in choices)})
    imported = LedgerImport.objects.create(congress=congress, rows=list(rows), years=years, replaces=replaces, by=by)
    for choice in choices:
        choice.ledger = imported
        choice.save()
    if len(rows) + _size_of(replaces) <= AT_ONCE:
        enter_rows(imported)
        count_again(congress, years, imported.source)
    else:
        jobs.enqueue(
            kind="points.import",
            key=f"points:{imported.source}",
            congress_id=congress.pk,
            of=len(rows),
            facts={"import": imported.pk},
        )
    return Logged(imported, {"rows": len(rows)} | ({"replaced": _size_of(replaces)} if replaces else {}))


def _size_of(replaced: Replaced | None) -> int:
    return sum(map(len, replaced["withdrawn"].values())) + len(replaced["rescored"]) if replaced else 0


def withdraw_ledger(imported: LedgerImport, by: Membership) -> None:
    """Withdraw its records and bring back those that it replaced. The next count posts the counter-entries."""
    IMPORT_LEDGER.lock(by, imported.congress)
    lock_ledger(imported.congress)
    if LedgerImport.objects.filter(pk=imported.pk, counts_since__isnull=False, undone_at=None).exists():
        set_replaced(imported.replaces, undo=True)
    LedgerImport.objects.filter(pk=imported.pk).update(undone_at=timezone.now(), rows=[])
    disputed = set(records_of(imported).filter(state=RecordState.DISPUTED).values_list("month", flat=True))
    withdrawn = records_of(imported).update(state=RecordState.WITHDRAWN)
    todos.refresh(Month, list(disputed))
    is_long = withdrawn + _size_of(imported.replaces) > AT_ONCE
    count_again(imported.congress, imported.years, f"{imported.source}undone", later=is_long)


@action(CHOOSE_SOURCES)
def choose_sources(
    *, congress: Congress, year: int, sources: Mapping[int, str], claims: Mapping[str, bool], by: Membership
) -> Logged[None]:
    """Store what counts, by the ID of each choice, and whether approved `claims` count beside a ledger, by key."""
    lock_ledger(congress)
    changed = {}
    for sides in questions_of(congress, year):
        choice = sides.choice
        before, keys = (choice.source, choice.claims), [claim.key for claim in sides.claims]
        if (source := sources.get(choice.pk)) in ANSWERS and source != choice.source:
            choice.source, choice.claims = source, dict.fromkeys(keys, False)  # its total included them
        else:
            choice.claims = choice.claims | {key: claims[key] for key in keys if key in claims}
        if (choice.source, choice.claims) != before:
            choice.save(update_fields=["source", "claims"])
            changed[choice.line] = choice.source
    if not changed:
        return Logged(None, None)
    count_again(congress, [year], f"sources:{uuid4().hex[:12]}")
    return Logged(None, {"year": year, "rows": len(changed)})


def ask_about_arrivals(by: Membership, action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Listens to the audit log: a record or attendance that waits for a choice of source makes a to-do at once.

    What other apps record is found by the next count.
    """
    if action not in ARRIVALS:
        return
    keys = [target.pk for target in targets if isinstance(target, Record)]
    activities = [target.pk for target in targets if isinstance(target, Activity)]
    records = Record.objects.filter(pk__in=keys, state=RecordState.VERIFIED)
    attendances = Attendance.objects.filter(activity__in=activities, activity__state=ActivityState.HELD)
    ask_about(choices_waited_for(by.congress_id, chain(facts_of(records), attended(attendances))))


def count_again(congress: Congress, years: Iterable[int], key: str, *, later: bool = False) -> None:
    for year in years:
        if not later and counts_quickly(congress, year):
            count_year(congress, year)
        else:
            facts = {"year": year, "congress": congress.pk}
            jobs.enqueue(kind="points.count", key=f"points:{key}:{year}", congress_id=congress.pk, facts=facts)


# -- Counting, and publishing the points of a quarter.


LAST = 4  # the fourth quarter's total is the year's total
CHECK = gettext_noop("Check your points for quarter %(quarter)s of %(year)s. They will be published after %(date)s.")


@action(COUNT)
def count_now(*, congress: Congress, year: int, by: Membership) -> Logged[Job]:
    """Enqueue a job to update the year's ledger. Raises NoTable."""
    if table_of(congress, year) is None:
        raise NoTable(year=year)
    key = f"points:{congress.pk}:{year}:{timezone.now():%Y%m%d%H%M%S}"
    return Logged(
        jobs.enqueue(
            kind="points.count", key=key, congress_id=congress.pk, facts={"year": year, "congress": congress.pk}
        ),
        None,
    )


@action(SHOW)
def show_quarter(*, congress: Congress, year: int, number: int, check_until: date, by: Membership) -> Logged[Quarter]:
    """Ask all deputies to check their points. Raises NoTable, QuarterNotOver, QuarterShown."""
    if table_of(congress, year) is None:
        raise NoTable(year=year)
    if congress.points_quarters.filter(year=year, number=number).exists():
        raise QuarterShown
    quarter = Quarter(congress=congress, year=year, number=number, check_until=check_until)
    if quarter.last_day >= timezone.localdate():
        raise QuarterNotOver(day=date_format(quarter.last_day, "DATE_FORMAT"))
    quarter.save()
    deputies = Membership.objects.filter(congress=congress, role=Role.DEPUTY, ended_at=None)
    announce(
        congress_id=congress.pk,
        to=deputies.values_list("user_id", flat=True),
        key=f"points:{quarter.pk}",
        text=CHECK,
        facts={"quarter": number, "year": year, "date": check_until},
        link=f"{reverse('points')}?year={year}",
        due_on=check_until,
    )
    return Logged(quarter, {"quarter": str(quarter)}, quarter)


@action(ASK_TO_PUBLISH)
def ask_to_publish(*, quarter: Quarter, by: Membership) -> Logged[Job]:
    """Enqueue a job to recount, seal and publish. Raises StillChecking."""
    if quarter.publish_from > timezone.localdate():
        raise StillChecking(day=date_format(quarter.publish_from, "DATE_FORMAT"))
    facts = {"quarter": quarter.pk, "by": by.pk}
    key = f"points:publish:{quarter.pk}:{timezone.now():%Y%m%d%H%M%S}"
    return Logged(jobs.enqueue(kind="points.publish", key=key, congress_id=quarter.congress_id, facts=facts), None)


@action(PUBLISH)
def publish_quarter(*, quarter: Quarter, by: Membership) -> Logged[Quarter]:
    """Seal the ledger and save a snapshot of each deputy's points."""
    quarter.seal = seal(quarter.congress)
    quarter.published_at, quarter.published_by = timezone.now(), by
    quarter.save(update_fields=["seal", "published_at", "published_by"])
    lines = QuarterLine.objects.bulk_create(_lines(quarter), batch_size=1000)
    return Logged(quarter, {"lines": len(lines), "digest": quarter.seal.digest if quarter.seal else ""})


def _lines(quarter: Quarter) -> Iterator[QuarterLine]:
    """Of the terms that ran in the quarter, the sheet is about the one that has had most of the year so far."""
    new_year, first = date(quarter.year, 1, 1), date(quarter.year, quarter.number * 3 - 2, 1)
    term = next(iter(terms_between(quarter.congress_id, first, quarter.last_day, since=new_year)), None)
    serving = counted_mandates(quarter.congress, quarter.year, term).exclude(started_on__gt=quarter.last_day)
    months = {mandate.pk: months_served(mandate, quarter.year) for mandate in one_each(serving).select_related("term")}
    mandates = list(months)
    counted = Entry.objects.filter(mandate__in=mandates, year=quarter.year, day__lte=quarter.last_day)
    points = dict(counted.values("mandate").annotate(sum=Sum("points")).values_list("mandate", "sum"))
    attended = attendance_in(new_year, quarter.last_day, mandates)
    table = table_of(quarter.congress, quarter.year)
    rules = table.rules if table else None
    ranks = ranks_of([points.get(mandate, ZERO) for mandate in mandates]) if rules and rules.ranks else {}
    for mandate in mandates:
        reached = points.get(mandate, ZERO)
        band = rules.band(reached) if rules and quarter.number == LAST and months[mandate] >= LEAST_MONTHS else None
        facts = {"points": reached, "band": band.title if band else "", "rank": ranks.get(reached)}
        facts |= attended.get(mandate, {})
        yield QuarterLine(quarter=quarter, mandate_id=mandate, **facts)


# -- Taking back the adoption of a points table, and the check or publication of a quarter.


WITHDRAWN = gettext_noop("The points for quarter %(quarter)s of %(year)s have been withdrawn: %(reason)s")


@action(TAKE_BACK_ADOPTION)
def take_back_adoption(*, table: PointsTable, by: Membership, reason: str) -> Logged[PointsTable]:
    """The table is a draft again, and its years are counted by the one before it, if any. Raises DraftExists."""
    congress = table.congress
    facts: Facts = {"reason": given_reason(reason), "year": table.year, "basis": table.basis}
    if congress.points_tables.filter(state=TableState.DRAFT).exists():
        raise DraftExists
    years = sorted(set(table.entries.order_by().values_list("year", flat=True).distinct()))
    scored = set(YearScore.objects.filter(congress=congress, year__gte=table.year).values_list("year", flat=True))
    table.state, table.year, table.basis = TableState.DRAFT, timezone.localdate().year, ""
    table.adopted_at = table.adopted_by = None
    table.lock_version += 1
    table.save()
    first = congress.points_tables.filter(state=TableState.ADOPTED).order_by("year").first()
    without_table = YearScore.objects.filter(congress=congress)
    (without_table.filter(year__lt=first.year) if first else without_table).delete()
    count_again(congress, sorted({*years, *scored}), f"without:{table.pk}:{table.lock_version}")
    return Logged(table, facts)


@action(WITHDRAW_QUARTER)
def withdraw_quarter(*, quarter: Quarter, by: Membership, reason: str) -> Logged[None]:
    """The deputies need not check it, and are told why. It can be shown anew."""
    words = given_reason(reason)
    Notice.objects.filter(congress=quarter.congress_id, about=f"points:{quarter.pk}").delete()
    _tell_deputies(quarter, "withdrawn", words)
    Quarter.objects.filter(pk=quarter.pk).delete()
    return Logged(None, {"quarter": str(quarter), "reason": words})


@action(TAKE_BACK_PUBLICATION)
def take_back_publication(*, quarter: Quarter, by: Membership, reason: str) -> Logged[Quarter]:
    """The published totals go. The seal stays, as the ledger behind it is unchanged and the next one follows it."""
    words, digest = given_reason(reason), quarter.seal.digest if quarter.seal else ""
    _tell_deputies(quarter, f"{quarter.published_at:%Y%m%d%H%M%S}", words)
    quarter.lines.all().delete()
    quarter.seal = quarter.published_at = quarter.published_by = None
    quarter.save(update_fields=["seal", "published_at", "published_by"])
    return Logged(quarter, {"reason": words, "digest": digest})


def _tell_deputies(quarter: Quarter, once: str, reason: str) -> None:
    deputies = Membership.objects.filter(congress=quarter.congress_id, role=Role.DEPUTY, ended_at=None)
    announce(
        congress_id=quarter.congress_id,
        to=deputies.values_list("user", flat=True),
        text=WITHDRAWN,
        outward=False,
        key=f"points:{quarter.pk}:{once}",
        facts={"quarter": quarter.number, "year": quarter.year, "reason": reason},
        link=f"{reverse('points')}?year={quarter.year}",
    )


def count_without_withdrawn(by: Membership, action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Listens to the audit log: the points of a report whose result was withdrawn go at once."""
    reported = [about for about in targets if isinstance(about, Assessment)] if action == WITHDRAW_RESULT else []
    if reported and YearScore.objects.filter(mandate__in=[about.mandate_id or 0 for about in reported]).exists():
        count_again(by.congress, [reported[0].plan.year], f"withdrawn:{uuid4().hex[:12]}")


def count_without_deleted(by: Membership, action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Listens to the audit log: the points of a deleted duty record go at once."""
    for record in targets if action == DELETE_RECORD.name else ():
        if isinstance(record, Record) and YearScore.objects.filter(mandate=record.mandate_id).exists():
            count_again(by.congress, [record.day.year], f"deleted:{record.pk}")
