"""Saving each whole sheet of a plan, for 12 deputies and for 120: processor time and queries a row. On SQLite.

    python -m tests.bench.saves             # or name some: measures progress

Each deputy has four opinions, four measures and one public matter. The time is that of the whole request. Savepoints
count as queries.
"""

import sys
import tempfile
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from django.db import transaction

from tests.bench.budgets import QUERIES_A_ROW, SAVE_SECONDS
from tests.bench.pages import milliseconds_of, set_up

if TYPE_CHECKING:
    from collections.abc import Sequence

A_DEPUTY, ROUNDS = 4, 2


class Cost(NamedTuple):
    rows: int
    queries: int
    seconds: float  # of the fastest round

    def __str__(self) -> str:
        return f"{self.rows} rows, {self.seconds:.2f} s, {self.queries} queries, {self.queries / self.rows:.1f} a row"


def cost_of(name: str, deputies: int) -> Cost:
    from tests.filled_sheets import SHEETS, Year  # noqa: PLC0415 - after django.setup()
    from tests.people import make_people  # noqa: PLC0415

    with transaction.atomic():
        sheet = SHEETS[name](Year(make_people(), deputies, A_DEPUTY))
        queries = sheet.queries()  # it pays for the warming up
        seconds = min(map(milliseconds_of, [partial(sheet.save, is_kept=False)] * ROUNDS)) / 1000
        transaction.set_rollback(True)
    return Cost(sheet.rows, queries, seconds)


def main(names: Sequence[str]) -> int:
    over = 0
    with tempfile.TemporaryDirectory() as folder:
        set_up(Path(folder))
        from tests.filled_sheets import SHEETS  # noqa: PLC0415 - after django.setup()

        for name in names or SHEETS:
            for deputies, most in SAVE_SECONDS.items():
                cost = cost_of(name, deputies)
                is_over = cost.seconds > most or cost.queries > QUERIES_A_ROW * cost.rows
                sys.stdout.write(f"{name}, {deputies} deputies: {cost}{' <' * is_over}\n")
                sys.stdout.flush()
                over += is_over
    limits = ", ".join(f"{most} s for {deputies} deputies" for deputies, most in SAVE_SECONDS.items())
    sys.stdout.write(f"budget: {limits}, and {QUERIES_A_ROW} queries a row\n")
    return int(bool(over))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
