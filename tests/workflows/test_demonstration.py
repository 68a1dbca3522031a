"""The demonstration's years and phone numbers. Its making: management/test_rehearse.py."""

import re
from datetime import date, timedelta

import pytest

from tests.once import ROOT
from tests.upgrade.offered import PACKAGES
from workflows.rehearsal.demonstration import parts

NO_AREA, ALL_DIGITS = "0000", "0123456789"
# The usual groupings only: in source files, the rule that masks would also match rows of figures.
MOBILE = re.compile(r"(?<!\d)(?:\+?86[\s-]?)?1[3-9]\d[\s-]?\d{4}[\s-]?\d{4}(?!\d)")
LANDLINE = re.compile(r"(?<![\d.])(?:\(0\d{2,3}\)|0\d{2,3})[\s-]?[2-9]\d{2,3}[\s-]?\d{4}(?!\d)")
TEXTS = {".py", ".po", ".html", ".toml", ".md", ".txt"}


@pytest.mark.parametrize(
    ("today", "years"),
    [
        (date(2027, 1, 1), {"baishi": 2027, "yunlan": 2026, "qinghe": 2026}),
        (date(2027, 1, 6), {"baishi": 2027, "yunlan": 2027, "qinghe": 2026}),
        (date(2027, 1, 31), {"baishi": 2027, "yunlan": 2027, "qinghe": 2027}),
        (date(2028, 2, 29), {"baishi": 2028, "yunlan": 2028, "qinghe": 2028}),
        (date(2027, 12, 31), {"baishi": 2028, "yunlan": 2027, "qinghe": 2027}),
    ],
)
def test_a_year_is_named_by_the_day_of_its_first_meeting(today, years):
    assert {part.office.code: part.make.keywords["year"] for part in parts(today, "") if part.name == "year"} == years


def test_no_part_begins_in_the_future():
    days = (date(2027, 1, 1) + timedelta(days=number) for number in range(731))
    assert [(today, part.key) for today in days for part in parts(today, "") if part.begins.date() >= today] == []


def test_samples_hints_and_docs_have_no_phone_number_that_could_be_somebodys():
    files = (file for folder in (*PACKAGES, "docs") for file in (ROOT / folder).rglob("*"))
    texts = (file.read_text("utf-8") for file in files if file.suffix in TEXTS)
    numbers = {number for text in texts for pattern in (MOBILE, LANDLINE) for number in pattern.findall(text)}
    assert "0000-5550101" in numbers
    assert {number for number in numbers if not number.startswith(NO_AREA) and ALL_DIGITS not in number} == set()
