"""The sample papers of a town's year."""

from dataclasses import replace
from datetime import date
from functools import cache
from typing import Any

from documents.facts import (
    PAPER,
    ArchiveRow,
    AttendeeRow,
    BallotsRow,
    CommentRow,
    DeferredRow,
    DeputyRow,
    FeedbackLetter,
    GradeCell,
    ImplementationPlan,
    IssuingNotice,
    ItemRow,
    Letter,
    OutcomeRow,
    Paper,
    ReportedRow,
    Round,
    RoundsRow,
    ScheduleRow,
    SpeechRow,
    SpokenRow,
    StepRow,
    TallyRow,
    TopicRow,
    Totals,
    kind_of,
)
from documents.facts.grid import NO_GRID
from documents.facts.minutes import ReasonRow
from documents.samples import county
from documents.samples.county_facts import cells
from documents.samples.county_minutes import ledger
from documents.samples.exits import examining
from documents.samples.hearing import hearing
from documents.samples.lower_offices import county_report
from documents.samples.outgoing import outgoing

# -- What people of 云岭镇 say and do: the words that differ from the county's because voters elect and hear here.


ROUND = Round(
    congress="云岭镇人民代表大会",
    organiser="云岭镇人大主席团",
    issuer="云岭镇人民代表大会主席团",
    work_office="镇人大办公室",
    year=2026,
    deputies="区、镇人大代表",
    audience="选民代表",
    by_committee=False,
    announced=False,
    notified_by="代表小组组长",
    grades=("优秀", "称职", "基本称职", "不称职"),
    collects=True,
    rectifies=True,
    blank_abstains=False,
    void_ballot=True,
    meeting_name="代表述职大会",
    contact="夏知秋",
    phone="0000-8765432",
)
DEPUTIES = (
    DeputyRow(name="苏晚亭", post="云岭镇竹溪村村民", group="第一代表小组"),
    DeputyRow(name="欧阳𠮷", post="云岭镇中心卫生院医生", group="第一代表小组"),
    DeputyRow(name="陈㛃", post="云岭镇青瓦茶叶专业合作社理事长", group="第一代表小组"),
)
MEETING = "云岭镇第一代表小组2026年代表述职大会"
DAY = date(2026, 11, 25)
RULE = (
    "“优秀”票超过收回票数半数的，为“优秀”；“优秀”“称职”票之和超过半数的，为“称职”；"
    "再加“基本称职”票超过半数的，为“基本称职”；其余为“不称职”。"
)
TOTALS = Totals(due=32, present=30, issued=30, returned=30, valid=29, invalid=1)
CHANNELS = (BallotsRow(name=PAPER, issued=30, returned=30, valid=29, invalid=1),)
VOTES = ((20, 7, 2, 0), (15, 10, 3, 1), (9, 12, 6, 2))
SHARES = (
    ("66.67%", "23.33%", "6.67%", "0.00%"),
    ("50.00%", "33.33%", "10.00%", "3.33%"),
    ("30.00%", "40.00%", "20.00%", "6.67%"),
)
GRADES = ("优秀", "称职", "称职")
ONE: dict[str, Any] = {
    "deputy": "苏晚亭",
    "post": "云岭镇竹溪村村民",
    "mandate": "云岭镇第十五届人大代表",
    "group": "第一代表小组",
}
ITEMS = (
    "宣传和执行宪法、法律、法规及人大决议决定",
    "遵守社会公德，廉洁自律，公道正派，勤勉尽责",
    "按时出席本级人代会，认真审议和表决，做好会议期间各项工作",
    "提出议案、建议，帮助解决群众关心的热点难点问题",
    "参加集中视察、专题调研、执法检查、主题活动和民生实事项目监督",
    "参加代表联络站（点）活动，接待群众，反映社情民意",
    "参加培训，加强学习和调查研究，提高履职能力",
    "履职中的不足及改进措施",
)
TEXT = """一、加强学习，不断提高履职能力
本届以来，我坚持学习宪法、代表法和有关法律法规，参加区、镇人大组织的代表培训3次，对代表的职责有了更深的认识。
二、依法履职，认真反映群众意见
（一）出席会议情况
我按时出席镇人民代表大会历次会议，审议发言6次，提出建议4件。其中关于竹溪村路灯和排水的建议已经办结。
（二）闭会期间活动情况
参加视察、调研和主题活动5次，到代表联络站接待选民10次，收集意见31条，已推动解决22条。
三、存在的不足
一是到偏远村组走访偏少；二是有的建议提出以后跟踪不够，向选民反馈不够及时。
四、今后打算
坚持每月到一个村组走访一次，对提出的每一件建议跟踪到底，向选民讲清楚办到哪一步。"""
TOPICS = (
    TopicRow(title="路灯和排水的事反映及时，办得实在", count=4, channels="走访1、座谈会3", praise=True),
    TopicRow(title="到偏远村组走访偏少", count=3, channels="走访2、座谈会1", problem=True),
)
HEARD = ("村口的路灯修好了，晚上走路放心。", "希望代表多到三组、四组走走。")
SPEECHES = (
    SpeechRow(speaker="村民", text="苏代表把排水的事反映上去，雨季前就修好了。"),
    SpeechRow(speaker="合作社社员", text="希望陈代表继续关心茶叶的销路。"),
)
PEOPLE = (
    AttendeeRow(name="夏知秋", post="第一代表小组组长", kind="工作人员"),
    AttendeeRow(name="陶然", post="竹溪村村民", kind="选民代表"),
    AttendeeRow(name="罗一苇", post="云岭镇中心小学教师", kind="选民代表"),
    AttendeeRow(name="苏晚亭", post="云岭镇竹溪村村民", kind="述职代表"),
)
PROBLEMS = (
    ItemRow(
        problem="到偏远村组走访偏少，与原选区选民联系不够经常",
        source="评议意见",
        measure="每月到一个村组走访，明年3月底前走遍4个村组",
        responsible="苏晚亭",
        due_on=date(2027, 3, 31),
        progress="已走访三组、四组，收集意见9条",
        state="整改中",
    ),
    ItemRow(
        problem="对已提建议跟踪问效不够",
        source="自查",
        measure="建立建议台账，逐件向提出意见的选民反馈",
        responsible="苏晚亭",
        due_on=date(2027, 1, 31),
        progress="4件建议均已建账，3件办结并逐件反馈",
        state="已办结",
        carried=True,
    ),
)
ARCHIVED = (
    ArchiveRow(
        reference="A037-WS·2026-Y-ZXT-0001",
        number="云人发〔2026〕3号",
        responsible="云岭镇人大主席团",
        title="2026年区、镇人大代表述职评议工作实施方案",
        on="20261102",
        pages=5,
    ),
    ArchiveRow(
        reference="A037-WS·2026-D30-ZXT-0002",
        responsible="苏晚亭",
        title="述职报告",
        on="20261118",
        pages=3,
    ),
)
SPOKEN = (
    SpokenRow(
        name="苏晚亭", speaker="陶然", text="三组的路灯什么时候能装好？", answer="已经立项，春节前装好。", question=True
    ),
    SpokenRow(name="陈㛃", speaker="罗一苇", text="到偏远村组走访偏少。", answer="诚恳接受，今后每月走访一个村组。"),
)
SPOKEN_COMMENTS = (
    CommentRow(name="苏晚亭", text="三组的路灯什么时候能装好？", source="会上提问"),
    CommentRow(name="陈㛃", text="到偏远村组走访偏少。", source="会上评议", problem=True),
)
DEFERRED = {
    "made_on": date(2026, 11, 11),
    "asked_on": date(2026, 11, 9),
    "decided_on": date(2026, 11, 11),
    "deputy": "罗春生",
    "original": "2026年11月下旬代表述职大会",
    "until": "2027年度代表述职大会",
    "reason": "因病住院治疗，医嘱休养至2027年1月，不能到会述职，申请缓期。",
    "decided_by": "镇人大主席团会议",
    "group": "第二代表小组",
    "mandate": "云岭镇第十五届人大代表",
    "post": "云岭镇供电所职工",
}


# -- 云岭镇: district and town deputies report to their voters; the group leader tells them the result.


def _words(votes: tuple[int, ...]) -> str:
    return "、".join(f"“{grade}”{count}票" for grade, count in zip(ROUND.grades, votes, strict=True))


def _rows() -> tuple[TallyRow, ...]:
    return tuple(
        TallyRow(
            name=deputy.name,
            cells=tuple(
                GradeCell(grade=g, count=c, percent=p) for g, c, p in zip(ROUND.grades, votes, shares, strict=True)
            ),
            invalid_rows=TOTALS.invalid,
            grade=grade,
        )
        for deputy, votes, shares, grade in zip(DEPUTIES, VOTES, SHARES, GRADES, strict=True)
    )


_NAMES: dict[str, Any] = {"made_on": DAY, "names": tuple(person.name for person in PEOPLE)}
_SIGNERS = ("计票人", "监票人", "监票人")
# what differs from the county's samples, by kind; `round` and one deputy's particulars are set everywhere
_HALL: dict[str, Any] = {"title": MEETING, "on": DAY, "place": "竹溪村文化礼堂", "made_on": DAY}
_HEARD: dict[str, Any] = {"made_on": date(2026, 11, 8), "on": date(2026, 11, 8)}
_MINUTES: dict[str, Any] = {
    **_HALL,
    "time": "下午2:30",
    "host": "夏知秋",
    "due": 4,
    "present": ("陶然", "罗一苇", "江浸月"),
    "on_leave": ("顾长风",),
    "excused": (ReasonRow(name="顾长风", reason="外出务工"),),
    "absent": (),
    "guests": "",
    "reporting": DEPUTIES,
    "spoken": SPOKEN,
    "leaders": (),
    "issued": 3,
    "returned": 3,
    "valid": 3,
    "outcomes": (),
    "grid": NO_GRID,
}
_YEAR: dict[str, Any] = {
    "meetings": 4,
    "first_on": date(2026, 11, 23),
    "last_on": date(2026, 11, 28),
    "present": 121,
    "issued": 121,
    "returned": 119,
    "valid": 118,
    "results": tuple(
        ReportedRow(
            name=d.name, post=d.post, cells=cells(ROUND.grades, v), invalid_rows=1, grade=g, problems=2, closed=2
        )
        for d, v, g in zip(DEPUTIES, VOTES, GRADES, strict=True)
    ),
    "grade_summary": "“优秀”的1人，“称职”的2人",
    "by_groups": True,
    "oral": 3,
}
_CHANGES: dict[str, dict[str, Any]] = {
    "rating_rounds": {
        "round": replace(ROUND, subjects="department"),
        "rows": (RoundsRow(name="水利站", cells=("不称职\n2026年6月25日", "称职\n2026年10月9日"), standing="通过"),),
    },
    "mobilisation_notice": {
        "made_on": date(2026, 11, 3),
        "addressee": "各代表小组",
        "items": ITEMS,
        "reporting": DEPUTIES,
        "period": "本届以来",
        "report_due": date(2026, 11, 20),
        "report_to": "代表小组组长",
        "meeting_when": "11月下旬",
        "collecting": "11月5日至22日",
    },
    "meeting_notice": {
        "made_on": date(2026, 11, 18),
        "addressee": "第一代表小组，各选民代表、各述职代表",
        "title": MEETING,
        "on": DAY,
        "time": "下午2:30",
        "place": "竹溪村文化礼堂",
        "reporting": DEPUTIES,
        "agenda": ("代表向选民述职", "选民提出意见建议", "民主测评"),
        "attending": "第一代表小组所属选区选民代表32人",
        "invited": "",
        "reply_by": None,
    },
    "duty_report": {
        "made_on": date(2026, 11, 18),
        "period": "本届以来",
        "greeting": "各位选民代表",
        "text": TEXT,
    },
    "opinion_form": {
        "made_on": date(2026, 11, 5),
        "items": ITEMS,
        "return_by": date(2026, 11, 22),
        "return_to": "第一代表小组",
    },
    "opinion_summary": {"made_on": date(2026, 11, 23), "period": "2026年11月5日至22日", "topics": TOPICS},
    "visit_record": {**_HEARD, "place": "竹溪村三组", "collector": "陶然", "opinions": HEARD},
    "forum_record": {
        **_HEARD,
        "place": "竹溪村代表联络站",
        "host": "夏知秋",
        "recorder": "陶然",
        "concerning": "苏晚亭、陈㛃",
        "speeches": SPEECHES,
    },
    "dispatch_sheet": {
        "letter": Letter(
            number="云人发〔2026〕5号",
            masthead="云岭镇人大主席团文件",
            signer="夏知秋",
            printed_by="云岭镇人大办公室",
            printed_on=date(2026, 11, 18),
        ),
        "subject": f"关于召开{MEETING}的通知",
        "addressee": "各位选民代表、各述职代表",
        "steps": tuple(StepRow(step=step) for step in ("签发", "会签", "核稿", "拟稿")),
    },
    "agenda": {
        **_HALL,
        "time": "下午2:30",
        "host": "夏知秋",
        "reporting": DEPUTIES,
        "items": ("通过监票人、计票人", "代表向选民述职", "选民提出意见建议", "民主测评"),
    },
    "host_script": {
        **_HALL,
        "host": "夏知秋",
        "due": 32,
        "quorum": 17,
        "present": 30,
        "reporting": DEPUTIES,
        "guests": "",
        "chief": "",
        "leader": "",
        "scrutineers": "陶然、罗一苇",
        "tellers": "江浸月",
        "by_phone": False,
        "rule": RULE,
        "valid": 29,
        "invalid": 1,
        "outcomes": tuple(
            OutcomeRow(name=d.name, counts=_words(v), grade=g) for d, v, g in zip(DEPUTIES, VOTES, GRADES, strict=True)
        ),
    },
    "invitation": {**_HALL, "made_on": None, "time": "下午2:30", "invited": ("陶然", "罗一苇")},
    "reply_slip": {**_HALL, "time": "下午2:30"},
    "leave_request": {**_HALL, "time": "下午2:30"},
    "meeting_record": {**_MINUTES, "recorder": "江浸月", "officers": "监票人陶然、罗一苇，计票人江浸月"},
    "meeting_summary": _MINUTES,
    "comment_summary": {**_HALL, "comments": SPOKEN_COMMENTS},
    "rectify_ledger": {"items": ledger("苏晚亭", PROBLEMS)},
    "objection_answer": {
        "counts": _words(VOTES[0]),
        "grade": "优秀",
        "objection": "请说明弃权票是否计入计算基数。",
    },
    "sign_in_sheet": {**_HALL, "people": PEOPLE, "due": 2, "others": "述职代表1人，工作人员1人"},
    "name_cards": _NAMES,
    "name_plates": _NAMES,
    "rectify_notice": {"items": PROBLEMS},
    "rectify_plan": {"items": PROBLEMS},
    "rectify_report": {"items": PROBLEMS, "summary": "评议后，我每月走访一次，两项问题一项办结、一项按计划推进。"},
    "archive_index": {"rows": ARCHIVED},
    "ballot": {**_HALL, "reporting": DEPUTIES},
    "half_ballot": {**_HALL, "reporting": DEPUTIES},
    "run_off_ballot": {**_HALL, "reporting": DEPUTIES},
    "tally_sheet": {**_HALL, "totals": TOTALS, "rows": _rows(), "channels": CHANNELS, "signers": _SIGNERS},
    "zero_report": {
        **_HALL,
        "time": "下午3:40",
        "questions": tuple(d.name for d in DEPUTIES),
        "trial_ballots": 0,
        "by_phone": False,
        "printing": "11月25日14时5分夏知秋印纸质票40张",
        "signers": _SIGNERS[1:],
    },
    "blank_result_sheet": {**_HALL, "rated": DEPUTIES, "rule": "", "counting": "人工计票", "signers": _SIGNERS},
    "result_sheet": {
        **_HALL,
        "totals": TOTALS,
        "rows": _rows(),
        "rule": RULE,
        "base": "收回票数30票",
        "time": "下午4:15",
        "by_paper": 30,
        "by_phone": 0,
        "printing": "11月25日14时5分夏知秋印纸质票32张；11月25日15时10分夏知秋印纸质票8张，"
        "监票人陶然在场，原因：到会人数增加",
        "signers": _SIGNERS,
        "leftover": "共印制测评票40张，发出30张，当众销毁9张，缺少1张，原因：清点两遍未找到。",
    },
    "deferral": DEFERRED,
    "result_bulletin": _YEAR | {"made_on": date(2026, 11, 28), "rule": RULE, "use_of_result": ""},
    "presidium_report": _YEAR
    | {
        "addressee": "云岭镇人大主席团",
        "reporter": "云岭镇人大办公室",
        "deferred": (DeferredRow(name="罗春生", reason="因病住院"),),
        "opinions": 26,
        "problems": 6,
        "closed": 6,
        "withdrawn": (DeferredRow(name="江听雨", reason="辞去代表职务"),),
        "talks": 1,
        "archived": True,
    },
}


def _plan() -> ImplementationPlan:
    return ImplementationPlan(
        round=ROUND,
        made_on=date(2026, 11, 2),
        basis="区人大常委会关于代表向选民述职的办法",
        period="本届以来",
        items=ITEMS,
        reporting=DEPUTIES,
        selection="每位代表届内述职一次，三年内全部完成；每个代表小组每年安排三分之一左右的代表述职。",
        voters_about=30,
        report_due="11月20日",
        report_to="代表小组组长",
        rule=RULE,
        schedule=(
            ScheduleRow(stage="准备阶段", period="11月上旬至中旬", work="动员部署，撰写报告，走访座谈，征求选民意见。"),
            ScheduleRow(stage="述职阶段", period="11月下旬", work="各代表小组召开代表述职大会，进行民主测评。"),
            ScheduleRow(stage="整改总结阶段", period="12月上旬", work="反馈结果，制定整改措施，归档并报镇人大主席团。"),
        ),
    )


def _town_only() -> dict[str, Paper]:
    plan, to = _plan(), "各代表小组、各述职代表"
    notice = IssuingNotice(round=ROUND, made_on=date(2026, 11, 2), addressee=to, approved="镇人大主席团会议", plan=plan)
    return {
        "implementation_plan": plan,
        "issuing_notice": notice,
        "feedback_letter": FeedbackLetter(
            round=ROUND,
            made_on=date(2026, 11, 28),
            met_on=DAY,
            counts=_words(VOTES[0]),
            grade="优秀",
            comments="选民代表认为，您住在村里、心里有村民，路灯和排水的事办得实在。",
            **ONE,
        ),
    }


@cache
def papers() -> dict[str, Paper]:
    """One of each kind of paper, by its key in `documents.facts.PAPERS`."""
    made: dict[str, Paper] = {}
    congress = replace(ROUND, issuer=ROUND.congress)  # it announces the end of a mandate itself
    announced: dict[str, dict[str, Any]] = {
        kind: {"round": congress} for kind in ("acceptance_notice", "termination_notice")
    }
    announced["credentials_report"] = {"round": examining(congress), "addressee": congress.issuer}
    for kind, paper in county.papers().items():
        changes = {"round": ROUND, **(ONE if hasattr(paper, "deputy") else {}), **_CHANGES.get(kind, {})}
        made[kind] = replace(paper, **changes | announced.get(kind, {}))
    made |= {kind_of(paper): paper for paper in outgoing(ROUND, MEETING, DAY, _HALL["place"])}
    made |= {kind_of(paper): paper for paper in hearing(ROUND, MEETING, DAY, DEPUTIES, made["duty_report"])}
    return {**made, "county_report": county_report(ROUND, "区"), **_town_only()}
