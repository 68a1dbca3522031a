"""Facts of the letter that hands what voters raised to the unit that must act."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from documents.facts.base import OfRound
from documents.placeholder import P


@dataclass(frozen=True, kw_only=True, slots=True)
class MatterRow:
    """One public matter on the list."""

    topic: Annotated[str, P("事项主题", "topic of the matter; may be empty")]
    wording: Annotated[str, P("事项内容", "the matter as the office words it")]
    villages: Annotated[str, P("涉及村社区", "villages concerned; may be empty")] = ""
    due_on: Annotated[date | None, P("办理期限", "last day for the unit's reply")] = None


@dataclass(frozen=True, kw_only=True, slots=True)
class HandedRow:
    """One public matter in the report upward. It has no village, because deputies read that report."""

    topic: Annotated[str, P("事项主题", "topic of the matter; may be empty")]
    wording: Annotated[str, P("事项内容", "the matter as the office words it")]
    unit: Annotated[str, P("承办单位", "the unit that has the matter")]
    due_on: Annotated[date | None, P("办理期限", "last day for the unit's reply")] = None
    outcome: Annotated[str, P("办理情况", "what became of it; may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class MattersLetter(OfRound):
    """交办函 to one unit, with its list as the annex. It has no voter, no deputy and no result."""

    addressee: Annotated[str, P("主送单位", "letter addressee")]
    rows: Annotated[tuple[MatterRow, ...], P("交办事项", "matters assigned")]

    @property
    def about(self) -> str:
        return self.addressee

    @property
    def count(self) -> Annotated[int, P("事项件数", "number of matters")]:
        return len(self.rows)

    @property
    def raised_by(self) -> Annotated[str, P("反映人", "who raised the matters (选民 / 群众)")]:
        return "选民" if self.round.by_voters else "群众"

    @property
    def competent(self) -> Annotated[str, P("职责主体", "whose duty the matters are (政府 / 你单位)")]:
        return "政府" if self.addressee.endswith("政府") else "你单位"

    @property
    def shared_due_on(self) -> Annotated[date | None, P("统一期限", "last day, if all matters have the same one")]:
        days = {row.due_on for row in self.rows}
        return days.pop() if len(days) == 1 else None
