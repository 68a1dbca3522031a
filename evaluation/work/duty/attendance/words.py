"""What one cell, heading or legend of an attendance list says. A text counts only if all of it is understood. Pure."""

import re
from dataclasses import dataclass

from evaluation.base.table_reader.cells import squeezed
from evaluation.work.duty.attendance.text import ABSENT, PARTLY, PRESENT

LEAVE = "leave"
GUEST = re.compile(r"(?<![不非未])(?<!不是)(?:列席|旁听|工作人员|记者|来宾|嘉宾)")
_COMING = r"(?:签到|到会|到场|出席|出勤|参加|参会|与会|到|来)(?:会议|活动)?"
_CAUSE = r"(?:因[^未不没无请缺]{1,8}?|出差|生病|住院|外出|有事)?"
# the longer phrases first: 未请假 before 请假, 未到会 before 到会
_PHRASES = {
    "unexcused": rf"[未没]有?请假|无故(?:缺[席勤会]|[未不]{_COMING})?|旷[会课工]?",
    ABSENT: rf"{_CAUSE}(?:(?:未能?|不能?|没[有能]?|无法){_COMING}|缺[席勤会]?)|absent|missing",
    LEAVE: rf"{_CAUSE}(?:已经?)?(?:请?[公病事产婚丧]假|[请准告休]?假)|excused|onleave|leave",
    PARTLY: r"迟到或早退|(?:迟到|晚到|早退|中途离[会场])(?:\d+分钟?)?|迟|late|leftearly|partly",
    "silent": r"[未没不无]有?作?(?:发言|迟到|早退)+",
    "spoke": r"(?:作|有|已)?发言|spoke",
    PRESENT: rf"到齐|(?:已经?|按时|准时|全程|正常|实)?{_COMING}|正常|全勤|列席|present|came",
}
_PHRASE = re.compile("|".join(f"(?P<{name}>{pattern})" for name, pattern in _PHRASES.items()), re.IGNORECASE)
_REASON = re.compile(r"(?<=[假席])(?:\((?![^)]*(?:[假午]|半天))[^)]*\)|[:,](?:因.*|出差|生病|住院|外出))")
_ABSENCE = re.compile(r"假|缺[席勤会]|迟到|早退|[未不没]能?(?:到|来|出席|参)")
_SIGN = r"[^\w\s,;:、。()“”\"'=.—\-]|(?<![A-Za-z0-9])[A-Za-z0-9](?![A-Za-z0-9人名])"
_WORD = r"出席|到会|参加|出勤|[请病事公]假|缺席|缺勤|未到|迟到|早退"
_Q = r"[“”\"']?"


@dataclass(frozen=True, slots=True)
class Entry:
    """`presence` is present, partly, leave or absent; empty if the cell does not say."""

    presence: str = ""
    spoke: bool = False
    unexcused: bool = False


def entry_in(text: str) -> Entry | None:
    """未能出席, 因病请假, 迟到并发言; None for 拟参加, 出差 or 下午请假."""
    text = _REASON.sub("", text)
    said = {match.lastgroup for match in _PHRASE.finditer(text)}
    if not said or _PHRASE.sub("", text).strip(",;、。.()并且和/"):
        return None
    if said & {PRESENT, PARTLY} and said & {"unexcused", ABSENT, LEAVE}:
        return None
    presence = (
        ABSENT if "unexcused" in said else next((each for each in (LEAVE, ABSENT, PARTLY, PRESENT) if each in said), "")
    )
    return Entry(presence, "spoke" in said, "unexcused" in said)


def is_cause(text: str) -> bool:
    """因病 and 出差 say why, but not whether leave was given."""
    return bool(text and re.fullmatch(rf"{_CAUSE}|病|事|公", text)) and entry_in(text) is None


def entry_of_heading(heading: str) -> Entry | None:
    """What 二、请假人员（2人） or a sheet called 缺席 says of those below."""
    text = re.sub(
        r"^\(?[一二三四五六七八九十\d]+[、.)]|\(.*\)|[:\s]|(?:的?(?:人员|代表|委员|名单))+", "", squeezed(heading)
    )
    is_title = re.fullmatch(r"[^、和及与]*(?:会议|活动|会)(请假|缺席)(?:情况)?(?:登记|统计)?表?", text)
    entry = entry_in(is_title[1] if is_title else text)
    return entry if entry and entry.presence and text != "签到" else None


def mentions(text: str, *, absence: bool = False) -> bool:
    """Whether a text has any word about attendance, or about absence."""
    return bool(_ABSENCE.search(text) or (not absence and re.search("出席|到会|参加|签到", text)))


def legend_in(text: str) -> dict[str, Entry]:
    """“注：√出席，△请假” or “出席打√，请假打△” → what each sign means."""
    text = re.sub(r"注:|说明:|图例:", " ", "".join(squeezed(sign) or " " for sign in text))
    sign_first = list(re.finditer(rf"(?P<sign>{_SIGN}){_Q}\s*(?:表示|代表|为|是|[=:—\-]+)?\s*(?P<word>{_WORD})", text))
    word_first = list(
        re.finditer(rf"(?P<word>{_WORD})者?(?:的?[打画划记填用标为]|[=:—\-]+)?\s*\(?{_Q}(?P<sign>{_SIGN})", text)
    )
    pairs = max(sign_first, word_first, key=len)
    return {
        pair["sign"]: entry
        for pair in pairs
        if not pair["sign"].isdecimal() or len(pairs) > 1
        if (entry := entry_in(pair["word"]))
    }
