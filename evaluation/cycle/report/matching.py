"""Match files to deputies by file name, title, signature and opening lines.

A name in the body is not enough, as deputies mention each other. The user confirms uncertain matches.
"""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from enum import Enum
from pathlib import PurePath

from documents.spelling import comparable

_HAN = r"\u3400-\u9fff\U00020000-\U0003ffff"
# what may come directly before and after a name; any other character may be part of a longer name
_BEFORE = re.compile(rf"(?:^|[^{_HAN}]|[镇乡村县区市州省局院校所组团司厂店会办长员记任表人是叫年届])$")
_AFTER = re.compile(rf"[^{_HAN}]|$|述职|履职|代表|同志|先生|女士|的|报告|工作|发言|总结|年|第|[初终定修改新旧副]")
_INTRODUCTION = re.compile(r"(?:我是|我叫|本人)[^。;!]{0,40}")
_SIGNATURE = re.compile(rf"(?:述职人|报告人|述职代表|汇报人|姓名):?([{_HAN}]{{2,4}})$")
HEAD, TAIL, LINE = 6, 4, 40  # lines searched for the title and signature; their maximum length


class Doubt(Enum):
    """Why a match is uncertain."""

    NO_NAME = "no_name"
    SEVERAL = "several"
    NAMESAKES = "namesakes"
    CONTRADICTION = "contradiction"
    ONLY_MENTIONED = "only_mentioned"
    TWO_FILES = "two_files"


@dataclass(frozen=True, slots=True)
class Candidate:
    """A deputy who reports. `marks`: unit, group, constituency: what tells namesakes apart."""

    pk: int
    name: str
    marks: Collection[str] = ()


@dataclass(frozen=True, slots=True)
class Match:
    """`candidates`: the possible reports. The match is certain if `doubt` is None."""

    candidates: tuple[int, ...]
    doubt: Doubt | None = None


def match_files(files: Iterable[tuple[str, str]], candidates: Sequence[Candidate]) -> list[Match]:
    """Match each (file name, text). Two files for one deputy are both uncertain."""
    found = [match_file(name, text, candidates) for name, text in files]
    certain = Counter(match.candidates[0] for match in found if match.doubt is None)
    return [
        replace(match, doubt=Doubt.TWO_FILES) if match.doubt is None and certain[match.candidates[0]] > 1 else match
        for match in found
    ]


def match_file(file_name: str, text: str, candidates: Sequence[Candidate]) -> Match:
    stem = _joined(PurePath(file_name.replace("\\", "/")).stem)
    lines = [_joined(line) for line in text.splitlines() if line.strip()]
    short = [line for line in (*lines[:HEAD], *lines[HEAD:][-TAIL:]) if len(line) <= LINE]
    introductions = _INTRODUCTION.findall("\n".join(lines[:HEAD]))
    names = {_joined(candidate.name) for candidate in candidates}
    by_file = _named([stem], names)
    by_text = _named([*short, *introductions], names)
    signed = {found[1] for line in short if (found := _SIGNATURE.search(line))}

    def pks(wanted: Collection[str]) -> tuple[int, ...]:
        return tuple(one.pk for one in candidates if _joined(one.name) in wanted)

    if (by_file and by_text and by_file != by_text) or (signed and (by_file | by_text) and not signed & names):
        return Match(pks(by_text | by_file), Doubt.CONTRADICTION)
    sure = by_text or by_file
    if not sure:
        mentioned = {name for name in names if name in stem or any(name in line for line in lines)}
        return Match(pks(mentioned), Doubt.ONLY_MENTIONED if mentioned else Doubt.NO_NAME)
    people = pks(sure)
    if len(sure) > 1:
        return Match(people, Doubt.SEVERAL)
    return (
        Match(people)
        if len(people) == 1
        else _tell_apart(people, candidates, "\n".join([stem, *short, *introductions]))
    )


def _joined(text: str) -> str:
    """Return the text as names are compared, also without the lines that file names have for spaces."""
    return comparable(re.sub("[_-]", "", text))


def _tell_apart(people: Collection[int], candidates: Sequence[Candidate], hints: str) -> Match:
    """Tell namesakes apart by a unit or group mentioned in the title."""
    namesakes = [one for one in candidates if one.pk in people]
    often = Counter(mark for one in namesakes for mark in set(one.marks))
    fitting = [
        one.pk for one in namesakes if any(mark and often[mark] == 1 and _joined(mark) in hints for mark in one.marks)
    ]
    if len(fitting) == 1:
        return Match((fitting[0],))
    return Match(tuple(people), Doubt.NAMESAKES)


def _named(lines: Iterable[str], names: Collection[str]) -> set[str]:
    """The names that appear whole in these lines. The longest match wins: 张伟明 is not 张伟."""
    if not names:
        return set()
    pattern = re.compile("|".join(map(re.escape, sorted(names, key=len, reverse=True))))
    return {
        found.group()
        for line in lines
        for found in pattern.finditer(line)
        if _BEFORE.search(line[: found.start()]) and _AFTER.match(line[found.end() :])
    }
