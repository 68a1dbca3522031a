"""Finds and masks contact details and identity numbers, and finds passages that quote a voter.

`without_numbers` is the one rule that changes an opinion, a measure or a reply. The module `marks` finds less certain
details, which are only highlighted. Neither module uses the database.
"""

import re
from collections.abc import Iterable, Iterator
from itertools import groupby

MASK = "×××"
Span = tuple[int, int]

_NARROW = str.maketrans("０１２３４５６７８９（）－—–．／＋＠Ｘ", "0123456789()---./+@X")
_ZERO = "[0〇零○]"
_NUMERAL = "[〇零○一幺二三四五六七八九壹贰叁肆伍陆柒捌玖]"
_DIGIT = rf"(?:\d|{_NUMERAL})"
_GAP = r"[\s.·_/()-]{0,3}"  # what may stand between two groups of digits
_NEXT = rf"(?:{_GAP}{_DIGIT})"
# Chinese numerals also occur in words (张三, 一直). Where a length is open, one counts only beside another numeral.
_FIRST = rf"(?:\d|{_NUMERAL}(?={_GAP}{_NUMERAL}))"
_LAST = rf"(?:\d|(?<!\d){_NUMERAL})"
_START = r"(?<!\d)(?<!(?<![\d-])20\d\d[./-])"  # no number begins inside another, or at the month of a date

MOBILE = re.compile(rf"{_START}(?:\+?86{_GAP})?[1一幺壹]{_GAP}[3-9三四五六七八九叁肆伍陆柒捌玖]{_NEXT}{{9}}(?!\d)")
LANDLINE = re.compile(
    rf"{_START}(?:\((?=\d{{3,4}}\)))?(?<![.二]){_ZERO}(?!\.){_NEXT}{{2,3}}"
    rf"{_GAP}(?![01]){_DIGIT}{_NEXT}{{6}}(?:{_GAP}{_LAST})??(?!\d|(?<!\d){_NUMERAL})"
)
IDENTITY = re.compile(
    rf"(?<!\d)(?!{_ZERO}){_DIGIT}{_NEXT}{{5}}{_GAP}(?:[1一幺壹]{_GAP}[9九玖]|[2二贰]{_GAP}{_ZERO})"
    rf"{_NEXT}{{9}}{_GAP}(?:{_DIGIT}|[Xx])(?!\d)"
)
# Seven or eight digits are a number only beside a word for the telephone. With a break and a unit, they are a range.
_LOCAL_NUMBER = re.compile(
    rf"(?<!\d){_FIRST}(?:{_DIGIT}{{6}}{_LAST}?|{_DIGIT}{{2,3}}[\s.-]{_DIGIT}{{4}}(?![年元万米户人]))(?!\d)"
)
_TELEPHONE = re.compile("电话|手机")
_ANY_CALL = re.compile("电话|手机|座机|热线|传真|致电|拨打|回电|联系")
_WHOLE_CLAUSE = re.compile(r"[^，。；！？,;!?\n]+")
EMAIL = re.compile(r"[A-Za-z0-9._+-]{1,64}@[A-Za-z0-9-]+(?:\.[A-Za-z0-9-]+)+")
_MESSENGER = r"(?:[微威薇vV]信|扣扣|抖音|(?<![A-Za-z])(?i:wechat|weixin|vx|wx|qq))"
_ACCOUNT_IS = r"(?:[账帐]?号码?|(?i:id))?[\s:：是为(]{0,3}"
ACCOUNTS = (
    re.compile(rf"{_MESSENGER}{_ACCOUNT_IS}(?P<it>[A-Za-z][A-Za-z0-9_-]{{4,27}}|[1-9]\d{{5,11}}(?![\d元块万]|\.\d))"),
    re.compile(r"wxid_[A-Za-z0-9_-]+"),
)
_CERTAIN = (IDENTITY, MOBILE, LANDLINE, EMAIL, *ACCOUNTS)

_CLAUSE = re.compile(r"[^\s，。；！？,;!?]{4,}")
_PASSAGE = re.compile(r"[^\s，。；！？,;!?×]{3,}")
_LONG_ECHO = 6  # two texts rarely share this many consecutive characters by chance


def spans_of(text: str, patterns: Iterable[re.Pattern[str]]) -> Iterator[Span]:
    """Yield the span of each match, or of its group `it` if the pattern has one. Full-width digits match as digits."""
    narrow = text.translate(_NARROW)
    for pattern in patterns:
        yield from (match.span(pattern.groupindex.get("it", 0)) for match in pattern.finditer(narrow))


def _numbers_in(text: str, cue: re.Pattern[str]) -> Iterator[Span]:
    """Yield the spans of contact details and identity numbers. A local number needs the `cue` in its clause."""
    yield from spans_of(text, _CERTAIN)
    for clause in _WHOLE_CLAUSE.finditer(text):
        if cue.search(clause[0]):
            for start, end in spans_of(clause[0], [_LOCAL_NUMBER]):
                yield clause.start() + start, clause.start() + end


def likely_numbers_in(text: str) -> Iterator[Span]:
    """Yield the spans that `without_numbers` masks, and local numbers beside any other word for a call."""
    return _numbers_in(text, _ANY_CALL)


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
    own += [said[start:end] for said in (phone, *words) for start, end in likely_numbers_in(said)]
    bare = {re.sub(r"^\+?86(?=\d{11}$)", "", re.sub(r"[\s()-]", "", number.translate(_NARROW))) for number in own}
    patterns = (re.compile(r"[\s().-]{0,2}".join(map(re.escape, number))) for number in bare)
    return _covered(text, spans_of(text, patterns))


def pieces(text: str, spans: Iterable[Span]) -> Iterator[tuple[str, bool]]:
    """Split the text into runs, and yield each run with whether it lies inside a span. Spans may overlap."""
    inside = {place for start, end in spans for place in range(start, end)}
    for is_inside, run in groupby(enumerate(text), lambda pair: pair[0] in inside):
        yield "".join(sign for _place, sign in run), is_inside


def _covered(text: str, spans: Iterable[Span]) -> str:
    spans = list(spans)
    return "".join(MASK if is_inside else run for run, is_inside in pieces(text, spans)) if spans else text


def masked(text: str, passages: Iterable[str] = ()) -> str:
    """Replace every likely number and the given passages with ×××, for public pages and a station's concerns."""
    return _covered(text, [*likely_numbers_in(text), *places_of(text, passages)])


def without_numbers(text: str) -> str:
    """Replace each telephone number, identity card number, email address and messenger account with ×××."""
    return _covered(text, _numbers_in(text, _TELEPHONE))
