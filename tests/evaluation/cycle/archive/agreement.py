"""Reads what papers say, and finds where they contradict each other.

Each rule finds one fact in the text of any paper: by a sentence, by the heading of a column, or by adding up a row.
All sayings of a fact must agree. So a new paper is covered as soon as it says something that others say too.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from itertools import groupby

from documents.papers import render
from evaluation.base.roster.office import organiser_of, signature_of, staff_office_of
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.meeting.queries import agenda_of
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import rules_of
from tests.golden.reading_back import lines_of

YEAR = "年度"
DAY = r"\d{4}年\d{1,2}月\d{1,2}日"

Fact = tuple[str, str]  # what is said, and of whom or which meeting
Saying = tuple[Fact, str]


@dataclass(frozen=True, slots=True)
class Text:
    """A paper as a reader sees it. `about`: the deputy, the meeting's code, or the year."""

    key: str
    about: str
    lines: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Known:
    """What does not stand in the papers: who reports at which meeting, and what the office is called."""

    meetings: Mapping[str, tuple[str, ...]]  # code → deputies in speaking order
    place: str  # with what the names of its bodies begin
    bodies: Collection[str]
    grades: Collection[str]

    def meeting_of(self, deputy: str) -> str:
        return next(code for code, names in self.meetings.items() if deputy in names)

    @property
    def deputies(self) -> tuple[str, ...]:
        return tuple(name for names in self.meetings.values() for name in names)


SENTENCES = {
    "应到": r"应到(?:组成人员|选民代表|人员)?：?(\d+)人|参加测评人员：\D+(\d+)人",
    "实到": r"(?:实到|到会)(\d+)人",
    "请假": r"[，：]请假(\d+)人",
    "发出": r"发出(?:测评票)?(\d+)张",
    "收回": r"收回(?:测评票)?(\d+)张",
    "有效": r"有效票(\d+)张",
    "无效": r"无效票(\d+)张",
    "述职人数": r"(?<!累计已有|安排其余)(?<!\d)(\d+)名(?:[^，。、]{0,6}人大)?代表(?:向选民)?述职",
    "征求意见": r"收集(?:选民)?意见(\d+)条|意见总数 \| (\d+)件",
    "整改事项": r"整改事项共?(\d+)项|(\d+)项整改事项",
    "提出问题": r"(?:共梳理问题|共提出问题|类，共)(\d+)项[，。]",
    "已办结": r"已办结(\d+)项",
    "评议意见": r"意见建议共(\d+)条",
    "交稿期限": rf"述职报告于({DAY})前送|于({DAY})前将述职报告送",
    "整改方案期限": rf"(?:整改方案，|时限，)于({DAY})前",
}
COLUMNS = {
    "应到人数": "应到", "实到人数": "实到", "发出票数": "发出", "收回票数": "收回", "有效票数": "有效",
    "无效票数": "无效", "测评结果": "等次", "问题数": "提出问题", "办结数": "已办结",
    "弃权": "弃权", "无效": "废行", "合计": "收回",
}  # fmt: skip
OF_A_MEETING = ("应到", "实到", "发出", "收回", "有效", "无效")
VOTES = re.compile(r"“([^”]+)”(\d+)票|(弃权|无效)(\d+)票")


def sayings(text: Text, known: Known) -> Iterator[Saying]:
    """Everything that the rules find in a paper, and what follows from it by adding up."""
    yield from _sentences(text, known)
    yield from _votes(text, known)
    for heading, rows in _tables(text.lines):
        yield from _table(text, known, heading, rows)
        yield from _numbered(text, heading, rows)
    yield from _numbers(text)
    yield from _names(text, known)


def _of(fact: str, about: str, known: Known) -> Fact:
    """Ballots and people belong to the meeting, also in a paper or a row about one deputy."""
    return fact, known.meeting_of(about) if fact in OF_A_MEETING and about in known.deputies else about


def _sentences(text: Text, known: Known) -> Iterator[Saying]:
    for line in text.lines:
        for fact, pattern in SENTENCES.items():
            for found in re.finditer(pattern, line):
                yield _of(fact, YEAR if fact == "交稿期限" else text.about, known), next(filter(None, found.groups()))
        if raised := re.search(r"(?:共梳理问题|类，共)(\d+)项，", line):
            apart = re.findall(r"(?:并入其他事项|未列入整改|尚未明确处理意见)(\d+)项", line)
            yield ("整改事项", text.about), str(int(raised[1]) - sum(map(int, apart)))
        if text.about in known.meetings:
            yield from ((("会议日期", text.about), day) for day in re.findall(DAY, line))
        elif text.about in known.deputies:
            told = re.match(rf"({DAY})，.*(?:听取|述职)", line)
            yield from [(("会议日期", known.meeting_of(text.about)), told[1])] if told else []


def _votes(text: Text, known: Known) -> Iterator[Saying]:
    """“满意”18票、弃权2票, behind a name or in a paper about one deputy."""
    for part in re.split(r"[；。]", "。".join(text.lines)):
        votes = [(grade or other, int(one or two)) for grade, one, other, two in VOTES.findall(part)]
        named = [name for name in known.deputies if name in part] or [text.about]
        if not votes or named[0] not in known.deputies:
            continue
        yield from (((f"“{grade}”", named[0]), str(count)) for grade, count in votes)
        yield _of("收回", named[0], known), str(sum(count for _grade, count in votes))
        if graded := re.search(r"“([^”\d]+)”$", part):
            yield ("等次", named[0]), graded[1]


def _tables(lines: Iterable[str]) -> Iterator[tuple[list[str], list[list[str]]]]:
    """Each heading row, which holds no figure, with the rows of figures below it."""
    rows = [line.split(" | ") for line in lines if " | " in line]
    heading: list[str] = []
    for figures, group in groupby(rows, key=lambda row: any(cell[:1].isdigit() for cell in row)):
        block = list(group)
        if figures and heading:
            yield heading, [row for row in block if len(row) == len(heading)]
        heading = [] if figures else block[-1]


def _table(text: Text, known: Known, heading: list[str], rows: list[list[str]]) -> Iterator[Saying]:
    for row in rows:
        cells = dict(zip(heading, row, strict=True))
        name = cells.get("姓名") or cells.get("述职代表") or text.about
        votes = [int(found[1]) for cell in row[2:] if (found := re.match(r"(\d+)票 ", cell))]
        for column, cell in cells.items():
            if column in COLUMNS and cell != "—" and "票种" not in cells:
                yield _of(COLUMNS[column], name, known), cell
            elif column in known.grades and (found := re.match(r"(\d+)(?:票 ([\d.]+)%)?$", cell)):
                yield (f"“{column}”", name), found[1]
                yield from _share(text, (f"“{column}”占比", name), int(found[1]), found[2])
        if votes:
            yield _of("收回", name, known), str(sum(votes) + int(cells["弃权"]) + int(cells["无效"]))
    if heading[0] == "票种":
        for place, column in enumerate(heading[1:], 1):
            *kinds, total = (int(row[place]) for row in rows)
            yield _of(COLUMNS[column], text.about, known), str(total)
            yield _of(COLUMNS[column], text.about, known), str(sum(kinds))
    yield from _counted(text, known, heading, rows)


def _share(text: Text, fact: Fact, count: int, printed: str | None) -> Iterator[Saying]:
    """The printed percentage, and the one that follows from the base that the paper names."""
    base = re.search(r"计算基数：\D*(\d+)[票人]", "\n".join(text.lines))
    if printed and base:
        yield from ((fact, printed), (fact, f"{100 * count / int(base[1]):.2f}"))


def _counted(text: Text, known: Known, heading: list[str], rows: list[list[str]]) -> Iterator[Saying]:
    """How many rows there are says something as well."""
    counted = {"整改措施": "整改事项", "意见建议": "评议意见"}
    fact = next((fact for column, fact in counted.items() if column in heading and "序号" in heading), "")
    if fact and not text.key.startswith(("ballot", "half_ballot")):
        yield (fact, text.about), str(len(rows))
    if "件数" in heading:
        untold = re.findall(r"有(\d+)件未予转告", "".join(text.lines))
        yield ("征求意见", text.about), str(sum(map(int, [*untold, *(row[heading.index("件数")] for row in rows)])))
    if "整改措施" in heading and text.about == YEAR:
        place = heading.index("述职代表" if "述职代表" in heading else "姓名")
        yield from ((("整改事项", name), str(sum(row[place] == name for row in rows))) for name in known.deputies)


def _numbered(text: Text, heading: list[str], rows: list[list[str]]) -> Iterator[Saying]:
    """The rows of a table count from one."""
    if heading[0] == "序号":
        numbers = [row[0] for row in rows if row[0].isdecimal()]  # the line for signatures has none
        yield ("序号", f"{text.key} {heading}"), " ".join(numbers)
        yield ("序号", f"{text.key} {heading}"), " ".join(str(number) for number in range(1, len(numbers) + 1))


def _numbers(text: Text) -> Iterator[Saying]:
    """Numbered sentences count from one as well."""
    before = 0
    for place, line in enumerate(text.lines):
        if found := re.match(r"(\d+)\.(?!\d)", line):
            before = before + 1 if int(found[1]) != 1 else 1
            yield (f"第{place}行序号", text.key), found[1]
            yield (f"第{place}行序号", text.key), str(before)


def _names(text: Text, known: Known) -> Iterator[Saying]:
    """The order of speaking wherever all are named, and no body that does not exist."""
    whole = "\n".join(text.lines)
    names = known.meetings.get(text.about, known.deputies)
    # the commended stand in the order of the decision, and those who objected are named before the list
    heard = re.sub(r"研究确定[^。]*。|\w+代表于\w+对测评结果提出异议", "", whole)
    places = {name: heard.find(name) for name in names}
    if len(names) > 1 and min(places.values()) >= 0:
        yield ("述职顺序", text.about), "、".join(sorted(names, key=places.__getitem__))
        yield ("述职顺序", text.about), "、".join(names)
    for found in re.finditer(known.place + r"人大(?:常委会|主席团)?(?:\w{0,4}(?:办公室|机构|委))?", whole):
        yield ("机构", YEAR), "存在" if found[0] in known.bodies else found[0]


def totals(said: Mapping[Fact, Collection[str]], known: Known) -> Iterator[Saying]:
    """What the year says follows from what its meetings and deputies say."""
    parts = dict.fromkeys(OF_A_MEETING, tuple(known.meetings)) | dict.fromkeys(
        ("征求意见", "提出问题", "整改事项", "已办结"), known.deputies
    )
    for fact, about in parts.items():
        if (fact, YEAR) in said:
            yield (fact, YEAR), str(sum(int(next(iter(said.get((fact, one), "0")))) for one in about))


def contradictions(texts: Iterable[Text], known: Known) -> dict[Fact, dict[str, set[str]]]:
    """Facts of which papers say different things: each value with the papers that say so."""
    said: dict[Fact, dict[str, set[str]]] = defaultdict(lambda: defaultdict(set))
    texts = list(texts)
    continued = {found[1] for text in texts if (found := re.fullmatch(r"(rectify_(?:notice|plan)-\w+)-\d+", text.key))}
    notified: dict[str, dict[str, int]] = defaultdict(dict)
    for text in texts:
        is_part = text.key in continued or text.key.rpartition("-")[0] in continued  # each tells its own day's items
        for fact, value in sayings(text, known):
            is_own = is_part and fact[0] == "整改事项"
            said[("本件事项", text.key) if is_own else fact][value].add(text.key)
        if is_part and (count := re.search(r"中的整改事项(?:共|新增)(\d+)项", "".join(text.lines))):
            notified[text.about][text.key] = int(count[1])
    for about, counts in notified.items():
        said["整改事项", about][str(sum(counts.values()))].add("the notices added up")
    for fact, value in list(totals(said, known)):
        said[fact][value].add("added up")
    return {fact: dict(values) for fact, values in said.items() if len(values) > 1}


def contradictions_in(plan: Plan) -> dict[Fact, dict[str, set[str]]]:
    """Make every paper of a year, and hold each against all others."""
    texts = []
    for entry in entries(plan):
        name = entry.assessment.mandate.deputy.distinct_name if entry.assessment else ""
        texts.append(Text(entry.key, name or entry.meeting_code or YEAR, tuple(lines_of(render(entry.facts())))))
    return contradictions(texts, _known(plan))


def _known(plan: Plan) -> Known:
    congress = plan.congress
    return Known(
        meetings={
            meeting.code: tuple(item.deputy.distinct_name for item in agenda_of(meeting))
            for meeting in plan.meetings.exclude(state="cancelled")
        },
        place=congress.name[:3],
        bodies={congress.name, organiser_of(congress), signature_of(congress), staff_office_of(congress)},
        grades=rules_of(plan).scale,
    )
