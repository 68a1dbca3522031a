"""Importing 1,000 suggestions against 100: ten times the rows may take ten times as long.

    python -m tests.bench.suggestion_import

In process, on a throwaway SQLite. Word files are read apart, in the background, and are not measured here.
"""

import re
import sys
import tempfile
import time
from pathlib import Path

from tests.bench.budgets import TENFOLD
from tests.bench.pages import set_up

DEPUTIES, UNITS, SIZES = 300, 40, (100, 1000)
WARM_UP = 300  # rows that are not counted: the first import compiles templates and makes the units


def seconds_for(clerk, names, count):
    from django.core.files.uploadedfile import SimpleUploadedFile  # noqa: PLC0415 - after django.setup()
    from django.urls import reverse  # noqa: PLC0415
    from django.utils.timezone import localdate  # noqa: PLC0415

    from evaluation.work.suggestion.models import Suggestion  # noqa: PLC0415
    from tests.tables import workbook  # noqa: PLC0415
    from workflows.jobs.run import run_due  # noqa: PLC0415

    rows = [
        (
            n,
            f"关于修复第{n}村{count}盏路灯的建议",
            "、".join(names[(n + k) % DEPUTIES] for k in range(1 + n % 3)),
            f"第{n % UNITS}局",
        )
        for n in range(1, count + 1)
    ]
    table = SimpleUploadedFile("建议.xlsx", workbook(("编号", "标题", "提出代表", "承办单位"), *rows))
    session = {"series": f"{count}件的会议", "raised_on": localdate(), "handed_over_on": localdate()}
    started = time.monotonic()
    preview = clerk.post(reverse("import_suggestions"), {"file": table, **session}, follow=True)
    previewed = time.monotonic()
    clerk.post(preview.request["PATH_INFO"], {"confirm": re.findall(r'name="confirm" value="(\w+)"', preview.text)[0]})
    run_due()  # a long table is saved by a worker
    saved = time.monotonic()
    assert Suggestion.objects.filter(series=session["series"]).count() == count
    sys.stdout.write(f"{count} suggestions: preview {previewed - started:.1f} s, saving {saved - previewed:.1f} s\n")
    return saved - started


def main() -> int:
    with tempfile.TemporaryDirectory() as throwaway:
        set_up(Path(throwaway))
        from tests.people import make_deputy, make_people, sign_in  # noqa: PLC0415 - after django.setup()

        people = make_people()
        names = [f"甄{chr(0x5B80 + n)}{chr(0x6C40 + n)}" for n in range(DEPUTIES)]
        for name in names:
            make_deputy(people.town, people.term, name)
        seconds_for(sign_in(people.insider), names, WARM_UP)
        few, many = (seconds_for(sign_in(people.insider), names, count) for count in SIZES)
    sys.stdout.write(f"{many / few:.1f} times (budget: {TENFOLD})\n")
    return 0 if many <= few * TENFOLD else 1


if __name__ == "__main__":
    raise SystemExit(main())
