"""Standings as sentences and tables: the same on the wall, on pages, on papers and in Excel."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from documents.grades import glossed
from evaluation.base.core.wording import join_clauses, join_words, labelled
from evaluation.cycle.meeting.count.standings import NO_FIGURE, CountedLine, Standing

Named = Sequence[tuple[str, Standing]]
_CHINESE_WORD = re.compile(r"[\u4e00-\u9fff]++(?! \()")


def with_glosses(text: str) -> str:
    """`glossed` for each grade in an English sentence. Papers are made in Chinese, and so have none."""
    return _CHINESE_WORD.sub(lambda word: glossed(word[0]), text)


def _commas(parts: Iterable[str]) -> str:
    return pgettext("between clauses", ", ").join(filter(None, parts))


def placing(standing: Standing) -> str:
    """Chosen or not, among the first or the last; a tie says that it is one."""
    if standing.chosen is None or standing.last is None:
        return _("Tied: undecided")
    if standing.is_election and standing.seats:
        return pgettext("in a vote", "Chosen") if standing.chosen else pgettext("in a vote", "Not chosen")
    if standing.by_majority:
        return pgettext("in a vote", "Carried") if standing.chosen else pgettext("in a vote", "Not carried")
    if standing.chosen:
        return _("In the first %s") % standing.seats
    return _("In the last %s") % standing.last_places if standing.last else ""


def _veto(standing: Standing) -> str:
    return _("vetoed by “%s”") % standing.vetoed_by if standing.vetoed_by else ""


def _placing_after_rank(standing: Standing) -> str:
    """A joint rank has said that it is a tie."""
    is_open = standing.chosen is None or standing.last is None
    return pgettext("of a tie", "undecided") if is_open and standing.rank and standing.tied else placing(standing)


def verdict(standing: Standing) -> str:
    return _verdict(standing, placing(standing))


def _verdict(standing: Standing, placed: str) -> str:
    return _commas(
        [standing.grade, _veto(standing), _("%s after a run-off") % placed if placed and standing.run_offs else placed]
    )


def rank_words(standing: Standing) -> str:
    if standing.rank is None:
        return ""
    return (_("joint rank %s") if standing.tied else _("rank %s")) % standing.rank


def score_words(standing: Standing) -> str:
    if standing.score == NO_FIGURE:
        return _("too few ballots for a score")
    return _("score %s") % standing.score if standing.score else ""


def headline(standing: Standing) -> str:
    """The result in a few words."""
    words = _commas([score_words(standing), rank_words(standing), _verdict(standing, _placing_after_rank(standing))])
    return with_glosses(words or _votes(standing, standing.deciding))


def spoken(standing: Standing) -> str:
    """All figures but the grade, which every sentence about a result names by itself."""
    join = join_words if _is_told_by_means(standing) else join_clauses
    return _commas([join(_each_part(standing)), _outcome(standing)])


def spoken_lines(standing: Standing) -> list[str]:
    """The same for a cell: a line for each criterion or group, and one for what follows from them."""
    return list(filter(None, [*_each_part(standing), _outcome(standing)]))


def _is_told_by_means(standing: Standing) -> bool:
    return bool(standing.groups) or standing.kind == "score" or standing.is_withheld


def _each_part(standing: Standing) -> list[str]:
    if _is_told_by_means(standing):
        known = [(name, mean) for name, mean in _parts(standing) if mean != NO_FIGURE]
        return [_("%(name)s %(score)s") % {"name": name, "score": mean} for name, mean in known]
    votes = [(line.name, _votes(standing, line)) for line in standing.lines]
    return [labelled(name, words) if name else words for name, words in votes]


def _outcome(standing: Standing) -> str:
    run_offs = _("votes in the run-off: %s") % join_words(standing.run_offs) if standing.run_offs else ""
    return _commas(
        [score_words(standing), rank_words(standing), run_offs, _placing_after_rank(standing), _veto(standing)]
    )


def _votes(standing: Standing, line: CountedLine) -> str:
    counts = _counts(standing, line)
    shown = [(name, count) for at, (name, count) in enumerate(counts) if count or not at]
    return join_words(_("%(grade)s %(count)s") % {"grade": name, "count": count} for name, count in shown)


def _counts(standing: Standing, line: CountedLine) -> list[tuple[str, int | str]]:
    others = [(_("abstained"), line.abstained), (_("Invalid"), line.invalid)]
    counts: Sequence[int | str] = [NO_FIGURE] * len(line.counts) if standing.is_withheld else line.counts
    return [*zip(standing.scale, counts, strict=True), *others]


def _parts(standing: Standing) -> list[tuple[str, str]]:
    """What a score is made of."""
    parts = standing.groups or (standing.means if len(standing.means) > 1 else [])
    return [(name, mean) for name, mean in parts]


def figures(standing: Standing) -> list[tuple[str, str]]:
    """Heading and figure of each column of one row; the score comes last."""
    if standing.groups or standing.means:
        columns = _parts(standing)
    elif standing.kind == "criteria":
        lines = standing.lines[:-1] if standing.grade else standing.lines  # the overall grade is the verdict
        columns = [(line.name, line.grade or _votes_for_best(standing, line)) for line in lines]
    else:
        columns = [(name, str(count)) for name, count in _counts(standing, standing.deciding)]
    return [*columns, (pgettext("of a vote", "Score"), standing.score)] if standing.score else columns


def _votes_for_best(standing: Standing, line: CountedLine) -> str:
    return _("%(grade)s %(count)s") % {"grade": standing.scale[0], "count": line.counts[0]}


@dataclass(frozen=True, slots=True)
class TableRow:
    """`number`: the rank, or else the place on the ballot. `cells` begin with the criterion in a table of lines."""

    number: str
    name: str
    cells: list[str]


@dataclass(frozen=True, slots=True)
class StandingsTable:
    """`first`: the heading of the numbers; `columns`: those after the name."""

    first: str
    columns: list[str]
    rows: list[TableRow]


def by_rank(standing: Standing) -> tuple[int, ...]:
    """A key for sorting; equals stay in the order of the ballot, unless a run-off has parted them."""
    later = (-votes for votes in standing.run_offs)
    return standing.rank is None, standing.rank or 0, not standing.chosen, bool(standing.last), *later


def rank_cell(standing: Standing) -> str:
    return NO_FIGURE if standing.rank is None else str(standing.rank)


def results_table(named: Named, *, in_order: bool = False) -> StandingsTable:
    """A row for each subject, best first. `in_order`: as given, for results of several votes; ranks are a column."""
    is_ranked = any(standing.rank for _name, standing in named)
    has_verdict = any(verdict(standing) for _name, standing in named)
    has_run_off = any(standing.run_offs for _name, standing in named)
    ordered = named if in_order else sorted(named, key=lambda pair: by_rank(pair[1]))
    columns: list[str] = []
    rows = []
    for number, (name, standing) in enumerate(ordered, start=1):
        cells = figures(standing)
        cells += [(pgettext("of a vote", "Rank"), rank_cell(standing))] * (is_ranked and in_order)
        cells += [(_("Run-off votes"), join_words(standing.run_offs) or NO_FIGURE)] * has_run_off
        cells += [(_("Vote result"), verdict(standing) or NO_FIGURE)] * has_verdict
        columns = [glossed(heading) for heading, _cell in cells]
        place = rank_cell(standing) if is_ranked and not in_order else str(number)
        rows.append(TableRow(place, name, [with_glosses(cell) for _heading, cell in cells]))
    return StandingsTable(pgettext("of a vote", "Rank") if is_ranked and not in_order else _("No."), columns, rows)


def counts_table(named: Named) -> StandingsTable:
    """What was counted, in the order of the ballot: a row for each line, or for each subject's scores."""
    columns: list[str] = []
    rows = []
    for number, (name, standing) in enumerate(named, start=1):
        for line in standing.lines or [standing.deciding]:
            cells = [(_("Criterion"), line.name)] if line.name else []
            cells += [] if standing.lines else [(_("Ballots with a score"), str(standing.scored))]
            cells += [(heading, str(count)) for heading, count in _counts(standing, line)]
            cells += [] if standing.lines else figures(standing)
            columns = [glossed(heading) for heading, _cell in cells]
            rows.append(TableRow(str(number), name, [with_glosses(cell) for _heading, cell in cells]))
    return StandingsTable(_("No."), columns, rows)
