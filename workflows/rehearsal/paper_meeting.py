"""A meeting that is held without the product, and entered the next morning from its signed tally sheet."""

from datetime import timedelta
from typing import TYPE_CHECKING

from evaluation.cycle.meeting.queries import rated_on, rules_of
from evaluation.cycle.result.tally.actions import record_tally
from evaluation.cycle.result.tally.signed_sheet import RatedDeputy, SignedSheet
from voting.count.totals import SheetTotals, TotalsRow
from workflows.rehearsal import ballots, incidents
from workflows.rehearsal.clock import SHANGHAI
from workflows.rehearsal.world import World

if TYPE_CHECKING:
    from evaluation.cycle.meeting.models import Meeting

SIGNERS = 4


def hold_on_paper(world: World, meeting: Meeting) -> None:
    """Everybody who votes comes, and every ballot comes back."""
    rules, begins = rules_of(meeting), meeting.starts_at.astimezone(SHANGHAI)
    rated = [item.assessment for item in rated_on(meeting)]
    voters = list(meeting.attendees.filter(votes=True))
    chief, scrutineer, *tellers = world.chance.sample([voter.name for voter in voters if not voter.reports], SIGNERS)
    count = len(voters)
    counted = ballots.count_by_hand(world, count, len(rated), len(rules.scale))
    rows = tuple(TotalsRow(row[:-1], blank=row[-1]) for row in counted)
    announced = rules.announce == "on_the_spot"
    sheet = SignedSheet(
        title=meeting.title,
        held_on=begins.date(),
        held_at=begins.time(),
        place=meeting.place,
        host_name=meeting.host_name,
        deputies=tuple(RatedDeputy(assessment, assessment.delivery) for assessment in rated),
        totals=SheetTotals(due=count, present=count, issued=count, returned=count, invalid=0, rows=rows),
        chief=chief,
        scrutineers=(scrutineer,),
        tellers=tuple(tellers),
        announced_at_meeting=announced,
        notified_on=begins.date() if announced else None,
        scans=(incidents.scan("计票单"),),
    )
    world.clock.go_to(begins.date() + timedelta(days=1))
    record_tally(meeting=meeting, sheet=sheet, by=world.organiser)
