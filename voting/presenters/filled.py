"""A ballot that was filled in without JavaScript: its marks, its mistakes in words, and its rows for the review."""

import unicodedata
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_variables

from voting.count import marks as marking
from voting.count.marks import BLANK, BLANK_SCORE, SPOILT_SCORE

if TYPE_CHECKING:
    from collections.abc import Mapping

    from voting.presenters.booth import BallotPage, BallotQuestion

LONGEST_TYPED = 10  # characters of a score that are shown again


@dataclass(frozen=True, slots=True)
class ReviewRow:
    """One subject. `details`: its criteria with their marks."""

    question: BallotQuestion
    label: str = field(repr=False)
    details: str = field(repr=False)
    blank: bool = field(repr=False)
    remark: str = field(repr=False)


@sensitive_variables()
def posted_marks(ballot: BallotPage, posted: Mapping[str, str]) -> str:
    typed = [posted.get(cell.field, "") for question in ballot.questions for cell in question.cells]
    if ballot.spec.is_scored:
        return "".join(map(_score_mark, typed))
    allowed = dict(ballot.grades)
    return "".join(choice if choice in allowed else BLANK for choice in typed)


def _score_mark(typed: str) -> str:
    text = unicodedata.normalize("NFKC", typed).strip()
    if not text:
        return BLANK_SCORE
    return marking.score_marks([int(text)]) if marking.is_number(text) and len(text) <= LONGEST_TYPED else SPOILT_SCORE


@sensitive_variables()
def with_mistakes(ballot: BallotPage, posted: Mapping[str, str], mistakes: list[marking.Mistake]) -> BallotPage:
    """The form once more, with all that was entered, and a sentence at each mistake."""
    wrong = {(mistake.subject, mistake.criterion): mistake.code for mistake in mistakes}
    sentences = {marking.IMPOSSIBLE: ballot.impossible_words, marking.INCOMPLETE: ballot.incomplete_words}
    questions = []
    for subject, question in enumerate(ballot.questions):
        cells = tuple(
            replace(
                cell,
                value=posted.get(cell.field, "")[:LONGEST_TYPED],
                mistake=sentences.get(wrong.get((subject, place), ""), "").format(name=cell.name, most=cell.maximum),
            )
            for place, cell in enumerate(question.cells)
        )
        questions.append(replace(question, cells=cells, comment=posted.get(question.remark, "")))
    if ballot.spec.is_scored:
        names = "、".join(dict.fromkeys(ballot.questions[mistake.subject].title for mistake in mistakes))
        summary = _("Correct the scores for %(names)s. Everything you entered has been kept.") % {"names": names}
    else:
        chosen = posted_marks(ballot, posted).count(marking.IN_FAVOUR)
        summary = ballot.too_many_words.format(n=chosen, most=ballot.spec.most_choices)
    return replace(ballot, questions=tuple(questions), mistake=summary)


@sensitive_variables()
def review_rows(ballot: BallotPage, marks: str, remarks: Mapping[int, str]) -> list[ReviewRow]:
    spec, rows = ballot.spec, []
    labels = {BLANK: ballot.blank, BLANK_SCORE: ballot.blank, SPOILT_SCORE: _("invalid row"), **dict(ballot.grades)}
    has_chosen = spec.kind == "choose" and bool(marks.strip(BLANK))
    mistakes = marking.mistakes_in(spec, marks)  # only the copy of a paper ballot has any
    if has_chosen:
        labels[BLANK] = ballot.not_chosen
    for index, (question, own) in enumerate(zip(ballot.questions, marking.marks_by_subject(spec, marks), strict=False)):
        words = [str(int(mark)) if spec.is_scored and marking.is_number(mark) else labels.get(mark, "") for mark in own]
        details = "　".join(f"{cell.name}\u00a0{word}" for cell, word in zip(question.cells, words, strict=False))
        is_wrong = any(mistake.code == marking.TOO_MANY or mistake.subject == index for mistake in mistakes)
        if is_wrong:
            label = _("invalid row")
        elif spec.is_scored and marking.is_number("".join(own)):
            label = _("{n} points").format(n=sum(map(int, own)))
        elif len(set(words)) == 1:
            label, details = words[0], ""
        else:
            label = ""
        is_blank = BLANK in "".join(own) and not (has_chosen or is_wrong)
        rows.append(ReviewRow(question, label, details if len(own) > 1 else "", is_blank, remarks.get(index, "")))
    return [row for row in rows if not row.question.is_skipped]
