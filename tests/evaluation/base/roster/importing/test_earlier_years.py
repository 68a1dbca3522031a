"""Tables of years that are over: a workbook with a sheet for each, and namesakes who were elected since."""

import io
from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from openpyxl import Workbook

from evaluation.base.roster.models import Deputy, Mandate
from evaluation.base.roster.wording import reason_of
from evaluation.outcomes.figures.term.importer import ReportsImporter
from evaluation.outcomes.points.importers import BalancesImporter
from evaluation.outcomes.points.models import YearScore
from evaluation.work.duty.importers import GridImporter
from evaluation.work.duty.models import DutyYear
from tests.evaluation.outcomes.points.office import confirm
from tests.people import make_deputy, sign_in

pytestmark = pytest.mark.slow


def by_year(heading, cells):
    book, data = Workbook(), io.BytesIO()
    book.remove(book.active)
    for year, cell in cells.items():
        sheet = book.create_sheet(f"{year}年")
        sheet.append(["姓名", heading])
        sheet.append(["唐小溪", cell])
    book.save(data)
    return data.getvalue()


def send_for(people, page, data, year):
    clerk, table = sign_in(people.insider), SimpleUploadedFile("历年.xlsx", data)
    sent = clerk.post(reverse(page, query={"year": year}), {"table": table, "year": year})
    preview = clerk.get(sent.url).text
    assert f"本次只导入{year}年" in preview
    assert "=yes" not in preview
    assert confirm(clerk, sent.url).url != sent.url


def test_attendance_is_taken_from_the_sheet_of_the_chosen_year(people):
    data = by_year("12月5日视察", {2024: "√", 2025: "请假"})
    for year, expected in ((2024, [(2024, 1, 0)]), (2025, [(2024, 1, 0), (2025, 0, 1)])):
        send_for(people, "import_attendance_grid", data, year)
        assert sorted(DutyYear.objects.values_list("year", "came", "excused")) == expected


def test_totals_are_taken_from_the_sheet_of_the_chosen_year(people):
    data = by_year("总分", {2024: 60, 2025: 70})
    for year in (2024, 2025):
        send_for(people, "import_balances", data, year)
    scores = YearScore.objects.filter(mandate=people.deputy_mandate)
    assert sorted(scores.values_list("year", "points")) == [(2024, 60), (2025, 70)]


@pytest.mark.parametrize("answers", [{}, {"sheet:0": "no"}, {"sheet:1": "yes"}])
def test_the_sheet_of_another_year_is_never_taken_for_the_chosen_one(people, answers):
    reading = BalancesImporter(people.insider, "2023").read(by_year("总分", {2024: 60, 2025: 70}), answers)
    assert reading.records == []
    assert ["2024年、2025年" in reason_of(error) for error in reading.errors] == [True]


@pytest.fixture
def namesakes(people):
    """The one who was elected in 2025 is in the same group as 王强（东岭村）."""
    for mark, group in (("东岭村", people.first_group), ("西河村", people.second_group), ("新任", people.first_group)):
        mandate = make_deputy(people.town, people.term, "王强", group=group)
        Deputy.objects.filter(pk=mandate.deputy_id).update(mark=mark)
    Mandate.objects.filter(pk=mandate.pk).update(started_on=date(2025, 8, 1))


TABLES = [
    (GridImporter, "12月5日视察", "√"),
    (BalancesImporter, "总分", "60"),
    (ReportsImporter, "测评结果", "满意"),
]


@pytest.mark.usefixtures("namesakes")
@pytest.mark.parametrize(("importer", "heading", "cell"), TABLES)
@pytest.mark.parametrize("rows", [1, 2])
def test_only_namesakes_who_held_a_seat_that_year_are_offered(people, importer, heading, cell, rows):
    for year, is_offered in (("2024", False), ("2025", True)):
        table = f"{year}年情况\n姓名,{heading}\n" + f"王强,{cell}\n" * rows
        errors = importer(people.insider, year).read(table.encode()).errors
        assert len(errors) == rows
        for error in errors:
            assert "东岭村" in error.facts["suggested"]
            assert ("新任" in str(error.facts)) == is_offered


@pytest.mark.usefixtures("namesakes")
@pytest.mark.parametrize(("importer", "heading", "cell"), TABLES)
def test_a_later_namesake_raises_no_question_about_an_earlier_year(people, importer, heading, cell):
    table = f"2024年情况\n姓名,代表小组,{heading}\n王强,{people.first_group.name},{cell}"
    reading = importer(people.insider, "2024").read(table.encode())
    assert (reading.errors, reading.records[0].values["name"]) == ([], "王强（东岭村）")
