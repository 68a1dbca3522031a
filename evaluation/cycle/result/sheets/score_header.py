"""The columns of a score sheet: which are criteria, with what maximum or weight, and which are the office's sums."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction
from functools import lru_cache
from itertools import zip_longest
from typing import Any

from django.utils.translation import gettext as _

from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.headers import plain_word, word_of
from evaluation.base.table_reader.layouts import Column, Layout, read_number
from evaluation.base.table_reader.lists import SheetList
from evaluation.base.table_reader.sheets import Cells
from evaluation.cycle.result.sheets.columns import (
    HALL,
    LARGEST_FIGURE,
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
from evaluation.cycle.result.sheets.notes import Note, as_note, states_ballots, text_in, with_labels_joined
from evaluation.cycle.result.sheets.questions import Expected, ask

PER_CENT = 100
WEIGHED, ADDED = "按权重折算", "直接相加"
HALL_LINE = re.compile(r"[^ ]{0,10}(?:会场|场次|票箱|投票[站点])[^ ]{0,10}")
OWN_FIGURE = re.compile(r"(?:最终|综合|总)?(?:平均|均|最[高低]|[合小总]计|总|得|汇总)(?:得?分|值)?")
_SUMS = (
    r"^[^扣减罚]*[总合小累共]计[^扣减罚]*$|^总[得评]?分|总分$|^(?:综合|最[终后]|实际?|测评|考核)(?:得分|评分|分数?|成绩)$|加权|折[算合]|总成绩"
    r"|^总评(?:成绩|结果)?$|^实得分$|^最[终后]结果$"
)
_NOT_COUNTED = re.compile(
    r"^(?:备注|说明|名次|排[名序]|等次|等级|日期|时间|职务|单位|电话|年[度份]|届次|最[高低]分|.*签[名字]|.*[编序代]号"
    r"|(?:评委|评分人|打分人|评议人|投票人|录入[人员]|计票人|监票人)(?:姓名)?)$|平均|均分"
)
# of the columns that are no criteria, those which may well hold numbers
_NUMBERED = re.compile(
    r"备注|说明|名次|排[名序]|日期|电话|年[度份]|届次|最[高低]分|.*[编序代]号|评委|评分人|打分人|评议人|投票人|.{0,4}(?:平均(?:得?分|值|成绩)?|均分)"
    r"|(?:所[在属]|代表|评委|投票人?|人员|[主分])?(?:小组|组别|组号|代表团|选区|类别|类型|会场|场次|票箱|投票[站点]|批次|轮次)(?:号|名称)?"
)
_SUM_OR_PART = re.compile(r"(?:综合|测评|考核)(?:得分|评分|分数?|成绩)")
_DOUBTFUL = re.compile(
    r"[率号%]$|比[例重]|占比|^占$|百分|权[重数]|系数|[人票次份]数|^(?:满分|分值)$|不了解|年龄|扣|^总(?!体|结)|^(?:顺序|次序|成绩|结果|(?i:no|id)\.?)$|弃权|无效|复[核查点]|[更订]正|^第\d+列$"
)
_MAXIMUM = re.compile(
    r"(?:满分[为:]?|最高|/|[(【\[](?:分值:?|0[-~—–至]|≤|<=)?)(\d+)分?(?:制|满分)?(?:[),】\]]|$)|(?<!\d)(\d+)分$"
)
_WEIGHT = re.compile(r"(\d+(?:\.\d+)?)%|(?:权重|系数|×|\*):?(0\.\d+)")
_SUFFIX = re.compile(r"(?<=.)(?:(?:满分为?|最高|权重|占)?[\d.]+[分%]|(?<=\D)满分\d+|[得评]分)$")
LIMIT_LABEL = re.compile(r"(?:各项)?(?:满分值?|分值|标准分|最高分值|权重|比重|占比)(?:\(.*\))?")


@lru_cache(maxsize=4096, typed=True)
def read_score(value: object) -> Fraction | None:
    number = read_number(value, "分")
    return None if number is None else Fraction(number)


def _read_ballot(value: object) -> str:
    """1, 001 and 1号 are one ballot."""
    return squeezed(value).removeprefix("第").removesuffix("号").lstrip("0") or "0"


BALLOT = Column(
    "ballot", ("票号",), like=r"^(?:选票|测评票|评分表|票)(?:编号|序号|号)$", read=_read_ballot, needed=True
)
GROUP = Column("group", ("类别",), like=r"^.{0,4}(?:类别|类型)$", read=squeezed)
TEAM = Column("team", ("小组",), like=r"^.{0,4}(?:小组|组别|组号|代表团|选区)$", read=squeezed)
TOTAL = Column("total", ("总分", "合计", "总计", "总得分", "合计得分", "得分"), like=_SUMS, read=read_score)
DEDUCTION = Column(
    "deduction", ("扣分",), like=r"(?:[扣减罚]分|扣[减除]|倒扣)(?:项|数|值|情况|[合小]计)?$", read=read_score
)
KNOWN = Layout("scores", (SUBJECT, BALLOT, GROUP, HALL, TEAM, TOTAL, DEDUCTION))


@dataclass(frozen=True, slots=True)
class ScoreColumn:
    """A criterion. `weight` is 1 unless the headings weigh the criteria."""

    place: int
    name: str
    maximum: int | None
    weight: Fraction


def prepared(cells: Cells) -> Cells:
    """With one line of headings that state the maxima, and all that is no ballot as notes. Rows keep their numbers."""
    lines, header, keys = with_labels_joined(cells), -1, (0, 0)
    waiting: list[list[object]] = []  # maxima above the header
    for at, line in enumerate(lines):
        if not line or (header >= 0 and _is_ballot_row(line, keys)):
            continue
        texts = list(map(squeezed, line))
        own = [texts[place] if place < len(texts) else "" for place in keys]
        is_limits = bool(LIMIT_LABEL.fullmatch(next(filter(None, texts), ""))) and sum(map(bool, texts)) > 1
        if header == at - 1 >= 0 and not is_limits and _continues(own, lines[header], keys, texts):
            lines[header], lines[at], header = [], _joined(lines[header], line), at
        elif places := _key_places(texts):
            header, keys = at, places
            for limits in waiting:
                lines[at] = _with_limits(lines[at], limits, keys)
        elif is_limits:
            lines[at] = as_note(line)
            if header >= 0:
                lines[header] = _with_limits(lines[header], line, keys)
            else:
                waiting.append(line)
        elif header >= 0 and (states_ballots(line) or HALL_LINE.fullmatch(text_in(line)) or is_no_ballot(own[0])):
            lines[at] = as_note(line)
    return lines


def _is_ballot_row(line: Sequence[object], keys: tuple[int, int]) -> bool:
    return len(line) > max(keys) and squeezed(line[keys[0]]).isdecimal() and line[keys[1]] != ""


def is_no_ballot(number: str) -> bool:
    return bool(OWN_FIGURE.fullmatch(number) or re.match(r"总?[监计唱]票[人员]", number))


def _key_places(texts: Sequence[str]) -> tuple[int, int] | None:
    """Where a header has the ballot's number and the name."""
    words = list(map(plain_word, texts))
    ballot, name = (
        next((at for at, word in enumerate(words) if word in column.words or re.search(column.like, word)), None)
        for column in (BALLOT, SUBJECT)
    )
    return None if ballot is None or name is None else (ballot, name)


def _continues(own: Sequence[str], upper: Sequence[object], keys: tuple[int, int], texts: Sequence[str]) -> bool:
    is_shared = all(text in {"", squeezed(upper[place])} for text, place in zip(own, keys, strict=True))
    return is_shared and not HALL_LINE.fullmatch(text_in(texts)) and not states_ballots(texts)


def _joined(upper: Sequence[object], lower: Sequence[object]) -> list[object]:
    """德 above 20分 is 德(20分), and above 得分 still 德; 履职 above 出席 is 出席."""
    headings: list[object] = []
    for above, below in zip_longest(map(squeezed, upper), map(squeezed, lower), fillvalue=""):
        if re.fullmatch(r"\(?(?:满分:?|权重:?|0[-~—–至])?[\d.]+[分%]?\)?", below):
            headings.append(f"{above}({below.strip('()')})")
        else:
            headings.append(above if below in {"", "得分", "评分", "分数"} and above else below)
    return headings


def _with_limits(headings: Sequence[object], limits: Sequence[object], keys: tuple[int, int]) -> list[object]:
    label, marked = text_in(limits), list(headings)
    for place, limit in enumerate(limits[: len(headings)]):
        if place not in keys and (number := read_number(limit, "分%")) is not None:
            is_weight = label.startswith(("权重", "比重", "占比")) or "%" in squeezed(limit)
            is_fraction = is_weight and number < 1 and "%" not in squeezed(limit)
            figure = f"{float(number * PER_CENT if is_fraction else number):g}"
            marked[place] = f"{squeezed(headings[place])}({figure}{'%' if is_weight else '分'})"
    return marked


def criterion_in(heading: object) -> str:
    """德（20分）, 德20分 and 德得分 → 德."""
    return _SUFFIX.sub("", word_of(heading))


def roles_in(listed: SheetList, known: Layout, expected: Expected, findings: Findings) -> dict[int, str]:
    """A lone 得分 or 总分 is the criterion, unless the ballot has several."""
    roles = {place: _role(listed, place, known, expected, findings) for place in places_of(listed)}
    counted = counted_places(roles, KNOWN)
    totals = [place for place, role in roles.items() if role == "total"]
    if not counted and len(expected.columns) <= 1:
        if len(totals) == 1:
            roles[totals[0]] = expected.columns[0] if expected.columns else listed.header.word_at(totals[0])
        else:
            roles |= dict.fromkeys(totals, UNCLEAR)
    if not expected.columns:
        roles |= dict.fromkeys(_sums_of_others(listed, roles, findings), UNCLEAR)
    if counted and (expected.is_ballot or not expected.columns):
        roles |= {place: UNCLEAR for place in totals if _is_no_sum(listed, place, roles, findings)}
    return roles


def _role(listed: SheetList, place: int, known: Layout, expected: Expected, findings: Findings) -> str:
    word = listed.header.word_at(place)
    heading = "".join(listed.header.texts[place : place + 1])
    role, name = known_role(listed, place, known, findings), criterion_in(word)
    if f"column:{plain_word(word)}" not in findings.answers and role not in {"name", "ballot"}:
        same = [each for each in expected.columns if squeezed(each) == squeezed(heading)]
        same = same or [each for each in expected.columns if plain_word(each) in {plain_word(word), plain_word(name)}]
        if same and (expected.is_ballot or role != "deduction"):
            return same[0]
    return _role_by_cells(listed, place, role, expected, findings)


def _role_by_cells(listed: SheetList, place: int, role: str | None, expected: Expected, findings: Findings) -> str:
    """Scores under a heading that looks like something else count if it gives their marks, and else are a question."""
    word, heading = listed.header.word_at(place), "".join(listed.header.texts[place : place + 1])
    name = criterion_in(word)
    cells = cells_below(listed, place)
    is_other = role in {UNCLEAR, "group", "hall", "team"} or (role is None and _NOT_COUNTED.search(word))
    if is_other and are_figures(cells) and f"column:{plain_word(word)}" not in findings.answers:
        is_marked = _maximum_in(heading) is not None or _weight_in(heading) is not None
        if is_marked and not expected.columns:
            return UNCLEAR if re.search("均|最[高低]", word) else name
        if is_marked or not _NUMBERED.fullmatch(word):
            return UNCLEAR if expected.is_ballot or not expected.columns else PASSED
    if role is not None:
        return PASSED if role == UNCLEAR and expected.columns and not expected.is_ballot else role
    if _NOT_COUNTED.search(word) or not has_numbers(cells) or (not heading and is_serial(cells)):
        return PASSED
    if expected.columns:
        return UNCLEAR if expected.is_ballot else PASSED
    return UNCLEAR if _is_doubtful(listed, place) else name


def _is_no_sum(listed: SheetList, place: int, roles: dict[int, str], findings: Findings) -> bool:
    """测评得分 may be one criterion among others: it has marks or a weight of its own, or never is their sum."""
    header = listed.header
    word, heading = header.word_at(place), "".join(header.texts[place : place + 1])
    if not _SUM_OR_PART.fullmatch(word) or f"column:{plain_word(word)}" in findings.answers:
        return False
    if any(map(_weight_in, header.texts)):
        return _weight_in(heading) not in {None, 1}
    signs = dict.fromkeys(counted_places(roles, KNOWN), 1)
    signs |= {at: -1 for at, role in roles.items() if role == "deduction"}
    rows = [dict(enumerate(map(read_score, line))) for line in listed.cells[header.line + 1 :]]
    sums: list[bool] = [row[place] == _added_up(row, signs) for row in rows if row.get(place)]
    return 2 * sum(sums) < len(sums)


def _added_up(row: dict[int, Any], signs: dict[int, int]) -> Any:
    return sum(sign * abs(row.get(at) or 0) for at, sign in signs.items())


def _is_doubtful(listed: SheetList, place: int) -> bool:
    """By its heading, or because it holds years or running numbers. A stated maximum makes it a criterion."""
    if _maximum_in("".join(listed.header.texts[place : place + 1])) is not None:
        return False
    cells = cells_below(listed, place)
    are_large = all((read_score(cell) or 0) > LARGEST_FIGURE for cell in cells)
    is_running = len(cells) > len("123") and is_serial(cells)
    return bool(_DOUBTFUL.search(criterion_in(listed.header.word_at(place)))) or are_large or is_running


def _sums_of_others(listed: SheetList, roles: dict[int, str], findings: Findings) -> list[int]:
    """Columns that equal the sum of their neighbours in every row. One that reads like a criterion gets a warning."""
    places = counted_places(roles, KNOWN)
    lines = (line for line in listed.cells[listed.header.line + 1 :] if places and len(line) > places[-1])
    rows = [[read_score(line[place]) or 0 for place in places] for line in lines]
    sums = []
    for at, place in enumerate(places):
        runs = [slice(start, at) for start in range(at - 1)] + [
            slice(at + 1, end) for end in range(at + 3, len(places) + 1)
        ]
        is_sum = any(all(row[at] == sum(row[run]) for row in rows) for run in runs) and any(row[at] for row in rows)
        if is_sum and re.search("[总合计综分]|成绩|结果", word := listed.header.word_at(place)):
            sums.append(place)
        elif is_sum and len(rows) > 1 and _maximum_in(listed.header.texts[place]) is None:
            word = listed.header.word_at(place)
            reason = _("In every row this column equals the sum of its neighbours. Check that it is a criterion.")
            findings.warn("refused", listed.header.row, word, reason=reason)
    return sums


def _maximum_in(text: str) -> int | None:
    stated = _MAXIMUM.search(squeezed(text))
    return int(stated[1] or stated[2]) if stated else None


def _weight_in(text: str) -> Fraction | None:
    stated = _WEIGHT.search(squeezed(text))
    return None if not stated else Fraction(stated[1]) / PER_CENT if stated[1] else Fraction(stated[2])


def criteria_of(
    listed: SheetList, roles: dict[int, str], notes: Sequence[Note], expected: Expected, findings: Findings
) -> list[ScoreColumn]:
    """A maximum or a weight stands in the heading, else in a title or a note. A ballot's maxima overrule them."""
    header, said = listed.header, ",".join(note.text for note in notes)
    places = counted_places(roles, KNOWN)
    each = re.search(r"[每各]一?项[^\d,;。]{0,6}(?:0[-~—–至])?(\d+)分?", said)
    each = each or (re.search(r"满分[为:]?(\d+)", said) if len(places) == 1 else None)
    maxima, weights = [], []
    for place in places:
        heading, name = "".join(header.texts[place : place + 1]), re.escape(criterion_in(header.word_at(place)))
        noted = re.search(rf"{name}[(: 的项]*(?:满分|分值|最高|权重|占比?)?[为:]?(?:0[-~—–至])?([\d.]+[分%])", said)
        stated = (_maximum_in(heading), _maximum_in(noted[1]) if noted else None, int(each[1]) if each else None)
        maxima.append(next((most for most in stated if most is not None), None))
        weights.append(_weight_in(heading) or (_weight_in(noted[1]) if noted else None))
    factors = _factors(listed, places, weights, expected, findings)
    on_ballot = dict(zip(expected.columns, expected.maxima, strict=False))
    for place, most in zip(places, maxima, strict=True):
        if most not in {None, on_ballot.get(roles[place], most)}:
            reason = _("The table gives a maximum of %(stated)s, the ballot %(most)s. The ballot's applies.")
            about = {"stated": most, "most": on_ballot[roles[place]]}
            findings.warn("refused", header.row, header.word_at(place), reason=reason % about)
    return [
        ScoreColumn(place, roles[place], on_ballot.get(roles[place], most), factor)
        for place, most, factor in zip(places, maxima, factors, strict=True)
    ]


def _factors(
    listed: SheetList, places: list[int], weights: list[Fraction | None], expected: Expected, findings: Findings
) -> list[Fraction]:
    """Under 德（20%） may stand a score of 100 that is still to be weighed, or one of 20 that already is."""
    plain, stated = [Fraction(1)] * len(places), [weight for weight in weights if weight]
    if not stated:
        return plain
    scores = [
        (read_score(cell) or 0) > weight * PER_CENT
        for place, weight in zip(places, weights, strict=True)
        for cell in cells_below(listed, place)
        if weight
    ]
    is_whole = len(stated) == len(places) and sum(stated) == 1
    if expected.columns and not any(scores):
        return plain
    if is_whole and not expected.is_ballot and sum(scores) >= len(scores) / 2:
        return stated
    if expected.is_ballot:
        choices = [ADDED]
        reason = _(
            "The headings give weights, but this meeting's ballot has none. Confirm that the scores count unweighted."
        )
    else:
        choices = [ADDED, WEIGHED] if len(stated) == len(places) else [ADDED]
        reason = _("The headings give weights. Are the scores still to be weighed, or added as they stand?")
    word = listed.header.word_at(next(place for place, weight in zip(places, weights, strict=True) if weight))
    answer = ask(findings, "weights", "权重", choices, at=(listed.header.row, word), reason=reason)
    return stated if answer == WEIGHED else plain
