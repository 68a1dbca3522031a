"""Every page calls the same people late, and only for what is theirs to do."""

from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.models import Todo
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.actions.items import hand_in_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.papers.items import rectify_ledger
from evaluation.cycle.rectification.queries import overdue
from evaluation.cycle.result.actions import raise_objection
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import last_day_to_object
from tests.golden.reading_back import lines_of
from tests.people import sign_in
from tests.workflows import play
from tests.workflows.test_outliving import planned
from workflows.jobs.runners.expiry import expire_answers
from workflows.overview.subordinates import progress_of_subordinates
from workflows.overview.year import Year
from workflows.overview.year_charts import YearCharts

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def clock():
    with time_machine.travel("2026-12-29 09:00+08:00", tick=False) as clock:
        yield clock


def year_of(plan, people):
    return Year(Plan.objects.get(pk=plan.pk), people.insider)


def late_deputies(plan, people):
    """Return their names, after checking that the year's figure and the superior's agree."""
    year = year_of(plan, people)
    names = [line.subject.name for line in year.lines if line.is_late]
    (below,) = (line for line in progress_of_subordinates(people.superior) if line.code == plan.code)
    assert (year.counts["late"], below.late) == (len(names), len(names))
    return names


def state_of(label, plan, people):
    return next(stage["state"] for stage in year_of(plan, people).stages if stage["label"] == label)


def hear_all(plan):
    play.reports_done(plan)
    play.opinions_done(plan)
    for about in plan.assessments.all():
        play.meeting_held(plan, about.group)
    for about in plan.assessments.all():
        play.notified(about)


def test_a_report_that_waits_for_its_review_makes_no_deputy_late(town_plan, ours, other, people):
    assert len(late_deputies(town_plan, people)) == 2
    play.hand_in(ours)
    assert late_deputies(town_plan, people) == [other.subject.name]
    assert state_of("撰写述职报告", town_plan, people) == "late"


def test_work_that_waits_for_its_sign_off_is_the_offices_to_do(town_plan, ours, other, people):
    town_plan.parameters["sign_off"]["value"] = True
    town_plan.save()
    town_plan.assessments.update(reviewer=None)
    hear_all(town_plan)
    done = planned(ours, people, "答复偏慢", days=-9)
    planned(other, people, "走访偏少", days=-9)
    hand_in_item(item=done, text="已走访", by=people.deputy)
    listed = [item.assessment.subject.name for item in overdue(timezone.localdate())]
    assert late_deputies(town_plan, people) == listed == [other.subject.name]
    home = sign_in(people.insider).get("/").context["home"]
    (url,) = (line.url for line in home.todos if "销号" in line.title)
    assert url == reverse("progress_sheet", args=[town_plan.code])


def test_a_problem_is_overdue_everywhere_once_its_measure_is_late(town_plan, ours, people, clock):
    hear_all(town_plan)
    add_item(assessment=ours, problem="答复偏慢", by=people.insider)
    last = Todo.objects.get(kind="rectification.plan_items").due_on
    clock.shift(last - timezone.localdate())
    assert (late_deputies(town_plan, people), overdue(last).count()) == ([], 0)
    clock.shift(timedelta(days=1))
    listed = [item.assessment.subject.name for item in overdue(timezone.localdate())]
    assert late_deputies(town_plan, people) == listed == [ours.subject.name]
    clerk = sign_in(people.insider)
    assert "已逾期1天" in clerk.get(reverse("list_items"), {"show": "overdue"}).text
    assert "逾期1项" in clerk.get("/rectification/overview/").text
    assert [row.outcome for row in rectify_ledger(town_plan).items] == ["待定措施，已逾期"]
    report = clerk.get(f"/papers/{town_plan.code}/upward/")
    assert "有1项已逾期" in "".join(lines_of(report.getvalue()))


def test_a_time_to_object_and_an_open_objection_make_nobody_late(town_plan, ours, people, clock):
    hear_all(town_plan)
    raise_objection(result=Result.objects.get(assessment=ours), text="票数有误。", by=people.deputy)
    clock.shift(timedelta(days=40))
    assert (late_deputies(town_plan, people), state_of("结果反馈", town_plan, people)) == ([], "now")


def test_the_task_to_reply_is_kept_through_sealing_until_its_day(town_plan, ours, people, clock):
    hear_all(town_plan)
    seal_bundle(plan=town_plan, by=people.insider, cut_off=True)
    last = last_day_to_object(Result.objects.get(assessment=ours))
    assert "确认结果或提出异议" in sign_in(people.deputy).get("/").text
    clock.shift(last - timezone.localdate() + timedelta(days=1))
    expire_answers()
    assert "outcome.acknowledge" not in play.waiting(town_plan)


def test_sealing_without_the_letter_starts_the_time_to_object(town_plan, ours, people, clock):
    for rule, value in (("announce", "on_the_spot"), ("hands_over_letters", True)):
        town_plan.parameters[rule]["value"] = value
    town_plan.save()
    hear_all(town_plan)
    clock.shift(timedelta(days=40))
    assert last_day_to_object(Result.objects.get(assessment=ours)) is None
    seal_bundle(plan=Plan.objects.get(pk=town_plan.pk), by=people.insider, cut_off=True)
    assert last_day_to_object(Result.objects.get(assessment=ours)) > timezone.localdate()


def test_a_collection_that_closed_without_opinions_is_complete(town_plan, people):
    play.opinions_done(town_plan)
    assert dict(YearCharts(year_of(town_plan, people)).progress["rows"])["已征求意见"] == [2, 0]


def test_a_deputy_who_sees_only_the_own_result_has_one_page_for_it(town_plan, ours, people):
    hear_all(town_plan)
    address = reverse("results", args=[ours.agenda_items.get().meeting.code])
    assert sign_in(people.deputy).get(address).url == reverse("result", args=[ours.code])
    assert sign_in(people.insider).get(address).status_code == 200
