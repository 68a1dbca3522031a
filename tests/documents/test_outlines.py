"""A wording file is an outline: what needs more conditions is a statement (`documents.statements`)."""

import re

import pytest

from documents.facts import PAPERS
from documents.templates import accept_template, default_file
from documents.wording import wording

CONDITION = re.compile(r"\{\{[?^]")
IN_A_LINE, IN_A_FILE = 3, 32
WITH_A_LONG_LINE = {"presidium_report"}


@pytest.mark.parametrize("kind", sorted(PAPERS.keys() - WITH_A_LONG_LINE))
def test_a_wording_has_few_conditions(kind: str) -> None:
    lines = wording(kind).splitlines()
    assert [line for line in lines if len(CONDITION.findall(line)) > IN_A_LINE] == []
    assert len(CONDITION.findall(wording(kind))) <= IN_A_FILE


@pytest.mark.parametrize("kind", ["host_script", "feedback_letter", "objection_answer"])
def test_an_outline_can_be_uploaded_as_it_was_downloaded(kind: str) -> None:
    assert accept_template(kind, default_file(kind)).used
