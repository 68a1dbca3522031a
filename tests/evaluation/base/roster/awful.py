"""Rosters as offices send them, made from their habits at random, with what a reader should make of each.

A habit changes the table and never the truth; each holds for a whole table, as one clerk writes it.
"""

import csv
import html
import io
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import date
from itertools import zip_longest
from random import Random

from openpyxl import Workbook

FAMILY, GIVEN = "苏唐温顾方许季石毛尚苗林", "映荷小溪清行若竹远禾兰强望舒青原"
NUMERALS = ("", *"一二三四五六七八九十", "十一", "十二")
GROUPS = (
    ("第一代表小组", "第二代表小组", "第三代表小组"),
    ("城关代表团", "石桥代表团", "柳湾代表团"),
    ("云坪村", "石桥社区", "柳湾村"),
)
LEVELS = {"town": "镇", "district": "区", "city": "市"}
HEADERS: dict[str, tuple[str, ...]] = {
    "number": ("序号", "编号", "序 号"),
    "name": ("姓名", "姓 名", "姓　　名", "代表姓名"),
    "sex": ("性别", "性 别"),
    "birth": ("出生年月", "出生日期", "出生\n年月", "出生时间"),
    "unit": ("工作单位及职务", "单位和职务", "工作单位、职务", "现工作单位及职务"),
    "phone": ("联系电话", "手机号码", "电 话", "联系方式", "手机（必填）"),
    "group": ("代表小组", "所在代表小组", "所属小组", "参加哪个小组"),
    "level": ("代表层级", "代表级别"),
    "remark": ("备注", "备 注", "说明"),
}
ABOVE = {"sex": "基本情况", "birth": "基本情况", "unit": "基本情况", "group": "代表情况", "level": "代表情况"}
SEXES = (("男", "女"), ("男性", "女性"), ("M", "F"), (" 男", "女 "))
MONTHS: tuple[Callable[[int, int], object], ...] = (
    lambda year, month: f"{year}.{month:02d}",
    lambda year, month: f"{year}年{month}月",
    lambda year, month: f"{year}-{month:02d}-05",
    lambda year, month: f"{year}/{month}/5",
    lambda year, month: year * 100 + month,
    lambda year, month: round(year + month / 100, 2),  # 1973.1 is October
    lambda year, month: f"{year % 100}.{month:02d}",
    lambda year, month: f"{year % 100}年{month}月",
    lambda year, month: f"{year} 年 {month} 月生",
    lambda year, month: f"{''.join('〇一二三四五六七八九'[int(digit)] for digit in str(year))}年{NUMERALS[month]}月",
    lambda year, month: date(year, month, 9),
    lambda year, month: (date(year, month, 9) - date(1899, 12, 30)).days,
)
PHONES: tuple[Callable[[str], object], ...] = (
    str,
    int,
    float,
    lambda phone: f"{phone[:3]} {phone[3:7]} {phone[7:]}",
    lambda phone: f"{phone[:3]}-{phone[3:7]}-{phone[7:]}",
    lambda phone: f"+86 {phone}",
    lambda phone: f"0564-7654321/{phone}",
    lambda phone: f"{phone}（微信同号）",
)
NAMES: tuple[Callable[[str], str], ...] = (
    str,
    lambda name: f"{name[0]}　{name[1:]}" if len(name) < len("三个字") else name,
    lambda name: f" {name} ",
    lambda name: name.replace("·", " • "),
    lambda name: f"*{name}",
)
REPORTED = ("{}年已述职", "曾于{}年述职", "已述职（{}年）", "{}年度已完成述职")
ENDED = ("2025年3月辞去代表职务", "2025.3调离本镇", "2025年3月病故", "2025年3月被罢免", "2025年3月辞职")


@dataclass(frozen=True, slots=True)
class Truth:
    name: str
    level: str
    sex: str
    birth_month: str
    phone: str
    group: str
    reported: tuple[int, ...]
    ended_on: str


@dataclass
class Sheet:
    """Lines of cells, and which of them are joined: (first line, last line, column), counted from 0."""

    name: str
    lines: list[list[object]] = field(default_factory=list)
    joined: list[tuple[int, int, int]] = field(default_factory=list)


class Office:
    """One clerk's habits, and the people that the table is about."""

    def __init__(self, seed: int) -> None:
        self.chance = chance = Random(seed)  # noqa: S311 - a table, no secret
        self.name, self.phone = chance.choice(NAMES), chance.choice(PHONES)
        self.sexes, self.month = chance.choice(SEXES), chance.choice(MONTHS)
        self.nothing = chance.choice([None, "", "/", "无", "—"])
        self.named = chance.choice(GROUPS)
        self.groups = chance.choice(["column", "column", "joined", "once", "ditto", "sections", "sheets"])
        self.heading = chance.choice(
            ["{number}、{group}（{people}人）", "{group}", "{group}（{people}人）：", "{group}名单"]
        )
        self.level = chance.choice(["", "", *LEVELS])  # named once in the title; else a column says it of each
        columns = [each for each in ("sex", "birth", "unit", "phone", "group", "level") if self._is_told(each)]
        self.columns = ["number", "name", *chance.sample(columns, len(columns)), "remark"]
        self.words = [chance.choice(HEADERS[column]) for column in self.columns]
        self.people = self._people()

    def _is_told(self, column: str) -> bool:
        return not (column == "level" and self.level) and not (
            column == "group" and self.groups in ("sections", "sheets")
        )

    def _people(self) -> list[Truth]:
        chance = self.chance
        names = chance.sample([family + given for family in FAMILY for given in GIVEN], 9)
        names += ["阿依古丽·买买提", "欧阳𬭎", "李𬀩", names[0]]  # the last is another person of the same name
        people = [
            Truth(
                name=name,
                level=self.level or chance.choice(list(LEVELS)),
                sex=chance.choice(["male", "female"]),
                birth_month=f"{1955 + 3 * place}-{chance.randint(1, 12):02d}",
                phone=f"139{chance.randint(10_000_000, 99_999_999)}",
                group=self.named[place % len(self.named)],
                reported=chance.choice([(), (), (2024,), (2023, 2024)]),
                ended_on=chance.choice(["", "", "", "2025-03"]),
            )
            for place, name in enumerate(names)
        ]
        return sorted(people, key=lambda person: self.named.index(person.group))

    def sheets(self) -> list[Sheet]:
        if self.groups != "sheets":
            return [self._sheet("Sheet1", self.named)]
        return [self._sheet(group, (group,)) for group in self.named]

    def _sheet(self, name: str, groups: tuple[str, ...]) -> Sheet:
        sheet, chance = Sheet(name), self.chance
        place = LEVELS.get(self.level, "镇、区、市")
        above: list[list[object]] = [
            [f"青禾{place}第十五届人大代表花名册"],
            ["（截至2025年10月底）"],
            [],
            ["填报单位：办公室"],
        ]
        sheet.lines += above[: chance.randint(1 if self.level else 0, len(above))]
        self._header(sheet)
        for group in groups:
            members = [person for person in self.people if person.group == group]
            if self.groups == "sections":
                number = "一二三"[self.named.index(group)]
                sheet.lines.append([self.heading.format(number=number, group=group, people=len(members))])
            first = len(sheet.lines)
            sheet.lines += [self._line(person, number) for number, person in enumerate(members)]
            if self.groups == "joined":
                sheet.joined.append((first, len(sheet.lines) - 1, self.columns.index("group")))
            sheet.lines += chance.choice([[], [["小计", len(members)]], [[None, f"小计：{len(members)}人"]]])
            sheet.lines += chance.choice([[], [], [["小　计", None, "=COUNTA(B3:B8)"]]])
        below: list[list[object]] = [
            ["合计", len(self.people)],
            [],
            ["注：本表一式两份。"],
            ["制表人：", None, "审核人："],
        ]
        sheet.lines += chance.sample(below, chance.randint(0, len(below)))
        return sheet

    def _header(self, sheet: Sheet) -> None:
        """One line, or two: 基本情况 above 性别 and 出生年月."""
        if self.chance.random() < 0.6:
            sheet.lines.append(list(self.words))
            return
        upper: list[object] = []
        for place, (column, word) in enumerate(zip(self.columns, self.words, strict=True)):
            above = ABOVE.get(column, word)
            goes_on = place and column in ABOVE and ABOVE.get(self.columns[place - 1]) == above
            upper.append(None if goes_on else above)  # a joined heading stands in its first cell only
            if column not in ABOVE:
                sheet.joined.append((len(sheet.lines), len(sheet.lines) + 1, place))
        lower: list[object] = [
            word if column in ABOVE else None for column, word in zip(self.columns, self.words, strict=True)
        ]
        sheet.lines += [upper, lower]

    def _line(self, person: Truth, number: int) -> list[object]:
        year, month = map(int, person.birth_month.split("-"))
        remarks = [self.chance.choice(REPORTED).format(year) for year in person.reported]
        remarks += [self.chance.choice(ENDED)] if person.ended_on else []
        below_first = {"joined": None, "once": None, "ditto": "同上"} if number else {}
        cells: dict[str, object] = {
            "number": number + 1 if self.chance.random() < 0.8 else None,
            "name": self.name(person.name),
            "sex": self.sexes[person.sex == "female"],
            "birth": self.month(year, month),
            "unit": self.chance.choice(["某中学校长", "某村党支部书记", "某公司职工", self.nothing]),
            "phone": self.phone(person.phone),
            "group": below_first.get(self.groups, person.group),
            "level": f"{LEVELS[person.level]}人大代表",
            "remark": self.chance.choice("，；").join(remarks) or self.nothing,
        }
        return [cells[column] for column in self.columns]


def awful(seed: int) -> tuple[bytes, list[Truth]]:
    office = Office(seed)
    sheets = office.sheets()
    kinds = (
        ["xlsx", "xlsx", "xlsx"] if len(sheets) > 1 else ["xlsx", "utf-8-sig", "gb18030", "utf-16", "pasted", "html"]
    )
    kind = office.chance.choice(kinds)
    write = {"xlsx": _workbook, "html": _markup}.get(kind)
    return write(sheets, office.chance) if write else _text(sheets[0], kind), office.people


def _workbook(sheets: list[Sheet], chance: Random) -> bytes:
    book = Workbook()
    book.remove(book.worksheets[0])
    for sheet in sheets:
        made = book.create_sheet(sheet.name)
        for line in sheet.lines:
            made.append(line)
        for first, last, column in sheet.joined:
            made.merge_cells(start_row=first + 1, end_row=last + 1, start_column=column + 1, end_column=column + 1)
    if chance.random() < 0.5:
        other = book.create_sheet("2021", 0)
        other.append(["姓名", "性别", "代表小组"])
        other.append(["旧代表", "男", "第一代表小组"])
        other.sheet_state = "hidden"
        book.create_sheet("汇总").append(["合计", "=COUNTA(Sheet1!B1:B9)"])
    out = io.BytesIO()
    book.save(out)
    return out.getvalue()


def _words(cell: object) -> str:
    return "" if cell is None else f"{cell:%Y-%m-%d}" if isinstance(cell, date) else str(cell)


def _text(sheet: Sheet, kind: str) -> bytes:
    """Joined cells are blank but for the first."""
    out = io.StringIO()
    writer = csv.writer(out, delimiter="\t" if kind == "pasted" else ",")
    writer.writerows([_words(cell) for cell in line] for line in sheet.lines)
    return out.getvalue().encode("utf-8" if kind == "pasted" else kind)


def _markup(sheets: list[Sheet], _chance: Random) -> bytes:
    """As Word and Excel put a table on the clipboard."""
    (sheet,), rows = sheets, []
    spans = {(first, column): last - first + 1 for first, last, column in sheet.joined}
    hidden = {(line, column) for first, last, column in sheet.joined for line in range(first + 1, last + 1)}
    widest = max(map(len, sheet.lines))
    for row, line in enumerate(sheet.lines):
        cells = [cell for cell, _row_label in zip_longest(line, range(widest))]
        rows.append(
            "".join(
                f"<td rowspan={spans.get((row, column), 1)}><p>{html.escape(_words(cell))}</p></td>"
                for column, cell in enumerate(cells)
                if (row, column) not in hidden
            )
        )
    return f"<html><body><table>{''.join(f'<tr>{row}</tr>' for row in rows)}</table></body></html>".encode()
