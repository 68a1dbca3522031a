"""Which of a ledger's suggestions are those that the list has already. Where only the office can tell, it is asked."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_clauses, join_words
from evaluation.base.roster.models import Congress
from evaluation.base.roster.wording import row_in_sentence
from evaluation.base.table_reader.findings import Findings
from evaluation.outcomes.points.importing.own_totals import ScoredRow
from evaluation.outcomes.points.ledger.facts import done_in
from evaluation.outcomes.points.ledger.posting import AT_ONCE
from evaluation.outcomes.points.rules import Table
from evaluation.work.duty.kinds import Kind
from evaluation.work.duty.records.row_words import BY_DEPUTY, FURTHER, is_in_doubt, names_it, with_mark

_MOST_NAMED, _MOST_IN_QUESTION = 20, 3
_LISTED, _FURTHER = "含已登记的，不重复计算", "是另外提出的"  # read in either language


class _Guess(NamedTuple):
    """A row that is taken for a suggestion of another day."""

    row: ScoredRow
    words: str
    is_asked: bool


def _raised(rows: Sequence[ScoredRow]) -> list[ScoredRow]:
    return [each for each in rows if each.row.kind in {Kind.SUGGESTION, Kind.MOTION}]


def mark_further(rows: Sequence[ScoredRow], answers: Mapping[str, str]) -> None:
    """Give each row its question, and apply the answer, which is remembered.

    The rows of one day and wording share a question, such as the totals at the end of a year.
    """
    alike: dict[str, set[str]] = defaultdict(set)
    keyed = [(f"value:row:{each.row.day} “{each.row.title[:24]}”", each) for each in _raised(rows)]
    for key, each in keyed:
        alike[key].add(each.name[:16])
    for key, each in keyed:
        own, common = f"{key} {each.name[:16]}", f"{key} {min(alike[key])}等{len(alike[key])}人"
        is_alone = len(alike[key]) == 1 or own in answers or answers.get(common) == BY_DEPUTY
        each.question = own if is_alone else common
        if answers.get(each.question) == _FURTHER:
            each.row = each.row._replace(title=with_mark(each.row.title, FURTHER))


def ask_about_listed(
    congress: Congress, rules: Table, rows: Sequence[ScoredRow], findings: Findings, without: Collection[str] = ()
) -> None:
    """`without`: the keys of the records whose place these rows take."""
    guesses = list(_guesses(congress, rules, rows, findings, without))
    asked: dict[str, list[_Guess]] = defaultdict(list)
    for guess in guesses:
        question = guess.row.question
        if guess.is_asked and findings.answers.get(question) != _LISTED:
            asked[question].append(guess)
    findings.keep_only([each for each in findings.all if each.facts.get("question") not in asked])  # asked for adding
    for question, alike in asked.items():
        row, deputies = alike[0].row, len({guess.row.row.mandate for guess in alike})
        named = [guess.words for guess in alike[:_MOST_IN_QUESTION]]
        named += [_("%s rows in all") % len(alike)] if len(alike) > _MOST_IN_QUESTION else []
        reason = _("“%(title)s” of %(day)s (%(rows)s). Does it include what is on record, or is it a further one?")
        reason %= {"title": row.row.title, "day": date_format(row.fact.day), "rows": join_clauses(named)}
        choices = (_LISTED, _FURTHER, BY_DEPUTY) if deputies > 1 else (_LISTED, _FURTHER)
        findings.warn("refused", 0, reason=reason, question=question, choices="\n".join(choices), doubt=1)
    near = sorted((guess for guess in guesses if not guess.is_asked), key=lambda guess: guess.row.row.day)
    for guess in near[-_MOST_NAMED:]:  # the latest are the likeliest to be further ones
        reason = _("Not counted again: %s. If it is a further one, give its title in the ledger, as 关于……的建议.")
        findings.warn("refused", 0, reason=reason % guess.words)


def _guesses(
    congress: Congress, rules: Table, rows: Sequence[ScoredRow], findings: Findings, without: Collection[str]
) -> Iterator[_Guess]:
    raised = {each.key: each for each in _raised(rows)}
    years: dict[str, dict[int, list[ScoredRow]]] = defaultdict(dict)
    for each in raised.values():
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
                for key in sorted(done.repeated.keys() & raised.keys()):
                    each = raised.pop(key)
                    listed = [(one.day, done.titles[one.key]) for one in done.repeated[key]]
                    yield from _guess(each, listed, findings)


def _guess(scored: ScoredRow, listed: Sequence[tuple[date, str]], findings: Findings) -> Iterator[_Guess]:
    row = scored.fact
    if any(day != row.day and not names_it(row.title, title) for day, title in listed):
        titles = join_words(f"{date_format(day)}“{title}”" for day, title in listed)
        about = {"row": row_in_sentence(scored.place, findings), "name": scored.name, "listed": titles}
        is_asked = any(is_in_doubt(row.title, title, row.day - day) for day, title in listed)
        yield _Guess(scored, _("row %(row)s, %(name)s, who has %(listed)s on record") % about, is_asked)
