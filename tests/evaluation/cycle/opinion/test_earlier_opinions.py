"""Which of the opinions that counted before there was a gate stay released."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.utils import timezone

from evaluation.base.core.audit import log_event
from evaluation.cycle.archive.models import Paper
from evaluation.cycle.opinion.actions.collecting import close_collection
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.review.models import RecordedStep
from tests.factories import group_opinions, make_assessment, make_plan
from tests.people import People


@pytest.fixture
def about(people: People) -> Assessment:
    return make_assessment(make_plan(people.town), people.deputy_mandate)


def stored(about: Assessment, text: str, days_ago: int = 1, **values: object) -> Opinion:
    day = timezone.localdate() - timedelta(days_ago)
    opinion = Opinion.objects.create(assessment=about, heard_on=day, text=text, **{"channel": "web", **values})
    Opinion.objects.filter(pk=opinion.pk).update(made_on=day)
    return opinion


def file_paper(about: Assessment, kind: str, people: People) -> None:
    whose = None if kind == "forum_record" else about
    Paper.objects.create(plan=about.plan, assessment=whose, kind=kind, sha256="0" * 64, size=1, made_by=people.insider)


def states_after_migrating() -> dict[str, str]:
    import_module("evaluation.cycle.opinion.migrations.0004_earlier_opinions_wait").hold_unread(apps, None)
    return dict(Opinion.objects.values_list("text", "state"))


@pytest.mark.slow
def test_what_the_office_chose_stays_released_and_the_rest_waits(about: Assessment, people: People) -> None:
    log_event(people.insider, "opinion.keep_opinion", stored(about, "采用"))
    group_opinions("路灯", [stored(about, "归并")], people.insider)
    Item.objects.create(assessment=about, problem="路灯", source="opinion", opinion=stored(about, "整改"))
    for text, state in (("未看", "kept"), ("广告", "quarantined"), ("无关", "set_aside")):
        stored(about, text, state=state)
    close_collection(assessment=about, by=people.insider)
    assert states_after_migrating() == {
        "采用": "kept",
        "归并": "kept",
        "整改": "kept",
        "未看": "unread",
        "广告": "quarantined",
        "无关": "set_aside",
    }


@pytest.mark.parametrize(
    ("kind", "printed"),
    [
        ("opinion_summary", {"走访", "座谈", "问题"}),
        ("visit_record", {"走访"}),
        ("forum_record", {"座谈"}),
        ("feedback_letter", {"问题"}),
        ("opinion_form", set()),
    ],
)
def test_a_paper_releases_what_it_printed(about: Assessment, people: People, kind: str, printed: set[str]) -> None:
    stored(about, "走访", channel="visit")
    stored(about, "座谈", channel="forum")
    stored(about, "问题", is_problem=True)
    stored(about, "当天", days_ago=0, channel="visit", is_problem=True)
    stored(make_assessment(about.plan, people.leader_mandate), "别人")
    file_paper(about, kind, people)
    assert {text for text, state in states_after_migrating().items() if state == "kept"} == printed


def test_a_paper_made_after_the_closing_printed_those_of_its_own_day(about: Assessment, people: People) -> None:
    stored(about, "当天", days_ago=0)
    close_collection(assessment=about, by=people.insider)
    file_paper(about, "opinion_summary", people)
    assert states_after_migrating() == {"当天": "kept"}


def test_what_was_passed_on_to_a_unit_stays_released(about: Assessment, people: People) -> None:
    stored(about, "已转")
    RecordedStep.objects.create(assessment=about, step="opinions", day=timezone.localdate(), by=people.insider)
    assert states_after_migrating() == {"已转": "kept"}


@pytest.mark.parametrize("state", ["sealed", "finished"])
def test_a_sealed_year_does_not_change(about: Assessment, state: str) -> None:
    stored(about, "往年")
    Plan.objects.update(state=state)
    assert states_after_migrating() == {"往年": "kept"}
