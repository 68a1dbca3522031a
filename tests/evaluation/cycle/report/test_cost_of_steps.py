"""What the everyday steps ask of the database, and in which order they lock."""

import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from django.db import connection, transaction

from documents.errors import Refusal
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import Participation
from evaluation.cycle.report import actions
from evaluation.cycle.report.models import DutyReport
from tests.bench.pages import steps
from tests.evaluation.cycle.report.test_report_transitions import make_report
from tests.factories import make_assessment, make_plan, open_report
from tests.people import People, make_deputy
from tests.walker.walker import undone


@pytest.mark.slow
def test_no_step_takes_more_queries_in_a_larger_office(people: People) -> None:
    def counted() -> list[tuple[str, int]]:
        with undone():
            return steps(people)

    counted()  # fills what a process reads once
    small, plan = counted(), make_plan(people.town)
    for number in range(10):
        mandate = make_deputy(people.town, people.term, f"示例{number}", group=people.first_group)
        open_report(assessment=make_assessment(plan, mandate), by=people.insider)
    assert counted() == small


@pytest.mark.services  # SQLite has one writer and no row locks
@pytest.mark.django_db(transaction=True)
def test_an_action_waits_for_the_plan_first_and_sees_what_was_done_meanwhile(people: People) -> None:
    report = make_report(people)
    waiting = "SELECT 1 FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY(pg_blocking_pids(pid))"

    def hand_in() -> None:
        try:
            actions.submit_report(report=report, by=people.deputy)
        finally:
            connection.close()

    with ThreadPoolExecutor() as pool, transaction.atomic(), connection.cursor() as cursor:
        Plan.objects.select_for_update().get()
        other = pool.submit(hand_in)
        while not other.done() and not cursor.execute(waiting).fetchone():
            time.sleep(0.01)
        DutyReport.objects.select_for_update(nowait=True).get()
        Assessment.objects.update(participation=Participation.DEFERRED, reports_in=None)
    assert isinstance(other.exception(), Refusal)
