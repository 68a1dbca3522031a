"""Papers about deputies' suggestions."""

from datetime import date
from typing import Any

from documents.facts import (
    AnnualFigures,
    FigureRow,
    HandlingReport,
    HandOverList,
    HandOverNotice,
    HandOverRow,
    LatePromiseRow,
    Paper,
    SignerRow,
    SuggestionFeedback,
    SuggestionReminder,
    SuggestionReply,
    SuggestionSheet,
)
from documents.facts.suggestions import UnitRow
from documents.samples.county_facts import ROUND


def suggestions() -> tuple[Paper, ...]:
    about: dict[str, Any] = {
        "round": ROUND,
        "title": "关于修复柳湾村路灯的建议",
        "series": "五届人大三次会议",
        "suggestion_number": "12",
        "signers": (
            SignerRow(name="沈望舒", group="第一小组", phone="0000-5550121"),
            SignerRow(name="江听澜", group="第二小组", phone="0000-5550122"),
        ),
    }
    rows = (
        HandOverRow(
            suggestion_number="12",
            title="关于修复柳湾村路灯的建议",
            names="沈望舒、江听澜",
            lead="交通运输局",
            others="供电所",
            due_on=date(2026, 6, 30),
        ),
        HandOverRow(
            suggestion_number="13",
            title="关于增加村小学校车班次的建议",
            names="周启明",
            lead="教育局",
            due_on=date(2026, 6, 30),
        ),
    )
    return (
        SuggestionSheet(
            made_on=date(2026, 3, 28),
            wished="交通运输局",
            situation=("柳湾村主路十二盏路灯坏了七盏，夜间行人不便。", "去年冬天有两位老人跌倒。"),
            proposal=("请在冬季来临前更换路灯，并确定以后由谁维护。",),
            **about,
        ),
        HandOverList(round=ROUND, made_on=date(2026, 3, 30), rows=rows),
        HandOverNotice(round=ROUND, made_on=date(2026, 3, 30), rows=rows),
        SuggestionReply(
            made_on=date(2026, 5, 20),
            department="交通运输局",
            class_letter="B",
            asked="路平，0000-5550101",
            answer=("我局已到现场查看，七盏路灯的线路老化。", "更换工程已列入今年维修计划。"),
            promise="更换七盏路灯",
            promised_on=date(2026, 9, 30),
            **about,
        ),
        SuggestionFeedback(made_on=None, department="交通运输局", **about),
        AnnualFigures(
            round=ROUND,
            made_on=date(2026, 12, 20),
            figures=(
                FigureRow(group="代表人数", words="人数", count=245),
                FigureRow(group="性别", words="男", count=159, share="64.9%"),
                FigureRow(group="", words="女", count=86, share="35.1%"),
                FigureRow(group="联络站", words="接待群众场次", count=24),
            ),
        ),
        SuggestionReminder(
            made_on=date(2026, 10, 9),
            department="交通运输局",
            due_on=date(2026, 9, 30),
            is_late=True,
            promise="更换七盏路灯",
            supervisor="祝溪",
            **about,
        ),
        HandlingReport(
            round=ROUND,
            made_on=date(2026, 12, 20),
            total=13,
            between=2,
            received=("从提出方式看，代表单独提出8件，联名提出5件。", "已交办13件，由1个单位主办。"),
            handled=("截至目前，已答复13件，答复率100%；其中按期答复12件，按期答复率92.3%。",),
            promised=("承办单位在答复中作出承诺4项，其中按期落实3项，逾期未落实1项。",),
            units=tuple(
                UnitRow(
                    name=name,
                    leading=13,
                    supporting=0,
                    replied=13,
                    in_time=12,
                    solved=9,
                    rated=13,
                    content=12,
                    promised=4,
                    kept=3,
                    missed=1,
                )
                for name in ("交通运输局", "合计")
            ),
            figures=(
                FigureRow(group="收到建议", words="建议", count=13),
                FigureRow(group="", words="联名提出", count=5, share="38.5%"),
                FigureRow(group="承诺事项", words="按期落实", count=3, share="75.0%"),
            ),
            late=(
                LatePromiseRow(
                    title="关于修复柳湾村路灯的建议",
                    lead="交通运输局",
                    promise="更换七盏路灯",
                    promised_on=date(2026, 9, 30),
                    progress="尚未落实",
                ),
            ),
        ),
    )
