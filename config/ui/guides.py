"""The guides of the documentation as pages of the product: help stands where the work is."""

import re
from dataclasses import dataclass
from functools import cache

from django.urls import reverse
from django.utils.functional import Promise
from django.utils.safestring import SafeString, mark_safe
from markdown import markdown
from markdown.extensions.toc import TocExtension, slugify_unicode

from config.places import guides_folder
from documents.speaking import plain_language
from evaluation.base.core.pages.site_map import Chapter, guide_by_path, guide_entries

FOLDER = guides_folder()
GUIDE_OF = guide_by_path  # the first part of an address: the guide that is about it
GROUPS = tuple(
    (chapter.label, tuple(entry.name for entry in guide_entries if entry.chapter is chapter)) for chapter in Chapter
)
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


def help_address(path: str) -> str:
    """Return the address of the guide about the page at `path`, or else that of the list of all guides."""
    name = guide_for(path)
    return reverse("guide", args=[name]) if name else reverse("guides")


def grouped_guides() -> list[tuple[Promise, list[Guide]]]:
    """All of them, in the language of the reader."""
    return [(label, [guide for name in names if (guide := read_guide(name))]) for label, names in GROUPS]


def read_guide(name: str) -> Guide | None:
    return _read(f"{name}.md" if plain_language() == "en" else f"{name}.zh-CN.md")


@cache  # they come with the program
def _read(file_name: str) -> Guide | None:
    file = FOLDER / file_name
    if not file.is_file():
        return None
    head, _newline, body = file.read_text(encoding="utf-8").partition("\n")
    heading_ids = TocExtension(slugify=slugify_unicode)
    written = markdown(_LINK.sub(_inside, _PICTURE.sub("", body)), extensions=["tables", "fenced_code", heading_ids])
    return Guide(file_name.partition(".")[0], head.lstrip("# "), mark_safe(written))  # noqa: S308 - our own documentation


def _inside(link: re.Match[str]) -> str:
    """Point a link to another guide at that guide's page and section. Any other link becomes plain text."""
    label, target = link.groups()
    file_name, hash_sign, section = target.partition("#")
    name = file_name.partition(".")[0]
    if not (FOLDER / f"{name}.md").is_file():
        return label
    return f"[{label}]({reverse('guide', args=[name])}{hash_sign}{section})"
