"""Facts of the papers about what was said at a meeting: 会议记录, 会议纪要, 评议意见汇总."""

from dataclasses import dataclass
from typing import Annotated

from documents.facts.base import DeputyRow, ReportingDeputies
from documents.facts.grid import NO_CRITERIA, NO_GRID, CriteriaVotes, Grid
from documents.facts.meeting import OfMeeting, OutcomeRow
from documents.facts.recorded import Announcement, Recorded, Way
from documents.facts.sections import Section
from documents.placeholder import P
from documents.statements import proceedings, summary
from documents.statements.count import BoxCount, Count, WholeCount
from documents.statements.feedback import comments_listed
from documents.statements.parts import PartRow, paragraphs
from documents.statements.raised import kind_words
from documents.statements.result import the_rule, votes_required
from documents.statements.run_offs import RunOff, run_off
from documents.statements.speeches import SpeechRow, last_item, leaders_turn, paragraphs_of


@dataclass(frozen=True, kw_only=True, slots=True)
class SpokenRow:
    """A question to one deputy, or a comment, and the answer."""

    name: Annotated[str, P("姓名", "deputy")]
    speaker: Annotated[str, P("发言人", "who asked or commented")]
    text: Annotated[str, P("发言内容", "question or comment")]
    answer: Annotated[str, P("代表回答", "deputy's answer; may be empty")] = ""
    question: Annotated[bool, P("提问", "a question; otherwise a comment")] = False


@dataclass(frozen=True, kw_only=True, slots=True)
class ReasonRow:
    """A person or a step of the meeting, and the reason that was recorded."""

    name: Annotated[str, P("名称", "a person's name, or a step of the meeting")]
    reason: Annotated[str, P("事由", "the recorded reason; may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class OfMinutes(OfMeeting, ReportingDeputies):
    """What both kinds of minutes tell. `outcomes` is filled only when they were announced."""

    time: Annotated[str, P("会议时间", "time of day (上午9:00)")]
    host: Annotated[str, P("主持人", "who chaired; may be empty")]
    due: Annotated[int, P("应到人数", "voting members expected")]
    present: Annotated[tuple[str, ...], P("出席人员", "voting members who arrived on time")]
    on_leave: Annotated[tuple[str, ...], P("请假人员", "voting members on leave")] = ()
    absent: Annotated[tuple[str, ...], P("未到人员", "voting members who did not arrive on time")] = ()
    guests: Annotated[str, P("列席人员", "who attended without a vote, in words; may be empty")] = ""
    reporting: Annotated[tuple[DeputyRow, ...], P("述职代表", "deputies who spoke, in order")]
    spoken: Annotated[tuple[SpokenRow, ...], P("评议发言", "questions and comments in order, with the answers")] = ()
    leaders: Annotated[tuple[str, ...], P("领导讲话", "leaders' remarks, one entry each")] = ()
    issued: Annotated[int, P("发出票数", "ballots issued; 0 = there was no count")] = 0
    returned: Annotated[int, P("收回票数", "ballots returned")] = 0
    valid: Annotated[int, P("有效票数", "valid ballots")] = 0
    invalid: Annotated[int, P("无效票数", "invalid ballots")] = 0
    outcomes: Annotated[tuple[OutcomeRow, ...], P("宣布结果", "what was announced about each deputy")] = ()
    written: Annotated[tuple[ReasonRow, ...], P("书面述职代表", "deputies who reported in writing")] = ()
    silent: Annotated[tuple[ReasonRow, ...], P("未述职代表", "deputies on the agenda who did not report")] = ()
    listed: Annotated[tuple[str, ...], P("议程所列代表", "deputies on the agenda whose turn is not recorded")] = ()
    excused: Annotated[tuple[ReasonRow, ...], P("请假事由", "everyone on leave, with the reason")] = ()
    skipped: Annotated[tuple[ReasonRow, ...], P("未进行议程", "other steps that were skipped")] = ()
    leader_spoke: Annotated[bool, P("领导已讲话", "a leader spoke, whether or not the words were recorded")] = False
    opened: Annotated[bool, P("已宣布开会", "the chair reported the attendance and opened the meeting")] = True
    closed: Annotated[bool, P("已宣布散会", "the chair closed the meeting")] = True
    present_on_sheet: Annotated[int, P("计票单实到人数", "voters present by a count by hand; otherwise 0")] = 0
    left_out: Annotated[tuple[ReasonRow, ...], P("未参加代表", "who was to report and was left out of the vote")] = ()
    leader_comments: bool = False  # the plan has 领导点评
    way: Way = ""
    recorded: Recorded = ""
    announcement: Announcement = ""
    speeches: tuple[SpeechRow, ...] = ()  # those of the leadership stand in `leaders` too
    had_discussion: bool = False  # the run sheet shows that questions and comments were taken
    joint: Count | None = None  # where several boxes are counted together: all of them, or until then this one
    grid: Grid = NO_GRID  # `outcomes` as a table
    by_criterion: CriteriaVotes = NO_CRITERIA
    rule: str = ""  # in words, where votes decide seats or need a majority
    needed: tuple[tuple[str, int], ...] = ()  # by subject, the votes in favour that the rule asked for
    run_offs: tuple[RunOff, ...] = ()  # those that were held within the meeting

    @property
    def count(self) -> Count | None:
        """The ballots behind `outcomes`; None if there was no count."""
        return self.joint or (BoxCount(self.issued, self.returned, self.valid, self.invalid) if self.issued else None)

    @property
    def further_boxes(self) -> tuple[BoxCount, ...]:
        """Those of the other halls or groups that `count` includes."""
        return self.joint.boxes[1:] if isinstance(self.joint, WholeCount) else ()

    @property
    def present_count(self) -> Annotated[int, P("实到人数", "number of voting members who arrived on time")]:
        return self.present_on_sheet or len(self.present)

    @property
    def leave_count(self) -> Annotated[int, P("请假人数", "number of voting members on leave")]:
        return len(self.on_leave)

    @property
    def absent_count(self) -> Annotated[int, P("未到人数", "number of voting members who did not arrive on time")]:
        return len(self.absent)

    @property
    def spoken_count(self) -> Annotated[int, P("发言条数", "number of questions and comments")]:
        return len(self.spoken)

    @property
    def business(self) -> Annotated[str, P("会议概况", "who met, what for, and who came")]:
        return proceedings.business(self)

    @property
    def who_came(self) -> Annotated[str, P("到会情况", "voters expected, present and away")]:
        return proceedings.who_came(self)

    @property
    def who_was_excused(self) -> Annotated[str, P("请假情况", "everyone on leave with the reason, in a line")]:
        return proceedings.listed(self.excused)

    @property
    def who_reported(self) -> Annotated[str, P("述职情况", "who reported and how, and who did not")]:
        return "\n".join((*paragraphs_of(self.speeches, "investigation"), proceedings.who_reported(self)))

    @property
    def what_was_said(self) -> Annotated[str, P("发言情况", "questions, comments and answers, as paragraphs")]:
        return proceedings.what_was_said(self.round, self.spoken) or proceedings.unminuted_discussion(self)

    @property
    def the_vote(self) -> Annotated[str, P("投票情况", "ballots, way of counting and announced results")]:
        return proceedings.the_vote(self)

    @property
    def vote_held(self) -> Annotated[str, P("投票概况", "ballots and way of counting, before the table of results")]:
        return proceedings.vote_held(self) if self.grid.rows else self.the_vote

    @property
    def how_decided(self) -> Annotated[str, P("表决办法", "the rule and the votes needed; may be empty")]:
        needed = votes_required(self.needed, before_run_off="再次投票" in self.rule)
        rule = the_rule(self.round, self.rule) + needed + self.grid.vetoes
        return paragraphs(rule, *map(run_off, self.run_offs))

    @property
    def what_leaders_said(self) -> Annotated[str, P("讲话情况", "leaders' remarks, or that they spoke; may be empty")]:
        return "\n".join(self.leaders) or (f"与会领导作了{self.leaders_turn}。" if self.leader_spoke else "")

    @property
    def leaders_turn(self) -> str:
        return leaders_turn(is_comment=self.leader_comments)

    @property
    def pledges(self) -> Annotated[str, P("表态情况", "the responses of those evaluated; may be empty")]:
        return "\n".join(paragraphs_of(self.speeches, "pledge"))

    @property
    def last_item(self) -> Annotated[str, P("会末议程", "heading of what is said after the vote; may be empty")]:
        return last_item(pledge=bool(self.pledges), leadership=self.leaders_turn * bool(self.what_leaders_said))

    @property
    def what_was_skipped(self) -> Annotated[str, P("未进行情况", "steps that were skipped, as a sentence")]:
        return f"未进行的议程：{proceedings.listed(self.skipped)}。" if self.skipped else ""


@dataclass(frozen=True, kw_only=True, slots=True)
class MeetingRecord(OfMinutes):
    """会议记录: the course of the meeting, signed by host and minute-taker."""

    recorder: Annotated[str, P("记录人", "who took the minutes; may be empty")] = ""
    officers_agreed: Annotated[bool, P("已通过监票人", "the meeting approved the scrutineers and tellers")] = True
    officers: Annotated[str, P("监票计票人员", "scrutineers and tellers, in words; may be empty")] = ""

    @property
    def opening(self) -> Annotated[str, P("开会情况", "the opening, and who scrutinised and counted")]:
        return proceedings.opening(self)


@dataclass(frozen=True, kw_only=True, slots=True)
class MeetingSummary(OfMinutes):
    """会议纪要: what the meeting did, for those who were not there."""

    tells_substance = True

    def sections(self) -> tuple[Section, ...]:
        return Section("views", "会议认为"), Section("demands", "会议要求", self.what_leaders_said, repeats="demands")

    @property
    def before_table(self) -> Annotated[tuple[PartRow, ...], P("表前各部分", "the parts up to the table of results")]:
        return summary.parts(self)[0]

    @property
    def after_table(self) -> Annotated[tuple[PartRow, ...], P("表后各部分", "the parts after the table of results")]:
        return summary.parts(self)[1]

    @property
    def who_had_leave(self) -> Annotated[str, P("请假名单", "everyone on leave, without reasons")]:
        return "、".join(row.name for row in self.excused)

    @property
    def who_attended(self) -> Annotated[str, P("出席情况", "voters present by name, or else their number")]:
        return "、".join(self.present) or f"{self.round.voters.called}{self.present_count}人"


@dataclass(frozen=True, kw_only=True, slots=True)
class CommentRow:
    """Something that was said or written about a deputy."""

    name: Annotated[str, P("姓名", "deputy")]
    text: Annotated[str, P("意见建议", "spoken or written comment")]
    source: Annotated[str, P("来源", "source (会上提问, 会上评议, 测评票)")]
    problem: Annotated[bool, P("反映问题", "the opinion raises a problem")] = False
    public: bool = False
    praise: bool = False

    @property
    def kind(self) -> Annotated[str, P("意见类别", "its kind (履职问题, 公共事项, 一般意见, 表扬)")]:
        return kind_words(is_problem=self.problem, is_public=self.public, is_praise=self.praise)


@dataclass(frozen=True, kw_only=True, slots=True)
class CommentSummary(OfMeeting):
    """评议意见汇总: everything said about the deputies of a meeting, without who said it."""

    comments: Annotated[tuple[CommentRow, ...], P("评议意见", "comments by deputy, in speaking order")]
    withheld: int = 0  # on ballots, as `unread`
    unread: int = 0
    reworded: int = 0  # of `comments`: the office changed the voter's words before it passed them on

    @property
    def listed(self) -> Annotated[str, P("意见概况", "how many comments are listed, and how many on ballots are not")]:
        return comments_listed(self)

    @property
    def comment_count(self) -> Annotated[int, P("意见条数", "total comments")]:
        return len(self.comments)

    @property
    def problem_count(self) -> Annotated[int, P("问题条数", "comments that raise a problem")]:
        return sum(row.problem for row in self.comments)
