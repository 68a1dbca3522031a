"""The answers in the preview of a declared kind of table, from its page or from the command line."""

import re
from argparse import ArgumentTypeError
from collections.abc import Collection, Mapping

from django.http import QueryDict

from evaluation.base.table_reader.findings import UNDECIDED, Findings
from evaluation.base.table_reader.records import Reading

LONGEST = 5_000  # a corrected cell may hold a whole reply
QUESTION = re.compile(
    r"sheet:\d{1,3}|column:[^\x00]{1,60}|value:[a-z_]{1,20}:[^\x00]{0,60}|cell:\d{1,17}:[a-z_][a-z_0-9]{0,19}"
)


def answers_given(posted: QueryDict, reading: Reading) -> dict[str, str]:
    """What was chosen or typed. A button answers for one cell or for several: “cell:12:name cell:13:name=”.

    A correction also serves the same slip in other rows of its column, unless one of them got another.
    """
    answers = {}
    for key in filter(QUESTION.fullmatch, posted):
        unchanged = reading.cell(key) if key.startswith("cell:") else UNDECIDED
        texts = [text.replace("\x00", "").strip() for text in posted.getlist(key)]
        if changed := [text for text in texts if text != unchanged]:
            answers[key] = changed[-1][: LONGEST if key.startswith("cell:") else 60]
    keys, _equals, pressed = posted.get("answer", "").partition("=")
    answers |= {key: pressed.replace("\x00", "")[:60] for key in filter(QUESTION.fullmatch, keys.split())}
    for key, text in list(answers.items()):
        slips = reading.same_slips(key) if key.startswith("cell:") and text else []
        if all(answers.get(other, text) in {text, ""} for other in slips):
            answers = dict.fromkeys(slips, text) | answers
    recurring = [key for key, column in reading.layout.by_key.items() if column.may_recur]
    return displaced_columns(answers, reading.findings, reading.findings.answers, recurring) | answers


def displaced_columns(
    answers: Mapping[str, str], findings: Findings, earlier: Collection[str], recurring: Collection[str]
) -> dict[str, str]:
    """Return the answers that take a field from the column for which it was chosen before, now that another has it.

    `earlier` are the questions that were answered before, and `recurring` the fields that several columns may have.
    """
    displaced: dict[str, str] = {}
    for excerpt in findings.excerpts:
        fields = {f"column:{column.key}": column.field for column in excerpt.columns}
        taken = {answers[question] for question in fields if answers.get(question)} - {*recurring}
        displaced |= {question: "" for question, field in fields.items() if field in taken and question in earlier}
    return displaced


def answer_argument(written: str) -> tuple[str, str]:
    """The type of --answer."""
    question, equals, answer = written.partition("=")
    if not equals or not QUESTION.fullmatch(question):
        raise ArgumentTypeError(written)
    return question, answer
