"""Every sentence of every paper, for both schemes, against texts that a person has read.

After a deliberate change of wording: GOLDEN_WRITE=1 pytest tests/golden/test_texts.py, and read the difference.
"""

import os
from dataclasses import replace
from pathlib import Path

import pytest

from documents.facts import PAPERS, OfRound, TallySheet
from documents.papers import render
from documents.samples import SCHEMES, sample
from tests.golden.reading_back import lines_of

TEXTS = Path(__file__).parent / "texts"

OTHER_SIZES = {"name_plates", "half_ballot"}  # of papers that are there already
# words that belong to the other scheme: who evaluates, who elected, who decides, where it happens
FOREIGN = {
    "county": ("选民代表", "主席团", "代表小组", "乡亲", "原选区", "述职大会", "云岭", "竹溪", "优秀”", "称职"),
    "town": ("组成人员", "市人大", "县人大", "常委会主任", "代表团", "原选举单位", "评议会", "青溪", "石桥", "满意"),
}
# deputies are satisfied with an answer or not, whatever grades the evaluation has
OF_BOTH = {"suggestion_feedback": {"满意"}, "handling_report": {"满意"}}


@pytest.mark.parametrize("scheme", SCHEMES)
@pytest.mark.parametrize("kind", PAPERS)
def test_says_nothing_of_the_other_scheme(kind: str, scheme: str) -> None:
    said = "\n".join(lines_of(render(sample(kind, scheme))))
    assert {word for word in FOREIGN[scheme] if word in said} <= OF_BOTH.get(kind, set())


@pytest.mark.parametrize("scheme", SCHEMES)
@pytest.mark.parametrize("kind", PAPERS)
def test_says_sentence_by_sentence(kind: str, scheme: str) -> None:
    said = "\n".join(lines_of(render(sample(kind, scheme)))) + "\n"
    kept = TEXTS / f"{kind}-{scheme}.txt"
    if os.environ.get("GOLDEN_WRITE"):
        kept.write_text(said, encoding="utf-8")
    assert said.splitlines() == kept.read_text(encoding="utf-8").splitlines()


def test_only_the_empty_tally_sheet_asks_for_strokes() -> None:
    """Nobody drew a stroke for a vote by phone; the empty form holds no figure that somebody could take for a count."""
    computed = sample("tally_sheet", "county")
    assert isinstance(computed, TallySheet)
    empty = "\n".join(lines_of(render(replace(computed, counted=False))))
    assert "每五票画一个“正”字" in empty
    assert "28" not in empty
    said = "\n".join(lines_of(render(computed)))
    assert "正" not in said
    assert "填写" not in said


def test_no_two_papers_share_a_body() -> None:
    for scheme in SCHEMES:
        bodies = [tuple(lines_of(render(sample(kind, scheme)))[1:]) for kind in PAPERS if kind not in OTHER_SIZES]
        assert len(set(bodies)) == len(bodies)


@pytest.mark.slow
def test_each_paper_is_worded_for_its_scheme() -> None:
    """The same names and figures, only the rules of the round turned: the sentences differ."""
    bare_forms = {
        "report_collection",
        "forum_record",
        "sign_in_sheet",
        "zero_report",
        "comment_summary",
        "opinion_summary",
        "run_off_ballot",
        "step_table",
    }
    for kind in set(PAPERS) - {"name_cards", "name_plates", *bare_forms}:
        county = sample(kind, "county")
        if not isinstance(county, OfRound):  # no paper of the yearly evaluation
            continue
        turned = replace(county.round, by_committee=False, announced=False)
        assert lines_of(render(replace(county, round=turned))) != lines_of(render(county)), kind


@pytest.mark.parametrize("kind", ["zero_report", "result_sheet"])
def test_a_sheet_names_a_reprint_and_not_the_first_printing(kind: str) -> None:
    reprint = "11月26日9时05分乔木印纸质票5张，监票人简如一在场，原因：污损"
    said = "\n".join(lines_of(render(replace(sample(kind, "county"), reprints=reprint))))
    assert (reprint in said, "8时40分" in said) == (True, False)
