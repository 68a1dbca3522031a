"""The suite passes on any day at any hour: each run draws one and begins there, with every program that it starts.

The terminal names it. TEST_NOW="2028-02-29 00:07" sets it instead, and the same TEST_SEED draws the same day.
"""

import os
import time
from datetime import datetime, timedelta
from pathlib import Path
from random import Random

import pytest
import time_machine

from evaluation.base.core.calendar import SHANGHAI

YEARS = range(2027, 2041)  # public holidays are announced a year ahead: those of nearly all these years are not known


def draw(chance: Random) -> datetime:
    """Any minute of these years, or one at which dates go wrong: three times out of four."""
    year, leap_year = chance.choice(YEARS), chance.choice([year for year in YEARS if year % 4 == 0])
    day = chance.choice(
        [
            datetime(year, 1, 1, tzinfo=SHANGHAI) + timedelta(days=chance.randrange(365)),
            datetime(leap_year, 2, 29, tzinfo=SHANGHAI),
            datetime(year, 12, 31, tzinfo=SHANGHAI),
            datetime(year, 1, 1, tzinfo=SHANGHAI),
        ]
    )
    return day + timedelta(minutes=chance.choice([0, chance.randrange(24 * 60)]))


def pytest_configure(config: pytest.Config) -> None:
    if not hasattr(config, "workerinput"):  # the workers of xdist inherit both
        chance = Random(os.environ["TEST_SEED"])  # noqa: S311 - no secret
        now = os.environ.setdefault("TEST_NOW", f"{draw(chance):%Y-%m-%d %H:%M}")
        begins = datetime.fromisoformat(now).replace(tzinfo=SHANGHAI)
        os.environ["TEST_SECONDS_AHEAD"] = str(begins.timestamp() - time.time())
    time_machine.travel(time.time() + float(os.environ["TEST_SECONDS_AHEAD"])).start()


@pytest.fixture(scope="session", autouse=True)
def _programs_begin_there_too() -> None:
    paths = str(Path(__file__).parent), os.environ.get("PYTHONPATH", "")
    os.environ["PYTHONPATH"] = os.pathsep.join(filter(None, paths))  # Python runs the sitecustomize.py that it finds


def pytest_report_header() -> str:
    return f'the day of this run: TEST_NOW="{os.environ["TEST_NOW"]}"'
