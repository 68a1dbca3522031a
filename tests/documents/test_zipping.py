"""Zip files are the same whenever they are packed."""

from datetime import UTC, datetime

import pytest
import time_machine

from documents import zipping

FILES = [("一组/柳承安.docx", b"text" * 100), ("empty.txt", b"")]


@pytest.mark.parametrize("compress", [True, False])
def test_files_come_back_with_their_names_and_in_their_order(*, compress: bool) -> None:
    assert list(zipping.unpack(zipping.pack(FILES, compress=compress)).items()) == FILES


def test_the_same_files_give_the_same_bytes_on_another_day() -> None:
    with time_machine.travel(datetime(2020, 5, 6, tzinfo=UTC)):
        earlier = zipping.pack(FILES)
    assert zipping.pack(FILES) == earlier
