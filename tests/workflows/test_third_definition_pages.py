"""One more file in `workflows/flows` and a preset that names it: guards, to-dos, menu, line and papers follow."""

import sys
from importlib import import_module
from pathlib import Path

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.archive.models import Bundle
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.publishing import record_approval
from evaluation.cycle.plan.errors import NotItsTurn
from evaluation.cycle.plan.hooks import DEFINITIONS
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.schemes import shipped as schemes
from evaluation.cycle.plan.stages import stage_title
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.errors import NotRectified
from evaluation.cycle.report.actions import save_draft
from evaluation.cycle.report.models import DutyReport
from tests.evaluation.cycle.plan.test_plan_pages import as_typed
from tests.evaluation.cycle.result.sheets import typed
from tests.workflows import play
from workflows import flows
from workflows.definitions import FLOWS, defines
from workflows.jobs.run import run_due

NAME = "opinions_first"
ORDER = ("deployment", "opinions", "drafting", "review", "meeting", "feedback", "reporting", "archive")


@pytest.fixture
def third_definition(monkeypatch, tmp_path):
    monkeypatch.setattr(flows, "__path__", [*flows.__path__, str(Path(__file__).parent / "definitions")])
    known = f"{flows.__name__}.{NAME}" in sys.modules
    module = import_module(f"{flows.__name__}.{NAME}")
    if known:
        defines(NAME)(module.OpinionsFirstFlow)
    town = (schemes.PRESETS / "town.toml").read_text(encoding="utf-8")
    (tmp_path / "town.toml").write_text(f'process = "{NAME}"\n{town}', encoding="utf-8")
    monkeypatch.setattr(schemes, "PRESETS", tmp_path)
    yield
    del FLOWS[NAME], DEFINITIONS[NAME]


def is_held(answer):
    return answer.status_code == 409 and str(NotItsTurn.what) in answer.content.decode()


def under_way(office):
    """By the line of the year, which names the definition's stages in its order."""
    stages = office.get(reverse("year"), follow=True).context["year"].stages
    assert [stage["label"] for stage in stages] == [stage_title(stage) for stage in ORDER]
    return [name for name, stage in zip(ORDER, stages, strict=True) if stage["state"] in {"now", "late"}]


@pytest.mark.slow
def test_a_year_follows_a_definition_that_the_product_has_never_seen(third_definition, people, signed_in, committed):
    office = signed_in(people.insider)

    def send(name, row, data=None, by=people.insider):
        with committed():
            return signed_in(by).post(reverse(name, args=[row.code] if row else []), data or {})

    send("create_plan", None, {"scheme": "town", "year": 2026})
    plan = Plan.objects.get()
    assert tuple(office.get(reverse("edit_schedule", args=[plan.code])).context["form"].stages) == ORDER
    ours, other = choose_deputies(plan=plan, mandates=[people.deputy_mandate, people.other_mandate], by=people.insider)
    record_approval(plan=plan, body="主席团会议", decided_on=timezone.localdate(), by=people.insider)
    send("publish_plan", plan, as_typed(office, reverse("publish_plan", args=[plan.code])) | {"reason": "明年述职"})

    # the rules name rectification, the definition does not
    assert "rectification" in plan.parameters["stages"]["value"]
    home = office.get("/").content.decode()
    assert "先听意见" in home
    assert reverse("list_items") not in office.get(reverse("list_reports")).content.decode()
    with pytest.raises(NotRectified):
        add_item(assessment=ours, problem="走访偏少", by=people.insider)

    # opinions before reports, in each group's own time
    assert (play.waiting(plan), under_way(office)) == (["opinionsfirst.opinions"] * 2, ["opinions"])
    for about, deputy in ((ours, people.deputy), (other, people.other_deputy)):
        save_draft(
            report=DutyReport.objects.get(assessment=about), text="一年来走访三十户。", lock_version=0, by=deputy
        )
    assert is_held(send("submit_report", ours, by=people.deputy))
    send("close_collection", ours)
    assert play.waiting(plan) == ["opinionsfirst.opinions", "report.draft"]
    send("reopen_collection", ours, {"reason": "误点"})
    assert play.waiting(plan) == ["opinionsfirst.opinions"] * 2
    send("close_collection", ours)
    assert send("submit_report", ours, by=people.deputy).status_code == 302
    assert is_held(send("submit_report", other, by=people.other_deputy))
    send("close_collection", other)
    send("submit_report", other, by=people.other_deputy)
    assert (play.waiting(plan), under_way(office)) == (["report.review"] * 2, ["review"])

    # the meeting waits for the reports
    sheet = typed({ours: (20, 9, 0, 0), other: (25, 4, 0, 0)})
    assert is_held(send("record_held_meeting", None, sheet))
    for about in (ours, other):
        play.accept(about)
    assert under_way(office) == ["meeting"]
    send("record_held_meeting", None, sheet)
    assert play.waiting(plan) == ["outcome.feed_back"] * 2
    assert is_held(office.get(reverse("report_upward", args=[plan.code])))
    for about in (ours, other):
        send("feed_back", about, {"text": "履职认真。"})

    # the report upward before the archive; nobody acknowledges and nothing is rectified
    assert (play.waiting(plan), under_way(office)) == (["opinionsfirst.report_upward"], ["reporting"])
    assert is_held(send("seal_bundle", plan))
    send("report_upward", plan, as_typed(office, reverse("report_upward", args=[plan.code])))
    assert (play.waiting(plan), under_way(office)) == (["opinionsfirst.archive"], ["archive"])
    ours.items.create(problem="上年遗留", source="self", state="closed")
    kinds = {entry.kind for entry in entries(Plan.objects.get())}
    assert {"opinion_form", "duty_report", "feedback_letter", "presidium_report"} <= kinds
    assert not [kind for kind in kinds if kind.startswith("rectify")]
    send("seal_bundle", plan, {"cut_off": "on"})  # that item outdates the report that was sent
    with committed():
        run_due()
    assert (Bundle.objects.count(), Plan.objects.get().state, play.waiting(plan)) == (1, PlanState.FINISHED, [])
