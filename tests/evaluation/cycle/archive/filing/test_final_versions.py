"""The paper that was signed is the one that is downloaded, issued and archived."""

import io
from zipfile import ZipFile

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from documents.finals import Upload
from documents.papers import render
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.final_versions import store_final, withdraw_final
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.actions.wording import take_template
from evaluation.cycle.archive.bundles.contents import supplement_entries
from evaluation.cycle.archive.errors import FinalIssued, FinishedPaper
from evaluation.cycle.archive.filing.register import content_of
from evaluation.cycle.archive.models import FinalVersion, Letter, OwnTemplate
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.meeting.models import AgendaItem, Meeting
from evaluation.cycle.plan.models import Plan, SchemeText
from evaluation.cycle.result.models import Result
from evaluation.work.suggestion.actions.raisers import submit
from evaluation.work.suggestion.models import Suggestion
from tests.documents.test_photographs import photograph
from tests.documents.test_stored_pictures import has_position
from tests.evaluation.cycle.archive.letters.test_letters import FORM
from tests.evaluation.cycle.archive.signed import JPEG, PDF, download, edited, files_in, upload
from tests.factories import hand_over, make_department, make_suggestion
from tests.golden.reading_back import lines_of
from tests.people import sign_in

pytestmark = pytest.mark.slow


def test_a_word_file_is_compared_issued_and_archived_in_place_of_the_draft(finished, people):
    plan, office = finished.plan, sign_in(people.insider)
    file_papers(plan=plan, by=people.insider, pdf=False)
    draft = download(office, plan.code, "upward")
    wrong = edited(draft, (">20<", ">21<"), ("唐小溪", "唐小西"))
    page = upload(office, plan.code, "upward", wrong).text
    assert all(words in page for words in ("数字或等次与系统记录不一致", "姓名与草稿不一致", "21</ins>"))
    assert Result.objects.get().grades.first().count == 20
    assert "定稿待核对" in office.get(reverse("list_papers", args=[plan.code])).text

    right = edited(draft, ("特此报告", "以上报告，请予审议"))
    page = upload(office, plan.code, "upward", right).text
    assert ("未发现姓名、数字或等次有出入" in page, "已有变化" in page) == (True, False)
    page = office.post(reverse("issue_letter", args=[plan.code, "upward"]), FORM, follow=True).text
    assert "定稿中没有发文字号" in page
    assert download(office, plan.code, "upward") == right
    assert office.get(reverse("final_file", args=[plan.code, "upward", 1])).content == wrong
    with pytest.raises(FinalIssued):
        withdraw_final(congress=people.town, plan=plan, key="upward", reason="误传", by=people.insider)
    Result.objects.update(returned=27)
    assert "有关情况已有变化" in office.get(reverse("final_version", args=[plan.code, "upward"])).text
    assert "以下文书与现状不符" in office.get(reverse("seal_bundle", args=[plan.code])).text

    file_papers(plan=plan, by=people.insider, pdf=False)
    sealed = files_in(seal_bundle(plan=plan, by=people.insider))
    reports = {name: data for name, data in sealed.items() if "工作报告" in name}
    assert reports == {"述职评议工作报告（定稿）.docx": wrong, "述职评议工作报告（定稿2）.docx": right}
    rows = [row for row in sealed["归档目录.csv"].decode().splitlines() if "工作情况的报告" in row and "定稿" in row]
    assert sorted(("青人发〔2026〕1号" in row, "已另有新稿" in row) for row in rows) == [(False, True), (True, False)]


@pytest.mark.parametrize(
    "unseen",
    [
        "<w:r><w:rPr><w:vanish/></w:rPr><w:t>内部掌握</w:t></w:r>",
        '<w:del w:id="1" w:author="主席"><w:r><w:delText>内部掌握</w:delText></w:r></w:del>',
    ],
)
def test_a_file_with_words_that_are_not_meant_for_its_readers_is_refused(finished, people, unseen):
    plan, office = finished.plan, sign_in(people.insider)
    word = edited(download(office, plan.code, "upward"), ("<w:body>", f"<w:body><w:p>{unseen}</w:p>"))
    page = upload(office, plan.code, "upward", word)
    assert (page.status_code, "接受所有修订" in page.text, FinalVersion.objects.count()) == (422, True, 0)
    assert ("【隐藏文字】内部掌握" in page.text) == ("vanish" in unseen)


def test_scans_stay_as_they_are_and_the_generated_result_sheet_stays_beside_them(finished, people):
    plan, office = finished.plan, sign_in(people.insider)
    meeting = Meeting.objects.create(plan=plan, title="述职大会", starts_at=timezone.now(), poll_code="S-1")
    AgendaItem.objects.create(meeting=meeting, assessment=finished, order=1)
    key = f"result_sheet-{meeting.code}"
    for _press in range(2):
        assert "未作比对" in upload(office, plan.code, key, JPEG + b"1", JPEG + b"2").text
    assert FinalVersion.objects.count() == 1
    pages = ZipFile(io.BytesIO(download(office, plan.code, key)))
    assert [pages.read(name) for name in pages.namelist()] == [JPEG + b"1", JPEG + b"2"]
    assert upload(office, plan.code, key, b"PK\3\4 broken").status_code == 422

    upload(office, plan.code, f"feedback_letter-{finished.code}", PDF)
    upload(office, plan.code, "mobilisation", PDF)
    office.post(reverse("withdraw_final", args=[plan.code, "mobilisation"]), {"reason": "误传"})
    assert download(office, plan.code, "mobilisation").startswith(b"PK")
    file_papers(plan=plan, by=people.insider, pdf=False)
    sealed = files_in(seal_bundle(plan=plan, by=people.insider))
    assert sorted(name for name in sealed if name.startswith(("测评结果报告单", "反馈意见书", "动员"))) == [
        "动员部署通知.docx",
        "反馈意见书（唐小溪）（定稿）.pdf",
        "测评结果报告单（述职大会）.docx",
        "测评结果报告单（述职大会）（定稿）-01.jpg",
        "测评结果报告单（述职大会）（定稿）-02.jpg",
    ]
    assert sealed["反馈意见书（唐小溪）（定稿）.pdf"] == PDF


def test_a_withdrawn_letter_takes_its_final_version_along_and_a_typed_number_is_kept(finished, people):
    code, office = finished.plan.code, sign_in(people.insider)
    saved = office.post(reverse("letter", args=[code, "mobilisation"]), FORM | {"number": 17, "upload": ""})
    back = office.post(saved.url, {"uploads": SimpleUploadedFile("通知.pdf", PDF)}, follow=True)
    address = f"{reverse('letter', args=[code, 'mobilisation'])}?{saved.url.partition('?')[2]}"
    assert address.replace("&", "&amp;") in back.text
    assert 'value="17"' in office.get(address).text
    office.post(reverse("issue_letter", args=[code, "mobilisation"]), FORM)
    upload(office, code, "sheet-mobilisation", JPEG)
    assert office.get(reverse("letter_sheet", args=[code, "mobilisation"])).content == JPEG
    office.post(reverse("withdraw_letter", args=[code, "mobilisation"]), {"reason": "文号有误"})
    office.post(reverse("issue_letter", args=[code, "mobilisation"]), FORM | {"number": 2})
    assert [letter.paper.uploaded for letter in Letter.objects.all()] == [True, False]


def test_the_offices_own_scheme_is_filed_instead_of_the_generated_one(finished, people):
    plan, office = finished.plan, sign_in(people.insider)
    file_papers(plan=plan, by=people.insider, pdf=False)
    SchemeText.objects.create(plan=plan, text="本镇实施方案\n一、指导思想", is_of_record=True)
    plan = Plan.objects.get()
    own = download(office, plan.code, "plan")
    assert "一、指导思想" in lines_of(own)
    file_papers(plan=plan, by=people.insider, pdf=False)
    sealed = files_in(seal_bundle(plan=plan, by=people.insider))
    assert {name: data for name, data in sealed.items() if "实施方案" in name} == {"实施方案（原件）.docx": own}


def test_a_notice_does_not_attach_the_draft_of_a_plan_that_has_a_final_version(finished, people):
    Plan.objects.update(published_at=timezone.now())
    code, office = finished.plan.code, sign_in(people.insider)
    with_plan = lines_of(download(office, code, "issuing"))
    upload(office, code, "plan", PDF)
    alone = lines_of(download(office, code, "issuing"))
    assert len(alone) < 12 < len(with_plan)


def test_papers_of_no_plan_accept_a_final_version_too(people):
    office, year = sign_in(people.insider), timezone.localdate().year
    assert reverse("final_version", args=["office", f"annual_figures-{year}"]) in office.get(reverse("figures")).text
    upload(office, "office", f"annual_figures-{year}", PDF)
    assert sign_in(people.presidium).get(reverse("figures"), {"as": "word"}).content == PDF
    assert sign_in(people.stranger).get(reverse("figures"), {"as": "word"}).content.startswith(b"PK")
    assert upload(office, "office", "annual_figures-0", PDF).status_code == 404


def test_a_finished_paper_is_no_template(finished, people):
    code, office, kind = finished.plan.code, sign_in(people.insider), "presidium_report"
    paper = render(presidium_report(finished.plan))
    stray = edited(paper, ("特此报告", "{{年度}}"))
    refused = office.post(reverse("take_template", args=[kind]), {"file": SimpleUploadedFile("报告.docx", paper)})
    assert (refused.status_code, "不能用作模板" in refused.text) == (409, True)
    assert reverse("final_version", args=[code, "upward"]) in refused.text
    with pytest.raises(FinishedPaper, match="唐小溪"):
        take_template(congress=people.town, kind=kind, file_name="报告.docx", data=stray, by=people.insider)

    Result.objects.update(returned=27)
    nameless = edited(stray, ("唐小溪", "某代表"))
    for stored, is_used in ((paper, False), (stray, False), (nameless, True)):  # as an earlier version took them
        OwnTemplate.objects.create(congress=people.town, kind=kind, file=stored, uploaded_by=people.insider)
        assert ("收回28张" in "".join(lines_of(download(office, code, "upward")))) == is_used
        page = office.get(reverse("list_papers", args=[code])).text
        assert ("疑似已经成文" in page, "现改用标准模板" in page) == (True, not is_used)


def test_the_assignment_list_and_the_reminder_are_downloaded_as_uploaded(people):
    office, unit = sign_in(people.insider), make_department(people.insider)
    suggestion = hand_over(submit(suggestion=make_suggestion(people.deputy), by=people.deputy), people.insider, unit)
    Suggestion.objects.update(state="handed_over")
    key = f"hand_over_list-{timezone.localdate():%Y%m%d}"
    assert reverse("final_version", args=["office", key]) in office.get(reverse("hand_over_meeting")).text
    upload(office, "office", key, PDF)
    assert office.get(reverse("hand_over_list")).content == PDF
    letter = office.get(reverse("suggestion", args=[suggestion.code])).context["page"].reminder_letter
    upload(office, "suggestions", letter, PDF)
    assert office.get(reverse("suggestion_paper", args=[suggestion.code, "reminder"])).content == PDF


def test_the_final_duty_file_is_the_offices(people):
    office, number = sign_in(people.insider), people.deputy_mandate.pk
    address, key = reverse("duty_file_paper", args=[number]), f"duty_file-{number}"
    assert reverse("final_version", args=["office", key]) in office.get(reverse("duty_file", args=[number])).text
    assert lines_of(download(office, "office", key)) == lines_of(office.get(address).content)
    upload(office, "office", key, PDF)
    assert (office.get(address).content, sign_in(people.presidium).get(address).content[:2]) == (PDF, b"PK")
    assert upload(sign_in(people.stranger), "office", key, PDF).status_code == 404


def test_a_scan_that_was_stored_with_its_position_is_read_and_sealed_without_it(finished, people):
    plan, by, stored = finished.plan, people.insider, photograph((30, 20), "WEBP")
    file_papers(plan=plan, by=by, pdf=False)
    final = store_final(congress=people.town, plan=plan, key="upward", upload=Upload((("webp", stored),)), by=by)
    assert not has_position(download(sign_in(by), plan.code, "upward"))
    (entry,) = supplement_entries(final.files.all(), ())
    assert (entry.path[-4:], has_position(b"".join(entry.content()))) == (".jpg", False)
    assert content_of(final.files.get()) == stored
