"""Facts of the papers about what deputies do all year: 年度代表工作计划, 履职积分公布表, 履职档案."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from documents.facts.base import Paper
from documents.placeholder import P

FROM_A_LIST = "*"  # marks a result that the office took from its own list of earlier years


@dataclass(frozen=True, kw_only=True, slots=True)
class ActivityRow:
    """One activity of the year."""

    when: Annotated[str, P("时间", "date or dates (3月27日至29日)")]
    title: Annotated[str, P("活动名称", "activity name")]
    kind: Annotated[str, P("活动类别", "activity type (视察, 学习培训)")]
    place: Annotated[str, P("地点", "activity location; may be empty")] = ""
    for_whom: Annotated[str, P("参加人员", "which deputies are invited")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class WorkPlan(Paper):
    """年度代表工作计划: the activities of a year, as they are published (代表法 art. 43)."""

    activities: Annotated[tuple[ActivityRow, ...], P("活动", "the activities in order")]

    @property
    def activity_count(self) -> Annotated[int, P("活动项数", "number of activities")]:
        return len(self.activities)


@dataclass(frozen=True, kw_only=True, slots=True)
class PointsRow:
    """One deputy on the sheet of points."""

    name: Annotated[str, P("姓名", "name")]
    group: Annotated[str, P("代表小组", "group or constituency; may be empty")] = ""
    invited: Annotated[int, P("受邀次数", "number of activities the deputy was invited to")] = 0
    present: Annotated[int, P("参加次数", "number attended")] = 0
    excused: Annotated[int, P("请假次数", "number of excused absences")] = 0
    points: Annotated[str, P("积分", "points for the year to date")] = "0"
    band: Annotated[str, P("等次", "annual band, after the fourth quarter; rank, if the office uses ranking")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class PointsSheet(Paper):
    """履职积分公布表: the points of a quarter, to be posted."""

    quarter: Annotated[str, P("季度", "quarter (第二季度)")]
    until: Annotated[date, P("计分截止日", "cut-off date for points")]
    rows: Annotated[tuple[PointsRow, ...], P("代表积分", "the deputies in that order")]
    order: Annotated[str, P("排列说明", "how deputies are sorted")] = "按名册顺序排列，不按积分排名"
    digest: Annotated[str, P("台账校验码", "ledger checksum; may be empty")] = ""
    band_heading: Annotated[str, P("等次栏名", "heading of the last column: 等次, 名次 or both")] = "等次"
    left: Annotated[str, P("资格终止说明", "who had left by the cut-off date; may be empty")] = ""

    @property
    def last_column(self) -> Annotated[tuple[str, ...], P("末栏", "the last column, if anybody has a band or rank")]:
        return (self.band_heading,) if any(row.band for row in self.rows) else ()


@dataclass(frozen=True, kw_only=True, slots=True)
class FileYearRow:
    """One year of a deputy's term."""

    year: Annotated[int, P("履职年份", "the year")]
    invited: Annotated[int | None, P("受邀次数", "number of activities the deputy was invited to")] = 0
    present: Annotated[int | None, P("参加次数", "number attended")] = 0
    excused: Annotated[int | None, P("请假次数", "number of excused absences")] = 0
    points: Annotated[str, P("积分", "points for the year; may be empty")] = ""
    band: Annotated[str, P("考核等次", "annual appraisal band; may be empty")] = ""
    evaluation: Annotated[str, P("述职评议情况", "evaluation outcome; may be empty")] = ""
    rectification: Annotated[str, P("整改落实情况", "rectification status; may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class DoneRow:
    """An activity that a deputy attended, or other work that was verified."""

    day: date
    kind: Annotated[str, P("活动类别", "activity type (视察, 学习培训)")]
    title: Annotated[str, P("活动名称", "activity name")]
    period: str = ""  # of a row that sums up several

    @property
    def when(self) -> Annotated[date | str, P("履职日期", "day of the activity")]:
        return self.period or self.day


@dataclass(frozen=True, kw_only=True, slots=True)
class DutyFile(Paper):
    """履职档案: a deputy's whole term."""

    deputy: Annotated[str, P("姓名", "deputy's name")]
    sex: Annotated[str, P("性别", "sex; may be empty")] = ""
    born: Annotated[str, P("出生年月", "year and month of birth; may be empty")] = ""
    party: Annotated[str, P("政治面貌", "political affiliation; may be empty")] = ""
    post: Annotated[str, P("单位职务", "employer and job title; may be empty")] = ""
    mandate: Annotated[str, P("代表职务", "deputy's elected office (临江市第五届人大代表); may be empty")] = ""
    constituency: Annotated[str, P("选区", "constituency; may be empty")] = ""
    group: Annotated[str, P("代表小组", "group or constituency; may be empty")] = ""
    years: Annotated[tuple[FileYearRow, ...], P("履职年度", "the years of the term")]
    proposals: Annotated[tuple[str, ...], P("议案建议", "motions and suggestions with their year")] = ()
    work: Annotated[tuple[str, ...], P("其他履职记录", "other duty records of each year, counted by kind")] = ()
    honours: Annotated[tuple[str, ...], P("表彰", "honours with their year")] = ()
    done: Annotated[tuple[DoneRow, ...], P("履职活动", "activities and other work, by day")] = ()
    has_not_reported: Annotated[bool, P("本届未述职", "the deputy has made no report in this term")] = False

    @property
    def attendance_column(self) -> Annotated[tuple[str, ...], P("考勤栏", "one item if any year has attendance")]:
        return ("受邀",) * any(year.invited for year in self.years)

    @property
    def points_column(self) -> Annotated[tuple[str, ...], P("积分栏", "its heading, unless it is empty")]:
        return ("积分",) * any(year.points for year in self.years)

    @property
    def band_column(self) -> Annotated[tuple[str, ...], P("考核栏", "its heading, unless it is empty")]:
        return ("考核等次",) * any(year.band for year in self.years)

    @property
    def about(self) -> str:
        return self.deputy


@dataclass(frozen=True, kw_only=True, slots=True)
class TermRow:
    """One deputy in the table of a term."""

    name: Annotated[str, P("姓名", "name")]
    group: Annotated[str, P("代表小组", "group or constituency; may be empty")] = ""
    cells: Annotated[tuple[str, ...], P("各格", "this row's other cells")] = ()
    problems: Annotated[str, P("未完成整改问题", "open problems with their year; may be empty")] = ""
    standing: Annotated[str, P("本届述职情况", "how often the deputy reported, and a shorter time in office")] = ""
    constituency: Annotated[str, P("选区", "constituency; may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class TermSheet(Paper):
    """届内履职一览表: every deputy of a term by year. It recommends nobody."""

    term: Annotated[str, P("本表届次", "the term (第五届)")]
    years: Annotated[tuple[str, ...], P("年度栏", "a heading for each year")]
    rows: Annotated[tuple[TermRow, ...], P("届内代表", "the deputies in that order")]
    serving: Annotated[int, P("在任代表数", "number of deputies who have not left during the term")]
    covered: Annotated[int, P("本届已述职人数", "how many of them have reported")]
    share: Annotated[str, P("本届述职覆盖率", "their share")]
    left: Annotated[int, P("届内离任人数", "number of deputies who left during the term")] = 0
    left_covered: Annotated[int, P("离任已述职人数", "how many of those had reported")] = 0
    by_year: tuple[str, ...] = ()
    selection: Annotated[str, P("所列范围", "which deputies are listed; empty for all")] = ""
    place: Annotated[str, P("本表地区", "whose congress it is (云岭镇)")] = ""
    deputies: Annotated[str, P("本表代表", "whose table it is, at each level (云岭镇第五届人大代表)")] = ""

    @property
    def constituency_column(self) -> Annotated[tuple[str, ...], P("选区栏", "its heading, unless it is empty")]:
        return ("选区",) * any(row.constituency for row in self.rows)

    @property
    def group_column(self) -> Annotated[tuple[str, ...], P("小组栏", "group column heading, if any")]:
        return ("小组",) * any(row.group for row in self.rows)

    @property
    def problems_column(self) -> Annotated[tuple[str, ...], P("问题栏", "its heading, unless it is empty")]:
        return ("未完成整改的问题",) * any(row.problems for row in self.rows)

    @property
    def coverage(self) -> Annotated[str, P("本届述职概况", "the term's coverage in sentences")]:
        words = f"在任代表{self.serving}人，本届已述职{self.covered}人，覆盖率{self.share}，"
        words += f"本届未述职{self.not_covered}人。"
        if self.left:
            words += f"另有届内离任{self.left}人，其中已述职{self.left_covered}人。"
        words += "以上只统计有姓名记录的述职，不含只报人数的。"
        return f"{words}累计述职：{self.progress}。" if self.covered else words

    @property
    def note(self) -> Annotated[str, P("本表注释", "what the table's marks mean")]:
        has_mark = any(FROM_A_LIST in cell for row in self.rows for cell in row.cells)
        internal = "本表供内部掌握，未经公布的个人结果不对外公开。"
        return f"注：{internal}“—”表示当年没有述职记录。" + f"标“{FROM_A_LIST}”的据历年述职登记表。" * has_mark

    @property
    def not_covered(self) -> Annotated[int, P("本届未述职人数", "how many serving deputies have not reported")]:
        return self.serving - self.covered

    @property
    def progress(self) -> Annotated[str, P("历年累计述职", "how many had reported by the end of each year")]:
        return "，".join(self.by_year)

    @property
    def about(self) -> str:
        return self.term
