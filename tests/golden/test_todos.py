"""Each flow asks the same people for the same things by the same days. The simulated offices add more rules."""

import pytest
import time_machine

from evaluation.cycle.plan.actions.editing import add_step
from evaluation.cycle.result.tally.actions import record_held_meeting
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.golden.todo_log import TodoLog, assert_as_recorded
from tests.people import PASSWORD
from tests.workflows.flows.test_single_meeting_flow import LATER, set_up
from workflows.rehearsal.year import NONE, play_year

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture(autouse=True)
def _without_libreoffice(monkeypatch):
    monkeypatch.setattr("documents.conversion.libreoffice.find_libreoffice", lambda: None)


@pytest.mark.parametrize("scheme", ["town", "county", "departments"])
def test_a_rehearsal_has_the_recorded_todos(scheme, tmp_path):
    log = TodoLog()
    play_year(scheme, year=2026, seed=5, out=tmp_path, tables=NONE, password=PASSWORD, on_progress=log.look)
    assert_as_recorded(f"rehearsal-{scheme}", log.lines)


@pytest.mark.parametrize("announce", ["on_the_spot", "private"])
def test_a_single_meeting_with_every_optional_step_has_the_recorded_todos(people, announce):
    log, by = TodoLog(), people.insider
    with time_machine.travel("2026-12-29 09:00+08:00"):
        plan = set_up(by, announce=announce)
        log.look("publishing")
        record_held_meeting(plan=plan, sheet=signed_sheet(list(plan.assessments.all()), 2), by=by)
        log.look("the tally")
        for name in LATER:
            add_step(plan=plan, name=name, by=by)
            log.look(f"adding {name}")
    assert_as_recorded(f"meeting-{announce}", log.lines)
