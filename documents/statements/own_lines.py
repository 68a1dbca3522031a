"""The lines that an office words itself for its chair, and the places in them."""

import re
from collections.abc import Mapping

# in the program, and in double braces as the office writes them
PLACEHOLDERS = {
    "title": "会议名称",
    "due": "应到",
    "present": "实到",
    "names": "人员",
    "name": "姓名",
    "minutes": "时限",
    "cast": "已投",
    "count": "代表数",
}
PLACES_AT = {
    "sign_in": ("title",),
    "quorum": ("due", "present", "title"),
    "scrutineers": ("names",),
    "report": ("name", "minutes"),
    "questions": ("name",),
    "close_vote": ("cast",),
    "close": ("count",),
}
_PLACEHOLDER = re.compile(r"[{｛]{2}\s*([^{}｛｝]*?)\s*[}｝]{2}")


def unknown_placeholders(kind: str, text: str) -> list[str]:
    """What stands in braces and is not known at this step."""
    known = {PLACEHOLDERS[name] for name in PLACES_AT.get(kind, ())}
    return [place for place in _PLACEHOLDER.findall(text) if place not in known]


def fill(text: str, facts: Mapping[str, object]) -> str:
    """The text with its places filled; "" when it names something that is not known yet."""
    known = {place: facts[name] for name, place in PLACEHOLDERS.items() if name in facts}
    if any(known.get(place) in {None, ""} for place in _PLACEHOLDER.findall(text)):
        return ""
    return _PLACEHOLDER.sub(lambda match: str(known[match[1]]), text)
