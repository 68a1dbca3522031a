"""Meetings are played over every pair of their circumstances, and every paper must agree with what was done.

sentences.txt holds each sentence once, under the first case that meets it. After a deliberate change of wording, run
GOLDEN_WRITE=1 pytest -p no:randomly tests/true_papers (one process, all cases), and read the difference.
"""

import os
from dataclasses import astuple
from pathlib import Path

import pytest
import time_machine

from tests.true_papers.cases import CASES, IMPOSSIBLE, Case, every_pair, is_possible, pairs_of
from tests.true_papers.figures import Reader
from tests.true_papers.play import Office
from tests.true_papers.record import FIRST, SECOND, Record
from tests.true_papers.texts import Text, sentences_of
from tests.true_papers.words import faults_in

GOLDEN = Path(__file__).with_name("sentences.txt")
QUICK = (CASES[0], CASES[3])


def kept_sentences() -> dict[str, set[str]]:
    parts = (part.splitlines() for part in GOLDEN.read_text(encoding="utf-8").split("## ")[1:])
    return {case: set(filter(None, sentences)) for case, *sentences in parts}


def keep(case: Case, met: set[str]) -> None:
    kept, cases = kept_sentences(), list(map(str, CASES))
    first = met.difference(*(kept.get(earlier, ()) for earlier in cases[: CASES.index(case)]))
    kept = {name: kept.get(name, set()) - first for name in cases} | {str(case): first}
    parts = ("\n".join([f"## {name}", *sorted(sentences), ""]) for name, sentences in kept.items())
    GOLDEN.write_text("\n".join(parts), encoding="utf-8")


@pytest.mark.django_db
@pytest.mark.parametrize(
    "case", [pytest.param(case, id=str(case), marks=() if case in QUICK else pytest.mark.slow) for case in CASES]
)
def test_every_paper_agrees_with_what_was_done(case, settings, tmp_path):
    settings.DATA_DIR, record = tmp_path, Record(case)
    with time_machine.travel(0) as clock:
        played = Office(record, clock.move_to).play()
    met = {sentence for text in played.texts for sentence in sentences_of(text)}
    if os.environ.get("GOLDEN_WRITE"):
        keep(case, met)
    assert "\n".join(faults_in(record, played)) == ""
    kept = kept_sentences()
    assert sorted(met.difference(*kept.values())) == [], "sentences that nobody has read"
    assert sorted(kept[str(case)] - met) == [], "sentences that are no longer said"


def test_every_sentence_that_is_kept_belongs_to_a_case():
    assert list(kept_sentences()) == list(map(str, CASES))


def test_the_cases_hold_every_pair_that_is_not_impossible():
    assert all(map(is_possible, CASES))
    assert set(every_pair()) - {pair for case in CASES for pair in pairs_of(case)} == set(IMPOSSIBLE)


def test_no_two_head_counts_are_equal():
    figures = [figure for heads in (FIRST, SECOND, FIRST + SECOND) for figure in (*astuple(heads), heads.valid)]
    assert len(set(figures)) == len(figures)


@pytest.mark.parametrize(
    ("line", "fault"),
    [
        ("合计发出测评票66张，收回63张。", None),
        ("发出测评票23张，收回22张。", "is 66, not 23"),
        ("本会场发出测评票66张。", "is 23, not 66"),
        ("柳承安：满意1票。", "not 1"),
        ("柳承安：测评结果为“良好”。", "not 良好"),
        ("会议用时7天。", "unexplained"),
    ],
)
def test_a_figure_in_the_wrong_role_is_found(line, fault):
    record = Record(CASES[0]._replace(ballot="grade", way="recorded", boxes="halls"))
    text = Text("meeting_summary", (line,), record.boxes[0], counted=True)
    faults = "".join(Reader(record, text).read().faults)
    assert fault in faults if fault else faults == ""
