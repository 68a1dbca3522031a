"""A paper names the office's contact person only if there is one."""

from dataclasses import replace

import pytest

from documents.papers import render
from documents.samples import sample
from tests.golden.reading_back import lines_of


@pytest.mark.parametrize("kind", ["issuing_notice", "mobilisation_notice", "invitation"])
def test_a_phone_without_a_name_stands_alone(kind):
    facts = sample(kind, "town")
    text = "".join(lines_of(render(replace(facts, round=replace(facts.round, contact="", phone="0710-5550100")))))
    assert ("联系电话：0710-5550100。" in text, "联系人：，" in text) == (True, False)
