"""A year that began on paper: what is done is demanded of nobody, and nothing is made up for it."""

from datetime import date

import pytest
import time_machine
from django.urls import reverse

from evaluation.base.core.models import Notice, Todo
from evaluation.base.roster.forms.office import CardsForm
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.editing import record_paper_stages
from evaluation.cycle.plan.actions.publishing import record_approval
from evaluation.cycle.plan.errors import WrongPaperStages
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.on_paper import on_paper
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.result.models import Result
from tests.evaluation.cycle.plan.test_plan_pages import as_typed
from tests.workflows import play
from workflows.jobs.run import run_due
from workflows.jobs.runners.reminders import remind_every_morning
from workflows.overview.year import Year

TODAY = date(2026, 12, 22)
BEFORE_THE_MEETING = dict.fromkeys(("deployment", "drafting", "review", "opinions"), date(2026, 11, 20))


@pytest.fixture
def late():
    with time_machine.travel(TODAY):
        yield


@pytest.mark.slow
def test_stages_ticked_on_publishing_make_nobody_overdue(people, late, signed_in, committed):
    plan = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    choose_deputies(plan=plan, mandates=[people.deputy_mandate], by=people.insider)
    record_approval(plan=plan, body="主席团会议", decided_on=date(2026, 10, 30), by=people.insider)
    client, address = signed_in(people.insider), f"/plans/{plan.code}/publish/"
    typed = as_typed(client, address) | {"reason": "明年述职", "review__day": "2026-11-21"}
    assert list(client.post(address, typed).context["form"].errors) == ["review__day"], "a typed day is not dropped"
    with committed():
        client.post(address, typed | {f"{stage}__done": "on" for stage in (*BEFORE_THE_MEETING, "meeting")})
        remind_every_morning()
        run_due()

    plan = Plan.objects.get()
    assert set(Todo.objects.values_list("kind", "due_on")) == {
        ("cycle.count_on_paper", None),
        ("own_step.record", None),
    }
    assert not Notice.objects.filter(user=people.deputy.user).exists()
    assert [stage["state"] for stage in Year(plan, people.insider).stages][:5] == ["done"] * 4 + ["now"]
    assert (DutyReport.objects.get().state, Result.objects.count()) == ("drafting", 0)
    assert Assessment.objects.filter(on_paper("review")).exclude(on_paper("feedback")).count() == 1
    report = f"/reports/{plan.assessments.get().code}/"
    for page in ("/", "/reports/", report):
        assert "逾期" not in client.get(page).content.decode(), page
    assert "撰写中" not in client.get(reverse("year_of", args=[plan.code])).content.decode()
    assert f'href="{reverse("record_held_meeting")}' in client.get("/").content.decode()
    assert "报告通过" not in client.get(reverse("year_of", args=[plan.code])).content.decode()
    Assessment.objects.update(participation="replaced", reports_in=None)
    assert Assessment.objects.get().get_participation_display() in client.get("/reports/").content.decode()
    assert CardsForm(by=people.insider)["until"].initial == date(2027, 12, 31)


@pytest.mark.slow
def test_the_process_moves_past_stages_on_paper_and_back(town_plan, people, late):
    def record(days):
        record_paper_stages(plan=town_plan, on_paper=days, by=people.insider)
        return set(play.waiting(town_plan))

    at_first = set(play.waiting(town_plan))
    assert record(BEFORE_THE_MEETING) == {"cycle.ready"}
    assert record({}) == at_first
    record(BEFORE_THE_MEETING)
    play.meeting_held(town_plan)
    assert set(play.waiting(town_plan)) == {"outcome.feed_back"}
    left = record(BEFORE_THE_MEETING | {"feedback": TODAY, "rectification": TODAY})
    assert "cycle.archive" in left
    assert all(kind.startswith("cycle.") for kind in left)
    assert not Result.objects.exclude(notified_at=None, acknowledged_at=None).exists()
    assert record(BEFORE_THE_MEETING) == {"outcome.feed_back"}


@pytest.mark.parametrize(
    "days",
    [
        {"drafting": date(2026, 12, 23)},
        {"feedback": TODAY},
        {"drafting": TODAY, "meeting": date(2026, 12, 21)},
        {"archive": TODAY},
    ],
)
def test_what_cannot_have_happened_is_refused(town_plan, people, late, days):
    with pytest.raises(WrongPaperStages):
        record_paper_stages(plan=town_plan, on_paper=days, by=people.insider)
