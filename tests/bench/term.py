"""The term's table for 600 deputies, each with points and an imported report in every earlier year."""

import statistics
import sys
import tempfile
from functools import partial
from pathlib import Path

from django.urls import reverse

from tests.bench.budgets import PAGE_MS, TERM_PAPER_MS
from tests.bench.city import ROUNDS, _fill
from tests.bench.pages import age_database, milliseconds_of, set_up

DEPUTIES = 600


def main() -> int:
    with tempfile.TemporaryDirectory() as folder:
        set_up(Path(folder))
        from evaluation.base.roster.models import PriorReport  # noqa: PLC0415 - after django.setup()
        from tests.people import make_people, sign_in  # noqa: PLC0415

        people = make_people()
        _fill(people.town, people.term, people.insider, DEPUTIES)
        PriorReport.objects.bulk_create(
            PriorReport(mandate=mandate, year=people.term.started_on.year + later, is_listed=True, grade="满意")
            for mandate in people.term.mandates.all()
            for later in range(4)
        )
        age_database()
        is_quick = True
        for name, query, budget in (("page", {}, PAGE_MS), ("Word", {"as": "word"}, TERM_PAPER_MS)):
            visit = partial(sign_in(people.insider).get, reverse("term_table"), query)
            assert visit().status_code == 200
            spent = statistics.median(milliseconds_of(visit) for _ in range(ROUNDS))
            sys.stdout.write(f"{name}: {spent:.0f} ms of processor time (budget {budget})\n")
            is_quick &= spent <= budget
        return 0 if is_quick else 1


if __name__ == "__main__":
    raise SystemExit(main())
