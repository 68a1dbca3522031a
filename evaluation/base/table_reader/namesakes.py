"""Tells the roster's namesakes apart by what a file holds beside a name: group, sheet, unit, place. Pure."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from documents.numerals import read_numeral
from evaluation.base.table_reader.cells import NOTHING, squeezed, text_of
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.rows import FURTHER_NAME, SHEET

ROW_BY_ROW = "逐行确定"  # the answer where the rows of one question are about different people
WHEREABOUTS = r"^(?:所[在属])?(?:代表)?(?:团|小组|组别|乡镇|镇街|街道|选区|村|村?社区)(?:名称)?$"
_BESIDE = re.compile(rf"{WHEREABOUTS}|^(?!.*(?:办|活动)).*(?:单位|职务)$")
_NO_PLACE = re.compile(r"(?i)^(?:sheet|工作表|表)?\d*$|[月季年]")
_NUMBERED = re.compile(r"第?([0-9一二三四五六七八九十]{1,3})(?:代表)?(?:小组|组|团|选区)")


@dataclass(frozen=True, slots=True)
class Namesake:
    """`printed` is the name with its mark. `traits`: group, unit and so on → what the roster has for this person.

    `years` has the first and the last year of each mandate.
    """

    printed: str
    traits: Mapping[str, Sequence[str]]
    years: Sequence[tuple[int, int]] = ()


Namesakes = Mapping[str, Sequence[Namesake]]  # by bare name


def question_about(name: str, row: int, findings: Findings) -> str:
    """The key of the question who is meant. All rows with the same words beside the name share it."""
    row = findings.continued.get(row, row)
    beside = [text for text in _beside(row, findings) if not _NO_PLACE.search(text)]
    about = " ".join([name, *beside])
    return f"value:person:{about[:59]}:"


def told_apart(name: str, row: int, findings: Findings, namesakes: Namesakes) -> str:
    """The printed name of the namesake whom the row is about; the name as it came if the file does not say."""
    people = namesakes.get(name.partition("（")[0], ())
    if not people or ("（" in name and any(person.printed == name for person in people)):
        return name
    mark = name.partition("（")[2].rstrip("）")
    texts = [mark] if mark else _beside(findings.continued.get(row, row), findings)
    meant = {printed: text for text in texts for printed in _singled_out(text, people)}
    if len(meant) != 1:
        return answered(name, row, findings, people) or name
    ((printed, text),) = meant.items()
    findings.warn("namesake_told", 0, value=name, name=printed, words=text)
    return printed


def answered(name: str, row: int, findings: Findings, people: Sequence[Namesake]) -> str:
    """Whom somebody chose in the preview, if anybody."""
    answer = findings.answers.get(question_about(name, row, findings))
    return next((person.printed for person in people if person.printed[:60] == answer), "")


def _beside(row: int, findings: Findings) -> list[str]:
    line = findings.lines.get(row)
    if line is None:
        return []
    texts = [text for word, text in line.cell_texts if _BESIDE.search(word)]
    sheet = findings.sheet_names.get(row % FURTHER_NAME - row % SHEET, "")
    return [
        text for text in dict.fromkeys([*texts, text_of(line.cells.get("group")), sheet]) if text not in {"", *NOTHING}
    ]


def _singled_out(text: str, people: Sequence[Namesake]) -> set[str]:
    """A trait counts only if the roster has it for each of them: the other may belong to that group as well."""
    singled = set()
    for trait in people[0].traits:
        if all(person.traits[trait] for person in people):
            fitting = [person for person in people if any(_is_same(text, own) for own in person.traits[trait])]
            if len(fitting) > 1:
                return set()
            singled |= {person.printed for person in fitting}
    return singled


def _is_same(text: str, trait: str) -> bool:
    """第1组 is 第一代表小组, 石桥镇代表团 is 石桥镇, and 县医院 is in 县医院院长."""
    matches = [_NUMBERED.fullmatch(squeezed(each)) for each in (text, trait)]
    numbers = [read_numeral(match[1]) if match else None for match in matches]
    if numbers != [None, None]:
        return numbers[0] == numbers[1]
    first, second = (re.sub(r"(?:人大)?(?:代表)?(?:小组|团)$", "", squeezed(each)) for each in (text, trait))
    return min(len(first), len(second)) > 1 and (first in second or second in first)
