"""An office adds steps of its own to a plan, and records them."""

import io
import zipfile
from dataclasses import replace
from datetime import date

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone
from lxml import etree

from config.ui.navigation import menu_of
from documents.papers import render
from evaluation.base.core.errors import NotYourself
from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.models import Notice, Scan, Todo
from evaluation.base.core.recording import recording
from evaluation.base.core.todos import late
from evaluation.base.roster.models import Congress
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.archive.queries import supplements_of
from evaluation.cycle.archive.unfinished import unfinished
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.actions.creating import copy_plan, create_plan, take_over_plan
from evaluation.cycle.plan.actions.editing import edit_plan, record_paper_stages
from evaluation.cycle.plan.actions.ending import cancel_plan, restore_plan
from evaluation.cycle.plan.actions.publishing import record_approval
from evaluation.cycle.plan.actions.read_plan import read_plan
from evaluation.cycle.plan.models import OwnStep, Plan
from evaluation.cycle.plan.own_steps.actions import (
    StepTerms,
    add_own_step,
    change_own_step,
    delete_own_step,
    end_own_step,
    restore_own_step,
)
from evaluation.cycle.plan.own_steps.errors import StepEnded, StepInUse, UnfitStep
from evaluation.cycle.plan.papers.scheme import implementation_plan
from evaluation.cycle.plan.processes import stages_of
from evaluation.cycle.plan.queries import approval_of
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.plan.todos import subject_is_late
from evaluation.cycle.result.actions import feed_back
from evaluation.cycle.result.models import StepRecord
from evaluation.cycle.result.own_steps.actions import delete_step_record, record_step
from evaluation.cycle.result.own_steps.errors import NotConcerned, UnknownOutcome
from evaluation.cycle.result.own_steps.papers import step_table
from evaluation.cycle.result.own_steps.parts import parts_of
from evaluation.cycle.result.own_steps.queries import records_visible_to
from evaluation.cycle.result.tally.actions import record_held_meeting
from evaluation.outcomes.appraisal.papers.duty_files import duty_file
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.golden.reading_back import lines_of
from tests.menus import lines_on, marked_on
from tests.people import join
from tests.tabs import Tab
from workflows.jobs.run import run_due
from workflows.jobs.runners.reminders import remind_every_morning
from workflows.overview.reminding import awaited

pytestmark = pytest.mark.slow
GRADES = ("优秀", "称职", "基本称职", "不称职")
APPRAISAL = StepTerms("鉴定", "meeting", "deputies", outcomes=GRADES)
REPORT_BACK = StepTerms("向选民回告", "rectification", "deputies", counted_from="meeting", months=3)
FOR_POOR = StepTerms("集中学习", "feedback", "poor", counted_from="feedback", days=10)
TODAY, OUR_DAY, THEIR_DAY = date(2026, 12, 29), date(2026, 11, 25), date(2026, 11, 30)
PDF = b"%PDF-1.4\n%%EOF\n"


@pytest.fixture
def plan(town_plan, people, monkeypatch):
    """Return the town's plan at the end of December, with its mobilisation meeting on record."""
    monkeypatch.setattr("documents.conversion.libreoffice.find_libreoffice", lambda: None)
    with time_machine.travel("2026-12-29 09:00+08:00"):
        mobilising = add_own_step(plan=town_plan, terms=StepTerms("动员会", "deployment"), by=people.insider)
        record_step(step=mobilising, day=date(2026, 11, 5), by=people.insider)
        before = dict.fromkeys(["drafting", "review", "opinions"], date(2026, 11, 20))
        yield record_paper_stages(plan=town_plan, on_paper=before, by=people.insider)


@pytest.fixture
def add(plan, people):
    return lambda terms: add_own_step(plan=plan, terms=terms, by=people.insider)


def hear(about, day, by, best=20):
    record_held_meeting(plan=about.plan, sheet=signed_sheet([about], best, held_on=day), by=by)


def tell(about, day, by):
    about.refresh_from_db()
    feed_back(result=about.result, text="", by=recording(by, on=day))


def asked(step):
    return list(Todo.objects.filter(subject_type="plan.ownstep", subject_id=step.pk).values_list("role", "due_on"))


def text_of(paper):
    return "\n".join(lines_of(render(paper)))


def timeline_on(answer):
    rows = etree.HTML(answer.text).xpath("//table[contains(@class, 'schedule')]/tbody/tr")
    cells = [[" ".join("".join(cell.itertext()).split()) for cell in row[:4]] for row in rows]
    return {name: others for name, *others in cells}


# -- Deadlines and to-dos


def test_each_deputys_last_day_is_counted_from_their_own_meeting(add, ours, other, people, signed_in):
    by, step = people.insider, add(REPORT_BACK)
    assert (asked(step), [part.due_on for part in parts_of(step)]) == ([], [None, None])
    page = signed_in(by).get(reverse("plan", args=[step.plan.code]))
    assert timeline_on(page)["向选民回告 自定"] == ["各述职代表", "会议后3个月内", "未开始"]

    hear(other, THEIR_DAY, by)
    assert asked(step) == [("organiser", date(2027, 2, 28))]
    hear(ours, OUR_DAY, by)
    assert {part.about: part.due_on for part in parts_of(step)} == {ours: date(2027, 2, 25), other: date(2027, 2, 28)}
    assert asked(step) == [("organiser", date(2027, 2, 25))]
    first = record_step(step=step, about=ours, day=TODAY, by=by)
    assert asked(step) == [("organiser", date(2027, 2, 28))]
    record_step(step=step, about=other, day=TODAY, by=by)
    assert asked(step) == []
    delete_step_record(record=first, by=by)
    assert asked(step) == [("organiser", date(2027, 2, 25))]


def test_a_deadline_before_the_meeting_is_known_once_the_meeting_has_its_day(add, ours, people):
    step = add(StepTerms("公示报告", "review", "groups", counted_from="meeting", days=-3))
    meeting = Meeting.objects.create(plan=step.plan, title="述职会", starts_at="2027-01-10T09:00+08:00")
    ours.agenda_items.create(meeting=meeting, order=1)
    last_days = {part.about: part.due_on for part in parts_of(step)}
    assert last_days == {people.first_group: date(2027, 1, 7), people.second_group: None}
    change_own_step(step=step, terms=replace(StepTerms.of(step), days=3), by=people.insider)
    assert [part.due_on for part in parts_of(OwnStep.objects.get(pk=step.pk))] == [None, None]


def test_a_step_without_a_last_day_is_asked_for_once_the_stage_before_it_is_worked_on(add, ours, people):
    step = add(APPRAISAL)
    assert asked(step) == []
    hear(ours, OUR_DAY, people.insider)
    assert asked(step) == [("organiser", None)]


def test_an_overdue_step_is_the_offices_and_makes_no_deputy_late(add, plan, people, signed_in):
    step = add(replace(APPRAISAL, due_on=date(2026, 12, 1)))
    assert late().filter(subject_type="plan.ownstep").count() == 1
    assert not plan.assessments.filter(subject_is_late()).exists()
    home = signed_in(people.insider).get("/")
    assert "鉴定（2026年度）" in home.text
    assert lines_on(home)["鉴定"] == ("late", "12月1日", reverse("own_step", args=[step.code]))
    assert lines_on(signed_in(people.deputy).get("/"))["鉴定"].state == "now"


def test_the_office_is_reminded_on_the_last_day(add, people):
    add(replace(APPRAISAL, due_on=date(2026, 12, 30)))
    remind_every_morning()
    with time_machine.travel("2026-12-30 10:00+08:00"):
        run_due()
    reminded = Notice.objects.filter(about__startswith="own_step.record:")
    assert [(notice.user_id, notice.facts["what"]) for notice in reminded] == [
        (people.insider.user_id, "登记环节办理情况 鉴定（2026年度）")
    ]


def test_a_cancelled_plan_asks_for_no_step_until_it_is_restored(add, plan, people):
    step = add(replace(APPRAISAL, due_on=TODAY))
    cancel_plan(plan=plan, reason="另行安排", by=people.insider)
    assert asked(step) == []
    restore_plan(plan=plan, by=people.insider)
    assert asked(step) == [("organiser", TODAY)]


# -- Its pages


def test_own_steps_cost_the_menu_one_query_however_many_they_are(add, people, signed_in, django_assert_num_queries):
    step, _second = add(APPRAISAL), add(REPORT_BACK)
    Congress.objects.update(areas=[])
    request = signed_in(people.insider).get(reverse("own_step", args=[step.code])).wsgi_request
    with django_assert_num_queries(3):
        menu = menu_of(request)
    assert [line.label for line in menu.lines][1:-1] == [
        *(
            "实施方案",
            "动员会",
            "述职报告",
            "征求意见",
            "评议会议",
            "鉴定",
            "结果反馈",
            "整改",
            "向选民回告",
            "上报归档",
        )
    ]
    assert "动员会" not in lines_on(signed_in(people.deputy).get("/"))


def test_the_office_adds_a_step_on_a_page_and_records_it_on_one_sheet(plan, ours, other, people, signed_in):
    office = signed_in(people.insider)
    form = Tab(office, reverse("add_own_step", args=[plan.code])).enter("name", "鉴定").enter("concerns", "deputies")
    form.enter("deadline", "after meeting").enter("unit", "months").enter("outcomes", "优秀、称职, 不称职")
    assert form.copy().press().status == 422
    assert form.copy().enter("amount", "25").press().status == 422
    assert form.enter("amount", "3").press().status == 302
    step = plan.own_steps.get(name="鉴定")
    stated = StepTerms("鉴定", "meeting", "deputies", None, "meeting", 3, 0, ["优秀", "称职", "不称职"])
    assert StepTerms.of(step) == stated
    assert Tab(office, reverse("change_own_step", args=[step.code])).press().status == 302
    assert [amendment.reason for amendment in plan.amendments.all()] == ["添加环节：动员会", "添加环节：鉴定"]

    sheet = Tab(office, reverse("own_step", args=[step.code]))
    assert marked_on(sheet.response) == ["鉴定"]
    assert sheet.copy().enter(f"row{ours.pk}-outcome", "良好").press().status == 422
    assert sheet.copy().enter(f"row{ours.pk}-note", "没有结论").press().status == 422
    sheet.enter(f"row{ours.pk}-outcome", "优").enter(f"row{ours.pk}-note", "联系群众经常").enter("day", "2026-12-20")
    assert sheet.press(files={f"row{ours.pk}-scans": SimpleUploadedFile("鉴定表.pdf", PDF)}).status == 302
    stored = step.records.values_list("assessment", "day", "outcome", "note")
    assert list(stored) == [(ours.pk, date(2026, 12, 20), "优秀", "联系群众经常")]

    sheet = sheet.reopened()
    assert "鉴定表.pdf" in sheet.text
    assert sheet.enter(f"row{ours.pk}-outcome", "称职").enter(f"row{other.pk}-outcome", "优秀").press().status == 302
    assert list(stored.all()) == [(ours.pk, date(2026, 12, 20), "称职", "联系群众经常"), (other.pk, TODAY, "优秀", "")]
    assert lines_on(office.get("/"))["鉴定"][:2] == ("done", "12月29日")


def test_a_name_stays_text_on_pages_and_in_papers(add, ours, people, signed_in):
    name = "<b>{w}{{年度}}%s%(a)s"
    step, office = add(replace(APPRAISAL, name=name, due_on=TODAY, outcomes=("{0}<i>",))), signed_in(people.insider)
    record_step(step=step, about=ours, day=TODAY, outcome="{0}<i>", by=people.insider)
    pages = [("plan", step.plan), ("own_step", step), ("change_own_step", step), ("list_papers", step.plan)]
    for address in ["/", *(reverse(page, args=[row.code]) for page, row in pages)]:
        html = office.get(address).text
        assert ("&lt;b&gt;{w}{{年度}}%s%(a)s" in html, "<b>{w}" in html, "{0}<i>" in html) == (True, False, False)
    for paper in (implementation_plan(step.plan), step_table(step), presidium_report(step.plan)):
        assert name in text_of(paper)
        assert "{0}<i>" in text_of(paper)


def test_the_schemes_check_makes_a_step_of_a_clause_that_gave_no_rule(people, signed_in):
    clause = "主席团对代表本年度履职作出鉴定"
    rules = "述职报告不超过1500字。每人述职不超过8分钟。\n测评分满意、基本满意、不满意三个等次。"
    text = f"代表述职实施方案\n{rules}\n{clause}。"
    draft, office = read_plan(congress=people.town, text=text, year=2027, by=people.insider), signed_in(people.insider)
    check = reverse("confirm_scheme", args=[draft.code])
    (link,) = etree.HTML(office.get(check).text).xpath("//li[contains(., '鉴定')]/a[contains(., '设为环节')]/@href")
    assert Tab(office, link).enter("name", "鉴定").press().response["Location"] == check
    assert list(draft.own_steps.values_list("name", "source")) == [("鉴定", clause)]
    assert "已设为环节：鉴定" in office.get(check).text
    assert office.get(link.partition("=")[0] + "=9000-9010").status_code == 404


# -- Bad input


def test_a_step_with_a_record_cannot_be_deleted_but_can_be_ended(add, ours, other, people):
    by, step = people.insider, add(REPORT_BACK)
    record_step(step=step, about=ours, day=TODAY, by=by)
    with pytest.raises(StepInUse):
        delete_own_step(step=step, by=by)
    end_own_step(step=step, reason="改为书面告知", by=by)
    assert (asked(step), step.records.count()) == ([], 1)
    with pytest.raises(StepEnded):
        record_step(step=step, about=other, day=TODAY, by=by)
    restore_own_step(step=step, by=by)
    assert asked(step) == [("organiser", None)]


def test_a_step_keeps_its_place_when_its_neighbour_is_switched_off_or_deleted(people, signed_in):
    by = people.insider
    draft = create_plan(congress=people.town, scheme="town", year=2027, by=by)
    first = add_own_step(plan=draft, terms=replace(REPORT_BACK, name="公示措施"), by=by)
    second = add_own_step(plan=draft, terms=replace(REPORT_BACK, after=first.key), by=by)
    draft.refresh_from_db()
    without = {"stages": {"value": ["opinions", "feedback"]}}
    draft = edit_plan(plan=draft, lock_version=draft.lock_version, parameters=without, by=by)
    assert [stage.key for stage in stages_of(draft)][-5:] == ["feedback", first.key, second.key, "archive", "reporting"]
    delete_own_step(step=first, by=by)
    Tab(signed_in(by), reverse("change_own_step", args=[second.code])).enter("name", "回告").press()
    assert draft.own_steps.values_list("name", "after").last() == ("回告", "rectification")
    rows = [(row.stage, row.period) for row in implementation_plan(draft).schedule]
    assert (rows[1], rows[-3]) == (("动员会", "适时"), ("回告", "述职评议后3个月内"))
    assert "述职评议后3个月内" in signed_in(by).get(reverse("write_plan", args=[draft.code])).text


def test_a_change_that_does_not_fit_is_refused(add, ours, people):
    by, step = people.insider, add(APPRAISAL)
    follower = add(replace(REPORT_BACK, after=step.key))
    record_step(step=step, about=ours, day=TODAY, outcome="称职", by=by)
    for change in ({"name": "动员会"}, {"after": follower.key}, {"concerns": "office"}, {"outcomes": ("优秀",)}):
        with pytest.raises(UnfitStep):
            change_own_step(step=step, terms=replace(APPRAISAL, **change), by=by)
    with pytest.raises(UnknownOutcome):
        record_step(step=step, about=ours, day=TODAY, by=by)
    with pytest.raises(NotConcerned):
        record_step(step=step, day=TODAY, outcome="称职", by=by)


def test_a_draft_needs_a_new_approval_after_a_step_is_added(people):
    draft = create_plan(congress=people.town, scheme="town", year=2027, by=people.insider)
    record_approval(plan=draft, body="主席团", decided_on=timezone.localdate(), by=people.insider)
    add_own_step(plan=draft, terms=APPRAISAL, by=people.insider)
    assert approval_of(Plan.objects.get(pk=draft.pk)) is None


# -- Privacy


def test_a_deputys_record_has_the_readers_of_a_private_result(add, ours, people, signed_in):
    by, step = people.insider, add(APPRAISAL)
    hear(ours, OUR_DAY, by)
    with_file = recording(by, on=TODAY, scans=[ScannedFile("鉴定表.pdf", PDF)])
    record_step(step=step, about=ours, day=TODAY, outcome="基本称职", note="走访不够", by=with_file)
    scan = Scan.objects.get()
    roles = "insider presidium colleague deputy other_leader other_deputy colleague_as_deputy administrator superior"

    def readers():
        browsers = {role: signed_in(getattr(people, role)) for role in roles.split()}
        page, file = (
            reverse("own_step", args=[step.code]),
            reverse("recording_scan", args=[scan.recording.code, scan.pk]),
        )
        of_note = [role for role, browser in browsers.items() if "走访不够" in browser.get(page).text]
        assert of_note == [role for role, browser in browsers.items() if browser.get(file).getvalue() == PDF]
        return of_note

    assert readers() == ["insider", "presidium", "colleague"]
    tell(ours, OUR_DAY, by)
    assert readers() == ["insider", "presidium", "colleague", "deputy"]
    assert "鉴定（2026年12月29日）：基本称职，走访不够。" in text_of(duty_file(DutyFile(ours.mandate, people.deputy)))
    assert "走访不够" in signed_in(people.deputy).get(reverse("duty_file", args=[ours.mandate_id])).text
    assert "走访不够" not in text_of(duty_file(DutyFile(ours.mandate, people.other_leader)))


def test_an_organiser_neither_records_nor_reads_their_own_case_before_being_told(add, ours, people):
    step, as_organiser = add(APPRAISAL), join(people.deputy.user, people.town, Role.ORGANISER)
    hear(ours, OUR_DAY, people.insider)
    with pytest.raises(NotYourself):
        record_step(step=step, about=ours, day=TODAY, outcome="优秀", by=as_organiser)
    record = record_step(step=step, about=ours, day=TODAY, outcome="不称职", by=people.insider)
    assert not records_visible_to(as_organiser).filter(step=step).exists()
    with pytest.raises(NotYourself):
        delete_step_record(record=record, by=as_organiser)


def test_a_step_for_poor_results_begins_once_the_deputy_is_told_and_shows_to_nobody_else(
    add, plan, ours, other, people, signed_in
):
    by, step = people.insider, add(FOR_POOR)
    hear(ours, OUR_DAY, by, best=3)
    hear(other, THEIR_DAY, by)
    assert (parts_of(step), asked(step)) == ([], [])
    with pytest.raises(NotConcerned):
        record_step(step=step, about=ours, day=TODAY, by=by)
    tell(ours, date(2026, 12, 2), by)
    tell(other, date(2026, 12, 2), by)
    assert ([part.about for part in parts_of(step)], asked(step)) == ([ours], [("organiser", date(2026, 12, 12))])
    for reader in (people.other_deputy, people.other_leader, people.administrator, people.superior):
        page = signed_in(reader).get(reverse("plan", args=[plan.code]))
        assert timeline_on(page)["集中学习 自定"] == ["测评结果较差者", "反馈后10日内", "—"]
        assert "集中学习" not in lines_on(page)
    join(people.teller.user, people.town, Role.ORGANISER)  # a colleague, whom the office could remind
    chat_texts = [row.chat_text for row in awaited(plan, by)]
    assert chat_texts
    assert [text for text in chat_texts if "集中学习" in text or "登记环节" in text] == []


def test_a_report_to_another_office_withholds_the_outcomes_of_two_deputies(add, plan, ours, other, people):
    by, step, for_poor = people.insider, add(APPRAISAL), add(FOR_POOR)
    for about, best, outcome in ((ours, 3, "不称职"), (other, 20, "优秀")):
        hear(about, OUR_DAY, by, best)
        tell(about, OUR_DAY, by)
        record_step(step=step, about=about, day=TODAY, outcome=outcome, by=by)
    record_step(step=for_poor, about=ours, day=TODAY, by=by)
    mobilised = "2026年11月5日，完成“动员会”环节。"
    inside = f"{mobilised}2名代表已完成“鉴定”环节，其中“优秀”1名、“不称职”1名。1名代表已完成“集中学习”环节。"
    assert inside in lines_of(render(presidium_report(plan)))
    plan.parameters["report_to"]["value"] = "higher"
    assert f"{mobilised}2名代表已完成“鉴定”环节。" in lines_of(render(presidium_report(plan)))


# -- Sealing, and other plans


def test_it_holds_up_no_sealing_and_what_is_recorded_later_is_a_supplement(add, plan, ours, other, people, signed_in):
    by, step = people.insider, add(REPORT_BACK)
    for about in (ours, other):
        hear(about, OUR_DAY, by)
        tell(about, OUR_DAY, by)
    assert "登记环节办理情况：向选民回告" in unfinished(Plan.objects.get()).going_on
    file_papers(plan=Plan.objects.get(), by=by)
    bundle = seal_bundle(plan=Plan.objects.get(), by=by, cut_off=True)
    report_upward(plan=Plan.objects.get(), by=by)
    sent = text_of(presidium_report(Plan.objects.get()))
    assert (Plan.objects.get().state, asked(step)) == (PlanState.FINISHED, [("organiser", date(2027, 2, 25))])
    assert tables_in(bundle) == ["环节办理情况表（动员会）1.docx"]

    with time_machine.travel("2027-02-20 09:00+08:00"):
        sheet = Tab(signed_in(by), reverse("own_step", args=[step.code])).tick_column("done")
        assert sheet.press(files={f"row{ours.pk}-scans": SimpleUploadedFile("照片.pdf", PDF)}).status == 302
        run_due()
    assert (asked(step), StepRecord.objects.filter(step=step, day=date(2027, 2, 20)).count()) == ([], 2)
    (supplement,) = supplements_of(Plan.objects.get())
    assert tables_in(supplement) == ["向选民回告环节材料（唐小溪）-01.pdf", "环节办理情况表（向选民回告）2.docx"]
    assert text_of(presidium_report(Plan.objects.get())) == sent


def tables_in(sealed):
    with sealed.file.open("rb") as file:
        names = zipfile.ZipFile(io.BytesIO(file.read())).namelist()
    return sorted(name.rpartition("/")[2] for name in names if "环节" in name)


def test_next_years_copy_has_the_steps_without_their_records(add, plan, people):
    step = add(replace(APPRAISAL, due_on=date(2027, 1, 20)))
    add(replace(REPORT_BACK, after=step.key))
    end_own_step(step=step, reason="今年不办", by=people.insider)
    copy = copy_plan(plan=plan, year=2027, by=people.insider)
    assert [stage.key for stage in stages_of(copy)] == [stage.key for stage in stages_of(plan)]
    assert list(copy.own_steps.values_list("name", "due_on", "months", "ended_on", "records")) == [
        ("动员会", None, 0, None, None),
        ("鉴定", date(2028, 1, 20), 0, None, None),
        ("向选民回告", None, 3, None, None),
    ]


def test_a_town_takes_over_the_steps_of_the_plan_above(people):
    above = create_plan(congress=people.district, scheme="town", year=timezone.localdate().year, by=people.superior)
    delete_own_step(step=above.own_steps.get(), by=people.superior)
    add_own_step(plan=above, terms=APPRAISAL, by=people.superior)
    above.refresh_from_db()
    record_approval(plan=above, body="主任会议", decided_on=timezone.localdate(), by=people.superior)
    draft = take_over_plan(plan=above, by=people.insider)
    assert [StepTerms.of(step).as_columns() for step in draft.own_steps.all()] == [APPRAISAL.as_columns()]
