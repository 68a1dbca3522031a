"""An office with one account and no roster leads names alone from the plan to the sealed archive."""

import io
import re
from datetime import date, timedelta

import pytest
from django.urls import resolve, reverse
from django.utils import timezone
from openpyxl import load_workbook

from documents.bundle.verify import verify
from documents.papers import render
from documents.tables import MEDIA_TYPE
from evaluation.base.core.models import Recording, Todo
from evaluation.base.core.recording import recording
from evaluation.base.roster.models import Congress, Deputy, Term
from evaluation.base.roster.seats.reported import reported_years
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.meeting.actions.attendees import fill_attendees, invite_attendees, resolve_namesakes
from evaluation.cycle.meeting.actions.change import correct_name
from evaluation.cycle.meeting.actions.prepare import create_meeting, set_agenda
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.opinion.actions.collecting import add_opinion, close_collection
from evaluation.cycle.plan.actions.bare_names import add_name
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.tie_names import tie_names
from evaluation.cycle.rectification.actions.items import hand_in_item, plan_item, sign_off_item
from evaluation.cycle.rectification.actions.lists import add_item, close_list
from evaluation.cycle.report.actions import accept_report, save_draft, submit_report
from evaluation.cycle.result import actions as results
from evaluation.cycle.result.follow_up.actions import record_talk
from evaluation.cycle.result.tally.actions import record_held_meeting
from tests.architecture.reading import Page
from tests.evaluation.cycle.meeting.hall import Hall
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.factories import publish, released
from tests.golden.reading_back import lines_of
from tests.people import join, make_deputy, make_user

BLANK = re.compile(r"\bNone\b|（\s*）|选区：\s*$|小组：\s*$|职务：\s*$|：[，。、]|^[，、]", re.MULTILINE)
LISTS = ("list_plans", "list_reports", "list_opinions", "meetings", "list_items", "list_recordings", "figures")
IN_THE_HALL = ("attendees", "desk", "run_sheet", "wall")
NAMING = (
    "plan", "assessment", "year_of", "year_of as Excel", "report", "meeting", "results",
    "result", "talks", "list_of_items", "list_items", "export_results", "list_opinions", "item", "tie_names",
    "find", "list_reports", "list_recordings",
)  # fmt: skip


def pages_of(client, paths, codes=()):
    """One page of each name, from these along the links that concern these rows, with Excel files as text."""
    waiting, pages = list(paths), {}
    while waiting:
        path = waiting.pop(0)
        name = resolve(path.partition("?")[0]).view_name + " as Excel" * ("format=xlsx" in path)
        if name in pages or "pdf" in path:
            continue
        answer = client.get(path)
        assert answer.status_code in {200, 302, 409}, path
        pages[name] = ""
        if answer.streaming:
            b"".join(answer.streaming_content)
        elif answer.get("Content-Type") == MEDIA_TYPE:
            rows = load_workbook(io.BytesIO(answer.content)).active.values
            pages[name] = " ".join(str(cell) for row in rows for cell in row if cell is not None)
        elif answer.status_code == 200 and answer["Content-Type"].startswith("text/html"):
            page = Page(path, answer.text)
            pages[name] = " ".join(page.words)
            waiting += sorted(link for link in page.links() if "xlsx" in link or any(code in link for code in codes))
    return pages


def facts_of(plan):
    """What the last paper of each kind is made from."""
    return {kind: entry.facts() for kind, entry in {entry.kind: entry for entry in entries(plan)}.items()}


def vote_by_phone(plan, rated, clerk, browser):
    """The first of the rated votes too, and is asked about as a namesake."""
    meeting = create_meeting(plan=plan, title="述职评议会", place="礼堂", starts_at=timezone.now(), by=clerk)
    set_agenda(meeting=meeting, assessments=rated, by=clerk)
    voters = [Invitee(name, votes=True) for name in ("路无册", *(f"选民{each}" for each in "甲乙丙丁戊己"))]
    invite_attendees(meeting=meeting, people=voters, by=clerk)
    fill_attendees(meeting=meeting, by=clerk)
    voter, reporter = meeting.attendees.filter(name__startswith="路无册")
    resolve_namesakes(attendee=voter, other=reporter, same=True, by=clerk)
    correct_name(meeting=meeting, was="安无藉", now="安无籍", by=clerk)
    hall = Hall(None, plan, meeting, rated, clerk).to_speeches()
    assert list(hall.poll.questions.values_list("title", "recused")) == [("路无册", 1), ("安无籍", 0)]
    assert meeting.attendees.get(assessment=rated[0]).name == "路无册"
    pages = pages_of(browser, [reverse(name, args=[meeting.code]) for name in IN_THE_HALL])
    assert [name for name in IN_THE_HALL if "路无册" not in pages[name]] == []
    hall.speak().hand_out().do("slips").vote("-0", *["00"] * 3, *["03"] * 3).certify()
    results.keep_results_private(meeting=meeting, by=clerk)
    return hall.do("close").meeting


def follow_up(about, clerk):
    today = timezone.localdate()
    for_them = recording(clerk, on=today)
    result = results.feed_back(result=about.result, text="请多走访。", by=clerk)
    results.raise_objection(result=result, text="票数有误", by=for_them)
    results.answer_objection(result=result, answer="已复核", by=clerk)
    results.acknowledge_result(result=result, by=for_them)
    record_talk(result=result, day=today, talked_by="何清", summary="已约谈", by=clerk)
    item = add_item(assessment=about, problem="走访偏少", by=clerk)
    measure = {"measure": "每月走访", "responsible": "本人", "due_on": today + timedelta(days=9)}
    plan_item(item=item, **measure, lock_version=item.lock_version, by=for_them)
    hand_in_item(item=item, text="已走访十户", by=for_them)
    sign_off_item(item=item, by=clerk)
    close_list(assessment=about, by=clerk)


@pytest.mark.slow
def test_names_alone_go_from_the_plan_to_the_sealed_archive(db, committed, signed_in, tmp_path):
    town, today = Congress.objects.create(code="qinghe", name="青禾镇人大", level="town"), timezone.localdate()
    clerk = join(make_user("clerk", "何清"), town, "organiser")
    for_them, browser = recording(clerk, on=today), signed_in(clerk)
    plan = create_plan(congress=town, scheme="town", year=today.year, by=clerk)
    for key, value in {"own_line": "recused", "voters_minimum": 5}.items():
        plan.parameters[key] = {"value": value, "source": "local", "basis": ""}
    plan.save()
    names = [add_name(plan, "路无册", post="石桥村会计"), add_name(plan, "安无藉"), add_name(plan, "白纸")]
    with committed():
        plan = publish(plan=plan, by=clerk)
    assert "登记、审阅述职报告" in browser.get("/").text
    assert not Todo.objects.filter(role="deputy").exists()

    for about in plan.assessments.all():
        with committed():
            report = save_draft(report=about.report, text="一年来，我走访选民三十户。", lock_version=0, by=clerk)
            accept_report(report=submit_report(report=report, by=for_them), by=clerk)
            released(add_opinion(assessment=about, channel="visit", heard_on=today, text="走访偏少", by=clerk))
            close_collection(assessment=about, by=clerk)
    with committed():
        meeting = vote_by_phone(plan, names[:2], clerk, browser)
        record_held_meeting(plan=plan, sheet=signed_sheet(names[2:]), by=clerk)
    for about in plan.assessments.all():
        with committed():
            follow_up(about, clerk)
    assert set(Recording.objects.exclude(owner_name="").values_list("owner_name", flat=True)) >= {"安无籍", "白纸"}

    starts = ["/", "/find/?q=lwc", reverse("year_of", args=[plan.code]), *map(reverse, LISTS)]
    pages = pages_of(browser, starts, [plan.code, meeting.code, names[0].code, names[0].items.get().code])
    assert [name for name in NAMING if "路无册" not in pages.get(name, "")] == []
    assert [name for name, text in pages.items() if re.search(r"\bNone\b", text)] == []
    listed = browser.get(reverse("list_items"), {"sort": "name", "q": "无"}).context["table"].page.object_list.data
    assert [item.assessment.subject.name for item in listed] == ["安无籍", "路无册"]

    with committed():
        file_papers(plan=plan, by=clerk, pdf=False)
        bundle = seal_bundle(plan=plan, by=clerk)
        report_upward(plan=plan, by=clerk)
    plan.refresh_from_db()
    assert plan.state == "finished"
    with bundle.file.open("rb") as file:
        (sealed := tmp_path / "sealed.zip").write_bytes(file.read())
    assert not verify(sealed)
    papers = {kind: "\n".join(lines_of(render(facts))) for kind, facts in facts_of(plan).items()}
    assert {key: blank for key, text in papers.items() if (blank := BLANK.findall(text))} == {}
    assert [kind for kind, text in papers.items() if "代表小组" in text] == []
    assert all(name in papers["presidium_report"] for name in ("路无册", "安无籍", "白纸"))
    assert "后经调整" not in papers["implementation_plan"], "a corrected spelling is no other list"
    assert not Deputy.objects.exists()

    term = Term.objects.create(congress=town, number=15, started_on=date(today.year - 1, 1, 1))
    mandate = make_deputy(town, term, "白芷")
    untied = facts_of(plan)
    tie_names(plan=plan, ties={names[2]: mandate}, by=clerk)
    assert reported_years([mandate])[mandate.pk] == {plan.year}
    assert facts_of(plan) == untied
