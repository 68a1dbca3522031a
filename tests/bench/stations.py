"""Pages about stations where ten years have heard 1.9 million concerns, and those that everybody reads.

    python -m tests.bench.stations

In process, on a throwaway SQLite; CONCERNS sets another number, BENCH_DATA names a folder kept for the next run,
DATABASE_URL an empty PostgreSQL database on this machine.
"""

import os
import sys
import tempfile
import time
from datetime import timedelta
from itertools import product
from pathlib import Path
from typing import Any

from django.db import connection, transaction
from django.utils import timezone

from tests.bench.pages import age_database, set_up, within

CONCERNS, STATIONS, DAYS = int(os.environ.get("CONCERNS", "1920000")), 200, 3650
SUBJECTS = ("路灯不亮", "垃圾没人清运", "水管漏水", "公交班次太少", "树枝挡路", "井盖松动", "噪声扰民", "停车太乱")
A_CONCERN = """
WITH RECURSIVE n(i) AS (SELECT CAST(1 AS BIGINT) UNION ALL SELECT i + 1 FROM n WHERE i < {concerns}),
made AS (SELECT i, day, id < {days} - 20 AS old FROM n JOIN days ON id = i * {days} / {concerns})
"""
CASES = """INSERT INTO cases_case (id, code, congress_id, title, made_at) {made}
SELECT i, 'c' || i, {congress}, (i % 900) || '号院' || (SELECT words FROM concerns WHERE id = i % 8), day FROM made"""
HEARD = """INSERT INTO station_concern
(case_ptr_id, station_id, number, channel, state, made_on, clock_from, takes_longer, was_late, passed_to, phone, doubt,
 code_digest, sender, text) {made}
SELECT i, {first} + i % {stations}, i / {stations} + 1, 'desk',
CASE WHEN old THEN CASE i % 10 WHEN 0 THEN 'referred' WHEN 1 THEN 'answered' ELSE 'solved' END
     ELSE CASE i % 4 WHEN 0 THEN 'heard' WHEN 1 THEN 'passed_on' ELSE 'answered' END END,
day, day, false, i % 30 = 0, '', '', '', 'd' || i, '', '夜里看不见路，请派人来看看。' FROM made"""
TEXTS = """INSERT INTO cases_casetext (case_id, pairs)
SELECT id, (id % 900) || ' heard{congress} station' || ({first} + id % {stations}) || ' '
|| (SELECT pairs FROM concerns WHERE concerns.id = cases_case.id % 8) FROM cases_case"""


def fill(people: Any) -> None:
    from evaluation.base.core.free_text.search import pairs_of  # noqa: PLC0415 - after django.setup()
    from evaluation.work.station.concerns.sums import sum_up  # noqa: PLC0415
    from evaluation.work.station.models import Station  # noqa: PLC0415

    Station.objects.bulk_create(
        Station(congress=people.town, name=f"第{n}联络站", address=f"第{n}街", heard=CONCERNS // STATIONS)
        for n in range(STATIONS)
    )
    first = Station.objects.earliest("pk")
    first.deputies.add(people.deputy_mandate)
    made = A_CONCERN.format(concerns=CONCERNS, days=DAYS)
    values = {"made": made, "congress": people.town.pk, "first": first.pk, "stations": STATIONS}
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute("CREATE TEMP TABLE days (id INTEGER PRIMARY KEY, day DATE)")
        days = [(DAYS - back, timezone.localdate() - timedelta(back)) for back in range(DAYS + 1)]
        cursor.executemany("INSERT INTO days VALUES (%s, %s)", days)
        cursor.execute("CREATE TEMP TABLE concerns (id INTEGER PRIMARY KEY, words TEXT, pairs TEXT)")
        for number, words in enumerate(SUBJECTS):
            cursor.execute("INSERT INTO concerns VALUES (%s, %s, %s)", [number, words, pairs_of(words, "夜里看不见路")])
        for statement in (CASES, HEARD, TEXTS):
            cursor.execute(statement.format(**values))
    age_database()
    with transaction.atomic():
        for station, year in product(Station.objects.all(), {day.year for _number, day in days}):
            sum_up(station.pk, year)


def main() -> int:
    with tempfile.TemporaryDirectory() as throwaway:
        set_up(Path(os.environ.get("BENCH_DATA", throwaway)))
        from django.urls import reverse  # noqa: PLC0415 - after django.setup()

        from evaluation.base.roster.models import Membership  # noqa: PLC0415
        from evaluation.outcomes.public.models import Site  # noqa: PLC0415
        from evaluation.outcomes.public.states import Part  # noqa: PLC0415
        from evaluation.work.station.models import Concern  # noqa: PLC0415
        from tests.people import make_people  # noqa: PLC0415

        if not Concern.objects.exists():
            started = time.monotonic()
            fill(make_people())
            sys.stdout.write(f"{CONCERNS} concerns: made in {time.monotonic() - started:.0f} s\n")
        office, deputy = (Membership.objects.get(user__username=name) for name in ("heqing", "tangxiaoxi"))
        last, heard = Concern.objects.latest("pk"), reverse("concerns")
        pages = [
            (office, reverse("stations")),
            (office, reverse("station", args=[last.station.code])),
            *((who, heard) for who in (office, deputy)),
            *((office, f"{heard}{asked}") for asked in ("?show=all", f"?station={last.station.code}")),
            (office, reverse("concern", args=[last.code])),
            (office, reverse("stars")),
            *((office, f"{reverse('figures')}?about={about}") for about in ("stations", "years")),
            *((who, f"{heard}?q={words}") for who in (office, deputy) for words in ("路灯", "看不见", "17")),
            *((who, f"{reverse('find')}?q=路灯") for who in (office, deputy)),
            (office, reverse("my_todos")),
        ]
        site, _new = Site.objects.get_or_create(
            congress=office.congress, defaults={"parts": dict.fromkeys(Part.values, "2026-01-01")}
        )
        names = ("home", "deputies", "plan", "suggestions", "promises", "results")
        everybody = [reverse(f"public_{name}", args=[site.congress.code]) for name in names]
        pages += [(None, url) for url in (*everybody, reverse("meet", args=[last.station.code]))]
        quick = within(pages)
    return 0 if quick else 1


if __name__ == "__main__":
    raise SystemExit(main())
