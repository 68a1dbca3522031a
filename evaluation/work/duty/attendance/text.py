"""Parses attendance from a spreadsheet cell or a sentence such as “除张三请假外全部到会；李四发言”.

Pure: no Django, no clock.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field

from documents.spelling import Spellings, any_spelling, comparable

PRESENT, PARTLY, ABSENT = "present", "partly", "absent"


@dataclass(frozen=True, slots=True)
class Mark:
    """One deputy's parsed attendance. Empty or None means not stated. Speaking implies presence."""

    presence: str = ""
    excused: bool | None = None
    spoke: bool = False

    def also(self, other: Mark) -> Mark:
        """Combine two marks, such as 迟到 and 发言."""
        excused = self.excused if other.excused is None else other.excused
        return Mark(other.presence or self.presence, excused, self.spoke or other.spoke)


# The first match wins, so 未请假 must precede 请假, and 未到会 must precede 到会.
WORDS: tuple[tuple[str, Mark], ...] = (
    (r"未请假|无故|旷会", Mark(ABSENT, excused=False)),
    (
        r"缺席|缺勤|没[来到]|(?:未能?|不能?|没[有能]?|无法)(?:签到|到会|到场|出席|参加|参会|到)|absent|missing",
        Mark(ABSENT),
    ),
    (r"请假|[公病事]假|准假|excused|on leave", Mark(ABSENT, excused=True)),
    (r"迟到|晚到|早退|late|left early", Mark(PARTLY)),
    (r"(?<!未)发言|spoke", Mark(spoke=True)),
    (r"签到|到会|到场|出席|参加|参会|已到|实到|到齐|present|came", Mark(PRESENT)),
)
REST = r"(?:全部|全体|其余|其他)(?:人员|代表|委员|同志)?|\b(?:everybody|all)\b(?: others| else)?"
# Filler words to ignore.
_FILLING = (
    r"(?:除了?|[此以之]?外|以及|[和与及等有共的均都并请名位人]|因[病事公]?|出差|已经?|在?会上|同志|代表|委员"
    r"|[\d\s]+|(?:and|was|were|the|is|are|but)\b)"
)
FILLING = re.compile(rf"^{_FILLING}+|{_FILLING}+$")


@dataclass(slots=True)
class ParsedLine:
    """Marks for the named deputies, the presence of everyone else, and any unrecognised words."""

    marks: dict[str, Mark] = field(default_factory=dict)
    rest: str = PRESENT
    unknown: list[str] = field(default_factory=list)

    def add(self, names: Iterable[str], mark: Mark) -> None:
        for name in names:
            self.marks[name] = self.marks.get(name, Mark()).also(mark)


def read_line(text: str, names: Sequence[str]) -> ParsedLine:
    """Parse an attendance sentence against the known names. Anyone not mentioned defaults to present."""
    parsed = ParsedLine()
    for clause in re.split(r"[。；;\n]", text):
        _read_clause(clause, names, parsed)
    return parsed


def _read_clause(clause: str, names: Sequence[str], parsed: ParsedLine) -> None:
    """Parse a clause in either order: “甲、乙请假” or “请假：甲、乙”."""
    waiting: list[str] = []  # names that have no mark yet
    last: list[str] = []  # for a second mark on the same names, as in 迟到并发言
    ahead: Mark | None = None
    rest = False
    for token in _tokens(clause, names, parsed):
        if token is None:
            rest = True
        elif isinstance(token, str):
            rest = False
            if ahead:
                parsed.add([token], ahead)
            else:
                waiting.append(token)
        elif rest:
            parsed.rest = token.presence
        else:
            last, waiting = waiting or last, []
            ahead = None if last else token
            parsed.add(last, token)
    parsed.unknown += waiting


def _tokens(clause: str, names: Sequence[str], parsed: ParsedLine) -> Iterator[str | Mark | None]:
    """Yield names, marks and None (for 其余, “the rest”) in order. Other words go to `parsed.unknown`."""
    whole = comparable(clause)
    mentioned = sorted((name for name in names if comparable(name) in whole), key=len, reverse=True)
    spellings = Spellings(mentioned)
    parts = [f"(?P<name>{'|'.join(map(any_spelling, mentioned))})"] if mentioned else []
    parts += [f"(?P<rest>{REST})", *(f"(?P<w{number}>{words})" for number, (words, _mark) in enumerate(WORDS))]
    place = 0
    for found in re.finditer("|".join(parts), clause, re.IGNORECASE):
        parsed.unknown += _unknown(clause[place : found.start()])
        place = found.end()
        kind = found.lastgroup or ""
        if kind != "name":
            yield None if kind == "rest" else WORDS[int(kind[1:])][1]
        elif name := spellings.find(found.group()):
            yield name
        else:
            parsed.unknown.append(found.group())
    parsed.unknown += _unknown(clause[place:])


def _unknown(between: str) -> list[str]:
    pieces = re.split(r"[^\w·]+", between)
    return [word for piece in pieces if (word := FILLING.sub("", piece))]
