"""Schemes in the words of many offices, each with what it says written beside it by hand (`schemes/*.toml`)."""

import tomllib
from datetime import date
from pathlib import Path
from typing import Any

import pytest

from evaluation.cycle.plan.recognition import Recognised, clean, recognise

SCHEMES = {
    path.stem: tomllib.loads(path.read_text("utf-8")) for path in Path(__file__).with_name("samples").glob("*.toml")
}
YEAR = 2026


@pytest.fixture(params=sorted(SCHEMES))
def scheme(request: pytest.FixtureRequest) -> dict[str, Any]:
    return SCHEMES[request.param]


@pytest.fixture
def read(scheme: dict[str, Any]) -> Recognised:
    return recognise(clean(scheme["text"]), YEAR)


def test_every_rule_is_found_as_the_text_has_it(scheme: dict[str, Any], read: Recognised) -> None:
    assert {key: fact.value for key, fact in read.rules.items() if fact.is_certain} == scheme["rules"]


def test_what_can_mean_several_things_is_asked(scheme: dict[str, Any], read: Recognised) -> None:
    rules = {key for key, fact in read.rules.items() if not fact.is_certain}
    assert rules | {stage for stage, days in read.schedule.items() if not days.sure} == set(scheme["asked"])


def test_content_items_are_taken_word_for_word(scheme: dict[str, Any], read: Recognised) -> None:
    assert (read.items.value if read.items else []) == scheme["items"]


def test_every_stage_has_the_days_that_the_text_gives_it(scheme: dict[str, Any], read: Recognised) -> None:
    sure = {stage: (days.first, days.last) for stage, days in read.schedule.items() if days.sure}
    assert {stage: [_short(day) for day in days] for stage, days in sure.items()} == scheme["schedule"]


def _short(day: date) -> str:
    """The month and day of a day in this year."""
    return day.isoformat().removeprefix(f"{YEAR}-")


def test_every_fact_names_sentences_of_the_text(scheme: dict[str, Any], read: Recognised) -> None:
    text = clean(scheme["text"])
    found = [finding for fact in read.rules.values() for finding in fact.findings]
    for sentence in (sentence for finding in found for sentence in finding.sentences):
        assert text[sentence.start : sentence.end] == sentence.text
