"""Hands a list of totals or scores to the table reader, once it is settled what each of its columns holds."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from string import ascii_lowercase

from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_words
from evaluation.base.table_reader.cells import text_of
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.headers import plain_word
from evaluation.base.table_reader.layouts import Column, Layout, read_number
from evaluation.base.table_reader.lists import SheetList
from evaluation.base.table_reader.names import looks_like_name, person_in
from evaluation.base.table_reader.records import MOST_NAMED, ListReader, Record
from evaluation.base.table_reader.rows import typed_cells
from evaluation.cycle.result.sheets.questions import COUNTED, LEFT_OUT, ask, place_of

PASSED, UNCLEAR = "", "?"  # roles beside a known field and the word of a grade or criterion
LARGEST_FIGURE = 1000
Roles = Mapping[int, str]  # by the place of the column


def _read_subject(value: object) -> str:
    """A person as the roster would have them; a department or a project as it is written."""
    text = text_of(value)
    person = person_in(text) if looks_like_name(text) else None
    return person[0] if person else text


SUBJECT = Column(
    "name",
    ("姓名", "代表姓名", "名称", "对象"),
    like=r"^(?:(?:述职|被?(?:测评|评议|评))(?:对象|人员?|代表|单位|部门|项目)?|(?:人大)?代表|项目|单位|部门)(?:姓名|名称)?$",
    read=_read_subject,
)
HALL = Column("hall", ("会场",), like=r"^.{0,2}(?:会场|场次|票箱|投票[站点]|批次|轮次)(?:[编序]?号|名称)?$")


def cells_below(listed: SheetList, place: int) -> list[object]:
    """The filled cells of a column in the rows that have a name."""
    name, lines = listed.header.column_of("name"), listed.cells[listed.header.line + 1 :]
    return [line[place] for line in lines if len(line) > max(place, name) and line[place] != "" and line[name] != ""]


def places_of(listed: SheetList) -> range:
    """With the columns that have no heading."""
    return range(max(map(len, listed.cells[listed.header.line :])))


def counted_places(roles: Roles, known: Layout) -> list[int]:
    """Of the grades or criteria."""
    return [place for place, role in roles.items() if role not in {PASSED, UNCLEAR, *known.by_key}]


def has_numbers(cells: Sequence[object]) -> bool:
    return any(read_number(cell, "票张人分%") is not None for cell in cells)


def are_figures(cells: Sequence[object]) -> bool:
    """Whether at least half of them could be scores or votes."""
    numbers = (read_number(cell, "票张人分") for cell in cells)
    return bool(cells) and 2 * sum(number is not None and number <= LARGEST_FIGURE for number in numbers) >= len(cells)


def is_serial(cells: Sequence[object]) -> bool:
    return len(cells) > 1 and all(text_of(cell) == str(number) for number, cell in enumerate(cells, start=1))


def known_role(listed: SheetList, place: int, known: Layout, findings: Findings) -> str | None:
    """What somebody said of the column, else the field that its heading names, even if an earlier column has it.

    Numbers under a heading that could be that of names, such as 述职, are UNCLEAR.
    """
    word = listed.header.word_at(place)
    if place == listed.header.column_of("name"):
        return "name"
    role = known.names(findings.answers).get(plain_word(word))
    if role is None:
        role = next((key for key, like in known.like if like.search(word)), None)
    if role == "name" and are_figures(cells_below(listed, place)):
        return UNCLEAR
    return PASSED if role in {"name", "number"} else role


def field_at(place: int) -> str:
    """The field of a column that is read by its place. The keys of corrections hold no digits."""
    return "at_" + "".join(ascii_lowercase[digit] for digit in divmod(place, len(ascii_lowercase)))


def read_columns(
    listed: SheetList,
    roles: Roles,
    known: Layout,
    counted: Callable[[str, tuple[str, ...]], Column],
    findings: Findings,
) -> list[Record]:
    """The records, with a value under `field_at` for each column that has a role, and the name under "name"."""
    header, by_key = listed.header, known.by_key
    placed = {place: column for place, column in header.columns.items() if column[0] in {"name", "number"}}
    columns = [known.columns[0]]
    for place, role in roles.items():
        if role not in {PASSED, UNCLEAR, "name"}:
            placed[place] = (field_at(place), header.word_at(place))
            findings.placed[field_at(place)] = header.word_at(place)
            column = by_key.get(role) or counted(role, (role,))
            columns.append(replace(column, field=field_at(place), words=(header.word_at(place),), like=""))
    passed = "|".join(re.escape(header.word_at(place)) for place, role in roles.items() if role == PASSED)
    layout = Layout(known.kind, columns, people=False, passed_over=f"^(?:{passed})$")
    before, uses = len(findings.all), len(findings.columns)
    records = ListReader(
        replace(listed, header=replace(header, columns=placed)), layout, findings.answers, findings
    ).read()
    named = {field_at(place): role for place, role in roles.items()}
    findings.columns[uses:] = [
        replace(use, field=named.get(use.field or "", use.field)) for use in findings.columns[uses:]
    ]
    _name_roles_in_excerpt(findings, roles)
    unclear = {header.word_at(place): place for place, role in roles.items() if role == UNCLEAR}
    findings.all[before:] = [
        finding
        for finding in findings.all[before:]
        if finding.code != "column_twice" and not (finding.code == "column_unread" and finding.column in unclear)
    ]
    for word, place in unclear.items():
        examples = "、".join(list(dict.fromkeys(map(text_of, cells_below(listed, place))))[:MOST_NAMED])
        findings.error("column_unclear", header.row, word, word=word, values=examples[:40])
    return _without_struck([record for record in records if record.values["name"] is not None], listed, findings)


def _name_roles_in_excerpt(findings: Findings, roles: Roles) -> None:
    """Make the excerpt of the list that was just read say each column's role, and not the field of its place."""
    excerpt = findings.excerpts[-1]
    fields = {place: None if role == UNCLEAR else role for place, role in roles.items()}
    columns = tuple(replace(column, field=fields.get(column.place, PASSED)) for column in excerpt.columns)
    findings.excerpts[-1] = replace(excerpt, columns=columns)


def _without_struck(records: list[Record], listed: SheetList, findings: Findings) -> list[Record]:
    """Tellers strike out what is not to be counted."""
    header, typed = listed.header, typed_cells(findings.answers)
    struck = {record.row for record in records if record.row - header.first_row in header.struck} - typed.keys()
    if not struck:
        return records
    findings.all[:] = [finding for finding in findings.all if finding.code != "rows_struck"]
    reason = _("These rows are struck out: %s. Are they to be counted?")
    reason %= join_words(str(row - header.first_row) for row in sorted(struck)[:20])
    topic, at = place_of(min(struck), findings), (min(struck), header.word("name"))
    answer = ask(findings, "struck", topic, (LEFT_OUT, COUNTED), at=at, reason=reason)
    return [record for record in records if answer == COUNTED or record.row not in struck]


def check_present(listed: SheetList, roles: Roles, needed: Sequence[str], findings: Findings) -> bool:
    """Whether the list has a column for each of these."""
    if missing := [word for word in needed if word not in roles.values()]:
        about = {"columns": "、".join(missing), "usual": "、".join(needed), "sheet": listed.header.titles[0]}
        findings.error("columns_lacking", listed.header.row, "", **about)
    return not missing
