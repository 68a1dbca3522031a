"""What makes the tests quick gives the same as the long way."""

import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import time_machine
from django.db import transaction
from hypothesis import given
from hypothesis import strategies as st
from pytest_django import Settings

from evaluation.roster.models import Congress
from tests.replay import replayed
from tests.scanning import runs_of
from voting import key_folder


@given(st.text("ab\0\1é").map(str.encode), st.integers(1, 4))
def test_a_scan_finds_what_a_regular_expression_finds(data: bytes, length: int) -> None:
    assert list(runs_of(b"ab", data, at_least=length)) == re.findall(b"[ab]{%d,}" % length, data)


def left_by(fixture: Callable[[], Congress]) -> tuple[Any, ...]:
    """What a test would find; it then spoils everything."""
    with transaction.atomic():
        town = fixture()
        found = town.name, list(Congress.objects.values()), key_folder.read("box")
        transaction.set_rollback(True)
    town.name = ""
    key_folder.destroy("box")
    return found


@pytest.mark.once
@pytest.mark.django_db
def test_a_fixture_is_replayed_on_the_same_rows_in_the_same_minute_only(settings: Settings, tmp_path: Path) -> None:
    settings.DATA_DIR = tmp_path
    names = iter(["first", "second", "third"])

    @replayed
    def town() -> Congress:
        key_folder.store("box", b"a key")
        return Congress.objects.create(code="qinghe", name=next(names), level="town")

    Congress.objects.create(code="baishi", name="白石镇人大", level="town")
    with time_machine.travel("2026-11-18 09:00+08:00", tick=False) as clock:
        assert left_by(town) == left_by(town)
        Congress.objects.update(name="白石乡人大")
        assert left_by(town)[0] == "second"
        clock.shift(60)
        assert left_by(town)[0] == "third"
