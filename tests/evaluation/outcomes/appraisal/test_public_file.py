"""What everybody may read of a deputy's term."""

from datetime import date

from evaluation.outcomes.appraisal.public_file import public_years
from evaluation.work.duty.models import DutyYear
from evaluation.work.duty.records.adding import record
from tests.people import People


def test_it_tells_what_was_done_and_nothing_that_was_missed(people: People) -> None:
    mandate = people.deputy_mandate
    for year, came in ((2025, 9), (2026, 4)):
        DutyYear.objects.create(mandate=mandate, congress=people.town, year=year, invited=12, came=came, excused=2)
    for number, kind in enumerate(("suggestion", "motion", "honour", "breach", "absent")):
        record(mandate=mandate, kind=kind, day=date(2026, 5, 6), title="履职先进个人", source=f"test:{number}")
    latest, first = public_years(mandate)
    assert (latest.year, latest.came, latest.suggested, latest.honours) == (2026, 4, 2, ["履职先进个人"])
    assert (first.year, first.came, first.suggested, first.honours) == (2025, 9, 0, [])
