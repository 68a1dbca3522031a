"""The county's finished year in the demonstration: city deputies report, and the best of them are commended."""

from dataclasses import replace
from datetime import date, timedelta

from evaluation.base.roster.actions.other_terms import record_other_term
from evaluation.base.roster.states import Level
from evaluation.cycle.plan.states import Process
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal, edit_scheme, finalise_appraisal
from evaluation.outcomes.appraisal.actions.checking import ask_to_check
from workflows.rehearsal import names
from workflows.rehearsal.commending import CHOSEN
from workflows.rehearsal.play import OnProgress, play
from workflows.rehearsal.world import World, bring_in, draw_up

CITY, CITY_TERM = "江州市", 9
REPORTED_BEFORE, REPORTING, STILL_DUE = 10, 12, 8
COMMEND, CHOSEN_ON = "cycle.commend", (12, 10)
TIME_TO_CHECK = timedelta(days=7)
WELL_RATED = (0.85, 0.11, 0.035)  # how often each grade is marked
LEADERS = (("沈样山", names.CHAIR), ("祝样泉", "县人大常委会副主任"))
GUESTS = (("陆样澜", "市人大常委会副主任"), ("夏样诚", "县委副书记"))


def enter_roster(world: World) -> None:
    """Import the city's deputies, who have their own congress's term, and the county's committee."""
    year, size = world.clock.today.year, REPORTED_BEFORE + REPORTING + STILL_DUE
    deputies = names.county_deputies(world.chance, year, size=size, reported=REPORTED_BEFORE)
    bring_in(world, deputies, names.county_attendance(world.chance, year, leaders=LEADERS))
    record_other_term(
        congress=world.congress,
        level=Level.CITY,
        number=CITY_TERM,
        place=CITY,
        started_on=date(year - 2, 2, 20),
        by=world.organiser,
    )


def play_last_year(world: World, on_progress: OnProgress, *, year: int) -> None:
    """Play the scheme on its own dates. The appraisal comes between the meeting and the choice."""
    if plan := world.congress.plans.filter(process=Process.CYCLE, year=year).first():
        world.plan = plan
    else:
        draw_up(world, year, most=REPORTING)
    world.chances = dict.fromkeys(world.congress.deputies.values_list("name", flat=True), WELL_RATED)
    play(world, on_progress, until=COMMEND)
    if not world.congress.appraisals.filter(year=year).exists():
        _appraise(world, year)
    world.clock.go_to(date(year, *CHOSEN_ON))
    play(world, on_progress)


def _appraise(world: World, year: int) -> None:
    by = world.organiser
    appraisal = begin_appraisal(congress=world.congress, year=year, scheme="votes", by=by)
    edit_scheme(appraisal=appraisal, rules=replace(appraisal.scheme, quota=CHOSEN, quota_unit="people"), by=by)
    deadline = world.clock.today + TIME_TO_CHECK
    ask_to_check(appraisal=appraisal, check_until=deadline, by=by)
    world.clock.go_to(deadline + timedelta(days=1))
    finalise_appraisal(appraisal=appraisal, by=by)
