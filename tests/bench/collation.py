"""The screen on which 400 opinions about one deputy are collated, and its buttons. On SQLite.

python -m tests.bench.collation
"""

import sys
import tempfile
from collections.abc import Callable
from datetime import date
from itertools import cycle, islice
from pathlib import Path

from django.db import transaction

from tests.bench.budgets import PAGE_MS
from tests.bench.pages import ROUNDS, milliseconds_of, set_up, within
from tests.evaluation.cycle.opinion.pairs import TUNED_ON, labelled

OPINIONS = 400


def taken_back(press: Callable[[], object]) -> float:
    with transaction.atomic():
        spent = milliseconds_of(press)
        transaction.set_rollback(True)
    return spent


def main() -> int:
    with tempfile.TemporaryDirectory() as folder:
        set_up(Path(folder))
        from evaluation.cycle.opinion.models import Opinion  # noqa: PLC0415 - after django.setup()
        from tests.evaluation.cycle.opinion.screen import Screen  # noqa: PLC0415
        from tests.factories import make_assessment, make_plan  # noqa: PLC0415
        from tests.people import make_people, sign_in  # noqa: PLC0415

        people = make_people()
        about, browser = make_assessment(make_plan(people.town), people.deputy_mandate), sign_in(people.insider)
        Screen(browser, about)  # loads the templates
        texts = islice(cycle(text for path in TUNED_ON for text, _label in labelled(path)), OPINIONS)
        first, *_others = Opinion.objects.bulk_create(
            Opinion(
                assessment=about,
                channel="visit",
                heard_on=date(2026, 11, 8),
                state="unread",
                is_problem=number % 4 > 0,
                text=f"{text}（{number}）" + "，电话13912345678" * (number % 10 == 9),
            )
            for number, text in enumerate(texts)
        )
        sys.stdout.write(f"the first opening: {milliseconds_of(lambda: Screen(browser, about)):.0f} ms\n")
        screen = Screen(browser, about)
        quick, fields = within([(people.insider, screen.address)]), screen.fields()
        for step in ("alone", "release_all"):
            data = fields | {"do": step, "ticked": [str(first.pk)] * (step == "alone")}
            times = sorted(taken_back(lambda sent=data: browser.post(screen.address, sent)) for _ in range(ROUNDS))
            sys.stdout.write(f"{step}: {times[ROUNDS // 2]:.0f} ms\n")
            quick &= times[ROUNDS // 2] <= PAGE_MS
    return 0 if quick else 1


if __name__ == "__main__":
    sys.exit(main())
