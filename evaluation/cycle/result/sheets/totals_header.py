"""The columns of a table of totals: which are grades, and which are shares, sums and head counts."""

import re
from collections.abc import Sequence
from functools import partial
from itertools import takewhile, zip_longest

from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.headers import plain_word
from evaluation.base.table_reader.layouts import Column, Layout, read_number
from evaluation.base.table_reader.lists import SheetList
from evaluation.base.table_reader.names import looks_like_name
from evaluation.base.table_reader.sheets import Cells
from evaluation.cycle.result.sheets.columns import (
    HALL,
    PASSED,
    SUBJECT,
    UNCLEAR,
    are_figures,
    cells_below,
    counted_places,
    has_numbers,
    is_serial,
    known_role,
    places_of,
)
from evaluation.cycle.result.sheets.grade_order import GRADE, VOTES
from evaluation.cycle.result.sheets.notes import as_note, states_ballots, with_labels_joined
from evaluation.cycle.result.sheets.questions import Expected

_NOT_COUNTED = re.compile(
    r"[率%‰]|比例|比重|占比|^占|百分|(?:满意|称职|合格|赞成|认可|支持)度|等次|等级|结果|结论|评价$|意见$|备注|说明|名次|排名|排序"
    r"|[得总均]分|分[数值]|签[名字]|单位|部门|职务|小组|组别|代表团|选区|性别|年龄|出生|电话|手机|日期|时间|年[度份]|类别"
    r"|[编证序代]号|应到|实到|应参|有效"
)
_NO_OPINION = re.compile(
    r"不(?:了解|清楚|知道|知情|熟悉|好说|确定|评价|表态)|未(?:评|表态|投|按|选)|说不[清好]|无法|无意见|其[他它]|回避"
)
_DOUBTFUL = re.compile(
    r"[总计分权号序届]|[数度次比和]$|^[人票]$|^(?i:no|id)\.?$|出席|到会|[列缺]席|请假|参[加会评与]|投票|代表|选民|委员|以上|[+及与]|复[核查点]|[更订]正|^第\d+列$"
)
_SIGNERS = re.compile(r"总?[监计唱]票[人员].*|(?:应到|实到|发出|收回).*")
_SHARE = re.compile(r"(?<=\d)(?:票|[\s/(（])[\s/(（,，占]{0,4}[\d.]{1,9}[%％][)）]?\s*$")


def read_count(value: object) -> int | None:
    """12, 12票 or 12（40%）. Never a fraction, or less than nought."""
    number = read_number(_SHARE.sub("", value) if isinstance(value, str) else value, "票张人")
    return int(number) if number is not None and number >= 0 and number == int(number) else None


def count_column(field: str, words: tuple[str, ...], like: str = "") -> Column:
    return Column(field, words, like=like, read=read_count, wrong="count_unreadable")


BESIDE_GRADES = (
    count_column("abstained", ("弃权",), rf"^(?:弃权|空白|未填){VOTES}?数?$"),
    count_column("invalid", ("无效",), rf"^(?:无效|作?废){VOTES}?数?$"),
    count_column("issued", ("发出",), r"^(?:发出|发放|发票|实发)[^率]*$"),
    count_column("returned", ("收回",), r"^(?:收回|回收|收票|实收)(?!.*(?:率|有效))"),
    count_column("total", ("合计",), rf"^(?:[合总小共]计{VOTES}?|总票数|票数合计|总数)$"),
)
VOTED = count_column(
    "voted",
    ("投票人数",),
    r"^(?:(?:实际)?(?:参加|参与)?(?:投票|测评|表决|评议|参评)|参加|参与|实投)总?(?:人数|[票人])$",
)
LINE = Column("line", ("测评内容",), like=r"^(?:测评|评议|评价|考核)(?:内容|指标|事项|方面)$|^指标$", read=squeezed)
VERDICT = Column("verdict", ("等次",), like=r"^(?:测评|评议|评定|综合)?(?:等次|等级|结果|结论)$", read=squeezed)
KNOWN = Layout("totals", (SUBJECT, *BESIDE_GRADES, VOTED, HALL, LINE, VERDICT))


def grade_in(word: str) -> str:
    """满意票数 → 满意."""
    return re.sub(rf"(?<=.){VOTES}$", "", word)


def _is_grade(cell: object, grades: Sequence[str]) -> bool:
    word = plain_word(cell)
    return bool(GRADE.fullmatch(word)) or grade_in(word) in grades


def turned(cells: Cells, grades: Sequence[str]) -> Cells | None:
    """A sheet with the names across and the grades down, with a row for each of its columns. None for any other."""
    cells = with_labels_joined(cells)
    for place in (0, 1):
        rows = [at for at, line in enumerate(cells) if len(line) > place + 1 and _is_grade(line[place], grades)]
        has_names = bool(place) and any(looks_like_name(squeezed(cells[at][0])) for at in rows)
        if len(rows) > 1 and not has_names and not any(_has_grades(line, grades) for line in cells):
            first = rows[0]
            while first and len(cells[first - 1]) > place + 1 and has_numbers(cells[first][place + 1 :]):
                first -= 1
            block = list(takewhile(partial(_is_of_table, place), cells[first:]))
            if first == rows[0] or rows[-1] >= first + len(block):
                return None
            columns: Cells = [list(column) for column in zip_longest(*block, fillvalue="")]
            columns[place][0] = SUBJECT.words[0]
            others = [as_note(line) for line in (*cells[:first], *cells[first + len(block) :]) if line]
            return [*([] for _column in range(place)), *columns[place:], *others]
    return None


def _is_of_table(place: int, line: Sequence[object]) -> bool:
    """Neither an empty line nor a sentence below the table."""
    if len(line) <= place:
        return False
    return has_numbers(line[place + 1 :]) or not re.search(r"[:\d]|[监计唱]票", squeezed(line[place]))


def prepared(cells: Cells, grades: Sequence[str]) -> Cells:
    """With one word above each column, and the tellers' lines as notes. Rows keep their numbers."""
    lines: Cells = []
    for line in with_labels_joined(cells):
        texts = [squeezed(cell) for cell in line]
        is_header = _has_grades(texts, grades)
        if (
            not is_header
            and (states_ballots(line) or _SIGNERS.fullmatch(next(filter(None, texts), "")))
            and not _has_names(texts)
        ):
            lines.append(as_note(line))
        elif lines and sum(re.fullmatch(VOTES, text) is not None for text in texts) > 1:  # 满意 above 票数 and 比例
            pairs = zip_longest(texts, lines[-1], fillvalue="")
            lines[-1:] = [[], [upper if re.fullmatch(f"{VOTES}?", str(lower)) else lower for lower, upper in pairs]]
        else:
            lines.append(
                ["比例" if is_header and "%" in text else cell for cell, text in zip(line, texts, strict=True)]
            )
    return lines


def _has_grades(line: Sequence[object], grades: Sequence[str]) -> bool:
    return sum(_is_grade(cell, grades) for cell in line if isinstance(cell, str)) > 1


def _has_names(texts: Sequence[str]) -> bool:
    return any(plain_word(text) in SUBJECT.words for text in texts)


def roles_in(
    listed: SheetList, known: Layout, expected: Expected, findings: Findings, *, beside: Layout = KNOWN
) -> dict[int, str]:
    """Without a ballot, a column of numbers after the names is the office's own grade unless it looks like more.

    `beside` has the columns that are no grades.
    """
    roles = {place: _role(listed, place, known, expected, findings) for place in places_of(listed)}
    counted = counted_places(roles, beside)
    usual = [place for place in counted if GRADE.fullmatch(roles[place])]
    own = [place for place in counted if place not in usual and not expected.columns]
    are_names = bool(own) and not usual and all(looks_like_name(roles[place]) for place in own)
    for place in own:
        others = [other for other in counted if other != place]
        if are_names or _is_sum(listed, place, others) or (usual and _is_constant(listed, place)):
            roles[place] = UNCLEAR
    return roles


def _role(listed: SheetList, place: int, known: Layout, expected: Expected, findings: Findings) -> str:
    word = listed.header.word_at(place)
    role, grade = known_role(listed, place, known, findings), grade_in(word)
    same = [each for each in expected.columns if plain_word(each) in {plain_word(word), plain_word(grade)}]
    if same and role != "name" and f"column:{plain_word(word)}" not in findings.answers:
        return same[0] if expected.is_ballot else grade
    if role is not None:
        return PASSED if role == UNCLEAR and expected.columns and not expected.is_ballot else role
    if GRADE.fullmatch(word) and not expected.is_ballot:
        return grade
    return _unknown_role(listed, place, expected)


def _unknown_role(listed: SheetList, place: int, expected: Expected) -> str:
    word = listed.header.word_at(place)
    grade, cells = grade_in(word), cells_below(listed, place)
    if not any(read_count(cell) is not None for cell in cells):
        return UNCLEAR if GRADE.fullmatch(word) and cells else PASSED
    is_unheaded_serial = not any(listed.header.words[place : place + 1]) and (is_serial(cells) or not place)
    may_be_grade = _NO_OPINION.search(word) or (re.search("(?:评价|意见)$", word) and are_figures(cells))
    if (_NOT_COUNTED.search(word) and not may_be_grade) or is_unheaded_serial:
        return PASSED
    if expected.columns:
        return UNCLEAR if expected.is_ballot else PASSED
    is_doubtful = place < listed.header.column_of("name") or may_be_grade or _DOUBTFUL.search(grade)
    return UNCLEAR if is_doubtful else grade


def _is_constant(listed: SheetList, place: int) -> bool:
    """The same number above nought for several people is more likely a head count than a grade."""
    counts = list(map(read_count, cells_below(listed, place)))
    return len(counts) > 1 and len(set(counts)) == 1 and bool(counts[0])


def _is_sum(listed: SheetList, place: int, others: Sequence[int]) -> bool:
    """Whether in every row it equals the sum of the first two or more of the others."""
    lines = [dict(enumerate(map(read_count, line))) for line in listed.cells[listed.header.line + 1 :]]
    rows = [line for line in lines if line.get(place)]
    runs = [others[:end] for end in range(2, len(others) + 1)] if len(rows) > 1 else [others] * (len(others) > 2)  # noqa: PLR2004 - one row of three is often such a sum by chance
    return bool(rows) and any(all(row[place] == sum(row.get(at) or 0 for at in run) for row in rows) for run in runs)
