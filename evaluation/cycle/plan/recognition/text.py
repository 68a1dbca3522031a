"""Cleans a scheme's text and splits it into sentences tagged with their clause. Pure: no Django."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import zip_longest

CHINESE = "一二三四五六七八九十"
_WIDE = str.maketrans("０１２３４５６７８９％．,;:()?!", "0123456789%.，；：（）？！")
_NUMERIC = re.compile(r"(?<=\d)([，：])(?=\d)")  # 2,500 and 9:00 keep their narrow signs
_BLANKS = re.compile(r"(?<![A-Za-z])[ \u3000\xa0\u2002-\u200b]+|[ \u3000\xa0\u2002-\u200b]+(?![A-Za-z])")
_SENTENCE = re.compile(r"[^。！？]+[。！？]?[”）]?")

# how clauses are numbered, outermost first, and how each number is cited
_NUMBERS = (
    (re.compile(rf"第([{CHINESE}百]+)条"), "第{}条"),
    (re.compile(rf"([{CHINESE}]+)[、．.]"), "{}"),
    (re.compile(rf"（([{CHINESE}]+)）、?"), "（{}）"),
    (re.compile(r"(\d{1,2})[.、](?!\d)"), "{}"),
    (re.compile(r"（(\d{1,2})）"), "（{}）"),
)
_COUNTS = r"\d|[一二三四五六七八九十两百千](?:字|分钟|分之|人|名)"  # then it states something
_YEAR = r"(20\d\d)年"
TITLE = r"[^。]*(?:方案|计划|意见|安排|办法|通知|制度)(?:（[^）]*）)?$"
_SPRING = 6  # the last month in which the work of the year before may still go on
_PART = 1  # the place of 一、 in it
_LONGEST_TITLE = 40
_LONGEST_HEADING, _LONGEST_RUN_IN = 12, 6  # signs; a longer one is a sentence without its full stop


@dataclass(frozen=True, slots=True)
class Sentence:
    """One sentence, or one row of a table with tabs between its cells.

    `start`: where it begins in the text. `clause`: how it is cited (六、1). `titles`: what the clauses that it stands
    in are called, outermost first. `line`: the number of its paragraph.
    """

    text: str
    start: int
    clause: str
    titles: tuple[str, ...]
    line: int

    @property
    def title(self) -> str:
        """All titles above the sentence, to search in."""
        return " ".join(self.titles)

    @property
    def end(self) -> int:
        return self.start + len(self.text)


@dataclass(frozen=True, slots=True)
class Line:
    """A paragraph: the depth of its number, the text behind the number, and the sentences."""

    level: int | None  # place in `_NUMBERS`
    words: str
    is_title: bool
    sentences: tuple[Sentence, ...]


@dataclass(frozen=True)
class SchemeText:
    """The text of a scheme as `clean` returns it."""

    text: str
    passed_over: frozenset[int] = frozenset()  # paragraphs whose sentences are not offered
    withheld: frozenset[Sentence] = frozenset()  # nor are these
    grades: tuple[str, ...] = ()  # the scale, where a withheld sentence has given it

    @cached_property
    def lines(self) -> tuple[Line, ...]:
        return tuple(_lines(self.text))

    @cached_property
    def sentences(self) -> tuple[Sentence, ...]:
        offered = (each for line in self.lines for each in line.sentences if each.line not in self.passed_over)
        return tuple(each for each in offered if each not in self.withheld)

    def excerpt(self, beside: Iterable[Sentence], sentence: Sentence) -> SchemeText:
        """Return a text that offers only these sentences. `sentence` takes the place of the one that begins there."""
        line = self.lines[sentence.line]
        line = replace(
            line, sentences=tuple(sentence if own.start == sentence.start else own for own in line.sentences)
        )
        offered = {each.start: each for each in (*beside, sentence)}
        excerpt = replace(self)
        vars(excerpt).update(  # the cached properties: the whole text is not split again
            lines=(*self.lines[: sentence.line], line, *self.lines[sentence.line + 1 :]),
            sentences=tuple(offered[start] for start in sorted(offered)),
            title=self.title,
            year=self.year,
        )
        return excerpt

    @cached_property
    def headings(self) -> frozenset[Sentence]:
        """What only names the text under it: a line of its own, or the first few signs of a numbered paragraph."""
        headings = set()
        for line, after in zip_longest(self.lines, self.lines[1:]):
            has_text_below = after and (after.level is None or (line.level is not None and after.level > line.level))
            name = line.words.partition("。")[0]
            longest = _LONGEST_RUN_IN if line.level is None or not line.is_title else _LONGEST_HEADING
            runs_in = line.level is not None and len(line.sentences) > 1
            if (
                (runs_in or (line.is_title and has_text_below))
                and len(name) <= longest
                and not re.search(_COUNTS, name)
            ):
                headings.add(line.sentences[0])
        return frozenset(headings)

    @cached_property
    def title(self) -> str:
        """The scheme's name among the first lines; that inside 《》 if a covering notice issues it."""
        first = self.text.split("\n")[:6]
        issued = (match[1] for line in first if (match := re.search(r"印发《(.+)》的通知$", line)))
        names = (
            line
            for line in (*issued, *first)
            if re.search("述职|评议|票决", line) and not re.search(r"[，；：\t]", line)
        )
        return next((name for name in names if re.match(TITLE, name) and len(name) <= 2 * _LONGEST_TITLE), "")

    @cached_property
    def title_year(self) -> int | None:
        title = next((line for line in self.text.split("\n")[:6] if re.search(_YEAR + TITLE, line)), "")
        return _earliest(re.findall(_YEAR, title))

    @cached_property
    def year(self) -> int | None:
        """The year that the scheme is for: that of its title, else the earliest of the days that it names.

        In "11月…, 2027年1月" the year is named because it is the next one.
        """
        if self.title_year:
            return self.title_year
        text = re.sub(r"《[^》]*》|（[^）]*(?:通过|修订|修正|印发)[^）]*）", "", self.text)
        year = _earliest(re.findall(_YEAR, text))
        first = re.search(rf"{year}年(?:(\d{{1,2}})月)?", text)
        if year is None or first is None or first[1] is None or int(first[1]) > _SPRING:
            return year
        months_before = re.findall(r"(?<![\d年])(\d{1,2})月", text[: first.start()])
        return year - any(int(month) > _SPRING for month in months_before)


def _earliest(years: list[str]) -> int | None:
    return min((int(year) for year in years if int(year) >= int(max(years)) - 1), default=None)


def names_scheme(line: str) -> bool:
    """Whether a paragraph is the title of a scheme, not a heading inside one."""
    is_title = re.match(TITLE, line) and _number(line)[0] is None and not re.search(r"[，；：\t]|通知$", line)
    return bool(is_title and re.search("述职|评议", line) and len("述职评议办法") < len(line) <= 2 * _LONGEST_TITLE)


def clean(text: str) -> str:
    """The same text with full-width punctuation, without blanks inside and without empty lines."""
    lines = []
    for line in text.replace("\r", "\n").replace("\f", "\n").split("\n"):
        wide = _NUMERIC.sub(lambda sign: "" if sign[1] == "，" else ":", line.translate(_WIDE))
        cells = [_BLANKS.sub("", _quoted(cell)).strip("？\ufffd") for cell in wide.split("\t")]
        lines.append("\t".join(cells).strip("\t"))
    return "\n".join(line for line in lines if line)


def _quoted(text: str) -> str:
    """Straight quotation marks as curved pairs."""
    parts = text.translate(str.maketrans("「」『』", "“”“”")).split('"')
    return "".join(part + ("“”"[place % 2] if place < len(parts) - 1 else "") for place, part in enumerate(parts))


def _lines(text: str) -> Iterator[Line]:
    numbers, titles = [""] * len(_NUMBERS), [""] * len(_NUMBERS)
    has_parts = any(_number(line)[0] in (0, _PART) for line in text.split("\n"))  # Word keeps automatic numbers apart
    start = 0
    for row, line in enumerate(text.split("\n")):
        level, number, words = _number(line)
        is_title = row > 0 and (level is not None or not has_parts) and _looks_like_title(words)
        if level is None and is_title:
            number = f"“{words}”"
        if level is not None or is_title:
            place = _PART if level is None else level
            rest = [""] * (len(_NUMBERS) - place - 1)
            title = re.split(r"[。：；]", words, maxsplit=1)[0]
            numbers[place:] = [number, *rest]
            titles[place:] = [title if len(title) <= _LONGEST_TITLE else "", *rest]
        clause, above = _cited(numbers), tuple(title for title in titles if title)
        parts = _SENTENCE.finditer(line)
        yield Line(
            level, words, is_title, tuple(Sentence(part[0], start + part.start(), clause, above, row) for part in parts)
        )
        start += len(line) + 1


def _number(line: str) -> tuple[int | None, str, str]:
    """(index in `_NUMBERS`, number as cited, remaining text)."""
    for level, (pattern, form) in enumerate(_NUMBERS):
        if found := pattern.match(line):
            return level, form.format(found[1]), line[found.end() :]
    return None, "", line


def _looks_like_title(words: str) -> bool:
    return len(words) <= _LONGEST_TITLE and "\t" not in words and not re.search(r"[。；：，！]$", words)


def _cited(numbers: list[str]) -> str:
    """六、1 and 四（一）4, as offices cite."""
    article, part, section, item, point = numbers
    between = "、" if item and (article or part) and not section else ""
    return article + part + section + between + item + point
