"""Facts of the papers after the vote: 反馈意见书, 异议答复书, 整改通知, 整改方案, 整改情况报告, 整改台账."""

from dataclasses import dataclass, replace
from datetime import date
from typing import Annotated, Any, Literal

from documents.facts.base import ByDeputy, OfDeputy, OfRound
from documents.facts.deadlines import Deadlines
from documents.facts.recorded import Announcement, Recorded, Way
from documents.facts.sections import Section
from documents.placeholder import P
from documents.statements import feedback
from documents.statements.count import day_words
from documents.statements.parts import PartRow, under_a_heading
from documents.statements.problems import deadline_in_brackets, evidence_given, origin_of_items, what_follows
from documents.statements.result import was_told_to_you


@dataclass(frozen=True, kw_only=True, slots=True)
class FeedbackLetter(OfDeputy, Deadlines):
    """反馈意见书: the result and the opinions, for one deputy."""

    met_on: Annotated[date | None, P("会议日期", "meeting date; may be empty")]
    counts: Annotated[str, P("各等次票数", "grades and votes in words")]
    grade: Annotated[str, P("测评结果", "the grade; empty when the plan has no rule")]
    warning: Annotated[str, P("提示事项", "the plan's additional rule for such votes; may be empty")] = ""
    comments: Annotated[str, P("评议意见", "the evaluation in words; may be several paragraphs or empty")]
    problems: Annotated[tuple[str, ...], P("存在问题", "problems raised, one entry each")] = ()
    remarks: Annotated[tuple[str, ...], P("票面意见", "what voters wrote on the ballot, one entry each")] = ()
    withheld: Annotated[int, P("未转告条数", "comments withheld because they concern other people")] = 0
    unread: Annotated[int, P("待审阅条数", "ballot comments that nobody has read yet")] = 0
    plan_due: Annotated[date | None, P("整改方案期限", "when the rectification plan is due; may be empty")] = None
    objection_due: Annotated[date | str | None, P("异议期限", "objection deadline; may be empty")] = None
    objection_days: Annotated[int, P("异议天数", "days allowed to object to a result; 0 = no deadline")] = 0
    objection_from: date | None = None  # the day from which `objection_due` is counted
    objection_until: date | None = None  # `objection_due`, also where the letter's day is too early to name it
    objection_later: Literal["", "entered", "corrected", "letter"] = ""  # why that is not the day of the telling
    finish_by: date | None = None  # the end of rectification, once the day for the plan has passed
    measures_due: date | None = None
    stage_ends: date | None = None
    written: Annotated[bool, P("书面述职", "the deputy reported in writing")] = False
    silent: Annotated[bool, P("未述职", "the deputy was rated without having reported")] = False
    is_poor: bool = False
    way: Way = ""
    recorded: Recorded = ""
    announcement: Announcement = ""
    correction: Annotated[str, P("更正说明", "note on corrections and run-offs; may be empty")] = ""
    as_raised: tuple[tuple[str, ...], tuple[str, ...]] | None = None  # `problems` and `remarks` in the voters' words
    votes: tuple[tuple[str, int], ...] = ()  # by grade, then 弃权 and 无效; empty for any other ballot
    praise: tuple[str, ...] = ()
    general: tuple[str, ...] = ()  # released opinions that are neither praise nor among `problems`
    public: tuple[str, ...] = ()  # the public matters that were raised with the subject, as they were passed on
    handed_to: tuple[str, ...] = ()  # for each of `public`, the unit that has it; "" until it is handed over
    corrections: str = ""  # the part of `recorded` that is about them
    is_due_by_its_day: bool = False  # dating it moves `measures_due`, which outdates no undated print
    plan_days: int = 0  # stated in place of `plan_due` while the day from which they run is unknown
    number: int = 1  # a further letter gives only what was passed on after the earlier ones
    as_handed_over: tuple[tuple[str, tuple[str, ...]], ...] = ()  # the fields for what was said, as on its day
    by_office: bool = False  # no leader of a group tells the result, so no group signs
    unrated: bool = False  # the deputy reported in writing, and the plan has no vote on that
    finish_within: str = ""  # stated in place of `finish_by`, as `plan_days` is
    has_own_end: bool = False

    def without_progress(self) -> FeedbackLetter:
        """The office may read, word or withdraw an opinion, or hand a matter over, after the letter went out."""
        problems, remarks = self.as_raised or (self.problems, self.remarks)
        said: dict[str, Any] = {"problems": problems, "remarks": remarks, **dict(self.as_handed_over), "handed_to": ()}
        days: dict[str, Any] = {"plan_due": None, "finish_by": None} if self.is_due_by_its_day else {}
        return replace(self, withheld=0, unread=0, **said, **days)

    def without_result(self) -> FeedbackLetter:
        """Return it as a further letter, which repeats neither the evaluation nor the right to object."""
        bare = replace(self, comments="", warning="", correction="", corrections="", is_poor=False)
        return replace(bare, objection_due=None, objection_until=None, objection_days=0)

    @property
    def heard(self) -> Annotated[bool, P("有意见", "there are comments to pass on to the deputy")]:
        return bool(
            self.comments or self.problems or self.public or self.general or set(self.remarks) - set(self.praise)
        )

    @property
    def public_matters(self) -> Annotated[tuple[str, ...], P("公共事项", "public matters raised, one entry each")]:
        return feedback.public_matters(self)

    @property
    def comment_parts(self) -> Annotated[tuple[PartRow, ...], P("评议意见各段", "the evaluation, with its headings")]:
        return under_a_heading(self.comments)

    @property
    def title(self) -> Annotated[str, P("信函标题", "title of the letter")]:
        return feedback.title(self)

    @property
    def occasion(self) -> Annotated[str, P("反馈缘由", "which meeting, and who voted on what")]:
        return feedback.without_a_vote(self.round) if self.unrated else feedback.occasion(self)

    @property
    def result(self) -> Annotated[str, P("结果表述", "the votes and the grade, as a sentence")]:
        return "" if self.unrated else feedback.your_result(self.round, self.counts, self.grade)

    @property
    def your_votes(self) -> Annotated[str, P("得票情况", "the ballots, the votes that were given, and the grade")]:
        return "" if self.number > 1 else feedback.your_votes(self)

    @property
    def corrected(self) -> Annotated[str, P("计票更正", "corrections of these figures; may be empty")]:
        if self.number > 1 or self.unrated:
            return ""
        return self.corrections + self.told * (self.round.is_corrected and bool(self.recorded or self.round.announced))

    @property
    def opinions(self) -> Annotated[tuple[PartRow, ...], P("意见各部分", "praise, problems and other opinions")]:
        return feedback.opinions(self)

    @property
    def has_parts(self) -> Annotated[bool, P("分节", "the letter gives more than the result")]:
        return self.number == 1 and not self.unrated and bool(self.comments or self.opinions)

    @property
    def sender(
        self,
    ) -> Annotated[str, P("反馈单位", "the group if its leader tells; otherwise the organiser")]:
        """Under a letterhead it is the body whose letterhead that is."""
        return (not (self.letter.masthead or self.by_office) and self.round.holding_group) or self.round.issuer

    @property
    def told(self) -> Annotated[str, P("结果告知", "how the result is made known")]:
        return self.announcement if self.recorded or self.unrated else was_told_to_you(self.round)

    @property
    def other_comments(
        self,
    ) -> Annotated[str, P("其他意见情况", "comments withheld or unread, or that there are none")]:
        return feedback.other_comments(self)

    @property
    def request(self) -> Annotated[str, P("办理要求", "what the addressee is to do; may be empty")]:
        return feedback.request(self)

    @property
    def right_to_object(self) -> Annotated[str, P("异议告知", "until when an objection may be made; may be empty")]:
        return feedback.right_to_object(self)

    @property
    def closing(self) -> Annotated[str, P("结束语", "last sentence of the letter")]:
        return feedback.closing(self.round, is_poor=self.is_poor)

    def as_signed_on(self, day: date) -> FeedbackLetter:
        """With the deadlines of that day. A last day to object that was set later gives way to its rule."""
        is_early = self.objection_from is not None and day < self.objection_from
        last_day = None if is_early else self.objection_until or self.objection_due
        return replace(self, objection_due=last_day, **self.deadlines_on(day))

    def with_rule_as_last_day(self) -> FeedbackLetter:
        """For a template that knows only “于{{异议期限}}前”: without a last day it would omit the right to object."""
        if self.objection_due or not self.objection_days:
            return self
        return replace(self, objection_due=f"{feedback.objection_period(self)}期满")


@dataclass(frozen=True, kw_only=True, slots=True)
class ObjectionAnswer(OfDeputy):
    """异议核查答复书: the answer to a deputy who objected to the result."""

    raised_on: Annotated[date | None, P("提出日期", "objection date")]
    objection: Annotated[str, P("异议内容", "deputy's objection")]
    answer: Annotated[str, P("答复内容", "reply text")]
    counts: Annotated[str, P("各等次票数", "grades and votes in words")]
    grade: Annotated[str, P("测评结果", "the grade; empty when the plan has no rule")] = ""
    recorded: Recorded = ""

    @property
    def result(self) -> Annotated[str, P("结果表述", "the votes and the grade, as a sentence")]:
        return feedback.your_result(self.round, self.counts, self.grade)

    @property
    def told(self) -> Annotated[str, P("结果告知", "how the result is made known")]:
        return was_told_to_you(self.round) if self.round.announced and not self.recorded else ""


@dataclass(frozen=True, kw_only=True, slots=True)
class ItemRow:
    """One problem that is followed until it is closed."""

    problem: Annotated[str, P("问题", "the problem")]
    source: Annotated[str, P("问题来源", "source of the problem (评议意见, 征求意见, 自查)")] = ""
    measure: Annotated[str, P("整改措施", "the measure; may be empty")] = ""
    responsible: Annotated[str, P("责任人", "who is responsible; may be empty")] = ""
    due_on: Annotated[date | str | None, P("完成时限", "completion deadline; may be empty")] = None
    progress: Annotated[str, P("整改情况", "action taken; may be empty")] = ""
    state: Annotated[str, P("办理结果", "status (已办结, 整改中); may be empty")] = ""
    carried: Annotated[bool, P("上年遗留", "carried over from an earlier year")] = False

    @property
    def outcome(self) -> Annotated[str, P("办理结论", "status as a report words it (已办结, 正在整改); may be empty")]:
        if self.state == "整改中":
            return "正在整改" + deadline_in_brackets(self.due_on)
        return self.state.replace(DISPUTED, "办结后群众有异议").replace("申请销号", "已报请核实")


@dataclass(frozen=True, kw_only=True, slots=True)
class OfItems(OfDeputy):
    """A paper that lists a deputy's problems."""

    items: Annotated[tuple[ItemRow, ...], P("整改事项", "problems in order")]

    @property
    def item_count(self) -> Annotated[int, P("事项数", "number of problems")]:
        return len(self.items)

    @property
    def origin(self) -> Annotated[str, P("事项由来", "where the problems come from: this year, earlier ones or both")]:
        return origin_of_items(self.round, [item.carried for item in self.items])


@dataclass(frozen=True, kw_only=True, slots=True)
class RectifyNotice(OfItems, Deadlines):
    """整改通知: the problems that the deputy must solve, with deadlines."""

    plan_due: Annotated[date | None, P("整改方案期限", "when the plan is due; may be empty")]
    report_due: Annotated[
        date | None,
        P("整改报告期限", "report deadline; empty if no measure ends after the plan is due"),
    ] = None
    finish_by: Annotated[date | None, P("整改完成期限", "when rectification ends; may be empty")] = None
    measures_due: date | None = None
    stage_ends: date | None = None
    is_further: Annotated[bool, P("补充文书", "it adds to an earlier paper of its kind")] = False
    has_own_end: bool = False

    def work_due(self) -> tuple[date | None, ...]:
        """Without sign-off the notice asks for the plan alone."""
        return tuple(item.due_on for item in self.items if self.round.signs_off and not isinstance(item.due_on, str))

    def as_signed_on(self, day: date) -> RectifyNotice:
        return replace(self, **self.deadlines_on(day))


@dataclass(frozen=True, kw_only=True, slots=True)
class RectifyPlan(OfItems, ByDeputy):
    """整改方案: the deputy's measures."""

    is_further: Annotated[bool, P("补充文书", "it adds to an earlier paper of its kind")] = False


@dataclass(frozen=True, kw_only=True, slots=True)
class RectifyReport(OfItems, ByDeputy):
    """整改情况报告: what the deputy did about each problem."""

    summary: str = ""  # the draft of the overview
    photos: int = 0  # handed in as evidence
    other_files: int = 0

    def sections(self) -> tuple[Section, ...]:
        return Section("overview", "总体情况", self.summary), Section("next_steps", "下一步打算", what_follows(self))

    @property
    def overview(self) -> Annotated[str, P("总体情况", "overview, a paragraph or more; may be empty")]:
        return self.text_of("overview")

    @property
    def next_steps(self) -> Annotated[str, P("今后打算", "what is to follow; may be empty")]:
        return self.text_of("next_steps")

    @property
    def evidence(self) -> Annotated[str, P("佐证材料", "photos and files that were handed in; may be empty")]:
        return evidence_given(self.photos, self.other_files)

    @property
    def closed_count(self) -> Annotated[int, P("已办结数", "problems signed off")]:
        return sum(1 for item in self.items if item.state == CLOSED)

    @property
    def open_count(self) -> Annotated[int, P("未办结数", "problems still open")]:
        return len(self.items) - self.closed_count - self.discontinued_count - self.disputed_count

    @property
    def disputed_count(self) -> Annotated[int, P("异议数", "problems signed off that a voter says are not solved")]:
        return sum(1 for item in self.items if item.state.startswith(DISPUTED))

    @property
    def discontinued_count(self) -> Annotated[int, P("终止数", "problems discontinued because the mandate ended")]:
        return sum(1 for item in self.items if item.state == DISCONTINUED)


@dataclass(frozen=True, kw_only=True, slots=True)
class LedgerRow(ItemRow):
    """A problem in the table of all deputies."""

    name: Annotated[str, P("姓名", "deputy")]
    signer: Annotated[str, P("核实人", "who signed the item off; may be empty")] = ""
    is_late: bool = False
    done_late_on: date | None = None
    missed_on: date | None = None

    @property
    def outcome(self) -> Annotated[str, P("办理情况", "action taken, then the status")]:
        state = self.state + "，已逾期" * self.is_late
        state += f"；原定{day_words(self.missed_on)}完成，到期后延期" if self.missed_on else ""
        state += f"；{day_words(self.done_late_on)}报告完成，晚于时限" if self.done_late_on else ""
        return f"{self.progress}（{state}）" if self.progress and state else self.progress or state


@dataclass(frozen=True, kw_only=True, slots=True)
class RectifyLedger(OfRound):
    """整改台账: the problems of all deputies in one table."""

    items: Annotated[tuple[LedgerRow, ...], P("整改事项", "problems, ordered by deputy")]
    account: Annotated[str, P("问题办理情况", "what became of all problems raised; empty if the table says it")] = ""

    def without_progress(self) -> RectifyLedger:
        """A deadline that passes outdates no print."""
        return replace(self, items=tuple(replace(item, is_late=False) for item in self.items))

    @property
    def item_count(self) -> Annotated[int, P("事项数", "number of problems")]:
        return len(self.items)

    @property
    def closed_count(self) -> Annotated[int, P("已办结数", "problems signed off")]:
        return sum(1 for item in self.items if item.state == CLOSED)

    @property
    def discontinued_count(self) -> Annotated[int, P("终止数", "problems discontinued because the mandate ended")]:
        return sum(1 for item in self.items if item.state == DISCONTINUED)


CLOSED = "已办结"  # the state that counts as closed
DISPUTED = "已办结，群众有异议"  # neither solved nor open
DISCONTINUED = "终止整改"  # dropped, or the mandate ended: neither closed nor open
