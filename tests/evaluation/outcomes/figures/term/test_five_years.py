"""The papers of a term of five years, two of them imported, equal an account made by hand."""

from datetime import date
from io import BytesIO

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from docx import Document
from openpyxl import load_workbook

from evaluation.base.roster.actions.mandates import end_mandate
from evaluation.base.roster.models import Deputy, Mandate, Term
from evaluation.base.roster.states import Level
from evaluation.cycle.plan.states import Participation
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.outcomes.appraisal.models import YearOutcome
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.outcomes.figures.term.office import send
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of
from tests.people import make_deputy

EARLIER = """历年述职
年度,姓名,代表小组,评议结果,存在问题,整改情况
2021,王芳,第一代表小组,满意,,
2021,唐小溪,第一代表小组,基本满意,走访偏少,已完成
2022,王芳,第二代表小组,基本满意,答复不及时,未完成
2022,柳承安,第一代表小组,满意,,
"""
# name → 2021 to 2025, open problems, the whole term
BY_HAND = {
    "王芳（东村）": ["满意*", "—", "—", "—", "优秀", "", "已述职2次"],
    "王芳（西村）": ["—", "基本满意*", "—", "—", "—", "答复不及时（2022年）", "已述职1次"],
    "唐小溪": ["基本满意*", "—", "—", "—", "—", "", "已述职1次"],
    "柳承安": ["—", "满意*", "—", "未任职", "未任职", "", "已述职1次"],
    "石晚晴": ["未任职", "未任职", "—", "称职", "—", "", "已述职1次"],
    "苏映荷": ["—", "—", "延期述职", "不称职", "—", "调研不深（2024年）", "已述职1次"],
    "温向阳": ["—", "—", "—", "—", "已安排，无述职记录", "", "本届未述职"],
    "阿依古丽·买买提": ["—", "—", "称职", "—", "—", "", "已述职1次"],
}


@pytest.fixture
def office(people, signed_in):
    town, term, by, office = people.town, people.term, people.insider, signed_in(people.insider)
    term.started_on = date(2021, 1, 10)
    term.save()
    east, west = (make_deputy(town, term, "王芳", group=group) for group in (people.first_group, people.second_group))
    for mandate, mark in ((east, "东村"), (west, "西村")):
        Deputy.objects.filter(pk=mandate.deputy_id).update(mark=mark)
    resigned, elected = (make_deputy(town, term, name, group=people.first_group) for name in ("柳承安", "石晚晴"))
    end_mandate(mandate=resigned, ended_on=date(2023, 4, 1), reason="辞职", by=by)
    Mandate.objects.filter(pk=elected.pk).update(started_on=date(2023, 9, 1))
    send(office, EARLIER)
    third, fourth, fifth = (make_plan(town, year=year) for year in (2023, 2024, 2025))
    make_result(make_assessment(third, people.other_mandate), ("称职", 28), grade="称职")
    deferred = make_assessment(third, people.leader_mandate)
    deferred.participation = Participation.DEFERRED
    deferred.save()
    make_result(make_assessment(fourth, elected), ("称职", 28), grade="称职")
    poor = make_result(make_assessment(fourth, people.leader_mandate), ("不称职", 28), grade="不称职")
    add_item(assessment=poor.assessment, source="question", problem="调研不深", by=by)
    make_result(make_assessment(fifth, east), ("优秀", 28), grade="优秀")
    make_assessment(fifth, Mandate.objects.get(deputy__name="温向阳"))
    YearOutcome.objects.create(mandate=east, year=2024, band="先进")
    change_term(congress=town, number=16, started_on=date(2025, 12, 20), by=by)
    Mandate.objects.create(deputy=east.deputy, term=Term.objects.get(congress=town, number=16), level=Level.TOWN)
    return office


def get(office, **asked):
    return office.get(reverse("term_table"), {"term": 15, **asked})


def names(office, **asked):
    return [row.record.mandate.deputy.distinct_name for row in get(office, **asked).context["table"].page.object_list]


def test_excel_word_and_duty_file_equal_the_account_by_hand(office, people):
    _title, heading, *rows = load_workbook(BytesIO(get(office, format="xlsx").getvalue())).active.values
    rows = {row[0]: dict(zip(heading, row, strict=True)) for row in rows if row[2]}
    columns = [*(f"{year}年" for year in range(2021, 2026)), "未完成整改的问题", "本届述职"]
    assert {name: [row[column] or "" for column in columns] for name, row in rows.items()} == BY_HAND
    assert (rows["王芳（东村）"]["2024年考核"], rows["柳承安"]["任职情况"]) == ("先进", "2023年4月1日代表资格终止")

    word = get(office, **{"as": "word"}).getvalue()
    lines, table = lines_of(word), Document(BytesIO(word)).tables[0]
    printed = {
        "".join(row.cells[1].text.split()): [cell.text.split("\n")[0] for cell in row.cells[4:]]
        for row in table.rows[1:]
    }
    no_dash = {"王芳（东村）": ["满意*", "—", "—", "考核先进", "优秀", "", "已述职2次"]}
    assert {name: [*cells[:-1], cells[-1].partition("；")[0]] for name, cells in printed.items()} == BY_HAND | no_dash
    assert "在任代表7人，本届已述职6人，覆盖率85.7%，本届未述职1人。另有届内离任1人，其中已述职1人。" in "".join(lines)
    assert "2021年2人（28.6%），2022年3人（42.9%），2023年4人（57.1%），2024年6人（85.7%）" in "".join(lines)
    for mandate in people.term.mandates.all():
        name, file = mandate.deputy.distinct_name, DutyFile(mandate, people.insider)
        *years, problems, standing = BY_HAND[name]
        assert [year.outcome or "—" for year in file.years] == [
            cell.removesuffix("*") for cell in years if cell != "未任职"
        ]
        assert [words for year in file.years for words, _code in year.open_problems] == [problems[:-7]] * bool(problems)
        assert bool(file.reported) == (standing != "本届未述职")


def test_the_page_filters_sorts_and_leads_to_each_ground(office, people):
    assert names(office, show="never") == ["温向阳"]
    assert names(office, show="left") == ["柳承安"]
    assert set(names(office, show="open")) == {"苏映荷", "王芳（西村）"}
    assert names(office, show="open", group=people.first_group.pk) == ["苏映荷"]
    assert names(office, q="王") == ["王芳（东村）", "王芳（西村）"]
    assert names(office, sort="-standing")[0] == "王芳（东村）"
    assert names(office, sort="year_2024")[:2] == ["苏映荷", "石晚晴"]
    page = get(office).text
    body = page[page.index("<tbody>", page.index('class="cards')) :].partition("</tbody>")[0]
    addresses = {part.partition('"')[0].partition("#")[0] for part in body.split('href="')[1:]}
    assert len(addresses) == 8 + 4 + 2, "duty files, results, an item and the list of imported problems"
    assert {office.get(address).status_code for address in addresses} == {200}
    assert "本届未述职" in office.get(reverse("term_table")).context["account"].rows[0].standing


def test_queries_do_not_grow_with_the_deputies(office, people):
    def queries():
        with CaptureQueriesContext(connection) as asked:
            get(office)
        return len(asked)

    before = min(queries(), queries())
    plan = people.town.plans.get(year=2025)
    for number in range(6):
        mandate = make_deputy(people.town, people.term, f"代表{number}", group=people.second_group)
        mandate.prior_reports.create(year=2021, is_listed=True, problem="走访偏少")
        make_result(make_assessment(plan, mandate), ("称职", 28), grade="称职")
    assert queries() == before <= 25
