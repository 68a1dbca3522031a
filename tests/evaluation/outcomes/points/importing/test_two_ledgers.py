"""A row that two clerks have in their ledgers counts once, until both have deleted it."""

import pytest
from django.urls import reverse

from tests.evaluation.outcomes.points.importing.test_ledger_sums import BY_TABLE, ME, OTHER, ledger
from tests.evaluation.outcomes.points.office import adopt, points
from tests.people import sign_in
from tests.replacing import Preview, undo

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


@pytest.mark.parametrize(("answer", "times"), [("同一次活动", 1), ("另一次活动", 2)])
def test_a_colleague_s_row_of_a_near_day_is_asked_about(clerks, people, answer, times):
    ledger(clerks[0], *OWN[0], SHARED).add()
    rows = *OWN[1], (ME, "11月7日", 1, "视察水库", "")
    ledger(clerks[1], *rows).answer(answer).add()
    assert points(people) == times * BY_TABLE
    ledger(clerks[1], *rows[1:]).replace()
    assert points(people) == times * BY_TABLE


@pytest.mark.usefixtures("imports")
def test_the_second_clerk_corrects_its_score(clerks, people):
    ledger(clerks[1], *OWN[1], (*SHARED[:3], "视察水库", 6)).answer("以台账为准").replace()
    assert points(people) == 6


@pytest.mark.usefixtures("imports")
@pytest.mark.parametrize("who", [0, 1])
@pytest.mark.parametrize(("row", "left"), [((ME, "11月26日"), BY_TABLE), ((OTHER, "11月6日"), 0)])
def test_either_clerk_corrects_its_day_or_name_and_is_told_of_the_other_ledger(clerks, people, who, row, left):
    preview = ledger(clerks[who], *OWN[who], (*row, *SHARED[2:])).replacing()
    assert "该表也需一并更正" in preview.page.replacement.notes[0]
    preview.replace()
    assert points(people) == left


@pytest.mark.usefixtures("imports")
@pytest.mark.parametrize("who", [0, 1])
@pytest.mark.parametrize(("answer", "times"), [("以同事更正的为准", 1), ("是另一件事，另行计入", 2)])
def test_the_other_ledger_does_not_bring_the_uncorrected_row_back_unasked(clerks, people, who, answer, times):
    ledger(clerks[who], *OWN[who], (ME, "11月26日", *SHARED[2:])).replace()
    ledger(clerks[1 - who], *OWN[1 - who][1:], SHARED).answer(answer).replace()
    assert points(people) == times * BY_TABLE


@pytest.mark.usefixtures("imports")
@pytest.mark.parametrize("who", [0, 1])
@pytest.mark.parametrize("score", [0, 6])
@pytest.mark.parametrize("yields", [True, False])
def test_a_corrected_score_stands_unless_the_other_clerk_insists(clerks, people, who, score, yields):
    ledger(clerks[who], *OWN[who], (*SHARED[:4], score)).answer("以台账为准").replace()
    assert points(people) == score
    preview = ledger(clerks[1 - who], *OWN[1 - who], (*SHARED[:4], BY_TABLE))
    preview.answer("以同事更正的为准" if yields else "仍照本表导入", "以台账为准").replace()
    assert points(people) == (score if yields else BY_TABLE)


@pytest.mark.usefixtures("imports")
@pytest.mark.parametrize("who", [0, 1])
def test_a_corrected_item_counts_once(clerks, people, who):
    rows = ("项目", "姓名", "日期"), *(("视察", *row[:2]) for row in OWN[who]), ("捐资助学", *SHARED[:2])
    Preview(clerks[who], reverse("import_ledger", query={"year": 2025}), rows).replace()
    assert points(people) == 5
