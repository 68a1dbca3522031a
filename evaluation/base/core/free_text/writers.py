"""Finds the clauses in which writers tell who they are, and proposes a wording without them. Pure.

A mask over the name is not enough there: the rest of the clause tells as much.
"""

import re
from collections.abc import Collection, Iterator
from typing import NamedTuple

from evaluation.base.core.free_text.personal_details import MASK, UNDER_A_SIGNATURE, Mark

_CLAUSE = re.compile(r"(?P<dash>\s*(?:—|--|－－)[—\-－\s]*)?(?P<words>[^，。；！？,;!?\n—（）()]+)")
_I = "(?:[我俺咱]们?家?|本人)"
_NO_INTRODUCTION = "觉得|认为|希望|建议|支持|赞成|反对|满意|[说想真很不没看听他她你了的]|(?<=叫)人|(?<=住)[院过]"
_INTRODUCTION = re.compile(
    rf"{_I}[也就还]?(?:是|名?叫|姓|作为|家?住|在.{{1,12}}(?:住|上班|工作)$)(?!{_NO_INTRODUCTION})|[我俺]的名字"
)
_FAMILY = re.compile(
    r"[我俺]们?家?的?(?:[儿孙侄妻孩]子|[孙侄闺]女|女[儿婿]|外[孙甥]|儿媳|媳妇|[父母]亲|丈夫|爱人|老[伴婆公]|小孩|"
    r"公公|婆婆|爷爷|奶奶|[爸妈爹娘哥姐弟妹娃])"
)
_WHO_ELSE = re.compile(r"家?住(?![院房户宅])|今年\d+岁|[在读上].{1,12}(?:[班住]|工作|年级|上学|读书)$|是.{1,12}的$")
_RESIDES = re.compile(r"\s*(?:[家现就]?住|家在|地址)")
_PLACE = r"[\u4e00-\u9fff\d]{0,7}?(?:[栋幢楼组村队区室院班]|单元)的?"
_PERSON = "居民|村民|住户|业主|选民|群众|家长|党员"
_CONTACT = rf"(?:{_PERSON}|(?:反映|投诉|举报|建议|联系)人|姓名|[我俺]的|联系(?:方式)?|电话|手机|微信|号码?|[是\s:：×])"
_SIGNED = re.compile(rf"{_CONTACT}*(?:{_PLACE})?{_CONTACT}*、*{UNDER_A_SIGNATURE}")
_UNNAMED = re.compile(rf".{{0,12}}(?:{_PERSON})\s*$")
_NEAR = r"(?:楼[上下]|对[门面]|隔壁|邻居|[\d一二三四五六七八九十]+(?:号楼|[栋幢楼组队]|单元))"
_NEIGHBOUR = re.compile(rf"(?<![^\W_])(?:{_I}?(?:{_NEAR}的?)+)(?:{_PERSON})?{MASK}头?")
_SPEAKER = re.compile(rf"(?:(?<![^\W_])|(?<=[听据]))(?:{_PERSON})?{MASK}(?=[也还都就]?(?:说|反映|提出|表示|认为|建议))")
_SAYS_MORE = 4  # characters after the last mark of a clause that are likely to be the opinion itself
_LONGEST_SIGNATURE = 30


class _Cut(NamedTuple):
    start: int
    end: int
    is_only_number: bool = False


def _cuts(text: str, marks: Collection[Mark]) -> Iterator[_Cut]:
    follows_cut = False
    for clause in _CLAUSE.finditer(text):
        start, end = clause.span("words")
        inside = [mark for mark in marks if mark.start < end and start < mark.end]
        cut = _introduction(text, clause, inside, follows_cut=follows_cut) or _signature(text, clause, inside)
        follows_cut = cut is not None
        if cut:
            yield cut


def _introduction(text: str, clause: re.Match[str], inside: list[Mark], *, follows_cut: bool) -> _Cut | None:
    start, end = clause.span("words")
    said = _INTRODUCTION.search(text, start, end) or (_WHO_ELSE.match(text, start, end) if follows_cut else None)
    if not said and any(mark.kind == "address" and mark.end >= end - 1 for mark in inside):
        said = _RESIDES.match(text, start, end)
    family = _FAMILY.search(text, start, end) if inside else None
    if not (first := said or family):
        return None
    begin = first.start() if first.start() - start >= _SAYS_MORE else clause.start()
    last = max((mark.end for mark in inside if mark.end > begin), default=end)
    if end - last < _SAYS_MORE or _WHO_ELSE.match(text, last, end):
        return _Cut(begin, end)
    return _Cut(begin, last) if said else None


def _signature(text: str, clause: re.Match[str], inside: list[Mark]) -> _Cut | None:
    start, end = clause.span("words")
    rest = "".join(text[at] for at in range(start, end) if not any(mark.start <= at < mark.end for mark in inside))
    is_bare = bool(inside) and len(rest) <= _LONGEST_SIGNATURE and _SIGNED.fullmatch(rest)
    is_last = not any(map(str.isalnum, text[end:]))
    is_signed = clause["dash"] and is_last and (_UNNAMED.match(clause["words"]) or any(m.end >= end for m in inside))
    if not (is_bare or is_signed) or any(
        mark.kind == "health" or mark.start < start or mark.end > end for mark in inside
    ):
        return None
    return _Cut(clause.start(), end, is_only_number={mark.kind for mark in inside} == {"number"})


def tells_of_writer(text: str, marks: Collection[Mark]) -> bool:
    """Whether writers introduce themselves, sign, or speak of their family. Only a reader can tell what that shows."""
    is_described = any(mark.kind == "description" for mark in marks)
    return is_described or bool(_FAMILY.search(text)) or any(not cut.is_only_number for cut in _cuts(text, marks))


def anonymous_wording(text: str, marks: Collection[Mark]) -> str:
    """Without introduction and signature, with 有人 for a neighbour or a speaker, and other marks masked.

    A text that says nothing else is only masked.
    """
    gone = {at for cut in _cuts(text, marks) for at in range(cut.start, cut.end)}
    if not any(sign.isalnum() for at, sign in enumerate(text) if at not in gone):
        gone = set()
    hidden = {at for mark in marks for at in range(mark.start, mark.end)}
    left = "".join("\0" if at in gone else "\1" if at in hidden else sign for at, sign in enumerate(text))
    left = re.sub("\1+", MASK, left)
    if gone:
        left = re.sub(r"[（(][\0，,；;\s]+[）)]", "", left)
        left = re.sub(r"(?<![^\W_])(?<![×）)”])\0+[，。；！？,;!?\s]*", "", left)
        left = left.replace("\0", "").strip("，；,; \n")
    return _SPEAKER.sub("有人", _NEIGHBOUR.sub("有人", left)) if marks else left
