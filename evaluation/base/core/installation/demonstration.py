"""Tracks whether the data folder holds the demonstration, whose passwords are public, and how much of it is built."""

import json
from dataclasses import asdict, dataclass
from pathlib import Path

from django.conf import settings

from documents.portable import write_whole

MARKER = "demonstration"  # a file in the data folder; earlier releases left it empty
PROGRESS = "demonstration-unfinished.json"
EXPLANATION = b"This folder holds the demonstration. A real office needs another one.\n"
NOT_FOR_AN_OFFICE = (
    "{folder} holds the demonstration, whose passwords everybody knows. For a real office, rename that folder and run "
    "the same command again, or name another folder: DATA_DIR={folder}-office. With DATABASE_URL, name an empty "
    "database too. Without --without-demo the demonstration opens. Nothing was deleted.\n"
    "{folder} 中是演示数据，密码是公开的。正式使用时，请把该文件夹改名后重新运行这条命令，"
    "或另选文件夹：DATA_DIR={folder}-office；设置了 DATABASE_URL 的，还须换一个空数据库。"
    "去掉 --without-demo 即可继续试用。未删除任何数据。"
)


def _marker() -> Path:
    return Path(settings.DATA_DIR) / MARKER


def is_demonstration() -> bool:
    return _marker().exists()


def is_of_an_earlier_release() -> bool:
    """Return whether an earlier release made the demonstration.

    Those releases let real offices work in the same folder, so it may hold real data.
    """
    return not _marker().stat().st_size


def mark_as_demonstration() -> None:
    if not is_demonstration():
        write_whole(_marker(), EXPLANATION)


def advice_for_an_office() -> str:
    return NOT_FOR_AN_OFFICE.format(folder=settings.DATA_DIR)


def note_made_up(*words: str) -> None:
    """List a fictitious office or account in the marker file. Anything that is not listed is treated as real."""
    if is_demonstration() and not is_of_an_earlier_release():
        with _marker().open("a", encoding="utf-8") as marker:
            marker.write("\t".join(words) + "\n")


def made_up() -> set[tuple[str, ...]]:
    """Return the entries that `note_made_up` wrote."""
    try:
        lines = _marker().read_text(encoding="utf-8", errors="replace").splitlines()
    except FileNotFoundError:
        return set()
    return {tuple(line.split("\t")) for line in lines}


@dataclass(frozen=True, slots=True)
class Progress:
    """How much of the demonstration has been built.

    `today` is the date that it is built for. `left` lists the unfinished parts, and `of` is the number of all parts.
    `since` is the simulated time at which the first unfinished part resumes.
    """

    today: str
    left: list[str]
    of: int
    since: str = ""

    @property
    def done(self) -> int:
        return self.of - len(self.left)


def _progress_file() -> Path:
    return Path(settings.DATA_DIR) / PROGRESS


def progress() -> Progress | None:
    """Return the saved progress, or None if the demonstration is complete."""
    try:
        return Progress(**json.loads(_progress_file().read_bytes()))
    except FileNotFoundError, PermissionError:  # Windows refuses to open a file that is being replaced
        return None


def is_unfinished() -> bool:
    return _progress_file().exists()


def save_progress(reached: Progress) -> None:
    write_whole(_progress_file(), json.dumps(asdict(reached)).encode())


def mark_as_finished() -> None:
    _progress_file().unlink(missing_ok=True)
