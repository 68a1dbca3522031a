"""Counting a city's year of points on a worker, and the pages that show points and appraisals.

    python -m tests.bench.points

10,000 deputies with 200 activities each, beside a town's 40; `tests.bench.city` says what is made up.
"""

import sys
import time
from typing import TYPE_CHECKING

from tests.bench.city import DEPUTIES, city, compare
from tests.bench.duty import page
from tests.bench.pages import age_database

if TYPE_CHECKING:
    from evaluation.base.roster.models import Membership

MINUTES = 10  # at most, for two million attendances


def count(by: Membership) -> float:
    """Adopt a table, if there is none, and bring the ledger of this year up to date; return the minutes."""
    from django.utils import timezone  # noqa: PLC0415 - after django.setup()

    from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal  # noqa: PLC0415
    from evaluation.outcomes.points.actions import adopt_table, draw_up_table  # noqa: PLC0415
    from evaluation.outcomes.points.ledger.posting import count_year  # noqa: PLC0415
    from evaluation.outcomes.points.queries import table_of  # noqa: PLC0415
    from evaluation.outcomes.points.schemes import presets  # noqa: PLC0415

    year = timezone.localdate().year
    if table_of(by.congress, year) is None:
        draft = draw_up_table(congress=by.congress, rules=presets()["shigu"], by=by)
        adopt_table(table=draft, year=year, basis="主席团通过", by=by)
    started, worked = time.monotonic(), time.process_time()
    entries = count_year(by.congress, year)
    minutes, own = (time.monotonic() - started) / 60, (time.process_time() - worked) / 60
    sys.stdout.write(f"{by.congress}: {entries} entries in {minutes:.1f} min, {own:.1f} of the processor\n")
    if not by.congress.appraisals.exists():
        begin_appraisal(congress=by.congress, year=year, scheme="halves", by=by)
    return minutes


def appraisal(who: Membership) -> str:
    from django.urls import reverse  # noqa: PLC0415 - after django.setup()

    return reverse("appraisal", args=[who.congress.appraisals.get().code])


def duty_file(who: Membership) -> str:
    from django.urls import reverse  # noqa: PLC0415 - after django.setup()

    from evaluation.base.roster.models import Mandate  # noqa: PLC0415

    own = (
        Mandate.objects.filter(deputy=who.deputy_id)
        if who.deputy_id
        else Mandate.objects.filter(deputy__congress=who.congress_id)
    )
    return reverse("duty_file", args=[own.earliest("pk").pk])


def main() -> int:
    with city() as who:
        sys.stdout.write(f"{DEPUTIES} deputies, twice: the second time nothing is new\n")
        minutes = max(count(who[name]) for name in ("small office", "office", "office"))
        age_database()
        pages = [
            ("office", page("points")),
            ("office", page("points", "?sort=-points")),
            ("office", page("points_rules")),
            ("office", page("quarters")),
            ("office", appraisal),
            ("office", page("allowances")),
            ("deputy", page("points")),
            ("deputy", duty_file),
        ]
        return 0 if compare(pages, who) and minutes <= MINUTES else 1


if __name__ == "__main__":
    raise SystemExit(main())
