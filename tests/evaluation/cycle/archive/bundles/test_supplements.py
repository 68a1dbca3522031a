"""What comes after sealing is sealed beside the bundle, and destroyed in its time."""

import json
from datetime import date, timedelta
from pathlib import Path
from unittest.mock import patch

import pytest
import time_machine
from django.core.files.base import ContentFile
from django.urls import reverse
from django.utils import timezone

from documents.bundle.__main__ import main
from evaluation.base.core import todos
from evaluation.base.core.errors import Refusal
from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.models import Job, Scan
from evaluation.base.core.recording import recording
from evaluation.cycle.archive.actions.destroying import destroy_material
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.seal_bundle import correct_bundle, report_upward, seal_bundle
from evaluation.cycle.archive.actions.supplements import file_supplement
from evaluation.cycle.archive.bundles.contents import bundle_entries
from evaluation.cycle.archive.bundles.writing import sealed_index
from evaluation.cycle.archive.errors import NothingToSupplement
from evaluation.cycle.archive.filing.register import pending_papers, prune_papers
from evaluation.cycle.archive.models import Bundle, FinalVersion, Supplement
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.actions.items import hand_in_item, plan_item, report_progress, sign_off_item
from evaluation.cycle.rectification.actions.lists import add_item, carry_over_items
from evaluation.cycle.rectification.models import Evidence
from evaluation.cycle.report.actions import accept_report, submit_report
from evaluation.cycle.result.actions import answer_objection, raise_objection
from tests.evaluation.cycle.archive.signed import JPEG, PDF, files_in, upload
from tests.factories import make_assessment, make_plan, make_result, open_report
from tests.golden.reading_back import lines_of
from tests.people import sign_in
from workflows.jobs.run import run

pytestmark = pytest.mark.slow


def planned(about, people, problem):
    item = add_item(assessment=about, problem=problem, by=people.insider)
    measure = {"measure": "每月走访", "responsible": "唐小溪", "due_on": timezone.localdate() + timedelta(days=90)}
    return plan_item(item=item, lock_version=0, by=people.deputy, **measure)


def on_paper(people):
    return recording(people.insider, on=timezone.localdate(), scans=[ScannedFile("手写.jpg", JPEG)])


def settle(item, people):
    hand_in_item(item=item, text="已走访十户", by=on_paper(people))
    sign_off_item(item=item, by=people.insider)
    for job in Job.objects.filter(kind="archive.supplement_rectification", state="waiting"):
        run(job.pk)


def test_the_last_settled_item_of_a_finished_year_files_a_supplement(finished, people):
    plan, office = finished.plan, sign_in(people.insider)
    early, first, last = (planned(finished, people, problem) for problem in ("答复偏慢", "走访偏少", "学习不够"))
    settle(early, people)
    file_papers(plan=plan, by=people.insider, pdf=False)
    report_upward(plan=plan, by=people.insider)
    bundle = seal_bundle(plan=plan, by=people.insider)
    before, codes = files_in(bundle), [row.code for row in sealed_index(plan)]
    Plan.objects.update(state="finished")
    prune_papers(plan)
    for _page in range(2):
        Evidence.objects.create(item=last, name="走访.jpg", file=ContentFile(JPEG, name="走访.jpg"))
    settle(first, people)
    assert not Supplement.objects.exists()
    settle(last, people)

    supplement = Supplement.objects.get()
    files = files_in(supplement)
    assert sorted(name[:6] for name in files if name.startswith("整改")) == [
        "整改佐证材料",
        "整改佐证材料",
        "整改台账.d",
        "整改情况报告",
        "整改方案（唐",
        *["整改材料扫描"] * 3,
    ]
    reports = ["".join(lines_of(zipped["整改情况报告（唐小溪）.docx"])) for zipped in (before, files)]
    assert [text.count("已走访十户") for text in reports] == [1, 3]
    manifests = [json.loads(zipped["manifest.json"]) for zipped in (before, files)]
    assert [(each["format"][-1], each.get("supplements")) for each in manifests] == [("1", None), ("2", bundle.sha256)]
    assert files_in(bundle) == before
    now = [row.code for row in sealed_index(plan)]
    assert (now[: len(codes)], len(set(now))) == (codes, len(codes) + 8)
    paths = bundle.file.path, supplement.file.path
    pairs = (paths[::-1], paths, (paths[1], paths[1]))
    assert [main(["verify", file, "--supplements", earlier]) for file, earlier in pairs] == [0, 1, 1]
    assert reverse("supplement", args=[bundle.pk, 1]) in office.get(reverse("archive", args=[plan.code])).text


def test_deputies_who_are_settled_together_get_one_ledger_and_refresh_no_deputy(finished, people):
    plan, by = finished.plan, people.insider
    Plan.objects.update(published_at=timezone.now())
    other = make_assessment(plan, people.other_mandate)
    make_result(other, ("优秀", 28), state="acknowledged", notified_at=timezone.now())
    items = [
        plan_item(
            item=add_item(assessment=about, problem="走访偏少", by=by),
            lock_version=0,
            measure="每月走访",
            responsible="本人",
            due_on=timezone.localdate(),
            by=recording(by, on=timezone.localdate()),
        )
        for about in (finished, other)
    ]
    seal_bundle(plan=plan, by=by, cut_off=True)
    for item in items:
        sign_off_item(item=hand_in_item(item=item, text="已走访十户", by=on_paper(people)), by=by)
    with patch("workflows.advancing.todos.refresh", wraps=todos.refresh) as refresh:
        for job in Job.objects.filter(kind="archive.supplement_rectification").order_by("pk"):
            run(job.pk)
    sealed = [files_in(supplement) for supplement in Supplement.objects.order_by("number")]
    assert [any(name.startswith("整改台账") for name in files) for files in sealed] == [False, True]
    assert not refresh.called


def test_a_report_after_sealing_waits_for_a_supplement(finished, people):
    plan, office = finished.plan, sign_in(people.insider)
    seal_bundle(plan=plan, by=people.insider)
    with pytest.raises(NothingToSupplement):
        file_supplement(plan=plan, reason="补充", by=people.insider)
    report_upward(plan=plan, by=people.insider)
    assert "尚未入卷" in office.get(reverse("archive", args=[plan.code])).text
    assert "尚未入卷" not in office.post(reverse("file_supplement", args=[plan.code]), follow=True).text
    assert "特此报告。" in lines_of(files_in(Supplement.objects.get())["述职评议工作报告.docx"])


def test_scans_final_versions_and_supplements_are_filed_and_destroyed(plan, people, django_capture_on_commit_callbacks):
    plan.parameters["retention"]["value"]["report"] = 3
    plan.save()
    about = make_assessment(plan, people.deputy_mandate)
    clerk = recording(people.insider, on=timezone.localdate(), scans=[ScannedFile("手写.jpg", JPEG)] * 2)
    report = submit_report(report=open_report(assessment=about, by=people.insider), on_paper=True, by=clerk)
    accept_report(report=report, by=people.insider)
    result = make_result(about, ("优秀", 28), state="fed_back", notified_at=timezone.now())
    raise_objection(result=result, text="票数有误", by=on_paper(people))
    answer_objection(result=result, answer="已复核", by=people.insider)
    file_papers(plan=plan, by=people.insider, pdf=False)
    sealed = files_in(seal_bundle(plan=plan, by=people.insider, cut_off=True))
    assert sealed["书面异议扫描件（唐小溪）-01.jpg"] == JPEG
    assert [data for name, data in sealed.items() if name.startswith("述职报告")] == [JPEG, JPEG]
    assert "纸质已交，无电子文本" in sealed["归档目录.csv"].decode()

    office = sign_in(people.insider)
    for key in ("mobilisation", "upward"):
        assert "作为补充卷封存" in upload(office, plan.code, key, PDF).text
    notice, kept = Supplement.objects.all()
    assert files_in(notice)["动员部署通知（定稿）.pdf"] == PDF
    doomed = [notice.file.path, FinalVersion.objects.first().files.get().file.path]
    doomed += [scan.file.path for scan in Scan.objects.all()[:2]]
    with time_machine.travel(date(2037, 1, 1)), django_capture_on_commit_callbacks(execute=True):
        for key in ("report", "notice"):
            destroy_material(plan=plan, retention_class=key, reason="期满", witness=people.presidium, by=people.insider)
    assert [Path(path).exists() for path in (*doomed, kept.file.path)] == [False] * 4 + [True]
    assert ([final.key for final in FinalVersion.objects.all()], Scan.objects.count()) == (["upward"], 1)
    assert office.get(reverse("supplement", args=[notice.bundle_id, 1])).status_code == 404


@pytest.mark.parametrize("reported", [False, True])
def test_the_closing_supplement_holds_the_closed_ledger_though_one_was_printed(finished, people, reported):
    plan, office, item = finished.plan, sign_in(people.insider), planned(finished, people, "走访偏少")
    office.get(reverse("paper", args=[plan.code, "ledger"]))
    if reported:
        report_upward(plan=plan, by=people.insider)
    seal_bundle(plan=plan, by=people.insider)
    settle(item, people)
    ledgers = [data for name, data in files_in(Supplement.objects.get()).items() if name.startswith("整改台账")]
    assert ["已办结1项" in "".join(lines_of(data)) for data in ledgers] == [True]
    assert not office.get(reverse("archive", args=[plan.code])).context["outdated"]
    assert "已办结1项" in "".join(lines_of(office.get(reverse("paper", args=[plan.code, "ledger"])).content))


@pytest.mark.parametrize("is_over", [False, True])
def test_carrying_an_item_over_seals_no_paper_a_second_time(finished, people, is_over):
    plan, by = finished.plan, people.insider
    planned(finished, people, "走访偏少")
    other = make_assessment(plan, people.leader_mandate)
    make_result(other, ("优秀", 28), state="fed_back", notified_at=timezone.now())
    add_item(assessment=other, problem="学习不够", by=by)
    file_papers(plan=plan, by=by, pdf=False)
    seal_bundle(plan=plan, by=by, cut_off=True)
    if is_over:
        Plan.objects.update(state="finished")
        prune_papers(plan)
    following = make_assessment(make_plan(people.town, year=plan.year + 1), people.deputy_mandate)
    carry_over_items(assessments=[following], by=by)
    job = Job.objects.get(kind="archive.supplement_rectification")
    run(job.pk)
    job.refresh_from_db()
    assert (job.state, Supplement.objects.count()) == ("done", 0)


def test_a_supplement_holds_what_was_downloaded_after_sealing_as_the_records_stand(finished, people):
    plan, item = finished.plan, planned(finished, people, "走访偏少")
    seal_bundle(plan=plan, by=people.insider)
    report_progress(item=item, text="已走访两户", by=people.deputy)
    for kind in ("rectify_report", "rectify_notice"):
        sign_in(people.insider).get(reverse("paper", args=[plan.code, f"{kind}-{finished.code}"]))
    assert pending_papers(plan) == []
    settle(item, people)
    files = files_in(Supplement.objects.get())
    reports = {name: "".join(lines_of(data)) for name, data in files.items() if name.startswith("整改情况报告")}
    assert ["已办结1项" in text for text in reports.values()] == [True]
    assert len([name for name in files if name.startswith("整改通知")]) == 1
    assert reports.keys() <= {row.file_name for row in sealed_index(plan)}


def test_destroying_replaces_the_bundle_by_one_that_its_supplement_and_correction_still_fit(
    finished, people, django_capture_on_commit_callbacks
):
    plan, office = finished.plan, sign_in(people.insider)
    plan.parameters["retention"]["value"] |= {"report": 3, "notice": 3}
    plan.save()
    assert office.get(reverse("paper", args=[plan.code, "mobilisation"])).status_code == 200
    file_papers(plan=plan, by=people.insider, pdf=False)
    bundle = seal_bundle(plan=plan, by=people.insider, cut_off=True)
    upload(office, plan.code, "upward", PDF)
    correction = correct_bundle(bundle=bundle, reason="补入定稿", by=people.insider)
    supplement, before, former_file = Supplement.objects.get(), files_in(bundle), Path(bundle.file.path)
    checksums = []
    for key in ("report", "notice"):
        checksums.append(bundle.sha256)
        with time_machine.travel(date(2037, 1, 1)), django_capture_on_commit_callbacks(execute=True):
            record = destroy_material(
                plan=plan, retention_class=key, reason="期满", witness=people.presidium, by=people.insider
            )
        bundle = Bundle.objects.get(pk=bundle.pk)
        assert f"{checksums[-1]} → {bundle.sha256}" in record.what

    after, correction = files_in(bundle), Bundle.objects.get(pk=correction.pk)
    manifest = json.loads(after.pop("manifest.json"))
    assert (manifest["format"], manifest["succeeds"]) == ("duty-evaluation-bundle/3", checksums)
    gone = before.keys() - after.keys() - {"manifest.json"}
    assert gone == {"动员部署通知.docx", "参会人员.csv", *(name for name in before if "述职报告" in name)}
    assert after.items() < before.items()
    assert not gone & files_in(correction).keys()
    assert not gone & {entry.name for entry in bundle_entries(plan)}
    assert not former_file.exists()
    assert main(["verify", supplement.file.path, "--supplements", bundle.file.path]) == 0
    assert main(["verify", correction.file.path, "--corrects", bundle.file.path]) == 0
    assert main(["verify", supplement.file.path, "--supplements", correction.file.path]) == 1


def test_a_damaged_bundle_gets_no_successor_and_nothing_is_destroyed(finished, people):
    plan = finished.plan
    file_papers(plan=plan, by=people.insider, pdf=False)
    file = Path(seal_bundle(plan=plan, by=people.insider, cut_off=True).file.path)
    file.write_bytes(file.read_bytes()[:-1])
    destruction = {"plan": plan, "retention_class": "notice", "reason": "期满", "witness": people.presidium}
    with time_machine.travel(date(2037, 1, 1)):
        with pytest.raises(Refusal) as refusal:
            destroy_material(**destruction, by=people.insider)
        assert (refusal.value.code, plan.destructions.count()) == ("archive.bundle_damaged", 0)
        file.unlink()
        assert "不在本机" in destroy_material(**destruction, by=people.insider).what
