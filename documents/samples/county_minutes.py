"""青溪县: what is sent before the meeting, its minutes, and the papers that follow from them."""

from dataclasses import fields
from datetime import date
from typing import Any

from documents.facts import (
    CommentRow,
    CommentSummary,
    Invitation,
    ItemRow,
    LeaveRequest,
    LedgerRow,
    MeetingRecord,
    MeetingSummary,
    ObjectionAnswer,
    OutcomeRow,
    Paper,
    RectifyLedger,
    ReplySlip,
    ReportedRow,
    ResultBulletin,
    SpokenRow,
)
from documents.facts.grid import Grid, GridRow
from documents.facts.minutes import ReasonRow
from documents.samples.county_facts import (
    DAY,
    DEPUTIES,
    MEETING,
    ONE,
    PLACE,
    PROBLEMS,
    ROUND,
    RULE,
    VOTES,
    cells,
    words,
)

SPOKEN = (
    SpokenRow(
        name="周启明",
        speaker="方既白",
        text="供水一体化还有几个村没有通水？",
        answer="还有两个村，年底前通水。",
        question=True,
    ),
    SpokenRow(name="周启明", speaker="韩笑尘", text="到边远村走访偏少。", answer="诚恳接受，今后每季度走访一次。"),
)
COMMENTS = (
    CommentRow(name="周启明", text="供水一体化还有几个村没有通水？", source="会上提问"),
    CommentRow(name="周启明", text="到边远村走访偏少。", source="会上评议", problem=True),
    CommentRow(name="沈望舒", text="关心乡村学校，希望继续保持。", source="测评票", praise=True),
)


def ledger(name: str, items: tuple[ItemRow, ...]) -> tuple[LedgerRow, ...]:
    """A deputy's problems as lines of the table of all."""
    return tuple(
        LedgerRow(name=name, **{field.name: getattr(item, field.name) for field in fields(ItemRow)}) for item in items
    )


def minutes() -> tuple[Paper, ...]:
    meeting: dict[str, Any] = {
        "round": ROUND,
        "made_on": DAY,
        "title": MEETING,
        "on": DAY,
        "place": PLACE,
        "time": "上午9:00",
    }
    proceedings: dict[str, Any] = meeting | {
        "host": "林见山",
        "due": 6,
        "present": ("韩笑尘", "林见山", "卫子衿", "方既白"),
        "on_leave": ("顾北辰",),
        "excused": (ReasonRow(name="顾北辰", reason="出差"),),
        "absent": ("乔木",),
        "guests": "乡镇人大主席12人",
        "reporting": DEPUTIES,
        "spoken": SPOKEN,
        "leaders": ("希望各位代表珍惜荣誉，密切联系群众，认真办好每一件建议。",),
        "issued": 4,
        "returned": 4,
        "valid": 4,
        "grid": Grid(
            columns=(*ROUND.grades, "弃权", "无效", "测评结果"),
            rows=tuple(
                GridRow(number=str(number), name=deputy.name, cells=("4", "0", "0", "0", "0", "满意"))
                for number, deputy in enumerate(DEPUTIES, 1)
            ),
        ),
        "outcomes": tuple(
            OutcomeRow(name=deputy.name, counts="“满意”4票、“基本满意”0票、“不满意”0票", grade="满意")
            for deputy in DEPUTIES
        ),
    }
    undated: dict[str, Any] = meeting | {"made_on": None}
    return (
        Invitation(**undated, invited=("何映雪", "陆听澜"), deputy_count=3, retention_years=10),
        ReplySlip(**meeting),
        LeaveRequest(**meeting),
        MeetingRecord(**proceedings, recorder="许闻笛", officers="总监票人卫子衿，监票人方既白，计票人程远"),
        MeetingSummary(**proceedings),
        CommentSummary(**{key: value for key, value in meeting.items() if key != "time"}, comments=COMMENTS),
        ResultBulletin(
            round=ROUND,
            made_on=DAY,
            meetings=1,
            first_on=DAY,
            last_on=DAY,
            present=30,
            issued=30,
            returned=30,
            valid=30,
            results=tuple(
                ReportedRow(name=d.name, post=d.post, cells=cells(ROUND.grades, v), abstained=30 - sum(v), grade="满意")
                for d, v in zip(DEPUTIES, VOTES, strict=True)
            ),
            grade_summary="“满意”的3人",
            rule=RULE,
            use_of_result="年度考核和评选优秀代表的重要依据",
        ),
        ObjectionAnswer(
            round=ROUND,
            made_on=date(2026, 12, 3),
            raised_on=date(2026, 12, 1),
            objection="请说明弃权票是否计入计算基数。",
            answer="按照实施方案，等次以收回票数为基数认定，弃权票计入收回票数。",
            counts=words(VOTES[0]),
            grade="满意",
            **ONE,
        ),
        RectifyLedger(round=ROUND, made_on=date(2027, 3, 31), items=ledger("周启明", PROBLEMS)),
    )
