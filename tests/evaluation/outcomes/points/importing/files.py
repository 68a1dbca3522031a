"""The ledger and the attendance list that several tests of imports send."""

from django.urls import reverse

from tests.replacing import Preview

ME, OTHER = "唐小溪", "苏映荷"
BY_TABLE = 4  # points for an inspection
OWN_SCORES = "以台账为准"
PERIOD = "value:period:2025年台账的期间:"
LEDGER, RECORDS, BOTH = "只计台账", "只计系统记录", "两者相加"


def grid(clerk, mine=("√", "√")):
    rows = ("姓名", "3月12日视察", "6月18日视察"), (ME, *mine), (OTHER, "√", "√")
    return Preview(clerk, reverse("import_attendance_grid"), rows, year=2025)


def ledger(clerk, *rows, item="视察"):
    rows = [("项目", "姓名", "日期", "数量", "说明", "核定分"), *((item, *row) for row in rows)]
    return Preview(clerk, reverse("import_ledger", query={"year": 2025}), rows)


def open_questions(page):
    """Return a preview's questions without that about the ledger's period, which always has an answer."""
    return [question for question in page.value_questions if question.key != PERIOD]
