"""Reports that the office records: on paper, as a file, on their real day."""

from datetime import date, timedelta
from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone
from PIL import ExifTags, Image

from evaluation.base.core.errors import DayInFuture, DayTooEarly, NotAllowed, NotRecordable
from evaluation.base.core.models import AuditEvent, Notice, Recording, Scan
from evaluation.base.core.recording import recording
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.plan.errors import NotUnderWay
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.report.actions import accept_report, extend_report, save_draft, submit_report
from evaluation.cycle.report.errors import OverLimit, UnderMinimum
from evaluation.cycle.report.papers import duty_report
from tests.evaluation.cycle.report.test_batches import sheet
from tests.factories import make_assessment, make_plan, open_report
from tests.people import join


@pytest.fixture
def report(people):
    plan = make_plan(people.town, word_limit=12, word_minimum=8)
    return open_report(assessment=make_assessment(plan, people.deputy_mandate), by=people.insider)


def ago(days):
    return timezone.localdate() - timedelta(days=days)


def url(name, report):
    return reverse(name, args=[report.assessment.code])


def photo():
    data, exif = BytesIO(), Image.Exif()
    exif.get_ifd(ExifTags.IFD.GPSInfo)[ExifTags.GPS.GPSLatitudeRef] = "N"
    Image.new("RGB", (40, 60), "white").save(data, "JPEG", exif=exif)
    return SimpleUploadedFile("第1页.jpeg", data.getvalue())


@pytest.mark.slow
def test_a_handwritten_report_is_recorded_with_its_day_and_scans_and_no_text(report, people, signed_in):
    save_draft(report=report, text="写了一半", lock_version=0, by=people.deputy)
    scans = [photo(), SimpleUploadedFile("第2页", b"%PDF-1.4")]
    posted = {"recorded_on": ago(9), "recorded_scans": scans, "then": "accept"}
    page = signed_in(people.insider).post(url("record_paper_report", report), posted, follow=True).text
    report.refresh_from_db()
    assert (report.state, report.text, report.accepted.on_paper) == ("accepted", "", True)
    assert timezone.localdate(report.accepted.saved_at) == ago(9)
    assert report.versions.first().text == "写了一半"
    assert "写了一半" not in page
    assert "纸质已交，没有电子正文" in page
    assert "唐小溪 · <a" in page
    assert "代录</a>" in page
    assert not [entry for entry in entries(report.assessment.plan) if entry.kind == "duty_report"]
    picture, pdf = Scan.objects.all()
    assert (picture.name, pdf.name) == ("第1页.jpg", "第2页.pdf")
    with picture.file.open() as file:
        assert not Image.open(file).getexif()
    event = AuditEvent.objects.get(action="report.submit_report")
    assert event.user == people.insider.user
    assert (event.facts["recorded_for"], event.facts["happened_on"]) == ("唐小溪", ago(9).isoformat())
    submitted, accepted = Recording.objects.all()
    assert (submitted.owner, accepted.owner) == ("唐小溪", "")  # the leader did not review it


@pytest.mark.slow
def test_the_deputy_is_told_disputes_and_is_answered(report, people, signed_in):
    submit_report(report=report, on_paper=True, by=recording(people.insider, on=ago(2)))
    link = Notice.objects.get(user=people.deputy.user, about__startswith="recorded:").link
    deputy, clerk = signed_in(people.deputy), signed_in(people.insider)
    assert link in deputy.get(reverse("list_recordings")).text
    assert link not in signed_in(people.other_deputy).get(reverse("list_recordings")).text
    assert link not in clerk.get("/").text
    deputy.post(f"{link}dispute/", {"text": "我是上周一交的"})
    assert link in clerk.get("/").text
    assert "本人有异议" in clerk.get(url("report", report)).text
    clerk.post(f"{link}answer/", {"text": "已核对收文登记"})
    assert link not in clerk.get("/").text
    assert "已核对收文登记" in deputy.get(link).text


@pytest.mark.slow
def test_what_must_not_be_recorded_is_refused_and_leaves_nothing(report, people):
    herself = join(people.deputy.user, people.town, Role.ORGANISER)
    for refusal, by in [
        (DayInFuture, recording(people.insider, on=ago(-1))),
        (DayTooEarly, recording(people.insider, on=date(26, 12, 1))),
        (NotRecordable, recording(people.deputy, on=ago(1))),
        (NotRecordable, recording(people.colleague, on=ago(1))),
        (NotRecordable, recording(people.stranger, on=ago(1))),
        (NotRecordable, recording(herself, on=ago(1))),
        (NotRecordable, people.deputy),
    ]:
        with pytest.raises(refusal):
            submit_report(report=report, on_paper=True, by=by)
    with pytest.raises(NotAllowed):
        extend_report(report=report, due_on=ago(-400), reason="住院", by=recording(people.insider, on=ago(1)))
    Plan.objects.update(state="sealed")
    with pytest.raises(NotUnderWay):
        submit_report(report=report, on_paper=True, by=recording(people.insider, on=ago(1)))
    assert not Recording.objects.exists()
    assert not report.versions.exists()


@pytest.mark.slow
def test_a_review_is_recorded_for_the_leader_but_not_before_the_submission(report, people, signed_in):
    submit_report(report=report, on_paper=True, by=recording(people.insider, on=ago(5)))
    with pytest.raises(DayTooEarly):
        accept_report(report=report, by=recording(people.insider, on=ago(6)))
    signed_in(people.insider).post(url("accept_report", report), {"recorded_on": ago(5), "recorded_for": "0"})
    review = report.versions.get().reviews.get()
    assert (review.recording.member, timezone.localdate(review.at)) == (people.colleague, ago(5))


@pytest.mark.slow
def test_many_paper_reports_are_recorded_at_once(report, people, signed_in):
    plan = report.assessment.plan
    open_report(assessment=make_assessment(plan, people.other_mandate), by=people.insider)
    sheet(signed_in(people.insider), plan).enter("received", "paper").enter("day", str(ago(3))).press()
    assert {(entry.owner, entry.happened_on) for entry in Recording.objects.all()} == {
        ("唐小溪", ago(3)),
        ("阿依古丽·买买提", ago(3)),
    }


@pytest.mark.parametrize(("words", "refusal"), [(7, UnderMinimum), (8, None), (12, None), (13, OverLimit)])
def test_the_length_is_checked_unless_it_is_recorded_as_received(report, people, words, refusal):
    save_draft(report=report, text="字" * words, lock_version=0, by=people.deputy)
    clerk = recording(people.insider, on=ago(4))
    if refusal:
        for by in (people.deputy, clerk):
            with pytest.raises(refusal):
                submit_report(report=report, by=by)
    submit_report(report=report, as_received=bool(refusal), by=clerk)
    assert duty_report(accept_report(report=report, by=people.insider)).made_on == ago(4)


@pytest.mark.slow
def test_an_imported_file_is_the_first_version_and_the_deputy_ticked_nothing(report, people, signed_in):
    clerk, text = signed_in(people.insider), SimpleUploadedFile("唐小溪.txt", "一年来走访选民十户。".encode())
    clerk.post(url("write_report", report), {"lock_version": 0, "file": text, "then": "take_file"})
    clerk.post(url("submit_report", report), {"covered": [1], "recorded_on": ago(1)})
    assert [(version.number, version.submitted) for version in report.versions.all()] == [(1, True)]
    assert "代表已勾选" not in clerk.get(url("review_report", report)).text


@pytest.mark.slow
def test_a_photo_in_the_editor_and_a_broken_scan_say_what_to_do(report, people, signed_in):
    clerk = signed_in(people.insider)
    page = clerk.post(url("write_report", report), {"lock_version": 0, "file": photo(), "then": "take_file"})
    assert "选择“代录纸质已交”" in page.text
    broken = SimpleUploadedFile("坏.jpg", b"\xff\xd8\xff")
    page = clerk.post(
        url("record_paper_report", report), {"recorded_on": ago(1), "recorded_scans": broken, "recorded_note": "当面交"}
    )
    assert (page.status_code, "坏.jpg" in page.text, "当面交" in page.text) == (422, True, True)


def test_nobody_is_said_to_be_writing_who_has_not_written_here(report, people, signed_in):
    clerk = signed_in(people.insider)
    assert "未提交" in clerk.get(reverse("list_reports")).text
    save_draft(report=report, text="一年来", lock_version=0, by=people.deputy)
    assert "撰写中" in clerk.get(reverse("list_reports")).text
    Plan.objects.update(on_paper={"drafting": str(ago(5))})
    assert "线下办理，未录入" in clerk.get(reverse("list_reports")).text


@pytest.mark.slow
def test_a_wrong_scan_is_replaced_and_a_wrong_entry_taken_back_until_sealing(report, people, signed_in):
    save_draft(report=report, text="写了一半", lock_version=0, by=people.deputy)
    clerk = signed_in(people.insider)
    clerk.post(url("record_paper_report", report), {"recorded_on": ago(9), "recorded_scans": photo(), "then": "accept"})
    wrong = Scan.objects.get()
    change = reverse("change_scans", args=[wrong.recording.code])
    clerk.post(change, {"remove": wrong.pk, "add": SimpleUploadedFile("原件.pdf", b"%PDF-1.4")})
    assert Scan.objects.get().name == "原件.pdf"
    Plan.objects.update(state="sealed")
    refused = clerk.post(change, {"remove": Scan.objects.get().pk}), clerk.post(url("take_back_submission", report))
    assert [answer.status_code for answer in refused] == [409, 409]
    Plan.objects.update(state="running")
    page = clerk.post(url("take_back_submission", report), follow=True).text
    report.refresh_from_db()
    assert (report.state, report.text, Scan.objects.exists()) == ("drafting", "写了一半", False)
    assert "代录</a>" not in page
    assert "已撤销" in signed_in(people.deputy).get(reverse("list_recordings")).text
