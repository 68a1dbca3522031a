"""Helpers that import earlier years and read the papers of a term."""

from io import BytesIO

from django.urls import reverse
from openpyxl import load_workbook

from evaluation.base.roster.models import Term
from tests.evaluation.base.roster.importing.test_table_imports import confirm, upload
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of

HEAD = "年度,姓名,述职日期,参评人数,满意,基本满意,不满意,评议结果,存在问题,整改情况\n"
LIST = HEAD + "2025,唐小溪,2025-10-15,30,12,10,8,基本满意,联系选民不够经常,未完成\n2025,苏映荷,,,,,,满意,,"
VOTES = "年度,姓名,参评人数,优秀,称职,基本称职,不称职,评议结果\n"
AGAIN = {
    "after_poor": ["report_again"],
    "grading": {},
    "poor_grades": "two_lowest",
    "poor_votes": {"op": ">", "share": "3/10", "base": "returned"},
}


def poor_result(people, **values):
    plan = make_plan(people.town, year=2025, **AGAIN)
    make_result(make_assessment(plan, people.deputy_mandate), ("称职", 8), ("不称职", 20), **values)
    return plan


def send(browser, text):
    return confirm(browser, upload(browser, reverse("import_reports"), "table", text))


def new_term(people):
    return Term.objects.get(congress=people.town, number=16)


def printed(office, address, **asked):
    return "\n".join(lines_of(office.get(address, {"as": "word", **asked}).getvalue()))


def excel(office, address, **asked):
    rows = load_workbook(BytesIO(office.get(address, {"format": "xlsx", **asked}).getvalue())).active.values
    return "\n".join(" | ".join(str(cell) for cell in row if cell) for row in rows)
