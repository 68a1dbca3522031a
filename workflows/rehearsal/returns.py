"""The county's sum: one town releases its return on the site, two give theirs from outside, and one is late."""

from datetime import timedelta

from django.db.models import Q

from evaluation.cycle.plan.queries import plans
from evaluation.cycle.plan.schemes.shipped import presets
from evaluation.cycle.plan.states import Process
from evaluation.outcomes.figures.county.account import account_of, note_sent
from evaluation.outcomes.figures.county.offices import list_offices
from evaluation.outcomes.figures.returns.actions import release_return, set_returns_due, store_return
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, UnnamedTotal
from workflows.rehearsal.world import World

_LISTED = ("石桥乡", "柳岸街道", "松溪镇")
_VOTERS = 30  # at each meeting


def release_own_return(world: World) -> None:
    account = account_of(world.congress, _year(world))
    leaving = account.leaving(with_names=True)
    release_return(sender=world.congress, contents=leaving.contents, by=world.organiser)
    note_sent(account, leaving)


def take_in_returns(world: World) -> None:
    """The last of the listed offices sends none."""
    congress, by, today = world.congress, world.organiser, world.clock.today
    set_returns_due(congress=congress, year=_year(world), due_on=today, by=by)
    for office in list_offices(congress=congress, names=_LISTED, by=by)[:-1]:
        received_on = today - timedelta(days=world.chance.randint(1, 4))
        store_return(sender=office, contents=_made_up(world, office.name), received_on=received_on, by=by)


def _year(world: World) -> int:
    """Return the year of the latest meetings that have a result. In January a town may still report on December."""
    heard = plans().filter(process=Process.CYCLE, assessments__result__isnull=False)
    return heard.filter(Q(congress=world.congress) | Q(congress__parent=world.congress)).latest("year").year


def _made_up(world: World, office: str) -> Contents:
    chance, scale = world.chance, presets()["town"].parameters["scale"]["value"]
    meetings, raised = chance.randint(3, 5), chance.randint(9, 20)
    levels, totals = [], []
    for level, seats in (("county", chance.randint(12, 18)), ("town", chance.randint(45, 60))):
        reported = seats // 3
        marks = chance.choices(scale, (55, 37, 7, 1), k=reported * _VOTERS)
        levels.append(LevelFigures(level, seats, reported, reported, 0, chance.randint(2 * reported, seats)))
        totals.append(UnnamedTotal(office, level, reported, tuple((grade, marks.count(grade)) for grade in scale), 0))
    return Contents(
        office,
        _year(world),
        meetings,
        meetings * _VOTERS,
        tuple(levels),
        unnamed=tuple(totals),
        problems_raised=raised,
        problems_solved=chance.randint(raised // 2, raised),
    )
