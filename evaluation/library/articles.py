"""Splits a law or regulation into articles. Accepts Markdown, plain text or text extracted from Word. Pure.

# 中华人民共和国…法            the first line is the title, with or without #
2025年3月11日 …第四次修正      text before the first article is the history
## 第一章 总则                 a chapter, with or without ##
第一条 …                       an article, with all paragraphs up to the next one
"""

import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import date

NUMERAL = "零〇一二三四五六七八九十百千0-9"
ARTICLE = re.compile(rf"(第[{NUMERAL}]+条(?:之[{NUMERAL}]+)?)[\s　]*(.*)", re.DOTALL)
CHAPTER = re.compile(rf"第[{NUMERAL}]+(?:编|章|节)[\s　]*\S{{0,40}}")
COMMENT = re.compile(r"<!--.*?-->", re.DOTALL)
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
    """Split a text by article, or by heading if it has no articles."""
    lines = [line.strip() for line in COMMENT.sub("", text).splitlines() if line.strip()]
    title = lines[0].lstrip("# ") if lines else ""
    numbered = any(ARTICLE.match(line) for line in lines[1:])
    history: list[str] = []
    found: list[list[str]] = []  # number, chapter, then paragraphs
    chapter = ""
    for line in lines[1:]:
        article = ARTICLE.match(line)
        if line.startswith("#") or (numbered and CHAPTER.fullmatch(line)):
            chapter = line.lstrip("# ")
            if not numbered:
                found.append(["", chapter])
        elif article:
            found.append([article[1], chapter, article[2]])
        elif found:
            found[-1].append(line)
        elif numbered:
            history.append(line)
        else:
            found.append(["", "", line])
    return Parsed(title, "\n".join(history), tuple(_articles(found)))


def _articles(found: list[list[str]]) -> Iterator[Article]:
    for number, chapter, *paragraphs in found:
        yield Article(number, chapter, "\n".join(filter(None, paragraphs)))
