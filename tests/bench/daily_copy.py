"""How long pages wait while a laptop makes its daily copy and writes it to the second place.

    python -m tests.bench.daily_copy

A county with 15 towns and ten years, on SQLite, with 200 MB of files. As under `serve`, another process makes the copy.
"""

import os
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from django.core.files.base import ContentFile
from django.core.files.storage import default_storage

from tests.bench.budgets import COPY_DELAY_SECONDS
from tests.bench.pages import age_database, set_up

FILES, FILE_BYTES = 1000, 200_000
WORKER = """
import django; django.setup()
from config.backups import copies, routine
routine.copy_if_due(None)
routine.deliver(None)
assert copies.latest_good_copy()
"""


def seconds_with_or_for_a_processor() -> float:
    """How long this thread has run, or waited to run. The rest of its time it waits for locks and the disk."""
    running, waiting, _slices = Path("/proc/thread-self/schedstat").read_text().split()
    return (int(running) + int(waiting)) / 1e9


def main() -> int:
    with tempfile.TemporaryDirectory() as data, tempfile.TemporaryDirectory() as stick:
        os.environ.pop("DATABASE_URL", None)
        set_up(Path(data))
        from config.backups import file, second_place  # noqa: PLC0415 - after django.setup()
        from evaluation.base.roster.models import Congress, Deputy, Membership  # noqa: PLC0415
        from evaluation.base.roster.states import Level  # noqa: PLC0415
        from tests.large import YEARS, _congress  # noqa: PLC0415
        from tests.people import sign_in  # noqa: PLC0415
        from voting.database import scrub  # noqa: PLC0415

        county = _congress("county", Level.COUNTY, None, YEARS)
        for town in range(15):
            _congress(f"town{town}", Level.TOWN, county, YEARS)
        for number in range(FILES):
            default_storage.save(f"scans/{number}.jpg", ContentFile(os.urandom(FILE_BYTES)))
        age_database()
        scrub()
        file.make_key()
        folder = second_place.choose(Path(stick))
        browser = sign_in(Membership.objects.get(congress=county, role="organiser"))

        blocked: list[float] = []

        def save_and_look() -> float:
            began, busy = time.monotonic(), seconds_with_or_for_a_processor()
            Deputy.objects.create(congress=Congress.objects.last(), name="示例代表")
            assert browser.get("/").status_code == 200
            took = time.monotonic() - began
            blocked.append(took - (seconds_with_or_for_a_processor() - busy))
            return took

        usual = statistics.median(save_and_look() for _ in range(20))
        blocked.clear()
        began, meanwhile = time.monotonic(), []
        with subprocess.Popen([sys.executable, "-c", WORKER], env=os.environ | {"RUN_BY_SERVE": "yes"}) as worker:
            while worker.poll() is None:
                meanwhile.append(save_and_look())
                time.sleep(0.1)
        assert not worker.returncode
        assert len(list(folder.iterdir())) == 1
        delay, megabytes = max(meanwhile) - usual, (Path(data) / "db.sqlite3").stat().st_size / 1e6
        sys.stdout.write(
            f"copy of a database of {megabytes:.0f} MB: {time.monotonic() - began:.0f} s; longest delay of "
            f"{len(meanwhile)} saves with a page: {delay:.2f} s (budget: {COPY_DELAY_SECONDS}); "
            f"usual time: {usual:.2f} s; longest wait for locks and the disk: {max(blocked):.2f} s\n"
        )
    return 0 if delay <= COPY_DELAY_SECONDS else 1


if __name__ == "__main__":
    raise SystemExit(main())
