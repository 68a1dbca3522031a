"""An office may send its year in parts, such as totals and then a list of names. Pure: no Django.

The later part wins wherever it says something. Where it is silent, the earlier return can complete it.
"""

from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import replace

from evaluation.figures.returns import columns
from evaluation.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal, without_result

_WAYS = (columns.ORALLY, columns.IN_WRITING)


def lacking(later: Contents, earlier: Contents) -> list[str]:
    """Name what would be lost if `later` replaced `earlier`, in the words of the blank."""
    words = [
        column.words[0]
        for column in columns.OFFICE_FIGURES
        if getattr(later, column.field) is None and getattr(earlier, column.field) is not None
    ]
    for before in earlier.levels:
        now = [row for row in later.levels if not _is_outside(before.level, [row.level])]
        words += [
            f"{columns.LEVEL_WORDS[before.level] * bool(before.level)}{column.words[0]}"
            for column in columns.LEVEL_FIGURES
            if column not in _WAYS
            and getattr(before, column.field)
            and all(getattr(row, column.field) is None for row in now)
        ]
    if names := [*dict.fromkeys(row.name for row in _unlisted(later, earlier.named))]:
        words.append(f"述职代表名单（{'、'.join(names)}）")
    rated = _levels_rated(later)
    return words + ["测评结果"] * any(_is_outside(level, rated) for level in _levels_rated(earlier))


def completed(later: Contents, earlier: Contents) -> Contents | None:
    """Return `later` with what only `earlier` says. None: one counts by level and the other does not."""
    if len({bool(row.level) for row in (*later.levels, *earlier.levels)}) > 1:
        return None
    if _only_adds_up(later, earlier):
        later = replace(later, unnamed=())
    rated = _levels_rated(later)
    before = [row if _is_outside(row.level, rated) else without_result(row) for row in earlier.named]
    levels = {row.level: row for row in earlier.levels}
    levels |= {row.level: _level_completed(row, levels.get(row.level, row)) for row in later.levels}
    blank = [column.field for column in columns.OFFICE_FIGURES if getattr(later, column.field) is None]
    return replace(
        later,
        levels=tuple(levels.values()),
        named=(*(_with_result(row, before) for row in later.named), *_unlisted(later, before)),
        unnamed=(*later.unnamed, *(total for total in earlier.unnamed if _is_outside(total.level, rated))),
        **{field: getattr(earlier, field) for field in blank},
    )


def both_have_results(later: Contents, earlier: Contents) -> bool:
    """Tell whether results of `earlier` give way even when it completes `later`."""
    rated = _levels_rated(later)
    return not (_only_adds_up(later, earlier) or all(_is_outside(level, rated) for level in _levels_rated(earlier)))


def _is_outside(level: str, levels: Collection[str]) -> bool:
    """No level stands for any."""
    return not levels or bool(level and level not in levels and "" not in levels)


def _levels_rated(contents: Contents) -> set[str]:
    return {row.level for row in contents.named if row.votes or row.grade} | {row.level for row in contents.unnamed}


def _unlisted(later: Contents, rows: Sequence[NamedResult]) -> list[NamedResult]:
    """Return the rows of the levels that `later` has no list of. A name that left a list is a correction."""
    names, levels = {row.name for row in later.named}, {row.level for row in later.named}
    return [row for row in rows if row.name not in names and _is_outside(row.level, levels)]


def _only_adds_up(later: Contents, earlier: Contents) -> bool:
    """Tell whether the totals of `later` say nothing that the results of `earlier` do not."""
    now, before = _votes(later.unnamed), _votes((*earlier.named, *earlier.unnamed))
    grades = sum((Counter(dict(total.grades)) for total in later.unnamed), Counter[str]())
    given = sum((Counter(dict(total.grades)) for total in earlier.unnamed), Counter(row.grade for row in earlier.named))
    is_plain = all(total.votes for total in later.unnamed) and not any(row.votes or row.grade for row in later.named)
    return is_plain and bool(now) and now == before and grades <= given


def _votes(rows: Sequence[NamedResult | UnnamedTotal]) -> Counter[str]:
    return sum((Counter(dict(row.votes)) for row in rows), Counter[str]())


def _level_completed(row: LevelFigures, before: LevelFigures) -> LevelFigures:
    """How many reported in which way holds only for the same number of reports."""
    is_same = row.reported in {None, before.reported} and row.orally is None and row.in_writing is None
    kept = [column.field for column in columns.LEVEL_FIGURES if is_same or column not in _WAYS]
    return replace(row, **{field: getattr(before, field) for field in kept if getattr(row, field) is None})


def _with_result(row: NamedResult, before: Sequence[NamedResult]) -> NamedResult:
    """Give a bare name the result of the one earlier row that can be the same person."""
    same = [each for each in before if each.may_be(row)]
    if row.votes or row.grade or len(same) != 1:
        return row
    return replace(row, voters=same[0].voters, votes=same[0].votes, abstained=same[0].abstained, grade=same[0].grade)
