"""What deputies do all year, around the yearly evaluation: activities with who came, and what they add themselves."""

from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from random import Random
from typing import TYPE_CHECKING

from evaluation.base.roster.queries.visible import mandates_visible_to
from evaluation.outcomes.points.actions import adopt_table, draw_up_table, import_ledger
from evaluation.outcomes.points.ledger.entering import LedgerRow
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.schemes import presets
from evaluation.work.duty.actions.activities import answer_invitation, plan_activity, publish_work_plan
from evaluation.work.duty.actions.attendance import record_attendance
from evaluation.work.duty.actions.records import add_record, check_record, refuse_record, verify_record
from evaluation.work.duty.attendance.text import ABSENT, PARTLY, PRESENT, Mark
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.queries import invitations_of, people_of
from evaluation.work.duty.states import Reason
from workflows.rehearsal.clock import SHANGHAI

if TYPE_CHECKING:
    from evaluation.base.roster.models import Membership
    from evaluation.work.duty.models import Activity
    from workflows.rehearsal.world import World


@dataclass(frozen=True, slots=True)
class Planned:
    """`after`: so many days after the first of January."""

    after: int
    kind: DutyKind
    title: str
    place: str
    hours: int = 3
    begins: time = time(9)
    days: int = 1


YEAR = (
    Planned(36, DutyKind.TRAINING, "新春代表履职培训", "代表之家", 6),
    Planned(64, DutyKind.VISIT_VOTERS, "春季集中走访选民", "各选区"),
    Planned(85, DutyKind.SESSION, "本级人民代表大会会议", "会议中心", 8, days=3),
    Planned(112, DutyKind.SUGGESTION_FOLLOW_UP, "代表建议交办督办", "机关会议室"),
    Planned(137, DutyKind.RESEARCH, "乡村振兴专题调研", "石桥村、柳湾村", 7),
    Planned(160, DutyKind.INSPECTION, "视察农村饮水安全工程", "河湾水厂", 3),
    Planned(188, DutyKind.THEMED_ACTIVITY, "防范非法集资宣传", "中心广场", 2, time(15)),
    Planned(212, DutyKind.LAW_CHECK, "安全生产法执法检查", "工业园区", 7),
    Planned(240, DutyKind.FORUM, "秋季开学前家长座谈会", "中心小学", 2, time(19)),
    Planned(262, DutyKind.VOLUNTEERING, "清洁家园志愿服务", "沿河步道", 2, time(8)),
    Planned(285, DutyKind.STATION_DUTY, "代表接待群众日", "代表联络站"),
    Planned(309, DutyKind.COMMITTEE_SESSION, "列席会议，听取民生实事报告", "机关会议室"),
    Planned(330, DutyKind.TRAINING, "怎样提出高质量的代表建议", "代表之家"),
    Planned(344, DutyKind.VISIT_NEEDY, "走访慰问困难群众", "各村居"),
    Planned(353, DutyKind.STATION_DUTY, "年末代表接待群众日", "代表联络站"),
    Planned(364, DutyKind.INSPECTION, "视察民生实事项目完成情况", "各项目现场", 6),
)
COMES, LATE, EXCUSED = 0.965, 0.02, 0.8  # Shigu: more than 95 of 100 take part (参与率始终保持在95%以上)
SPEAKS = 0.15
# what deputies add themselves; the last one was the own job
DEEDS = (
    (DutyKind.VISIT_VOTERS, "走访河湾村十二户，了解饮水情况", 1),
    (DutyKind.OPINION_COLLECTED, "收集村民对修路的意见", 4),
    (DutyKind.VISIT_NEEDY, "看望独居老人", 1),
    (DutyKind.HELP_SCHOOLING, "为中心小学捐赠图书", 1),
    (DutyKind.VOLUNTEERING, "参加河道清理志愿服务", 1),
    (DutyKind.REPORT_TO_VOTERS, "向选区选民报告一年履职情况", 1),
    (DutyKind.THEMED_ACTIVITY, "接待单位安排的参观学习", 1),
)
# what the groups noted on paper: the kind, how often the keenest deputy did it, and the ledger's words
ON_PAPER = (
    (DutyKind.GROUP_ACTIVITY, 4, "参加代表小组活动"),
    (DutyKind.OPINION_COLLECTED, 6, "收集群众意见"),
    (DutyKind.SPEECH, 2, "分组审议时发言"),
    (DutyKind.STATION_DUTY, 1, "进站接待群众"),
    (DutyKind.REPORT_TO_VOTERS, 1, "向选民报告履职情况"),
    (DutyKind.TRAINING, 2, "参加线上履职培训"),
)
REASONS = ("出差在外", "单位有重要会议", "身体不适", "家中有事")


def live_a_year(world: World) -> None:
    """The whole year's activities. Those that are over by the clock were held; of the next one some answered."""
    chance = Random(world.office.code)  # noqa: S311 - who came; its own, so that the year's evaluation stays as it is
    first = date(world.clock.today.year, 1, 1)
    for one in YEAR:
        activity = _plan(world, one, first)
        if activity.ends_at < world.clock.now:
            marks = {person.mandate_id: _mark(chance) for person in people_of(activity)}
            record_attendance(activity=activity, by=world.organiser, marks=marks)
    publish_work_plan(congress=world.congress, year=first.year, by=world.organiser)
    for number, deputy in enumerate(world.deputies):
        for invitation in invitations_of(deputy).filter(activity__begins_at__gt=world.clock.now)[:1]:
            reason = chance.choice(REASONS) if number == 1 else ""
            answer_invitation(attendance=invitation, by=deputy, comes=not reason, reason=reason)
        _add_deeds(world, deputy, chance)
    _count_points(world)


def bring_in_ledger(world: World) -> None:
    """Most deputies have no account: what they did besides the activities comes from the office's ledger."""
    chance, today = Random(world.office.code), world.clock.today  # noqa: S311 - who did what
    rows = []
    for mandate in mandates_visible_to(world.organiser):
        zeal = chance.triangular(0.2, 1, 0.9)
        for kind, most, title in ON_PAPER:
            for _ in range(round(most * zeal)):
                day = today - timedelta(days=chance.randrange(today.timetuple().tm_yday))
                rows.append(LedgerRow(mandate.pk, day.isoformat(), kind.value, "", "", "1", title))
    import_ledger(congress=world.congress, rows=rows, by=world.organiser)


def _count_points(world: World) -> None:
    """The office counts by a table that it adopted at the beginning of the year."""
    year = world.clock.today.year
    draft = draw_up_table(congress=world.congress, rules=presets()["default"], by=world.organiser)
    adopt_table(table=draft, year=year, basis=f"主席团{year}年1月通过", by=world.organiser)
    count_year(world.congress, year)


def _add_deeds(world: World, deputy: Membership, chance: Random) -> None:
    """What the deputy added this year: that of the present month waits for its check."""
    (mandate,) = mandates_visible_to(deputy)[:1]
    for number, (kind, title, quantity) in enumerate(DEEDS):
        day = world.clock.today - timedelta(days=chance.randint(1, 12) + 24 * number)
        record = add_record(mandate=mandate, by=deputy, kind=kind, title=title, quantity=quantity, day=day)
        if number == len(DEEDS) - 1:
            refuse_record(record=record, by=world.organiser, reason=Reason.OWN_JOB)
        elif (day.year, day.month) != (world.clock.today.year, world.clock.today.month):
            verify_record(record=check_record(record=record, by=world.organiser), by=world.organiser)


def _plan(world: World, one: Planned, first: date) -> Activity:
    begins = datetime.combine(first + timedelta(days=one.after), one.begins, SHANGHAI)
    return plan_activity(
        congress=world.congress,
        by=world.organiser,
        kind=one.kind,
        title=one.title,
        place=one.place,
        notes="",
        begins_at=begins,
        ends_at=begins + timedelta(days=one.days - 1, hours=one.hours),
        in_plan=True,
        groups=[],
    )


def _mark(chance: Random) -> Mark:
    if chance.random() < COMES:
        return Mark(PARTLY if chance.random() < LATE else PRESENT, spoke=chance.random() < SPEAKS)
    return Mark(ABSENT, excused=chance.random() < EXCUSED)
