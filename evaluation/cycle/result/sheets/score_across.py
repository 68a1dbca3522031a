"""Score sheets with a ballot in each row and the names across. They are read as if each name were a criterion."""

import re
from collections.abc import Sequence

from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.headers import SEARCHED_LINES, plain_word
from evaluation.base.table_reader.names import looks_like_name
from evaluation.base.table_reader.sheets import Cells
from evaluation.cycle.result.sheets.columns import SUBJECT, has_numbers
from evaluation.cycle.result.sheets.notes import states_ballots
from evaluation.cycle.result.sheets.score_header import BALLOT, KNOWN, LIMIT_LABEL, is_no_ballot

ACROSS, _ABOVE = f"{SUBJECT.words[-1]}(横排)", "见表头"  # the column that is put in, and its cells
_UNIT = re.compile(r".+(?:局|委|委员会|办|办公室|院|镇|乡|街道|中心|所|站)")


def with_column_of_names(cells: Cells, subjects: Sequence[str]) -> Cells:
    """With a column `ACROSS` after the ballots' numbers. Any other sheet is returned as it is."""
    for at, line in enumerate(cells[:SEARCHED_LINES]):
        words = list(map(plain_word, line))
        places = [place for place, word in enumerate(words) if word in BALLOT.words or re.search(BALLOT.like, word)]
        if places and _are_names(words, subjects):
            after = places[0] + 1
            marks = [ACROSS if own == line else _mark(own, after) for own in cells[at:]]
            return cells[:at] + [
                [*own[:after], mark, *own[after:]] if mark or len(own) > after else own
                for own, mark in zip(cells[at:], marks, strict=True)
            ]
    return cells


def _are_names(words: Sequence[str], subjects: Sequence[str]) -> bool:
    if any(word in SUBJECT.words or re.search(SUBJECT.like, word) for word in words):
        return False
    others = [word for word in words if word and word not in {*KNOWN.names({}), "备注"}]
    names = [word for word in others if looks_like_name(word) or _UNIT.fullmatch(word)]
    return any(plain_word(name) in others for name in subjects) or len(names) > max(len(others) / 2, 1)


def _mark(line: Sequence[object], after: int) -> str:
    first = next(filter(None, map(squeezed, line)), "")
    if len(line) < after or is_no_ballot(first) or LIMIT_LABEL.fullmatch(first) or states_ballots(line):
        return ""
    is_numbered = re.fullmatch(r"第?[A-Za-z-]*\d+号?", squeezed(line[after - 1]))
    is_limits = all(re.search("[分%]", text) for text in map(squeezed, line) if text)
    return _ABOVE if is_numbered or (has_numbers(line[after:]) and not is_limits) else ""
