"""Parsed rows, one per person. An empty value means that the table does not provide it."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

SHEET = 100_000  # `row` names a line of the whole file: the number of its sheet × this + the line as Excel counts it
FURTHER_NAME = SHEET * 100_000  # added to `row` for each further name in one cell
FURTHER_CELL = FURTHER_NAME * 1_000  # and for each further cell that is a record of its own


def in_order(row: int) -> tuple[int, int]:
    """A key that sorts rows as they stand in the file."""
    return row % FURTHER_NAME, row


def typed_cells(answers: Mapping[str, str]) -> dict[int, dict[str, str]]:
    """The cells that were corrected in the preview: row → field → text."""
    typed: dict[int, dict[str, str]] = {}
    for key, text in answers.items():
        if key.startswith("cell:"):
            _cell, row, its_field = key.split(":")
            typed.setdefault(int(row), {})[its_field] = text
    return typed


class PersonalColumn(NamedTuple):
    words: tuple[str, ...]  # what offices write above it; the first heads the exported file
    longest: int = 60


# A deputy's details. Each is also a field of `DeputyRow` and a column of `Deputy`: see docs/develop/add-a-detail.md.
PERSONAL_COLUMNS = {
    "sex": PersonalColumn(("性别",)),
    "birth_month": PersonalColumn(("出生年月", "出生日期", "出生年月日", "出生")),
    "identity": PersonalColumn(("身份证号", "身份证号码", "公民身份号码", "身份证")),
    "party": PersonalColumn(("政治面貌", "党派"), 30),
    "ethnicity": PersonalColumn(("民族", "族别"), 30),
    "education": PersonalColumn(("文化程度", "学历", "最高学历", "学历学位", "受教育程度", "文化"), 30),
    "employer_title": PersonalColumn(("工作单位及职务", "单位及职务", "工作单位", "单位"), 120),
    "title": PersonalColumn(("职务", "现任职务"), 120),
    "category": PersonalColumn(("类别", "职业类别", "界别", "代表类别", "职业", "代表结构", "代表构成", "结构"), 40),
    "township": PersonalColumn(("乡镇", "所属乡镇", "所在乡镇", "镇街")),
    "phone": PersonalColumn(("联系电话", "手机号码", "电话", "手机", "手机号", "联系方式", "电话号码")),
}
DETAIL_NAMES = tuple(name for name in PERSONAL_COLUMNS if name not in {"identity", "title"})  # these only fill others


@dataclass(frozen=True, slots=True)
class DeputyRow:
    """`level` is a value of `states.Level`; `birth_month` is YYYY-MM; `group_role` of `states.GroupRole`."""

    row: int
    name: str
    level: str
    sex: str = ""
    birth_month: str = ""
    party: str = ""
    employer_title: str = ""
    category: str = ""
    township: str = ""
    phone: str = ""
    group: str = ""
    group_role: str = ""
    constituency: str = ""
    re_elected: bool | None = None
    reported: tuple[int, ...] = ()
    ended_on: str = ""  # YYYY-MM-DD or YYYY-MM
    end_reason: str = ""
    leave_reason: str = ""
    leave_until: str = ""  # as ended_on
    ethnicity: str = ""
    education: str = ""
    started_on: str = ""  # as ended_on


@dataclass(frozen=True, slots=True)
class Entitlement:
    """Whether somebody votes, the table's own words for it, and why it is doubtful where `votes` is None."""

    votes: bool | None
    words: str = ""
    doubt: Literal["", "unsaid", "unclear", "conflicting"] = ""


@dataclass(frozen=True, slots=True)
class VoterRow:
    """`votes` is None while nobody has said what the table leaves open."""

    row: int
    name: str
    group: str = ""
    trade: str = ""
    village: str = ""
    sex: str = ""
    birth_month: str = ""
    phone: str = ""
    votes: bool | None = True
    entitlement: Entitlement = Entitlement(votes=True)
    constituency: str = ""


@dataclass(frozen=True, slots=True)
class AttendanceRow:
    """`votes` as in `VoterRow`; `order` is the place in the list, from 1."""

    row: int
    name: str
    title: str = ""
    votes: bool | None = True
    entitlement: Entitlement = Entitlement(votes=True)
    order: int = 0


AnyRow = DeputyRow | VoterRow | AttendanceRow


@dataclass(frozen=True, slots=True)
class Line:
    """A line about a person below the header.

    `cells`: field → what stands in its column or in a heading above, or what somebody typed instead;
    `cell_texts`: (word of the header, text) of every cell with words, known or not;
    `sections`: the headings above, the outermost first.
    """

    row: int
    cells: dict[str, object] = field(default_factory=dict)
    cell_texts: tuple[tuple[str, str], ...] = ()
    sections: tuple[str, ...] = ()
