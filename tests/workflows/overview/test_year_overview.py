"""The year at a glance: who is late, what was published, and who may see it."""

from collections.abc import Callable, Iterator
from datetime import timedelta
from io import BytesIO

import openpyxl
import pytest
import time_machine
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.utils.timezone import localdate

from evaluation.base.core.models import Notice
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.assessments import defer_assessment
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from tests.people import People, make_deputy
from tests.workflows import play
from tests.workflows.conftest import Committed
from workflows.jobs.runners.expiry import escalate_overdue

SignedIn = Callable[[Membership], Client]


@pytest.fixture(autouse=True)
def _november() -> Iterator[None]:
    with time_machine.travel("2026-11-18 09:00+08:00", tick=False):
        yield


def test_the_year_shows_every_deputy_and_marks_the_late(
    town_plan: Plan, ours: Assessment, people: People, signed_in: SignedIn
) -> None:
    client = signed_in(people.insider)
    assert client.get("/year/").headers["Location"] == f"/year/{town_plan.code}/"
    with time_machine.travel("2026-11-21 09:00+08:00", tick=False):
        answer = signed_in(people.insider).get(f"/year/{town_plan.code}/")
    rows = list(answer.context["table"].data)
    assert {row.mandate.deputy.distinct_name for row in rows} == {"唐小溪", "阿依古丽·买买提"}
    assert all(row.is_late for row in rows)
    assert answer.context["year"].counts["late"] == 2
    assert "<svg" in answer.content.decode()


def test_a_leader_sees_the_own_group(town_plan: Plan, people: People, signed_in: SignedIn) -> None:
    answer = signed_in(people.colleague).get(f"/year/{town_plan.code}/")
    assert [row.mandate.deputy.distinct_name for row in answer.context["table"].data] == ["唐小溪"]


def test_the_superior_sees_progress_but_no_opinions(town_plan: Plan, people: People, signed_in: SignedIn) -> None:
    answer = signed_in(people.superior).get(f"/year/{town_plan.code}/")
    assert "opinions" not in answer.context["table"].columns.names()
    assert signed_in(people.superior).get(f"/year/{town_plan.code}/results.xlsx").status_code == 404


def test_one_press_reminds_once_a_day(town_plan: Plan, people: People, signed_in: SignedIn) -> None:
    client, address = signed_in(people.insider), f"/year/{town_plan.code}/remind/"
    page = client.get(address)
    assert "唐小溪" in page.content.decode()
    assert not Notice.objects.exists(), "looking sends nothing"
    for _ in range(2):
        assert client.post(address, {"todo": [one.line.todo.pk for one in page.context["awaited"]]}).status_code == 302
    assert Notice.objects.filter(user=people.deputy.user).count() == 1


@pytest.mark.slow
def test_the_results_are_a_table(county_plan: Plan, people: People, signed_in: SignedIn, committed: Committed) -> None:
    with committed():
        play.reports_done(county_plan)
    play.meeting_held(county_plan)
    answer = signed_in(people.insider).get(f"/year/{county_plan.code}/results.xlsx")
    sheet = openpyxl.load_workbook(BytesIO(answer.content)).active
    assert sheet is not None
    assert sheet["A2"].value == "唐小溪"
    assert "称职" in [cell.value for cell in sheet[2]]


@pytest.mark.slow
def test_the_overview_asks_as_much_for_many_deputies_as_for_few(
    people: People, signed_in: SignedIn, town_plan: Plan
) -> None:
    client, address = signed_in(people.insider), f"/year/{town_plan.code}/"
    client.get(address)
    with CaptureQueriesContext(connection) as few:
        client.get(address)
    mandates = [make_deputy(people.town, people.term, f"代表{n}", group=people.first_group) for n in range(60)]
    Assessment.objects.bulk_create(
        Assessment(plan=town_plan, mandate=mandate, group=people.first_group) for mandate in mandates
    )
    with CaptureQueriesContext(connection) as many:
        client.get(address)
    assert len(many) == len(few)
    assert len(many) <= 15


@pytest.mark.slow
def test_a_deferral_leaves_the_line_with_its_reason(
    town_plan: Plan, ours: Assessment, people: People, signed_in: SignedIn
) -> None:
    defer_assessment(assessment=ours, reason="住院", by=people.insider)
    assert "住院" in signed_in(people.insider).get(f"/year/{town_plan.code}/").content.decode()


@pytest.mark.slow
def test_overdue_rectification_is_seen_where_the_organiser_looks(
    town_plan: Plan, ours: Assessment, people: People, signed_in: SignedIn
) -> None:
    by = people.insider
    item = add_item(assessment=ours, source="question", problem="走访选民偏少", by=by)
    due_on = localdate() - timedelta(days=30)
    plan_item(item=item, measure="每月走访", responsible="唐小溪", due_on=due_on, lock_version=0, by=by)
    assert escalate_overdue() == 1
    client = signed_in(by)
    assert "走访选民偏少" in client.get("/").content.decode()
    assert "0/1，已上报提醒" in client.get(f"/year/{town_plan.code}/").content.decode()
    assert "逾期未办，已上报提醒" in client.get(f"/rectification/{item.code}/").content.decode()


@pytest.mark.slow
def test_a_superior_sees_progress_and_what_was_published(
    town_plan: Plan, ours: Assessment, people: People, signed_in: SignedIn
) -> None:
    play.hand_in(ours)
    play.accept(ours)
    page = signed_in(people.superior).get("/subordinates/").content.decode()
    assert "青禾镇人大" in page
    assert "1/2" in page
    assert "白石镇人大" in page
    assert "尚未发布方案" in page
    assert "一年来，我走访选民三十户" not in page
    assert "/subordinates/" in signed_in(people.superior).get("/").content.decode()
    assert "/subordinates/" not in signed_in(people.insider).get("/").content.decode()
    create_plan(congress=people.neighbour, scheme="town", year=2026, title="未发布的方案", by=people.stranger)
    assert "未发布的方案" not in signed_in(people.superior).get("/subordinates/").content.decode()


@pytest.mark.slow
def test_nobody_is_late_on_the_last_day(town_plan, ours, people, signed_in):
    for day, late in ((19, 0), (20, 0), (21, 2)):
        with time_machine.travel(f"2026-11-{day} 09:00+08:00", tick=False):
            answer = signed_in(people.insider).get(f"/year/{town_plan.code}/")
        assert answer.context["year"].counts["late"] == late
        assert ("state late" in answer.text.partition("各代表进度")[2]) is bool(late)
