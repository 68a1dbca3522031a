"""Whether the data folder holds the demonstration, whose passwords everybody knows, and how much of it."""

import json
from dataclasses import asdict, dataclass
from pathlib import Path

from django.conf import settings

from documents.portable import write_whole

MARKER = "demonstration"  # in the data folder; earlier releases left it empty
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
    """Those opened it for real offices too, so somebody may have worked in it."""
    return not _marker().stat().st_size


def mark_as_demonstration() -> None:
    if not is_demonstration():
        write_whole(_marker(), EXPLANATION)


def advice_for_an_office() -> str:
    return NOT_FOR_AN_OFFICE.format(folder=settings.DATA_DIR)


def note_made_up(*words: str) -> None:
    """List an office or an account in the marker. Whatever is not listed there is taken for real."""
    if is_demonstration() and not is_of_an_earlier_release():
        with _marker().open("a", encoding="utf-8") as marker:
            marker.write("\t".join(words) + "\n")


def made_up() -> set[tuple[str, ...]]:
    """All that `note_made_up` was told."""
    try:
        lines = _marker().read_text(encoding="utf-8", errors="replace").splitlines()
    except FileNotFoundError:
        return set()
    return {tuple(line.split("\t")) for line in lines}


@dataclass(frozen=True, slots=True)
class Progress:
    """How far the demonstration has been made. `left`: the parts that have not been begun, or were broken off.

    `today`: the day for which it is made. `since`: the made-up time at which the first of them goes on.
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
    """None once it is complete."""
    try:
        return Progress(**json.loads(_progress_file().read_bytes()))
    except (FileNotFoundError, PermissionError):  # Windows refuses to open a file that is being replaced
        return None


def is_unfinished() -> bool:
    return _progress_file().exists()


def save_progress(reached: Progress) -> None:
    write_whole(_progress_file(), json.dumps(asdict(reached)).encode())


def mark_as_finished() -> None:
    _progress_file().unlink(missing_ok=True)
