"""述职报告汇编 prints each uploaded report whole, and says what it could not print."""

import io

import docx
import pytest
from django.urls import reverse
from PIL import Image

from documents.layout.word_file import build_word_file
from documents.papers import render
from documents.templates import compile_template
from evaluation.base.core.models import Job
from evaluation.cycle.report.actions import READ_ORIGINAL, add_original, submit_report, upload_draft
from evaluation.cycle.report.collection import report_collection
from evaluation.cycle.report.models import OriginalContent
from tests.documents.wordfiles import docx as handmade
from tests.documents.wordfiles import paragraph
from tests.factories import make_assessment, make_plan, open_report
from tests.people import sign_in

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
HEAD = ["市人大代表述职报告", "县农技站高级农艺师  唐小溪", "各位选民：", "今年我提出建议的情况见下表。"]
FOOT = ["图1 在东山村走访", "述职人：唐小溪", "2027年10月20日"]
ROWS = [["建议", "已办结", "未办结"], ["道路", "", "3"]]


@pytest.fixture
def plan(people, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    return make_plan(people.town)


def illustrated():
    document, picture, saved = docx.Document(), io.BytesIO(), io.BytesIO()
    for line in HEAD:
        document.add_paragraph(line)
    for row, texts in zip(document.add_table(2, 3).rows, ROWS, strict=True):
        for cell, text in zip(row.cells, texts, strict=True):
            cell.text = text
    Image.new("RGB", (900, 600), "green").save(picture, "PNG")
    document.add_picture(picture)
    for line in FOOT:
        document.add_paragraph(line)
    document.save(saved)
    return saved.getvalue()


def hand_in(people, plan, data, mandate=None):
    report = open_report(assessment=make_assessment(plan, mandate or people.deputy_mandate), by=people.insider)
    upload_draft(report=report, data=data, file_name="述职报告.doc", lock_version=0, by=people.insider)
    report.refresh_from_db()
    return submit_report(report=report, by=people.insider)


def on_paper(people, plan):
    report = open_report(assessment=make_assessment(plan, people.other_mandate), by=people.insider)
    report.versions.create(
        number=1, text_in_row="", words_low=0, words_high=0, saved_by=people.insider, on_paper=True, submitted=True
    )
    report.state = "submitted"
    report.save()
    return report


def opened(word):
    return docx.Document(io.BytesIO(word))


def download(people, plan):
    return opened(sign_in(people.insider).get(reverse("paper", args=[plan.code, "report_collection"])).getvalue())


def lines(document):
    return [paragraph.text for paragraph in document.paragraphs if paragraph.text.strip()]


def cells(table):
    return [[cell.text for cell in row.cells] for row in table.rows]


def page(people, plan):
    return sign_in(people.insider).get(reverse("list_papers", args=[plan.code]), {"paper": "report_collection"}).text


def test_a_report_keeps_its_title_byline_table_and_picture_and_gets_nothing_added(people, plan):
    hand_in(people, plan, illustrated())
    assert Job.objects.filter(kind=READ_ORIGINAL).count() == 1
    collection = download(people, plan)
    printed = lines(collection)
    assert printed[printed.index("目　　录") + 1 :] == [*HEAD, *FOOT]
    assert cells(collection.tables[1]) == ROWS
    (picture,) = collection.inline_shapes
    assert (round(picture.width.mm), round(picture.height.mm)) == (156, 104)
    assert render(report_collection(plan)) == render(report_collection(plan))


def test_the_contents_list_a_report_on_paper_until_its_file_is_added(people, plan):
    hand_in(people, plan, illustrated())
    report = on_paper(people, plan)
    collection = download(people, plan)
    assert [row[3] for row in cells(collection.tables[0])] == ["2", "纸质件"]
    assert "注：标注“纸质件”的报告只有纸质件或扫描件，未编入本汇编。" in lines(collection)
    add_original(report=report, data=handmade(paragraph("我修了桥。")), file_name="报告.docx", by=people.insider)
    collection = download(people, plan)
    assert ([row[3] for row in cells(collection.tables[0])], lines(collection)[-1]) == (["2", "3"], "我修了桥。")


def test_a_file_that_cannot_be_joined_is_printed_as_text_and_page_and_paper_say_so(people, plan):
    hand_in(people, plan, "<html><p>述职报告</p><p>我修了桥。</p></html>".encode())
    *_front, title, note, text = lines(download(people, plan))
    assert (title, "原件未能编入" in note, text) == ("述职报告", True, "我修了桥。")
    assert "原件未能编入，只排印文字：唐小溪。" in page(people, plan)


def test_a_chart_leaves_a_note_in_its_place_and_on_the_page(people, plan):
    chart = paragraph("<w:r><w:drawing><chart/></w:drawing></w:r>")
    hand_in(people, plan, handmade(paragraph("见下图。"), chart))
    assert lines(download(people, plan))[-2:] == ["见下图。", "（编者注：此处的图表未能编入，请见原件。）"]
    assert "已在文中注明：唐小溪。" in page(people, plan)


def test_a_missing_file_is_printed_as_text_until_it_is_restored(people, plan):
    original = hand_in(people, plan, illustrated()).originals.get()
    original.file.storage.delete(original.file.name)
    assert "原件未能编入" in "".join(lines(download(people, plan)))
    assert not OriginalContent.objects.exists()


def test_an_offices_template_keeps_its_placeholders_and_may_print_reports_whole(people, plan):
    hand_in(people, plan, illustrated())

    def filled(*wording):
        text = "\n".join(("@official", "{{#各篇报告}}", *wording, "{{/各篇报告}}"))
        return opened(render(report_collection(plan), compile_template("report_collection", build_word_file(text))))

    earlier = lines(filled("{{姓名}}{{页码}}", "{{开头称呼}}：", "{{#正文}}", "{{文字}}", "{{/正文}}"))
    assert (earlier[0].startswith("唐小溪"), earlier[1], HEAD[3] in earlier) == (True, "各位选民：", True)
    whole = filled("第{{序号}}篇{{报告原文}}")
    assert (lines(whole), cells(whole.tables[0]), len(whole.inline_shapes)) == (["第1篇", *HEAD, *FOOT], ROWS, 1)
