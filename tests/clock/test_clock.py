import subprocess
import sys
import time
from datetime import datetime
from random import Random

from evaluation.base.core.calendar import SHANGHAI
from tests.clock.plugin import YEARS, draw


def test_a_program_that_a_test_starts_lives_on_the_same_day() -> None:
    command = [sys.executable, "-c", "import time; print(time.time())"]
    told = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    assert abs(float(told) - time.time()) < 600


def test_days_at_which_dates_go_wrong_are_drawn_often() -> None:
    chance = Random(0)  # noqa: S311 - no secret
    days = [draw(chance) for _ in range(1000)]
    assert {day.year for day in days} == set(YEARS)
    assert all(day.tzinfo is SHANGHAI for day in days)
    for month, last in ((2, 29), (12, 31), (1, 1)):
        assert 200 < sum((day.month, day.day) == (month, last) for day in days) < 300
    assert datetime(2028, 2, 29, tzinfo=SHANGHAI) in days  # at midnight itself, too
