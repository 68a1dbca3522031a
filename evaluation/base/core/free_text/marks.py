"""Finds the passages of a text that may identify a person. It does not use the database.

A mark is a guess, and some names are missed. So it highlights a passage for a person to read, and changes no text.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from itertools import pairwise
from typing import Literal, NamedTuple

from evaluation.base.core.free_text.personal_details import Span, likely_numbers_in, places_of, spans_of

Kind = Literal["number", "name", "address", "health", "description"]

_REST_OF_CLAUSE = r"[^，。；！？,;!?\n]+"
_I_AM = re.compile(rf"(?:[我俺]|本人)就?[是叫姓]{_REST_OF_CLAUSE}")
_I_LIVE = re.compile(rf"(?:(?:[我俺]们?家?|本人|家)就?住(?!院)|[我俺]们?家就?在){_REST_OF_CLAUSE}")
_BUILDING = "[0-9一二三四五六七八九十]{1,5}(?:号楼|号院|栋|幢|单元)"
# This matches the address of one household, such as 3栋502 or 建设路18号, but not that of a whole building.
_DOOR = re.compile(
    rf"(?:{_BUILDING}){{1,3}}-?(?:\d{{1,2}}-)?\d{{3,4}}(?![\d年元米户人个名])[室号房]?"
    r"|\d{3,4}室"
    r"|(?<=[路街巷道村弄同组队])\d{1,5}号(?![楼院])"
)
_ILLNESS = re.compile(
    r"(?<![隐水忧祸疾])患有?(?![者病])[\u4e00-\u9fff]{1,6}?[症病癌炎瘤]|(?:[肺肝胃肠血]|乳腺|食[道管]|宫颈)癌|癌症|肿瘤|"
    r"(?:尿毒|抑郁|自闭|孤独|精神分裂)症?|(?:白血|糖尿|心脏|精神|艾滋|尘肺)病|乙肝|肺?结核|癫痫|痴呆|中风|脑[梗瘫]|"
    r"[偏截]瘫|瘫痪在床|失明|聋哑|[一二三四]级残疾"
)
# Such a number may be a telephone, a bank card or a licence plate, but also an amount or a file number.
_OTHER_NUMBER = re.compile(r"(?<![\d.])\d{7,}(?![\d.元万亿米吨亩人平])|[\u4e00-\u9fff][A-Z][·\s]?[A-Z0-9]{5,6}")
_RULES: dict[Kind, tuple[re.Pattern[str], ...]] = {
    "number": (_OTHER_NUMBER,),
    "description": (_I_AM,),
    "address": (_I_LIVE, _DOOR),
    "health": (_ILLNESS,),
}
_PERSON = "nr"  # the prefix of jieba's part-of-speech tags for personal names


class Mark(NamedTuple):
    """A passage that may identify a person."""

    start: int
    end: int
    kind: Kind


def marks_in(text: str, names: Iterable[str] = (), spare: Collection[str] = ()) -> list[Mark]:
    """Return the marks of the text, sorted by position. They may overlap.

    `names` are people on the office's lists, who are marked wherever they occur. `spare` are names that need no mark,
    such as that of the deputy whom the text is about.
    """
    people = [*_tagged_names(text, spare), *places_of(text, (name for name in names if name not in spare))]
    marks = {Mark(*span, "name") for span in people}
    marks |= {Mark(*span, "number") for span in likely_numbers_in(text)}
    marks |= {Mark(*span, kind) for kind, patterns in _RULES.items() for span in spans_of(text, patterns)}
    return sorted(marks)


def _tagged_names(text: str, spare: Collection[str]) -> Iterator[Span]:
    """Yield the spans that jieba tags as personal names, except for names in `spare` and parts of them.

    A span of one character is taken for a surname and extended by the next word, because many given names are also
    ordinary words.
    """
    import rjieba  # noqa: PLC0415 - its dictionary takes 40 MB, and most processes never need it

    rest = text
    for name in filter(None, spare):
        rest = rest.replace(name, " " * len(name))  # otherwise jieba joins the name to the next word
    start = 0
    for (word, tag), (following, _tag) in pairwise([*rjieba.tag(rest), ("", "")]):
        if tag.startswith(_PERSON) and not any(word in name for name in spare):
            given_name = following if len(word) == 1 and following.isalpha() else ""
            yield start, start + len(word) + len(given_name)
        start += len(word)
