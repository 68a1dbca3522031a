"""Placeholders of the first release that papers no longer offer. An office's own template may still hold them."""

from collections.abc import Callable
from typing import Any

from documents.facts import GradeCell, MeetingNotice, PresidiumReport, SignInSheet, TallySheet

HALF_DAY = 240  # minutes
PARTS_OF_ZHENG = ("", "一", "丅", "下", "止")


def _length(notice: MeetingNotice) -> str:
    """Return the meeting's length as the first release estimated it: speeches, questions, and an hour for the vote."""
    minutes = len(notice.reporting) * ((notice.round.minutes or 10) + 5) + 60
    return "半天" if minutes <= HALF_DAY else "一天" if minutes <= 2 * HALF_DAY else "两天"


# Each placeholder's name maps to the class of facts that had it, and a function that returns its value.
FORMER: dict[str, tuple[type, Callable[[Any], object]]] = {
    "会期": (MeetingNotice, _length),
    "参加测评人数": (SignInSheet, lambda sheet: sheet.due),
    "参评人次": (PresidiumReport, lambda report: report.present),
    "画正": (GradeCell, lambda cell: "正" * (cell.count // 5) + PARTS_OF_ZHENG[cell.count % 5]),
    "票种": (TallySheet, lambda _sheet: "合计"),
}
