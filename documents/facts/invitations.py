"""Facts of what is sent to people before a meeting and comes back: 邀请函, 参会回执, 请假条."""

from dataclasses import dataclass
from typing import Annotated

from documents.facts.meeting import OfMeeting
from documents.placeholder import P
from documents.statements.notices import invited_to


@dataclass(frozen=True, kw_only=True, slots=True)
class OfInvitation(OfMeeting):
    """A paper for one person who is expected."""

    time: Annotated[str, P("会议时间", "time of day (上午9:00)")]


@dataclass(frozen=True, kw_only=True, slots=True)
class Invitation(OfInvitation):
    """邀请函: one letter a person, with the notice on personal data (个人信息保护法第三十五条)."""

    invited: Annotated[tuple[str, ...], P("受邀人员", "names, one letter each")]
    deputy_count: Annotated[int, P("代表人数", "number of reporting deputies")]
    retention_years: Annotated[int, P("保存年限", "years the list of people is kept; 0 = permanently")]
    unrated: int = 0  # how many of those who report are not on the ballot

    @property
    def reason(self) -> Annotated[str, P("邀请事由", "what the meeting is for and what the guest does there")]:
        return invited_to(self)

    @property
    def to_voters(self) -> Annotated[bool, P("受邀人投票", "those who are invited vote")]:
        return not self.round.voters.hold_office

    @property
    def details_used(self) -> Annotated[str, P("所用信息", "which personal details are used")]:
        return "姓名、身份、所在村（社区）" if self.round.by_voters else "姓名、单位职务"


@dataclass(frozen=True, kw_only=True, slots=True)
class ReplySlip(OfInvitation):
    """参会回执: a blank form."""


@dataclass(frozen=True, kw_only=True, slots=True)
class LeaveRequest(OfInvitation):
    """请假条: a blank form."""
