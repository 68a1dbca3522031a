"""A city's congress of 10,000 deputies with ten years behind it, beside one of 40: for benches of pages and counting.

This year everybody was invited to all 200 activities: two million attendances. Before, an activity concerned one in
ten, as most are for some groups only: 1.8 million more. DEPUTIES sets another number of people; BENCH_DATA names a
folder in which the database is kept for the next run, DATABASE_URL an empty PostgreSQL database on this machine.
"""

import os
import statistics
import sys
import tempfile
import time
from contextlib import contextmanager
from datetime import UTC, date, datetime, timedelta
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from tests.bench.budgets import PAGE_MS, PAGE_QUERIES
from tests.bench.pages import BUDGET, age_database, milliseconds_of, queries_of, set_up

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator

    from evaluation.base.roster.models import Congress, Membership, Term

DEPUTIES, FEW = int(os.environ.get("DEPUTIES", "10000")), 40
ACTIVITIES, YEARS, IN_A_GROUP = 200, 10, 100
ROUNDS = 7

ATTENDANCES = """
INSERT INTO duty_attendance (activity_id, mandate_id, invited, answer, leave_reason, presence, spoke, objection)
SELECT a.id, m.id, true, CASE WHEN (m.id + a.id) %% 40 = 0 THEN 'excused' ELSE '' END, '',
       CASE WHEN (m.id + a.id) %% 20 = 0 THEN 'absent' ELSE 'present' END, (m.id + a.id) %% 50 = 0, ''
FROM duty_activity a JOIN roster_mandate m ON m.term_id = %s
WHERE a.congress_id = %s AND a.begins_at >= %s AND a.begins_at < %s AND (m.id + a.id) %% %s = 0 ORDER BY a.id, m.id
"""
SUMS = """
UPDATE duty_activity SET
  invited = (SELECT count(*) FROM duty_attendance t WHERE t.activity_id = duty_activity.id),
  came = (SELECT count(*) FROM duty_attendance t WHERE t.activity_id = duty_activity.id AND t.presence = 'present')
"""
RECORDS = """
INSERT INTO duty_record
  (code, mandate_id, congress_id, month_id, kind, day, quantity, part, title, origin, source, state, made_at)
SELECT 'r' || (m.id * 1000 + n.id), m.id, n.congress_id, n.id,
       CASE m.id %% 3 WHEN 0 THEN 'opinion_collected' WHEN 1 THEN 'visit_voters' ELSE 'volunteering' END,
       n.first_day, 1, '', '走访选民', 'self', NULL, CASE WHEN n.first_day < %s THEN 'verified' ELSE 'claimed' END, %s
FROM duty_month n JOIN roster_mandate m ON m.term_id = %s
WHERE n.congress_id = %s AND n.first_day >= %s AND n.first_day < %s AND (m.id + n.id) %% 2 = 0
"""
SCORES = """
INSERT INTO points_yearscore (mandate_id, congress_id, year, claimed, points, band, talk)
SELECT m.id, %s, %s, 80, 55 + m.id %% 40, CASE WHEN m.id %% 40 < 5 THEN '待改进' ELSE '合格' END, ''
FROM roster_mandate m WHERE m.term_id = %s
"""


def members() -> dict[str, Membership]:
    """Who looks at the pages: an organiser and a deputy of the city, and the same of the small congress."""
    from evaluation.base.roster.models import Membership  # noqa: PLC0415 - after django.setup()

    names = {"heqing": "office", "tangxiaoxi": "deputy", "linju": "small office", "mosheng": "small deputy"}
    found = Membership.objects.select_related("user", "congress").filter(user__username__in=names)
    return {names[one.user.username]: one for one in found}


@contextmanager
def city() -> Iterator[dict[str, Membership]]:
    """Set the product up on the data, which is made if it is not kept; give `members`."""
    with tempfile.TemporaryDirectory() as throwaway:
        set_up(Path(os.environ.get("BENCH_DATA", throwaway)))
        if not members():
            started = time.monotonic()
            _make()
            sys.stdout.write(f"{DEPUTIES} deputies, {YEARS} years: made in {time.monotonic() - started:.0f} s\n")
        yield members()


def _make() -> None:
    from django.db import connection  # noqa: PLC0415 - after django.setup()

    from tests.people import make_people  # noqa: PLC0415

    people = make_people()
    _fill(people.town, people.term, people.insider, DEPUTIES)
    _fill(people.neighbour, people.neighbour.terms.get(), people.stranger, FEW)
    with connection.cursor() as cursor:
        cursor.execute(SUMS)
    age_database()


def _fill(congress: Congress, term: Term, by: Membership, deputies: int) -> None:
    """Two terms of five years with the same deputies."""
    from django.db import connection, transaction  # noqa: PLC0415 - after django.setup()

    from evaluation.base.roster.models import Deputy, DeputyGroup, Mandate, Term  # noqa: PLC0415

    this_year = datetime.now(UTC).year
    term.started_on = date(this_year - 4, 1, 1)
    term.save()
    before = Term.objects.create(
        congress=congress,
        number=term.number - 1,
        started_on=date(this_year - 9, 1, 1),
        ended_on=date(this_year - 5, 12, 31),
    )
    groups = DeputyGroup.objects.bulk_create(
        DeputyGroup(congress=congress, name=f"代表小组{n}", order=n + 10) for n in range(deputies // IN_A_GROUP + 1)
    )
    people = Deputy.objects.bulk_create(
        Deputy(congress=congress, name=f"代表{n}", pinyin=f"daibiao{n}", initials="db") for n in range(deputies)
    )
    Mandate.objects.bulk_create(
        Mandate(deputy=one, term=of, level=congress.level, group=groups[n % len(groups)], ended_on=of.ended_on)
        for of in (before, term)
        for n, one in enumerate(people)
    )
    with transaction.atomic(), connection.cursor() as cursor:
        for year in range(this_year - YEARS + 1, this_year + 1):
            _year(cursor, congress, before if year <= this_year - 5 else term, by, year)


def _year(cursor: object, congress: Congress, term: Term, by: Membership, year: int) -> None:
    from evaluation.base.roster.models import Mandate  # noqa: PLC0415
    from evaluation.work.duty.attendance.sums import sum_up_years  # noqa: PLC0415
    from evaluation.work.duty.models import Activity, Month  # noqa: PLC0415 - after django.setup()

    now, first, after = datetime.now(UTC), datetime(year, 1, 1, tzinfo=UTC), datetime(year + 1, 1, 1, tzinfo=UTC)
    length = (min(after, now) - first) / (ACTIVITIES + 1)
    starts = [first + length * n for n in range(ACTIVITIES)]
    Activity.objects.bulk_create(
        Activity(
            congress=congress,
            kind=("training", "inspection", "group_activity", "session")[n % 4],
            title=f"活动{n}",
            begins_at=start,
            ends_at=start + timedelta(hours=2),
            state="held",
            made_by=by,
        )
        for n, start in enumerate(starts)
    )
    Month.objects.bulk_create(
        Month(congress=congress, first_day=date(year, n, 1)) for n in range(1, 13) if date(year, n, 1) <= now.date()
    )
    run = cursor.execute  # type: ignore[attr-defined]
    run(ATTENDANCES, [term.pk, congress.pk, first.date(), after.date(), 1 if year == now.year else 10])
    run(RECORDS, [now.date().replace(day=1), now, term.pk, congress.pk, first.date(), after.date()])
    people = Mandate.objects.filter(term=term).values_list("pk", flat=True)
    sum_up_years(congress.pk, year, list(people))
    if year < now.year:
        run(SCORES, [congress.pk, year, term.pk])


def compare(pages: Iterable[tuple[str, Callable[[Membership], str]]], who: dict[str, Membership]) -> bool:
    """Open each page (who, address) in the city and in the small congress by turns; return whether all are quick.

    The share by which a page is slower where everything is larger depends on no machine; milliseconds do.
    """
    from tests.people import sign_in  # noqa: PLC0415 - after django.setup()

    quick = True
    for role, address in pages:
        visits = [partial(sign_in(who[one]).get, address(who[one]), follow=True) for one in (role, f"small {role}")]
        queries = [queries_of(visit) for visit in visits]
        spent = [[milliseconds_of(visit) for visit in visits] for _ in range(ROUNDS)]
        large, small = (statistics.median(times) for times in zip(*spent, strict=True))
        sys.stdout.write(
            f"{role} {address(who[role])}: {queries[0]} queries, {large:.0f} ms; "
            f"{large / small:.1f} × that of {FEW} deputies\n"
        )
        sys.stdout.flush()
        quick &= queries[0] <= PAGE_QUERIES and large <= PAGE_MS
    sys.stdout.write(BUDGET)
    return quick
