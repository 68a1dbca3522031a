"""Calendar files stay inside what RFC 5545 allows."""

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from documents.calendar import Event, to_ics

NINE = datetime(2026, 3, 27, 1, tzinfo=UTC)
LONGEST = 75


@pytest.mark.slow
@given(st.text(st.characters(exclude_categories=["Cs", "Cc", "Zl", "Zp"]), max_size=200))
def test_long_lines_are_folded_between_characters_and_read_back_whole(title: str) -> None:
    data = to_ics("履职活动", [Event("a@b", 0, title, NINE, NINE)], NINE)
    lines = data.split(b"\r\n")
    assert max(map(len, lines)) <= LONGEST
    assert all(line.decode() is not None for line in lines)
    summary = data.replace(b"\r\n ", b"").decode().partition("SUMMARY:")[2].partition("\r\n")[0]
    assert summary.replace("\\,", ",").replace("\\;", ";").replace("\\\\", "\\") == title


def test_a_note_of_two_lines_stays_one_value() -> None:
    event = Event("a@b", 2, "培训", NINE, NINE, place="代表之家", notes="带上证件\n穿正装", cancelled=True)
    text = to_ics("履职活动", [event], NINE).decode()
    assert "DESCRIPTION:带上证件\\n穿正装\r\n" in text
    assert "STATUS:CANCELLED\r\n" in text


def test_a_typed_path_keeps_its_backslashes() -> None:
    event = Event("a@b", 0, "培训", NINE, NINE, notes=r"材料在 D:\NPC\new")
    assert r"DESCRIPTION:材料在 D:\\NPC\\new" in to_ics("履职活动", [event], NINE).decode()


def test_times_are_in_utc_so_that_the_file_needs_no_time_zone() -> None:
    in_shanghai = NINE.astimezone(ZoneInfo("Asia/Shanghai"))
    lines = to_ics("履职活动", [Event("a@b", 0, "培训", in_shanghai, in_shanghai)], in_shanghai).decode().splitlines()
    assert {"UID:a@b", "DTSTAMP:20260327T010000Z", "DTSTART:20260327T010000Z", "DTEND:20260327T010000Z"} <= set(lines)
