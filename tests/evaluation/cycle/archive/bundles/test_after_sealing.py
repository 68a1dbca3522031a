"""Sealing ends neither the time to object nor the chance to correct, and it holds nothing that nobody sent."""

import re
import zipfile
from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from documents import zipping
from documents.bundle import read_index
from documents.finals import lines_of_draft
from evaluation.base.core.models import Todo
from evaluation.base.roster.actions.congress import set_office
from evaluation.cycle.archive.actions.destroying import destroy_material
from evaluation.cycle.archive.actions.filing import file_paper, file_papers
from evaluation.cycle.archive.actions.final_versions import upload_final
from evaluation.cycle.archive.actions.seal_bundle import correct_bundle, report_upward
from evaluation.cycle.archive.actions.supplements import file_supplement
from evaluation.cycle.archive.bundles.of_record import papers
from evaluation.cycle.archive.errors import NothingToCorrect
from evaluation.cycle.archive.filing.register import pending_papers
from evaluation.cycle.archive.models import Bundle, KeptCopy, Paper
from evaluation.cycle.archive.receivers.upgrading import follow_release
from evaluation.cycle.plan.actions.editing import add_step
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.result.actions import answer_objection, raise_objection
from evaluation.cycle.result.errors import LateObjection
from evaluation.cycle.result.models import Result
from tests.evaluation.cycle.archive.comparing.test_kept_copies import correct, count, named, sealed
from tests.evaluation.cycle.archive.signed import PDF
from tests.evaluation.cycle.ballots.counted import codes
from tests.evaluation.cycle.single.test_taking_back import take_back
from tests.evaluation.cycle.single.typed import confirming, day, hold, pack
from tests.factories import with_objections

pytestmark = pytest.mark.slow


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)


@pytest.fixture
def meeting(clerk, people):
    held = hold(clerk, reporting="唐小溪、石晚晴", day=day(0))
    with_objections(held.plan)
    count(clerk, held)
    add_step(plan=held.plan, name="feedback", by=people.insider)
    return held


def files_of(bundle):
    with bundle.file.open("rb") as file, zipfile.ZipFile(file) as sealed_file:
        return {name.rpartition("/")[2]: sealed_file.read(name) for name in sealed_file.namelist()}


def codes_in(bundle):
    with bundle.file.open("rb") as file:
        return {row.code for row in read_index(file)}


def text_of(files, word):
    (name,) = (name for name in files if word in name and name.endswith(".docx"))
    return "\n".join(lines_of_draft(files[name]))


def asked(kind):
    return Todo.objects.filter(kind=kind).count()


def test_sealing_names_who_can_still_object_and_they_can(clerk, meeting, people):
    assert "仍可对结果提出异议" in clerk.get(reverse("seal_bundle", args=[meeting.plan.code])).text
    sealed(people.insider)
    result = Result.objects.get(assessment__mandate=people.deputy_mandate)
    with time_machine.travel(timezone.now() + timedelta(days=60)), pytest.raises(LateObjection):
        raise_objection(result=result, text="票数有误", by=people.deputy)
    raise_objection(result=result, text="票数有误", by=people.deputy)
    assert asked("outcome.answer") == 1
    answer_objection(result=result, answer="经复核无误", by=people.insider)
    assert asked("outcome.answer") == 0
    correction = correct_bundle(bundle=Bundle.objects.get(), reason="补入异议", by=people.insider)
    assert "经复核无误" in text_of(files_of(correction), "异议")


@pytest.mark.parametrize("by_earlier_release", [False, True])
def test_a_tally_of_a_finished_meeting_is_corrected_in_a_bundle_that_differs(
    clerk, meeting, people, by_earlier_release
):
    by = people.insider
    sealed(by)
    report_upward(plan=meeting.plan, by=by)
    if by_earlier_release:
        Paper.objects.update(edition="earlier")
        KeptCopy.objects.update(edition="earlier")
    assert reverse("correct_tally", args=[meeting.code]) in clerk.get(reverse("archive", args=[meeting.plan.code])).text
    correct(clerk, meeting, 9)
    assert (Plan.objects.get().state, asked("archive.seal_correction"), asked("archive.correct_sent")) == (
        "finished",
        1,
        1,
    )
    assert "封存更正卷" in clerk.get("/", follow=True).text
    first = Bundle.objects.get()
    before, after = files_of(first), files_of(correct_bundle(bundle=first, reason="票数录错", by=by))
    assert first.sha256.encode() in after["manifest.json"]
    assert before["测评结果.csv"] != after["测评结果.csv"]
    assert ("录错" in text_of(before, "报告单"), "录错" in text_of(after, "（第2版）")) == (False, True)
    assert asked("archive.seal_correction") == 0


def test_a_minute_taker_named_after_sealing_can_be_filed_and_corrects_no_figure(clerk, meeting, people):
    sealed(people.insider)
    report_upward(plan=meeting.plan, by=people.insider)
    address = reverse("correct_tally", args=[meeting.code])
    typed = {name: "" if value is None else value for name, value in clerk.get(address).context["form"].initial.items()}
    confirming(clerk, address, typed | {"minute_taker": "纪录"})
    assert asked("archive.seal_correction") == 0
    correction = correct_bundle(bundle=Bundle.objects.get(), reason="补记录人", by=people.insider)
    minutes = text_of(files_of(correction), "会议记录")
    assert ("记录人：纪录" in minutes, "更正" in minutes) == (True, False)


def test_a_row_that_is_dropped_after_sealing_leaves_no_paper_in_the_correction(clerk, meeting, people):
    Result.objects.update(feedback_text="望再接再厉。")
    sealed(people.insider)
    address, second = reverse("correct_tally", args=[meeting.code]), codes(meeting)[1]
    typed = {name: "" if value is None else value for name, value in clerk.get(address).context["form"].initial.items()}
    typed = {name: value for name, value in typed.items() if not name.startswith(second)}
    confirming(clerk, address, typed | {f"{second}-row": "not_rated", "reason": "未到会"})
    first = Bundle.objects.get()
    after = files_of(correct_bundle(bundle=first, reason="未到会", by=people.insider))
    assert (len(named(files_of(first), "石晚晴")), len(named(after, "石晚晴"))) == (1, 0)


@pytest.mark.parametrize(("name", "uploaded"), [("报告.docx", False), ("定稿.zip", True)])
def test_a_file_with_the_same_parts_is_filed_once(meeting, people, name, uploaded):
    def filed(content, *, compress):
        data = zipping.pack([("第1页", content)], compress=compress)
        facts = {"kind": "county_report", "file_name": name, "uploaded": uploaded}
        return file_paper(plan=Plan.objects.get(), data=data, by=people.insider, **facts)

    first = filed(b"one", compress=False)
    assert filed(b"one", compress=True) == first
    second = filed(b"two", compress=True)
    assert second != first
    second.file.storage.delete(second.file.name)
    assert filed(b"three", compress=True) not in {first, second}


def test_papers_that_another_release_packed_differently_are_not_filed_again(meeting, people, monkeypatch):
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(zipping, "ZIP_DEFLATED", zipfile.ZIP_STORED)
        filed = file_papers(plan=Plan.objects.get(), by=people.insider, pdf=False)
    assert filed
    assert file_papers(plan=Plan.objects.get(), by=people.insider, pdf=False) == []


def test_a_correction_that_would_not_differ_is_refused(meeting, people):
    sealed(people.insider)
    with time_machine.travel(timezone.now() + timedelta(days=3)), pytest.raises(NothingToCorrect):
        correct_bundle(bundle=Bundle.objects.get(), reason="票数录错", by=people.insider)


def test_the_bundle_holds_no_notice_or_bulletin_that_nobody_printed(meeting, people):
    texts, _index = sealed(people.insider)
    assert [
        kind for kind in ("通报", "会议通知", "议程", "主持词", "工作报告", "反馈意见书") if named(texts, kind)
    ] == []
    assert named(texts, "报告单")


def test_the_index_gives_each_file_and_its_version(clerk, people):
    held = hold(clerk, reporting="石晚晴、乔本", day=day(0))
    pack(clerk, held)
    count(clerk, held)
    key = f"meeting_record-{held.code}"
    upload_final(congress=people.town, plan=held.plan, key=key, files=[("记录.pdf", PDF)], by=people.insider)
    texts, _index = sealed(people.insider)
    with Bundle.objects.get().file.open("rb") as file:
        index = read_index(file)
    assert {row.file_name for row in index} <= files_of(Bundle.objects.get()).keys()
    assert {row.version for row in index} == {"第1版", "定稿第1版"}
    assert all(row.file_name in texts["归档目录.docx"] for row in index)


def test_a_report_that_was_never_sent_and_a_wrong_supplement_are_taken_back(clerk, meeting, people):
    by, page = people.insider, reverse("archive", args=[meeting.plan.code])
    sealed(by)
    report_upward(plan=meeting.plan, by=by)
    supplement = file_supplement(plan=meeting.plan, reason="上报件", by=by)
    assert "封错了" in take_back(clerk, "archive.withdraw_supplement", supplement, page, "封错了")
    assert len(pending_papers(meeting.plan)) == 1
    take_back(clerk, "archive.take_back_upward", meeting.plan, page)
    assert (Plan.objects.get().state, pending_papers(meeting.plan)) == ("sealed", [])
    report_upward(plan=meeting.plan, by=by)
    assert Plan.objects.get().state == "finished"


@pytest.mark.parametrize("reported", [False, True])
@pytest.mark.parametrize("reprinted", [False, True])
def test_a_correction_holds_the_present_text_of_every_downloaded_paper(clerk, meeting, people, reported, reprinted):
    by, plan = people.insider, meeting.plan
    keys = ("bulletin", f"meeting_summary-{meeting.code}", f"feedback_letter-{codes(meeting)[0]}")
    addresses = [reverse("paper", args=[plan.code, key]) for key in keys]
    for address in addresses:
        clerk.get(address)
    sealed(by)
    if reported:
        report_upward(plan=plan, by=by)
    correct(clerk, meeting, 9)
    present = [clerk.get(address, {} if reprinted else {"as": "draft"}).content for address in addresses]
    listed = {copy.key for copy in clerk.get(reverse("archive", args=[plan.code])).context["outdated"]}
    assert listed - {"upward"} == set()
    first = Bundle.objects.get()
    correction = correct_bundle(bundle=first, reason="票数录错", by=by)
    files = files_of(correction)
    assert [data in files.values() for data in present] == [True] * len(keys)
    assert len(named(files, "通报")) == 1
    before, after = codes_in(first), codes_in(correction)
    assert not before & after, "no 档号 names two documents"
    assert all(code in text_of(files, "归档目录") for code in after)
    clerk.get(addresses[0])
    assert len([paper for paper in papers(plan) if paper.kind == "result_bulletin"]) == 1


def test_a_name_is_corrected_after_sealing_and_the_minutes_are_closed(clerk, meeting, people):
    sealed(people.insider)
    report_upward(plan=meeting.plan, by=people.insider)
    minutes = reverse("minutes", args=[meeting.code])
    page = clerk.get(reverse("single_meeting", args=[meeting.code])).text
    assert "补记提问" not in page
    links = set(re.findall(r'href="(/(?:hold|meetings|plans|take-back)/[^"#]*)"', page))
    assert {link: status for link in links if (status := clerk.get(link).status_code) >= 400} == {}
    assert "存入发言记录" not in clerk.get(minutes, {"about": 1}).text
    confirming(clerk, reverse("correct_name", args=[meeting.code]), {"was": "石晚晴", "now": "石晚青"})
    sheet = KeptCopy.objects.get(kind="result_sheet")
    assert reverse("kept_copy", args=[sheet.code]) in clerk.get(reverse("archive", args=[meeting.plan.code])).text
    clerk.post(reverse("correct_copy", args=[sheet.code]))
    correction = correct_bundle(bundle=Bundle.objects.get(), reason="姓名录错", by=people.insider)
    assert "石晚青" in text_of(files_of(correction), "（第2版）")


def test_an_outdated_print_of_an_earlier_release_gets_its_present_text(clerk, meeting, people):
    clerk.get(reverse("paper", args=[meeting.plan.code, "bulletin"]))
    sealed(people.insider)
    correct(clerk, meeting, 9)
    Paper.objects.update(edition="earlier")
    KeptCopy.objects.filter(key="bulletin").update(outdated_digest="earlier")
    Bundle.objects.update(changed_by=[])  # as after a correction that lacked it
    file_papers(plan=Plan.objects.get(), by=people.insider, pdf=False)
    assert [paper.kind for paper in pending_papers(meeting.plan)] == ["result_sheet", "result_bulletin"]


def _as_sealed_without_copies(people):
    sealed(people.insider)
    KeptCopy.objects.all().delete()
    set_office(congress=people.town, name="松岚镇人大", by=people.insider)


def test_the_upgrade_takes_a_sealed_result_sheet_from_its_bundle(clerk, meeting, people):
    _as_sealed_without_copies(people)
    follow_release()
    sheet = clerk.get(reverse("paper", args=[meeting.plan.code, f"result_sheet-{meeting.code}"])).content
    assert sheet in files_of(Bundle.objects.get()).values()
    assert (pending_papers(meeting.plan), asked("archive.correct_sent")) == ([], 0)


def test_the_upgrade_brings_back_no_destroyed_paper(meeting, people):
    _as_sealed_without_copies(people)
    report_upward(plan=meeting.plan, by=people.insider)
    plan = Plan.objects.get()
    plan.parameters["retention"]["value"]["result"] = 3
    plan.save()
    with time_machine.travel(timezone.now() + timedelta(days=5 * 365)):
        destroy_material(
            plan=plan, retention_class="result", reason="期满", witness=people.presidium, by=people.insider
        )
        follow_release()
    assert not Paper.objects.filter(kind="result_sheet").exists()
