"""Where a ledger and the records have the same item, the office says which counts, and the answer holds everywhere."""

from datetime import date

import pytest
from django.urls import reverse

from evaluation.base.core.models import Todo
from evaluation.cycle.report.queries import deeds_of as drafted_from
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal, finalise_appraisal
from evaluation.outcomes.appraisal.errors import SourcesUnanswered
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.appraisal.public_file import public_years
from evaluation.outcomes.points.actions import enter_points
from evaluation.outcomes.points.models import CarriedCount, SourceChoice, YearScore
from evaluation.outcomes.points.states import Source
from evaluation.outcomes.public.queries import deeds_of
from evaluation.work.duty.actions.records import add_record, check_record
from evaluation.work.duty.models import DutyRules, Record
from tests.evaluation.outcomes.points.importing.files import (
    BOTH,
    BY_TABLE,
    LEDGER,
    ME,
    OTHER,
    PERIOD,
    RECORDS,
    grid,
    ledger,
    open_questions,
)
from tests.evaluation.outcomes.points.office import adopt, enter, points
from tests.factories import make_assessment, make_plan
from tests.people import sign_in
from tests.replacing import undo

pytestmark = pytest.mark.slow
THREE = ME, "上半年", 3, "", ""
ANSWERS = [(LEDGER, 3), (RECORDS, 2), (BOTH, 5)]  # with the inspections that count


@pytest.fixture
def clerk(people):
    adopt(people, "shigu")
    return sign_in(people.insider)


def choose(clerk, source):
    """Give this answer to the only question on the page of stored answers."""
    address = reverse("points_sources", args=[2025])
    (name,) = (name for name in clerk.get(address).context["form"].fields if name.startswith("source_"))
    assert clerk.post(address, {name: source}).status_code == 302


def is_asked():
    return Todo.objects.filter(kind="points.choose_sources").exists()


def covered():
    return set(SourceChoice.objects.values_list("first_day__month", "last_day__month"))


@pytest.mark.parametrize(("answer", "times"), ANSWERS)
def test_the_preview_shows_both_totals_and_saves_nothing_without_an_answer(clerk, people, answer, times):
    grid(clerk).add()
    preview = ledger(clerk, THREE)
    (question,) = open_questions(preview.page)
    assert "只计台账（3次），只计系统记录（2次）" in question.label
    assert (question.proposed, preview.page.can_add) == ("", False)
    assert not preview.post(confirm=preview.page.digest).page.can_add
    done = preview.answer(answer).add()
    assert points(people) == times * BY_TABLE
    assert points(people, people.leader_mandate) == 2 * BY_TABLE, "the ledger does not cover her"
    assert (undo(clerk, done), points(people)) == (302, 2 * BY_TABLE)


def test_the_answer_to_an_earlier_ledger_is_not_preselected(clerk):
    grid(clerk).add()
    ledger(clerk, THREE).answer(BOTH).add()
    (question,) = open_questions(ledger(clerk, (OTHER, *THREE[1:])).page)
    assert question.proposed == ""


@pytest.mark.parametrize(
    ("days", "note", "months"),
    [
        (["5月6日"], "", (4, 6)),
        (["3月31日", "7月1日"], "", (1, 9)),
        (["11月30日"], "全年", (1, 12)),
        (["全年"], "", (1, 12)),
    ],
)
def test_a_ledger_covers_the_whole_quarters_that_its_rows_span(clerk, days, note, months):
    ledger(clerk, *((ME, day, 1, note, "") for day in days)).add()
    assert covered() == {months}


def test_records_outside_the_period_count_unless_the_office_widens_it(clerk, people):
    grid(clerk).add()
    row = ME, "5月6日", 3, "", ""
    narrow = ledger(clerk, row).answer(LEDGER).add()
    assert points(people) == (3 + 1) * BY_TABLE
    undo(clerk, narrow)
    ledger(clerk, row).post(**{PERIOD: "2025年1月至6月"}).answer(LEDGER).add()
    assert points(people) == 3 * BY_TABLE


def test_a_changed_answer_holds_for_every_count_of_work(clerk, people):
    mandate = people.deputy_mandate
    assessment = make_assessment(make_plan(people.town, year=2025), mandate)
    for month in (2, 5):
        enter(people, "suggestion", day=date(2025, month, 3))
    ledger(clerk, THREE, item="提出代表建议").answer(BOTH).add()
    for source, count in ("ledger", 3), ("records", 2), ("both", 5):
        choose(clerk, source)
        (year,) = (year for year in DutyFile(mandate, people.insider).years if year.year == 2025)
        assert {
            "points": YearScore.objects.get(mandate=mandate, year=2025).points / 5,
            "duty file": len(year.proposals) + year.untitled_proposals,
            "public file": public_years(mandate)[0].suggested,
            "public page": sum(deeds_of(mandate, people.town, 2025).values()),
            "draft": sum(deed.quantity for deed in drafted_from(assessment)),
        } == dict.fromkeys(("points", "duty file", "public file", "public page", "draft"), count)


def test_what_does_not_count_says_so(clerk, people):
    record = enter(people, "inspection")
    ledger(clerk, THREE).answer(LEDGER).add()
    of_deputy = reverse("points_of", args=[people.deputy_mandate.pk], query={"year": 2025})
    for address in (reverse("record", args=[record.code]), of_deputy):
        assert "不计入：该项目以台账为准" in sign_in(people.deputy).get(address).text
    choose(clerk, "records")
    assert "不计入：该项目以系统记录为准" in clerk.get(of_deputy).text


def test_an_appraisal_is_not_finalised_while_a_record_waits_for_the_answer(clerk, people):
    ledger(clerk, THREE).add()
    enter(people, "inspection")
    appraisal = begin_appraisal(congress=people.town, year=2025, scheme="rongchang", by=people.insider)
    with pytest.raises(SourcesUnanswered):
        finalise_appraisal(appraisal=appraisal, by=people.insider)
    choose(clerk, "both")
    assert finalise_appraisal(appraisal=appraisal, by=people.insider).finalised_at


@pytest.mark.parametrize("by_grid", [True, False])
def test_a_record_that_arrives_for_an_item_without_an_answer_waits_for_one(clerk, people, by_grid):
    ledger(clerk, THREE).add()
    assert not is_asked()
    grid(clerk, ("√", "请假")).add() if by_grid else enter(people, "inspection")
    assert is_asked()
    assert points(people) == 3 * BY_TABLE
    assert "暂未计入" in clerk.get(reverse("points"), {"year": 2025}).text
    choose(clerk, "both")
    assert (is_asked(), points(people)) == (False, 4 * BY_TABLE)


@pytest.mark.parametrize(("answer", "times"), [("counts", 4), ("in_ledger", 3)])
def test_a_claim_that_is_approved_where_the_ledger_counts_is_asked_about(clerk, people, answer, times):
    DutyRules.objects.create(congress=people.town, one_check=True)
    enter(people, "visit_needy")
    ledger(clerk, THREE, item="慰问").answer(LEDGER).add()
    day = date(2025, 6, 2)
    claim = add_record(mandate=people.deputy_mandate, by=people.deputy, kind="visit_needy", day=day, title="看望老人")
    assert not is_asked()
    check_record(record=claim, by=people.insider)
    assert (is_asked(), points(people)) == (True, 3 * 5)
    clerk.post(reverse("points_sources", args=[2025]), {f"record_{claim.pk}": answer})
    assert (is_asked(), points(people)) == (False, times * 5)


def test_points_entered_by_hand_always_count(clerk, people):
    ledger(clerk, THREE).add()
    enter_points(mandate=people.deputy_mandate, line="inspection", day=date(2025, 5, 6), by=people.insider)
    assert (is_asked(), points(people)) == (False, 4 * BY_TABLE)


def test_a_corrected_ledger_keeps_the_answer_while_its_period_is_the_same(clerk, people):
    grid(clerk).add()
    first = ledger(clerk, THREE).answer(LEDGER).add()
    second = ledger(clerk, (ME, "上半年", 4, "", "")).replacing(first).replace()
    assert points(people) == 4 * BY_TABLE
    longer = ledger(clerk, (ME, "全年", 6, "", "")).replacing(second)
    assert not longer.page.replacement.is_ready
    third = longer.answer(BOTH).replace()
    assert points(people) == 8 * BY_TABLE
    assert (undo(clerk, third), points(people)) == (302, 4 * BY_TABLE)


def test_an_answer_can_be_changed_after_its_records_have_gone(clerk, people):
    attendance = grid(clerk).add()
    ledger(clerk, THREE).answer(RECORDS).add()
    assert (undo(clerk, attendance), points(people)) == (302, 0)
    choose(clerk, "ledger")
    assert points(people) == 3 * BY_TABLE


def test_what_the_upgrade_carried_over_holds_until_a_record_arrives_and_the_office_answers(clerk, people):
    recorded = enter(people, "inspection")
    ledger(clerk, THREE).answer(BOTH).add()
    row = Record.objects.get(origin="ledger")
    SourceChoice.objects.update(source=Source.AS_BEFORE, claims={f"record:{recorded.pk}": True})
    CarriedCount.objects.create(row=row, key=f"record:{row.pk}", quantity=2)  # one of its three repeated the record
    assert (points(people), is_asked()) == (3 * BY_TABLE, False)
    enter(people, "inspection", day=date(2025, 6, 3))
    assert (points(people), is_asked()) == (3 * BY_TABLE, True)
    choose(clerk, "both")
    assert (points(people), is_asked()) == (5 * BY_TABLE, False)
