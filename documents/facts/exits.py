"""Facts of the papers about a talk and a resignation: 约谈记录, 劝辞意见书, 辞职书, and the acceptance."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from documents.facts.base import Paper
from documents.placeholder import P
from documents.statements.mandates import Arrival, Departure, by_elected, ended, post_ended, posts_ended, strength
from documents.statements.parts import paragraphs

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
    is_filed_above: Annotated[bool, P("报上级备案", "the deputy's seat is in a higher congress")] = False


@dataclass(frozen=True, kw_only=True, slots=True)
class AcceptanceNotice(OfSeat):
    """The public notice (公告) that the law requires. It names no ground."""

    meeting: Meeting
    accepted_on: Annotated[date, P("接受辞职日期", "day on which the resignation was accepted")]
    post: str = ""

    @property
    def post_ended(self) -> Annotated[str, P("职务终止情况", "the post that ends with the mandate; may be empty")]:
        return post_ended(self.name, self.post)


@dataclass(frozen=True, kw_only=True, slots=True)
class OfMandates(Paper):
    """A paper about mandates that ended or began during a term."""

    mandate: Annotated[str, P("代表职务", "deputy's elected office (临江市第五届人大代表); may be empty")]
    departures: tuple[Departure, ...] = ()
    arrivals: tuple[Arrival, ...] = ()
    remaining: int | None = None
    counted_on: date | None = None  # the day of that count, in a paper whose own day is not known
    chairs: tuple[Departure, ...] = ()  # of a town, whose posts have ended with their mandates

    @property
    def about(self) -> str:
        names = [each.name for each in (*self.departures, *self.chairs)] + [each.name for each in self.arrivals]
        return names[0] + "等" * (len(names) > 1) if names else ""

    @property
    def ended(self) -> Annotated[str, P("资格终止情况", "whose mandates ended, a paragraph for each ground")]:
        return paragraphs(ended(self.departures, self.mandate), posts_ended(self.chairs, self.mandate))

    @property
    def by_elected(self) -> Annotated[str, P("补选情况", "who was by-elected; may be empty")]:
        return by_elected(self.arrivals, self.mandate)

    @property
    def newcomers(self) -> Annotated[str, P("补选代表", "names of those by-elected; may be empty")]:
        return "、".join(each.name for each in self.arrivals)

    @property
    def strength(self) -> Annotated[str, P("实有代表", "how many deputies remain, as a sentence; may be empty")]:
        return strength(self.mandate, self.remaining, self.counted_on)


@dataclass(frozen=True, kw_only=True, slots=True)
class CredentialsReport(OfMandates):
    """代表资格审查委员会's report."""

    addressee: Annotated[str, P("主送单位", "addressee")]


@dataclass(frozen=True, kw_only=True, slots=True)
class TerminationNotice(OfMandates):
    """The public notice (公告) that follows that report."""

    meeting: Annotated[str, P("审议会议", "meeting that heard the report; may be empty")] = ""

    @property
    def follows_report(self) -> Annotated[bool, P("有审查报告", "the credentials committee reported on it")]:
        return bool(self.departures or self.arrivals)
