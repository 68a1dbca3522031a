"""The ledger has somebody at an activity that they missed by the attendance list."""

import pytest
from django.urls import reverse

from evaluation.work.duty.models import Record
from tests.evaluation.outcomes.points.importing.test_corrected_ledger import ME, SESSION, grid, ledger
from tests.evaluation.outcomes.points.office import adopt, points
from tests.people import sign_in
from tests.replacing import Preview

pytestmark = pytest.mark.slow


@pytest.fixture
def clerk(people):
    adopt(people, "shigu")
    return sign_in(people.insider)


@pytest.mark.parametrize("mark", ["缺席", "请假"])
@pytest.mark.parametrize(
    ("ledger_first", "answer", "kept"), [(False, "以考勤为准", 0), (False, "两项都保留", 1), (True, "两项都保留", 1)]
)
def test_the_later_file_asks_once(clerk, mark, ledger_first, answer, kept):
    rows = ("姓名", "1月20日至22日人代会"), (ME, mark), ("苏映荷", "出席")
    files = [lambda: grid(clerk, *rows), lambda: ledger(clerk, SESSION)]
    first, second = files[::-1] if ledger_first else files
    first().add()
    preview = second()
    (question,) = preview.page.value_questions
    assert (ME in question.label, preview.page.can_add) == (True, False)
    preview.answer(answer).add()
    assert Record.objects.count() == kept
    assert not second().page.value_questions


@pytest.mark.parametrize("ledger_first", [False, True])
def test_a_row_may_be_the_other_activity_of_that_day(clerk, ledger_first):
    rows = ("姓名", "5月12日视察河道", "5月12日视察学校"), (ME, "出席", "缺席")
    files = [lambda: grid(clerk, *rows), lambda: ledger(clerk, [(ME, "5月12日", "参加视察或者执法检查", 4)])]
    first, second = files[::-1] if ledger_first else files
    first().add()
    assert not second().page.value_questions


def test_a_day_that_moves_by_a_week_takes_the_ledger_along_and_revives_no_row(people, clerk):
    marks = (ME, "出席"), ("苏映荷", "缺席")
    rows = [(name, "5月10日", "参加视察或者执法检查", 4) for name, _mark in marks]
    grid(clerk, ("姓名", "5月10日视察"), *marks).add()
    ledger(clerk, rows).answer("以考勤为准").add()
    grid(clerk, ("姓名", "5月17日视察"), *marks).answer("同一次活动").replace()
    assert points(people) == 4
    ledger(clerk, rows).answer("同一次活动").replace()
    assert (points(people), Record.objects.filter(state="verified").count()) == (4, 1)


@pytest.mark.parametrize("ledger_first", [False, True])
@pytest.mark.parametrize(("other", "asks"), [("5月13日视察学校", 0), ("8月13日视察学校", 1)])
def test_so_does_a_row_a_day_off_unless_they_came_that_day(clerk, ledger_first, other, asks):
    rows = ("姓名", "5月12日视察河道", other), (ME, "缺席", "出席")
    files = [lambda: grid(clerk, *rows), lambda: ledger(clerk, [(ME, "5月13日", "参加视察或者执法检查", 4)])]
    first, second = files[::-1] if ledger_first else files
    first().add()
    assert len(second().page.value_questions) == asks


def test_the_answer_holds_for_a_reworded_row(clerk):
    def described(words):
        rows = [("姓名", "日期", "项目", "说明"), (ME, "5月12日", "参加视察或者执法检查", words)]
        return Preview(clerk, reverse("import_ledger", query={"year": 2025}), rows)

    grid(clerk, ("姓名", "5月12日视察河道"), (ME, "缺席")).add()
    described("").answer("以考勤为准").add()
    described("河道").add()
    assert not Record.objects.exists()
