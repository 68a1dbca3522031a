"""Texts by article, found by their words; what every deputy has to read is on the record."""

from collections.abc import Callable
from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Membership
from evaluation.work.duty.queries import verified
from evaluation.work.library import actions
from evaluation.work.library.articles import parse
from evaluation.work.library.errors import HasReaders, NoTitle
from evaluation.work.library.models import Text
from evaluation.work.library.queries import texts_visible_to
from tests.people import People
from workflows.overview.inbox import todos_of

SignedIn = Callable[[Membership], Client]
LAW = """# 青禾镇人大代表工作办法

2019年3月2日 第十四届人大第三次会议通过

2025年4月1日 第十五届人大第二次会议修正

<!-- INFO END -->

## 第一章 总则

第一条 为了做好代表工作，制定本办法。

第二条 代表每年进站接待群众不少于二次。

确有困难的，可以请假。

## 第二章 附则

第三条之一 本办法自公布之日起施行。
"""


@pytest.mark.parametrize("text", [LAW, LAW.replace("#", "").replace("<!-- INFO END -->", "")])
def test_a_text_is_taken_apart_by_article(text: str) -> None:
    law = parse(text)
    assert (law.title, law.dated_on) == ("青禾镇人大代表工作办法", date(2025, 4, 1))
    assert [(one.number, one.chapter) for one in law.articles] == [
        ("第一条", "第一章 总则"),
        ("第二条", "第一章 总则"),
        ("第三条之一", "第二章 附则"),
    ]
    assert law.articles[1].text == "代表每年进站接待群众不少于二次。\n确有困难的，可以请假。"


def test_a_text_without_articles_keeps_its_headings() -> None:
    found = parse("# 怎样审议报告\n\n先看数字。\n\n## 会前\n\n走访群众。")
    assert [(one.chapter, one.text) for one in found.articles] == [("", "先看数字。"), ("会前", "走访群众。")]


def add(by: Membership, **facts: object) -> Text:
    return actions.add_text(congress=by.congress, by=by, **({"shelf": "rule", "text": LAW} | facts))  # type: ignore[arg-type]


def test_words_of_an_article_are_found(people: People, signed_in: SignedIn) -> None:
    add(people.insider)
    client, page = signed_in(people.deputy), reverse("library")
    assert "代表工作办法" in client.get(page, {"q": "接待"}).content.decode()
    assert "代表工作办法" not in client.get(page, {"q": "路灯"}).content.decode()


def test_a_first_line_too_long_for_a_title_asks_for_the_title(people: People) -> None:
    text = "长" * 200 + "\n第一条 内容。"
    with pytest.raises(NoTitle):
        add(people.insider, text=text)
    assert add(people.insider, text=text, title="办法").title == "办法"


def test_a_newer_version_replaces_the_former(people: People, signed_in: SignedIn) -> None:
    former, present = add(people.insider), add(people.insider, replaces=True)
    client = signed_in(people.deputy)
    listed = client.get(reverse("library")).content.decode()
    assert reverse("text", args=[present.code]) in listed
    assert reverse("text", args=[former.code]) not in listed
    assert reverse("text", args=[former.code]) in client.get(reverse("text", args=[present.code])).content.decode()


def test_what_everybody_reads_is_asked_and_on_record(people: People, signed_in: SignedIn) -> None:
    today = timezone.localdate()
    text = add(people.insider, read_by=today)
    assert [todo.subject_id for todo in todos_of(people.deputy)] == [text.pk]
    for _ in range(2):
        signed_in(people.deputy).post(reverse("read_text", args=[text.code]))
    assert not todos_of(people.deputy).exists()
    assert todos_of(people.other_deputy).exists()
    assert [(fact.mandate_id, fact.kind) for fact in verified(people.town, today, today)] == [
        (people.deputy_mandate.pk, "training")
    ]
    context = signed_in(people.insider).get(reverse("text_readers", args=[text.code])).context
    assert (context["read"], context["of"]) == (1, 4)
    with pytest.raises(HasReaders):
        actions.remove_text(text=text, by=people.insider)


def test_only_congresses_below_read_what_is_shared(people: People) -> None:
    add(people.superior, title="共享")
    add(people.superior, title="内部")
    Text.objects.filter(title="共享").update(is_shared=True)
    add(people.stranger, title="邻镇", is_shared=True)
    assert set(texts_visible_to(people.deputy).values_list("title", flat=True)) == {"共享"}


def test_a_template_stays_the_file_that_it_is(people: People, signed_in: SignedIn) -> None:
    file = SimpleUploadedFile("接待登记表.docx", b"PK any")
    client = signed_in(people.insider)
    answer = client.post(reverse("add_text"), {"shelf": "template", "file": file, "title": "接待登记表"})
    kept = Text.objects.get()
    assert answer.headers["Location"] == reverse("text", args=[kept.code])
    got = client.get(reverse("text_file", args=[kept.code]))
    assert b"".join(got) == b"PK any"
    got.close()


def test_an_impossible_date_is_ignored() -> None:
    assert parse("办法\n2024年3月1日通过，2025年2月30日修正\n第一条 为了规范。").dated_on == date(2024, 3, 1)
