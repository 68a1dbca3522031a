"""A wording file is an outline: what needs more conditions is a statement (`documents.statements`)."""

import re
from io import BytesIO

import pytest
from docx import Document

from documents.facts import PAPERS
from documents.papers import render
from documents.samples import sample
from documents.templates import compile_template, default_file
from documents.templates.required import find_missing
from documents.wording import wording

CONDITION = re.compile(r"\{\{[?^]")
IN_A_LINE, IN_A_FILE = 3, 32


@pytest.mark.parametrize("kind", PAPERS)
def test_a_wording_has_few_conditions(kind: str) -> None:
    lines = wording(kind).splitlines()
    assert [line for line in lines if len(CONDITION.findall(line)) > IN_A_LINE] == []
    assert len(CONDITION.findall(wording(kind))) <= IN_A_FILE


@pytest.mark.parametrize("kind", ["host_script", "feedback_letter", "objection_answer"])
def test_an_outline_can_be_uploaded_as_it_was_downloaded(kind: str) -> None:
    used = compile_template(kind, default_file(kind)).used
    assert used
    assert not find_missing(kind, used)


@pytest.mark.parametrize("kind", ["meeting_summary", "feedback_letter"])
def test_only_the_end_of_an_outline_is_kept_with_its_signature(kind: str) -> None:
    """Kept together, the whole text would leave the first page to the title."""
    paragraphs = Document(BytesIO(render(sample(kind)))).paragraphs
    votes = next(each for each in paragraphs if "测评结果" in each.text and each.text.endswith("。"))
    assert not votes.paragraph_format.keep_with_next
