"""A row that two clerks have in their ledgers counts once, until both have deleted it."""

import pytest
from django.urls import reverse

from evaluation.outcomes.points.importing.twins import DIFFERENT, SAME
from tests.evaluation.outcomes.points.importing.files import BY_TABLE, ME, OTHER, ledger, open_questions
from tests.evaluation.outcomes.points.office import adopt, points
from tests.people import sign_in
from tests.replacing import undo

pytestmark = pytest.mark.slow
SHARED = ME, "11月6日", 1, "", ""
OWN = [[(OTHER, f"{month}月{day}日", 1, "", "") for month in range(1, 7)] for day in (2, 20)]


@pytest.fixture
def clerks(people):
    adopt(people, "shigu")
    people.colleague.role = people.insider.role
    people.colleague.save()
    return sign_in(people.insider), sign_in(people.colleague)


@pytest.fixture
def imports(clerks):
    return [ledger(clerk, *own, SHARED).add() for clerk, own in zip(clerks, OWN, strict=True)]


@pytest.mark.usefixtures("imports")
@pytest.mark.parametrize("order", [(0, 1), (1, 0)])
def test_it_goes_with_the_last_ledger_that_has_it(clerks, people, order):
    for who, left in zip(order, (BY_TABLE, 0), strict=True):
        done = ledger(clerks[who], *OWN[who]).replace()
        assert points(people) == left
    undo(clerks[order[1]], done)
    assert points(people) == BY_TABLE


def test_it_does_not_make_one_ledger_replace_the_other(clerks, imports, people):
    preview = ledger(clerks[1], *OWN[1][1:], SHARED)
    assert preview.page.addition.sources == [(imports[0], 1), (imports[1], 5)]
    preview.replace()
    ledger(clerks[0], *OWN[0]).replace()
    assert points(people) == BY_TABLE


def test_undoing_the_first_import_warns_of_it(clerks, imports):
    assert "撤销后请重新导入" in clerks[0].post(reverse("undo_table_import", args=[imports[0].pk])).text
    assert [undo(clerks[0], done) for done in reversed(imports)] == [302, 302]


def test_a_row_can_move_to_the_other_ledger(clerks, people):
    ledger(clerks[0], *OWN[0], SHARED).add()
    ledger(clerks[1], *OWN[1]).add()
    ledger(clerks[1], *OWN[1], SHARED).replace()
    ledger(clerks[0], *OWN[0]).replace()
    assert points(people) == BY_TABLE


@pytest.mark.parametrize("way", ["add", "replace"])
@pytest.mark.parametrize(("answer", "times"), [(SAME, 1), (DIFFERENT, 2)])
def test_a_row_of_the_same_deputy_day_and_item_is_asked_about_once(clerks, people, way, answer, times):
    ledger(clerks[0], *OWN[0], SHARED).add()
    if way == "replace":
        ledger(clerks[1], *OWN[1]).add()
    rows = *OWN[1], (*SHARED[:3], "视察水库", "")
    preview = ledger(clerks[1], *rows)
    (question,) = open_questions((preview.replacing() if way == "replace" else preview).page)
    assert ("“视察水库”" in question.label, question.proposed) == (True, "")
    getattr(preview.answer(answer), way)()
    assert points(people) == times * BY_TABLE
    ledger(clerks[1], *rows[1:]).replace()
    assert points(people) == times * BY_TABLE


def test_a_row_of_the_next_day_is_other_work(clerks, people):
    ledger(clerks[0], SHARED).add()
    ledger(clerks[1], (ME, "11月7日", *SHARED[2:])).add()
    assert points(people) == 2 * BY_TABLE


@pytest.mark.usefixtures("imports")
@pytest.mark.parametrize(("row", "times"), [((*SHARED[:4], 6), 1), ((ME, "11月26日", *SHARED[2:]), 2)])
def test_the_second_clerk_cannot_correct_it_and_is_told_why(clerks, people, row, times):
    preview = ledger(clerks[1], *OWN[1], row).replacing().answer("以台账为准")
    assert f"{people.insider.user.name}导入的“表.csv”中也有这一行" in [row.why for row in preview.page.changes.rows]
    preview.replace()
    assert points(people) == times * BY_TABLE
