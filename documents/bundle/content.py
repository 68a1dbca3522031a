"""The entries of a bundle."""

import re
import unicodedata
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from enum import Enum
from typing import Final

from documents.characters import UNPRINTABLE
from documents.vocabulary import DEPUTY, reword

DEVICES = re.compile(r"CON|PRN|AUX|NUL|COM\d|LPT\d", re.IGNORECASE)  # names that Windows reserves
LONGEST_NAME: Final = 80
"""Characters without the file ending; old versions of Windows allow paths of 260."""


class Folder(Enum):
    """The folders, in the order of the year."""

    INDEX = "00-归档目录"
    PLAN = "01-方案与通知"
    REPORT = "02-述职报告"
    OPINION = "03-征求意见"
    MEETING = "04-评议会议"
    VOTE = "05-民主测评"
    BALLOT_BOOK = "06-票册"
    FEEDBACK = "07-反馈意见"
    RECTIFICATION = "08-整改"
    MATTERS = "08-交办事项"  # beside rectification, which a plan with public matters may lack
    UPWARD = "09-上报"
    TABLES = "10-数据表"

    def name_for(self, subjects: str) -> str:
        """What the folder is called in a plan with these subjects."""
        return reword(self.value, subjects)

    @property
    def outlasts_sealing(self) -> bool:
        """Return whether the work that its papers tell of can go on after the year is sealed."""
        return self in {Folder.RECTIFICATION, Folder.MATTERS}


@dataclass(frozen=True, slots=True)
class BundleEntry:
    """One file. `content` returns its bytes in pieces, so that only one file is in memory at a time."""

    folder: Folder
    name: str
    content: Callable[[], Iterable[bytes]]
    subjects: str = DEPUTY

    @property
    def path(self) -> str:
        return f"{self.folder.name_for(self.subjects)}/{self.name}"

    @classmethod
    def of(cls, folder: Folder, name: str, content: bytes) -> BundleEntry:
        return cls(folder, name, lambda: (content,))


@dataclass(frozen=True, slots=True)
class BundleMeta:
    """The facts of the manifest.

    `sealed_at`: ISO 8601 with time zone. `corrects`: SHA-256 of the earlier bundle that this one corrects.
    `log_seal`: digest of the newest seal of the office's log; whoever cuts the log off later contradicts the archive.
    `why_no_pdf`: why some papers have no PDF.
    `supplements`: SHA-256 of the sealed bundle that this one adds to, and `reason`: what it adds.
    """

    congress: str
    fonds: str
    title: str
    year: int
    sealed_at: str
    corrects: str | None = None
    log_seal: str = ""
    why_no_pdf: str = ""
    supplements: str | None = None
    reason: str = ""


def safe_name(*parts: str, ending: str) -> str:
    """A file name that is valid on all systems: `safe_name("01", "张三", ending="docx")`."""
    return f"{safe_stem(*parts)}.{ending}"


def safe_stem(*parts: str) -> str:
    """The name of a folder, or of a file without its ending, that is valid on all systems."""
    joined = UNPRINTABLE.sub("_", unicodedata.normalize("NFC", "-".join(parts)))
    plain = re.sub(r'[<>:"/\\|?*\s]+', "_", joined).strip("._ ")
    stem = plain[:LONGEST_NAME].rstrip(".") or "_"
    return f"_{stem}" if DEVICES.fullmatch(stem.partition(".")[0]) else stem
