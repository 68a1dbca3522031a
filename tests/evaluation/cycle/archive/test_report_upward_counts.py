"""The report upward counts deputies as the roster does, and speaks only of the stages that the plan has."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.utils import timezone

from documents.papers import render
from evaluation.base.roster.models import Mandate
from evaluation.cycle.archive.papers.who_reported import who_reported
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.plan.models import Plan
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of


@pytest.fixture
def plan(people):
    plan = make_plan(people.town, year=2025)
    make_result(make_assessment(plan, people.deputy_mandate), ("称职", 20), notified_at=timezone.now())
    Plan.objects.update(term=people.term)
    return Plan.objects.get()


def text_of(report):
    return "".join(lines_of(render(report)))


@pytest.mark.parametrize(
    ("who", "days_later", "fewer", "words"),
    [("other", -1, 1, "现有"), ("other", 0, 1, "现有"), ("other", 1, 0, "述职时有"), ("deputy", 0, 0, "述职时有")],
)
def test_a_deputy_who_has_left_is_not_said_to_be_in_office(plan, people, who, days_later, fewer, words):
    met = timezone.localdate() - timedelta(days=5)
    before = who_reported(plan, met, ())["coverage"]
    leaver = getattr(people, f"{who}_mandate")
    Mandate.objects.filter(pk=leaver.pk).update(ended_on=met + timedelta(days=days_later), end_reason="辞职")
    report = replace(presidium_report(plan), **who_reported(plan, met, ()))
    assert f"{words}{report.coverage.deputies}{before.seated - fewer}名。" in text_of(report)


def test_who_leaves_after_the_report_was_sent_does_not_change_it(plan, people):
    met = timezone.localdate() - timedelta(days=5)
    sent = who_reported(plan, met, (), met + timedelta(days=1))
    Mandate.objects.filter(pk=people.other_mandate.pk).update(ended_on=met + timedelta(days=2), end_reason="辞职")
    assert who_reported(plan, met, (), met + timedelta(days=1)) == sent != who_reported(plan, met, ())


@pytest.mark.parametrize("has_list", [True, False])
def test_a_year_without_rectification_announces_none(plan, has_list):
    raised = {"problems": 3, "undecided": 3, "table_note": "注：问题总数中另有2项未列入本表。"}
    text = text_of(replace(presidium_report(plan), has_list=has_list, **raised))
    assert ("评议中共提出问题3项" in text, "整改安排" in text, "办结数" in text) == (True, has_list, has_list)
