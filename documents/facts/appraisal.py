"""Facts of the papers of a year's appraisal: 考核结果表, 考核结果通报, 通报表扬."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from documents.facts.base import Paper
from documents.placeholder import P
from documents.statements.appraisal import commended_for, how_scored, overview
from documents.statements.commendation import commends, correction_words


@dataclass(frozen=True, kw_only=True, slots=True)
class OfAppraisal(Paper):
    term: Annotated[str, P("届次", "the term (第五届), in a year that had two; otherwise empty")] = ""
    deputies: Annotated[str, P("考核对象", "代表, or 市人大代表 for deputies of one other congress")] = "代表"
    sources: tuple[tuple[str, str], ...]  # title and share
    bands: tuple[tuple[str, int], ...]  # title and number of deputies
    left_out: int = 0
    exceptions: str = ""  # how those without a score of one source were appraised
    correction: Annotated[str, P("更正说明", "note on corrections and run-offs; may be empty")] = ""

    @property
    def scoring(self) -> Annotated[str, P("计分办法", "how the total is made, as a sentence")]:
        return how_scored(self.sources) + self.exceptions

    @property
    def outcome(self) -> Annotated[str, P("考核概况", "how many deputies reached each band, as a sentence")]:
        return overview(self.bands, self.left_out)


@dataclass(frozen=True, kw_only=True, slots=True)
class AppraisedRow:
    """One deputy in the table of an appraisal."""

    name: Annotated[str, P("姓名", "name")]
    cells: Annotated[tuple[str, ...], P("各格", "this row's other cells")]
    band: Annotated[str, P("考核等次", "annual appraisal band; may be empty")]
    remark: Annotated[str, P("考核备注", "why a talk is due, or a score is missing; may be empty")] = ""
    group: Annotated[str, P("代表小组", "group or constituency; may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class AppraisalSheet(OfAppraisal):
    """履职考核结果表: everybody's scores, for those who decide. A draft until the appraisal is final."""

    headings: Annotated[tuple[str, ...], P("得分栏", "a heading for each score, the total and the rank")]
    rows: Annotated[tuple[AppraisedRow, ...], P("考核代表", "the deputies in that order")]
    note: Annotated[str, P("考核说明", "when a talk is due, and the office's own note")] = ""

    @property
    def band_column(self) -> Annotated[tuple[str, ...], P("考核栏", "its heading, unless it is empty")]:
        return ("等次",) * any(row.band for row in self.rows)

    @property
    def is_draft(self) -> Annotated[bool, P("尚未确定", "the appraisal is not final yet")]:
        return self.made_on is None


@dataclass(frozen=True, kw_only=True, slots=True)
class AppraisalBulletin(OfAppraisal):
    """履职考核结果通报. It names the year's outstanding deputies, and gives nobody's score."""

    commended: tuple[str, ...]
    some_left: Annotated[bool, P("有人离任", "some of the highest band have left, and are not named")] = False
    ranked_by: str = ""  # under a quota: “total” or “points”
    decision: str = ""  # 经…主任会议研究; empty where the band or quota alone made the list

    @property
    def ground(self) -> Annotated[str, P("表扬范围", "what the commended have in common (考核得分居前)")]:
        return f"{self.decision}确定" if self.decision else commended_for(self.best_band, self.ranked_by)

    @property
    def best_band(self) -> Annotated[str, P("最高等次", "the highest band")]:
        return self.bands[0][0]

    @property
    def commended_names(self) -> Annotated[str, P("表扬名单", "the deputies who are commended; may be empty")]:
        return "、".join(self.commended)

    @property
    def commended_count(self) -> Annotated[int, P("表扬人数", "number of deputies who are commended")]:
        return len(self.commended)


@dataclass(frozen=True, kw_only=True, slots=True)
class Choice:
    """Whom a meeting chose as outstanding. `deputies`: 市人大代表."""

    names: tuple[str, ...]
    deputies: str
    year: int
    decided_by: str
    decided_on: date

    @property
    def honour(self) -> str:
        return f"{self.year}年度优秀{self.deputies}"

    @property
    def title(self) -> str:
        return f"关于表扬{self.honour}的通报"


@dataclass(frozen=True, kw_only=True, slots=True)
class CommendationNotice(Paper):
    """通报表扬. It gives no score, and names nobody who did badly."""

    choice: Choice
    by_results: bool = True  # some of the chosen were evaluated
    by_records: bool = False  # the office keeps records of their duty
    corrects: date | None = None

    @property
    def heading(self) -> Annotated[str, P("通报标题", "the title of the commendation")]:
        return self.choice.title

    @property
    def deputies(self) -> Annotated[str, P("表扬对象", "which deputies are meant (市人大代表)")]:
        return self.choice.deputies

    @property
    def decision(self) -> Annotated[str, P("表扬决定", "who decided to commend whom, as a sentence")]:
        return commends(self)

    @property
    def commended_names(self) -> Annotated[str, P("表扬名单", "the deputies who are commended; may be empty")]:
        return "、".join(self.choice.names)

    @property
    def correction(self) -> Annotated[str, P("更正说明", "note on corrections and run-offs; may be empty")]:
        return correction_words(self.corrects)
