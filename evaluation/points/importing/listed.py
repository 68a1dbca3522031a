"""Which of a ledger's suggestions are those that the list has already. Where only the office can tell, it is asked."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import NamedTuple

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.core.wording import join_clauses, join_words
from evaluation.duty.kinds import Kind
from evaluation.duty.records.repeats import FURTHER, is_long_after, subject_in
from evaluation.points.importing.own_totals import ScoredRow
from evaluation.points.ledger.facts import done_in
from evaluation.points.ledger.posting import AT_ONCE
from evaluation.points.rules import Table
from evaluation.roster.models import Congress
from evaluation.roster.wording import row_in_sentence
from evaluation.table_reader.findings import Findings

_MOST_NAMED, _MOST_IN_QUESTION = 20, 3
_LISTED, _FURTHER, _BY_DEPUTY = (
    "含已登记的，不重复计算",
    "是另外提出的",
    "逐人确认",
)  # read in either language


class _Guess(NamedTuple):
    """A row that is taken for a suggestion of another day. `is_late`: too long after it to go unasked."""

    row: ScoredRow
    words: str
    is_late: bool


def _untitled(rows: Sequence[ScoredRow]) -> list[ScoredRow]:
    raised = (each for each in rows if each.row.kind in {Kind.SUGGESTION, Kind.MOTION})
    return [each for each in raised if not subject_in(each.row.title)]


def _question(scored: ScoredRow, answers: Mapping[str, str]) -> str:
    """One for all rows of a day and a wording, such as the totals at the end of a year. Its answer is remembered."""
    common = f"value:row:{scored.row.day} “{scored.row.title[:24]}”"
    return f"{common} {scored.name[:16]}" if answers.get(common) == _BY_DEPUTY else common


def mark_further(rows: Sequence[ScoredRow], answers: Mapping[str, str]) -> None:
    for each in _untitled(rows):
        if answers.get(_question(each, answers)) == _FURTHER:
            each.row = each.row._replace(title=each.row.title[: 120 - len(FURTHER)] + FURTHER)


def ask_about_listed(
    congress: Congress, rules: Table, rows: Sequence[ScoredRow], findings: Findings, without: Collection[str] = ()
) -> None:
    """`without`: the keys of the records whose place these rows take."""
    guesses = list(_guesses(congress, rules, rows, findings, without))
    asked: dict[str, list[_Guess]] = defaultdict(list)
    for guess in guesses:
        question = _question(guess.row, findings.answers)
        if guess.is_late and findings.answers.get(question) != _LISTED:
            asked[question].append(guess)
    for question, alike in asked.items():
        row, deputies = alike[0].row, len({guess.row.row.mandate for guess in alike})
        named = [guess.words for guess in alike[:_MOST_IN_QUESTION]]
        named += [_("%s rows in all") % len(alike)] if len(alike) > _MOST_IN_QUESTION else []
        reason = _("“%(title)s” of %(day)s (%(rows)s). Does it include what is on record, or is it a further one?")
        reason %= {"title": row.row.title, "day": date_format(row.fact.day), "rows": join_clauses(named)}
        choices = (_LISTED, _FURTHER, _BY_DEPUTY) if deputies > 1 else (_LISTED, _FURTHER)
        findings.warn("refused", 0, reason=reason, question=question, choices="\n".join(choices), doubt=1)
    near = sorted((guess for guess in guesses if not guess.is_late), key=lambda guess: guess.row.row.day)
    for guess in near[-_MOST_NAMED:]:  # the latest are the likeliest to be further ones
        reason = _("Not counted again: %s. If it is a further one, give its title in the ledger, as 关于……的建议.")
        findings.warn("refused", 0, reason=reason % guess.words)


def _guesses(
    congress: Congress, rules: Table, rows: Sequence[ScoredRow], findings: Findings, without: Collection[str]
) -> Iterator[_Guess]:
    untitled = {each.key: each for each in _untitled(rows)}
    years: dict[str, dict[int, list[ScoredRow]]] = defaultdict(dict)
    for each in untitled.values():
        years[each.row.day[:4]][each.row.mandate] = []
    for each in rows:
        if each.row.mandate in (people := years[each.row.day[:4]]) and not each.row.refused:
            people[each.row.mandate].append(each)
    for year, people in years.items():
        mandates = list(people)
        for start in range(0, len(mandates), AT_ONCE):
            batch = mandates[start : start + AT_ONCE]
            unsaved = (each.fact for pk in batch for each in people[pk])
            for done in done_in(congress, int(year), batch, rules, unsaved, without).values():
                for key in sorted(done.repeated.keys() & untitled.keys()):
                    each, listed = untitled.pop(key), done.repeated[key]
                    if any(one.day != each.fact.day for one in listed):
                        titles = join_words(f"{date_format(one.day)}“{done.titles[one.key]}”" for one in listed)
                        about = {"row": row_in_sentence(each.place, findings), "name": each.name, "listed": titles}
                        is_late = any(is_long_after(each.fact.day, one.day) for one in listed)
                        yield _Guess(each, _("row %(row)s, %(name)s, who has %(listed)s on record") % about, is_late)
