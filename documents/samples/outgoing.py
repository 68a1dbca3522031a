"""The news brief, the papers of a 票决 and the two kinds of 交办函, for any office."""

from dataclasses import replace
from datetime import date
from typing import Any

from documents.facts import (
    CoverLetter,
    DecisionNotice,
    DecisionRules,
    MatterRow,
    MattersLetter,
    NewsBrief,
    Paper,
    Round,
)
from documents.statements.ballot import BallotForm
from documents.statements.speeches import SpeechRow

PROJECTS = ("村道照明", "老年食堂", "河道清淤")
REPLY_DUE = date(2027, 2, 12)


def outgoing(shared: Round, title: str, day: date, place: str) -> tuple[Paper, ...]:
    meeting: dict[str, Any] = {"made_on": day, "on": day, "place": place}
    deciding = replace(
        shared,
        subjects="matter",
        deputies="候选项目",
        decides=True,
        other_ballot=True,
        ballot_form=BallotForm("choose", seats=2),
        marking="赞成的打“√”，其余留空。",
    )
    covering = shared.issuer if shared.organiser.endswith("主席团") else f"{shared.issuer}办公室"
    decision: dict[str, Any] = meeting | {"round": deciding, "title": "民生实事项目票决会"}
    return (
        NewsBrief(
            **meeting,
            round=shared,
            title=title,
            present=30,
            heard=3,
            rated=3,
            remarks=2,
            answered=True,
            speeches=(SpeechRow("leadership", "祝溪", "他要求把会上提出的问题一件一件办好。"),),
        ),
        DecisionRules(**decision, projects=PROJECTS, voting="paper", rule="得票最多的2项入选。"),
        DecisionNotice(**decision, chosen=PROJECTS[:2]),
        MattersLetter(
            round=shared,
            made_on=day,
            addressee="镇人民政府" if shared.organiser.endswith("主席团") else "供水公司",
            rows=(
                MatterRow(topic="饮水", wording="自来水发黄，水压偏低", villages="东岭村、西河村", due_on=REPLY_DUE),
                MatterRow(topic="饮水", wording="供水管道漏水，路面长期积水", due_on=REPLY_DUE),
            ),
        ),
        CoverLetter(
            round=replace(shared, subjects="department", meeting_name="专题会议", issuer=covering),
            made_on=day,
            met_on=day,
            deputy="供水公司",
            enclosure=f"{shared.organiser}关于供水公司的评议意见",
            plan_due=date(2026, 12, 28),
        ),
    )
