"""Facts of the papers of the count: 计票统计表, 零票证明, 测评结果报告单."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Annotated, Any

from documents.facts.base import DeputyRow
from documents.facts.grid import NO_CRITERIA, NO_GRID, CriteriaVotes, Grid
from documents.facts.meeting import OfMeeting
from documents.facts.recorded import Announcement, Recorded, Way
from documents.placeholder import P
from documents.statements.ballot import boxes_checked, left_blank, what_was_printed
from documents.statements.count import (
    cast_with_slips,
    returned_by_channel,
    validity,
    who_keeps_the_sheet,
    who_signed,
)
from documents.statements.result import after_signing, the_rule


@dataclass(frozen=True, kw_only=True, slots=True)
class Totals:
    """The totals of one vote. 收回≤发出≤实到≤应到; 有效+无效=收回."""

    due: Annotated[int, P("应到人数", "voters expected")]
    present: Annotated[int, P("实到人数", "voters present")]
    issued: Annotated[int, P("发出票数", "ballots issued")]
    returned: Annotated[int, P("收回票数", "ballots returned")]
    valid: Annotated[int, P("有效票数", "valid ballots")]
    invalid: Annotated[int, P("无效票数", "invalid ballots")]


@dataclass(frozen=True, kw_only=True, slots=True)
class GradeCell:
    """The votes of one deputy in one grade. `percent` comes ready, because its base and rounding belong to the rule."""

    grade: Annotated[str, P("等次", "grade")]
    count: Annotated[int, P("票数", "votes")]
    percent: Annotated[str, P("百分比", "share of the base, ready to print (90.32%)")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class TallyRow:
    """One deputy's line. Σcells + abstained + invalid_rows = ballots returned."""

    name: Annotated[str, P("姓名", "deputy")]
    cells: Annotated[tuple[GradeCell, ...], P("各等次", "votes by grade, in the order of the round's grades")]
    abstained: Annotated[int, P("弃权", "abstentions")] = 0
    invalid_rows: Annotated[int, P("无效", "invalid votes in this row")] = 0
    grade: Annotated[str, P("测评结果", "the grade; empty when there is no rule or it is not graded yet")] = ""

    @property
    def total(self) -> Annotated[int, P("合计", "total votes in this row")]:
        return sum(cell.count for cell in self.cells) + self.abstained + self.invalid_rows


def grade_column(rows: Iterable[Any]) -> tuple[str, ...]:
    """The heading of a column for the grades; none where the plan has no rule for them."""
    return ("测评结果",) if any(row.grade for row in rows) else ()


@dataclass(frozen=True, kw_only=True, slots=True)
class Signed(OfMeeting):
    """A paper that the officers of the vote sign, each in a place of their own."""

    signers: Annotated[tuple[str, ...], P("签字人员", "role for each signature line (计票人, 监票人, 总监票人)")]
    grid: Grid = NO_GRID


@dataclass(frozen=True, kw_only=True, slots=True)
class OfCount(Signed):
    """A paper that carries the totals of a vote."""

    totals: Totals
    rows: Annotated[tuple[TallyRow, ...], P("各代表", "deputies in ballot order")]
    recorded: Recorded = ""
    signed_names: Annotated[str, P("计票单签字人", "who signed the sheet of a count by hand; otherwise empty")] = ""
    announcement: Announcement = ""
    typed: Annotated[bool, P("逐张录入", "the figures of a paper vote are the sums of its typed ballots")] = False

    def __post_init__(self) -> None:
        """The columns of the table come from the round's grades: every line has a cell for each."""
        for row in self.rows:
            if tuple(cell.grade for cell in row.cells) != self.round.grades:
                message = f"the cells of {row.name!r} are not the grades {self.round.grades}"
                raise ValueError(message)


@dataclass(frozen=True, kw_only=True, slots=True)
class BallotsRow:
    """The ballots of one kind: on paper, or by phone."""

    name: Annotated[str, P("票种", "ballot type (纸质票 / 手机票)")]
    issued: Annotated[int, P("发出票数", "ballots issued")]
    returned: Annotated[int, P("收回票数", "ballots returned")]
    valid: Annotated[int, P("有效票数", "valid ballots")]
    invalid: Annotated[int, P("无效票数", "invalid ballots")]


PAPER = "纸质票"
Reprints = Annotated[str, P("补印情况", "the print runs after the first, with scrutineer and reason; may be empty")]
Moved = Annotated[int, P("代投票数", "paper ballots that scrutineers cast with unused slips")]


@dataclass(frozen=True, kw_only=True, slots=True)
class TallySheet(OfCount):
    """计票统计表 with the figures. `counted=False` prints the empty form, which tellers fill in with 正."""

    counted: Annotated[bool, P("已计票", "figures are printed; otherwise the cells stay empty")] = True
    channels: Annotated[tuple[BallotsRow, ...], P("各票种", "paper and phone ballots shown separately")] = ()
    beside_phones: Annotated[bool, P("另有手机票", "the empty form counts the paper ballots of a mixed vote")] = False
    moved: Moved = 0

    @property
    def on_paper(self) -> Annotated[bool, P("有纸质票", "some ballots were on paper")]:
        return any(channel.name == PAPER for channel in self.channels)

    @property
    def note(self) -> Annotated[str, P("制表说明", "how the figures came about, and who keeps the sheet")]:
        if self.recorded:
            return self.recorded + who_signed(self.signed_names, typed=self.typed)
        blank = "" if self.counted else left_blank(self.round)
        return blank + who_keeps_the_sheet(self.round, counted=self.counted, on_paper=self.on_paper, moved=self.moved)


@dataclass(frozen=True, kw_only=True, slots=True)
class ZeroReport(Signed):
    """零票证明: before the vote the box was empty, trial ballots were wiped."""

    time: Annotated[str, P("清零时间", "time of day, in words")]
    questions: Annotated[tuple[str, ...], P("测评对象", "the deputies on the ballot, in order")]
    trial_ballots: Annotated[int, P("试投票数", "trial ballots cast and cleared")]
    slips: Annotated[int, P("备票数", "slips and paper ballots prepared")]
    digest: Annotated[str, P("题目摘要", "SHA-256 of the locked questions, rules and roll")]
    by_phone: Annotated[bool, P("手机投票", "slips for phone voting are used as well as paper ballots")] = True
    printing: Annotated[str, P("印制情况", "each print run in words; reprints include scrutineer and reason")] = ""
    on_paper: Annotated[bool, P("纸质投票", "paper ballots were printed")] = True
    reprints: Reprints = ""

    @property
    def checked(self) -> Annotated[str, P("检查对象", "the ballot box, the phone voting system, or both")]:
        return boxes_checked(by_phone=self.by_phone, on_paper=self.on_paper)

    @property
    def printed(self) -> Annotated[str, P("备票种类", "slips, paper ballots, or both")]:
        return what_was_printed(self.round.words.ballot, by_phone=self.by_phone, on_paper=self.on_paper)


@dataclass(frozen=True, kw_only=True, slots=True)
class ResultSheet(OfCount):
    """测评结果报告单: the sheet that is signed. With its digest it binds the ballot book, if there is one."""

    time: Annotated[str, P("计票完成时间", "when the count ended, in words")]
    rule: Annotated[str, P("等次认定", "the grading rule in words; empty when there is none")]
    base: Annotated[str, P("计算基数", "base for percentages, in words (收回票数31票)")]
    digest: Annotated[str, P("票册摘要", "SHA-256 of the ballot book")]
    warnings: Annotated[tuple[str, ...], P("提示事项", "the plan's additional rule for such votes, by deputy")] = ()
    round_number: Annotated[int, P("轮次", "round of voting; more than 1 after a void round")] = 1
    by_paper: Annotated[int, P("纸质票数", "paper ballots returned")] = 0
    by_phone: Annotated[int, P("手机票数", "phone ballots returned")] = 0
    printing: Annotated[str, P("印制情况", "each print run in words; reprints include scrutineer and reason")] = ""
    leftover: Annotated[str, P("余票情况", "what happened to unissued ballots, in words")] = ""
    way: Way = ""
    read_out: Annotated[bool, P("已宣布", "the chair has announced the results")] = False
    own_box: Annotated[str, P("票箱范围", "本会场 where the totals are of several boxes; otherwise empty")] = ""
    by_criterion: CriteriaVotes = NO_CRITERIA
    moved: Moved = 0
    reprints: Reprints = ""

    def without_progress(self) -> ResultSheet:
        """Return the sheet as it is signed, which is before the results are made known."""
        return replace(self, read_out=False, announcement="")

    @property
    def grade_heading(self) -> Annotated[tuple[str, ...], P("等次栏", "grade column heading, if any")]:
        return grade_column(self.rows)

    @property
    def revote(self) -> Annotated[bool, P("重新测评", "an earlier round was void")]:
        return self.round_number > 1

    @property
    def counting(self) -> Annotated[str, P("计票情况", "when the count ended, or else how it was made")]:
        if self.own_box:
            return "计票方式：合并计票"
        return f"计票方式：{'逐张登记' if self.typed else '人工计票'}" if self.recorded else f"计票完成：{self.time}"

    @property
    def returned(self) -> Annotated[str, P("收回情况", "paper and phone ballots, and that the vote stands")]:
        channels = "" if self.recorded else returned_by_channel(by_paper=self.by_paper, by_phone=self.by_phone)
        return channels + cast_with_slips(self.moved) + validity(self.round, self.totals.due, self.totals.present)

    @property
    def signed(self) -> Annotated[str, P("签字情况", "who signed a count by hand, as a sentence; may be empty")]:
        return self.own_box + who_signed(self.signed_names, typed=self.typed) if self.signed_names else ""

    @property
    def named_rule(self) -> Annotated[str, P("认定办法", "the rule with its heading; may be empty")]:
        return the_rule(self.round, self.rule)

    @property
    def told(self) -> Annotated[str, P("结果告知", "how the result is made known")]:
        return self.announcement if self.recorded else after_signing(self.round, read_out=self.read_out)


@dataclass(frozen=True, kw_only=True, slots=True)
class BlankResultSheet(Signed):
    """测评结果报告单 to fill in by hand, in a hall without a printer."""

    rated: Annotated[tuple[DeputyRow, ...], P("测评代表", "deputies in ballot order")]
    rule: Annotated[str, P("等次认定", "the grading rule in words; empty when there is none")] = ""
    counting: Annotated[str, P("计票方式", "how the votes are to be counted; empty if that is not decided")] = ""

    @property
    def grade_heading(self) -> Annotated[tuple[str, ...], P("等次栏", "grade column heading, if any")]:
        return ("测评结果",) if self.rule else ()

    @property
    def named_rule(self) -> Annotated[str, P("认定办法", "the rule with its heading; may be empty")]:
        return the_rule(self.round, self.rule)

    @property
    def told(self) -> Annotated[str, P("结果告知", "how the result is made known")]:
        return after_signing(self.round)
