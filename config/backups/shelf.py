"""The backup files in one folder: their names, and which of them stay.

A name ends in a running number. That number gives the order in which they were made, whatever the clock said.
"""

import re
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from django.utils import timezone

from config.backups.file import records_runs
from config.backups.keys import key_in_use, mark_of
from evaluation.base.core.installation.clock import is_date_in_doubt

# earlier releases wrote no number; a download has a key but no number, and is never deleted
NAME = re.compile(
    r"duty-(?P<month>\d{6})\d\d-\d{6}(-key\d{4}-n(?P<number>\d+))?"
    r"(?P<incomplete>-incomplete)?\.tar\.gz\.age(?P<part>\.part)?"
)


@dataclass(frozen=True, order=True, slots=True)
class Saved:
    number: int
    path: Path
    month: str
    is_complete: bool


def saved_in(folder: Path) -> list[Saved]:
    """Return the files that this program wrote, in the order in which it made them."""
    matches = ((path, NAME.fullmatch(path.name)) for path in folder.iterdir())
    return sorted(
        Saved(int(match["number"] or 0), path, match["month"], not (match["incomplete"] or match["part"]))
        for path, match in matches
        if match
    )


def name_for(made_at: datetime, number: int) -> str:
    return f"duty-{timezone.localtime(made_at):%Y%m%d-%H%M%S}-key{mark_of(key_in_use())}-n{number}.tar.gz.age"


def next_in(folder: Path) -> Path:
    """Return the path of a backup that is made now."""
    number = max((saved.number for saved in saved_in(folder)), default=0) + 1
    return folder / name_for(timezone.now(), number)


def rotate(folder: Path, *, keep: int, months: int = 0) -> None:
    """Keep the last `keep` complete backups, and the last one of each of `months` earlier months.

    Nothing is deleted while the date is in doubt.
    """
    everything = saved_in(folder)
    complete = [saved for saved in everything if saved.is_complete]
    if not complete or (records_runs() and is_date_in_doubt()):
        return
    last_of_month = {saved.month: saved for saved in complete if saved.month != complete[-1].month}
    monthly = sorted(last_of_month.values(), reverse=True)[:months]
    oldest_recent = complete[-keep:][0]
    for saved in everything:
        if saved < oldest_recent and saved not in monthly:
            saved.path.unlink()
