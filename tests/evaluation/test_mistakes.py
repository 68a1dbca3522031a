"""What the office entered by mistake is corrected or taken back, and unlikely entries are questioned."""

from datetime import date, timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.models import AuditEvent, Job, Recording, Scan, Todo
from evaluation.base.core.recording import recording
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.final_versions import upload_final
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.models import FinalVersion, Paper, UpwardReport
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.actions.assessments import replace_assessment
from evaluation.cycle.plan.actions.editing import record_paper_stages
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.papers.items import rectify_plan
from evaluation.cycle.report.actions import save_draft
from evaluation.cycle.report.models import DutyReport, ReportVersion
from evaluation.cycle.result.follow_up.actions import publish_results, record_talk
from evaluation.cycle.result.models import Talk
from evaluation.cycle.result.tally.actions import record_held_meeting
from evaluation.outcomes.public.queries import results_of
from tests.evaluation.cycle.archive.kept import run_comparisons
from tests.evaluation.cycle.rectification.deciding import fill
from tests.evaluation.cycle.rectification.test_sheets import sheet
from tests.evaluation.cycle.result.sheets import signed_sheet, typed
from tests.evaluation.cycle.result.test_follow_up import asked, told
from tests.factories import make_assessment, make_plan, make_result

pytestmark = pytest.mark.slow
SCAN = ScannedFile("记录.pdf", b"%PDF-1.4")


@pytest.fixture
def clerk(people, signed_in):
    with time_machine.travel("2026-12-26 04:00+00:00"):
        yield signed_in(people.insider)


def doubts(page):
    field = page.context["form"].fields.get("confirmed")
    return dict(field.choices) if field else {}


def shown(page):
    return {field.name: field.value() for field in page.context["form"] if field.value() is not None}


def logged(action):
    return AuditEvent.objects.filter(action=action).latest("pk").facts


def test_a_talk_is_corrected_and_deleted_and_a_publication_taken_back(people, clerk):
    about = told(make_plan(people.town, after_poor=["talk"], published_later=True), people.deputy_mandate)
    day = date(2026, 12, 2)
    by = recording(people.insider, on=day, scans=[SCAN])
    talk = record_talk(result=about.result, day=day, talked_by="牛副主任", summary="指出了不足", by=by)
    correct, delete = (reverse(name, args=[about.code, talk.pk]) for name in ("correct_talk", "delete_talk"))
    page = clerk.get(reverse("talks", args=[about.code])).text
    assert (correct in page, delete in page, presidium_report(about.plan).talks) == (True, True, 1)
    assert clerk.post(correct, shown(clerk.get(correct)) | {"day": "2026-12-27"}).status_code == 422
    clerk.post(correct, shown(clerk.get(correct)) | {"day": "2026-12-03"})
    assert (Talk.objects.get().day, Recording.objects.get().happened_on) == (date(2026, 12, 3),) * 2
    clerk.post(delete)
    assert (presidium_report(about.plan).talks, asked(), Scan.objects.count()) == (0, ["outcome.talk"], 0)
    assert logged("result.delete_talk") == {"talk": talk.pk, "day": "2026-12-03", "held": True, "talked_by": "牛副主任"}

    publication = publish_results(plan=about.plan, day=day, way="公告栏", by=people.insider)
    back = reverse("take_back_publication", args=[about.plan.code, publication.pk])
    publishing = reverse("publish_results", args=[about.plan.code])
    assert publishing in clerk.get(reverse("result", args=[about.code])).text
    assert back in clerk.get(publishing).text
    Plan.objects.update(state="sealed")
    assert "已封存的档案不变" in clerk.post(back, follow=True).text
    assert (list(results_of(people.town)), logged("result.take_back_publication")["way"]) == ([], "公告栏")


def test_a_corrected_tally_names_what_stood_on_the_poor_result(people, clerk):
    plan = make_plan(people.town, announce="on_the_spot", scale=["称职", "不称职"], warnings=[])
    ours, other = (make_assessment(plan, mandate) for mandate in (people.deputy_mandate, people.other_mandate))
    today = timezone.localdate()
    sheet = signed_sheet([ours, other], best=3, announced_at_meeting=True, notified_on=today)
    tally = record_held_meeting(plan=plan, sheet=sheet, by=people.insider)
    items = [add_item(assessment=about, problem="走访偏少", by=people.insider) for about in (ours, other)]
    record_talk(result=ours.result, day=today, talked_by="牛副主任", summary="指出了不足", by=people.insider)
    address = reverse("correct_tally", args=[tally.meeting.code])
    figures = {f"{ours.code}-0": 26, f"{ours.code}-1": 3, "reason": "两行录反", "fault": "sheet"}
    page = clerk.post(address, shown(clerk.get(address)) | figures, follow=True).text
    links = reverse("talks", args=[ours.code]), *(reverse("item", args=[item.code]) for item in items)
    assert [f'href="{link}"' in page for link in links] == [True, True, False]


def test_an_unlikely_tally_is_saved_once_each_doubt_is_confirmed(people, clerk):
    plan = make_plan(people.town, scale=["称职", "不称职"], warnings=[])
    about, address = make_assessment(plan, people.deputy_mandate), reverse("record_held_meeting")
    (first, last), one_day = schedule_of(plan)["meeting"], timedelta(days=1)
    ReportVersion.objects.create(
        report=DutyReport.objects.create(assessment=about),
        number=1,
        words_low=0,
        words_high=0,
        submitted=True,
        saved_by=people.deputy,
        saved_at=f"{first}T04:00:00Z",
    )
    sheet = typed({about: (16, 13)}) | {"confirmed": [], "scrutineers": "唐小溪"}
    for day, count in ((first, 1), (last, 1), (last + one_day, 2), (first - one_day, 3)):
        page = clerk.post(address, sheet | {"held_on": day})
        assert (page.status_code, len(doubts(page)), "村委会" in page.text) == (422, count, True), day
    assert all(doubt in page.text for doubt in doubts(page).values())
    sheet["confirmed"] = list(doubts(page))
    assert clerk.post(address, sheet | {"held_on": first - 2 * one_day}).status_code == 422, "another day is asked anew"
    assert not Meeting.objects.exists()
    assert clerk.post(address, sheet | {"held_on": first - one_day}).status_code == 302


def test_a_ledger_is_questioned_and_its_words_and_days_are_corrected_in_place(people, clerk):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    tab = sheet(clerk, "measures", about.plan).enter("day", "2026-12-05").enter("due_on", "2026-12-04")
    tab.enter("new0-about", "唐小溪").enter("new0-problem", "答复偏漫").enter("new0-measure", "三日内答付")
    asked = tab.press()
    assert (asked.status, *(doubt in asked.text for doubt in doubts(asked.response).values())) == (422, True)
    asked.enter("confirmed", *doubts(asked.response)).press()
    tab = sheet(clerk, "progress", about.plan).enter("day", "2026-12-18").enter("signed_off_on", "2026-12-21")
    fill(tab.enter("verdict", "signed_off").enter("close"), "答复偏漫", text="已答复").press()
    item = Item.objects.get()
    address, (planned, handed_in, _signed) = reverse("correct_item", args=[item.code]), item.steps.all()
    assert address in clerk.get(reverse("item", args=[item.code])).text
    right = {"problem": "答复偏慢", f"words{planned.pk}": "三日内答复", f"day{planned.pk}": "2026-12-06"}
    right = shown(clerk.get(address)) | right | {f"due{planned.pk}": "2026-12-06"}
    for wrong in (
        {f"day{handed_in.pk}": "2026-12-22"},
        {"listed_on": "2026-12-27"},
        {f"due{planned.pk}": "2026-12-05"},
    ):
        page = clerk.post(address, right | wrong)
        assert (page.status_code, "三日内答复" in page.text, Item.objects.get().problem) == (422, True, "答复偏漫")
    assert [clerk.post(address, right).status_code for _twice in range(2)] == [302, 409]
    paper, sixth = rectify_plan(about), date(2026, 12, 6)
    assert (paper.made_on, paper.items[0].due_on, item.steps.first().recording.happened_on) == (sixth,) * 3
    assert (paper.items[0].problem, paper.items[0].measure, item.steps.count()) == ("答复偏慢", "三日内答复", 3)
    assert logged("rectification.correct_item")["problem_was"] == "答复偏漫"
    Plan.objects.update(state="sealed")
    assert clerk.get(address).status_code == 409
    Item.objects.update(after_sealing=True)
    clerk.post(address, shown(clerk.get(address)) | {"problem": "答复太慢"})
    assert Job.objects.filter(kind="archive.supplement_rectification").count() == 1


def test_a_deleted_item_leaves_to_dos_and_filed_drafts_unless_others_rely_on_it(people, clerk):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    by = recording(people.insider, on=date(2026, 12, 2), scans=[SCAN])
    item = add_item(assessment=about, problem="走访偏少", by=by)
    file_papers(plan=about.plan, by=people.insider, pdf=False)
    page, delete = reverse("item", args=[item.code]), reverse("delete_item", args=[item.code])
    opinion = Opinion.objects.create(assessment=about, channel="web", heard_on=date(2026, 11, 2), text="走访偏少")
    for change, why in (({"opinion": opinion}, "查询码"), ({"opinion": None, "state": "carried_over"}, "跨年度")):
        Item.objects.update(**change)
        text = clerk.get(page).text
        assert (delete in text, why in text, clerk.post(delete).status_code) == (False, True, 409)
    Item.objects.update(state="open")
    traces = Todo.objects.filter(kind__startswith="rectification"), Paper.objects.filter(kind__startswith="rectify")
    assert (delete in clerk.get(page).text, all(rows.exists() for rows in traces)) == (True, True)
    assert "已删除" in clerk.post(delete, follow=True).text
    run_comparisons()
    assert not any(rows.exists() for rows in (*traces, Item.objects, Scan.objects))
    assert logged("rectification.delete_item")["problem"] == "走访偏少"
    assert clerk.get(reverse("recording", args=[Recording.objects.get().code])).status_code == 200


def test_a_deputy_ticked_by_mistake_leaves_no_trace_in_the_plan(people, clerk):
    plan = make_plan(people.town, peers_review=True)
    wrong = make_assessment(plan, people.deputy_mandate)
    record_paper_stages(plan=plan, on_paper={"deployment": date(2026, 9, 1)}, by=people.insider)  # starts the year

    def remove(about, **chosen):
        return clerk.post(reverse("remove_assessment", args=[about.code]), chosen)

    def listed():
        return list(Assessment.objects.values_list("mandate", "participation", "participation_reason", "report__state"))

    assert (remove(wrong).status_code, len(listed())) == (409, 1), "nobody would be left"
    file_papers(plan=plan, by=people.insider, pdf=False)
    assert reverse("remove_assessment", args=[wrong.code]) in clerk.get(reverse("assessment", args=[wrong.code])).text
    assert remove(wrong, mandate=people.leader_mandate.pk).status_code == 302
    assert listed() == [(people.leader_mandate.pk, "active", "", "drafting")]
    assert not Todo.objects.filter(subject_type="plan.assessment", subject_id=wrong.pk).exists()
    run_comparisons()
    assert not Paper.objects.filter(kind="implementation_plan").exists()
    assert logged("plan.remove_assessment")["deputy"] == "唐小溪"

    def replace():
        return replace_assessment(
            assessment=Assessment.objects.get(), mandate=people.deputy_mandate, reason="勾错", by=people.insider
        )

    remove(replace())  # the replacement was the mistake
    assert listed() == [(people.leader_mandate.pk, "active", "", "drafting")]
    right = replace()
    remove(right.replaces)  # or the one who was replaced
    assert (presidium_report(plan).replaced, len(listed())) == ((), 1)
    save_draft(report=DutyReport.objects.get(), text="初稿", lock_version=0, by=people.deputy)
    page = remove(right, mandate=people.leader_mandate.pk)
    assert (page.status_code, "记录：述职报告" in page.text, len(listed())) == (409, True, 1)


def test_the_report_upward_is_questioned_and_corrected_and_the_bundle_stays(people, clerk):
    plan = make_plan(people.town)
    plan.on_paper = dict.fromkeys(("drafting", "review"), "2026-11-20")
    plan.save()
    make_result(
        make_assessment(plan, people.deputy_mandate),
        ("优秀", 28),
        state="acknowledged",
        notified_at="2026-11-27T04:00Z",
    )
    address, correct = (reverse(name, args=[plan.code]) for name in ("report_upward", "correct_upward"))
    upload_final(congress=people.town, plan=plan, key="upward", files=[("报告.pdf", b"%PDF-1.4")], by=people.insider)
    FinalVersion.objects.update(comparison={"checks": {"other_paper": True}})
    assert "定稿疑似误传" in clerk.get(address).text
    sent = {"addressee": "临江市人大", "document_number": "18号"}
    for day, count in (("2026-11-26", 2), ("2026-11-27", 1), ("2026-12-26", 1), ("2026-12-27", 0)):
        page = clerk.post(address, sent | {"reported_on": day})
        assert (page.status_code, len(doubts(page)), "18号" in page.text) == (422, count, True), day
    FinalVersion.objects.update(withdrawn_because="误传")
    sent["reported_on"] = "2026-11-25"
    clerk.post(address, sent | {"confirmed": list(doubts(clerk.post(address, sent)))})
    filed, bundle = UpwardReport.objects.get().paper, seal_bundle(plan=plan, by=people.insider, cut_off=True)
    assert correct in clerk.get(reverse("archive", args=[plan.code])).text
    clerk.post(correct, sent | {"document_number": "81号"})
    assert UpwardReport.objects.values_list("document_number", "paper").get() == ("81号", filed.pk)
    clerk.post(correct, shown(clerk.get(correct)) | {"reported_on": "2026-12-25", "addressee": "临江市人大常委会"})
    report = UpwardReport.objects.get()
    assert (report.paper.written_on, report.paper.pending) == (date(2026, 12, 25), True)
    assert (presidium_report(plan).addressee, plan.bundles.get().sha256) == ("临江市人大常委会", bundle.sha256)
    assert logged("archive.correct_upward")["reported_on_was"] == "2026-11-25"
