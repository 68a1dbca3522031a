"""The facts of the papers that end a year: the bulletin, the report upward and the archive's index."""

from dataclasses import dataclass, replace
from datetime import date
from typing import Annotated

from documents.facts.appraisal import Choice
from documents.facts.base import OfRound
from documents.facts.count import GradeCell, grade_column
from documents.facts.grid import NO_GRID, Grid
from documents.facts.matters import HandedRow
from documents.facts.recorded import Way
from documents.facts.sections import Section
from documents.placeholder import P
from documents.statements import annexes, upward
from documents.statements.count import WholeCount, days_words
from documents.statements.own_steps import StepAccount
from documents.statements.parts import PartRow
from documents.statements.poor_results import NO_POOR_RESULTS, PoorResults, poor_results
from documents.statements.problems import ProblemCounts, problems_accounted
from documents.statements.proceedings import meetings_held
from documents.statements.raised import (
    NO_MATTERS,
    NOTHING_RAISED,
    ByKind,
    MattersHandled,
    named_topics,
    public_opinions,
)
from documents.statements.result import the_rule
from documents.statements.speeches import SpeechRow
from documents.statements.substance import NO_DUTY, DutyTotals


@dataclass(frozen=True, kw_only=True, slots=True)
class ReportedRow:
    """One deputy's row in the table of a year's results."""

    name: Annotated[str, P("姓名", "deputy")]
    post: Annotated[str, P("单位职务", "employer and job title; may be empty")]
    cells: Annotated[tuple[GradeCell, ...], P("各等次", "votes by grade, in the order of the round's grades")]
    abstained: Annotated[int, P("弃权", "abstentions")] = 0
    invalid_rows: Annotated[int, P("无效", "invalid votes in this row")] = 0
    grade: Annotated[str, P("测评结果", "the grade; may be empty")] = ""
    problems: Annotated[int, P("问题数", "problems raised")] = 0
    closed: Annotated[int, P("已整改数", "problems signed off")] = 0
    group: Annotated[str, P("代表小组", "the deputy's group; may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class MeasureRow:
    """A problem on a rectification list."""

    name: Annotated[str, P("姓名", "deputy")]
    problem: Annotated[str, P("问题", "the problem")]
    measure: Annotated[str, P("整改措施", "the measure; may be empty")] = ""
    due_on: Annotated[date | str | None, P("完成时限", "completion deadline; may be empty")] = None
    outcome: Annotated[str, P("办理情况", "what became of it; may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class Coverage:
    """How many deputies have reported in the term.

    `seated` counts all who are due to report in the term, and `heard` those who have, including this year.
    `knows_the_term` is true if the term's earlier years are on record, so that the rest are known not to have reported.
    """

    deputies: str
    seated: int
    heard: int
    knows_the_term: bool = True
    has_years_left: bool = True  # the term has years left in which the rest can report
    since: int = 0  # the first year on record
    made_up: int = 0  # how many of this year's deputies had been deferred last year
    is_term_over: bool = False
    has_changed: bool = False  # the number of deputies in office differs on the report's day
    is_asked: bool = True  # the plan requires every deputy to report
    heard_and_left: int = 0  # deputies who reported in the term, but are no longer among `seated`


@dataclass(frozen=True, kw_only=True, slots=True)
class EarlierMeasures:
    """What became of last year's rectification items. `has_older` is true if some are from even earlier years."""

    counts: ProblemCounts
    has_older: bool = False
    reopened: int = 0
    overdue: int = 0
    still_open: tuple[OpenRow, ...] = ()
    measures: tuple[MeasureRow, ...] = ()  # the open ones, if they are few; empty for an outside body


@dataclass(frozen=True, kw_only=True, slots=True)
class DeferredRow:
    """A deputy who did not report, and why."""

    name: Annotated[str, P("姓名", "deputy")]
    reason: Annotated[str, P("原因", "reason")]
    with_term: bool = False  # the term ended before the deputy's turn; they may have been re-elected


@dataclass(frozen=True, kw_only=True, slots=True)
class ReplacedRow(DeferredRow):
    """A deputy in whose place another one reported."""

    successor: Annotated[str, P("替换人", "who took the place; may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class ObjectionRow:
    """An objection to a result, and its answer."""

    name: Annotated[str, P("姓名", "deputy")]
    raised_on: Annotated[date, P("异议日期", "day of the objection")]
    text: Annotated[str, P("异议内容", "always empty: a report quotes no objection")] = ""
    answered_on: Annotated[date | None, P("答复日期", "day of the answer; empty until it is given")] = None
    answer: Annotated[str, P("答复内容", "the answer; empty if it is long")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class OpenRow:
    """A deputy with open rectification items."""

    name: Annotated[str, P("姓名", "deputy")]
    items: Annotated[int, P("项数", "number of open items")]
    due_on: Annotated[date | None, P("完成时限", "last deadline; empty if an item has none")] = None
    has_earlier: bool = False  # some items are due before that day


@dataclass(frozen=True, kw_only=True, slots=True)
class OfYear(OfRound):
    """The base for papers that give the results of a whole plan."""

    meetings: Annotated[int, P("会议场数", "meetings held")]
    first_on: Annotated[date | None, P("首场日期", "date of the first meeting; empty until it is held")]
    last_on: Annotated[date | None, P("末场日期", "date of the last meeting; empty until it is held")]
    present: Annotated[int, P("到会人次", "voters present across all meetings")]
    issued: Annotated[int, P("发出票数", "ballots issued across all meetings")]
    returned: Annotated[int, P("收回票数", "ballots returned across all meetings")]
    valid: Annotated[int, P("有效票数", "valid ballots across all meetings")]
    results: Annotated[tuple[ReportedRow, ...], P("测评情况", "deputies in order")]
    grid: Grid = NO_GRID
    grade_summary: Annotated[str, P("等次汇总", "how many in each grade, in words; may be empty")] = ""
    by_groups: Annotated[bool, P("分组召开", "the deputy groups held the meetings")] = False
    oral: Annotated[int, P("口头述职人数", "deputies known to have spoken at a meeting")] = 0
    oral_names: Annotated[str, P("口头述职名单", "their names; empty if everybody spoke, or very many did")] = ""
    written: Annotated[tuple[DeferredRow, ...], P("书面述职代表", "who reported in writing and why")] = ()
    unrated: Annotated[int, P("未参加测评人数", "deputies who reported in writing and were not on the ballot")] = 0
    silent: Annotated[tuple[DeferredRow, ...], P("未述职代表", "who was rated without having spoken, and why")] = ()
    counted_by_hand: Annotated[int, P("人工计票场数", "meetings whose count was entered from a signed tally sheet")] = 0
    way: Way = ""
    title: Annotated[str, P("会议名称", "name of a single meeting; empty for a year's plan")] = ""
    correction: Annotated[str, P("更正说明", "note on corrections and run-offs; may be empty")] = ""
    unnamed: int = 0  # results that are counted, but are private and so not among `results`
    # the denominator for shares of the votes, and its name; 0 means the valid votes
    rate_base: tuple[int, str] = (0, "")
    poor: PoorResults = NO_POOR_RESULTS

    @property
    def poor_results(self) -> Annotated[str, P("较差结果情况", "how many had a poor result, in words; may be empty")]:
        return poor_results(self)

    @property
    def deputy_count(self) -> Annotated[int, P("代表人数", "number of deputies who reported")]:
        return self.rated_count + self.unrated - len(self.silent)

    @property
    def rated_count(self) -> Annotated[int, P("测评人数", "number of deputies with a result")]:
        return len(self.results) + self.unnamed

    @property
    def all_spoke(self) -> Annotated[bool, P("均口头述职", "everybody who reported spoke at a meeting")]:
        return self.oral == self.deputy_count > 0 and not self.silent

    @property
    def all_by_hand(self) -> Annotated[bool, P("均人工计票", "every count was entered from a signed tally sheet")]:
        return self.counted_by_hand >= max(self.meetings, 1)

    @property
    def grade_heading(self) -> Annotated[tuple[str, ...], P("等次栏", "grade column heading, if any")]:
        return grade_column(self.results)

    @property
    def held(self) -> Annotated[str, P("召开时间", "meeting date, or dates of the first and last meetings")]:
        return days_words(self.first_on, self.last_on) if self.first_on and self.last_on else ""

    @property
    def single(self) -> Annotated[bool, P("一场会议", "only one meeting was held")]:
        return self.meetings == 1


@dataclass(frozen=True, kw_only=True, slots=True)
class JoinedRow:
    name: str
    votes: str
    grade: str = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class JoinedMeeting:
    """A single meeting that counts in the year."""

    title: str
    held_on: date | None
    rows: tuple[JoinedRow, ...]


@dataclass(frozen=True, kw_only=True, slots=True)
class StatedYear:
    """The figures that the office typed for its return, which the report uses instead of the recorded ones."""

    meetings: int | None = None
    voters: int | None = None
    # for each congress: its name, and the deputies seated, reported this year and reported in the term
    levels: tuple[tuple[str, int | None, int | None, int | None], ...] = ()
    problems: tuple[int | None, int | None] | None = None  # raised and solved

    @property
    def reported(self) -> int:
        return sum(reported or 0 for _congress, _seated, reported, _in_term in self.levels)


@dataclass(frozen=True, kw_only=True, slots=True)
class PresidiumReport(OfYear):
    """The report upward (报主席团（常委会）报告) on a whole plan."""

    addressee: Annotated[str, P("主送单位", "addressee")]
    reporter: Annotated[str, P("报告单位", "body that reports and signs")]
    opinions: Annotated[int, P("征求意见件数", "opinions collected")] = 0
    problems: Annotated[int, P("问题总数", "problems raised")] = 0
    closed: Annotated[int, P("整改总数", "problems signed off")] = 0
    deferred: Annotated[tuple[DeferredRow, ...], P("缓述代表", "who was deferred and why")] = ()
    next_steps: Annotated[tuple[str, ...], P("下步打算", "next steps, one sentence each")] = ()
    withdrawn: Annotated[tuple[DeferredRow, ...], P("资格终止代表", "whose mandate ended and why")] = ()
    replaced: Annotated[tuple[ReplacedRow, ...], P("调整代表", "who was replaced and why")] = ()
    waiting: Annotated[int, P("待评议人数", "deputies whose evaluation is still to come")] = 0
    channels_used: Annotated[str, P("实际征求方式", "the ways in which opinions came in")] = ""
    reviewed: Annotated[int, P("审核报告数", "duty reports accepted")] = 0
    answered: Annotated[bool, P("回答提问", "questions were answered at a meeting")] = False
    told: Annotated[int, P("已告知人数", "deputies who were told their result")] = 0
    objections: Annotated[tuple[ObjectionRow, ...], P("异议", "objections and their answers")] = ()
    talks: Annotated[int, P("谈话人数", "deputies with whom a talk was held")] = 0
    rated_again: Annotated[str, P("再次测评情况", "results of further ratings, in words; may be empty")] = ""
    on_paper: Annotated[str, P("纸质办理环节", "stages done on paper; may be empty")] = ""
    none_raised: Annotated[bool, P("未提出问题", "the record shows that no problem was raised")] = False
    carried: Annotated[int, P("转入下年数", "problems carried over to a later year")] = 0
    ended: Annotated[int, P("终止整改数", "problems that were discontinued")] = 0
    still_open: Annotated[tuple[OpenRow, ...], P("在办代表", "deputies with open items")] = ()
    disputed: Annotated[int, P("异议问题数", "problems signed off that a voter says are not solved")] = 0
    measured: Annotated[int, P("已制定措施数", "problems with a measure, in a plan without sign-off")] = 0
    merged: Annotated[int, P("并入其他事项数", "problems that are part of another item")] = 0
    not_taken_up: Annotated[int, P("未列入整改数", "problems not taken up")] = 0
    undecided: Annotated[int, P("未记录处理意见数", "problems for which no decision is on record")] = 0
    referred_problems: Annotated[int, P("转交问题数", "problems referred to another body")] = 0
    reasons: Annotated[str, P("未列入整改", "the problems not taken up, and why; may be empty")] = ""
    table_note: Annotated[str, P("附表说明", "which problems in the table need no sign-off; may be empty")] = ""
    joined: tuple[JoinedMeeting, ...] = ()
    letters: int = 0  # how many subjects are recorded as having received a letter
    upheld: int = 0  # how many of the disputed sign-offs were upheld
    has_list: bool = True  # the plan has a rectification stage
    archived: Annotated[bool, P("已归档", "the year's archive is sealed")] = False
    has_letterhead: bool = True  # the reporting body has a letterhead
    constituencies: tuple[str, ...] = ()  # set if each constituency held its own meeting
    has_private_names: bool = False  # the office chose to name the addressee's own deputies
    due: int = 0  # voters expected across all meetings; 0: not known
    all_told_in_hall: bool = False  # every recorded tally says that its results were announced at the meeting
    rule: str = ""  # how projects were chosen, in words
    investigated: int = 0  # subjects of a review that have an investigation report
    coverage: Coverage | None = None
    levels: tuple[tuple[str, int], ...] = ()  # how many reported at each level, if the levels differ
    handed_in: int = 0  # the number of written reports submitted
    on_time: bool = False  # all written reports met the plan's deadline
    scheme: str = ""  # the plan's title, in title marks (《》)
    planned_on: date | None = None  # if all measures were drawn up on one day
    praise: int = 0  # how many of the opinions are praise
    complaints: int = 0
    carried_opinions: int = 0  # how many of the opinions were collected in an earlier year
    about_absent: int = 0  # how many of the opinions are about subjects who left the list
    about_nobody: int = 0
    voiced: int = 0  # the number of remarks at meetings and comments on ballots
    on_ballots: int = 0  # how many of `voiced` were on ballots
    referred: int = 0  # how many of the opinions were referred to another body
    voiced_referred: int = 0
    has_late_opinion: bool = False  # not all opinions were heard before the day of their subject's meeting
    problems_raised: int = 0  # the number of problems among the opinions, remarks and comments
    problems_referred: int = 0
    problems_set_aside: int = 0  # problems that were set aside after a letter had passed them on
    kinds_raised: ByKind = NOTHING_RAISED
    matters: MattersHandled = NO_MATTERS
    matter_rows: Annotated[tuple[HandedRow, ...], P("交办清单", "the public matters that were handed over")] = ()
    told_on: date | None = None  # if everybody was told on one day
    chosen: tuple[str, ...] = ()  # the chosen projects, once the choice is public
    planned: int = 0  # subjects who drew up measures in this year
    unplanned: int = 0  # problems that await their measure
    self_found: int = 0
    brought: int = 0  # problems that were carried over into this year
    reopened: int = 0  # problems on which work was resumed, as a voter said that they were not solved
    earlier: EarlierMeasures | None = None
    overdue: int = 0  # open problems whose deadline lies before the report's day
    measures_due: date | None = None  # the last deadline of the open problems that are not overdue, if each has one
    measures: Annotated[tuple[MeasureRow, ...], P("整改清单", "problems and measures; empty for an outside body")] = ()
    stated: StatedYear = StatedYear()
    publications: tuple[upward.Published, ...] = ()  # those made up to the report's day
    categories: tuple[tuple[str, int], ...] = ()  # how many reported in each category, if everybody has one
    guests: tuple[str, ...] = ()  # the invited guests who came
    items: tuple[str, ...] = ()  # what the plan asks every report to cover
    duty: DutyTotals = NO_DUTY
    comments: tuple[SpeechRow, ...] = ()  # the leaders' comments, with their text
    use_of_result: str = ""  # as the plan states it
    outstanding: Choice | None = None
    own_steps: tuple[StepAccount, ...] = ()  # those on which something is recorded
    tells_substance = True

    @property
    def is_of_a_hearing(self) -> bool:
        """Return whether a committee only heard and rated deputies, without opinions or rectification.

        Such a report describes the deputies' work, and has no section on methods (主要做法).
        """
        shared = self.round
        has_more_steps = shared.collects or shared.rectifies
        return shared.by_committee and shared.about_deputies and shared.has_plan and not has_more_steps

    @property
    def counts_private_results(self) -> bool:
        """Return whether a figure in it counts results that it does not name."""
        return bool(self.unnamed and self.grade_summary) or self.poor.judged > len(self.results)

    @property
    def kinds(self) -> Annotated[int, P("问题类数", "number of problem categories; 0 = not categorised")]:
        return len(self.kinds_raised.conduct.topics)

    @property
    def main_problems(self) -> Annotated[tuple[str, ...], P("主要问题", "the main problems, one sentence each")]:
        """Return the opinions that the office ticked, or else the commonest topics with their counts."""
        return self.substance.opinions or named_topics(self.kinds_raised.conduct)

    def sections(self) -> tuple[Section, ...]:
        return (
            Section("methods", "主要做法", upward.methods(self)),
            Section("effects", "取得的成效", upward.effects(self)),
            Section("problems", "存在问题", upward.main_problems(self), repeats="opinions" * self.is_of_a_hearing),
            Section("next_steps", "下一步打算", upward.next_steps(self)),
        )

    @property
    def parts(self) -> Annotated[tuple[PartRow, ...], P("各部分", "the numbered parts, with what the office typed")]:
        """Return the numbered parts for a template whose opening has the head counts, and which has one annex."""
        return upward.parts(replace(self, measures=(), matter_rows=()))

    @property
    def occasion(self) -> Annotated[str, P("报告缘由", "who held which meetings, and what for")]:
        return upward.occasion(self)

    @property
    def body(self) -> Annotated[tuple[PartRow, ...], P("报告正文", "the numbered parts, with voters and ballots")]:
        return upward.parts(self, with_head_counts=True)

    @property
    def group_column(self) -> Annotated[tuple[str, ...], P("小组栏", "group column heading, if any")]:
        return ("代表小组",) * (self.round.by_voters and len({row.group for row in self.results}) > 1)

    @property
    def closed_column(self) -> Annotated[tuple[str, ...], P("办结栏", "heading for problems signed off, if any")]:
        return ("办结数",) * bool(self.closed or (self.table_note and self.has_list))

    @property
    def lists_problem_counts(
        self,
    ) -> Annotated[bool, P("列问题数", "the table gives the number of each one's problems")]:
        return self.problems > self.referred_problems and (self.has_list or not self.is_of_a_hearing)

    @property
    def has_outcomes(self) -> Annotated[bool, P("有办理情况", "the list of problems says what became of them")]:
        return any(row.outcome for row in self.measures)

    @property
    def in_title(self) -> Annotated[str, P("标题单位", "who reports, where the title names it; may be empty")]:
        """Return the name of a town's presidium for the title, which would otherwise be the same in every town."""
        return self.reporter if self.reporter.endswith("主席团") and not self.title else ""

    @property
    def joined_note(self) -> Annotated[str, P("并入会议情况", "single meetings that count in the year; may be empty")]:
        others = self.stated.reported - sum(len(meeting.rows) for meeting in self.joined)
        return upward.joined_said(self.joined, max(self.deputy_count, others))

    def without_progress(self) -> PresidiumReport:
        """Return the facts without what changes after sending: progress on problems, talks, roster and archive."""
        return replace(
            self,
            problems=0,
            closed=0,
            carried=0,
            ended=0,
            disputed=0,
            upheld=0,
            merged=0,
            not_taken_up=0,
            undecided=0,
            referred_problems=0,
            matters=NO_MATTERS,
            matter_rows=(),
            kinds_raised=self.kinds_raised.without_progress(),
            still_open=(),
            reasons="",
            none_raised=False,
            talks=0,
            letters=0,
            archived=False,
            table_note="",
            measured=0,
            planned=0,
            self_found=0,
            measures_due=None,
            measures=(),
            coverage=None,
            categories=(),
            duty=NO_DUTY,
            planned_on=None,
            brought=0,
            earlier=None,
            reopened=0,
            overdue=0,
            unplanned=0,
            problems_raised=0,
            problems_referred=0,
            problems_set_aside=0,
            stated=replace(self.stated, levels=(), problems=None),
        )

    @property
    def opening(self) -> Annotated[str, P("会议概况", "meetings, voters and ballots, in words")]:
        return upward.meetings_held(self)

    @property
    def course(self) -> Annotated[str, P("评议经过", "from the opinions to the results, in words")]:
        return upward.course(self)

    @property
    def exceptions(
        self,
    ) -> Annotated[str, P("其他情况", "further ratings, changes to the list and objections; may be empty")]:
        return upward.exceptions(self)

    @property
    def table_title(self) -> Annotated[str, P("附表名称", "title of the attached table")]:
        return upward.table_title(self)

    @property
    def annex_lines(self) -> Annotated[tuple[str, ...], P("附件说明", "the lines that list the annexes")]:
        return annexes.lines(self)

    @property
    def results_annex(self) -> Annotated[str, P("测评附件号", "label of the annex with the results (附件1)")]:
        return annexes.label(self, "results")

    @property
    def measures_annex(self) -> Annotated[str, P("整改附件号", "label of the annex with the measures (附件2)")]:
        return annexes.label(self, "measures")

    @property
    def matters_annex(self) -> Annotated[str, P("交办附件号", "label of the annex with the public matters (附件3)")]:
        return annexes.label(self, "matters")

    @property
    def letterhead(self) -> str:
        return f"{self.reporter}文件" if self.has_letterhead else ""

    @property
    def to_convener(self) -> Annotated[bool, P("报本级", "the report goes to the committee that held the meeting")]:
        return self.round.by_committee and self.addressee == self.round.organiser

    @property
    def open_count(self) -> Annotated[int, P("未办结数", "problems still open")]:
        return self.problems - self.closed - self.ended - self.disputed - self.not_taken_up - self.referred_problems

    @property
    def in_hand(self) -> Annotated[int, P("在办数", "open problems that were not carried over")]:
        return self.open_count - self.carried - self.undecided

    @property
    def account(self) -> Annotated[str, P("问题办理情况", "what became of all problems raised, in a sentence")]:
        if self.stated.problems:
            return upward.problems_stated(*self.stated.problems)
        names = ("disputed", "upheld", "merged", "not_taken_up", "undecided", "carried", "ended")
        counts = ProblemCounts(
            solved=self.closed, still_open=self.in_hand, **{name: getattr(self, name) for name in names}
        )
        if self.measured == self.problems - self.referred_problems:  # all have a measure, which takes one sentence
            counts = ProblemCounts(measured=self.measured)
        return problems_accounted(
            replace(counts, referred=self.referred_problems),
            still_open=self.still_open,
            has_list=self.has_list,
            self_found=self.self_found,
            measures_due=self.measures_due,
            brought=self.brought,
            reopened=self.reopened,
            overdue=self.overdue,
        )

    @property
    def public_account(self) -> Annotated[str, P("公共事项情况", "public matters and their handling; may be empty")]:
        return public_opinions(self)

    @property
    def all_reviewed(self) -> Annotated[bool, P("全部审核", "every duty report was accepted")]:
        return self.reviewed >= max(self.rated_count + self.unrated + self.waiting, 1)

    @property
    def all_told(self) -> Annotated[bool, P("全部告知", "every deputy was told the result")]:
        return self.told == self.rated_count > 0

    @property
    def has_parts(self) -> Annotated[bool, P("分节", "the report has more than one section")]:
        return self.has_problems_part or bool(self.next_steps)

    @property
    def has_problems_part(self) -> Annotated[bool, P("写明问题", "there is something to say about problems")]:
        return bool(self.main_problems or self.none_raised or self.account)


@dataclass(frozen=True, kw_only=True, slots=True)
class ResultBulletin(OfYear):
    """The public bulletin of results (测评结果通报), which also serves for a notice board or the press."""

    rule: Annotated[str, P("等次认定", "the grading rule and its base in words; may be empty")] = ""
    use_of_result: Annotated[str, P("结果运用", "what the result is used for; may be empty")] = ""
    unpublished: Annotated[int, P("未公布人数", "deputies whose results are not public yet")] = 0
    joined: tuple[JoinedMeeting, ...] = ()
    rated_again: Annotated[str, P("再次测评情况", "results of further ratings, in words; may be empty")] = ""

    @property
    def joined_note(self) -> Annotated[str, P("并入会议情况", "single meetings that count in the year; may be empty")]:
        return upward.joined_said(self.joined, self.deputy_count + self.unpublished - self.unnamed)

    def without_progress(self) -> ResultBulletin:
        """Return the facts without the number of unpublished results, which later meetings change."""
        return replace(self, unpublished=0)

    def sections(self) -> tuple[Section, ...]:
        return (Section("demands", "有关要求"),)

    @property
    def demands(self) -> Annotated[str, P("有关要求", "what the office typed as its demands; may be empty")]:
        return self.text_of("demands")

    @property
    def heading(self) -> Annotated[str, P("通报标题", "title of the bulletin")]:
        """Return the title. At a session it omits the meeting's name, which the presidium's name already contains."""
        shared = self.round
        body = shared.issuer if shared.at_session else shared.organiser
        is_named = self.title and not shared.at_session
        return f"{body}关于{self.title + shared.words.vote if is_named else f'{shared.year}年{shared.scope}'}结果的通报"

    @property
    def count(self) -> WholeCount:
        return WholeCount(self.issued, self.returned, self.valid, self.returned - self.valid)

    @property
    def business(self) -> Annotated[str, P("会议概况", "who met, what for, and who came")]:
        return meetings_held(self)

    @property
    def named_rule(self) -> Annotated[str, P("认定办法", "the rule with its heading; may be empty")]:
        return the_rule(self.round, self.rule) + self.grid.vetoes


@dataclass(frozen=True, kw_only=True, slots=True)
class ArchiveRow:
    """One item (件) of the archive index, in the columns of DA/T 22-2015."""

    reference: Annotated[str, P("档号", "archival code: 全宗号-门类·年度-期限-机构(问题)代码-件号")]
    responsible: Annotated[str, P("责任者", "who is responsible for the document")]
    title: Annotated[str, P("题名", "title")]
    on: Annotated[str, P("日期", "eight digits (20261128)")]
    pages: Annotated[int, P("页数", "pages; 0 = not counted")]
    number: Annotated[str, P("文号", "document number; may be empty")] = ""
    secrecy: Annotated[str, P("密级", "security classification; may be empty")] = ""
    note: Annotated[str, P("备注", "note; may be empty")] = ""
    file_name: Annotated[str, P("文件名", "name of its file in the bundle; may be empty")] = ""
    version: Annotated[str, P("版本", "version (第2版, 定稿第1版); may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class ArchiveIndex(OfRound):
    """The index of an archive bundle (归档文件目录)."""

    retention: Annotated[str, P("保管期限", "retention class, or 全部 for a mixed index")]
    rows: Annotated[tuple[ArchiveRow, ...], P("归档文件", "items in order")]

    @property
    def item_count(self) -> Annotated[int, P("件数", "number of items")]:
        return len(self.rows)
