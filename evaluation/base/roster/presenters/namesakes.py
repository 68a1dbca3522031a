"""A doubtful row of a spreadsheet beside the people it may be, column by column."""

from collections.abc import Callable
from dataclasses import dataclass

from django.utils.translation import gettext as _

from documents.speaking import term_in_words
from evaluation.base.roster.comparing.persons import Question
from evaluation.base.roster.parsing.identity import Marks
from evaluation.base.roster.states import Sex


@dataclass(frozen=True, slots=True)
class ComparedPerson:
    """`cells`: heading, text, and whether it differs from the row. `number` is the answer; 0 for the row itself."""

    number: int
    label: str
    cells: list[tuple[str, str, bool]]


@dataclass(frozen=True, slots=True)
class Comparison:
    question: Question
    headings: list[str]
    people: list[ComparedPerson]


def comparison_of(question: Question, row_label: Callable[[int], int | str]) -> Comparison:
    """Return the row and its candidates, without the columns that are empty for all of them."""
    everybody = [question.marks, *question.candidates]
    details = [_details(marks) for marks in everybody]
    own = details[0]
    headings = [heading for heading in own if any(texts[heading] for texts in details)]
    people = []
    for number, row in enumerate([question.row, *question.candidate_rows]):
        texts = details[number]
        cells = [(head, texts[head], bool(texts[head]) and own[head] not in {"", texts[head]}) for head in headings]
        label = _("Spreadsheet row %(row)s") % {"row": row_label(row)} if row else _stored(everybody[number])
        if number and question.stored:
            label = _("On the roster as %s") % question.stored
        people.append(ComparedPerson(number, label, cells))
    if question.re_elected is not None and any(marks.former_term for marks in question.candidates):
        heading, stated = _("re-elected").capitalize(), _("yes") if question.re_elected else _("no")
        headings.append(heading)
        for person in people:
            person.cells.append((heading, "", False) if person.number else (heading, stated, not question.re_elected))
    return Comparison(question, headings, people)


def _stored(marks: Marks) -> str:
    if marks.former_term:
        return _("Deputy of term %(number)s") % {"number": term_in_words(marks.former_term)}
    return _("Already on the list")


def _details(marks: Marks) -> dict[str, str]:
    return {
        _("Sex"): str(dict(Sex.choices).get(marks.sex, marks.sex)),
        _("Month of birth"): marks.birth_month,
        _("Group"): marks.group,
        _("Constituency"): marks.constituency,
        _("Work unit or village"): marks.unit,
        _("Category"): marks.trade,
        _("Phone"): marks.phone,
    }
