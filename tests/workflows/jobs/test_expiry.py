"""What the sweeper does for all offices at once is not stopped by one row that fails."""

from datetime import timedelta
from unittest.mock import patch

import pytest
from django.utils.timezone import localdate

from evaluation.base.core.models import AuditEvent, Todo
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.result.models import Result
from tests.factories import make_assessment, make_plan
from tests.people import People
from tests.workflows import play
from workflows.jobs.runners.expiry import escalate_overdue, expire_answers


@pytest.mark.slow
def test_an_answer_expires_beside_one_that_fails(
    town_plan: Plan, ours: Assessment, people: People, caplog: pytest.LogCaptureFixture
) -> None:
    play.reports_done(town_plan)
    play.opinions_done(town_plan)
    for group in (people.first_group, people.second_group):
        play.meeting_held(town_plan, group)
    for assessment in town_plan.assessments.all():
        play.notified(assessment)
    Todo.objects.filter(kind="outcome.acknowledge").update(expires_on=localdate() - timedelta(days=1))
    Result.objects.get(assessment=ours).delete()
    assert expire_answers() == 1
    assert AuditEvent.objects.filter(action="result.expire_answer").count() == 1
    assert f"Assessment {ours.pk} failed" in caplog.text


def test_an_item_is_escalated_beside_one_whose_plan_is_broken(people: People, caplog: pytest.LogCaptureFixture) -> None:
    plans = [make_plan(people.town, year=year) for year in (2025, 2026)]
    _broken, sound = (
        Item.objects.create(
            assessment=make_assessment(plan, people.deputy_mandate),
            source="question",
            problem="走访偏少",
            state="under_way",
            due_on=localdate() - timedelta(days=60),
        )
        for plan in plans
    )
    plans[0].parameters = {}
    plans[0].save()
    assert escalate_overdue() == 1
    sound.refresh_from_db()
    assert sound.is_escalated
    assert f"Plan {plans[0].pk} failed" in caplog.text


@pytest.mark.parametrize(("days_late", "escalated"), [(6, 0), (7, 1), (8, 1)])
def test_items_are_not_read_during_their_days_of_grace(people: People, days_late: int, escalated: int) -> None:
    about = make_assessment(make_plan(people.town, escalate_after_days=7), people.deputy_mandate)
    for days in (1, days_late):
        about.items.create(source="self", problem="走访偏少", state="under_way", due_on=localdate() - timedelta(days))
    with patch.object(Item, "__init__", autospec=True, side_effect=Item.__init__) as read:
        assert escalate_overdue() == escalated
    assert read.called == bool(escalated)
