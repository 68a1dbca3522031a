"""Facts of what is sent to people before a meeting and comes back: 邀请函, 参会回执, 请假条."""

from dataclasses import dataclass
from typing import Annotated

from documents.facts.base import P
from documents.facts.meeting import OfMeeting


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


@dataclass(frozen=True, kw_only=True, slots=True)
class ReplySlip(OfInvitation):
    """参会回执: a blank form."""


@dataclass(frozen=True, kw_only=True, slots=True)
class LeaveRequest(OfInvitation):
    """请假条: a blank form."""
