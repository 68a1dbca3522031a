"""Facts of the papers that only a review has: 调查报告, 历次测评结果对照表."""

from dataclasses import dataclass
from typing import Annotated

from documents.facts.base import ByDeputy, OfRound
from documents.placeholder import P


@dataclass(frozen=True, kw_only=True, slots=True)
class InvestigationReport(ByDeputy):
    """调查报告: what was found about one subject. Those who investigated sign it, without a seal."""

    team: Annotated[str, P("调查人员", "who investigated; may be empty")] = ""
    text: Annotated[str, P("调查情况", "text of the investigation report")]


@dataclass(frozen=True, kw_only=True, slots=True)
class RoundsRow:
    """One subject with all its ratings."""

    name: Annotated[str, P("姓名", "name")]
    cells: Annotated[tuple[str, ...], P("各次结果", "result, votes and date of each rating")]
    standing: Annotated[str, P("结论", "whether the last rating was passed")]


@dataclass(frozen=True, kw_only=True, slots=True)
class RatingRounds(OfRound):
    """历次测评结果对照表: the ratings of a review side by side."""

    headings: Annotated[tuple[str, ...], P("各次测评", "a heading for each rating")]
    rows: Annotated[tuple[RoundsRow, ...], P("评议对象", "a row for each subject")]
    correction: Annotated[str, P("更正说明", "note on corrections and run-offs; may be empty")] = ""
