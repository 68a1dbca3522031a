"""A draft is written as its text: the sentences of the paper, with fields in its blanks."""

import re
from collections.abc import Callable
from datetime import date
from typing import Any

import pytest
from django.test import Client

from documents.papers import render
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.scheme import implementation_plan
from evaluation.cycle.plan.queries import rules_of, schedule_of
from evaluation.cycle.plan.states import Source
from tests.golden.reading_back import lines_of
from tests.people import People

SignedIn = Callable[[Membership], Client]


def sent(page: Any, **changes: str) -> dict[str, Any]:
    values = {field.html_name: field.value() for field in page.context["form"]}
    return {name: "" if value is None else value for name, value in values.items()} | changes


@pytest.mark.slow
def test_what_is_filled_in_stands_in_the_paper(draft: Plan, people: People, signed_in: SignedIn) -> None:
    clerk, address = signed_in(people.insider), f"/plans/{draft.code}/text/"
    changes = {"word_limit": "1800", "items": "出席会议情况\n办理建议情况", "meeting__first": "2026-11-02"}
    answer = clerk.post(address, sent(clerk.get(address), **changes))
    assert answer.status_code == 302, answer.context["refusal"]
    draft = Plan.objects.get()
    assert draft.parameters["word_limit"] == {"value": 1800, "source": Source.LOCAL, "basis": ""}
    assert schedule_of(draft)["meeting"][0] == date(2026, 11, 2)
    text = "".join(lines_of(render(implementation_plan(draft))))
    assert "述职报告不超过1800字。" in text
    assert "包括以下2个方面" in text


@pytest.mark.slow
def test_a_text_that_is_only_saved_changes_no_rule(draft: Plan, people: People, signed_in: SignedIn) -> None:
    clerk, address = signed_in(people.insider), f"/plans/{draft.code}/text/"
    assert clerk.post(address, sent(clerk.get(address))).status_code == 302
    assert Plan.objects.get().parameters == draft.parameters


@pytest.mark.slow
def test_the_page_has_the_sentences_of_the_paper(draft: Plan, people: People, signed_in: SignedIn) -> None:
    page = signed_in(people.insider).get(f"/plans/{draft.code}/text/").content.decode()
    words = re.sub(r"<textarea.*?</textarea>|<[^>]*>|\s", "", page, flags=re.DOTALL)
    constant = [line for line in lines_of(render(implementation_plan(draft))) if line.startswith(("（", "测评"))]
    assert constant
    assert [line for line in constant if line.replace(" ", "") not in words] == []


@pytest.mark.slow
def test_a_sentence_without_its_value_has_a_blank_and_is_not_printed(
    draft: Plan, people: People, signed_in: SignedIn
) -> None:
    assert rules_of(draft).minutes_limit == 0
    page = signed_in(people.insider).get(f"/plans/{draft.code}/text/").content.decode()
    assert "会上述职不超过" in page
    assert "会上述职不超过" not in "".join(lines_of(render(implementation_plan(draft))))


def test_a_new_plan_can_begin_with_its_text(people: People, signed_in: SignedIn) -> None:
    chosen = {"scheme": "town", "year": 2027, "as_text": "yes"}
    page = signed_in(people.insider).post("/plans/new/", chosen, follow=True)
    assert page.redirect_chain[-1][0] == f"/plans/{Plan.objects.get().code}/text/"
