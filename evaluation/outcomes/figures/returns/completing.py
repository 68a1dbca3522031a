"""An office may send its year in parts: totals, a list of names, one file for each meeting.

Joined, the later part wins wherever it says something, and nobody who is named in either is lost.
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import fields, replace

from evaluation.base.roster.states import Level
from evaluation.outcomes.figures.returns import columns
from evaluation.outcomes.figures.returns.checks import persons_in
from evaluation.outcomes.figures.returns.contents import (
    ORAL,
    WRITTEN,
    Contents,
    LevelFigures,
    NamedResult,
    UnnamedTotal,
    without_result,
)

LEVELS_IN_DOUBT = frozenset({"", Level.TOWN})  # what a plain list is taken in at, whoever is on it
_Result = NamedResult | UnnamedTotal
_WAYS = (columns.ORALLY, columns.IN_WRITING)
_DETAILS = {"constituency": columns.CONSTITUENCY, "delivery": columns.DELIVERY, "day": columns.DAY}
_OF_A_RESULT = {"voters": "参评人数", "votes": "票数", "abstained": "弃权", "grade": "等次"}


def lacking(later: Contents, earlier: Contents) -> list[str]:
    """Name what would be lost if `later` replaced `earlier`, in the words of the blank."""
    earlier = _with_levels_corrected(earlier, later)
    words = [
        column.words[0]
        for column in columns.OFFICE_FIGURES
        if getattr(later, column.field) is None and getattr(earlier, column.field) is not None
    ]
    for before in earlier.levels:
        now = [row for row in later.levels if overlaps(before.level, [row.level])]
        words += [
            f"{columns.LEVEL_WORDS[before.level] * bool(before.level)}{column.words[0]}"
            for column in columns.LEVEL_FIGURES
            if getattr(before, column.field)
            and all(getattr(row, column.field) is None for row in now)
            and (column not in _WAYS or any(row.reported == before.reported for row in now))
        ]
    if names := [row.name for row in earlier.named if not any(map(row.may_be, later.named))]:
        words.append(f"述职代表名单（{'、'.join(dict.fromkeys(names))}）")
    words += [
        column.words[0]
        for field, column in _DETAILS.items()
        if later.named
        and any(getattr(row, field) for row in earlier.named)
        and not any(getattr(row, field) for row in later.named)
    ]
    words += _lacking_in_results(later, earlier)
    lost = _size(_results(earlier)) - min(_size(_beside(earlier, later)), _size(_beside(later, earlier)))
    return words + [f"{lost}人的测评结果"] * (lost > 0)


def _lacking_in_results(later: Contents, earlier: Contents) -> list[str]:
    """Name the columns that the earlier results by name have, and none of the later ones."""
    now, before = ([row for row in each.named if row.votes or row.grade] for each in (later, earlier))
    unsaid = [field for field in _OF_A_RESULT if now and all(getattr(row, field) in {None, "", ()} for row in now)]
    return [_OF_A_RESULT[field] for field in unsaid if any(getattr(row, field) for row in before)]


def completed(later: Contents, earlier: Contents) -> Contents | None:
    """Return `later` with what only `earlier` says. None: one counts by level and the other does not."""
    earlier = _with_levels_corrected(earlier, later)
    later, earlier = _divided(later, earlier), _divided(earlier, later)
    later, earlier = _without_total_of(later, earlier.named), _without_total_of(earlier, later.named)
    if len({bool(row.level) for row in (*later.levels, *earlier.levels)}) > 1:
        return None
    counted = {row.level for row in later.levels if _is_only_counted(row, later)}
    has_total = any(row.reported is not None and row.level not in counted for row in later.levels)
    if (loser := giving_way(later, earlier)) is later:
        later = _without(later, _beside(later, earlier))
    elif loser is earlier:
        earlier = _without(earlier, _beside(earlier, later))
    named = _by_person(later.named, earlier.named)
    levels = {row.level: row for row in earlier.levels}
    for row in later.levels:
        before = levels.get(row.level, row)
        is_part = row.level in counted
        levels[row.level] = _level_completed(_recounted(row, before, named) if is_part else row, before)
    blank = [column.field for column in columns.OFFICE_FIGURES if getattr(later, column.field) is None]
    return replace(
        later,
        levels=tuple(levels.values()),
        named=named,
        unnamed=(*later.unnamed, *earlier.unnamed),
        is_undivided=(later if has_total else earlier).is_undivided,
        **{field: getattr(earlier, field) for field in blank},
    )


def _divided(contents: Contents, listing: Contents) -> Contents:
    """Move the deputies of other levels whom `listing` names out of an undivided total, to their own levels."""
    levels = {row.level: row for row in contents.levels}
    total = levels.get(Level.TOWN)
    if not (contents.is_undivided and total and total.reported):
        return contents
    named = _by_person(listing.named, contents.named)
    stated = {row.level: row.reported or 0 for row in listing.levels}
    rest = total
    for level in sorted({row.level for row in listing.named} - LEVELS_IN_DOUBT):
        before = levels.get(level, LevelFigures(level))
        least = LevelFigures(level, reported=max(stated.get(level, 0), before.reported or 0))
        share = _with_only_way(_recounted(least, least, named), total)
        if share.reported != before.reported:
            levels[level] = _level_completed(share, before)
            rest = _less(rest, share, before)
    if rest is total:
        return contents
    if (rest.reported or 0) < (listed := persons_in([row for row in named if row.level == total.level])):
        rest = replace(rest, reported=listed, orally=None, in_writing=None)
    if (rest.reported_in_term or 0) < (rest.reported or 0):
        rest = replace(rest, reported_in_term=None)
    levels[total.level] = rest
    unnamed = tuple(replace(row, level="") if row.level == total.level else row for row in contents.unnamed)
    return replace(contents, levels=tuple(levels.values()), unnamed=unnamed)


def _with_only_way(share: LevelFigures, total: LevelFigures) -> LevelFigures:
    """Where all of a total reported in one way, give that way to a share of it that states none."""
    if share.orally is not None or total.reported not in {total.orally, total.in_writing}:
        return share
    return replace(share, orally=total.orally and share.reported, in_writing=total.in_writing and share.reported)


def _less(total: LevelFigures, share: LevelFigures, before: LevelFigures) -> LevelFigures:
    """Take from `total` what another level's `share` has gained since `before`. What cannot be told is unknown."""

    def left(figure: int | None, field: str) -> int | None:
        now, then = getattr(share, field), getattr(before, field) if before.reported else 0
        return None if figure is None or None in {now, then} else max(figure - int(now - then), 0)

    reported, in_term = left(total.reported, "reported"), left(total.reported_in_term, "reported")
    orally, in_writing = left(total.orally, "orally"), left(total.in_writing, "in_writing")
    return LevelFigures(total.level, total.deputies, reported, orally, in_writing, in_term)


def _without_total_of(contents: Contents, named: Sequence[NamedResult]) -> Contents:
    """One undivided total that equals a list's length counts that list, which says better who is of which level."""
    totals = [row for row in contents.levels if row.reported is not None]
    if contents.named or [row.reported for row in totals] != [persons_in(named)]:
        return contents
    (total,) = totals
    others = persons_in([row for row in named if row.level not in {"", total.level}])
    if not others or total.level not in LEVELS_IN_DOUBT:
        return contents
    in_term = total.reported_in_term and max(total.reported_in_term - others, 0)
    rest = LevelFigures(total.level, total.deputies, reported_in_term=in_term)
    levels = (rest if row is total else row for row in contents.levels)
    return replace(contents, levels=tuple(row for row in levels if row != LevelFigures(row.level)))


def left_the_list(later: Contents, earlier: Contents) -> list[NamedResult]:
    """Return the rows of `earlier` whose level `later` has a list of, without them."""
    levels = {row.level for row in later.named}
    return [row for row in earlier.named if overlaps(row.level, levels) and not any(map(row.may_be, later.named))]


def without_rows(contents: Contents, rows: Collection[NamedResult], coming: Sequence[NamedResult] = ()) -> Contents:
    """Take the rows out, also of a level's figures that count its names. Those `coming` may take their places."""
    named = tuple(row for row in contents.named if row not in rows)
    levels = (
        _recounted(LevelFigures(row.level), LevelFigures(row.level), named)
        if _is_only_counted(row, contents)
        else _lowered(row, contents, (*named, *coming))
        for row in contents.levels
    )
    return replace(contents, named=named, levels=tuple(levels))


def at_levels(contents: Contents, levels: Mapping[int, str]) -> Contents:
    """Put the named rows at these positions at these levels, where both levels' figures only count the names."""
    seats = {row.level: row.deputies for row in contents.levels if row.level and row.deputies is not None}
    rest = (replace(row, deputies=None) if row.level else row for row in contents.levels)
    fixed = {row.level for row in rest if row != LevelFigures(row.level) and not _is_only_counted(row, contents)}
    fixed |= {total.level for total in contents.unnamed if total.level}
    named, changed = list(contents.named), set[str]()
    for at, level in levels.items():
        if level != named[at].level and fixed.isdisjoint(both := {level, named[at].level}):
            named[at], changed = replace(named[at], level=level), changed | both
    figures = [row for row in contents.levels if row.level not in changed]
    blanks = map(LevelFigures, sorted(changed & {*seats, *(row.level for row in named)}))
    figures += [replace(_recounted(blank, blank, named), deputies=seats.get(blank.level)) for blank in blanks]
    moved = [row for row in named if row not in contents.named] if contents.parts else []
    parts = tuple(at_levels_of(part, moved) for part in contents.parts)
    return replace(contents, named=tuple(named), levels=tuple(figures), parts=parts)


def at_levels_of(contents: Contents, rows: Collection[NamedResult]) -> Contents:
    """Put each of these people, who are named in another return, at the level that they have there."""
    levels = {}
    for row in rows:
        person = replace(row, level="")
        places = [at for at, each in enumerate(contents.named) if person.may_be(each)]
        if len(places) == 1 and contents.named[places[0]].level in LEVELS_IN_DOUBT:
            levels[places[0]] = row.level
    return at_levels(contents, levels)


def _with_levels_corrected(earlier: Contents, later: Contents) -> Contents:
    """The very same names at other levels are the same people."""
    if [row.name for row in earlier.named] != [row.name for row in later.named]:
        return earlier
    return at_levels(earlier, {at: row.level for at, row in enumerate(later.named) if row.level})


def respelt(earlier: Contents, later: Contents, roster_names: Mapping[NamedResult, str]) -> Contents:
    """Give a confirmed row of `earlier` its name on the roster, where only `later` has that name, in its place."""
    renamed = {row: replace(row, name=roster_names.get(row, row.name)) for row in left_the_list(later, earlier)}
    new = [row for row in later.named if not any(map(row.may_be, earlier.named))]
    corrected = {before: row for before, row in renamed.items() if any(map(row.may_be, new))}
    return replace(earlier, named=tuple(corrected.get(row, row) for row in earlier.named))


def giving_way(later: Contents, earlier: Contents) -> Contents | None:
    """Return the part whose results are dropped, because one part has a total that may hold the other's.

    Those of more deputies count; of as many, the later ones, unless they only add the earlier ones up.
    A later part that withholds more always counts: it does not say whose results it withholds.
    """
    new, old = _divided(later, earlier), _divided(earlier, later)
    now, before = _beside(new, old), _beside(old, new)
    if _withheld(now) > _withheld(before):
        return earlier
    rated = [row for row in before if isinstance(row, NamedResult)]
    corrects_by_name = all(isinstance(row, NamedResult) and any(map(row.may_be, rated)) for row in now)
    if corrects_by_name or all(isinstance(row, NamedResult) for row in (*now, *before)):
        return None
    only_adds_up = all(isinstance(row, UnnamedTotal) for row in now) and _says_no_more(now, before)
    return later if only_adds_up or _size(now) < _size(before) else earlier


def overlaps(level: str, levels: Collection[str]) -> bool:
    """Tell whether a level may be among these. An empty level stands for any."""
    return bool(levels) and (not level or level in levels or "" in levels)


def _results(contents: Contents) -> list[_Result]:
    return [*(row for row in contents.named if row.votes or row.grade), *contents.unnamed]


def _beside(contents: Contents, other: Contents) -> list[_Result]:
    """Return its results of the levels of which `other` has results too."""
    levels = {row.level for row in _results(other)}
    return [row for row in _results(contents) if overlaps(row.level, levels)]


def _size(results: Sequence[_Result]) -> int:
    return sum((row.deputies or 1) if isinstance(row, UnnamedTotal) else 1 for row in results)


def _withheld(results: Sequence[_Result]) -> int:
    return _size([row for row in results if isinstance(row, UnnamedTotal) and row.is_withheld])


def _without(contents: Contents, results: Sequence[_Result]) -> Contents:
    named = tuple(without_result(row) if row in results else row for row in contents.named)
    return replace(contents, named=named, unnamed=tuple(row for row in contents.unnamed if row not in results))


def _says_no_more(now: Sequence[_Result], before: Sequence[_Result]) -> bool:
    def votes(rows: Sequence[_Result]) -> Counter[str]:
        return sum((Counter(dict(row.votes)) for row in rows), Counter[str]())

    def grades(rows: Sequence[_Result]) -> Counter[str]:
        each = (dict(row.grades) if isinstance(row, UnnamedTotal) else {row.grade: 1} for row in rows)
        return sum(map(Counter, each), Counter[str]())

    return (not votes(now) or votes(now) == votes(before)) and grades(now) <= grades(before)


def _by_person(later: Sequence[NamedResult], earlier: Sequence[NamedResult]) -> tuple[NamedResult, ...]:
    """Make one row of two that can only be of one report, in the earlier one's place."""

    def is_same(row: NamedResult, other: NamedResult) -> bool:
        return row.may_be(other) and (row.day == other.day or not (row.day and other.day))

    rows, added = list(earlier), []
    for row in later:
        places = [place for place, before in enumerate(earlier) if is_same(row, before)]
        if len(places) == 1 and sum(is_same(other, earlier[places[0]]) for other in later) == 1:
            rows[places[0]] = _row_completed(row, earlier[places[0]])
        elif row not in earlier:
            added.append(row)
    return (*rows, *added)


def _row_completed(row: NamedResult, before: NamedResult) -> NamedResult:
    """A result that differs, in its votes or else in its grade, is taken whole from the later row."""
    kept = [field.name for field in fields(row)]
    now, then = (row.votes, before.votes) if row.votes else (row.grade, before.grade)
    if now and then and now != then:
        kept = ["level", *_DETAILS]
    return replace(row, **{name: getattr(before, name) for name in kept if getattr(row, name) in {None, "", ()}})


def _is_only_counted(row: LevelFigures, contents: Contents) -> bool:
    """Tell whether a level's figures may be no more than the number of names in a list."""
    names = sum(each.level == row.level for each in contents.named)
    return row.deputies is None and row.reported_in_term is None and 0 < (row.reported or 0) <= names


def _recounted(row: LevelFigures, before: LevelFigures, named: Sequence[NamedResult]) -> LevelFigures:
    """A list may be a part, so it never lowers the number of those who reported."""
    listed = [each for each in named if each.level == row.level]
    reported, ways = max(persons_in(listed), before.reported or 0), Counter(each.delivery for each in listed)
    if len(listed) == reported and not ways[""]:
        return LevelFigures(row.level, None, reported, ways[ORAL], ways[WRITTEN])
    return row if reported == row.reported else LevelFigures(row.level, reported=reported)


def _lowered(row: LevelFigures, contents: Contents, named: Sequence[NamedResult]) -> LevelFigures:
    """Lower a number of reports that equals the list's length to `named`, but not below those who are rated."""
    before, now = ([each for each in rows if each.level == row.level] for rows in (contents.named, named))
    kept = replace(contents, named=tuple(each for each in before if each in now))
    reported = max(persons_in(now), _size([each for each in _results(kept) if overlaps(each.level, [row.level])]))
    if not reported < persons_in(before) == row.reported:
        return row
    all_or_none: dict[int | None, int] = {row.reported: reported, 0: 0}
    orally, in_writing = all_or_none.get(row.orally), all_or_none.get(row.in_writing)
    # A larger figure for the term holds earlier years, in which the same deputy may have reported.
    in_term = reported if row.reported_in_term == row.reported else row.reported_in_term
    return replace(row, reported=reported, orally=orally, in_writing=in_writing, reported_in_term=in_term)


def _level_completed(row: LevelFigures, before: LevelFigures) -> LevelFigures:
    """How many reported in which way holds only for the same number of reports."""
    is_same = row.reported in {None, before.reported} and row.orally is None and row.in_writing is None
    kept = [column.field for column in columns.LEVEL_FIGURES if is_same or column not in _WAYS]
    return replace(row, **{field: getattr(before, field) for field in kept if getattr(row, field) is None})
