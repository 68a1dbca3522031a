from datetime import date

import pytest
import time_machine

from evaluation.base.core.models import AuditEvent, Notice, Todo
from evaluation.cycle.plan.actions.assessments import name_reviewer
from evaluation.cycle.plan.actions.editing import amend_plan
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.report.actions import extend_report, return_report, withdraw_report
from evaluation.cycle.report.models import DutyReport
from tests.people import People
from tests.workflows import play
from tests.workflows.conftest import Committed
from workflows.jobs.run import run_due
from workflows.jobs.runners.reminders import remind_every_morning


def asked(assessment: Assessment) -> Todo:
    """The one open to-do about this deputy's report."""
    return Todo.objects.get(subject_type="plan.assessment", subject_id=assessment.pk)


@pytest.mark.slow
def test_a_report_comes_back_as_often_as_it_takes(ours: Assessment, people: People) -> None:
    for kind in ("report.draft", "report.revise"):
        assert asked(ours).kind == kind
        report = play.hand_in(ours)
        assert (asked(ours).kind, asked(ours).member) == ("report.review", people.colleague)
        return_report(report=report, remarks="缺少不足之处", by=people.colleague)
    play.hand_in(ours)
    play.accept(ours)
    assert not Todo.objects.filter(subject_type="plan.assessment", subject_id=ours.pk).exists()


@pytest.mark.slow
def test_a_report_taken_back_is_the_deputys_again(ours: Assessment) -> None:
    report = play.hand_in(ours)
    withdraw_report(report=report, by=play.system(ours.plan))
    assert asked(ours).kind == "report.draft"


@pytest.mark.slow
def test_an_accepted_report_returned_after_all_holds_the_round_again(
    town_plan: Plan, ours: Assessment, committed: Committed
) -> None:
    with committed():
        play.hand_in(ours)
        report = play.accept(ours)
    assert "cycle.ready" in play.waiting(town_plan)
    with committed():
        return_report(report=report, remarks="数字有误", by=play.system(town_plan))
    assert asked(ours).kind == "report.revise"
    assert "cycle.ready" not in play.waiting(town_plan)
    with committed():
        play.hand_in(ours)
        play.accept(ours)
    assert "cycle.ready" in play.waiting(town_plan)


def test_who_did_it_stands_in_the_log(ours: Assessment) -> None:
    play.hand_in(ours)
    assert AuditEvent.objects.get(action="report.submit_report").user == play.system(ours.plan).user


def test_an_extension_moves_the_deadline(ours: Assessment, people: People) -> None:
    report = DutyReport.objects.get(assessment=ours)
    extend_report(report=report, due_on=date(2026, 11, 25), reason="出差", by=people.colleague)
    assert asked(ours).due_on == date(2026, 11, 25)


def test_an_amendment_moves_the_deadlines(town_plan: Plan, ours: Assessment, people: People) -> None:
    later = {**schedule_of(town_plan), "opinions": (date(2026, 11, 5), date(2026, 11, 24))}
    amend_plan(plan=town_plan, lock_version=town_plan.lock_version, reason="台风", schedule=later, by=people.insider)
    dates = Todo.objects.filter(kind="cycle.opinions").values_list("due_on", flat=True)
    assert set(dates) == {date(2026, 11, 24)}


@pytest.mark.slow
def test_a_deadline_is_called_to_mind_by_the_plans_days_as_they_stand(town_plan: Plan, people: People) -> None:
    """Nothing is set for a to-do: whoever has one left on the day is told, once, by the rules of that day."""

    def told(day: int) -> int:
        with time_machine.travel(f"2026-11-{day} 10:00+08:00", tick=False):
            remind_every_morning()
            run_due()
        return Notice.objects.filter(user=people.deputy.user).count()

    with time_machine.travel("2026-11-15 10:00+08:00", tick=False):
        remind_every_morning()
    assert [told(day) for day in (16, 17, 17, 18, 20, 20)] == [0, 1, 1, 1, 2, 2]
    days: dict[str, dict[str, list[int]]] = {"remind_before": {"value": [3]}, "remind_after": {"value": []}}
    town_plan.refresh_from_db()
    amend_plan(
        plan=town_plan, lock_version=town_plan.lock_version, reason="不再催办", parameters=days, by=people.insider
    )
    assert told(23) == 2


def test_another_reviewer_takes_over_what_waits(ours: Assessment, people: People) -> None:
    play.hand_in(ours)
    name_reviewer(assessment=ours, reviewer=people.insider, by=people.insider)
    assert asked(ours).member == people.insider
