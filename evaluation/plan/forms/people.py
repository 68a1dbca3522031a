"""People as a clerk types or pastes them: a name a line, several on a line, or rows of a table with their posts."""

import re
import unicodedata
from collections.abc import Iterable, Iterator

from evaluation.plan.actions.bare_names import TypedName
from evaluation.roster.parsing.cells import read_name, squeezed
from evaluation.roster.parsing.names import has_form_of_name, looks_like_name, names_in, person_in, without_serials

_HEADING = re.compile(r"(?:序号)?(?:代表)?姓名.*|(?:序号)?被评议人员(?:(?:单位及?)?职务)?|.*名[单册][:：]?")
_LABEL = re.compile(r"^[^:：]*(?:代表|名单|人员)[:：]")
_POST = re.compile(
    r".*(?:书记|主任|主席|法官|检察官|[长员师]|经理|负责人|[村居农渔牧]民|职工|医生|会计|社区|公司|学校|[小中]学|户)"
)
# posts that are short enough to pass for a name, or for the end of one
_TITLE = re.compile(
    r"副?(?:法官|检察官|书记|主任|主席|委员|经理|医生|教师|会计|(?:检察|[局院庭科处所站校镇乡村县区市厅部队])长)"
)
_NUMBER = re.compile(r"(\d{1,9})\s*[人名位]?")
_NO_POST = re.compile(r"[男女]|.{1,4}族|[\d\W]*")  # other columns of a pasted table
_LONGEST_HAN_NAME = 4


def number_in(text: str) -> int | None:
    """30 of “30” or “３０人”; None for anything else."""
    number = _NUMBER.fullmatch(unicodedata.normalize("NFKC", text).strip())
    return int(number[1]) if number else None


def people_in(text: str) -> list[TypedName]:
    """What cannot be read is returned as it was typed, so that `name_errors` names it."""
    lines = (_LABEL.sub("", line) for line in text.splitlines() if not _HEADING.fullmatch(squeezed(line)))
    return [person for line in lines for person in _in_line(without_serials(line.strip()))]


def as_typed(people: Iterable[TypedName]) -> str:
    """The text that `people_in` reads as these people."""
    return "\n".join(f"{name}：{post}" if post else name for name, post in people)


def _in_line(line: str) -> list[TypedName]:
    """After a colon, or in the cells after a name, stands the post. Otherwise each word is asked what it is."""
    name, colon, post = line.replace(":", "：").partition("：")
    if colon and len(names_in(name)) == 1 and "：" not in post:
        return [TypedName(_name(name), post.strip())]
    people: list[TypedName] = []
    for word in _words(line):
        if people and _NO_POST.fullmatch(word):
            continue
        if people and _is_post(word):
            people[-1] = people[-1]._replace(post=f"{people[-1].post} {word}".strip())
        else:
            people.append(_person(word))
    return people


def _words(line: str) -> Iterator[str]:
    for cell in line.replace("：", "\t").split("\t"):
        for part in names_in(cell.strip()):
            first, *others = part.split()
            beside_post = others and looks_like_name(first) and "(" not in part and "（" not in part
            is_two = len(squeezed(part)) > _LONGEST_HAN_NAME or (others and _TITLE.fullmatch(others[-1]))
            yield from (first, *others) if beside_post and is_two else (part,)


def _is_post(word: str) -> bool:
    bare = re.sub(r"[(（].*", "", squeezed(word))
    if _TITLE.fullmatch(bare):
        return True
    if looks_like_name(word) or "·" in bare or bare.isascii():
        return False
    return bool(_POST.fullmatch(bare)) or len(bare) > _LONGEST_HAN_NAME or not has_form_of_name(word)


def _person(word: str) -> TypedName:
    """In brackets stands a post, or else what tells namesakes apart."""
    bracketed = re.fullmatch(r"([^(（]+)[(（]([^()（）]+)[)）]", word)
    if bracketed and _POST.fullmatch(bracketed[2]) and not bracketed[2].endswith("社区"):
        return TypedName(_name(bracketed[1]), bracketed[2])
    person = person_in(word)
    return TypedName(person[0] if person else word)


def _name(typed: str) -> str:
    return read_name(typed) or typed.strip()
