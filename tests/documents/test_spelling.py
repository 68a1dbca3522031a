"""Comparing names in Python and by a pattern gives the same answers."""

import re

import pytest

from documents.spelling import Spellings, any_spelling, comparable


def test_the_pattern_finds_every_character_that_is_read_as_another():
    for code in (*range(0x2E80, 0x2FE0), *range(0xF900, 0xFB00), *range(0xE815, 0xE865), *range(0xFF01, 0xFF5F)):
        stored = f"王{chr(code)}明"
        assert re.fullmatch(any_spelling(comparable(stored)), stored), hex(code)


@pytest.mark.parametrize("other", ["王?明", "王\ue000明", "王、明", "王明明", "王明（1）"])
def test_a_lost_or_further_character_makes_another_name(other):
    assert Spellings(["王明"]).find(other) is None


def test_of_two_stored_names_that_are_alike_only_the_exact_one_is_found():
    spellings = Spellings(["古丽·买买提", "古丽买买提"])
    assert (spellings.find("古丽买买提"), spellings.find("古丽.买买提")) == ("古丽买买提", None)
