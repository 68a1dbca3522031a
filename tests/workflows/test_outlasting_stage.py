"""A stage that is done outside the product, and does not hold up the sealing, is one change to one flow file.

The tests add the example of `docs/develop/add-a-process.md` to a copy of the yearly flow.
"""

import sys
from datetime import date
from importlib import import_module
from pathlib import Path

import pytest
import time_machine
from django.core.exceptions import ImproperlyConfigured
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.models import Todo
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.plan.actions.editing import record_paper_stages
from evaluation.cycle.plan.actions.ending import cancel_plan
from evaluation.cycle.plan.errors import NotUnderWay, WrongPaperStages
from evaluation.cycle.plan.hooks import DEFINITIONS
from evaluation.cycle.plan.models import Plan, ScheduleEntry
from evaluation.cycle.plan.papers.scheme import implementation_plan
from evaluation.cycle.plan.processes import stages_of
from evaluation.cycle.plan.stages import After, DefinedStage, MenuLine
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.result.tally.actions import record_held_meeting
from evaluation.outcomes.appraisal.commending.actions import commend
from tests.evaluation.cycle.result.sheets import signed_sheet
from workflows import conditions, flows
from workflows.definitions import FLOWS
from workflows.management.upgrading import refresh_todos
from workflows.nodes import FlowStep
from workflows.overview.year import Year
from workflows.position import follow

pytestmark = pytest.mark.slow
NAME = "reporting_back"
STAGE = """
from evaluation.cycle.plan.stages import After

REPORT_BACK = DefinedStage(
    "report_back_to_voters",
    "向选民回告",
    MenuLine("向选民回告", "record_paper_stages"),
    Wording("回告选民", "向选民报告整改情况。"),
    due=After(Stage.MEETING, months=3),
    holds_sealing=False,
)
"""
STEP = """.Next(this.report_back)

    report_back = _early(
        "向选民回告整改情况", stage=REPORT_BACK, who=the_organiser, beside=["feedback", "comments"]
    ).Next(this.is_rectified)"""
MET_ON = date(2026, 11, 30)
DUE_ON = date(2027, 2, 28)


@pytest.fixture
def add_the_stage(monkeypatch, tmp_path):
    """Return a function that moves every plan to the changed flow, as an upgrade would."""
    source = Path(flows.cycle.__file__).read_text(encoding="utf-8")
    source = source.replace(".Next(this.is_rectified)", STEP).replace("class CycleFlow", "class ReportingBackFlow")
    source = source.replace("@defines(Process.CYCLE)", f'{STAGE}\n@defines("{NAME}")')
    (tmp_path / f"{NAME}.py").write_text(source, encoding="utf-8")
    monkeypatch.setattr(flows, "__path__", [*flows.__path__, str(tmp_path)])
    monkeypatch.setattr("documents.conversion.libreoffice.find_libreoffice", lambda: None)
    is_known = f"{flows.__name__}.{NAME}" in sys.modules
    module = import_module(f"{flows.__name__}.{NAME}")
    if is_known:
        module.defines(NAME)(module.ReportingBackFlow)

    def upgrade():
        Plan.objects.update(process=NAME)
        for plan in Plan.objects.all():
            follow(plan.pk)
        refresh_todos(using="default", plan=["a migration"])
        return Plan.objects.get()

    with time_machine.travel("2026-12-29 09:00+08:00"):
        yield upgrade
    del FLOWS[NAME], DEFINITIONS[NAME]


def hold_the_meeting(plan, by):
    before = dict.fromkeys(["drafting", "review"], date(2026, 11, 1))
    plan = record_paper_stages(plan=plan, on_paper=before, by=by)
    sheet = signed_sheet(list(plan.assessments.all()), held_on=MET_ON, notified_on=MET_ON)
    record_held_meeting(plan=plan, sheet=sheet, by=by)
    return Plan.objects.get()


def finish(plan, by):
    decision = {"mandates": [], "decided_by": "主任会议", "decided_on": timezone.localdate()}
    commend(congress=plan.congress, year=plan.year, term=plan.term, by=by, **decision)
    seal_bundle(plan=plan, by=by, cut_off=True)
    report_upward(plan=Plan.objects.get(), by=by)
    return Plan.objects.get()


def asked():
    return list(Todo.objects.filter(kind="reportingback.report_back").values_list("role", "due_on"))


def on_the_timeline(by):
    lines = Year(Plan.objects.get(), by).stages
    return next(((line["state"], line["when"]) for line in lines if line["label"] == "向选民回告"), None)


def test_it_is_asked_for_after_the_meeting_and_stays_open_in_the_finished_year(
    county_plan, add_the_stage, people, signed_in
):
    by, plan = people.insider, add_the_stage()
    assert (asked(), on_the_timeline(by)) == ([], ("next", None))
    plan = hold_the_meeting(plan, by)
    assert asked() == [("organiser", DUE_ON)]
    plan = finish(plan, by)
    assert (plan.state, asked(), on_the_timeline(by)) == (PlanState.FINISHED, [("organiser", DUE_ON)], ("now", DUE_ON))

    office, page = signed_in(by), reverse("record_paper_stages", args=[plan.code])
    assert page in office.get(reverse("my_todos")).content.decode()
    assert office.get(page).context["form"].paper_stages == ("report_back_to_voters",)
    typed = {"report_back_to_voters__done": "on", "report_back_to_voters__day": "2026-12-28"}
    assert office.post(page, {"lock_version": plan.lock_version, **typed}, follow=True).status_code == 200
    assert (asked(), on_the_timeline(by)) == ([], ("done", date(2026, 12, 28)))
    assert Plan.objects.get().on_paper == {**plan.on_paper, "report_back_to_voters": "2026-12-28"}

    record_paper_stages(plan=Plan.objects.get(), on_paper={}, by=by)
    assert (asked(), Plan.objects.get().on_paper) == ([("organiser", DUE_ON)], plan.on_paper)
    with pytest.raises(WrongPaperStages):
        record_paper_stages(plan=Plan.objects.get(), on_paper={"drafting": date(2026, 10, 1)}, by=by)
    with pytest.raises(WrongPaperStages):
        record_paper_stages(plan=Plan.objects.get(), on_paper={"report_back_to_voters": date(2026, 11, 29)}, by=by)


def test_it_has_its_menu_line_and_its_row_in_the_paper_without_a_migration(county_plan, add_the_stage):
    plan = add_the_stage()
    assert [stage.key for stage in stages_of(plan)][3:6] == ["meeting", "report_back_to_voters", "commendation"]
    row = implementation_plan(plan).schedule[-1]
    assert (row.stage, row.period, row.work) == ("回告选民", "述职评议后3个月内", "向选民报告整改情况。")
    ScheduleEntry(plan=plan, stage="report_back_to_voters", starts_on=MET_ON, due_on=DUE_ON).full_clean()


def test_dates_that_the_office_gives_it_replace_the_counted_deadline(county_plan, add_the_stage, people):
    county_plan.schedule.create(stage="report_back_to_voters", starts_on=MET_ON, due_on=date(2027, 1, 15))
    hold_the_meeting(add_the_stage(), people.insider)
    assert asked() == [("organiser", date(2027, 1, 15))]


def test_a_cancelled_year_does_not_ask_for_it(county_plan, add_the_stage, people):
    cancel_plan(plan=hold_the_meeting(add_the_stage(), people.insider), reason="另行安排", by=people.insider)
    assert asked() == []


def test_a_year_that_was_sealed_before_the_flow_had_it_does_not_get_it(county_plan, add_the_stage, people):
    finish(hold_the_meeting(county_plan, people.insider), people.insider)
    plan = add_the_stage()
    assert (asked(), on_the_timeline(people.insider)) == ([], None)
    with pytest.raises(NotUnderWay):
        record_paper_stages(plan=plan, on_paper={}, by=people.insider)


def test_only_a_stage_that_is_done_outside_the_product_can_outlast_the_sealing():
    stage = DefinedStage("late", "", MenuLine("", "plan"), holds_sealing=False)
    with pytest.raises(ImproperlyConfigured):
        FlowStep("", stage=stage, over=conditions.counted)


def test_a_deadline_counts_months_and_then_days():
    assert After("meeting", months=3, days=2).counted_from(MET_ON) == date(2027, 3, 2)
