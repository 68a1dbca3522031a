"""Whoever publishes a large plan does not wait for last year's items."""

from unittest.mock import patch

import pytest
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext

from evaluation.base.core.models import Job
from evaluation.cycle.plan.actions.ending import cancel_plan
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.models import Item
from tests.factories import make_assessment, make_plan
from tests.people import People, sign_in
from workflows import deployment
from workflows.jobs.run import DISK_FULL, run_due


@pytest.fixture
def large(people: People, monkeypatch: pytest.MonkeyPatch) -> Plan:
    monkeypatch.setattr(deployment, "AT_ONCE", 0)
    before, now = (make_assessment(make_plan(people.town, year=year), people.deputy_mandate) for year in (2025, 2026))
    before.items.create(source="self", problem="走访偏少")
    deployment.deploy(now.plan)
    return now.plan


@pytest.mark.slow
def test_a_worker_carries_items_over_while_the_page_says_so(large: Plan, people: People) -> None:
    browser, address, about = sign_in(people.insider), reverse("year_of", args=[large.code]), large.assessments.get()
    assert (about.report.state, about.items.count()) == ("drafting", 0)
    assert "正在结转" in browser.get(address).text
    assert "正在结转" in browser.get(f"{address}?progress", HTTP_HX_REQUEST="true").text
    run_due()
    assert about.items.get().problem == "走访偏少"
    assert browser.get(f"{address}?progress", HTTP_HX_REQUEST="true")["HX-Refresh"] == "true"
    assert "正在结转" not in browser.get(address).text


def test_nothing_moves_into_a_plan_that_was_cancelled_meanwhile(large: Plan, people: People) -> None:
    cancel_plan(plan=large, reason="另行部署", by=people.insider)
    run_due()
    assert Item.objects.get().state == "open"
    assert deployment.unfinished_deployment(large) is None


@pytest.mark.parametrize("state", ["waiting", "failed"])
def test_the_page_says_why_the_job_does_not_finish(large: Plan, people: People, state: str) -> None:
    Job.objects.update(state=state, error=DISK_FULL)
    assert gettext(DISK_FULL) in sign_in(people.insider).get(reverse("year_of", args=[large.code])).text


def test_a_long_fault_does_not_leave_the_items_behind(large: Plan) -> None:
    Job.objects.update(attempts=24)
    with patch.object(deployment, "carry_over_items", side_effect=OSError):
        run_due()
    Job.objects.update(due_at=timezone.now())
    run_due()
    assert large.assessments.get().items.count() == 1


@pytest.mark.slow
def test_finished_batches_are_shown_and_not_repeated(large: Plan, people: People) -> None:
    make_assessment(large, people.other_mandate)
    with (
        patch("workflows.jobs.runners.deployment.BATCH", 1),
        patch("workflows.jobs.work.PROGRESS_EVERY", 0),
        patch.object(deployment, "open_reports", side_effect=[None, OSError]),
    ):
        run_due()
    assert '<progress value="1" max="2"' in sign_in(people.insider).get(reverse("year_of", args=[large.code])).text
    Job.objects.update(due_at=timezone.now())
    run_due()
    assert (deployment.unfinished_deployment(large), Item.objects.filter(assessment__plan=large).count()) == (None, 1)
