"""A chair who has a second part at the meeting: is rated, or gives the leadership's comments."""

import re

from documents.names import unmarked
from documents.spelling import comparable
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import agenda_of
from evaluation.cycle.meeting.states import BEFORE

_POST = "主席|主任|书记|组长|镇长|乡长|代表|同志"


def rated_chair(meeting: Meeting) -> str:
    """The name on the agenda that the chair bears, also beside a post; empty once the meeting has begun."""
    chair = comparable(meeting.host_name)
    if not chair or meeting.state not in BEFORE:
        return ""
    names = (unmarked(item.subject.plain_name) for item in agenda_of(meeting))
    words = [comparable(word) for word in meeting.host_name.split()]
    return next((name for name in names if _is_named(comparable(name), chair) or comparable(name) in words), "")


def chair_comments(meeting: Meeting) -> bool:
    """Whether the leader who comments is the chair; either may be written with a post."""
    typed = (comparable(name).removesuffix("同志") for name in (meeting.host_name, meeting.commenting_leader))
    short, long = sorted(typed, key=len)
    return bool(short) and (_is_named(short, long) or (long.endswith(short) and bool(re.search(_POST, short))))


def _is_named(name: str, chair: str) -> bool:
    """王宁 is not 王宁远."""
    return bool(re.search(rf"(?:^|\W|{_POST}){re.escape(name)}(?:$|\W|副|人大|[镇乡县区市]人大|{_POST})", chair))
