"""Letters that are ready before the talk, and an archive that invents no record and names what it lacks."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.cycle.archive.actions import filing
from evaluation.cycle.archive.actions.filing import to_be_filed
from evaluation.cycle.archive.catalogue import entries, find
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.tally.actions import record_held_meeting
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.factories import make_assessment, open_report
from tests.golden.reading_back import lines_of
from tests.people import sign_in

pytestmark = pytest.mark.slow


def said(paper):
    return "\n".join(lines_of(render(paper)))


def filed_kinds():
    plan = Plan.objects.get()
    return {entry.kind for entry in to_be_filed(plan, entries(plan))}


def test_a_letter_can_be_printed_before_the_talk_and_is_not_made_at_sealing(finished, people):
    Result.objects.update(notified_at=None, state="graded")
    Opinion.objects.create(
        assessment=finished, channel="visit", heard_on=date(2026, 11, 12), text="常到村里走访。", is_praise=True
    )
    key = f"feedback_letter-{finished.code}"
    letter = find(Plan.objects.get(), key).facts()
    assert (letter.made_on, "选民肯定的方面\n常到村里走访。\n" in said(letter)) == (None, True)
    assert "feedback_letter" not in filed_kinds()
    address = reverse("paper", args=[finished.plan.code, key])
    assert address in sign_in(people.insider).get(reverse("result", args=[finished.code])).text
    assert sign_in(people.deputy).get(address).status_code in {403, 404}


def test_sealing_makes_no_record_of_a_forum_or_a_visit(finished, people):
    for channel in ("forum", "visit"):
        Opinion.objects.create(
            assessment=finished, channel=channel, heard_on=date(2026, 11, 12), text="路灯不亮", collector=people.insider
        )
    records = {"forum_record", "visit_record"}
    assert records <= {entry.kind for entry in entries(Plan.objects.get())}
    assert filed_kinds() & {*records, "opinion_summary"} == {"opinion_summary"}


def test_the_archive_makes_only_the_record_of_a_visit_that_somebody_asked_for(finished, people):
    for channel, day in (("forum", 12), ("visit", 12), ("visit", 13)):
        Opinion.objects.create(
            assessment=finished, channel=channel, heard_on=date(2026, 11, day), text="灯不亮", collector=people.insider
        )
    clerk, code = sign_in(people.insider), finished.plan.code
    assert "走访记录" not in clerk.get(reverse("seal_bundle", args=[code])).text
    clerk.get(reverse("paper", args=[code, f"visit_record-{finished.code}-1"]))
    assert filed_kinds() & {"visit_record", "forum_record"} == {"visit_record"}
    assert finished.plan.papers.filter(kind="visit_record").count() == 1


def test_a_paper_that_is_downloaded_while_the_year_is_filed_gets_its_pdf(
    finished, people, monkeypatch, django_capture_on_commit_callbacks
):
    plan, clerk = Plan.objects.get(), sign_in(people.insider)
    Item.objects.create(assessment=finished, problem="走访偏少", source="self")
    downloads = [reverse("paper", args=[plan.code, "ledger"])]

    def convert(files, **_how):
        if downloads:
            with django_capture_on_commit_callbacks(execute=True):
                clerk.get(downloads.pop())
        return [b"%PDF-1.7" + data for data in files]

    monkeypatch.setattr(filing, "BATCH", 1)
    monkeypatch.setattr(filing, "to_pdf", convert)
    monkeypatch.setattr(filing, "why_no_archival_pdf", str)
    filing.file_papers(plan=plan, by=people.insider)
    word, pdf = plan.papers.filter(kind="rectify_ledger").order_by("pk")
    assert (word.copies.exists(), pdf.file_name.endswith(".pdf")) == (True, True)


def test_the_sealing_page_names_whose_report_stayed_a_draft(plan, people):
    about = make_assessment(plan, people.deputy_mandate)
    open_report(assessment=about, by=people.insider)
    record_held_meeting(plan=plan, sheet=signed_sheet([about]), by=people.insider)
    Result.objects.update(state="acknowledged", notified_at=timezone.now())
    clerk, page = sign_in(people.insider), reverse("seal_bundle", args=[plan.code])
    assert "唐小溪" in clerk.get(page).text.partition("以下报告没有提交")[2].partition("</ul>")[0]
    DutyReport.objects.update(state="submitted")
    assert "以下报告没有提交" not in clerk.get(page).text


def test_only_the_own_body_gets_the_list_of_measures(finished):
    Item.objects.create(assessment=finished, problem="走访偏少", measure="每月走访", source="self", state="under_way")
    assert "唐小溪 | 走访偏少 | 每月走访" in said(presidium_report(Plan.objects.get()))
    plan = Plan.objects.get()
    plan.parameters["report_to_name"] = {"value": "临江市人大常委会", "source": "local"}
    assert [words for words in ("每月走访", "附件2") if words in said(presidium_report(plan))] == []
