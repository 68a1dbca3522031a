"""Chinese numerals are read as they are written, and what is no number is not guessed."""

import pytest

from documents.numerals import chinese_number, read_numeral


def test_numbers_are_written_as_in_papers() -> None:
    assert [chinese_number(n) for n in (1, 10, 11, 20, 25, 105)] == ["一", "十", "十一", "二十", "二十五", "一百零五"]
    assert chinese_number(12, financial=True) == "壹拾贰"


def test_what_is_written_is_read_back() -> None:
    assert [read_numeral(chinese_number(number)) for number in range(1200)] == list(range(1200))


@pytest.mark.parametrize(("text", "number"), [("18", 18), ("两", 2), ("〇", 0), ("廿五", 25), ("一百〇五", 105)])
def test_the_spellings_of_offices_are_read(text: str, number: int) -> None:
    assert read_numeral(text) == number


@pytest.mark.parametrize(("text", "number"), [("二〇二六", 2026), ("一千五", 1500), ("1.5万", 15_000)])
def test_short_forms_are_read_only_loosely(text: str, number: int) -> None:
    assert (read_numeral(text), read_numeral(text, loosely=True)) == (None, number)


@pytest.mark.parametrize("text", ["", "十十", "十十五", "三点五", "第三"])
def test_what_is_no_whole_number_is_not_read(text: str) -> None:
    assert (read_numeral(text), read_numeral(text, loosely=True)) == (None, None)
