"""What a ledger covers, and the preview's questions about the items for which there are records too."""

from calendar import monthrange
from collections import defaultdict
from collections.abc import Collection, Sequence
from datetime import date

from django.utils.translation import gettext as _

from evaluation.base.roster.models import Congress, Mandate
from evaluation.base.table_reader.findings import Findings
from evaluation.outcomes.points.forms.sources import source_question
from evaluation.outcomes.points.importing.own_totals import ScoredRow
from evaluation.outcomes.points.ledger.entries import Items
from evaluation.outcomes.points.ledger.questions import contested
from evaluation.outcomes.points.ledger.titles import months_in
from evaluation.outcomes.points.models import SourceChoice
from evaluation.outcomes.points.queries import table_of
from evaluation.outcomes.points.states import ANSWERS, Source
from evaluation.outcomes.points.wording import months_between

# Answers are kept, and read in either language.
SOURCES = {"只计台账": Source.LEDGER, "只计系统记录": Source.RECORDS, "两者相加": Source.BOTH}
Period = tuple[date, date]


def choices_for(
    congress: Congress, listed: Sequence[ScoredRow], saved: Sequence[ScoredRow], findings: Findings
) -> list[SourceChoice]:
    """Return an unanswered choice for each year and item of the `saved` rows. All `listed` rows give the coverage."""
    years: dict[int, list[ScoredRow]] = defaultdict(list)
    for scored in listed:
        years[scored.day.year].append(scored)
    choices = []
    for year, rows in sorted(years.items()):
        counting = [scored for scored in saved if scored.day.year == year and not scored.row.refused]
        if not counting or (table := table_of(congress, year)) is None:
            continue
        items, (first, last) = Items(table.rules), _ask_about_period(year, rows, findings)
        examples = {(scored.row.kind, scored.row.item, scored.row.role): scored for scored in counting}
        codes = {line.code for scored in examples.values() if (line := items.line_of(scored.fact))}
        deputies = Mandate.objects.filter(pk__in={scored.row.mandate for scored in rows}).values("deputy")
        mandates = list(Mandate.objects.filter(deputy__in=deputies).order_by("pk").values_list("pk", flat=True))
        choices += [
            SourceChoice(table=table, line=code, first_day=first, last_day=last, mandates=mandates)
            for code in items.by_code
            if code in codes
        ]
    return choices


def _ask_about_period(year: int, rows: Sequence[ScoredRow], findings: Findings) -> Period:
    """Propose the whole quarters that the rows span. The office can take whole months, or further quarters."""
    titles = {scored.row.title for scored in rows} | {scored.written for scored in rows}
    months = {scored.day.month for scored in rows} | {month for title in titles for month in months_in(title)}
    firsts = [month for month in (1, 4, 7, 10) if month <= min(months)]
    lasts = [month for month in (3, 6, 9, 12) if month >= max(months)]
    spans = {(first, last) for first in (*firsts, min(months)) for last in (*lasts, max(months))}
    periods = {_in_words(year, *span): _period(year, *span) for span in sorted(spans)}
    question = f"value:period:{year}年台账的期间:"
    if (chosen := findings.answers.get(question, "")) not in periods:
        chosen = _in_words(year, firsts[-1], lasts[0])
    reason = _("Which months of %(year)s does this ledger cover?") % {"year": year}
    findings.warn("refused", 0, reason=reason, question=question, choices="\n".join(periods), shown=chosen)
    return periods[chosen]


def _in_words(year: int, first: int, last: int) -> str:
    return f"{year}年{first}月" + (f"至{last}月" if last > first else "")


def _period(year: int, first: int, last: int) -> Period:
    return date(year, first, 1), date(year, last, monthrange(year, last)[1])


def ask_about_sources(
    congress: Congress,
    choices: Sequence[SourceChoice],
    added: Sequence[ScoredRow],
    findings: Findings,
    *,
    without: Collection[str] = (),
    replaced: Sequence[SourceChoice] = (),
) -> list[str]:
    """Ask about each item that has records too, put the answers into the `choices`, and return a note on each answer.

    `without` are the keys of the rows that go. The answer of a `replaced` ledger holds if the period is the same.
    """
    earlier = {(old.line, old.first_day, old.last_day): old for old in replaced if old.source in ANSWERS}
    unsaved = (scored.fact for scored in added if not scored.row.refused)
    notes = []
    for sides in contested(congress, choices, unsaved, without):
        choice = sides.choice
        months = _in_words(choice.first_day.year, choice.first_day.month, choice.last_day.month)
        question = f"value:source:{sides.line.title[:40]} {months}:"
        if source := SOURCES.get(findings.answers.get(question, "")):
            choice.source, choice.claims = source, {claim.key: False for claim in sides.claims}
        elif old := earlier.get((choice.line, choice.first_day, choice.last_day)):
            choice.source, choice.claims = old.source, old.claims
        else:
            reason, words = source_question(sides), "\n".join(SOURCES)
            findings.warn("refused", 0, reason=reason, question=question, choices=words, shown="", doubt=1)
            continue
        note = _("%(item)s, %(period)s: “%(answer)s”. You can change this later, under “Ledger or records”.")
        period = months_between(choice.first_day, choice.last_day)
        notes.append(note % {"item": sides.line.title, "period": period, "answer": choice.get_source_display()})
    return notes
