"""Numbers, shares and thresholds as schemes write them. Pure: no Django."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from fractions import Fraction

from documents.numerals import read_numeral
from voting.count.rules import Operator

NUMBER = r"(?:\d+|[零〇一二两三四五六七八九十百千]+)"
_SHARE = re.compile(
    rf"(?P<half>半数|一半|二分之一|1/2)|(?P<percent>\d+(?:\.\d+)?)%|百分之(?P<hundredth>{NUMBER})"
    rf"|(?P<whole>{NUMBER})分之(?P<part>{NUMBER})|(?P<tenth>[一二三四五六七八九])成|(?P<top>\d)/(?P<bottom>\d)"
)
SHARE = re.sub(r"\?P<\w+>", "?:", _SHARE.pattern)
_ABOVE = r"超过|高于|多于|大于|过(?=半)"
_NOT = r"(?:未能?|没[有能]?|不能?|无法)"
NOT_ABOVE = rf"{_NOT}(?:超?过|[高多大]于|(?:达到|获得?|得到)过)|超不过"
_UNDER = rf"{NOT_ABOVE}|{_NOT}(?:达到?|获得?|得到|满(?!意)|及(?![格时])|[够足])|[达得]?不到|[低少小]于"
_FROM = r"达到|达|不[得能应]?[低少小]于|至少"


@dataclass(frozen=True, slots=True)
class Bound:
    """A threshold. `below`: less than the share. `unclear`: ambiguous whether the exact share is enough."""

    op: Operator
    share: Fraction
    below: bool = False
    unclear: bool = False


def number(text: str) -> int:
    """Read 2500, 二千五百, 1.5万 or 一千五; return 0 for what is no number. Of a range such as 两三, the end counts."""
    end_of_range = re.sub("[一二两三四五六七八九]+(?=[一二两三四五六七八九])", "", text)
    in_full = re.sub("^(?=[百千])", "一", end_of_range)  # 百分之百, 千字
    return read_numeral(in_full, loosely=True) or 0


def share(text: str) -> Fraction | None:
    """The first share in the text."""
    found = _SHARE.search(text)
    return _share(found) if found else None


def _share(found: re.Match[str]) -> Fraction:
    if found["half"]:
        return Fraction(1, 2)
    if found["percent"]:
        return Fraction(found["percent"]) / 100
    if found["hundredth"]:
        return Fraction(number(found["hundredth"]), 100)
    if found["tenth"]:
        return Fraction(number(found["tenth"]), 10)
    if found["top"]:
        return Fraction(int(found["top"]), int(found["bottom"]) or 1)
    return Fraction(number(found["part"]), number(found["whole"]) or 1)


_GAP = r"[^，。；%\d]{0,20}?"  # what the share is a share of
_EXACTLY = rf"（不?(?:包?含|包括)(?:本数|{SHARE})?(?:在内)?[，）]"
_BOUND = re.compile(
    rf"(?P<under>{_UNDER})?(?P<above>{_ABOVE})?(?P<start>{_FROM})?"
    rf"(?(under){_GAP}|(?(above){_GAP}|(?(start){_GAP}|)))"
    rf"(?P<share>{SHARE})(?:（[^）]*）)?(?P<after>及?以上|以下|以内)?(?:{_EXACTLY})?"
)


def exact_share_counts(words: str) -> bool | None:
    """Return what a bracket such as （含本数） says; None without one."""
    found = re.search(_EXACTLY, words)
    return "不" not in found[0] if found else None


def bounds(text: str, *, half_included: bool | None = None) -> list[Bound]:
    """Every threshold in the text. `half_included`: what the scheme says of 以上 where exactly half is reached."""
    return [_bound(found, half_included) for found in _BOUND.finditer(text)]


def _bound(found: re.Match[str], half_included: bool | None) -> Bound:  # noqa: FBT001 - passed on
    of = share(found["share"]) or Fraction(0)
    if found["under"] or found["after"] == "以下":
        return Bound(">=", of, below=True)
    if (counts := exact_share_counts(found[0])) is not None:
        return Bound(">=" if counts else ">", of)
    if found["above"]:
        return Bound(">", of)
    if found["start"]:
        return Bound(">=", of)
    if found["after"] and of != Fraction(1, 2):
        return Bound(">=" if half_included is not False else ">", of)
    return Bound(">" if half_included is False else ">=", of, unclear=half_included is None)


@dataclass(frozen=True, slots=True)
class Amount:
    """A count and where it stands: at `least`, at `most` (a range has both), or just `about`. `vague`: with 左右."""

    start: int
    end: int
    least: int = 0
    most: int = 0
    about: int = 0
    vague: bool = False


_COUNT = rf"(?:\d+(?:\.\d+)?[千万]|{NUMBER})"
_MUST_NOT = r"(?:不|勿)(?:得|能|应当?|宜|可以?|要|准)?"
_IS = r"(?:应当?|要|须|需要?|为|在|是|有|写|达到?|：)*"
_AT_LEAST = re.compile(
    rf"(?:{_MUST_NOT}(?:少|低|小|短)于?|不下于?|至少|最少|最低|起码|下限|≥|>=|[须应要需](?:达到?|超过|多于)){_IS}$"
)
_AT_MOST = re.compile(
    rf"(?:{_MUST_NOT}(?:超[过出]?|[多高大长]于)|至多|最[多长高]|上限|限于?|[须应要需]少于|≤|<=){_IS}$"
)


def amounts(text: str, unit: str) -> Iterator[Amount]:
    """Every count of `unit` in the text, with what the words around it make of it."""
    pattern = (
        rf"(?:(?P<first>{_COUNT})(?:{unit})?[-—–~～至到]+)?(?P<count>{_COUNT})(?P<odd>[余多])?(?:{unit})(?:（含）)?"
        r"(?:(?P<up>[及或]?以上|起|为下限)|(?P<down>[及或]?以[内下]|之?内(?!容)|为上?限)|(?P<vague>左右|上下))?"
    )
    for match in re.finditer(pattern, text):
        count, before, span = number(match["count"]), text[: match.start()], match.span()
        if match["first"]:
            yield Amount(*span, least=number(match["first"]), most=count)
        elif match["vague"] or match["odd"] or before.endswith("约"):
            yield Amount(*span, about=count, vague=True)
        elif match["up"] or _AT_LEAST.search(before):
            yield Amount(*span, least=count)
        elif match["down"] or _AT_MOST.search(before):
            yield Amount(*span, most=count)
        else:
            yield Amount(*span, about=count)
