"""Facts of the papers that open the year: 实施方案, its 印发通知, 动员部署通知, 会议通知, 延期（缓述）审批."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from documents.facts.base import DeputyRow, OfDeputy, OfRound, ReportingDeputies
from documents.facts.meeting import OfMeeting, OralAndWritten, Written
from documents.placeholder import P
from documents.statements import notices
from documents.statements import plan as laid_down


@dataclass(frozen=True, kw_only=True, slots=True)
class ScheduleRow:
    """One stage of the schedule."""

    stage: Annotated[str, P("阶段", "stage name")]
    period: Annotated[str, P("时间", "when, in words (8月 / 11月上旬至11月中旬)")]
    work: Annotated[str, P("工作内容", "work in this stage; may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class OpenItem:
    """A problem of an earlier year that is not settled yet."""

    deputy: Annotated[str, P("姓名", "deputy")]
    problem: Annotated[str, P("问题", "the problem")]
    state: Annotated[str, P("办理情况", "progress")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class OfPlan(OfRound):
    """What the plan and the notice that launches it have in common."""

    own_title: Annotated[str, P("自拟标题", "the title that the office gave the plan; may be empty")] = ""
    by_groups: Annotated[bool, P("分组述职", "the reporting deputies belong to groups")] = True
    word_minimum: Annotated[int, P("字数下限", "minimum report length in characters; 0 = none")] = 0
    delivery: Annotated[str, P("口头书面安排", "who speaks and who reports in writing; may be empty")] = ""
    meets_apart: bool = True  # the plan rules that each group holds its own meeting, and no meeting differs

    @property
    def held_by_groups(self) -> Annotated[bool, P("分组召开", "the deputy groups held the meetings")]:
        return self.by_groups and self.meets_apart

    @property
    def covered(self) -> Annotated[str, P("对象范围", "whom the plan covers (2026年参加述职的市人大代表)")]:
        return laid_down.whom_it_covers(self.round)

    @property
    def plan_title(self) -> Annotated[str, P("方案名称", "title of the plan")]:
        return self.own_title or f"{self.round.year}年{self.round.work}实施方案"

    @property
    def cited_title(self) -> Annotated[str, P("方案引称", "title of the plan in title marks")]:
        return f"《{self.plan_title.replace('《', '〈').replace('》', '〉')}》"


@dataclass(frozen=True, kw_only=True, slots=True)
class ImplementationPlan(OfPlan, ReportingDeputies):
    """实施方案: the year's plan of reporting and evaluation."""

    basis: Annotated[str, P("制定依据", "basis for the plan (一部办法、常委会要点)")]
    status: Annotated[str, P("审议情况", "送审稿, or when and by whom it was approved; may be empty")] = ""
    period: Annotated[str, P("报告期间", "reporting period (本届以来 / 2026年度)")]
    items: Annotated[tuple[str, ...], P("述职内容", "what every report must cover")]
    reporting: Annotated[tuple[DeputyRow, ...], P("述职代表", "this year's reporting deputies")]
    schedule: Annotated[tuple[ScheduleRow, ...], P("时间安排", "stages in order")]
    composition: Annotated[str, P("代表构成", "composition in words (公务员2人、农民1人); may be empty")] = ""
    selection: Annotated[str, P("确定办法", "how deputies are chosen, a sentence or more; may be empty")] = ""
    voters_about: Annotated[int, P("选民代表人数", "approximate voters per meeting; 0 = not stated")] = 0
    invited: Annotated[str, P("邀请人员", "non-voting invitees; may be empty")] = ""
    quorum: Annotated[str, P("到会要求", "the quorum in words; may be empty")] = ""
    rule: Annotated[str, P("等次认定", "the grading rule and its base in words; may be empty")] = ""
    own_line: Annotated[
        str, P("本人一栏", "how reporting deputies who also vote fill in their own row; may be empty")
    ] = ""
    use_of_result: Annotated[str, P("结果运用", "what the result is used for; may be empty")] = ""
    report_due: Annotated[str, P("交稿时间", "when drafts are due, in words; may be empty")] = ""
    report_to: Annotated[str, P("收稿人", "who receives drafts (代表小组组长)")] = ""
    open_items: Annotated[tuple[OpenItem, ...], P("上年遗留问题", "unresolved problems from earlier years")] = ()
    procedure: Annotated[str, P("会议环节", "the parts of the meeting in order, in words")] = (
        "听取代表述职，进行评议和提问，组织民主测评"
    )
    own_constituency: Annotated[bool, P("只评本选区", "voters rate only their own constituency's deputies")] = False
    published_later: Annotated[bool, P("会后公布", "results are published after the meeting")] = False
    after_poor: Annotated[str, P("较差结果处理", "what follows a poor result; may be empty")] = ""
    gives_feedback: bool = False  # also where the result is announced
    measures_days: int = 0
    objections: bool = False  # also where no days are set for them
    objection_days: Annotated[int, P("异议天数", "days allowed to object to a result; 0 = no deadline")] = 0
    reported_to: Annotated[str, P("上报安排", "to whom the results are reported; may be empty")] = ""
    taking_effect: Annotated[str, P("施行条件", "who approves the plan; may be empty")] = ""
    says_what_is_void: bool = True  # False where the office's own scheme is silent on it
    measures_by: str = ""  # 12月5日
    measures_from_meeting: bool = False
    measures_from_letter: bool = False
    chosen_by: Annotated[str, P("确定单位", "who chooses the deputies where the plan lists none; may be empty")] = ""

    @property
    def who_is_listed(self) -> Annotated[str, P("名单说明", "how many are listed, or who chooses them")]:
        return laid_down.who_is_listed(self)

    @property
    def purpose(self) -> Annotated[str, P("制定目的", "the plan's purpose, as a clause")]:
        return laid_down.purpose(self.round)

    @property
    def who_meets(self) -> Annotated[str, P("会议组织", "who holds the meeting and who votes")]:
        return laid_down.who_meets(self.round, in_constituency=self.meets_apart)

    @property
    def how_to_vote(self) -> Annotated[str, P("投票办法", "how ballots are marked")]:
        return laid_down.how_to_vote(self)

    @property
    def telling(self) -> Annotated[str, P("公布办法", "how results are told, and objections")]:
        return laid_down.how_results_are_told(self)

    @property
    def preparing(self) -> Annotated[str, P("准备要求", "what is asked of a report")]:
        return laid_down.how_to_prepare(self)

    @property
    def organising(self) -> Annotated[str, P("组织分工", "who does the work")]:
        return laid_down.who_organises(self)

    @property
    def opinions(self) -> Annotated[str, P("征求意见安排", "how opinions will be collected")]:
        return laid_down.opinions_beforehand(self.round)

    @property
    def using(self) -> Annotated[str, P("结果运用要求", "what follows from the results")]:
        return laid_down.use_of_results(self)

    @property
    def list_title(self) -> Annotated[str, P("名单名称", "title of the attached list")]:
        return f"{self.round.year}年{'述职' if self.round.about_deputies else ''}{self.round.deputies}名单"

    @property
    def last_heading(self) -> Annotated[str, P("名单末栏", "heading of the list's last column")]:
        if not self.round.about_deputies:
            return "备注"
        return ("代表小组" if self.by_groups else "备注") if self.round.by_voters else "类别"

    @property
    def item_count(self) -> Annotated[int, P("内容项数", "number of content items")]:
        return len(self.items)


@dataclass(frozen=True, kw_only=True, slots=True)
class IssuingNotice(OfRound):
    """印发通知: sends the approved plan to those who work by it. The plan follows on a new page."""

    addressee: Annotated[str, P("主送单位", "notice addressee")]
    approved: Annotated[str, P("审议通过", "who approved the plan (县人大常委会第12次主任会议); may be empty")]
    plan: ImplementationPlan
    attached_apart: Annotated[bool, P("方案另附", "the plan is a file of its own and is not printed here")] = False


@dataclass(frozen=True, kw_only=True, slots=True)
class MobilisationNotice(OfPlan, ReportingDeputies):
    """动员部署通知: tells the deputies that they report this year and by when."""

    addressee: Annotated[str, P("主送单位", "notice addressee")]
    period: Annotated[str, P("报告期间", "reporting period")]
    items: Annotated[tuple[str, ...], P("述职内容", "what every report must cover")]
    reporting: Annotated[tuple[DeputyRow, ...], P("述职代表", "reporting deputies")]
    report_due: Annotated[date | None, P("交稿日期", "draft deadline; may be empty")]
    report_to: Annotated[str, P("收稿人", "who receives drafts")]
    meeting_when: Annotated[str, P("评议会时间", "planned meeting date, in words; may be empty")]
    collecting: Annotated[str, P("征求意见时间", "when opinions are collected, in words; may be empty")] = ""

    @property
    def each_party(self) -> Annotated[str, P("各责任方", "all who report (各位述职代表 / 各责任单位)")]:
        return laid_down.each_party(self.round)

    @property
    def writing(self) -> Annotated[str, P("撰写要求", "what is asked of a report")]:
        return laid_down.how_to_write(self.round)

    @property
    def opinions(self) -> Annotated[str, P("征求意见安排", "how opinions will be collected")]:
        return laid_down.opinions_ahead(self)

    @property
    def meeting(self) -> Annotated[str, P("会议安排", "when the meeting is planned and who votes")]:
        return laid_down.meeting_ahead(self)

    @property
    def item_count(self) -> Annotated[int, P("内容项数", "number of content items")]:
        return len(self.items)


@dataclass(frozen=True, kw_only=True, slots=True)
class MeetingNotice(OfMeeting, OralAndWritten):
    """会议通知: the invitation to a report and evaluation meeting."""

    addressee: Annotated[str, P("主送单位", "notice addressee")]
    time: Annotated[str, P("会议时间", "time of day (上午9:00)")]
    reporting: Annotated[tuple[DeputyRow, ...], P("述职代表", "who reports at this meeting")]
    agenda: Annotated[tuple[str, ...], P("会议议程", "agenda items")]
    attending: Annotated[str, P("参会人员", "voting attendees, in words")]
    invited: Annotated[str, P("列席人员", "non-voting attendees, in words; may be empty")] = ""
    reply_by: Annotated[date | None, P("报名截止", "deadline to confirm attendance; may be empty")] = None
    written: Written = ()
    has_groups: Annotated[bool, P("设代表小组", "the congress has deputy groups")] = True
    by_phone: Annotated[bool, P("手机投票", "voters are asked to bring their phones")] = False
    paper_too: Annotated[bool, P("另有纸质票", "voters can take a paper ballot instead")] = False
    unrated: int = 0  # how many of those who report are not on the ballot
    has_questions: bool = True  # on the agenda

    @property
    def business(self) -> Annotated[str, P("会议事由", "what the meeting is for, as a clause")]:
        return notices.business(self)

    @property
    def listed(self) -> Annotated[str, P("对象名单", "who or what is on the agenda, in a sentence")]:
        return notices.listed(self)

    @property
    def attendance(self) -> Annotated[str, P("参会要求", "what is asked of those who vote")]:
        return notices.attendance(self)

    @property
    def phones(self) -> Annotated[str, P("手机投票提示", "the note on voting by phone")]:
        return notices.phones(self)

    @property
    def to_speakers(self) -> Annotated[str, P("发言要求", "what is asked of those who speak")]:
        return notices.speaking(self)


@dataclass(frozen=True, kw_only=True, slots=True)
class Deferral(OfDeputy):
    """延期（缓述）审批表: a deputy asks for more time, or not to report this year."""

    postponed: Annotated[bool, P("缓述", "asks to defer to a later year; otherwise to a later date")]
    original: Annotated[str, P("原定时间", "original date, in words")]
    until: Annotated[str, P("申请延至", "new date, in words")]
    reason: Annotated[str, P("申请事由", "reason")]
    asked_on: Annotated[date | None, P("申请日期", "request date; if empty, the deputy dates it by hand")]
    decision: Annotated[str, P("审批意见", "decision; empty on a blank form")] = ""
    decided_by: Annotated[str, P("审批人", "who decided; empty on a blank form")] = ""
    decided_on: Annotated[date | None, P("审批日期", "decision date; empty on a blank form")] = None
