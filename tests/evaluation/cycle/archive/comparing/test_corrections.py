"""What was signed or sent, and then overtaken: by a correction, which asks, or by progress, which does not."""

import pytest
from django.urls import reverse

from documents.finals import lines_of_draft
from evaluation.base.core.recording import recording
from evaluation.cycle.archive.actions import copies
from evaluation.cycle.archive.actions.final_versions import upload_final, withdraw_final
from evaluation.cycle.archive.actions.issue_letter import withdraw_letter
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.archive.bundles.index import archive_index
from evaluation.cycle.archive.bundles.of_record import papers
from evaluation.cycle.archive.filing.register import content_of
from evaluation.cycle.archive.models import KeptCopy, Supplement, UpwardReport
from evaluation.cycle.archive.receivers.upgrading import follow_release
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.actions.items import hand_in_item, plan_item, sign_off_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.signers import OFFICE
from tests.evaluation.cycle.archive.comparing.test_kept_copies import (
    NAMES,
    asked,
    correct,
    count,
    issue,
    named,
    remarks,
    sealed,
)
from tests.evaluation.cycle.archive.kept import run_comparisons
from tests.evaluation.cycle.archive.signed import PDF
from tests.evaluation.cycle.single.typed import confirming, day, hold, paper
from tests.evaluation.outcomes.points.office import as_shown

pytestmark = pytest.mark.slow


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)


@pytest.fixture
def meeting(clerk):
    held = hold(clerk, reporting=NAMES, day=day(0))
    count(clerk, held)
    return held


def upload(by, meeting, data=PDF):
    key = f"meeting_record-{meeting.code}"
    upload_final(congress=by.congress, plan=meeting.plan, key=key, files=[("记录.pdf", data)], by=by)


@pytest.mark.parametrize("by_earlier_release", [False, True])
def test_a_final_version_is_outdated_like_any_copy(clerk, meeting, people, by_earlier_release):
    paper(clerk, meeting, "meeting_record")
    upload(people.insider, meeting)
    if by_earlier_release:
        KeptCopy.objects.all().delete()
        follow_release()
    address = reverse("seal_bundle", args=[meeting.plan.code])
    assert "cut_off" not in clerk.get(address).context["form"].fields
    correct(clerk, meeting, 9)
    (copy,) = clerk.get(reverse("archive", args=[meeting.plan.code])).context["outdated"]
    page = clerk.get(reverse("kept_copy", args=[copy.code])).text
    assert reverse("final_version", args=[meeting.plan.code, copy.key]) in page
    assert clerk.post(address).status_code == 422, "it asks for a tick"
    texts, index = sealed(people.insider)
    assert remarks(index, "记录") == ["定稿；定稿后情况有变，与现有记录不符", "归档时据变动后的记录补制"]
    assert len(named(texts, "会议记录")) == 1


def test_a_new_final_version_ends_it_and_withdrawing_that_brings_it_back(clerk, meeting, people):
    by, page = people.insider, reverse("archive", args=[meeting.plan.code])
    upload(by, meeting)
    correct(clerk, meeting, 9)
    upload(by, meeting, PDF + b"2")
    assert not clerk.get(page).context["outdated"]
    key = f"meeting_record-{meeting.code}"
    withdraw_final(congress=by.congress, plan=meeting.plan, key=key, reason="误传", by=by)
    assert len(clerk.get(page).context["outdated"]) == 1
    upload(by, meeting, PDF + b"3")
    assert remarks(sealed(by)[1], "记录") == ["定稿", "定稿，已另有新稿"]


def test_a_correction_names_the_letter_that_it_replaces(clerk, meeting, people):
    by, plan = people.insider, Plan.objects.get()
    first = issue(by)
    type(first).objects.update(copied_to="镇人民政府")
    report_upward(plan=plan, by=by, addressee="临江区人大常委会", document_number=str(first.number))
    withdraw_letter(congress=people.town, plan=plan, key="upward", reason="票数有误", by=by)
    letter, archive = reverse("letter", args=[plan.code, "upward"]), reverse("archive", args=[plan.code])
    assert clerk.get(letter).context["form"].initial["copied_to"] == "镇人民政府"
    assert ("已撤回" in clerk.get(archive).text, letter in clerk.get(archive).text) == (True, True)
    second = issue(by, 2)
    assert "本件替代青人〔2026〕1号" in "".join(lines_of_draft(content_of(second.paper)))
    address = reverse("correct_upward", args=[plan.code])
    assert ("青人〔2026〕2号" in clerk.get(archive).text, address in clerk.get(letter).text) == (True, True)
    confirming(clerk, address, as_shown(clerk.get(address).context["form"]))
    assert UpwardReport.objects.get().document_number == "青人〔2026〕2号"
    assert "已撤回" not in clerk.get(archive).text


def test_the_index_and_the_sheet_name_the_body_that_signed(meeting, people):
    plan = Plan.objects.get()
    plan.parameters["report_from_name"] = {"value": "青石镇人大办公室", "source": "office", "basis": ""}
    plan.save()
    issue(people.insider)
    texts, index = sealed(people.insider)
    assert named(texts, "发文稿纸")[0].startswith("青石镇人大办公室发文稿纸")
    assert [row.author for row in index if row.document_number or "稿纸" in row.title] == ["青石镇人大办公室"] * 2


def test_progress_after_a_report_does_not_make_it_false(finished, people):
    by, plan, today = people.insider, finished.plan, day(0)
    item = add_item(assessment=finished, problem="走访偏少", by=by)
    issue(by)
    measure = {"measure": "进站", "responsible": "唐小溪", "due_on": day(30), "lock_version": 0}
    plan_item(item=item, **measure, by=recording(by, on=today))
    hand_in_item(item=item, text="已进站", by=recording(by, on=today))
    sign_off_item(item=item, by=recording(by, on=today, owner=OFFICE))
    run_comparisons()
    assert not asked()
    seal_bundle(plan=plan, by=by, cut_off=True)
    copies.compare_copies(KeptCopy.objects.all())
    assert not asked()


@pytest.mark.parametrize("goes_on", [True, False])
def test_a_report_that_was_only_downloaded_is_archived_once_with_the_progress_made(finished, people, clerk, goes_on):
    by = people.insider
    item = add_item(assessment=finished, problem="走访偏少", by=by)
    measure = {"measure": "进站", "responsible": "唐小溪", "due_on": day(30), "lock_version": 0}
    plan_item(item=item, **measure, by=recording(by, on=day(0)))
    clerk.get(reverse("paper", args=[finished.plan.code, "upward"]))
    if goes_on:
        hand_in_item(item=item, text="已进站", by=recording(by, on=day(0)))
        sign_off_item(item=item, by=recording(by, on=day(0), owner=OFFICE))
    sealed(by)
    (archived,) = (paper for paper in papers(finished.plan) if paper.kind == "presidium_report")
    assert (archived != KeptCopy.objects.get().paper) is goes_on
    names = [row.file_name for row in archive_index(finished.plan).rows if "工作报告" in row.file_name]
    assert ["旧稿" in name for name in names] == [False]


def test_a_report_that_is_sent_after_sealing_becomes_a_supplement(finished, people, clerk):
    seal_bundle(plan=finished.plan, by=people.insider, cut_off=True)
    typed = {"addressee": "云岭县人大常委会", "reported_on": day(0)}
    confirming(clerk, reverse("report_upward", args=[finished.plan.code]), typed)
    assert (UpwardReport.objects.get().paper.pending, Supplement.objects.count()) == (False, 1)
