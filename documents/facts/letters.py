"""Facts of the papers that go with a letter."""

from dataclasses import dataclass, replace
from datetime import date
from typing import Annotated

from documents.facts.base import OfDeputy, Paper
from documents.facts.deadlines import Deadlines
from documents.facts.sections import Section
from documents.placeholder import P
from documents.statements import feedback

# -- Facts of the paper that goes with a letter through the office: 发文稿纸.


@dataclass(frozen=True, kw_only=True, slots=True)
class StepRow:
    """One step on the way of a letter."""

    step: Annotated[str, P("环节", "the step (拟稿, 核稿, 会签, 签发)")]
    name: Annotated[str, P("办理人", "who completed the step; if empty, signed by hand")] = ""
    on: Annotated[date | None, P("办理日期", "date completed; if empty, dated by hand")] = None


@dataclass(frozen=True, kw_only=True, slots=True)
class DispatchSheet(Paper):
    """发文稿纸: goes with a letter until it is signed."""

    subject: Annotated[str, P("文件标题", "letter title")]
    addressee: Annotated[str, P("主送单位", "letter addressee")]
    steps: Annotated[tuple[StepRow, ...], P("办理环节", "steps in reverse order")]


# -- Facts of the 交办函 that sends a 评议意见 to whoever must act on it.


@dataclass(frozen=True, kw_only=True, slots=True)
class CoverLetter(OfDeputy, Deadlines):
    """评议意见交办函. It gives no result: that stands in its enclosure."""

    met_on: Annotated[date | None, P("会议日期", "meeting date; may be empty")]
    enclosure: Annotated[str, P("附件名称", "title of the enclosed opinion")]
    plan_due: Annotated[date | None, P("整改方案期限", "when the rectification plan is due; may be empty")] = None
    finish_by: date | None = None  # the end of rectification, once the day for the plan has passed
    measures_due: date | None = None
    stage_ends: date | None = None
    has_opinions: bool = True  # otherwise the enclosure gives only the result

    def as_signed_on(self, day: date) -> CoverLetter:
        return replace(self, **self.deadlines_on(day))

    def sections(self) -> tuple[Section, ...]:
        return (
            Section("adopted", "评议意见经何会议通过", is_line=True),
            Section("demands", "办理要求", feedback.reply_asked(self)),
        )

    @property
    def handed_over(self) -> Annotated[str, P("交办事由", "which meeting, and what is handed over")]:
        return feedback.handed_over(self)

    @property
    def demands(self) -> Annotated[str, P("办理要求", "what the addressee is to do; may be empty")]:
        return self.text_of("demands")
