"""Papers about what deputies do all year."""

from datetime import date
from typing import Any

from documents.facts import ActivityRow, DutyFile, FileYearRow, Paper, PointsRow, PointsSheet, WorkPlan
from documents.facts.appraisal import AppraisalBulletin, AppraisalSheet, AppraisedRow, Choice, CommendationNotice
from documents.facts.duty import DoneRow, TermRow, TermSheet
from documents.samples.county_facts import ROUND

EVERYBODY = "全体代表"


def duty_year() -> tuple[Paper, ...]:
    activities = (
        ActivityRow(when="2月6日", title="新春代表履职培训", kind="学习培训", place="代表之家", for_whom=EVERYBODY),
        ActivityRow(
            when="3月27日至29日", title="人民代表大会会议", kind="人代会", place="会议中心", for_whom=EVERYBODY
        ),
        ActivityRow(when="6月10日", title="视察农村饮水安全工程", kind="视察", place="河湾水厂", for_whom="部分代表"),
        ActivityRow(when="10月13日", title="代表接待群众日", kind="进站接待群众", for_whom=EVERYBODY),
    )
    points = (
        PointsRow(name="沈望舒", group="第一小组", invited=8, present=8, points="46"),
        PointsRow(name="江听澜", group="第二小组", invited=7, present=5, excused=2, points="31.5"),
    )
    years = (
        FileYearRow(
            year=2025, invited=15, present=14, excused=1, points="82", band="优秀", evaluation="未列入当年述职名单"
        ),
        FileYearRow(year=2026, invited=8, present=8, points="46", evaluation="当年述职", rectification="—"),
    )
    return (
        *_appraisal(),
        WorkPlan(round=ROUND, made_on=date(2026, 1, 12), activities=activities),
        PointsSheet(
            round=ROUND,
            made_on=date(2026, 7, 10),
            quarter="第二季度",
            until=date(2026, 6, 30),
            rows=points,
            digest=" ".join(["9f2c9f2c"] * 8),
        ),
        TermSheet(
            round=ROUND,
            made_on=date(2026, 12, 18),
            term="第五届",
            deputies="第五届人大代表",
            years=("2025年", "2026年"),
            serving=2,
            covered=1,
            share="50%",
            by_year=("2025年1人（50%）", "2026年1人（50%）"),
            rows=(
                TermRow(
                    name="沈望舒",
                    group="第一小组",
                    cells=("已述职*", "—"),
                    standing="已述职1次",
                    problems="联系选民不够经常（2025年）",
                ),
                TermRow(name="江听澜", group="第二小组", cells=("—", "延期述职"), standing="本届未述职"),
            ),
        ),
        DutyFile(
            round=ROUND,
            made_on=date(2026, 12, 18),
            deputy="沈望舒",
            sex="女",
            born="1979年3月",
            party="中共党员",
            post="河湾小学校长",
            mandate="第五届人大代表",
            constituency="第2选区",
            group="第一小组",
            years=years,
            proposals=("2025年：关于增开农村校车的建议", "2026年：关于河湾村饮水工程的建议"),
            honours=("2025年：履职先进个人",),
            done=(DoneRow(day=date(2026, 6, 10), kind="视察", title="视察农村饮水安全工程"),),
        ),
    )


def _appraisal() -> tuple[Paper, ...]:
    shared: dict[str, Any] = {
        "round": ROUND,
        "made_on": date(2026, 12, 24),
        "sources": (("述职测评", "40%"), ("履职积分", "60%")),
        "bands": (("先进", 1), ("合格", 1), ("不合格", 0)),
        "left_out": 1,
    }
    rows = (
        AppraisedRow(name="沈望舒", group="第一组", cells=("95", "90", "92"), band="先进"),
        AppraisedRow(name="江听澜", group="第二组", cells=("85", "70", "76"), band="合格"),
        AppraisedRow(name="莫远山", cells=("", "12", ""), band="不参加考核", remark="当年任职不满6个月"),
    )
    choice = Choice(
        names=("沈望舒", "江听澜"),
        deputies="人大代表",
        year=2026,
        decided_by="评选工作会议",
        decided_on=date(2026, 12, 24),
    )
    return (
        AppraisalSheet(**shared, headings=("述职测评", "履职积分", "总分"), rows=rows),
        AppraisalBulletin(**shared, commended=("沈望舒",)),
        CommendationNotice(round=ROUND, made_on=choice.decided_on, choice=choice, by_records=True),
    )
