"""Facts of the papers for the hall: 会议议程, 主持词, 签到册, 座签, 民主测评票."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from documents.facts.base import DeputyRow, OfRound, ReportingDeputies
from documents.facts.grid import NO_GRID, Grid
from documents.placeholder import P
from documents.statements import chair
from documents.statements.ballot import NOTE_ON_RUN_OFF_BALLOT, note_on_ballot, who_votes
from documents.statements.count import BoxCount, Count, ballots, validity
from documents.statements.result import blank_results, projects_chosen, results, the_rule, will_be_told
from documents.statements.run_offs import run_off_name
from documents.statements.script import passages
from documents.statements.speeches import last_item, leaders_turn

HIGH_ROWS, ROOMY_ROWS = 14, 8  # that fit on a ballot


@dataclass(frozen=True, kw_only=True, slots=True)
class OfMeeting(OfRound):
    """A paper of one meeting."""

    title: Annotated[str, P("会议名称", "meeting name")]
    on: Annotated[date, P("会议日期", "meeting date")]
    place: Annotated[str, P("会议地点", "place")]
    correction: Annotated[str, P("更正说明", "note on corrections and run-offs; may be empty")] = ""

    @property
    def full_title(self) -> Annotated[str, P("会议全称", "meeting name with the convening body")]:
        return self.round.occasion(self.title)

    @property
    def short_title(self) -> Annotated[str, P("会议简称", "meeting name without the convening body")]:
        return self.title.removeprefix(self.round.organiser)


class OralAndWritten(ReportingDeputies):
    """Placeholders that follow from the fields `reporting` and `written`."""

    __slots__ = ()
    written: tuple[DeputyRow, ...]

    @property
    def speaking(self) -> Annotated[tuple[DeputyRow, ...], P("口头述职代表", "deputies who speak, in order")]:
        return tuple(row for row in self.reporting if row not in self.written)

    @property
    def lone_speaker(self) -> Annotated[bool, P("仅一名口头述职", "only one deputy speaks")]:
        return len(self.speaking) == 1


Written = Annotated[tuple[DeputyRow, ...], P("书面述职代表", "deputies who report in writing")]


@dataclass(frozen=True, kw_only=True, slots=True)
class Agenda(OfMeeting, OralAndWritten):
    """会议议程."""

    time: Annotated[str, P("会议时间", "time of day (上午9:00)")]
    host: Annotated[str, P("主持人", "chair; may be empty")]
    items: Annotated[tuple[str, ...], P("议程", "items in order")]
    reporting: Annotated[tuple[DeputyRow, ...], P("述职代表", "deputies in speaking order")]
    written: Written = ()

    @property
    def voting(self) -> Annotated[str, P("投票办法", "who votes, and what the ballot asks")]:
        return who_votes(self.round)

    @property
    def told(self) -> Annotated[str, P("结果告知", "how the result is made known")]:
        return will_be_told(self.round)


@dataclass(frozen=True, kw_only=True, slots=True)
class OutcomeRow:
    """What is announced about one deputy."""

    name: Annotated[str, P("姓名", "deputy")]
    counts: Annotated[str, P("各等次票数", "grades and votes in words (“满意”28票、“基本满意”3票)")]
    grade: Annotated[str, P("测评结果", "the grade; empty when the plan has no rule")] = ""


@dataclass(frozen=True, slots=True)
class PassageRow:
    """A passage of the chair's script. Each part has as many paragraphs as it needs, or none."""

    heading: Annotated[tuple[str, ...], P("环节标题", "numbered heading, if a part begins here")]
    step: Annotated[tuple[str, ...], P("分步标题", "heading of a step of the vote, if one begins here")]
    direction: Annotated[tuple[str, ...], P("主持提示", "what the chair does or waits for")]
    words: Annotated[tuple[str, ...], P("主持用语", "what the chair says, by paragraph")]


@dataclass(frozen=True, kw_only=True, slots=True)
class HostScript(OfMeeting, OralAndWritten):
    """主持词: every sentence the host says. Before the meeting `present` is 0 and blanks are printed;
    `outcomes` is filled only when certified and announced on the spot.
    """

    host: Annotated[str, P("主持人", "chair; may be empty")]
    due: Annotated[int, P("应到人数", "voting members expected")]
    quorum: Annotated[int, P("法定人数", "minimum attendance; 0 = none")]
    reporting: Annotated[tuple[DeputyRow, ...], P("述职代表", "deputies in speaking order")]
    present: Annotated[int, P("实到人数", "voting members present; 0 = not known yet")] = 0
    guests: Annotated[str, P("列席人员", "non-voting attendees, in words; may be empty")] = ""
    chief: Annotated[str, P("总监票人", "chief scrutineer; may be empty")] = ""
    scrutineers: Annotated[str, P("监票人", "scrutineers, in words; may be empty")] = ""
    tellers: Annotated[str, P("计票人", "tellers, in words; may be empty")] = ""
    by_phone: Annotated[bool, P("手机投票", "slips for phone voting are used as well as paper ballots")] = False
    phone_only: Annotated[bool, P("仅手机投票", "there are no paper ballots and no box in the hall")] = False
    own_line: Annotated[
        str, P("本人一栏", "how reporting deputies who also vote fill in their own row; may be empty")
    ] = ""
    tried: Annotated[bool, P("试投过", "trial ballots were cast and cleared before the vote")] = False
    rule: Annotated[str, P("等次认定", "the grading rule and its base in words; may be empty")] = ""
    leader: Annotated[str, P("点评领导", "who gives closing remarks; may be empty")] = ""
    issued: Annotated[int, P("发出票数", "ballots issued; 0 = not known yet")] = 0
    returned: Annotated[int, P("收回票数", "ballots returned")] = 0
    valid: Annotated[int, P("有效票数", "valid ballots")] = 0
    invalid: Annotated[int, P("无效票数", "invalid ballots")] = 0
    outcomes: Annotated[tuple[OutcomeRow, ...], P("宣布结果", "what is announced about each deputy")] = ()
    written: Written = ()
    written_unrated: Annotated[bool, P("书面述职不测评", "deputies who report in writing are not on the ballot")] = (
        False
    )

    silent: Annotated[tuple[DeputyRow, ...], P("未述职代表", "deputies on the agenda who did not report")] = ()
    joint: Count | None = None  # where several boxes are counted together: all of them, or until then this one
    own_lines: tuple[tuple[str, str], ...] = ()  # the office's, by kind of step
    dropped: tuple[str, ...] = ()  # on the printed ballots, and no longer rated
    cast: int | None = None  # by phone so far
    is_way_open: bool = False  # nobody has said whether the vote is on paper or by phone
    speeches: tuple[str, ...] = ()  # of "investigation" and "pledge", those that the plan foresees
    sequence: tuple[str, ...] = ()  # the plan's order of the parts; empty for the usual one
    waits_for_others: bool = False  # the first of several halls or groups
    head_chairs: bool = False  # the host is the chairman of the committee
    host_comments: bool = False  # the host is also the leader who comments
    is_undecided: bool = False  # the count fell short of a rule, and has no result
    votes_only: bool = False  # a further hall or a run-off, where nobody reports
    run_off_seats: int = 0
    continues: Annotated[bool, P("会中再次投票", "a run-off within a meeting that is under way")] = False
    may_tie: bool = False  # seats or last places are filled
    run_off_number: int = 1  # of this vote among the run-offs of its meeting, if it is one
    next_run_off: int = 1  # the number of the one that a tie calls for
    is_tied: bool = False  # a tie is open after this vote and its `run_offs`
    chosen: tuple[str, ...] = ()  # the projects, if this vote left no tie
    run_offs: tuple[HostScript, ...] = ()  # of a first vote: those that were counted

    @property
    def is_item(self) -> Annotated[bool, P("大会票决", "the vote on projects is one item of a session")]:
        return self.round.at_session and self.round.decides

    @property
    def leaders_turn(self) -> str:
        return leaders_turn(is_comment=not self.round.decides)

    @property
    def voting(self) -> chair.Voting:
        return "undecided" if self.is_way_open else "phone" if self.phone_only else "both" if self.by_phone else "paper"

    def _at(self, step: chair.StepKind, speaker: DeputyRow | None = None) -> str:
        return chair.words_at(step, self, speaker)

    @property
    def speaking(self) -> Annotated[tuple[DeputyRow, ...], P("口头述职代表", "deputies who speak, in order")]:
        return tuple(row for row in self.reporting if row not in (*self.written, *self.silent))

    @property
    def rated(self) -> Annotated[tuple[DeputyRow, ...], P("测评代表", "deputies on the ballot")]:
        return tuple(row for row in self.reporting if not (self.written_unrated and row in self.written))

    @property
    def rated_count(self) -> Annotated[int, P("测评人数", "number of deputies on the ballot")]:
        return len(self.rated)

    @property
    def at_sign_in(self) -> Annotated[str, P("签到主持词", "the chair's words before the meeting")]:
        return self._at("sign_in")

    @property
    def at_quorum(self) -> Annotated[str, P("开会主持词", "the chair's words at the opening")]:
        return self._at("quorum")

    @property
    def at_too_few(self) -> Annotated[str, P("人数不足主持词", "the chair's words if too few have come")]:
        return chair.too_few(self)

    @property
    def run_off_name(self) -> Annotated[str, P("本次投票名称", "what this run-off is called, by its number")]:
        return run_off_name(self.run_off_number)

    @property
    def at_scrutineers(self) -> Annotated[str, P("监票主持词", "the chair's words on the scrutineers")]:
        return self._at("scrutineers")

    @property
    def at_box(self) -> Annotated[str, P("验箱主持词", "the chair's words on the box")]:
        return self._at("box")

    @property
    def at_report(self) -> Annotated[str, P("述职主持词", "the chair's words to each who reports")]:
        return "\n".join(self._at("report", row) for row in self.reporting)

    @property
    def at_questions(self) -> Annotated[str, P("评议主持词", "the chair's words before the questions")]:
        return self._at("questions")

    @property
    def at_slips(self) -> Annotated[str, P("发票主持词", "the chair's words on handing out ballots")]:
        return self._at("slips")

    @property
    def at_open_vote(self) -> Annotated[str, P("投票主持词", "the chair's words as voting begins")]:
        return self._at("open_vote")

    @property
    def at_close_vote(self) -> Annotated[str, P("投票结束主持词", "the chair's words as voting ends")]:
        return self._at("close_vote")

    @property
    def at_count(self) -> Annotated[str, P("计票主持词", "the chair's words before the count")]:
        return self._at("count")

    @property
    def at_certify(self) -> Annotated[str, P("确认主持词", "the chair's words after the count")]:
        return self._at("certify")

    @property
    def at_ballots(self) -> Annotated[str, P("票数主持词", "the chair's words on the ballots returned")]:
        own = BoxCount(self.issued, self.returned, self.valid, self.invalid) if self.issued else None
        said = ballots(self.round.words, self.joint or own)
        joint = self.joint or (BoxCount(0, 0, 0, 0) if self.waits_for_others else None)
        stands = "" if self.is_undecided else validity(self.round, self.due, self.present, joint)
        return ("" if self.joint else "共") + said + stands

    @property
    def at_result(self) -> Annotated[str, P("结果主持词", "the chair's words on the result")]:
        shared, names = self.round, (row.name for row in self.rated)
        if not shared.announced:
            return self._at("private")
        known = results(shared.words, self.outcomes, title=shared.words.title)
        read = known or blank_results(shared, names, graded=bool(self.rule))
        said = (
            self._at("announce"),
            read,
            the_rule(shared, self.rule),
            shared.score_note,
            projects_chosen(self.chosen),
        )
        return "\n".join(filter(None, said))

    @property
    def at_pledge(self) -> str:
        return self._at("pledge")

    @property
    def passages(self) -> Annotated[tuple[PassageRow, ...], P("主持程序", "from the first report to the close")]:
        return tuple(PassageRow(*(tuple(part.splitlines()) for part in passage)) for passage in passages(self))

    @property
    def at_leadership(self) -> Annotated[str, P("讲话主持词", "the chair's words before the leader speaks")]:
        return self._at("leadership")

    @property
    def at_investigation(
        self,
    ) -> Annotated[str, P("调查主持词", "the chair's call for the investigation, if any")]:
        return self._at("investigation") if "investigation" in self.speeches else ""

    @property
    def last_item(self) -> Annotated[str, P("会末议程", "heading of what is said after the vote; may be empty")]:
        return last_item(pledge="pledge" in self.speeches, leadership=self.leaders_turn * self.round.leader_remarks)

    @property
    def at_last_item(self) -> Annotated[str, P("会末主持词", "the chair's calls for responses and a leader's remarks")]:
        calls = (self.at_pledge * ("pledge" in self.speeches), self.at_leadership * self.round.leader_remarks)
        return "\n".join(filter(None, calls))

    @property
    def at_close(self) -> Annotated[str, P("散会主持词", "the chair's words at the close")]:
        return self._at("close")


@dataclass(frozen=True, kw_only=True, slots=True)
class AttendeeRow:
    """One person on the sign-in sheet."""

    name: Annotated[str, P("姓名", "name")]
    post: Annotated[str, P("单位职务", "employer and job title; may be empty")] = ""
    kind: Annotated[str, P("参会身份", "role at the meeting (组成人员, 选民代表, 述职代表, 列席)")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class SignInSheet(OfMeeting):
    """签到册."""

    people: Annotated[tuple[AttendeeRow, ...], P("参会人员", "everyone expected, in order")]
    due: Annotated[int, P("应到人数", "voting members expected")]
    others: Annotated[str, P("其他参会人数", "other attendees, in words (述职代表12人，列席6人); may be empty")] = ""

    @property
    def lists_people(self) -> bool:
        return True


@dataclass(frozen=True, kw_only=True, slots=True)
class NameCards(OfRound):
    """座签: one folded card a page, the name readable from both sides."""

    names: Annotated[tuple[str, ...], P("座签姓名", "names, one card each")]


@dataclass(frozen=True, kw_only=True, slots=True)
class NamePlates(NameCards):
    """The same names for stands of 200 × 100 mm."""


@dataclass(frozen=True, kw_only=True, slots=True)
class Ballot(OfMeeting):
    """民主测评票: the paper ballot. It carries neither name nor number of the voter."""

    reporting: Annotated[tuple[DeputyRow, ...], P("述职代表", "deputies in ballot order")]
    grid: Grid = NO_GRID
    remarks: Annotated[bool, P("意见栏", "the ballot has a comments column")] = True
    own_line: Annotated[
        str, P("本人一栏", "how reporting deputies who also vote fill in their own row; may be empty")
    ] = ""

    @property
    def is_long(self) -> Annotated[bool, P("人数较多", "so many names that only lower rows keep them on one sheet")]:
        return len(self.reporting) > HIGH_ROWS

    @property
    def is_roomy(self) -> Annotated[bool, P("人数较少", "so few names that each row has room for a comment")]:
        return len(self.reporting) <= ROOMY_ROWS and not isinstance(self, HalfBallot)

    @property
    def heading(self) -> Annotated[str, P("票名", "title of the ballot (民主测评票 / 表决票)")]:
        return self.round.words.ballot if self.round.decides else f"{self.round.words.secret_vote}票"

    @property
    def note(self) -> Annotated[str, P("填写说明", "how the ballot is marked, and by whom")]:
        return note_on_ballot(self.round, self.own_line)


@dataclass(frozen=True, kw_only=True, slots=True)
class HalfBallot(Ballot):
    """The same ballot on half a sheet, for few deputies."""


@dataclass(frozen=True, kw_only=True, slots=True)
class RunOffBallot(Ballot):
    """再次投票表决票: staff fill in the tied projects, and how many of them are chosen, before they hand it out."""

    @property
    def note(self) -> Annotated[str, P("填写说明", "how the ballot is marked, and by whom")]:
        return NOTE_ON_RUN_OFF_BALLOT
