"""Splits a law or regulation into articles. Accepts Markdown, plain text or text extracted from Word. Pure.

# 中华人民共和国…法            the title, with or without # (see `titles`)
2025年3月11日 …第四次修正      text before the first article is the history
## 第一章 总则                 a chapter, with or without ##; a section is filed under its chapter
第一条 …                       an article, with all paragraphs up to the next one
"""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date

from documents.numerals import read_numeral
from documents.wordcount.classes import invisible
from evaluation.work.library.titles import LABEL, find_title

NUMERAL = "[零〇一二三四五六七八九十百千0-9０-９]{1,8}"
ARTICLE = re.compile(rf"(第\s?({NUMERAL})\s?条(?:之{NUMERAL})?)([\s:：]*)(.*)", re.DOTALL)
REFERENCE = re.compile("规定的|第.{1,4}[款项]|[的、至和，]|所[称列]|修改为")
LEVELS = ("编", "分编", "章", "节")
CHAPTER = re.compile(rf"(第\s*{NUMERAL}\s*({'|'.join(LEVELS)}))(?!的|规定的|第)([^。；;]*)(?<![：:，])。?")
PART = re.compile("[一二三四五六七八九十]{1,3}、[^。；;：:]{1,30}")
UNNUMBERED = ("序言", "前言", "总则", "附则")
LONGEST_HEADING = 80
CONTENTS = re.compile(r"[#\s]*目\s*录")
PAGE_NUMBER = re.compile(r"[.…·]*\d+$")
BOLD = re.compile(r"^\*\*([^*]+)\*\*")
DAY = re.compile(r"(\d{4})年(\d{1,2})月(\d{1,2})日")


@dataclass(frozen=True, slots=True)
class Article:
    """`number`: 第十五条; empty for a text without articles."""

    number: str
    chapter: str
    text: str


@dataclass(frozen=True, slots=True)
class Parsed:
    title: str
    history: str
    articles: tuple[Article, ...]

    @property
    def dated_on(self) -> date | None:
        """The latest date mentioned in the history."""
        days = []
        for found in DAY.findall(self.history):
            with suppress(ValueError):  # a typing error such as 2月30日
                days.append(date(*map(int, found)))
        return max(days, default=None)


def parse(text: str) -> Parsed:
    """Split a text by article, or by heading if it has no articles. The title is empty if the text has none."""
    lines = list(_lines(text))
    first = next((place for place, line in enumerate(lines) if _number_of(line, 0)), None)
    if first is None:
        title, span = find_title(lines, has_articles=False)
        return Parsed(title, "\n".join(lines[: span.start]), tuple(_sections(lines[span.stop :])))
    body = next((place for place, line in enumerate(lines[:first]) if _ends_the_head(line)), first)
    if body == first > 0 and _part(lines[first - 1], lines[first]):
        body -= 1
    title, span = find_title(lines[:body], has_articles=True)
    head = [*lines[: span.start], *lines[span.stop : body]]
    notes, articles = _articles([*_without_contents(lines[body:first]), *lines[first:]])
    history = (line.lstrip("# ") for line in (*head, *notes) if not LABEL.fullmatch(line))
    return Parsed(title, "\n".join(history), tuple(articles))


def _lines(text: str) -> Iterator[str]:
    before, *commented = text.split("<!--")
    text = before + "".join(piece.partition("-->")[2] if "-->" in piece else f"<!--{piece}" for piece in commented)
    for line in invisible.sub("", text).splitlines():
        if stripped := BOLD.sub(r"\1 ", line.strip()).strip():
            yield stripped


def _ends_the_head(line: str) -> bool:
    return bool(CONTENTS.fullmatch(line) or _heading(line))


def _without_contents(lines: Sequence[str]) -> Sequence[str]:
    """Of the lines before the first article. A table of contents ends where its first heading comes again."""
    lines = [line for line in lines if not CONTENTS.fullmatch(line)]
    headings = [(place, heading[1].split()[0]) for place, line in enumerate(lines) if (heading := _heading(line))]
    again = next((place for place, number in headings[1:] if number == headings[0][1]), 0)
    kept = [line for line in lines[:again] if DAY.search(line) or "。" in line]
    return [*kept, *lines[again:]]


def _heading(line: str) -> tuple[int, str] | None:
    """The level and the words, without the spaces that spread them and without a page number."""
    words = line.lstrip("# ")
    if len(words) > LONGEST_HEADING:
        return None
    if (name := PAGE_NUMBER.sub("", "".join(words.split()))) in UNNUMBERED:
        return 0, name
    if (chapter := CHAPTER.fullmatch(words)) and (chapter[3][:1].isspace() or not words.endswith("。")):
        name = re.sub(r"(?<=[^ -~]) | (?=[^ -~])", "", " ".join(chapter[3].split()))
        return LEVELS.index(chapter[2]), f"{''.join(chapter[1].split())} {name}".strip()
    return None


def _number_of(line: str, previous: int) -> tuple[str, int, str] | None:
    """(第十五条, 15, the words) of a line that begins an article, and not with a reference to another one."""
    article = ARTICLE.match(line.lstrip("# "))
    if article is None:
        return None
    number, value, words = "".join(article[1].split()), _value(article[2]), article[4]
    follows = value == previous + 1 or (value == previous and "之" in number) or not previous
    return (number, value, words) if article[3] or (follows and not REFERENCE.match(words)) else None


def _value(numeral: str) -> int:
    """Return an article's number, or 0 if it is unreadable. 第一百五条 is the 105th, and 第百条 the 100th."""
    in_full = re.sub("(?<=[百千])(?=[一二三四五六七八九]$)", "零", numeral)
    return read_numeral(re.sub("^(?=[百千])", "一", in_full), loosely=True) or 0


def _articles(lines: Sequence[str]) -> tuple[list[str], list[Article]]:
    """What stands before the first article and is no preamble, and the articles."""
    notes: list[str] = []
    pieces: list[list[str]] = []  # number, chapter, then paragraphs
    headings: dict[int, str] = {}
    previous, is_open = 0, False
    for line, following in zip(lines, [*lines[1:], ""], strict=True):
        chapter = " ".join(headings.values())
        if article := _number_of(line, previous):
            number, previous, words = article
            pieces.append([number, chapter, words])
            is_open = True
        elif heading := _heading(line) or _other_heading(line, has_begun=bool(pieces)) or _part(line, following):
            level, words = heading
            above = {at: name for at, name in headings.items() if at < level and CHAPTER.fullmatch(name)}
            headings, is_open = above | {level: words}, False
        elif is_open:
            pieces[-1].append(line)
        elif pieces or chapter in UNNUMBERED:
            pieces.append(["", chapter, line])
            is_open = True
        else:
            notes.append(line)
    return notes, [Article(number, chapter, "\n".join(filter(None, rest))) for number, chapter, *rest in pieces]


def _other_heading(line: str, *, has_begun: bool) -> tuple[int, str] | None:
    """An annex behind the articles, or a heading of Markdown."""
    words = line.lstrip("# ")
    if has_begun and LABEL.fullmatch(words):
        return 0, "".join(words.split()).rstrip(":：")
    return (len(LEVELS), words) if line.startswith("#") else None


def _part(line: str, following: str) -> tuple[int, str] | None:
    """Some texts have 二、证据 for a chapter. The items of a list inside an article end in a punctuation mark."""
    return (len(LEVELS), line) if PART.fullmatch(line) and ARTICLE.match(following) else None


def _sections(lines: Sequence[str]) -> Iterator[Article]:
    pieces: list[list[str]] = []  # heading, then paragraphs
    for line in lines:
        if heading := _heading(line) or _other_heading(line, has_begun=False):
            pieces.append([heading[1]])
        elif pieces:
            pieces[-1].append(line)
        else:
            pieces.append(["", line])
    for chapter, *paragraphs in pieces:
        yield Article("", chapter, "\n".join(paragraphs))
