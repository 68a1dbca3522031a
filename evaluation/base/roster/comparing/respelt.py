"""A name that differs in one character from that of a deputy whom the table lacks may be a slip, or its correction."""

from collections.abc import Iterable, Iterator, Mapping

from evaluation.base.roster.comparing.persons import Identified, Question
from evaluation.base.roster.comparing.steps import Answers, ImportStep
from evaluation.base.roster.models import Deputy
from evaluation.base.roster.parsing import DeputyRow, Finding, Severity
from evaluation.base.roster.parsing.identity import Marks, is_respelt, marks_of

_Unlisted = Mapping[Deputy, Marks]


def _meant(row: DeputyRow, unlisted: _Unlisted) -> Deputy | None:
    marks = marks_of(row)
    return next((one for one, known in unlisted.items() if is_respelt(row.name, marks, one.name, known)), None)


def ask_about_names(identified: Identified[DeputyRow, Deputy], sitting: _Unlisted, answers: Answers) -> None:
    """Ask whether a new person is a sitting deputy, and if so give their rows to that deputy."""
    asked, free = {question.row for question in identified.questions}, dict(sitting)
    for entry in identified.entries if free else ():
        row = entry.row
        if entry.person is None and entry.first not in asked and (deputy := _meant(row, free)):
            asked.add(entry.first)
            answer = {"0": 0, "1": 1}.get(answers.get(f"person:{entry.first}", ""))
            question = Question(entry.first, row.name, marks_of(row), [free[deputy]], answer, [0], stored=deputy.name)
            identified.questions.append(question)
            if answer:
                del free[deputy]
                for own in (own for own in identified.entries if own.first == entry.first):
                    own.person = deputy


def name_warnings(
    steps: Iterable[ImportStep[DeputyRow, Deputy]], sitting: _Unlisted, former: _Unlisted
) -> Iterator[Finding]:
    """After an election: a former deputy's name is mistyped in this table, or was in an earlier one."""
    for step in steps:
        row = step.row
        if step.person is None and row.re_elected is not False and (deputy := _meant(row, former)):
            facts: dict[str, str | int] = {"name": row.name, "field": "name", "suggested": deputy.name}
            yield Finding(Severity.WARNING, "like_former", row.row, facts=facts)
        elif step.is_returning and (deputy := _meant(row, sitting)):
            yield Finding(Severity.WARNING, "respelt", row.row, facts={"name": row.name, "stored": deputy.name})
