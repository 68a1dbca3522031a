"""A ledger kept in Excel, or opening balances alone, comes in whole or not at all, and can be undone."""

from dataclasses import replace
from datetime import date

import pytest
from django.urls import reverse

from evaluation.base.roster.actions.mandates import end_mandate, resume_mandate
from evaluation.base.roster.models import TableImport
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal, finalise_appraisal
from evaluation.outcomes.points import actions
from evaluation.outcomes.points.actions import publish_quarter
from evaluation.outcomes.points.ledger import entering
from evaluation.outcomes.points.ledger.sealing import broken_seal, seal
from evaluation.outcomes.points.models import Entry, LedgerImport, YearScore
from evaluation.outcomes.points.schemes import presets
from evaluation.work.duty.models import Record
from tests.evaluation.outcomes.points.importing.files import open_questions
from tests.evaluation.outcomes.points.office import adopt, confirm, enter, points, upload
from tests.evaluation.outcomes.points.test_quarters import show
from tests.people import sign_in
from tests.replacing import choose_all
from workflows.jobs.run import run_due

HEADING = ("姓名", "日期", "项目")
# one deputy's ledger, as 红网 quoted it on 2 June 2023, and the lines that a clerk matches it with
SHIGU = (
    ("2月16日", "在人大代表联络站接待群众", 5, ""),
    ("3月27日--30日", "参加区五届人大二次会议", 35, "出席人民代表大会会议"),
    ("4月23日", "参加人大代表建议办理活动", 5, "参加建议办理活动"),
    ("5月18日", "参加街道人大组织乡村振兴调研活动", 4, "参加调研"),
    ("6月30日", "参加牛角巷社区防范非法集资宣传活动", 4, "参加主题活动"),
    ("7月1日", "慰问困难党员", 5, ""),
    ("8月18日", "参加捐资助学", 5, "捐资助学"),
    ("9月2日", "参加清扫街道的志愿服务", 5, "参加志愿服务"),
)


@pytest.fixture
def clerk(people):
    adopt(people, "shigu")
    return sign_in(people.insider)


def undo(clerk):
    return clerk.post(reverse("undo_table_import", args=[TableImport.objects.first().pk]))


def receptions(*days):
    return [("唐小溪", f"2025-05-{day:02}", "进站接待") for day in days]


@pytest.mark.slow
def test_eight_entries_in_their_own_words_give_68_and_are_undone_by_counter_entries(people, clerk):
    preview = upload(clerk, (*HEADING, "得分"), *(("唐小溪", day, words, worth) for day, words, worth, _line in SHIGU))
    assert len(open_questions(clerk.get(preview).context["page"])) == 6
    clerk.post(preview, {f"value:item:{words}": line for _day, words, _worth, line in SHIGU if line})
    assert not clerk.get(preview).context["page"].warnings
    assert not Record.objects.exists()
    confirm(clerk, preview)
    assert YearScore.objects.get(mandate=people.deputy_mandate).points == 68
    assert Record.objects.get(day=date(2025, 3, 27), kind="session").title == "参加区五届人大二次会议"
    seal(people.town)
    undo(clerk)
    assert (points(people), Entry.objects.count(), broken_seal(people.town)) == (0, 16, None)


@pytest.mark.slow
def test_each_bad_row_is_named_and_nothing_is_saved(people, clerk):
    bad = [
        ("无此人", "2025-05-01", "进站接待"),
        ("唐小溪", "2099-01-01", "进站接待"),
        ("唐小溪", "2024-10-31", "进站接待"),
    ]
    preview = upload(clerk, HEADING, *receptions(1), *bad, ("唐小溪", "2024-11-01", "进站接待"))
    page = clerk.get(preview).context["page"]
    assert [(error.row, error.column) for error in page.reading.errors] == [(3, "姓名"), (4, "日期"), (5, "日期")]
    clerk.post(preview, {"confirm": page.digest})
    assert not Record.objects.exists()


@pytest.mark.slow
def test_a_ledger_that_has_grown_adds_only_its_new_rows(people, clerk):
    for days in ((1, 2), (1, 2), (1, 2, 2, 3)):
        confirm(clerk, upload(clerk, HEADING, *receptions(*days)))
    assert points(people) == 20
    undo(clerk)
    assert points(people) == 10


@pytest.mark.slow
def test_identical_rows_are_named_when_they_come_in_and_each_counts(people, clerk):
    preview = upload(clerk, HEADING, *receptions(12, 13, 12))
    page = clerk.get(preview).text
    assert "分别计分：唐小溪 2025年5月12日 进站接待（行号：2、4）。" in page
    confirm(clerk, preview)
    assert points(people) == 15
    assert "分别计分" not in clerk.get(upload(clerk, HEADING, *receptions(12, 13, 12, 14))).text


def test_points_that_differ_from_the_table_are_pointed_out(clerk):
    preview = upload(clerk, (*HEADING, "得分"), (*receptions(1)[0], 8))
    (total,) = clerk.get(preview).context["page"].differing
    assert (total.theirs, total.ours, total.why) == ("8", "5", "积分表的分值不同（行号：2）−3分")


@pytest.mark.slow
def test_a_long_ledger_counts_only_once_a_job_has_entered_all_of_it(people, clerk, monkeypatch):
    for module in (entering, actions):
        monkeypatch.setattr(module, "AT_ONCE", 2)
    confirm(clerk, upload(clerk, HEADING, *receptions(1, 2, 3, 4, 5)))
    assert clerk.get(reverse("points"), {"year": 2025}).context["job"].of == 5
    assert confirm(clerk, upload(clerk, HEADING, *receptions(1))).status_code == 409

    def crash(_done, _of):
        raise OSError

    with pytest.raises(OSError):  # noqa: PT011 - raised just above
        entering.enter_rows(LedgerImport.objects.get(), crash)
    assert (Record.objects.count(), points(people)) == (2, 0)
    run_due()
    assert (Record.objects.count(), YearScore.objects.get(mandate=people.deputy_mandate, year=2025).points) == (5, 25)


@pytest.mark.slow
def test_a_ledger_under_a_final_appraisal_is_not_undone(people, clerk):
    confirm(clerk, upload(clerk, HEADING, *receptions(1)))
    appraisal = begin_appraisal(congress=people.town, year=2025, scheme="rongchang", by=people.insider)
    finalise_appraisal(appraisal=appraisal, by=people.insider)
    assert (undo(clerk).status_code, points(people)) == (409, 5)


@pytest.mark.slow
@pytest.mark.parametrize(("until", "expected"), [("", 85), ("2025-05-02", 85 + 5)])
def test_an_opening_balance_stands_for_all_up_to_its_day(people, until, expected):
    adopt(people, replace(presets()["shigu"], base=60))
    clerk = sign_in(people.insider)
    for day in (1, 2, 3):
        enter(people, "station_duty", day=date(2025, 5, day))
    for balance in (85, 70):
        confirm(clerk, upload(clerk, ("姓名", "累计积分"), ("唐小溪", balance), page="import_balances", until=until))
    assert points(people) == expected - 15
    undo(clerk)
    assert points(people) == expected
    assert "期初积分" in sign_in(people.deputy).get(reverse("points"), {"year": 2025}).text


@pytest.mark.slow
@pytest.mark.parametrize("earlier", [None, "", "2025-05-01"])
@pytest.mark.parametrize(("until", "after"), [("", "85"), ("2025-05-02", "90"), ("2025-05-03", "85")])
def test_the_preview_of_balances_shows_the_points_after_the_import(people, clerk, earlier, until, after):
    for day in (1, 2, 3):
        enter(people, "station_duty", day=date(2025, 5, day))
    if earlier is not None:
        confirm(clerk, upload(clerk, ("姓名", "积分"), ("唐小溪", 40), page="import_balances", until=earlier))
    preview = upload(clerk, ("姓名", "积分"), ("唐小溪", 85), page="import_balances", until=until)
    page = clerk.get(preview)
    [total] = page.context["page"].reading.totals
    assert (total.theirs, "系统中已有的记录（到代表联络站" in page.text) == ("85", after != "85")
    confirm(clerk, preview)
    assert points(people) == int(total.ours)
    assert total.ours == after


def test_a_balance_that_could_be_two_numbers_is_not_read(clerk):
    preview = upload(clerk, ("姓名", "积分"), ("唐小溪", "1.030"), ("苏映荷", "1.03"), page="import_balances")
    assert [(error.row, error.code) for error in clerk.get(preview).context["page"].reading.errors] == [
        (2, "number_unclear")
    ]


def balances(clerk, *rows):
    return clerk.get(upload(clerk, *rows, page="import_balances")).context["page"].reading


@pytest.mark.parametrize(
    ("rows", "taken"),
    [
        ([("姓名", "积分", "扣分", "核定"), ("唐小溪", 80, 5, 72)], "核定"),
        ([("姓名", "得分", "扣分", "实得"), ("唐小溪", 80, 5, 72)], "实得"),
        (
            [
                ("姓名", "出席会议（30分）", None, "扣分", "合计", None),
                (None, "自评", "核定", None, "自评", "核定"),
                ("唐小溪", 26, 25, 5, 80, 72),
            ],
            "合计核定",
        ),
    ],
)
def test_the_checked_total_is_the_balance(clerk, rows, taken):
    reading = balances(clerk, *rows)
    assert (reading.errors, reading.records[0].values["points"], reading.word("points")) == ([], 72, taken)
    assert any(taken in warning.facts.get("reason", "") for warning in reading.warnings)


@pytest.mark.parametrize("head", [("核定", "核定"), ("积分", "总分"), ("核定", "合计")])
def test_two_columns_that_may_be_the_balance_are_a_question(clerk, head):
    assert [error.column for error in balances(clerk, ("姓名", *head), ("唐小溪", 25, 72)).errors] == [head[1]]


def test_a_month_and_day_with_a_point_is_read_unless_a_nought_may_be_lost(clerk):
    rows = [("唐小溪", day, "进站接待") for day in ("3.5", "6.10", "6.1", 3.25, 4.5, 6.1)]
    reading = clerk.get(upload(clerk, HEADING, *rows)).context["page"].reading
    days = [f"{day:%m-%d}" for record in reading.records if (day := record.values["day"])]
    assert days == ["03-05", "06-10", "06-01", "03-25", "04-05"]
    assert [(error.row, error.code) for error in reading.errors] == [(7, "day_unclear")]


@pytest.mark.slow
@pytest.mark.parametrize(("first", "second"), [(None, 0), (None, 9), (9, 8), (0, 9), (9, 9), (0, 0)])
def test_a_row_that_comes_again_with_another_score_is_named(people, first, second):
    """None: as the table scores it."""
    line = adopt(people).rules.counting("station_duty")
    clerk, name = sign_in(people.insider), people.deputy_mandate.deputy.name

    def preview(score):
        return upload(clerk, ("姓名", "日期", "项目", "核定分"), (name, "2025-05-06", line.title, score))

    address = preview(float(line.points) if first is None else first)
    if first:
        clerk.post(address, {"value:figures:分值:": "以台账为准"})
    confirm(clerk, address)
    adding = clerk.get(preview(second))
    assert (f"第2行{name}" in adding.text) == (first != second)


@pytest.mark.slow
@pytest.mark.parametrize(("left_on", "expected"), [(9, 5), (10, 10), (11, 10)])
def test_a_row_after_a_resignation_that_was_recorded_later_does_not_count(people, clerk, left_on, expected):
    confirm(clerk, upload(clerk, HEADING, *receptions(1, 10)))
    end_mandate(mandate=people.deputy_mandate, ended_on=date(2025, 5, left_on), reason="辞职", by=people.insider)
    assert YearScore.objects.get(mandate=people.deputy_mandate, year=2025).points == expected
    resume_mandate(mandate=people.deputy_mandate, by=people.insider)
    assert points(people) == 10


@pytest.mark.slow
def test_the_advice_on_correcting_a_score_works_where_the_import_cannot_be_undone(people, clerk):
    def scored(score):
        preview = upload(clerk, (*HEADING, "核定分"), (*receptions(1)[0], score))
        clerk.post(preview, {"value:figures:分值:": "以台账为准"})
        return preview

    confirm(clerk, scored(5))
    done = TableImport.objects.get()
    appraisal = begin_appraisal(congress=people.town, year=2025, scheme="rongchang", by=people.insider)
    finalise_appraisal(appraisal=appraisal, by=people.insider)
    assert "“用更正后的表格替换”" in clerk.get(reverse("table_import", args=[done.pk])).text
    preview = scored(3)
    replacement = choose_all(clerk, preview).replacement
    assert ["2025年度考核结果已经确定" in note for note in replacement.notes] == [True]
    final = list(appraisal.deputy_appraisals.values_list("total", flat=True))
    clerk.post(preview, {"replace": replacement.digest})
    assert list(appraisal.deputy_appraisals.values_list("total", flat=True)) == final
    assert points(people) == 3


@pytest.mark.slow
def test_undoing_a_ledger_under_a_published_quarter_is_questioned_and_shows_there(people, clerk):
    confirm(clerk, upload(clerk, HEADING, *receptions(1)))
    first, second = (publish_quarter(quarter=show(people, number), by=people.insider) for number in (1, 2))
    assert "积分有变动" not in clerk.get(reverse("quarter", args=[second.code])).text
    asked = undo(clerk)
    assert (asked.status_code, points(people)) == (422, 5)
    [(tick, _doubt)] = asked.context["form"].fields["confirmed"].choices
    clerk.post(reverse("undo_table_import", args=[TableImport.objects.get().pk]), {"confirmed": tick})
    assert points(people) == 0
    assert "1名代表的积分有变动" in clerk.get(reverse("quarter", args=[second.code])).text
    assert "积分有变动" not in clerk.get(reverse("quarter", args=[first.code])).text
