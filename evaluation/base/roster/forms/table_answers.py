"""The answers in the preview of a declared kind of table, from its page or from the command line."""

import re
from argparse import ArgumentTypeError

from django.http import QueryDict

from evaluation.base.table_reader.records import Reading

LONGEST = 5_000  # a corrected cell may hold a whole reply
QUESTION = re.compile(
    r"sheet:\d{1,3}|column:[^\x00]{1,60}|value:[a-z_]{1,20}:[^\x00]{0,60}|cell:\d{1,17}:[a-z_][a-z_0-9]{0,19}"
)
UNDECIDED = "-"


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
    return answers


def answer_argument(written: str) -> tuple[str, str]:
    """The type of --answer."""
    question, equals, answer = written.partition("=")
    if not equals or not QUESTION.fullmatch(question):
        raise ArgumentTypeError(written)
    return question, answer
