"""Facts about a step that an office added to its plan."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from documents.facts.base import OfRound
from documents.placeholder import P


@dataclass(frozen=True, kw_only=True, slots=True)
class StepTableRow:
    """One deputy, one group or the office, with what is recorded for them."""

    name: Annotated[str, P("姓名", "name")]
    day: Annotated[date | None, P("办理日期", "the day on which it was done; may be empty")] = None
    outcome: Annotated[str, P("办理结论", "its outcome; may be empty")] = ""
    note: Annotated[str, P("办理说明", "the office's note; may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class StepTable(OfRound):
    """环节办理情况表: what is recorded on one step, to be printed and signed."""

    step: Annotated[str, P("环节名称", "name of the step")]
    heading: Annotated[str, P("对象栏名", "heading for those whom the step concerns")]
    outcomes: Annotated[str, P("可选结论", "the outcomes to choose from; may be empty")] = ""
    is_private: Annotated[bool, P("不得外传", "the rows are about single deputies, and so are private")] = False
    rows: Annotated[tuple[StepTableRow, ...], P("办理记录", "a row for each deputy or group that the step concerns")]

    @property
    def about(self) -> str:
        return self.step

    @property
    def outcome_column(self) -> Annotated[tuple[str, ...], P("结论栏", "the column of outcomes, if the step has any")]:
        return ("结论",) if self.outcomes else ()

    @property
    def has_records(self) -> bool:
        return any(row.day for row in self.rows)
