"""Criteria, bands and groups as a clerk types them, one a line, and back."""

import re
import unicodedata
from collections.abc import Iterable
from fractions import Fraction

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from evaluation.cycle.plan.ballots.words import number_text
from evaluation.cycle.plan.kinds import VoterGroup
from voting.count.kinds import Criterion
from voting.count.scoring import Band

PER_CENT = 100
_NUMBER = r"(\d{1,6}(?:\.\d{1,4})?)"
_WITH_NUMBER = re.compile(rf"(.*?[^\d.\s])[\s:(]*(?:满分)?{_NUMBER}\s*[分%]?\)?")
_BANDS = (
    (re.compile(rf"(.+?)[\s:]*{_NUMBER}分?\s*[-~—–至到]\s*{_NUMBER}分?"), ("start", "below")),
    (re.compile(rf"(.+?)[\s:]*(?:≥|>=)\s*{_NUMBER}分?"), ("start",)),
    (re.compile(rf"(.+?)[\s:]*<\s*{_NUMBER}分?"), ("below",)),
    (re.compile(rf"(.+?)[\s:]*{_NUMBER}分?及?以上"), ("start",)),
    (re.compile(rf"(.+?)[\s:]*{_NUMBER}分?以下"), ("below",)),
)


def _lines(text: str) -> list[str]:
    """Names on a single line may be divided by commas."""
    lines = text.splitlines() if "\n" in text.strip() else re.split("[、，,；;]", text)
    return [line.strip() for line in lines if line.strip()]


def _name_and_number(line: str) -> tuple[str, Fraction | None]:
    match = _WITH_NUMBER.fullmatch(unicodedata.normalize("NFKC", line))
    if match is None:
        return line, None
    name = line[: match.end(1)] if len(match.string) == len(line) else match[1]  # with its own punctuation
    return name.rstrip(" :：(（"), Fraction(match[2])


def _unread(line: str, example: str) -> ValidationError:
    return ValidationError(_("“%(line)s” cannot be read. Write it like “%(like)s”.") % {"line": line, "like": example})


def criteria_in(text: str, *, scored: bool) -> tuple[Criterion, ...]:
    if not scored:
        return tuple(map(Criterion, _lines(text)))
    criteria = []
    for line in _lines(text):
        name, maximum = _name_and_number(line)
        if maximum is None or maximum.denominator != 1:
            raise _unread(line, "依法履职 25")
        criteria.append(Criterion(name, int(maximum)))
    return tuple(criteria)


def points_in(text: str) -> tuple[int, ...]:
    words = re.sub(r"[、，,；;/]", " ", text).split()
    if not all(word.isdecimal() for word in words):
        raise _unread(text, "100、80、60")
    return tuple(map(int, words))


def bands_in(text: str) -> tuple[Band, ...]:
    """Best first, in whatever order they were typed."""
    return tuple(sorted(map(_band, _lines(text)), key=lambda band: -(band.start or 0)))


def _band(line: str) -> Band:
    for pattern, edges in _BANDS:
        if match := pattern.fullmatch(unicodedata.normalize("NFKC", line)):
            numbers = sorted(map(Fraction, match.groups()[1:]))
            return Band(match[1], **dict(zip(edges, numbers, strict=True)))
    raise _unread(line, "称职 70-90")


def groups_in(text: str) -> tuple[VoterGroup, ...]:
    """A number that clings to a name is part of it, as in 分会场2, unless all such numbers add up to 100."""
    lines, stands_apart = _lines(text), re.compile(r"[\s:：(（][\d.]+[)）]?$|[%％][)）]?$")
    pairs = [_name_and_number(line) for line in lines]
    if sum(weight or 0 for _name, weight in pairs) != PER_CENT:
        pairs = [pair if stands_apart.search(line) else (line, None) for line, pair in zip(lines, pairs, strict=True)]
    return tuple(VoterGroup(name, weight or Fraction(0)) for name, weight in pairs)


def typed_pairs(pairs: Iterable[tuple[str, int | Fraction]]) -> str:
    return "\n".join(f"{name} {number_text(number)}" if number else name for name, number in pairs)


def typed_band(band: Band) -> str:
    start, below = number_text(band.start or 0), number_text(band.below or 0)
    edges = f"{start}以上" if band.below is None else f"{below}以下" if band.start is None else f"{start}-{below}"
    return f"{band.grade} {edges}"
