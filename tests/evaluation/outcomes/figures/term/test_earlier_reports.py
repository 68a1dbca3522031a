"""The office's own list of earlier reports is read, saved, replaced and undone."""

from dataclasses import replace
from datetime import date
from types import SimpleNamespace

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from documents.forms.fields import TermNumberField
from evaluation.base.core.models import Todo
from evaluation.base.roster.actions.importing import import_roster
from evaluation.base.roster.comparing.preview import preview_of
from evaluation.base.roster.importing.read_for import read_for
from evaluation.base.roster.models import Deputy, PriorReport
from evaluation.base.roster.states import Level
from evaluation.base.roster.wording import reason_of
from evaluation.base.table_reader.records import read_records
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.presenters.choosing import Choosing
from evaluation.cycle.plan.selection.proposal import proposal
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.appraisal.actions.spreadsheets import outcomes_in
from evaluation.outcomes.appraisal.presenters.file_year import Summary
from evaluation.outcomes.appraisal.presenters.term_change import TermChange
from evaluation.outcomes.appraisal.sheets.columns import EARLIER_RESULTS
from evaluation.outcomes.figures.importers import ReportsImporter
from evaluation.outcomes.figures.term.columns import REPORTS
from tests.evaluation.base.roster.importing.test_table_imports import confirm, undo, upload
from tests.evaluation.outcomes.figures.term.office import AGAIN, HEAD, LIST, VOTES, send
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy
from tests.replacing import choose_all
from workflows.rehearsal.earlier_reports import bring_in_earlier_reports


@pytest.mark.parametrize(
    ("table", "expected"),
    [
        ("姓名,述职年度;柳承安,2023年;柳承安,2025;石晚晴,;江听澜,未述职", "柳承安2023 柳承安2025"),
        ("姓名,述职时间,测评结果;柳承安,2023年10月,称职;石晚晴,2024.6.18,优秀", "柳承安2023称职 石晚晴2024优秀"),
        ("2024年代表述职结果;姓名,日期,等次;柳承安,6月18日,满意", "柳承安2024满意"),
        ("姓名,2023年,2024年;柳承安,满意,—;石晚晴,未述职,√;江听澜,,", "柳承安2023满意 石晚晴2024"),
        ("姓名,2023年述职情况,2024年是否述职;柳承安,已述职（满意）,否;石晚晴,延期,是", "柳承安2023满意 石晚晴2024"),
        ("姓名,2023,2024;柳承安,1,0;石晚晴,,1", "柳承安2023 石晚晴2024"),
        (
            "姓名,2023年,,2024年,;,满意,结果,满意,结果;柳承安,28,满意,,;石晚晴,,,9,不满意",
            "柳承安2023满意 石晚晴2024不满意",
        ),
    ],
)
def test_a_list_has_a_row_for_each_report_or_columns_for_each_year(table, expected):
    reading = read_records(table.replace(";", "\n").encode(), REPORTS)
    assert reading.errors == []
    assert " ".join("{name}{year}{grade}".format(**record.values) for record in reading.records) == expected


def test_unfinished_work_stays_open_also_where_the_list_does_not_name_the_problem():
    (record,) = read_records("姓名,年度,整改情况\n柳承安,2024,整改中".encode(), REPORTS).records
    assert (record.values["problem"], record.values["state"]) == ("表中未写明具体问题", "未完成")


def test_bad_rows_are_named(people):
    rows = [
        "2025,查无此人,,,,,,满意,,",
        "2019,唐小溪,,,,,,满意,,",
        "2025,唐小溪,,30,20,10,1,满意,,",
        "2025,苏映荷,,30,20,10,0,满意,,",
        "2099,温向阳,,,,,,满意,,",
        "2025,温向阳,,30,20,,,未述职,,",
        ",温向阳,,,,,,满意,,",
    ]
    errors = ReportsImporter(people.insider).read((HEAD + "\n".join(rows)).encode()).errors
    assert [(error.row, error.code) for error in errors] == [
        (2, "person_absent"),
        (3, "year_outside"),
        (4, "votes_exceed"),
        (6, "year_ahead"),
        (7, "report_denied"),
        (8, "value_missing"),
    ]
    assert all(map(reason_of, errors))


def test_an_import_needs_no_plan_and_its_undoing_leaves_the_rosters_year(people, signed_in):
    office = signed_in(people.insider)
    people.deputy_mandate.prior_reports.create(year=2025)
    assert "基本满意" in send(office, LIST).text
    report = people.deputy_mandate.prior_reports.get()
    assert (report.day, report.voters, report.votes[2]) == (date(2025, 10, 15), 30, ["不满意", 8])
    assert (Plan.objects.count(), Todo.objects.count()) == (0, 0)
    assert undo(office).status_code == 302
    assert list(PriorReport.objects.values_list("mandate", "is_listed", "grade", "problem")) == [
        (people.deputy_mandate.pk, False, "", "")
    ]


def test_a_year_that_a_plan_holds_is_not_overwritten(people):
    make_result(make_assessment(make_plan(people.town, year=2025), people.deputy_mandate), grade="优秀")
    importer = ReportsImporter(people.insider)
    reading = importer.read(LIST.encode())
    importer.save(reading)
    assert [(warning.row, warning.code) for warning in reading.warnings] == [(2, "report_kept")]
    assert PriorReport.objects.get().mandate == people.leader_mandate


def test_an_open_problem_is_listed_and_handed_over_until_it_is_recorded_as_done(people, signed_in):
    office = signed_in(people.insider)
    send(office, LIST)

    def shown():
        pages = reverse("list_items"), reverse("term_table", query={"show": "open"})
        _heading, handed_over = TermChange(people.insider).sheet()
        return [*("联系选民不够经常" in office.get(page).text for page in pages), bool(handed_over)]

    address = reverse("settle_earlier_problem", args=[people.deputy_mandate.prior_reports.get().pk])
    assert shown() == [True] * 3
    office.post(address)
    assert undo(office).status_code == 409
    send(office, LIST.replace("基本满意,联系", "满意,联系"))
    assert shown() == [False] * 3
    office.post(address, {"reopen": ""})
    assert shown() == [True] * 3


@pytest.mark.parametrize("button", ["confirm", "replace"])
def test_deputies_who_have_left_are_taken_in_by_one_choice_each_and_go_with_the_import(people, signed_in, button):
    office = signed_in(people.insider)
    send(office, LIST)
    table = LIST + "\n2024,莫远山,,,,,,满意,,\n2025,莫远山,,,,,,满意,,\n2025,何望川,,,,,,满意,,"
    preview = upload(office, reverse("import_reports"), "table", table)
    questions = office.get(preview).context["page"].value_questions
    office.post(preview, {question.key: question.choices[0][0] for question in questions})
    page = choose_all(office, preview) if button == "replace" else office.get(preview).context["page"]
    office.post(preview, {button: page.digest})
    former = PriorReport.objects.filter(mandate__ended_on=date(2025, 12, 31))
    assert sorted(former.values_list("mandate__deputy__name", "year")) == [
        ("何望川", 2025),
        ("莫远山", 2024),
        ("莫远山", 2025),
    ]
    undo(office)
    assert (Deputy.objects.filter(name__in=["莫远山", "何望川"]).count(), PriorReport.objects.count()) == (0, 2)


def test_a_dropped_problem_is_neither_open_nor_done(people, signed_in):
    office = signed_in(people.insider)
    send(office, LIST)
    office.post(reverse("settle_earlier_problem", args=[people.deputy_mandate.prior_reports.get().pk]), {"drop": ""})
    assert "联系选民不够经常" not in office.get(reverse("list_items")).text
    page = office.get(reverse("duty_file", args=[people.deputy_mandate.pk])).context["page"]
    assert list(page.figures)[1][2] == 0
    assert [year.rectification for year in page.years if year.imported_problems] == [
        Summary("联系选民不够经常", "终止整改1项")
    ]


def test_an_open_problem_is_counted_before_the_next_year_and_shown_in_a_later_plan(people, signed_in):
    office = signed_in(people.insider)
    send(office, LIST)
    plan = make_plan(people.town, year=2026)
    own, other = (make_assessment(plan, mandate) for mandate in (people.deputy_mandate, people.leader_mandate))
    Plan.objects.update(state=PlanState.FINISHED)
    assert "未办结的整改事项：1项" in office.get(reverse("my_todos")).text
    Plan.objects.update(state=PlanState.RUNNING)
    pages = ("measures_sheet", plan), ("list_of_items", own), ("list_of_items", other)
    shown = ["联系选民不够经常" in office.get(reverse(name, args=[about.code])).text for name, about in pages]
    assert shown == [True, True, False]


def test_an_imported_result_is_kept_from_its_deputy_in_any_role_and_from_other_groups(people, signed_in):
    send(signed_in(people.insider), LIST.replace(",满意,,", ",不称职,,"))

    def reads(reader, mandate, words):
        return words in signed_in(reader).get(reverse("duty_file", args=[mandate.pk])).text

    assert reads(people.presidium, people.deputy_mandate, "基本满意")
    assert reads(people.colleague, people.deputy_mandate, "基本满意")
    assert reads(people.deputy, people.deputy_mandate, "当年已述职")
    assert not reads(people.deputy, people.deputy_mandate, "满意")
    assert not reads(people.colleague, people.leader_mandate, "不称职")
    assert "联系选民" not in signed_in(people.other_leader).get(reverse("list_items")).text


def test_a_list_that_is_sent_as_a_roster_gets_its_own_preview(people, signed_in):
    office = signed_in(people.insider)
    preview = office.post(reverse("import_roster"), {"table": SimpleUploadedFile("表.csv", LIST.encode())}).url
    confirm(office, preview)
    assert people.deputy_mandate.prior_reports.get().grade == "基本满意"


def test_two_rows_of_a_roster_that_are_one_person_keep_both_years(people):
    parsed = read_for(people.town, "述职年度,姓名\n2024,柳承安\n2025,柳承安".encode(), "deputies")
    answers = {"person:3": "1"}
    assert (3, "repeat_joined") in [(each.row, each.code) for each in preview_of(people.town, parsed, answers).warnings]
    import_roster(congress=people.town, parsed=parsed, answers=answers, by=people.insider)
    assert [report.year for report in PriorReport.objects.filter(mandate__deputy__name="柳承安")] == [2024, 2025]


def test_two_spellings_of_one_person_are_an_error(people):
    Deputy.objects.filter(pk=people.deputy_mandate.deputy_id).update(mark="河湾")
    table = "姓名,年度,等次\n唐小溪,2025,称职\n唐小溪（河湾）,2025,不称职".encode()
    outcomes = read_records(table, replace(EARLIER_RESULTS, printed=("唐小溪（河湾）",)))
    outcomes_in(outcomes, people.town)
    for reading in (outcomes, ReportsImporter(people.insider).read(table)):
        assert [(error.row, error.code) for error in reading.errors] == [(3, "repeat_differing")]


@pytest.mark.parametrize(("typed", "number"), [("五", 5), ("第十五届", 15), ("第5届", 5), ("１２", 12)])
def test_a_terms_number_is_read_as_offices_write_it(typed, number):
    assert TermNumberField().clean(typed) == number


def test_the_demonstration_brings_in_earlier_years(people):
    people.term.started_on = date(2022, 1, 15)
    people.term.save()
    people.leader_mandate.prior_reports.create(year=2024)
    bring_in_earlier_reports(SimpleNamespace(congress=people.town, organiser=people.insider))
    assert set(PriorReport.objects.filter(is_listed=True).values_list("year", flat=True)) == {2022, 2023, 2024}


@pytest.mark.parametrize("state", ["第2项已完成，第1项未完成", "部分完成", "第2项已完成"])
def test_the_lists_words_on_what_is_done_stand_with_an_open_problem(people, signed_in, state):
    office = signed_in(people.insider)
    preview = upload(office, reverse("import_reports"), "table", LIST.replace("未完成", state))
    if questions := office.get(preview).context["page"].value_questions:
        office.post(preview, {questions[0].key: "未完成"})
    confirm(office, preview)
    expected = f"联系选民不够经常（原表整改情况：{state}）"
    assert expected in office.get(reverse("term_table")).text
    assert expected in TermChange(people.insider).sheet()[1][0]


@pytest.mark.parametrize("word", ["选民意见", "意见建议", "选民意见建议"])
def test_opinions_beside_their_state_are_the_problem(word):
    def problem(heading, cells):
        (record,) = read_records(f"姓名,年度,结果,{heading}\n柳承安,2024,满意,{cells}".encode(), REPORTS).records
        return record.values["problem"]

    assert problem(f"{word},整改情况", "路灯不亮,正在整改") == "路灯不亮"
    assert problem(f"{word},存在问题,整改情况", "很热心,走访少,正在整改") == "走访少"
    assert problem(word, "很热心") == ""


def test_a_month_without_a_day_and_a_deputy_who_has_left_are_spoken_of(people):
    rows = "2025,唐小溪,2025年9月,,,,,满意,,\n2025,苏映荷,2025年9月,,,,,满意,,\n2025,钱有福,,,,,,满意,,"
    reading = ReportsImporter(people.insider).read((HEAD + rows).encode())
    (month,), (absent,) = map(reason_of, reading.warnings), reading.errors
    assert "2025年9月" in month
    assert absent.facts["choices"].startswith("已离任，补入名册，任职至2025年\n")


@pytest.mark.parametrize(
    ("cells", "rules", "again"),
    [
        ("30,10,12,4,4,", {}, False),
        ("30,10,11,5,4,", {}, False),
        ("30,10,10,6,4,", {}, True),
        ("30,,,,4,", {}, False),
        (",,,,,基本称职", {}, True),
        ("30,10,10,6,4,称职", {}, False),
        ("30,10,10,6,4,", {"after_poor": ["talk"]}, False),
    ],
)
def test_an_imported_result_that_is_poor_brings_a_new_report(people, signed_in, cells, rules, again):
    send(signed_in(people.insider), f"{VOTES}2025,唐小溪,{cells}")
    plan = make_plan(people.town, **AGAIN | rules)
    assert (people.deputy_mandate.pk in Choosing(plan, people.insider).chosen) == again


def test_nobody_learns_their_own_imported_result_from_the_list(people, signed_in):
    send(signed_in(people.insider), f"{VOTES}2025,苏映荷,,,,,,不称职")
    plan = make_plan(people.town, **AGAIN)
    choosers = [Choosing(plan, reader) for reader in (people.insider, people.colleague)]
    assert [(bool(page.again), people.leader_mandate.pk in page.chosen) for page in choosers] == [
        (True, True),
        (False, False),
    ]


@pytest.mark.parametrize(("share", "at_least", "proposed"), [("1/3", False, 3), ("1/3", True, 4), ("", False, 2)])
def test_the_years_share_is_proposed_although_the_deadline_needs_fewer(people, share, at_least, proposed):
    people.term.started_on = date(2026, 1, 12)
    people.term.save()
    for name in "甲乙丙丁戊己庚辛壬癸"[people.term.mandates.count() :]:
        make_deputy(people.town, people.term, f"柳{name}")
    people.term.mandates.update(group=None, level=Level.TOWN)
    coverage = {"every_years": 5, "once_a_term": True, "share_a_year": share, "at_least": at_least}
    plan = make_plan(people.town, coverage=coverage)
    plan.term = people.term
    assert (proposal(plan).size, len(proposal(plan).chosen)) == (10, proposed)


def test_a_problem_that_was_imported_as_done_is_listed_under_all_and_not_denied(people, signed_in):
    office = signed_in(people.insider)
    send(office, "年度,姓名,结果,存在问题,整改情况\n2025,唐小溪,满意,走访少,已整改")
    assert "走访少" not in office.get(reverse("list_items")).text
    card = office.get(reverse("list_items"), {"show": "all"}).text.partition("走访少")[2].partition("</li>")[0]
    assert ("state ok" in card, "<button" in card) == (True, False)
    assert "系统未统计此项" in office.get(reverse("own_return"), {"year": 2025}).text
