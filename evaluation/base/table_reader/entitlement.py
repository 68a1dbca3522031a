"""Decides who votes, from any column, section heading or note. All such logic is in this module."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from evaluation.base.table_reader.cells import DITTO, squeezed
from evaluation.base.table_reader.rows import Entitlement, Line

_VOTE = r"(?:民主|述职|现场|无记名)*(?:测评|评议|投票|表决|评分|打分)"
_CANNOT = (
    rf"(?:不|无权|无|没有)(?:再|得|能|需|必|用)?(?:参加|参与|进行|享有|具有|计入)?(?:{_VOTE}|应到)(?:权|资格)?|不参评"
)
_CAN = rf"(?:参加|参与|进行|享有|具有|有){_VOTE}(?:权|资格)?|参评(?!代表|对象)"
_GUEST = re.compile(rf"列席|旁听|{_CANNOT}")
_VOTER = re.compile(rf"出席|{_CAN}|(?<!政府)组成人员|(?<!被)(?:测评|投票)人")
_NO_GUEST = re.compile(r"(?:不|非)(?:再)?列席")
_ABSENT = re.compile(r"(?:不|未|不能|无法)出席")  # says who comes, not who votes
_OPEN = re.compile(
    r"[?]|待定|待确认|待核|未定|未参加|或|(?:非|不是|不属于).{0,5}(?:组成人员|出席|测评人|投票人)|未参[与评]"
)
_PERHAPS = re.compile(r"特邀|邀请|嘉宾|来宾|观摩|工作人员|会务|记者|媒体|监督员")

_ASKS = re.compile(r"(?:参会|与会|会议)(?:人员)?(?:身份|类别|类型|方式|形式|性质)")  # a column that only says this
_BESIDE = re.compile(r"号|序|结果|时间|地点|日期|情况|单位|票数")  # 表决器号 and the like say something else
_YES = frozenset(["是", "√", "✓", "✔", "☑", "有", "对", "参加", "参", "y", "yes", "1"])
_NO = frozenset(["否", "×", "✕", "✗", "✘", "x", "无", "不", "不参加", "没有", "n", "no", "0"])

_SUBJECT = r"(?P<who>.+?)(?:均|都|一律|也|可以?|为|是|系|作为)*"
_RULE = re.compile(rf"{_SUBJECT}(?P<how>{_CANNOT}|{_CAN}|(?:列席|出席)(?:人员|会议)?)")
_ABOUT_OTHERS = re.compile(rf".*(?:人员|代表|同志|者|的)(?:均|都|一律|也|可以?)*(?:{_CANNOT}|{_CAN})")
_REQUEST = re.compile(r"请|须|携带|提前|签到|\d+人")
LONGEST_HAN_NAME = 4
_RANGE = re.compile(r"第?(\d+)号?(?:[-—–~至到]+第?(\d+)号?)?")


@dataclass(frozen=True, slots=True)
class Statement:
    """`votes` is None where the words leave it open; a `hint` counts only where nothing else is said."""

    words: str
    votes: bool | None
    hint: bool = False


def entitlements(lines: Sequence[Line], notes: Iterable[str], *, hints: bool = True) -> list[Entitlement]:
    """Whether each person votes. Where nothing is said of anybody everybody does, guests (列席) excepted.

    Without `hints` a mere 工作人员 or 特邀 raises no question.
    """
    within = {text: None for line in lines for _column, text in line.cell_texts if _ABOUT_OTHERS.fullmatch(text)}
    above = list(_above(lines))
    statements = [[*_of_cells(line, last), *_of_section(line)] for line, last in zip(lines, above, strict=True)]
    if not hints:
        statements = [[statement for statement in row if not statement.hint] for row in statements]
    for note in dict.fromkeys((*notes, *within)):
        for clause in _clauses(note):
            _apply(clause, lines, statements)
    voters_are_named = any({statement.votes for statement in row} == {True} for row in statements)
    return [_decided(row, last if voters_are_named else None) for row, last in zip(statements, above, strict=True)]


def _decided(statements: list[Statement], above: dict[str, str] | None) -> Entitlement:
    """`above` is what stood last in each column, when the table names those who vote; a blank is no answer then."""
    statements = [statement for statement in statements if not statement.hint] or statements
    words = "；".join(dict.fromkeys(statement.words for statement in statements))
    votes = {statement.votes for statement in statements}
    if not votes:
        last = "；".join(f"{column}（上方）：{text}" for column, text in (above or {}).items() if names_voting(column))
        return Entitlement(votes=True) if above is None else Entitlement(None, last, "unsaid")
    if votes == {True, False}:
        return Entitlement(None, words, "conflicting")
    return Entitlement(None, words, "unclear") if None in votes else Entitlement(votes.pop(), words)


def meanings(text: str) -> set[bool | None]:
    """What a text says about voting: True, False, both, or None where it leaves it open; empty if it says nothing."""
    text = _NO_GUEST.sub("出席", _ABSENT.sub("", text))
    rest = _GUEST.sub("", text)
    guest, voter = rest != text, bool(_VOTER.search(rest))
    if (guest or voter) and _OPEN.search(text):
        return {None}
    return {votes for votes, answers in ((False, guest), (True, voter)) if answers}


def names_voting(header: str) -> bool:
    """Whether a column is there to say who votes."""
    return _asks(header)[0]


def _asks(header: str) -> tuple[bool, bool | None]:
    """Whether a column is there to say who votes, and what a mere “yes” in it means."""
    if _BESIDE.search(header):
        return False, None
    if re.search(_CANNOT, header):  # a tick under 不参加测评
        return True, False
    if _ABSENT.search(header) or _NO_GUEST.search(header):
        return True, None
    guest, voter = "列席" in header or "旁听" in header, re.search(r"出席|测评|投票|表决|参评", header)
    if guest or voter:
        return True, None if guest and voter else not guest
    return bool(_ASKS.search(header)), None


def _above(lines: Sequence[Line]) -> Iterator[dict[str, str]]:
    """For each row, the previous value in each column, used to resolve “同上”."""
    last: dict[str, str] = {}
    for line in lines:
        yield dict(last)
        last |= {column: text for column, text in line.cell_texts if text not in DITTO}


def _of_cells(line: Line, above: dict[str, str]) -> Iterator[Statement]:
    for column, written in line.cell_texts:
        text = above.get(column, "") if written in DITTO else written
        if _ABOUT_OTHERS.fullmatch(text):
            continue
        there_for_it, yes = _asks(column)
        answers = meanings(text)
        if not answers and yes is not None and text.lower() in _YES | _NO:
            answers = {yes if text.lower() in _YES else not yes}
        for votes in answers or ({None} if there_for_it else ()):
            yield Statement(f"{column}：{text}", votes)
        if not answers and _PERHAPS.search(text):
            yield Statement(f"{column}：{text}", None, hint=True)


def _of_section(line: Line) -> Iterator[Statement]:
    """The innermost heading that says something."""
    for heading in reversed(line.sections):
        if answers := meanings(heading):
            yield from (Statement(heading, votes) for votes in answers)
            return
        if _PERHAPS.search(heading):
            yield Statement(heading, None, hint=True)


def _clauses(note: str) -> Iterator[str]:
    """A note's statements; names before a comma belong to what follows: “张三，李四列席”."""
    for sentence in re.split(r"[;。\n]", squeezed(note)):
        names = ""
        for part in sentence.split(","):
            if len(part) <= LONGEST_HAN_NAME and not meanings(part):
                names += f"{part}、"
            else:
                yield names + part
                names = ""


def _apply(clause: str, lines: Sequence[Line], statements: list[list[Statement]]) -> None:
    """Apply a note that identifies voters by name, number or cell text. Otherwise ask about every row."""
    rule = _RULE.fullmatch(re.sub(r"^(?:备?注|说明)?:?(?:\(?\d+[.、)])?", "", clause))
    if rule is None or _REQUEST.search(clause):
        if re.search(rf"{_CANNOT}|{_CAN}", clause) and not _REQUEST.search(clause):
            _doubt(clause, statements)
        return
    votes = not _GUEST.search(rule["how"])
    subjects = [re.sub(r"(?:人员|同志|者|的)+$", "", who) for who in re.split(r"[、和及与]", rule["who"])]
    met = [any(_meets(subject, line) for subject in subjects if subject) for line in lines]
    for concerned, row in zip(met, statements, strict=True):
        if concerned:
            row.append(Statement(clause, votes))
    if not any(met) and not (_GUEST.search(rule["who"]) and not votes):
        _doubt(clause, statements)


def _doubt(clause: str, statements: list[list[Statement]]) -> None:
    for row in statements:
        if all(statement.hint for statement in row):
            row.append(Statement(clause, None))


def _meets(subject: str, line: Line) -> bool:
    if numbers := _RANGE.fullmatch(subject):
        number = squeezed(line.cells.get("number"))
        first, last = int(numbers[1]), int(numbers[2] or numbers[1])
        return number.isdecimal() and first <= int(number) <= last
    beside = (*(text for _column, text in line.cell_texts), *line.sections)
    return subject == squeezed(line.cells.get("name")) or any(subject in text for text in beside)
