"""Made-up rules in the layouts of real ones."""

import io

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from PIL import ExifTags, Image

from evaluation.work.library.articles import parse
from evaluation.work.library.models import Text
from tests.documents.test_photographs import photograph
from tests.documents.test_stored_pictures import has_position

BODY = """（2024年3月1日青禾镇第十届人民代表大会第一次会议通过）
目　　录
第一章　总　　则……1
第二章　代表的 监督……2
第一节　走访
第三章　附　　则……3
第一章　总　　则
第一条　为了规范代表工作，依照
第五条规定的程序制定本办法。
第二章　代表的 监督
第一节　走　访
第二条代表每年走访两次。
第三章规定的除外。
第三章　附　　则
第三条　本办法自公布之日起施行。
附件：
登记表"""


@pytest.mark.parametrize(
    "head",
    [
        "青禾镇人民代表大会实施《代表法》办法（试行）",
        "青禾镇人民代表大会\n实施《代表法》\n办　法\n（试行）",
        "附件1\n青禾镇人民代表大会\n实施《代表法》办法（试行）",
        (
            "青禾镇人大文件\n青人〔2024〕1号\n关于印发办法的通知\n各小组：\n现将《青禾镇人民代表大会实施《代表法》办法（试行）》印发。\n"
            "2024年3月1日\n青禾镇人民代表大会实施《代表法》办法（试行）"
        ),
    ],
    ids=["one line", "wrapped", "annex", "behind a notice"],
)
def test_title_chapters_and_articles_are_found(head):
    law = parse(f"{head}\n{BODY}")
    assert (law.title, str(law.dated_on)) == ("青禾镇人民代表大会实施《代表法》办法（试行）", "2024-03-01")
    assert [(article.number, article.chapter, article.text) for article in law.articles] == [
        ("第一条", "第一章 总则", "为了规范代表工作，依照\n第五条规定的程序制定本办法。"),
        ("第二条", "第二章 代表的监督 第一节 走访", "代表每年走访两次。\n第三章规定的除外。"),
        ("第三条", "第三章 附则", "本办法自公布之日起施行。"),
        ("", "附件", "登记表"),
    ]


@pytest.mark.slow
def test_a_text_is_replaced_only_when_asked(people, signed_in):
    client = signed_in(people.insider)

    def add(**more):
        file = SimpleUploadedFile("a.txt", f"代表履职办法\n{BODY}".encode("gbk"))
        return client.post(reverse("add_text"), {"shelf": "law", "file": file, **more}, follow=True).text

    assert "已有同名" not in add()
    assert "已有同名" in add()
    assert list(Text.objects.values_list("title", "is_current")) == [("代表履职办法", True)] * 2
    add(replaces="on")
    assert list(Text.objects.order_by("pk").values_list("is_current", flat=True)) == [False, False, True]


@pytest.mark.slow
def test_a_picture_kept_as_a_template_loses_its_position(people, signed_in):
    file = SimpleUploadedFile("样表.jpeg", photograph((300, 200)))
    signed_in(people.insider).post(reverse("add_text"), {"shelf": "template", "file": file})
    with Text.objects.get().file.open() as kept, Image.open(io.BytesIO(kept.read())) as picture:
        assert (picture.size, ExifTags.IFD.GPSInfo in picture.getexif()) == ((200, 300), False)
    text = Text.objects.get()
    text.file.save("older.bin", SimpleUploadedFile("older", photograph((30, 20))))  # as an earlier release stored it
    assert not has_position(signed_in(people.deputy).get(reverse("text_file", args=[text.code])).getvalue())


def test_a_table_in_an_article_keeps_its_rows(people, signed_in):
    table = "<table><tr><td>项目</td><td>分值</td></tr><tr><td>视察</td><td>5</td></tr></table>"
    file = SimpleUploadedFile("办法.doc", f"<html><body><p>积分办法</p><p>第一条 分值如下：</p>{table}".encode())
    signed_in(people.insider).post(reverse("add_text"), {"shelf": "law", "file": file})
    assert Text.objects.get().articles.get().words.splitlines()[1:] == ["项目\t分值", "视察\t5"]
