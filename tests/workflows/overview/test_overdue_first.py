"""The year's button leads to overdue measures while the report upward can wait."""

from types import SimpleNamespace

import pytest

from evaluation.cycle.rectification.todos import CARRY_OUT
from tests.evaluation.cycle.result.sheets import days_ago
from tests.factories import make_plan
from workflows.flows.desk_pages import PROGRESS, UPWARD
from workflows.overview.desk import Desk


@pytest.mark.parametrize(("measure", "report", "page"), [(1, -30, PROGRESS), (0, -30, UPWARD), (1, 0, UPWARD)])
def test_overdue_measures_come_before_a_report_that_is_not_due(people, measure, report, page):
    plan = make_plan(people.town)
    days = {CARRY_OUT.name: measure, "cycle.report_upward": report}
    kinds = [SimpleNamespace(kind=kind, asked=1, own=1, first_due=days_ago(ago)) for kind, ago in days.items()]
    assert Desk(plan, people.insider, kinds).next.url == page.url(plan)
