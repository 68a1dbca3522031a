"""A 票决: a town's session chooses four of six projects on paper, and the office records the tally."""

from datetime import datetime, time, timedelta

from evaluation.cycle.meeting.queries import rated_on
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.forms.ballot import ChosenBallot
from evaluation.cycle.plan.states import SubjectKind
from evaluation.cycle.result.tally.actions import record_tally
from evaluation.cycle.result.tally.signed_sheet import RatedDeputy, SignedSheet
from evaluation.cycle.single.actions import hold_meeting
from evaluation.cycle.single.outline import Outline
from voting.count.kinds import CHOSEN_OR_NOT, BallotSpec
from voting.count.totals import SheetTotals, TotalsRow
from workflows.rehearsal.clock import SHANGHAI
from workflows.rehearsal.world import World

DUE, PRESENT, SEATS = 27, 26, 4
VOTES = {
    "河口村供水管网改造": 24,
    "中心小学操场翻建": 22,
    "柳湾村主路路灯更换": 20,
    "杏林社区老年食堂": 17,
    "南坪村文化广场扩建": 12,
    "集镇停车场建设": 9,
}


def choose_projects(world: World) -> None:
    day, by = world.clock.today + timedelta(days=7), world.organiser
    outline = Outline(
        title="民生实事项目票决会",
        starts_at=datetime.combine(day, time(9), SHANGHAI),
        place="会议中心一楼",
        host_name=by.user.name,
        subjects=SubjectKind.MATTER.value,
        reporting=tuple(map(TypedName, VOTES)),
        voter_count=DUE,
        scale=CHOSEN_OR_NOT,
        ballot=ChosenBallot(BallotSpec(kind="choose", seats=SEATS)),
        evaluators="deputies",
        held_by="session",
    )
    meeting = hold_meeting(congress=world.congress, outline=outline, by=by)
    rows = tuple(TotalsRow((votes, PRESENT - votes)) for votes in VOTES.values())
    sheet = SignedSheet(
        title=meeting.title,
        held_on=day,
        held_at=time(9),
        place=meeting.place,
        host_name=meeting.host_name,
        deputies=tuple(RatedDeputy(item.assessment, item.assessment.delivery) for item in rated_on(meeting)),
        totals=SheetTotals(due=DUE, present=PRESENT, issued=PRESENT, returned=PRESENT, invalid=0, rows=rows),
        scrutineers=("简如一", "郑无私"),
        announced_at_meeting=True,
        notified_on=day,
    )
    world.clock.go_to(day + timedelta(days=1))
    record_tally(meeting=meeting, sheet=sheet, by=by)
