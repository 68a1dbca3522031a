"""Facts of the paper that goes with a letter through the office: 发文稿纸."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from documents.facts.base import Paper
from documents.placeholder import P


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
