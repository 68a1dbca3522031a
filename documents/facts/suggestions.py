"""Facts of the papers about deputies' suggestions: 代表建议表, 交办清单, 建议答复, 反馈表, 办理情况报告."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from documents.facts.base import Paper
from documents.placeholder import P


@dataclass(frozen=True, kw_only=True, slots=True)
class SignerRow:
    """One deputy who signed."""

    name: Annotated[str, P("姓名", "name")]
    group: Annotated[str, P("代表小组", "group or constituency; may be empty")] = ""
    phone: Annotated[str, P("代表电话", "deputy's phone number; may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class AboutSuggestion(Paper):
    """What all papers about one suggestion name."""

    title: Annotated[str, P("建议标题", "suggestion title")]
    series: Annotated[str, P("会次", "session it was submitted at; empty until numbered")] = ""
    suggestion_number: Annotated[str, P("建议编号", "its number in the session; empty until numbered")] = ""
    signers: Annotated[tuple[SignerRow, ...], P("提出代表", "deputies who signed, lead deputy first")]

    @property
    def names(self) -> Annotated[str, P("代表姓名", "their names on one line")]:
        return "、".join(one.name for one in self.signers)

    @property
    def about(self) -> str:
        return self.suggestion_number and f"第{self.suggestion_number}号"


@dataclass(frozen=True, kw_only=True, slots=True)
class SuggestionSheet(AboutSuggestion):
    """代表建议表: what was suggested, as it is handed over; a motion (代表议案) has the same sheet."""

    is_motion: Annotated[bool, P("代表议案", "a motion rather than a suggestion")] = False

    situation: Annotated[tuple[str, ...], P("情况和问题", "the situation, in paragraphs")]
    proposal: Annotated[tuple[str, ...], P("具体建议", "the suggestion, in paragraphs")]
    wished: Annotated[str, P("建议承办单位", "deputy's preferred handling unit; may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class SuggestionReply(AboutSuggestion):
    """建议答复: what the department answers; it signs the paper."""

    department: Annotated[str, P("答复单位", "lead unit, which replies")]
    answer: Annotated[tuple[str, ...], P("答复正文", "the reply, in paragraphs")]
    class_letter: Annotated[str, P("答复类别", "reply category letter; may be empty")] = ""
    promise: Annotated[str, P("承诺事项", "promises made; may be empty")] = ""
    promised_on: Annotated[date | None, P("承诺期限", "completion deadline; may be empty")] = None
    asked: Annotated[str, P("答复联系人", "contact name and phone number")]


@dataclass(frozen=True, kw_only=True, slots=True)
class SuggestionFeedback(AboutSuggestion):
    """办理情况反馈表: goes with the answer; each deputy says what they think of it."""

    department: Annotated[str, P("答复单位", "lead unit, which replies")]


@dataclass(frozen=True, kw_only=True, slots=True)
class SuggestionReminder(AboutSuggestion):
    """催办函: the office reminds a department of an answer, or of what it promised."""

    department: Annotated[str, P("答复单位", "lead unit, which replies")]
    due_on: Annotated[date, P("催办期限", "deadline for the reply or promise")]
    is_late: Annotated[bool, P("已逾期", "the deadline has passed")]
    promise: Annotated[str, P("承诺事项", "promises made; may be empty")] = ""
    supervisor: Annotated[str, P("督办人", "who supervises a key suggestion; may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class FigureRow:
    """One figure of the yearly report."""

    group: Annotated[str, P("统计类别", "category of the figure; shown only in the first row of each category")]
    words: Annotated[str, P("统计项目", "item counted")]
    count: Annotated[int, P("数量", "the figure itself")]
    share: Annotated[str, P("占比", "percentage; may be empty")] = ""

    @property
    def bar(
        self,
    ) -> Annotated[str, P("占比图", "the share as spaces, one for every three per cent; shade them to make a bar")]:
        return "\N{NO-BREAK SPACE}" * round(float(self.share.rstrip("%—") or 0) / 3)


@dataclass(frozen=True, kw_only=True, slots=True)
class LatePromiseRow:
    """A promise whose day has passed."""

    title: Annotated[str, P("建议标题", "suggestion title")]
    lead: Annotated[str, P("主办单位", "lead unit, which replies")]
    promise: Annotated[str, P("承诺事项", "promises made; may be empty")]
    promised_on: Annotated[date | None, P("承诺期限", "completion deadline; may be empty")]
    progress: Annotated[str, P("落实情况", "what has become of the promise")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class UnitRow:
    """The year of one handling unit."""

    name: Annotated[str, P("承办单位名称", "handling unit")]
    leading: Annotated[int, P("主办件数", "suggestions as lead unit")]
    supporting: Annotated[int, P("会办件数", "suggestions as supporting unit")]
    replied: Annotated[int, P("答复件数", "suggestions replied to")]
    in_time: Annotated[int, P("按期答复件数", "of these, on time")]
    solved: int
    rated: Annotated[int, P("评价件数", "suggestions rated")]
    content: Annotated[int, P("满意件数", "of these, satisfied or basically satisfied")]
    promised: Annotated[int, P("承诺项数", "number of promises")]
    kept: Annotated[int, P("按期落实项数", "promises kept on time")]
    missed: Annotated[int, P("未按期项数", "promises not kept on time")]
    lacks_outcomes: bool = False

    @property
    def solved_on_record(self) -> Annotated[int | None, P("解决件数", "suggestions resolved")]:
        return None if self.lacks_outcomes else self.solved


@dataclass(frozen=True, kw_only=True, slots=True)
class HandlingReport(Paper):
    """办理情况报告: how the suggestions of a year were handled, with the figures (代表法 art. 51)."""

    total: Annotated[int, P("受理件数", "suggestions accepted in the year")]
    between: Annotated[int, P("闭会期间件数", "of these, between sessions")]
    figures: Annotated[tuple[FigureRow, ...], P("办理统计", "figures in procedural order")]
    late: Annotated[tuple[LatePromiseRow, ...], P("逾期承诺", "promises not kept on time, one by one")] = ()
    received: Annotated[tuple[str, ...], P("提出和交办情况", "what was raised and assigned, in paragraphs")] = ()
    handled: Annotated[tuple[str, ...], P("答复和评价情况", "replies and ratings, in paragraphs")] = ()
    promised: Annotated[tuple[str, ...], P("承诺落实情况", "promises and their keeping, in paragraphs")] = ()
    units: Annotated[tuple[UnitRow, ...], P("单位统计", "figures for each handling unit, and their sum")] = ()

    @property
    def in_session(self) -> Annotated[int, P("大会期间件数", "of these, during the session")]:
        return self.total - self.between


@dataclass(frozen=True, kw_only=True, slots=True)
class AnnualFigures(Paper):
    """年度代表工作统计表: composition, participation, suggestions and stations, an annex of the yearly report."""

    figures: Annotated[tuple[FigureRow, ...], P("年度统计", "figures by category")]


@dataclass(frozen=True, kw_only=True, slots=True)
class HandOverRow:
    """One suggestion on the list."""

    suggestion_number: Annotated[str, P("建议编号", "its number in the session; empty until numbered")]
    title: Annotated[str, P("建议标题", "suggestion title")]
    names: Annotated[str, P("代表姓名", "their names on one line")]
    lead: Annotated[str, P("主办单位", "lead unit, which replies")]
    others: Annotated[str, P("会办单位", "supporting units; may be empty")] = ""
    due_on: Annotated[date | None, P("答复期限", "reply deadline; may be empty")] = None


@dataclass(frozen=True, kw_only=True, slots=True)
class HandOverList(Paper):
    """交办清单: what departments take over, with a place to sign for it."""

    rows: Annotated[tuple[HandOverRow, ...], P("交办建议", "suggestions assigned")]

    @property
    def count(self) -> Annotated[int, P("建议件数", "number of suggestions")]:
        return len(self.rows)


@dataclass(frozen=True, kw_only=True, slots=True)
class HandOverNotice(HandOverList):
    """交办通知: the letter with which suggestions go to the departments; the list follows as its annex."""

    addressee: Annotated[str, P("主送单位", "notice addressee")] = "各承办单位"
