"""Facts of the papers about a talk and a resignation: 约谈记录, 劝辞意见书, 辞职书, and the acceptance."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from documents.facts.base import P, Paper

Reasons = Annotated[tuple[str, ...], P("事由", "grounds for the talk or advice")]
Body = Annotated[str, P("受理机关", "body that accepts a resignation; may be empty")]
Meeting = Annotated[str, P("接受辞职的会议", "meeting that accepted the resignation; empty in a draft")]


@dataclass(frozen=True, kw_only=True, slots=True)
class OfSeat(Paper):
    name: Annotated[str, P("姓名", "deputy's name")]
    mandate: Annotated[str, P("代表职务", "deputy's elected office (临江市第五届人大代表); may be empty")] = ""
    constituency: Annotated[str, P("选区", "constituency; may be empty")] = ""

    @property
    def about(self) -> str:
        return self.name


@dataclass(frozen=True, kw_only=True, slots=True)
class TalkMinutes(OfSeat):
    """约谈记录. Without minutes it is the form to take into the room."""

    reasons: Reasons
    people: Annotated[str, P("约谈人", "who held the talk; may be empty")] = ""
    place: Annotated[str, P("约谈地点", "where the talk was held; may be empty")] = ""
    minutes: Annotated[str, P("约谈内容", "minutes of the talk; may be empty")] = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class ResignationAdvice(OfSeat):
    """劝辞意见书."""

    reasons: Reasons
    talked_on: Annotated[date | None, P("约谈日期", "day of the last talk")] = None
    body: Body = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class ResignationLetter(OfSeat):
    """辞职书, for the deputy to complete and sign."""

    body: Body = ""

    @property
    def under_seal(self) -> bool:
        return False


@dataclass(frozen=True, kw_only=True, slots=True)
class AcceptanceDecision(OfSeat):
    """接受辞职的决定: a draft until the meeting has voted."""

    meeting: Meeting = ""


@dataclass(frozen=True, kw_only=True, slots=True)
class AcceptanceNotice(OfSeat):
    """The public notice (公告) that the law requires. It names no ground."""

    meeting: Meeting
    accepted_on: Annotated[date, P("接受辞职日期", "day on which the resignation was accepted")]


@dataclass(frozen=True, kw_only=True, slots=True)
class CredentialsReport(OfSeat):
    """代表资格审查委员会's report on the end of a mandate."""

    addressee: Annotated[str, P("主送单位", "addressee")]
    grounds: Annotated[str, P("终止情形", "why the mandate ends")]
    has_died: Annotated[bool, P("自然终止", "the deputy has died")] = False


@dataclass(frozen=True, kw_only=True, slots=True)
class TerminationNotice(OfSeat):
    """The public notice (公告) of a mandate that the law has ended."""

    grounds: Annotated[str, P("终止情形", "why the mandate ended; empty unless by a move or death")] = ""
