"""The guides of the documentation as pages of the product: help stands where the work is."""

import re
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from django.conf import settings
from django.urls import reverse
from django.utils.functional import Promise
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import get_language
from django.utils.translation import gettext_lazy as _
from markdown import markdown

FOLDER = Path(settings.BASE_DIR) / "docs" / "how-to"
GUIDE_OF = {  # the first part of an address: the guide that is about it
    "plans": "draw-up-a-plan", "year": "draw-up-a-plan",
    "reports": "collect-duty-reports",
    "opinions": "collect-opinions", "posters": "collect-opinions",
    "meetings": "hold-the-meeting", "votes": "hold-the-meeting",
    "results": "follow-up-results", "rectification": "follow-up-results",
    "suggestions": "handle-suggestions", "departments": "handle-suggestions",
    "stations": "run-a-station", "concerns": "run-a-station", "meet": "run-a-station",
    "figures": "archive-and-report", "library": "write-a-good-suggestion",
    "public-site": "publish-pages", "my-public-page": "publish-pages", "open": "publish-pages",
    "activities": "keep-duty-records", "records": "keep-duty-records", "participation": "keep-duty-records",
    "my-duty": "keep-duty-records", "work-plan": "keep-duty-records", "calendar": "keep-duty-records",
    "archive": "archive-and-report", "papers": "archive-and-report",
    "deputies": "import-a-roster", "voters": "import-a-roster", "import": "import-a-roster",
    "points": "count-points", "appraisals": "count-points", "duty-file": "count-points",
    "people": "set-up-accounts", "account": "personal-data", "cards": "replace-a-lost-card",
}  # fmt: skip
# in the order of the work, not of the alphabet
GROUPS: tuple[tuple[Promise, tuple[str, ...]], ...] = (
    (_("Getting started"), ("import-a-roster", "set-up-accounts", "replace-a-lost-card")),
    (
        _("Annual evaluation"),
        (
            "draw-up-a-plan", "collect-duty-reports", "collect-opinions", "hold-the-meeting", "count-paper-ballots",
            "follow-up-results", "archive-and-report",
        ),
    ),
    (
        _("All year round"),
        (
            "keep-duty-records", "count-points", "write-a-good-suggestion", "handle-suggestions", "run-a-station",
            "publish-pages",
        ),
    ),
    (_("Documents and data"), ("send-an-official-letter", "change-the-wording-of-a-paper", "personal-data")),
)  # fmt: skip
_LINK = re.compile(r"(?<!!)\[([^\]]+)\]\(([^)]+)\)")
_PICTURE = re.compile(r"!\[[^\]]*\]\([^)]+\)")


@dataclass(frozen=True, slots=True)
class Guide:
    name: str
    title: str
    text: SafeString


def guide_for(path: str) -> str:
    """The name of the guide about the page at `path`; empty where none is."""
    return GUIDE_OF.get(path.strip("/").split("/")[0], "")


def grouped_guides() -> list[tuple[Promise, list[Guide]]]:
    """All of them, in the language of the reader."""
    return [(label, [guide for name in names if (guide := read_guide(name))]) for label, names in GROUPS]


def read_guide(name: str) -> Guide | None:
    return _read(f"{name}.md" if get_language() == "en" else f"{name}.zh-CN.md")


@cache  # they come with the program
def _read(file_name: str) -> Guide | None:
    file = FOLDER / file_name
    if not file.is_file():
        return None
    head, _newline, body = file.read_text(encoding="utf-8").partition("\n")
    written = markdown(_LINK.sub(_inside, _PICTURE.sub("", body)), extensions=["tables", "fenced_code"])
    return Guide(file_name.partition(".")[0], head.lstrip("# "), mark_safe(written))  # noqa: S308 - our own documentation


def _inside(link: re.Match[str]) -> str:
    """A link to another guide leads to its page; what is written for operators is only named."""
    words, target = link.groups()
    name = target.split("#")[0].split(".")[0]
    return f"[{words}]({reverse('guide', args=[name])})" if (FOLDER / f"{name}.md").is_file() and name else words
