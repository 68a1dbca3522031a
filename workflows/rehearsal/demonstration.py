"""A made-up county and its two towns, each at another point of the year today, for whoever looks at the product first.

It is made in parts. Each finds its office in the database, so another process can go on where one has stopped.
"""

from collections.abc import Callable, Collection
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from functools import partial
from pathlib import Path
from random import Random

from django.contrib.auth import get_user_model

from evaluation.base.roster.actions.accounts import change_password
from evaluation.base.roster.queries.people import memberships_of
from evaluation.base.roster.states import Level, Role
from evaluation.cycle.plan.own_steps.actions import StepTerms, add_own_step
from evaluation.cycle.plan.schemes.shipped import presets
from evaluation.cycle.plan.states import Concerns, Process, Stage
from evaluation.cycle.result.own_steps.actions import record_step
from workflows.rehearsal import departments, last_year, names
from workflows.rehearsal.clock import SHANGHAI, made_up_time
from workflows.rehearsal.duty_year import bring_in_ledger, live_a_year
from workflows.rehearsal.earlier_reports import bring_in_earlier_reports
from workflows.rehearsal.play import OnProgress, play
from workflows.rehearsal.problems import spread_over_stages
from workflows.rehearsal.projects import choose_projects
from workflows.rehearsal.returns import release_own_return, take_in_returns
from workflows.rehearsal.stations import open_stations, publish
from workflows.rehearsal.suggestions import raise_suggestions
from workflows.rehearsal.world import Office, World, bring_in, create_world, draw_up
from workflows.rehearsal.year import BEGINS, NONE, Tables

SEED = 7
CARRY_OUT = "rectification.carry_out"
# (office, a stage and how many days ago it began, the step before which the player stops, at most so many to-dos):
# long enough ago that nothing which was played lies in the future
OFFICES = (
    ("county", "yunlan", "云岚县人大常委会", Level.COUNTY, "meeting", 1, "cycle.meeting", 10_000),
    ("town", "qinghe", "青禾镇人大", Level.TOWN, "rectification", 6, CARRY_OUT, 10_000),
    ("town", "baishi", "白石镇人大", Level.TOWN, "drafting", 4, "cycle.ready", 14),
)
COUNTY, FIRST_TOWN, SECOND_TOWN = CODES = tuple(code for _scheme, code, *_rest in OFFICES)
# First and last day of stages, counted from today. Each home page begins with something that is due or late.
DAYS = {
    COUNTY: {Stage.MEETING: (-1, 0)},
    FIRST_TOWN: {Stage.RECTIFICATION: (-6, 10), Stage.ARCHIVE: (11, 30), Stage.REPORTING: (11, 30)},
    SECOND_TOWN: {Stage.REVIEW: (-4, 0)},
}
_WITH_POSTER = {"channels": ["visit", "forum", "web"]}  # so that one opinion can be followed by its look-up code
_AS_THE_SCHEME = {"demanded": [], "objections": False}  # the county's year ends with its choice
REVIEW_AGO, PROJECTS_AGO = 100, 12  # days since they were begun
FIRST_GROUPS = names.GROUPS[:2]  # the first town is small, because the first start waits for its year
TIME_TO_POST = timedelta(days=10)
EVENING = time(20)  # every activity of the day has begun


@dataclass(frozen=True, slots=True)
class Part:
    """`begins`: the made-up time at which it is played."""

    name: str
    office: Office
    begins: datetime
    make: Callable[[World, OnProgress], object]

    @property
    def key(self) -> str:
        return f"{self.office.code} {self.name}"


def demonstrate(out: Path, password: str, today: date, on_progress: OnProgress, *, there: Collection[str]) -> int:
    """Make the offices whose code is not `there` yet; return how many. One password opens their accounts."""
    for part in parts(today, password):
        if part.office.code not in there:
            make_part(part, out, password, on_progress)
    return len(set(CODES) - set(there))


def parts(today: date, password: str) -> list[Part]:
    """In their order: the county before its towns, and the first town as early as possible."""
    years, numbers = {}, {}
    for scheme, code, name, level, stage, ago, until, most in OFFICES:
        days = {key.value: (today + timedelta(a), today + timedelta(b)) for key, (a, b) in DAYS[code].items()}
        parent = "" if code == COUNTY else COUNTY
        rules = _WITH_POSTER if code == FIRST_TOWN else {}
        year = numbers[code] = _year_of_meetings(scheme, stage, today - timedelta(days=ago))
        shift = today - timedelta(days=ago) - _first_day(scheme, stage, year)
        office = Office(scheme, code, name, level, shift, rules, days, parent, on_paper=code == FIRST_TOWN)
        make = partial(_year, year=year, until=until, most=most, password=password)
        years[code] = Part("year", office, _morning(date(year, *BEGINS[scheme]) + shift), make)
    county, town = years[COUNTY].office, years[FIRST_TOWN].office
    reviewing = Office(departments.SCHEME, county.code, county.name, county.level)
    last_night = datetime.combine(today - timedelta(days=1), EVENING, SHANGHAI)
    before = numbers[COUNTY] - 1
    finished = replace(county, shift=timedelta(), days={}, rules=_AS_THE_SCHEME, guests=last_year.GUESTS)
    august, new_years_eve = _morning(date(before, *BEGINS[county.scheme])), date(before, 12, 31)
    return [
        Part("office", finished, august, lambda _world, _on_progress: None),
        years[FIRST_TOWN],
        Part("roster", finished, august, _at_once(last_year.enter_roster)),
        Part("last duty", finished, datetime.combine(new_years_eve, EVENING, SHANGHAI), _at_once(live_a_year)),
        Part("last year", finished, august, partial(last_year.play_last_year, year=before)),
        years[COUNTY],
        years[SECOND_TOWN],
        Part("projects", town, _morning(today - timedelta(days=PROJECTS_AGO)), _at_once(choose_projects)),
        Part("review", reviewing, _morning(today - timedelta(days=REVIEW_AGO)), _review),
        *(
            Part(name, years[code].office, last_night, _at_once(make))
            for code in (FIRST_TOWN, COUNTY, SECOND_TOWN)
            for name, make in ALL_YEAR.items()
        ),
        Part("return", town, last_night, _at_once(release_own_return)),
        Part("returns", county, last_night, _at_once(take_in_returns)),
    ]


def make_part(part: Part, out: Path, password: str, on_progress: OnProgress, since: datetime | None = None) -> None:
    """`since`: the made-up time at which `on_progress` broke this part off."""
    chance = Random(SEED + CODES.index(part.office.code))  # noqa: S311 - people and choices; never a secret
    with made_up_time(part.begins.date(), chance) as clock:
        clock.wait((since or part.begins) - clock.now)
        user = get_user_model().objects.filter(username=f"{part.office.code}-organiser").first()
        if user is None:
            world = create_world(part.office, clock, chance, out, password)
        else:
            organiser = memberships_of(user).get(role=Role.ORGANISER, congress__code=part.office.code)
            world = World(part.office, clock, chance, out, organiser.congress, organiser)
            world.find_deputies()
        part.make(world, on_progress)


def _year(world: World, on_progress: OnProgress, *, year: int, until: str, most: int, password: str) -> None:
    if plan := world.congress.plans.filter(process=Process.CYCLE, year=year).first():
        world.plan = plan
    else:
        if not world.congress.deputies.exists():
            bring_in(world, *_tables(world))
        draw_up(world, year)
    play(world, on_progress, until=until, most=most)
    if until == CARRY_OUT:
        play(world, on_progress, beside=CARRY_OUT)
        spread_over_stages(world)
        _begin_own_step(world)
    _open_accounts(world, password)


def _tables(world: World) -> Tables:
    if world.office.code != FIRST_TOWN:
        return NONE
    chance, year = world.chance, world.clock.today.year
    return names.town_deputies(chance, year, groups=FIRST_GROUPS), names.town_voters(chance, year, groups=FIRST_GROUPS)


def _begin_own_step(world: World) -> None:
    """Each group is to post its results in its villages, and the first has done so."""
    by, today = world.organiser, world.clock.today
    terms = StepTerms("张榜公布", after=Stage.MEETING, concerns=Concerns.GROUPS, due_on=today + TIME_TO_POST)
    step = add_own_step(plan=world.plan, terms=terms, by=by)
    record_step(step=step, about=world.plan.assessments.earliest("order", "pk").group, day=today, by=by)


def _review(world: World, on_progress: OnProgress) -> None:
    """The departments have been rated, and are rectifying."""
    if plan := world.congress.plans.filter(process=Process.REVIEW).first():
        world.plan = plan
        departments.set_the_tone(world)
    else:
        departments.draw_up(world)
    play(world, on_progress, until=CARRY_OUT)
    play(world, on_progress, beside=CARRY_OUT)


def _stations(world: World) -> None:
    open_stations(world)
    publish(world)


ALL_YEAR: dict[str, Callable[[World], None]] = {
    "duty": live_a_year,
    "suggestions": partial(raise_suggestions, with_late=False),
    "ledger": bring_in_ledger,
    "stations": _stations,
    "earlier reports": bring_in_earlier_reports,
}


def _at_once(make: Callable[[World], None]) -> Callable[[World, OnProgress], None]:
    return lambda world, _on_progress: make(world)


def _morning(day: date) -> datetime:
    return datetime.combine(day, time(9), SHANGHAI)


def _first_day(scheme: str, stage: str, year: int) -> date:
    return presets()[scheme].schedule[stage].in_year(year)[0]


def _year_of_meetings(scheme: str, stage: str, begun: date) -> int:
    """Return the year in which the meetings begin, if the scheme's dates are moved so that `stage` has `begun` then."""
    return (begun + (_first_day(scheme, Stage.MEETING, begun.year) - _first_day(scheme, stage, begun.year))).year


def _open_accounts(world: World, password: str) -> None:
    """The organiser, a leader where there are groups, and a deputy can sign in with the password."""
    first = world.plan.assessments.select_related("mandate__deputy", "reviewer__user").order_by("order", "pk").first()
    people = [world.organiser]
    if first is not None:
        people += [world.as_reviewer(first), world.as_deputy(first)]
    for member in {person.user_id: person for person in people}.values():
        change_password(user=member.user, password=password, by=member)
