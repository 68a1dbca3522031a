"""Finds and masks contact details and identity numbers, and finds passages that quote a voter.

These numbers are recognised reliably, so they are always masked. The module `marks` finds less certain details. Neither
module uses the database.
"""

import re
from collections.abc import Iterable, Iterator
from itertools import groupby

MASK = "×××"
Span = tuple[int, int]

_NARROW = str.maketrans("０１２３４５６７８９（）－—–＋＠Ｘ", "0123456789()---+@X")
MOBILE = re.compile(r"(?<!\d)(?:\+?86[\s-]?)?1[3-9]\d[\s-]?\d{4}[\s-]?\d{4}(?!\d)")
IDENTITY = re.compile(r"(?<!\d)[1-9]\d{5}(?:19|20)\d{9}[\dXx](?!\d)")
LANDLINE = re.compile(r"(?<![\d.])(?:\(0\d{2,3}\)|0\d{2,3})[\s-]?[2-9]\d{2,3}[\s-]?\d{4}(?!\d)")
_CALL = "电话|座机|热线|传真|致电|拨打|回电|联系"
LOCAL_NUMBER = re.compile(rf"(?:{_CALL})[^\d，。；\n]{{0,6}}(?P<it>[2-9]\d{{2,3}}[\s-]?\d{{4}})(?![\d元])")
EMAIL = re.compile(r"[A-Za-z0-9._+-]{1,64}@[A-Za-z0-9-]+(?:\.[A-Za-z0-9-]+)+")
_MESSENGER = r"(?:[微威薇vV]信|扣扣|抖音|(?<![A-Za-z])(?i:wechat|weixin|vx|wx|qq))"
_ACCOUNT_IS = r"(?:[账帐]?号码?|(?i:id))?[\s:：是为(]{0,3}"
ACCOUNTS = (
    re.compile(rf"{_MESSENGER}{_ACCOUNT_IS}(?P<it>[A-Za-z][A-Za-z0-9_-]{{4,27}}|[1-9]\d{{5,11}}(?![\d元块万]|\.\d))"),
    re.compile(r"wxid_[A-Za-z0-9_-]+"),
)
_NUMERAL = "[〇零○一幺二三四五六七八九壹贰叁肆伍陆柒捌玖]"
_DIGIT = rf"(?:[\s-]?(?:\d|{_NUMERAL}))"
_SPELLED = rf"(?<!\d)(?=[\d\s-]{{0,10}}{_NUMERAL})"
# Chinese numerals also occur in words (张三, 一直), so only its length shows where a spelled-out number ends.
SPELLED_NUMBERS = (
    re.compile(rf"(?={_NUMERAL}){_DIGIT}{{17}}(?:{_DIGIT}|[Xx])"),
    re.compile(rf"{_SPELLED}[1一幺壹][3-9三四五六七八九叁肆伍陆柒捌玖]{_DIGIT}{{9}}"),
    re.compile(rf"(?<!二)[〇零○]{_DIGIT}{{10,11}}"),
    re.compile(rf"(?:{_CALL})[^\d，。；\n]{{0,6}}?(?P<it>{_NUMERAL}{_DIGIT}{{6,7}})"),
)
NUMBERS = (IDENTITY, MOBILE, LANDLINE, LOCAL_NUMBER, EMAIL, *ACCOUNTS, *SPELLED_NUMBERS)

_CLAUSE = re.compile(r"[^\s，。；！？,;!?]{4,}")
_PASSAGE = re.compile(r"[^\s，。；！？,;!?×]{3,}")
_LONG_ECHO = 6  # two texts rarely share this many consecutive characters by chance


def spans_of(text: str, patterns: Iterable[re.Pattern[str]]) -> Iterator[Span]:
    """Yield the span of each match, or of its group `it` if the pattern has one. Full-width digits match as digits."""
    narrow = text.translate(_NARROW)
    for pattern in patterns:
        yield from (match.span(pattern.groupindex.get("it", 0)) for match in pattern.finditer(narrow))


def places_of(text: str, passages: Iterable[str]) -> Iterator[Span]:
    for passage in filter(None, passages):
        yield from (match.span() for match in re.finditer(re.escape(passage), text))


def echoed(text: str, source: str) -> list[str]:
    """Return the passages of `text` that repeat a clause or a long run of `source`. Punctuation is ignored."""
    text, source = masked(text), masked(source)  # a shared telephone number is not a quotation
    places = [place for place, sign in enumerate(text) if sign.isalnum()]
    letters, said = "".join(text[place] for place in places), "".join(filter(str.isalnum, source))
    clauses = {
        "".join(filter(str.isalnum, clause)) for clause in _CLAUSE.findall(f"{text} {source}".replace(MASK, " "))
    }
    runs = {said[start : start + _LONG_ECHO] for start in range(len(said) - _LONG_ECHO + 1)}
    shared = places_of(letters, (run for run in clauses | runs if run in said and run in letters))
    spans = [(places[start], places[end - 1] + 1) for start, end in shared]
    marked = "\n".join(run for run, is_inside in pieces(text, spans) if is_inside)
    return list(dict.fromkeys(_PASSAGE.findall(marked)))


def without_numbers_of(text: str, phone: str, *words: str) -> str:
    """Mask one person's numbers in `text`, however they are spaced: their `phone`, and any number in their `words`."""
    own = re.findall(r"\d(?:[\s-]?\d){6,10}", phone.translate(_NARROW))
    own += [said[start:end] for said in (phone, *words) for start, end in spans_of(said, NUMBERS)]
    bare = {re.sub(r"^\+?86(?=\d{11}$)", "", re.sub(r"[\s()-]", "", number.translate(_NARROW))) for number in own}
    patterns = (re.compile(r"[\s().-]{0,2}".join(map(re.escape, number))) for number in bare)
    return "".join(MASK if is_inside else run for run, is_inside in pieces(text, spans_of(text, patterns)))


def pieces(text: str, spans: Iterable[Span]) -> Iterator[tuple[str, bool]]:
    """Split the text into runs, and yield each run with whether it lies inside a span. Spans may overlap."""
    inside = {place for start, end in spans for place in range(start, end)}
    for is_inside, run in groupby(enumerate(text), lambda pair: pair[0] in inside):
        yield "".join(sign for _place, sign in run), is_inside


def masked(text: str, passages: Iterable[str] = ()) -> str:
    """Replace contact details, identity numbers and the given passages with ×××."""
    spans = [*spans_of(text, NUMBERS), *places_of(text, passages)]
    return "".join(MASK if is_inside else run for run, is_inside in pieces(text, spans)) if spans else text


def without_numbers(text: str) -> str:
    """Replace each telephone number, identity card number, email address and messenger account with ×××."""
    return masked(text)
