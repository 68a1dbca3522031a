"""A number whose year is not that of the signature is asked about."""

import pytest

from evaluation.cycle.archive.forms.archive import IssueForm

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(("year", "is_asked"), [(2025, True), (2026, False)])
def test_a_number_of_another_year_is_asked_about(year, is_asked):
    form = IssueForm(
        {
            "code": "云人发",
            "year": year,
            "number": 1,
            "signed_by": "沈怀远",
            "signed_on": "2026-01-05",
            "printed_on": "2026-01-05",
        }
    )
    assert (form.is_valid(), "发文字号的年份是2025年" in str(form) + str(form.errors)) == (not is_asked, is_asked)
