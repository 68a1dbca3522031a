"""Honours go by quota, and no default scores a report that was never made."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Mandate, PriorReport, Term
from evaluation.base.table_reader.records import read_records
from evaluation.cycle.plan.models import Plan
from evaluation.outcomes.appraisal.actions.appraising import finalise_appraisal, reopen_appraisal
from evaluation.outcomes.appraisal.actions.checking import decide_cases, set_exemption
from evaluation.outcomes.appraisal.actions.spreadsheets import take_ratings
from evaluation.outcomes.appraisal.commending.candidates import Candidates
from evaluation.outcomes.appraisal.errors import Undecided
from evaluation.outcomes.appraisal.forms.scheme import SchemeForm
from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.outcomes.appraisal.papers.results import appraisal_sheet
from evaluation.outcomes.appraisal.presenters.appraisal import AppraisalPage
from evaluation.outcomes.appraisal.queries import awaiting_decision, deputy_appraisals
from evaluation.outcomes.appraisal.rules import RECORDS, Source, best_of
from evaluation.outcomes.appraisal.schemes import AS_BEFORE, presets
from evaluation.outcomes.appraisal.sheets.columns import ratings_layout
from evaluation.outcomes.appraisal.working_out import work_out
from evaluation.outcomes.points.schemes import presets as tables
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.outcomes.appraisal.test_fixing import begin, change, finalise, row_of
from tests.evaluation.outcomes.appraisal.test_result_papers import paper
from tests.evaluation.outcomes.points.office import adopt, as_shown
from tests.factories import make_assessment, make_plan, make_result
from tests.people import sign_in
from tests.tables import workbook


@pytest.fixture
def office(people):
    adopt(people, replace(tables()["shigu"], base=Decimal(70)))
    return people


@pytest.fixture
def missed(office):
    """The leader reported, and the deputy was on the list and did not."""
    plan = make_plan(office.town, year=2025)
    heard = make_assessment(plan, office.leader_mandate)
    make_result(heard, ("优秀", 28), ("称职", 0), ("不称职", 0), notified_at=timezone.now())
    make_assessment(plan, office.deputy_mandate)
    return begin(office, "halves")


def mandates(rows):
    return {row.mandate_id for row in rows}


def rate(office, appraisal, *scores):
    ranked = list(deputy_appraisals(appraisal))
    rows = [(row.mandate.deputy.name, score) for row, score in zip(ranked, scores, strict=True)]
    take_ratings(
        appraisal=appraisal,
        reading=read_records(workbook(("姓名", "主席团评分"), *rows), ratings_layout(appraisal.scheme.handed_in)),
        by=office.insider,
    )
    return [row.mandate_id for row in ranked]


def with_quota(office, **quota):
    sources = (Source(RECORDS, "履职积分", 50), Source("presidium", "主席团评分", 50))
    return change(office, begin(office, "halves"), sources=sources, **quota)


@pytest.mark.parametrize(
    ("places", "certain", "tied"), [(1, {0}, set()), (2, {0}, {1, 2}), (3, {0, 1, 2}, set()), (9, {0, 1, 2, 3}, set())]
)
def test_only_a_tie_across_the_line_is_left_open(places, certain, tied):
    assert best_of(dict(enumerate(map(Decimal, (90, 88, 88, 70)))), places) == (certain, tied)


def test_a_share_is_rounded_and_is_at_least_one():
    assert [presets()["top_tenth"].places(count) for count in (3, 34, 35, 40)] == [1, 3, 4, 4]


def tied(appraisal):
    return mandates(deputy_appraisals(appraisal).filter(honour="tied"))


def test_a_tie_for_the_last_place_is_shown_and_holds_nothing_up(office):
    appraisal = with_quota(office, quota=50, quota_unit="percent")
    first, second, third, _last = rate(office, appraisal, 99, 95, 95, 92)
    finalise(office, appraisal)
    page = Candidates(office.insider, 2025, office.term)
    assert page.ticked == {first}
    assert {row.mandate.pk for row in page.shown if "并列" in row.appraisal} == {second, third}


def test_the_second_decimal_decides_the_last_place_and_is_shown(office):
    appraisal = with_quota(office, quota=2, ranks=True)
    first, second, third, _last = rate(office, appraisal, 99.1, 93, 92.9, 90)
    rows = {row.mandate_id: (row.total, row.rank) for row in deputy_appraisals(appraisal)}
    assert [rows[each] for each in (first, second, third)] == [(Decimal("84.6"), 1), (81.5, 2), (Decimal("81.45"), 3)]
    assert mandates(deputy_appraisals(appraisal, "best")) == {first, second}
    assert not tied(appraisal)


def test_points_alone_can_rank_and_whoever_left_takes_no_place(office):
    appraisal = with_quota(office, quota=1)
    first, second, *others = rate(office, appraisal, 99, 95, 93, 92)
    Mandate.objects.filter(pk=first).update(ended_on=date(2026, 1, 5))
    work_out(appraisal)
    assert mandates(deputy_appraisals(appraisal, "best")) == {second}
    assert tied(change(office, appraisal, quota_by="points")) == {second, *others}


def test_the_preset_of_points_alone_needs_no_other_setting(office):
    appraisal = begin(office, "top_tenth")
    assert tied(appraisal) == mandates(deputy_appraisals(appraisal))
    assert (
        "按总分取前1名"
        in sign_in(office.insider).get(reverse("appraisal", args=[appraisal.code]), {"show": "best"}).text
    )


def test_a_share_above_a_hundred_is_refused():
    scheme = presets()["top_tenth"]
    assert list(SchemeForm(as_shown(SchemeForm(scheme=scheme), quota="101"), scheme=scheme).errors) == ["quota"]


@pytest.mark.parametrize(("choice", "total", "said"), [("zero", 35, "该项不得分"), ("left_out", 70, "按其余项目")])
def test_a_missed_report_has_no_score_until_the_office_decides(office, missed, choice, total, said):
    not_due = row_of(office, missed, office.other_mandate)
    assert (not_due.total, not_due.averaged, row_of(office, missed).total) == (70, False, None)
    with pytest.raises(Undecided):
        finalise(office, missed)
    decide_cases(appraisal=missed, unreported={office.deputy_mandate.pk: choice}, by=office.insider)
    finalise(office, missed)
    assert row_of(office, missed).total == total
    assert said in paper(office, missed, "appraisal_bulletin")


def test_whoever_never_reported_is_due_in_the_last_year_also_after_the_election(office):
    Term.objects.update(started_on=date(2021, 12, 20))
    Plan.objects.filter(pk=make_plan(office.town, year=2025).pk).update(term=office.term)
    PriorReport.objects.create(mandate=office.leader_mandate, year=2023)
    change_term(congress=office.town, number=16, started_on=date(2026, 11, 26), by=office.insider)
    due = mandates(awaiting_decision(begin(office, "halves", year=2026)))
    assert (office.deputy_mandate.pk in due, office.leader_mandate.pk in due) == (True, False)


def test_a_stored_appraisal_keeps_its_average_and_the_next_does_not_inherit_it(office, missed):
    released = {key: value for key, value in missed.data.items() if not key.startswith(("quota", "asks_if_due"))}
    Appraisal.objects.update(data=released | {"without_turn": "average"})
    stored = Appraisal.objects.get()
    finalise_appraisal(appraisal=stored, by=office.insider, readers_may_know=True)
    assert (row_of(office, stored).total, row_of(office, stored).averaged) == (85, True)
    following = begin(office, AS_BEFORE, year=2026).scheme
    assert (following.without_turn, following.asks_if_due) == ("others", True)


def test_confirming_again_names_whose_result_or_honour_differs_from_the_confirmed_one(office):
    appraisal = with_quota(office, quota=1)
    rate(office, appraisal, 90, 80, 70, 60)
    first, second, *others = (row.mandate.deputy.name for row in deputy_appraisals(appraisal))
    appraisal = reopen_appraisal(appraisal=finalise(office, appraisal), reason="漏记", by=office.insider)
    assert not [caution for caution in AppraisalPage(appraisal).cautions if "→" in caution]
    set_exemption(row=deputy_appraisals(appraisal)[0], is_exempt=True, reason="已辞职", by=office.insider)
    [changed] = [caution for caution in AppraisalPage(appraisal).cautions if "→" in caution]
    assert [name in changed for name in (first, second, *others)] == [True, True, False, False]
    assert changed.count("先进推荐") == 2


@pytest.mark.parametrize(("day", "is_marked"), [(date(2025, 7, 15), True), (date(2099, 1, 1), False)])
def test_the_results_mark_a_deputy_who_has_left(office, day, is_marked):
    Mandate.objects.filter(pk=office.deputy_mandate.pk).update(ended_on=day)
    remarks = {row.name: row.remark for row in appraisal_sheet(begin(office, "halves")).rows}
    assert [name for name, remark in remarks.items() if "日代表资格终止" in remark] == ["唐小溪"] * is_marked
