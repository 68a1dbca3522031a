"""One account keeps two ledgers apart, and the versions of a growing ledger together."""

import pytest
from django.urls import reverse

from evaluation.work.duty.models import Record
from tests.evaluation.outcomes.points.importing.files import BY_TABLE, ME, OTHER, open_questions
from tests.evaluation.outcomes.points.importing.test_two_ledgers import OWN, SHARED
from tests.evaluation.outcomes.points.office import adopt, points
from tests.people import sign_in
from tests.replacing import Preview, undo

pytestmark = pytest.mark.slow
MOVED = ME, "11月26日", *SHARED[2:]


@pytest.fixture
def clerk(people):
    adopt(people, "shigu")
    return sign_in(people.insider)


def send(clerk, name, *rows):
    rows = [("项目", "姓名", "日期", "数量", "说明", "核定分"), *(("视察", *row) for row in rows)]
    return Preview(clerk, reverse("import_ledger", query={"year": 2025}), rows, name=f"{name}.csv")


@pytest.fixture
def imports(clerk):
    return [send(clerk, which, *own, SHARED).add() for which, own in enumerate(OWN)]


def standing():
    return Record.objects.filter(state="verified").count()


@pytest.mark.parametrize("name", ["台账", "补充"])
def test_a_second_ledger_of_one_row_is_added_under_any_name(clerk, name):
    send(clerk, "台账", *OWN[0]).add()
    preview = send(clerk, name, SHARED)
    assert preview.page.replacement is None
    preview.add()
    assert standing() == len(OWN[0]) + 1


@pytest.mark.usefixtures("imports")
@pytest.mark.parametrize("first", [0, 1])
def test_a_shared_row_goes_with_the_last_ledger_that_has_it(clerk, people, first):
    preview = send(clerk, first, *OWN[first]).replacing()
    assert [row.why for row in preview.page.changes.rows] == [
        f"{people.insider.user.name}导入的“{1 - first}.csv”中也有这一行"
    ]
    preview.replace()
    assert (points(people), standing()) == (BY_TABLE, 13)
    last = send(clerk, 1 - first, *OWN[1 - first]).replace()
    assert (points(people), standing()) == (0, 12)
    assert (undo(clerk, last), points(people)) == (302, BY_TABLE)


def test_the_ledger_that_was_left_with_a_row_is_not_undone_before_the_one_that_dropped_it(clerk, people, imports):
    dropped = send(clerk, 0, *OWN[0]).replace()
    assert [undo(clerk, done) for done in (imports[1], dropped, imports[1])] == [409, 302, 302]
    assert (points(people), standing()) == (BY_TABLE, 7)


def test_undoing_the_first_ledger_warns_of_the_other(clerk, imports):
    assert "“1.csv”中也有" in clerk.post(reverse("undo_table_import", args=[imports[0].pk])).text


@pytest.mark.usefixtures("imports")
@pytest.mark.parametrize(("row", "total"), [(MOVED, BY_TABLE), ((*SHARED[:4], 6), 6)])
def test_the_ledger_that_imported_a_shared_row_corrects_it_and_is_told_of_the_other(clerk, people, row, total):
    preview = send(clerk, 0, *OWN[0], row).replacing().answer("以台账为准")
    (note,) = preview.page.replacement.notes
    assert "“1.csv”中也有" in note
    preview.replace()
    assert (points(people), standing()) == (total, 13)
    send(clerk, 1, *OWN[1], row).answer("以台账为准").replace()
    assert (points(people), standing()) == (total, 13)


@pytest.mark.usefixtures("imports")
@pytest.mark.parametrize("which", [0, 1])
def test_a_ledger_takes_its_own_correction_back_unasked(clerk, which):
    send(clerk, which, *OWN[which], MOVED).replace()
    preview = send(clerk, which, *OWN[which], SHARED).replacing()
    assert not open_questions(preview.page)
    preview.replace()
    assert (Record.objects.filter(state="verified", day__day=6).count(), standing()) == (1, 13)


@pytest.mark.parametrize("deleted", [{0}, {1}, {5}, {6}, {1, 5}, {1, 6}])
def test_no_version_of_a_growing_ledger_keeps_a_deleted_row(clerk, deleted):
    rows = [(OTHER, f"{month}月2日", 1, "", "") for month in range(1, 8)]
    versions = [send(clerk, f"至{size}月", *rows[:size]).add() for size in (1, 5, 6, 7)]
    send(clerk, "更正", *(row for at, row in enumerate(rows) if at not in deleted)).replacing(*versions).replace()
    assert standing() == len(rows) - len(deleted)


@pytest.mark.parametrize("first", [0, 1])
def test_two_growing_ledgers_keep_their_shared_row_until_both_drop_it(clerk, first):
    versions = [], []
    for size in (4, 5, 6):
        for which, own in enumerate(OWN):
            versions[which].append(send(clerk, f"{which}至{size}月", SHARED, *own[:size]).add())
    for which, left in ((first, 13), (1 - first, 12)):
        send(clerk, which, *OWN[which]).replacing(*versions[which]).replace()
        assert standing() == left


def test_balances_replace_one_list_and_name_a_deputy_of_another(clerk, people):
    def balances(name, *rows):
        return Preview(clerk, reverse("import_balances", query={"year": 2025}), [("姓名", "积分"), *rows], name=name)

    balances("甲.csv", (ME, 10)).add()
    second = balances("乙.csv", (OTHER, 20)).add()
    balances("乙.csv", (ME, 11), (OTHER, 21)).replacing(second).replace()
    assert points(people) == 11
