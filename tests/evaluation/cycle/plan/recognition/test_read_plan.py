"""Last year's plan is read out of its Word file, confirmed on one page, and only then published."""

import tomllib
from collections.abc import Callable
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.publishing import check_complete
from evaluation.cycle.plan.errors import NotConfirmed
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.presenters.sources import days_with_source, items_with_source
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.plan.schemes.from_text import PUBLIC, in_year
from evaluation.cycle.plan.states import Source
from tests.documents.wordfiles import docx, paragraph
from tests.factories import make_plan
from tests.people import People

SignedIn = Callable[[Membership], Client]
SCHEMES = Path(__file__).with_name("samples")


def scheme(name: str) -> Any:
    return tomllib.loads((SCHEMES / f"{name}.toml").read_text("utf-8"))


def word_file(text: str) -> SimpleUploadedFile:
    """The text as a .docx; lines with tabs as rows of a table."""
    cells = (line.split("\t") for line in text.strip().splitlines())
    blocks = [
        "<w:tbl><w:tr>" + "".join(f"<w:tc>{paragraph(cell)}</w:tc>" for cell in row) + "</w:tr></w:tbl>"
        if len(row) > 1
        else paragraph(*row)
        for row in cells
    ]
    return SimpleUploadedFile("2023年方案.docx", docx(*blocks))


def typed(page: Any, **answers: str) -> dict[str, Any]:
    """What the browser sends with only these answers given. What the text makes public is confirmed."""
    form = page.context["form"]
    values = {field.html_name: field.value() for field in form}
    values |= {f"ask__{key}": "0" for key in PUBLIC if f"ask__{key}" in values}
    return {name: value for name, value in values.items() if value is not None and value is not False} | answers


@pytest.fixture
def clerk(people: People, signed_in: SignedIn) -> Client:
    return signed_in(people.insider)


def upload(clerk: Client, name: str) -> Any:
    sent = {"file": word_file(scheme(name)["text"]), "year": 2026}
    return clerk.post("/plans/read/", sent, follow=True)


@pytest.mark.slow
@pytest.mark.parametrize("way", ["new", "read", "copy"])
def test_a_second_draft_for_a_year_is_confirmed_first(clerk: Client, people: People, way: str) -> None:
    first = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    last_year = make_plan(people.town, year=2025)
    address = f"/plans/{last_year.code}/copy/" if way == "copy" else f"/plans/{way}/"

    def send(**more: object) -> Any:
        return clerk.post(
            address, {"scheme": "town", "file": word_file(scheme("table_of_days")["text"]), "year": 2026, **more}
        )

    asked = send()
    assert f'已有草稿“<a href="/plans/{first.code}/">' in asked.content.decode()
    assert ("保留已附的" in asked.content.decode()) == (way == "read")
    assert Plan.objects.filter(year=2026).get() == first
    assert send(year=2027).status_code == 302
    assert send(confirmed=asked.context["form"].fields["confirmed"].choices[0][0]).status_code == 302


@pytest.mark.slow
def test_a_word_file_becomes_a_draft_with_what_it_says(clerk: Client) -> None:
    page = upload(clerk, "table_of_days")
    plan, truth = Plan.objects.get(), scheme("table_of_days")
    assert {key: plan.parameters[key]["value"] for key in truth["rules"]} == truth["rules"]
    assert all(plan.parameters[key]["source"] == Source.SCHEME for key in truth["rules"])
    assert plan.parameters["word_limit"]["basis"] == "方案四"
    assert schedule_of(plan)["meeting"] == (date(2026, 5, 25), date(2026, 5, 25))
    assert {days.source for days in days_with_source(plan)} == {Source.SCHEME}
    assert {(item.source, item.basis) for item in items_with_source(plan)} == {(Source.SCHEME, "方案二")}
    said = page.content.decode()
    assert '<mark id="s' in said, "the sentences are marked in the text"
    assert "述职报告不得超过1500字" in said


@pytest.mark.slow
def test_what_the_text_does_not_say_is_nobodys_rule(clerk: Client) -> None:
    upload(clerk, "table_of_days")
    plan = Plan.objects.get()
    assert plan.parameters["minutes_limit"] == {"value": 0, "source": "default", "basis": ""}
    assert plan.parameters["use_of_result"]["value"] == ""


@pytest.mark.slow
def test_nothing_is_published_before_somebody_compared_it(clerk: Client, people: People) -> None:
    page = upload(clerk, "table_of_days")
    plan = Plan.objects.get()
    choose_deputies(plan=plan, mandates=[people.deputy_mandate], by=people.insider)
    with pytest.raises(NotConfirmed):
        check_complete(plan)
    assert f"/plans/{plan.code}/confirm/" in clerk.get(f"/plans/{plan.code}/").content.decode()
    answer = clerk.post(f"/plans/{plan.code}/confirm/", typed(page))
    assert answer.status_code == 302, answer.context["form"].errors
    check_complete(Plan.objects.get())


@pytest.mark.slow
def test_a_doubtful_sentence_is_asked_and_its_answer_is_the_schemes(clerk: Client) -> None:
    page = upload(clerk, "open_questions")
    plan = Plan.objects.get()
    assert plan.parameters["minutes_limit"]["source"] == Source.DEFAULT, "nothing is guessed"
    days = {f"{stage}__{end}": "2026-11-11" for stage in ("drafting", "meeting") for end in ("first", "last")}
    unanswered = clerk.post(f"/plans/{plan.code}/confirm/", typed(page, **days))
    assert unanswered.status_code == 422
    assert "ask__minutes_limit" in unanswered.context["form"].errors
    asked = {name: "1" for name in page.context["form"].fields if name.startswith("ask__")}
    asked |= {name: "default" for name in asked if page.context["form"].fields[name].choices[1][0] == "default"}
    answer = clerk.post(f"/plans/{plan.code}/confirm/", typed(page, **days, **asked))
    assert answer.status_code == 302, answer.context["form"].errors
    assert Plan.objects.get().parameters["minutes_limit"] == {"value": 8, "source": "scheme", "basis": "方案二"}


def test_the_work_programme_is_that_of_the_new_year() -> None:
    basis = "《澄江市代表述职办法》（2025年修订），按照2025年常委会工作要点"
    assert in_year(basis, 2025, 2026) == "《澄江市代表述职办法》（2025年修订），按照2026年常委会工作要点"


def test_another_paper_is_refused_with_the_reason(clerk: Client) -> None:
    answer = clerk.post("/plans/read/", {"text": "关于国庆节放假的通知\n各科室：\n放假三天。", "year": 2026})
    assert answer.status_code == 422
    assert "实施方案" in answer.content.decode()
    assert not Plan.objects.exists()
