"""The report in which a county, or a city, sums up the year of its lower offices."""

from dataclasses import dataclass
from typing import Annotated

from documents.facts.base import Paper
from documents.placeholder import P
from documents.statements import county
from documents.statements.parts import PartRow


@dataclass(frozen=True, kw_only=True, slots=True)
class OfficeFiguresRow:
    """One office in the annex. A figure that it did not state is a dash."""

    office: Annotated[str, P("单位名称", "the town, street or county")]
    meetings: Annotated[str, P("会议场次", "meetings held")] = "—"
    deputies: Annotated[str, P("代表总数", "deputies who hold a seat")] = "—"
    reported: Annotated[str, P("本年述职人数", "deputies who reported this year")] = "—"
    in_term: Annotated[str, P("本届述职人数", "deputies who have reported in this term")] = "—"
    coverage: Annotated[str, P("届内覆盖率", "their share of all deputies")] = "—"
    raised: Annotated[str, P("问题数", "problems raised")] = "—"
    solved: Annotated[str, P("已解决数", "problems resolved")] = "—"


@dataclass(frozen=True, kw_only=True, slots=True)
class CountyReport(Paper):
    """述职评议汇总报告. It names offices, never a deputy."""

    area: Annotated[str, P("汇总范围", "the area that is summed up (全县)")]
    units: Annotated[str, P("下级称谓", "what the lower offices are called (乡镇、街道)")]
    figures: county.YearSum
    offices: Annotated[tuple[OfficeFiguresRow, ...], P("各单位情况", "a row for each office, and their sum")]
    in_title: Annotated[str, P("标题单位", "who reports, where the title names it; may be empty")] = ""

    @property
    def about(self) -> str:
        """Tells the report for the congress above from that for the committee."""
        return f"{self.round.year}年上报件" if self.in_title else ""

    @property
    def opening(self) -> Annotated[str, P("报告缘由", "who held which meetings, and what for")]:
        return county.opening(self)

    @property
    def body(self) -> Annotated[tuple[PartRow, ...], P("报告正文", "the numbered parts, with voters and ballots")]:
        return county.parts(self)

    @property
    def table_note(self) -> Annotated[str, P("汇总表说明", "what a dash in the table means; may be empty")]:
        return county.table_note(self)
