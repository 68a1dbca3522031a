"""A step that is done outside the product is one line of a definition."""

from datetime import date
from importlib import import_module
from pathlib import Path

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from evaluation.cycle.archive.unfinished import unfinished
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.actions.editing import record_paper_stages
from evaluation.cycle.plan.errors import WrongPaperStages
from evaluation.cycle.plan.hooks import DEFINITIONS
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers import scheme
from evaluation.cycle.plan.states import PlanState, Stage
from tests.workflows import play
from workflows import flows
from workflows.definitions import FLOWS, defines
from workflows.overview.year import Year
from workflows.position import follow

pytestmark = pytest.mark.slow
NAME = "with_interview"


@pytest.fixture
def plan(town_plan, monkeypatch):
    """A running year whose definition has changed."""
    monkeypatch.setattr(flows, "__path__", [*flows.__path__, str(Path(__file__).parent / "definitions")])
    defines(NAME)(import_module(f"{flows.__name__}.{NAME}").WithInterviewFlow)
    Plan.objects.update(process=NAME)
    follow(town_plan.pk)
    with time_machine.travel("2026-12-29 09:00+08:00"):
        yield Plan.objects.get()
    del FLOWS[NAME], DEFINITIONS[NAME]


def state(people):
    stages = Year(Plan.objects.get(), people.insider).stages
    return {stage["label"]: stage["state"] for stage in stages}.get("约谈")


def test_it_is_asked_for_once_and_holds_the_seal_up_until_its_day_is_recorded(plan, people):
    play.meeting_held(plan, people.first_group)
    assert play.waiting(plan) == ["withinterview.count"]
    play.meeting_held(plan, people.second_group)
    assert (play.waiting(plan), state(people)) == (["withinterview.interview"], "now")
    assert [line for line in unfinished(plan).first if "领导约谈" in line]
    plan = record_paper_stages(plan=plan, on_paper={"interview": timezone.localdate()}, by=people.insider)
    assert (play.waiting(plan), state(people), unfinished(plan).first) == (["withinterview.archive"], "done", [])
    record_paper_stages(plan=plan, on_paper={}, by=people.insider)
    assert (play.waiting(plan), state(people)) == (["withinterview.interview"], "now")


def test_a_year_that_was_sealed_without_it_does_not_show_it_as_done(plan, people):
    Plan.objects.update(state=PlanState.FINISHED)
    assert state(people) is None


def test_the_plans_paper_names_a_stage_for_which_it_has_no_words(plan):
    plan.schedule.create(stage="interview", starts_on=date(2026, 12, 1), due_on=date(2026, 12, 5))
    assert "开展约谈。" in [row.work for row in scheme.implementation_plan(Plan.objects.get()).schedule]


def test_a_stage_after_the_meeting_cannot_be_dated_before_it(town_plan, people):
    play.meeting_held(town_plan, people.first_group)
    Meeting.objects.update(state="closed")
    with time_machine.travel("2026-12-29 09:00+08:00"):
        with pytest.raises(WrongPaperStages):
            record_paper_stages(plan=town_plan, on_paper={Stage.FEEDBACK: date(2026, 11, 26)}, by=people.insider)
        assert record_paper_stages(
            plan=town_plan, on_paper={Stage.FEEDBACK: date(2026, 11, 27)}, by=people.insider
        ).on_paper


def test_an_amendment_offers_dates_only_for_stages_that_the_process_knows(town_plan, people, signed_in):
    stages = signed_in(people.insider).get(reverse("amend_plan", args=[town_plan.code])).context["form"].stages
    assert set(Stage) - set(stages) == {Stage.INVESTIGATION, Stage.CIRCULATION, Stage.RATING_AGAIN, Stage.COMMENDATION}
