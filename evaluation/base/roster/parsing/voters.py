"""Lines of a list of voter representatives, and of a committee's list of those due (应到人员名册)."""

from collections import defaultdict
from dataclasses import replace

from evaluation.base.roster.parsing.reader import LONGEST, Reader
from evaluation.base.table_reader.cells import text_of
from evaluation.base.table_reader.entitlement import entitlements, meanings
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.headers import Header
from evaluation.base.table_reader.lines import Body
from evaluation.base.table_reader.rows import AttendanceRow, Entitlement, VoterRow


def read_voters(body: Body, header: Header, findings: Findings) -> list[VoterRow]:
    """The voter representatives in the order of the table."""
    votes = entitlements(body.lines, body.notes, hints=False)  # 社区工作人员 is a trade
    read = (_voter(Reader(line, header, findings), each) for line, each in zip(body.lines, votes, strict=True))
    return [row for row in read if row is not None]


def read_attendance(body: Body, header: Header, findings: Findings) -> list[AttendanceRow]:
    """Those due and the guests in the order of the table."""
    found: list[AttendanceRow] = []
    beside: dict[int, list[str]] = {}
    for line, votes in zip(body.lines, entitlements(body.lines, body.notes), strict=True):
        reader = Reader(line, header, findings)
        if named := reader.name():
            title = reader.text("title") or reader.text("employer_title")
            found.append(AttendanceRow(line.row, named[0], title, votes.votes, votes))
            beside[line.row] = [text_of(line.cells.get(field)) for field in ("employer_title", "remark")]
    return _told_apart(found, beside)


def _told_apart(rows: list[AttendanceRow], beside: dict[int, list[str]]) -> list[AttendanceRow]:
    """Lines of one name and title take their unit or remark into the title, if that is where they differ."""
    alike: dict[tuple[str, str], list[int]] = defaultdict(list)
    for row in rows:
        alike[row.name, row.title].append(row.row)
    marks: dict[int, str] = {}
    for numbers in alike.values():
        columns = zip(*(beside[number] for number in numbers), strict=True)
        if telling := next((texts for texts in columns if len(set(texts)) > 1 and not any(map(meanings, texts))), ()):
            marks |= zip(numbers, telling, strict=True)
    return [
        replace(row, title=f"{marks[row.row]} {row.title}".strip()[: LONGEST["title"]]) if row.row in marks else row
        for row in rows
    ]


def _voter(reader: Reader, entitlement: Entitlement) -> VoterRow | None:
    named = reader.name()
    if named is None:
        return None
    name, marks = named
    sex, birth_month = reader.sex_and_birth(marks)
    return VoterRow(
        row=reader.line.row,
        name=name,
        group=reader.text("group"),
        trade=reader.text("trade") or reader.text("category"),
        village=reader.text("village"),
        sex=sex,
        birth_month=birth_month,
        phone=reader.phone(),
        votes=entitlement.votes,
        entitlement=entitlement,
        constituency=reader.text("constituency"),
    )
