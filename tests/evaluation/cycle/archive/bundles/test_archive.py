"""A sealed year, its corrections, and what may be destroyed of it."""

import io
import json
import subprocess
import sys
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import pytest
import time_machine
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from django.utils.timezone import localdate
from openpyxl import load_workbook

from evaluation.administration.log.models import LogSeal
from evaluation.base.core.errors import ReasonMissing
from evaluation.base.core.models import AuditEvent, Job
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.archive.actions.filing import file_paper, file_papers
from evaluation.cycle.archive.actions.seal_bundle import ask_for_papers, correct_bundle, report_upward, seal_bundle
from evaluation.cycle.archive.bundles.contents import bundle_entries
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.archive.errors import (
    JobRunning,
    NotFinished,
    NotReportable,
    Sealed,
    StillRunning,
)
from evaluation.cycle.archive.models import Bundle
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.archive.unfinished import going_on, unfinished
from evaluation.cycle.meeting.models import AgendaItem, Meeting, Remark
from evaluation.cycle.meeting.states import RemarkKind
from evaluation.cycle.plan.actions.ending import finish_plan
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.plan.steps import write_steps
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.result.models import Result
from tests.factories import make_assessment
from tests.golden.reading_back import lines_of
from tests.people import People
from workflows.jobs.run import run

SignIn = Callable[[Membership], Client]
UPWARD = {"addressee": "青禾镇人大主席团", "document_number": "青人办〔2026〕9号"}


@pytest.mark.slow
def test_a_sealed_year_proves_itself_and_refuses_change(finished: Assessment, people: People, tmp_path: Path) -> None:
    file_papers(plan=finished.plan, by=people.insider, pdf=False)
    newest = LogSeal.objects.create(congress=people.town, last_event=1, events=1, digest="5" * 64)
    bundle = seal_bundle(plan=finished.plan, by=people.insider)
    path = tmp_path / "bundle.zip"
    with bundle.file.open("rb") as file:
        path.write_bytes(file.read())
    with ZipFile(path) as archive:  # nobody cuts the log off later without contradicting the archive
        assert json.loads(archive.read("manifest.json"))["log_seal"] == newest.digest
    command = [sys.executable, "-m", "documents.bundle", "verify", str(path)]
    assert subprocess.run(command, check=False, capture_output=True).returncode == 0
    with pytest.raises(Sealed):
        seal_bundle(plan=finished.plan, by=people.insider)
    with pytest.raises(ReasonMissing):
        correct_bundle(bundle=bundle, reason=" ", by=people.insider)
    file_paper(plan=finished.plan, kind="agenda", file_name="会议议程.docx", data=b"PK2", by=people.insider)
    correction = correct_bundle(bundle=bundle, reason="补入议程", by=people.insider)
    assert correction.corrects == bundle
    assert correction.sha256 != bundle.sha256
    with pytest.raises(Sealed):
        correct_bundle(bundle=bundle, reason="again", by=people.insider)
    report_upward(plan=finished.plan, by=people.insider)
    assert AuditEvent.objects.filter(action="archive.report_upward").exists()


@pytest.mark.slow
def test_the_same_year_gives_the_same_bytes(finished: Assessment, people: People) -> None:
    file_papers(plan=finished.plan, by=people.insider, pdf=False)
    with time_machine.travel("2026-12-20T10:00:00+08:00", tick=False):
        first = seal_bundle(plan=finished.plan, by=people.insider)
        Bundle.objects.all().delete()
        Plan.objects.update(state=PlanState.RUNNING)
        second = seal_bundle(plan=finished.plan, by=people.insider)
    assert first.sha256 == second.sha256


def test_what_is_open_is_named(plan: Plan, people: People) -> None:
    make_assessment(plan, people.deputy_mandate)
    with pytest.raises(NotFinished) as refused:
        seal_bundle(plan=plan, by=people.insider)
    assert "1名代表" in str(refused.value.facts["open"])
    assert not Bundle.objects.exists()


def test_a_problem_that_nobody_listed_yet_is_reported_upward(finished: Assessment, people: People) -> None:
    """Said at the meeting and not yet an item: the paper must not say that there was none."""
    finished.plan.parameters["stages"]["value"] = ["rectification"]
    finished.plan.save()
    write_steps(finished.plan)
    place = AgendaItem.objects.filter(assessment=finished).first() or AgendaItem.objects.create(
        meeting=Meeting.objects.create(plan=finished.plan, title="述职评议大会", starts_at=timezone.now()),
        assessment=finished,
        order=1,
    )
    Remark.objects.create(
        agenda_item=place, kind=RemarkKind.QUESTION, text="走访偏少", is_problem=True, by=people.insider
    )
    told = presidium_report(finished.plan)
    assert (told.main_problems, told.problems, told.undecided) == ((), 1, 1), "counted, but never in its raw words"


@pytest.mark.slow
def test_open_rectification_is_named_as_going_on_and_holds_up_nothing(
    finished: Assessment, people: People, signed_in: SignIn
) -> None:
    add_item(assessment=finished, source="question", problem="路灯何时能修好？", by=people.insider)
    Result.objects.update(state="announced", notified_at=timezone.now())
    left = unfinished(finished.plan)
    objecting, *rectifying = left.going_on
    assert (left.first, rectifying) == ([], ["未办结的整改事项1项：唐小溪", "列出问题，制定整改措施：唐小溪"])
    assert objecting.startswith("仍可对结果提出异议")
    assert left.running == []
    page = signed_in(people.insider).get(reverse("seal_bundle", args=[finished.plan.code])).content.decode()
    assert page.index("封存后继续办理的事项") < page.index("仍可对结果提出异议") < page.index("未办结的整改事项1项")
    assert seal_bundle(plan=finished.plan, by=people.insider, cut_off=True)


@pytest.mark.slow
def test_open_items_are_given_a_last_day_only_if_each_has_one(finished: Assessment, people: People) -> None:
    day = timezone.localdate() + timedelta(30)
    first, _second = (add_item(assessment=finished, problem=words, by=people.insider) for words in ("路灯", "水渠"))
    finished.items.filter(pk=first.pk).update(due_on=day)
    assert going_on(finished.plan) == ["未办结的整改事项2项：唐小溪"]
    finished.items.update(due_on=day)
    assert "期限至" in going_on(finished.plan)[0]


@pytest.mark.slow
def test_sealing_names_a_running_objection_period_and_does_not_cut_it_off(
    finished: Assessment, people: People, signed_in: SignIn
) -> None:
    Result.objects.update(state="announced", notified_at=timezone.now())
    browser, page = signed_in(people.insider), reverse("seal_bundle", args=[finished.plan.code])
    asked = browser.get(page).content.decode()
    assert "仍可对结果提出异议" in asked
    assert "唐小溪" in asked
    assert "cut_off" not in asked
    finished.plan.meetings.create(title="未闭会的会议", starts_at=timezone.now(), state="under_way")
    assert browser.post(page).status_code == 422
    with pytest.raises(StillRunning):
        seal_bundle(plan=finished.plan, by=people.insider)
    assert not Job.objects.filter(kind="archive.seal_bundle").exists()
    assert browser.post(page, {"cut_off": "on"}).status_code == 302
    assert run(Job.objects.get(kind="archive.seal_bundle").pk)
    finished.plan.refresh_from_db()
    assert finished.plan.state == PlanState.SEALED


@pytest.mark.slow
def test_a_year_is_reported_upward_once_everybody_has_a_result_and_only_once(
    finished: Assessment, people: People, signed_in: SignIn
) -> None:
    waiting = make_assessment(finished.plan, people.other_mandate)
    with pytest.raises(NotReportable):
        report_upward(plan=finished.plan, by=people.insider)
    Assessment.objects.filter(pk=waiting.pk).update(participation="deferred")
    browser, page = signed_in(people.insider), reverse("report_upward", args=[finished.plan.code])
    assert "青禾镇人大主席团" in browser.get(page).content.decode()
    assert browser.post(page, UPWARD | {"reported_on": timezone.localdate()}).status_code == 302
    assert browser.post(page, UPWARD | {"reported_on": timezone.localdate()}).status_code == 409
    assert "青人办〔2026〕9号" in browser.get(reverse("archive", args=[finished.plan.code])).content.decode()


def test_tables_hold_the_figures(finished: Assessment) -> None:
    """A deputy's line adds up to the ballots returned: 20 + 7 + 1 invalid line = 28."""
    Result.objects.update(abstained=0, invalid_rows=1)
    entries = {entry.name: entry for entry in bundle_entries(finished.plan) if entry.name.endswith(".csv")}
    tables = {name: b"".join(entry.content()).decode("utf-8-sig") for name, entry in entries.items()}
    assert "唐小溪,20,7,0,0,0,1,30,28,28,28,28,0,优秀" in tables["测评结果.csv"]


def test_the_report_upward_tells_ballots_and_not_only_attendance(finished: Assessment) -> None:
    Result.objects.update(returned=26, valid=25)
    told = presidium_report(finished.plan)
    assert (told.present, told.issued, told.returned, told.valid) == (28, 28, 26, 25)


def _digests(page: Any) -> str:
    """The page without the places at which a long digest may be broken."""
    return str(page.content.decode()).replace("<wbr>", "")


@pytest.mark.slow
def test_the_pages(finished: Assessment, people: People, signed_in: SignIn) -> None:
    browser, plan = signed_in(people.insider), finished.plan
    parts = [{}, {"about": finished.code}, *({"meeting": meeting.code} for meeting in plan.meetings.all())]
    address = reverse("list_papers", args=[plan.code])
    page = "".join(browser.get(address, part).content.decode() for part in parts)
    for entry in entries(plan):
        assert reverse("paper", args=[plan.code, entry.key]) in page
        word = browser.get(reverse("paper", args=[plan.code, entry.key]))
        assert word.content.startswith(b"PK")
    assert browser.get(reverse("paper", args=[plan.code, "nothing"])).status_code == 404
    browser.post(reverse("file_papers", args=[plan.code]))
    live = browser.get(reverse("archive_progress", args=[plan.code]), headers={"HX-Request": "true"})
    assert live.status_code == 200
    assert browser.get(reverse("archive_progress", args=[plan.code])).status_code == 302
    Job.objects.update(state=Job.State.DONE)
    bundle = seal_bundle(plan=plan, by=people.insider)
    assert bundle.sha256 in _digests(browser.get(reverse("archive", args=[plan.code])))
    download = browser.get(reverse("bundle", args=[bundle.pk]))
    assert download.getvalue().startswith(b"PK")
    for close in download._resource_closers:  # type: ignore[attr-defined]  # response.close() would close the test's database too
        close()
    assert browser.post(reverse("correct_bundle", args=[bundle.pk]), {"reason": "补正"}).status_code == 409
    page = reverse("archive", args=[plan.code])
    assert reverse("report_upward", args=[plan.code]) in browser.get(page).content.decode()
    assert (
        browser.post(
            reverse("report_upward", args=[plan.code]), UPWARD | {"reported_on": timezone.localdate()}
        ).status_code
        == 302
    )
    finish_plan(plan=plan, by=system_membership(plan.congress))
    assert reverse("report_upward", args=[plan.code]) not in browser.get(page).content.decode(), "it is done"
    assert browser.post(reverse("destroy_material", args=[plan.code]), {}).status_code == 422
    assert "2026" in browser.get(reverse("list_archives")).content.decode()


@pytest.mark.slow
def test_sealing_is_never_swallowed_by_work_that_goes_on(
    finished: Assessment, people: People, signed_in: SignIn, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("documents.conversion.libreoffice.find_libreoffice", lambda: None)
    browser, plan = signed_in(people.insider), finished.plan
    page, make, seal = (reverse(name, args=[plan.code]) for name in ("archive", "file_papers", "seal_bundle"))
    live = reverse("archive_progress", args=[plan.code])
    for _press in range(2):
        assert browser.post(make).status_code == 302
    papers = Job.objects.get()  # asked twice, done once
    assert seal not in browser.get(page).content.decode()
    refused = browser.post(seal)  # from a page that was open before
    assert refused.status_code == 409
    assert "生成并留存全部文书" in refused.content.decode()
    assert run(papers.pk)
    # the page that looks on is loaded anew, and sealing is there
    assert browser.get(live, headers={"HX-Request": "true"}).headers["HX-Refresh"] == "true"
    assert seal in browser.get(page).content.decode()
    assert browser.post(seal).status_code == 302
    sealing = Job.objects.exclude(pk=papers.pk).get()
    # one that waits for another attempt is due later than those after it, and still not the last
    Job.objects.filter(pk=papers.pk).update(due_at=sealing.due_at + timedelta(hours=1))
    assert "封存本年档案" in browser.get(page).content.decode()
    assert browser.post(make).status_code == 409
    assert run(sealing.pk)
    assert Bundle.objects.get().sha256 in _digests(browser.get(page))


@pytest.mark.slow
def test_no_correction_is_sealed_while_papers_are_made(finished: Assessment, people: People) -> None:
    bundle = seal_bundle(plan=finished.plan, by=people.insider)
    ask_for_papers(plan=finished.plan, by=people.insider)
    with pytest.raises(JobRunning):
        correct_bundle(bundle=bundle, reason="补正", by=people.insider)


@pytest.mark.slow
def test_the_index_has_real_dates_and_the_bundle_carries_it_as_a_paper(
    finished: Assessment, people: People, signed_in: SignIn
) -> None:
    file_papers(plan=finished.plan, by=people.insider, pdf=False)
    answer = signed_in(people.insider).get(reverse("export_archive_index", args=[finished.plan.code]))
    rows = list(load_workbook(io.BytesIO(answer.content)).worksheets[0].iter_rows(min_row=2, values_only=True))
    assert [row[0] for row in rows] == list(range(1, len(rows) + 1))
    assert {row[4]: str(row[5])[:10] for row in rows}["述职报告（唐小溪）"] == str(localdate())
    assert rows[0][4] == "2026年镇人大代表述职评议工作实施方案"
    word = next(entry for entry in bundle_entries(finished.plan) if entry.name == "归档目录.docx")
    assert any("述职报告（唐小溪）" in line for line in lines_of(b"".join(word.content())))


@pytest.mark.slow
def test_who_sees_what(finished: Assessment, people: People, signed_in: SignIn) -> None:
    plan = finished.plan
    bundle = seal_bundle(plan=plan, by=people.insider)
    reader = signed_in(people.presidium)
    assert reader.get(reverse("archive", args=[plan.code])).status_code == 200
    assert reader.get(reverse("list_papers", args=[plan.code])).status_code == 404
    assert reader.post(reverse("seal_bundle", args=[plan.code])).status_code == 403
    leader = signed_in(people.other_leader)
    deputies = reverse("list_papers", args=[plan.code], query={"sort": "name"})
    assert "唐小溪" in signed_in(people.insider).get(deputies).text
    assert "唐小溪" not in leader.get(deputies).text
    for who in (people.deputy, people.collector, people.stranger, people.superior):
        browser = signed_in(who)
        assert browser.get(reverse("archive", args=[plan.code])).status_code == 404
        assert browser.get(reverse("bundle", args=[bundle.pk])).status_code == 404
        assert browser.get(reverse("list_papers", args=[plan.code])).status_code == 404
