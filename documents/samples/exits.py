"""Papers about a talk and a resignation."""

from dataclasses import replace
from datetime import date
from typing import Any

from documents.facts import Paper, Round
from documents.facts.exits import (
    AcceptanceDecision,
    AcceptanceNotice,
    CredentialsReport,
    ResignationAdvice,
    ResignationLetter,
    TalkMinutes,
    TerminationNotice,
)
from documents.samples.county_facts import ROUND
from documents.statements.mandates import Arrival, Departure


def examining(announcing: Round) -> Round:
    return replace(announcing, issuer=f"{announcing.issuer}代表资格审查委员会", sealed=False)


def exits() -> tuple[Paper, ...]:
    seat: dict[str, Any] = {"round": ROUND, "name": "莫远山", "mandate": "第五届人大代表", "constituency": "第7选区"}
    reasons = ("届内连续2年考核不合格（2025年、2026年）", "因身体等原因长期不能正常履职")
    talked_on, accepted_on, meeting = date(2026, 12, 8), date(2026, 12, 24), "第五届人大第六次会议"
    changes: dict[str, Any] = {
        "mandate": "第五届人民代表大会代表",
        "departures": (
            Departure("莫远山", "第7选区", "调离本行政区域"),
            Departure("祝听松", "第9选区", "调离本行政区域"),
            Departure("何望川", "第3选区", "去世", has_died=True),
        ),
        "arrivals": (Arrival("唐小溪", date(2026, 12, 18), "第3选区"),),
        "remaining": 61,
    }
    minutes = "通报了两年的考核情况。本人表示长期在外地治疗，难以参加代表活动。"
    return (
        TalkMinutes(**seat, made_on=talked_on, reasons=reasons, people="祝溪、何清", place="代表之家", minutes=minutes),
        ResignationAdvice(**seat, made_on=date(2026, 12, 14), reasons=reasons, talked_on=talked_on),
        ResignationLetter(**seat, made_on=None),
        AcceptanceDecision(**seat, made_on=accepted_on, meeting=meeting),
        AcceptanceNotice(**seat, made_on=accepted_on, meeting=meeting, accepted_on=accepted_on),
        CredentialsReport(**changes, round=examining(ROUND), made_on=accepted_on, addressee=ROUND.issuer),
        TerminationNotice(**changes, round=ROUND, made_on=accepted_on),
    )
