"""A year whose meetings were held on paper goes on as after a poll, and no page or paper claims more."""

import zipfile
from dataclasses import replace

import pytest
from django.urls import reverse

from documents.bundle.verify import verify
from documents.papers import render
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.meeting.papers.minutes import meeting_record, meeting_summary
from evaluation.cycle.result.actions import acknowledge_result
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import result_sheet
from evaluation.cycle.result.tally.actions import correct_tally, record_held_meeting, sheet_of
from evaluation.cycle.result.tally.signed_sheet import RatedDeputy
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
from tests.golden.reading_back import lines_of
from tests.workflows.play import waiting

pytestmark = pytest.mark.slow
CLAIMS = (
    "校验码",
    "票册",
    "手机",
    "零票",
    "签到",
    "依次",
    "上午0",
    "0:00",
    "系统汇总",
    "宣布散会",
    "通过了监票人",
    "会上未对",
)
NAMED = ("tally_sheet", "result_sheet", "meeting_record", "meeting_summary", "feedback_letter", "result_bulletin")


def said(paper):
    return "\n".join(lines_of(render(paper)))


def test_a_county_year_goes_on_from_a_sheet_and_its_papers_claim_no_more(county_plan, people, signed_in):
    ours, other = (county_plan.assessments.get(mandate=m) for m in (people.deputy_mandate, people.other_mandate))
    clerk, door = signed_in(people.insider), reverse("record_held_meeting")
    assert all(door in clerk.get(page).text for page in ("/", reverse("meetings")))
    sheet = signed_sheet([ours, other], held_on=days_ago(0), announced_at_meeting=True, notified_on=days_ago(0))
    sheet = replace(sheet, deputies=(RatedDeputy(ours, "oral"), RatedDeputy(other, "written")))
    tally = record_held_meeting(plan=county_plan, sheet=sheet, by=people.insider)
    meeting = tally.meeting
    assert waiting(county_plan) == ["outcome.acknowledge"] * 2
    assert door not in clerk.get("/").text
    papers = {
        entry.kind: said(entry.facts()) for entry in entries(county_plan) if entry.meeting_code or entry.kind in NAMED
    }
    del papers["host_script"]  # what the chair is to say, and no account of what was said
    unnamed = papers.pop("news_brief") + papers.pop("comment_outline")
    assert [claim for claim in CLAIMS if claim in unnamed] == []
    assert set(papers) == set(NAMED)
    for kind, text in papers.items():
        assert ("人工计票" in text) == kind.endswith("sheet"), kind
        assert not [claim for claim in CLAIMS if claim in text], kind
    for words in (
        "应到32人，实到31人",
        "会议听取了唐小溪的述职报告。",
        "阿依古丽·买买提以书面形式述职",
        "监票人简票",
        "已当场宣布",
        "唐小溪 | 20 |",
    ):
        assert words in papers["meeting_record"]
    for name in ("meeting", "results"):
        assert "人工计票" in clerk.get(reverse(name, args=[meeting.code])).text
    for name in ("wall", "run_sheet", "attendees", "minutes", "desk", "speaker_clock"):
        assert clerk.get(reverse(name, args=[meeting.code])).status_code in {200, 409}

    for result, deputy in zip(Result.objects.all(), (people.deputy, people.other_deputy), strict=True):
        acknowledge_result(result=result, by=deputy)
    assert not [kind for kind in waiting(county_plan) if kind.startswith(("outcome.ack", "report.", "cycle.count"))]
    without = replace(signed_sheet([ours], best=21), announced_at_meeting=True, notified_on=days_ago(0))
    correct_tally(meeting=meeting, corrects=tally.pk, sheet=without, reason="录错一行", by=people.insider)
    assert waiting(county_plan) == ["outcome.acknowledge", "outcome.tell_again", "report.draft"], "one is unheard"
    meeting.refresh_from_db()
    for paper in (result_sheet, meeting_record, meeting_summary):
        text = said(paper(meeting))
        assert "更正，原因：录错一行" in text
        assert ("| 21票" if paper is result_sheet else "| 21 |") in text


def test_two_groups_with_the_same_figures_are_sealed_without_a_ballot_book(
    town_plan, ours, other, people, signed_in, tmp_path
):
    for assessment in (ours, other):
        sheet = signed_sheet([assessment], notified_on=days_ago(0))
        tally = record_held_meeting(plan=town_plan, sheet=sheet, by=people.insider)
        assert (tally.meeting.group, sheet_of(tally)) == (assessment.group, sheet)
    assert waiting(town_plan) == ["outcome.acknowledge"] * 2
    assert signed_in(people.teller).get(reverse("wall", args=[tally.meeting.code])).context["scene"].result is None
    assert "| 20 |" not in said(meeting_record(tally.meeting)), "told in private"
    upward = said(next(entry for entry in entries(town_plan) if entry.key == "upward").facts())
    assert "收回60张" in upward
    assert "2个代表小组分别召开" in upward
    sealed = tmp_path / "sealed.zip"
    file_papers(plan=town_plan, by=people.insider, pdf=False)
    better = signed_sheet([other], best=21, notified_on=days_ago(0))
    correct_tally(meeting=tally.meeting, corrects=tally.pk, sheet=better, reason="误录", by=people.insider)
    filed_again = {paper.kind for paper in file_papers(plan=town_plan, by=people.insider, pdf=False)}
    assert {"meeting_record", "feedback_letter"} <= filed_again
    with seal_bundle(plan=town_plan, by=people.insider, cut_off=True).file.open("rb") as file:
        sealed.write_bytes(file.read())
    with zipfile.ZipFile(sealed) as bundle:
        names = bundle.namelist()
        sheets = ["".join(lines_of(bundle.read(name))) for name in names if "测评结果报告单" in name]
    # the sheet of each group, and the correction of one
    assert sorted(("21票" in text, "更正" in text) for text in sheets) == [(False, False), (False, False), (True, True)]
    assert not [name for name in names if "票册" in name]
    assert not verify(sealed)
