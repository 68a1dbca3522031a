"""A year's appraisal: sources, bands, and two poor years in a row."""

from datetime import UTC, date, datetime
from decimal import Decimal

import pytest
from django.urls import reverse

from documents.tables import Sheet, to_xlsx
from evaluation.base.roster.actions.congress import close_term, open_term
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.states import Level
from evaluation.base.table_reader.records import read_records
from evaluation.cycle.rectification.models import Item
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal, finalise_appraisal
from evaluation.outcomes.appraisal.actions.spreadsheets import take_earlier_years, take_ratings
from evaluation.outcomes.appraisal.actions.term_change import end_old_accounts
from evaluation.outcomes.appraisal.errors import AlreadyFinal, BadTable, Incomplete
from evaluation.outcomes.appraisal.models import Appraisal, DeputyAppraisal, YearOutcome
from evaluation.outcomes.appraisal.presenters.term_change import TermChange
from evaluation.outcomes.appraisal.queries import deputy_appraisals
from evaluation.outcomes.appraisal.rules import worth_of
from evaluation.outcomes.appraisal.schemes import presets
from evaluation.outcomes.appraisal.sheets.columns import EARLIER_RESULTS, ratings_layout
from evaluation.outcomes.points.actions import adopt_table, draw_up_table
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.models import YearScore
from evaluation.outcomes.points.schemes import presets as tables
from evaluation.work.duty.attendance.sums import sum_up
from evaluation.work.duty.models import Activity, Attendance, Record
from evaluation.work.duty.records.adding import month_of
from tests.evaluation.outcomes.points.office import keep_points
from tests.factories import make_assessment, make_plan, make_result
from tests.people import People, make_deputy, sign_in

# what a deputy did in 2019, and what it comes to on our table
BUSY = {"session": 8, "station_duty": 3, "suggestion": 4, "inspection": 4, "themed_activity": 2, "group_activity": 4}
ALSO = {"suggestion_follow_up": 2, "opinion_collected": 8, "report_to_voters": 1}


def table(heading: tuple[str, ...], *rows: tuple[object, ...]) -> bytes:
    return to_xlsx([Sheet("表", heading, rows)])  # type: ignore[arg-type]


def did(mandate: Mandate, deeds: dict[str, int]) -> None:
    month = month_of(mandate.deputy.congress, date(2019, 6, 1))
    facts = {
        "mandate": mandate,
        "congress": mandate.deputy.congress,
        "month": month,
        "day": date(2019, 6, 1),
        "origin": "office",
        "state": "verified",
    }
    Record.objects.bulk_create(Record(kind=kind, quantity=n, title=kind, **facts) for kind, n in deeds.items())


def by_name(appraisal: Appraisal) -> dict[str, DeputyAppraisal]:
    return {one.mandate.deputy.name: one for one in deputy_appraisals(appraisal)}


@pytest.mark.slow
def test_56_deputies_come_out_as_47_8_and_1_with_one_flag(people: People) -> None:
    """Rongchang's town, on our table: the figures are published, its items are not."""
    congress, term = people.neighbour, people.neighbour.terms.get()
    term.started_on = date(2016, 12, 1)
    term.save()
    everybody = [Mandate.objects.get(deputy__congress=congress)]
    everybody += [make_deputy(congress, term, f"代表{chr(0x4E00 + number)}", level=Level.TOWN) for number in range(55)]
    for number, mandate in enumerate(everybody[:55]):
        did(mandate, BUSY | ALSO if number < 47 else BUSY)
    draft = draw_up_table(congress=congress, rules=tables()["default"], by=people.stranger)
    adopt_table(table=draft, year=2019, basis="主席团通过", by=people.stranger)
    count_year(congress, 2019)
    ill = everybody[55].deputy.name
    take_earlier_years(
        congress=congress,
        reading=read_records(table(("姓名", "年度", "得分"), (ill, 2018, 0)), EARLIER_RESULTS),
        by=people.stranger,
    )

    appraisal = begin_appraisal(congress=congress, year=2019, scheme="rongchang", by=people.stranger)
    bands = list(deputy_appraisals(appraisal).values_list("band", flat=True))
    assert [bands.count(band.title) for band in appraisal.scheme.bands] == [47, 8, 1]
    assert [one.mandate.deputy.name for one in deputy_appraisals(appraisal, "talk")] == [ill]
    assert deputy_appraisals(appraisal, "best").count() == 47


def test_three_sources_weigh_70_20_and_10(people: People) -> None:
    plan = make_plan(people.town)
    result = make_result(make_assessment(plan, people.deputy_mandate), ("优秀", 14), ("称职", 14), ("不称职", 0))
    result.notified_at = result.made_at
    result.save()
    appraisal = begin_appraisal(congress=people.town, year=2026, scheme="tianhuangping", by=people.insider)
    ratings = table(("姓名", "主席团评分", "代表互评"), ("唐小溪", 90, 70), ("苏映荷", 60, ""))
    assert (
        take_ratings(
            appraisal=appraisal,
            reading=read_records(ratings, ratings_layout(appraisal.scheme.handed_in)),
            by=people.insider,
        )
        == 3
    )
    found = by_name(appraisal)
    assert found["唐小溪"].total == Decimal("81.0")  # 80 × 0.7 + 90 × 0.2 + 70 × 0.1
    assert [source.title for source in appraisal.scheme.missing(found["苏映荷"].scores)] == ["代表互评"]
    with pytest.raises(Incomplete, match="苏映荷"):
        finalise_appraisal(appraisal=appraisal, by=people.insider)


def test_who_did_not_report_this_year_is_judged_by_the_other_sources() -> None:
    scores = {"records": Decimal(72)}
    assert presets()["halves"].total(scores) == Decimal("72.0")
    assert presets()["halves"].missing(scores) == []


def test_grades_are_worth_points() -> None:
    assert [worth_of(counts) for counts in ([3, 0, 0], [0, 1, 0], [0, 0, 1], [0, 1, 0, 0], [0, 0])] == [
        Decimal(100),
        Decimal(60),
        Decimal(0),
        Decimal(80),
        None,
    ]


@pytest.mark.slow
def test_a_final_year_counts_for_the_next(people: People) -> None:
    table_of_town = draw_up_table(congress=people.town, rules=tables()["default"], by=people.insider)
    adopt_table(table=table_of_town, year=2025, basis="主席团通过", by=people.insider)
    for year in (2025, 2026):
        keep_points(people, year)
        count_year(people.town, year)
    taken_over = table(("姓名", "年度", "得分"), ("唐小溪", 2025, 90))
    take_earlier_years(congress=people.town, reading=read_records(taken_over, EARLIER_RESULTS), by=people.insider)
    first = begin_appraisal(congress=people.town, year=2025, scheme="rongchang", by=people.insider)
    finalise_appraisal(appraisal=first, by=people.insider)
    YearScore.objects.filter(year=2025).update(points=99)  # a correction comes too late
    assert by_name(Appraisal.objects.get())["唐小溪"].total == Decimal(0)
    assert YearOutcome.objects.filter(year=2025, is_poor=True).count() == 4
    second = begin_appraisal(congress=people.town, year=2026, scheme="rongchang", by=people.insider)
    assert all(one.talk for one in deputy_appraisals(second))
    first.refresh_from_db()
    with pytest.raises(AlreadyFinal):
        finalise_appraisal(appraisal=first, by=people.insider)


def test_a_table_with_faults_changes_nothing(people: People) -> None:
    bad = table(("姓名", "年度", "得分"), ("唐小溪", 2025, 80), ("无此人", "去年", "高"))
    with pytest.raises(BadTable) as refused:
        take_earlier_years(congress=people.town, reading=read_records(bad, EARLIER_RESULTS), by=people.insider)
    assert all(words in str(refused.value) for words in ("第3行“姓名”", "第3行“年度”", "第3行“得分”"))
    assert not YearOutcome.objects.exists()


def test_an_allowance_is_paid_for_half_days_on_which_the_deputy_was_there(people: People) -> None:
    at = datetime(2026, 3, 27, 9, tzinfo=UTC)
    for half_days, presence in ((6, "present"), (1, "partly"), (2, "absent")):
        activity = Activity.objects.create(
            congress=people.town,
            kind="session",
            title="会议",
            begins_at=at,
            ends_at=at,
            half_days=half_days,
            state="held",
            made_by=people.insider,
        )
        Attendance.objects.create(activity=activity, mandate=people.deputy_mandate, presence=presence)
        sum_up(activity)
    page = sign_in(people.insider).get(reverse("allowances"), {"year": 2026, "rate": 30})
    assert [(row.get_cell("half_days"), row.get_cell("amount")) for row in page.context["table"].rows] == [(7, "210")]
    assert page.context["total"] == "210"


@pytest.mark.slow
def test_a_change_of_term_ends_the_role_of_who_was_not_elected_again(people: People) -> None:
    Item.objects.create(
        assessment=make_assessment(make_plan(people.town), people.deputy_mandate), source="opinion", problem="走访偏少"
    )
    _heading, *rows = TermChange(people.insider).sheet()
    assert [row[:3] for row in rows[0]] == [["唐小溪", "整改", "走访偏少"]]
    page = sign_in(people.insider).get(reverse("term_change"))
    assert page.context["page"].accounts == 0
    close_term(term=people.term, ended_on=date(2026, 10, 31), by=people.insider)
    assert end_old_accounts(congress=people.town, by=people.insider) == 0  # the new roster is not there yet
    new = open_term(congress=people.town, number=16, started_on=date(2026, 11, 1), by=people.insider)
    Mandate.objects.create(deputy=people.deputy_mandate.deputy, term=new, level=Level.TOWN)
    assert end_old_accounts(congress=people.town, by=people.insider) == 4  # two as deputies, two as leaders
    people.deputy.refresh_from_db()
    assert people.deputy.ended_at is None
