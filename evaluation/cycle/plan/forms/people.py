"""People as a clerk types or pastes them: a name a line, several on a line, or rows of a table with their posts."""

import re
import unicodedata
from collections import Counter
from collections.abc import Callable, Container, Iterable, Iterator

from documents.names import unmarked
from documents.spelling import Spellings, any_spelling, comparable
from evaluation.base.table_reader.cells import read_name, squeezed
from evaluation.base.table_reader.entitlement import meanings
from evaluation.base.table_reader.names import has_form_of_name, looks_like_name, names_in, person_in, without_serials
from evaluation.cycle.plan.actions.bare_names import TypedName

_HEADING = re.compile(r"(?:序号)?(?:代表)?姓名.*|(?:序号)?被评议人员(?:(?:单位及?)?职务)?|.*名[单册][:：]?")
_LABEL = re.compile(r"^[^:：]*(?:代表|名单|人员|接龙)[:：]")
_POST = re.compile(
    r".*(?:书记|主任|主席|法官|检察官|[长员师]|经理|负责人|[村居农渔牧]民|职工|医生|会计|社区|公司|学校|[小中]学|户)"
)
_UNIT = re.compile(r".*(?:公司|学校|[小中]学)")
# posts that are short enough to pass for a name, or for the end of one
_TITLE = re.compile(
    r"副?(?:法官|检察官|书记|主任|主席|委员|经理|医生|教师|会计|(?:检察|[局院庭科处所站校镇乡村县区市厅部队])长)"
    r"|[农牧渔]民|司机|文书|村?支书|党员|农技员|管理员"
)
_JOB = re.compile(r".*(?:[医工匠]|司机|护士|保安|干部|工人|支书|文书|出纳|老板|店主|业主|个体|务农|退休|带头人)")
# what a list from a chat group has around its names
_CHAT_LINE = re.compile(r"[^:：]*接龙[^:：、]*[:：]?|例[:：]?(?:\s.*)?")
_CHAT_WORDS = re.compile(
    r"(?:^|(?<=[\s,，、:：]))(?:已?收到了?|好的|知悉|明白|已阅|准时)?(?:参加|参会|报名|已报名|确认|\+1|(?i:ok))?[。！!]?(?=$|[\s,，、\[])"
    r"|(?<=\w\w)(?:已?收到|\+1)[。！!]?$|\[[^\]]{1,6}\]|@"
)
_NUMBER = re.compile(r"(\d{1,9})\s*[人名位]?")
_NO_POST = re.compile(r"[男女]|.{1,4}族|[\d\W]*")  # other columns of a pasted table
_LONGEST_HAN_NAME = 4
# what says whether somebody votes: beside a name, or as a heading above several
_REMARK = re.compile(
    r"(?:特邀|应邀)?(?:[不非]?[列出]席|旁听|(?:不?参[加与]|不|无)(?:测评|评议|投票|表决)权?)(?:人员|会议|代表)?"
)
_NUMBERING = r"\s*(?:[(（]?[一二三四五六\d][、.)）])?\s*"
_END_OF_HEADING = r"(?:名单)?\s*(?:[(（]?共?\d+[人名][)）]?)?\s*(?:[:：]|$)"
_SECTION = re.compile(
    rf"{_NUMBERING}(?:{_REMARK.pattern}(?:的?(?:人员|领导|同志|单位))?"
    rf"|\w*组成人员|\w*(?:[委成]员|代表)(?=名单|[:：])){_END_OF_HEADING}"
)
# what says how somebody reports, in the same two places
_DELIVERY = re.compile(r"(?:书面|口头)(?:述职|汇报|报告)|(?<!\w)(?:书面|口头)(?!\w)")
_DELIVERY_SECTION = re.compile(rf"{_NUMBERING}(?:{_DELIVERY.pattern})(?:的?(?:代表|人员))?{_END_OF_HEADING}")


class KnownNames:
    """Names on record. A namesake's mark may hold any sign, so a plain mark stands in for it while a list is read."""

    def __init__(self, names: Iterable[str]) -> None:
        self.names = set(names)
        self.spellings = Spellings(self.names)
        self._with_signs = sorted((name for name in self.names if not name.isalpha()), key=len, reverse=True)
        marked = (name for name in self._with_signs if name != unmarked(name))
        self._stand_ins = {name: f"{_name(unmarked(name))}（mark{at}）" for at, name in enumerate(marked)}

    def hidden(self, text: str) -> str:
        """Return the text with the stand-ins. A name with a dot gets its dot, so that it is read as one name."""
        whole = comparable(text)
        for name in self._with_signs:
            if comparable(name) in whole:
                readable = self._stand_ins.get(name) or _name(name)
                text = readable.join(re.split(any_spelling(name), text))
        return text

    def restored(self, text: str) -> str:
        for name, stand_in in self._stand_ins.items():
            text = text.replace(stand_in, name)
        return text


def number_in(text: str) -> int | None:
    """30 of “30” or “３０人”; None for anything else."""
    number = _NUMBER.fullmatch(unicodedata.normalize("NFKC", text).strip())
    return int(number[1]) if number else None


def people_in(text: str, *, beside: str = "") -> list[TypedName]:
    """What cannot be read is returned as it was typed, so that `name_errors` names it.

    Namesakes keep whatever stands in their brackets. `beside`: another list, on which the same people may stand.
    """
    lists = _people(text), _people(beside)
    namesakes = _namesakes(lists)
    return _people(text, namesakes) if namesakes else lists[0]


def guests_apart(text: str) -> tuple[str, set[int]]:
    """Return a list of voters without its remarks and headings on who votes, and the places of its guests (列席)."""
    return _marked_apart(text, _REMARK, _SECTION, lambda words: meanings(words) == {False})


def written_apart(text: str) -> tuple[str, set[int]]:
    """Return a list without its remarks and headings on how people report, and the places of those who write."""
    return _marked_apart(text, _DELIVERY, _DELIVERY_SECTION, lambda words: "书面" in words)


def _marked_apart(
    text: str, remarks: re.Pattern[str], section: re.Pattern[str], is_mark: Callable[[str], bool]
) -> tuple[str, set[int]]:
    lines: list[str] = []
    marked: set[int] = set()
    count, are_marked = 0, False
    for typed in text.splitlines():
        if heading := section.match(typed):
            are_marked = is_mark(heading[0])
        line = typed[heading.end() :] if heading else typed
        lines.append(_without(remarks, line))
        end = count + len(_people(lines[-1]))
        marked.update(range(count, end) if are_marked else ())
        for remark in remarks.finditer(line) if end > count else ():
            if is_mark(remark[0]):
                before = _people(_without(remarks, re.sub(r"[(（][^)）]*$", "", line[: remark.start()])))
                marked.add(min(count + max(len(before), 1), end) - 1)
        count = end
    return "\n".join(lines), marked


def perhaps_guests(text: str) -> Iterator[str]:
    """Yield those who vote although their line ends in a bare 列席, which may be meant for all of it."""
    for line in text.splitlines():
        names, guests = guests_apart(line)
        if len(guests) == 1 and any(not line[remark.end() :].strip("。 \t") for remark in _REMARK.finditer(line)):
            yield from (person.name for at, person in enumerate(_people(names)) if at not in guests)


def _without(remarks: re.Pattern[str], line: str) -> str:
    bare, count = remarks.subn("", line)
    emptied = r"[(（][\s,，、]*(?:[)）]|$)|[\s,，、]+(?=[)）])|(?<=[(（])[\s,，、]+"
    return re.sub(emptied, "", bare).strip(" :：") if count else line


def told_apart(people: list[TypedName]) -> list[TypedName]:
    """Namesakes who each have a post of their own bear it in brackets."""
    names = Counter(name for name, _post in people)
    marked_names = [with_post(person) if names[person.name] > 1 else "" for person in people]
    taken = Counter(marked_names) + names
    unclear = {person.name for person, name in zip(people, marked_names, strict=True) if not name or taken[name] > 1}
    return [
        person if person.name in unclear else person._replace(name=name)
        for person, name in zip(people, marked_names, strict=True)
    ]


def with_post(person: TypedName) -> str:
    """王伟（委员）; empty without a post, or where that is no name."""
    post = "".join(filter(str.isalnum, person.post))
    return (read_name(f"{unmarked(person.name)}（{post}）") or "") if post else ""


def _namesakes(lists: tuple[list[TypedName], ...]) -> set[str]:
    """Names that stand twice on one list, or with two different units on any."""
    counts = [Counter(unmarked(name) for name, _post in people) for people in lists]
    units = {
        name if name != unmarked(name) else f"{name}（{post}）"
        for people in lists
        for name, post in people
        if name != unmarked(name) or _UNIT.fullmatch(post)
    }
    return {name for count in (*counts, Counter(map(unmarked, units))) for name in count if count[name] > 1}


def perhaps_posts(text: str) -> Iterator[tuple[str, str]]:
    """A line's first name, and a word after it that is read as a person but may be their post.

    Such a word is unlike a name, or stands in a list that otherwise has one person a line.
    """
    lines = [(line, people) for line in _lines(text) if (people := _in_line(line, ()))]
    is_one_a_line = 2 * sum(len(people) == 1 for _line, people in lines) > len(lines)
    for line, (first, *others) in lines:
        are_unlike = looks_like_name(first.name) and not any(looks_like_name(other.name) for other in others)
        if "、" not in line and (are_unlike or (is_one_a_line and len(others) == 1)):
            yield from ((first.name, other.name) for other in others)


def _people(text: str, namesakes: Container[str] = ()) -> list[TypedName]:
    return [person for line in _lines(text) for person in _in_line(line, namesakes)]


def _lines(text: str) -> list[str]:
    typed = (_CHAT_WORDS.sub("", line) for line in text.splitlines() if not _CHAT_LINE.fullmatch(line.strip()))
    lines = (_LABEL.sub("", line) for line in typed if not _HEADING.fullmatch(squeezed(line)))
    return [without_serials(line.strip()) for line in lines]


def as_typed(people: Iterable[TypedName], written: Container[str] = ()) -> str:
    """The text that `people_in` reads as these people, with a mark for `written_apart` on the `written` names."""
    return "\n".join(name + f"：{post}" * bool(post) + "（书面述职）" * (name in written) for name, post in people)


def _in_line(line: str, namesakes: Container[str]) -> list[TypedName]:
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
            people.append(_person(word, namesakes))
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
    return (
        bool(_POST.fullmatch(bare) or _JOB.fullmatch(bare))
        or len(bare) > _LONGEST_HAN_NAME
        or not has_form_of_name(word)
    )


def _person(word: str, namesakes: Container[str]) -> TypedName:
    """In brackets stands a post, or else what tells namesakes apart."""
    bracketed = re.fullmatch(r"([^(（]+)[(（]([^()（）]+)[)）]", word)
    if bracketed and _name(bracketed[1]) in namesakes and _POST.fullmatch(bracketed[2]):
        return TypedName(_name(word))
    if bracketed and _POST.fullmatch(bracketed[2]) and not bracketed[2].endswith("社区"):
        return TypedName(_name(bracketed[1]), bracketed[2])
    person = person_in(word)
    return TypedName(person[0] if person else word)


def _name(typed: str) -> str:
    return read_name(typed) or typed.strip()
