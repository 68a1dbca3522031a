"""A save does once what its rows share, so that a further row costs little more than its own writes."""

import pytest
from django.db import transaction

from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.problems.following import digest_of
from tests.filled_sheets import SHEETS, Year
from tests.tabs import Tab

pytestmark = pytest.mark.slow


def queries_of(name, people, deputies, each):
    with transaction.atomic():
        sheet = SHEETS[name](Year(people, deputies, each))
        queries = sheet.queries()
        transaction.set_rollback(True)
    return queries


@pytest.mark.parametrize(
    ("name", "most"),
    [
        ("reports", 18),
        ("opinions", 12),
        ("feedback", 52),  # most of them make the letter, whose facts are kept
        ("measures", 26),
        ("progress", 37),  # with the closing of the list
        ("matters", 19),
        ("own_step", 6),
    ],
)
def test_a_further_deputy_with_one_row(people, name, most):
    assert queries_of(name, people, 3, 1) - queries_of(name, people, 2, 1) <= most


@pytest.mark.parametrize(("name", "most"), [("opinions", 0), ("measures", 15), ("progress", 15)])
def test_a_further_row_about_the_same_deputy(people, name, most):
    assert queries_of(name, people, 1, 3) - queries_of(name, people, 1, 2) <= most


@pytest.mark.parametrize("name", ["reports", "feedback", "measures"])
def test_the_deputies_to_dos_are_worked_out_once_and_are_right(people, name, monkeypatch):
    year, refreshed, refresh = Year(people, 2, 1), [], todos.refresh
    sheet, keys = SHEETS[name](year), {about.pk for about in year.deputies}

    def noted(model, ids):
        refreshed.extend([set(ids)] if model is Assessment else [])
        return refresh(model, ids)

    monkeypatch.setattr(todos, "refresh", noted)
    sheet.save()
    assert refreshed == [keys]
    stored = Todo.objects.filter(subject_type="plan.assessment").values_list("key", flat=True)
    assert set(stored) == {todo.key for todo in todos.wanted(Assessment, keys)}


def test_a_later_row_knows_the_wording_that_an_earlier_one_passed_on(people):
    year = Year(people, 1, 2)
    tab = Tab(year.browser, year.measures().address, "day")
    first, second = year.deputies[0].opinions.order_by("pk")
    for opinion in (first, second):
        row = f"row{opinion.assessment_id}-opinion-{opinion.pk}"
        tab.enter(f"{row}-problem", "联系选民不够").enter(f"{row}-listed", "on")
    assert tab.press().status == 302
    assert Item.objects.get().source_digest == digest_of("联系选民不够")
    assert [opinion.text for opinion in year.deputies[0].opinions.order_by("pk")] == ["联系选民不够", second.text]


@pytest.mark.parametrize(("second", "status", "stored"), [("每月走访", 302, ["每月走访"]), ("每周走访", 422, [])])
def test_two_rows_with_the_same_words_are_one_item_with_one_measure(people, second, status, stored):
    year = Year(people, 1, 0)
    tab = Tab(year.browser, year.measures().address, "day").enter("due_on", str(year.today))
    for row, measure in (("new0", "每月走访"), ("new1", second)):
        tab.enter(f"{row}-about", "代表0").enter(f"{row}-problem", "走访少").enter(f"{row}-measure", measure)
    answer = tab.press()
    assert (answer.status, [item.measure for item in Item.objects.all()]) == (status, stored)
    assert ("每月走访" in answer.root.xpath("string(//tbody[@id='new1']//*[@class='errorlist'])")) == (status == 422)
