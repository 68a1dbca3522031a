"""Makes one return of the rows that a file has about an office and a year."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import Any, cast

from django.utils.translation import gettext as _

from evaluation.base.roster.states import Level
from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.names import names_in
from evaluation.base.table_reader.rows import SHEET
from evaluation.cycle.result.sheets.grade_order import GRADE
from evaluation.cycle.result.sheets.questions import ask
from evaluation.outcomes.figures.returns import checks, columns
from evaluation.outcomes.figures.returns.completing import overlaps
from evaluation.outcomes.figures.returns.contents import (
    ORAL,
    WRITTEN,
    Contents,
    Counts,
    LevelFigures,
    NamedResult,
    UnnamedTotal,
)
from evaluation.outcomes.figures.returns.reading.offices import Offices, is_town
from evaluation.outcomes.figures.returns.reading.parts import row_in_words
from evaluation.outcomes.figures.returns.reading.tables import Row

_ONCE, _ADDED = "只算一次", "相加"
_ZERO, _UNKNOWN = "没有，按0计", "不掌握，留空"
_SEVERAL, _ONE = "是几名代表，分开计", "是一名代表"
_A_GRADE, _NO_GRADE = "是等次", "不是等次，该格不读取"
_OWN_CITY, _CITY_ABOVE = "本市（县级）", "上级市（设区的市）"
FIGURES = {
    column.field: column
    for column in (*columns.OFFICE_FIGURES, *columns.LEVEL_FIGURES, *columns.OF_ONE_LEVEL, columns.PRESENT)
} | {columns.GRADES_GIVEN.field: columns.GRADES_GIVEN}
_OF_OFFICE = tuple(column.field for column in columns.OFFICE_FIGURES)
_OF_LEVEL = tuple(column.field for column in columns.LEVEL_FIGURES)
_OF_ONE_LEVEL = {column.field: meaning for column, meaning in columns.OF_ONE_LEVEL.items()}


class OfficeRows:
    """The rows of one office and year."""

    def __init__(self, rows: Sequence[Row], findings: Findings, faulty: set[int]) -> None:
        self._findings, self._faulty = findings, faulty
        self._first_row = rows[0].row
        rows = [_with_known_grades(row, findings) for row in _with_dashes_read(rows, findings)]
        self.rows_of_figures: dict[tuple[str, str], int] = {}  # (level, field) → its row
        self._named = [_with_way_remarked(row) for row in rows if row.is_named]
        self._others = [row for row in rows if not row.is_named]
        if not any(row.figure(key) for row in self._others for key in (*_OF_LEVEL, *_OF_ONE_LEVEL)):
            self._named = list(map(_with_level_remarked, self._named))
        self._parts = list({id(row.part): row.part for row in rows}.values())

    def contents(self, office: str, year: int, offices: Offices) -> tuple[Contents, tuple[int, ...]]:
        """Make the return, with the row of each named result. A return without a level is asked which it has."""
        figures, self.rows_of_figures = self._figures()
        voters = figures.get(("", "voters"))
        named = self._named_results(office, voters)
        for key in ("problems_raised", "problems_solved"):
            if stated := [figure for row in self._named if (figure := row.figure(key)) is not None]:
                figures.setdefault(("", key), sum(stated))
        unnamed = tuple(self._unnamed_totals(office, voters, list(named.values())))
        unnamed += self._withhold(named)
        self._name_remarks()
        self._name_earlier_ratings(named)
        listed = [(row, replace(each, name=name)) for row, each in named.items() for name in self._names(row, each)]
        results = tuple(result for _row, result in listed)
        levels = [
            LevelFigures(level, **{key: figures.get((level, key)) for key in _OF_LEVEL})
            for level in dict.fromkeys(level for level, key in figures if key in _OF_LEVEL)
        ]
        unnamed = tuple(_with_withheld_counted(Contents(office, year, None, None, tuple(levels), results, unnamed)))
        contents = Contents(
            office,
            year,
            meetings=figures.get(("", "meetings")),
            voters=voters,
            levels=tuple(levels) or _counted(results, unnamed),
            named=results,
            unnamed=unnamed,
            problems_raised=figures.get(("", "problems_raised")),
            problems_solved=figures.get(("", "problems_solved")),
            missing=tuple(name for part in self._parts for name in part.missing),
        )
        if offices.is_city:
            contents = _with_own_city(contents, self._findings, self._first_row)
        contents = self._with_list_counted(contents)
        rows = (*self._named, *self._others)
        said = {row.text("level") for row in rows if "level" in row.values}  # a town without a roster says 不分层级
        is_by_names = all(row.reported is None for row in levels) and bool(results or not levels)
        is_half_said = is_by_names and any("level" not in row.values for row in self._named)
        is_stated = (
            all(row.level for row in contents.levels) or (any(said) and not is_half_said) or (said and not results)
        )
        if offices.levels and not is_stated:
            choices = {columns.LEVEL_WORDS[level]: level for level in (*offices.levels, "")}
            reason = _("The return has figures without a level. Of which level are these deputies?")
            if is_half_said:
                reason += _("If they differ, choose the lowest, or none: whom you confirm takes the roster's level.")
            first = next((row for row in rows if not row.text("level")), rows[0])
            if answer := ask(self._findings, "level", office, list(choices), at=(first.row, ""), reason=reason):
                contents = _at_level(contents, choices[answer], is_by_names=is_by_names)
                if choices[answer] == Level.TOWN and not results and not any(said):
                    has_level = any(row.level and row.reported is not None for row in levels)
                    contents = replace(contents, is_undivided=not has_level)
        return contents, tuple(row for row, _result in listed)

    def _with_list_counted(self, contents: Contents) -> Contents:
        """Fill in from the list how many reported, where the return leaves that blank.

        The list in a county's return holds only some of its towns' deputies, so nothing is filled in from it.
        """
        if {result.office for result in contents.named} != {contents.office}:
            return contents
        rows = {row.level: row for row in contents.levels}
        given = {row.level for row in contents.levels if row.reported is not None}
        counts = [row for row in _counted(contents.named, contents.unnamed) if not overlaps(row.level, given)]
        for count in counts:
            row = replace(rows.get(count.level, count), reported=count.reported)
            has_ways = row.orally is not None or row.in_writing is not None
            rows[count.level] = row if has_ways else replace(row, orally=count.orally, in_writing=count.in_writing)
            reason = _("The return does not say how many reported (%(level)s). Filled in from its list: %(count)s.")
            reason %= {"level": columns.LEVEL_WORDS[count.level], "count": count.reported}
            self._findings.warn("refused", self._named[0].row, columns.REPORTED.words[0], reason=reason)
        if counts and "" in rows and rows[""].reported is None:  # everybody on the list has a level
            rows[""] = replace(rows[""], reported=0)
        return replace(contents, levels=tuple(rows.values()))

    def _names(self, row: int, result: NamedResult) -> Sequence[str]:
        """Return the names in the row's cell, once somebody has said that they are several."""
        if not (names := names_in(result.name))[1:]:
            return [result.name]
        if result.votes or result.grade:
            reason = _("“%s” holds several names beside one result. Give each deputy a row.") % result.name
            self._findings.error("refused", row, columns.NAME.words[0], reason=reason)
            return [result.name]
        reason, at = _("“%s” stands in one cell. Are these several deputies?") % result.name, (row, "")
        answer = ask(self._findings, "names", result.name, (_SEVERAL, _ONE), at=at, reason=reason)
        return names if answer == _SEVERAL else [result.name]

    def _withhold(self, named: dict[int, NamedResult]) -> tuple[UnnamedTotal, ...]:
        """Take the result from each named row that says 不予公开, and return how many they are at each level."""
        withheld: Counter[tuple[str, str]] = Counter()
        for row in self._named:
            if row.row in named and columns.WITHHELD in row.text("remark") + row.text("grade"):
                result = named[row.row] = replace(named[row.row], votes=(), abstained=None, grade="")
                withheld[result.office, result.level] += 1
                self._name_withheld_votes(row)
        return tuple(UnnamedTotal(*whose, count, is_withheld=True) for whose, count in withheld.items())

    def _name_withheld_votes(self, row: Row) -> None:
        if row.votes or row.values.get("grades"):
            reason = _("This row is marked 不予公开, so its votes and grades are left out.")
            self._findings.warn("refused", row.row, columns.REMARK.words[0], reason=reason)

    def _name_earlier_ratings(self, named: dict[int, NamedResult]) -> None:
        earlier = checks.earlier_ratings(list(named.values()))
        for row, result in named.items():
            if result in earlier:
                reason = _("%s was rated twice. The sum counts the later result.") % result.name
                self._findings.warn("refused", row, columns.NAME.words[0], reason=reason)

    def _name_remarks(self) -> None:
        for row in (*self._named, *self._others):
            if (remark := row.text("remark")) not in {"", columns.WITHHELD}:
                self._findings.warn("remark_unread", row.row, columns.REMARK.words[0], words=remark[:120])

    def _figures(self) -> tuple[dict[tuple[str, str], int], dict[tuple[str, str], int]]:
        """(level, field) → the figure, and its row. The rows of a table are added up; two tables must agree."""
        cells: dict[tuple[int, str, str], list[Row]] = defaultdict(list)
        for row in self._others:
            for key in (*_OF_OFFICE, *_OF_LEVEL, *_OF_ONE_LEVEL):
                if row.figure(key) is not None:
                    cells[row.table, "" if key in _OF_OFFICE else row.text("level"), key].append(row)
        figures: dict[tuple[str, str], int] = {}
        rows: dict[tuple[str, str], int] = {}
        repeated: dict[int, int] = {}
        for (_table, of_row, field), own in cells.items():
            level, key = _OF_ONE_LEVEL.get(field, (of_row, field))
            first: dict[tuple[str, str], Row] = {}
            for row in own:
                if (earlier := first.setdefault((row.office, row.text("level")), row)) is not row:
                    repeated.setdefault(row.row, earlier.row)
            figure = self._added(list(first.values()), field)
            if figures.setdefault((level, key), figure) != figure:
                repeated.setdefault(own[0].row, rows[level, key])
            rows.setdefault((level, key), own[0].row)
        for row_number, earlier_row in repeated.items():
            self._refuse_repeat(row_number, earlier_row)
        self._drop_sums_of_levels(figures)
        return figures, rows

    def _drop_sums_of_levels(self, figures: dict[tuple[str, str], int]) -> None:
        """代表总数 beside 县代表总数 and 镇代表总数 counts the same people; only what is left over has no level."""
        for key in _OF_LEVEL:
            fields = [field for field, meaning in _OF_ONE_LEVEL.items() if meaning[1] == key]
            by_level = sum(row.figure(field) or 0 for row in self._others for field in fields)
            if by_level and (rest := figures.pop(("", key), 0) - by_level) > 0:
                figures["", key] = rest

    def _refuse_repeat(self, row: int, earlier: int) -> None:
        reason = _(
            "This office's figures stand twice in the file, first in %s. Keep only those that count, or add a column "
            "姓名 if the rows are deputies."
        )
        self._findings.error("refused", row, reason=reason % row_in_words(earlier, self._findings))

    def _added(self, rows: Sequence[Row], key: str) -> int:
        """A text file knows no merged cells, so a figure for all levels may stand in the row of each."""
        figures = [row.figure(key) or 0 for row in rows]
        if len(rows) > 1 and len({row.office for row in rows}) == len(set(figures)) == 1 and figures[0]:
            word = FIGURES[key].words[0]
            reason = _("“%(column)s” is %(figure)s in several rows. Is it one figure for all, or are they added up?")
            reason %= {"column": word, "figure": figures[0]}
            if ask(self._findings, "same", word, (_ONCE, _ADDED), at=(rows[0].row, word), reason=reason) != _ADDED:
                return figures[0]
        return sum(figures)

    def _named_results(self, office: str, all_voters: int | None) -> dict[int, NamedResult]:
        results: dict[int, NamedResult] = {}
        first: dict[tuple[object, ...], int] = {}
        for row in self._named:
            label = columns.read_figure(row.part.labels.get("present", (0, ""))[1])
            heads = [figure for key in ("present", "issued", "returned") if (figure := row.figure(key)) is not None]
            ticked = ORAL if row.values.get("orally") else WRITTEN if row.values.get("in_writing") else ""
            result = NamedResult(
                _row_office(row, office),
                row.text("name"),
                row.text("level"),
                row.text("constituency"),
                row.text("delivery") or ticked,
                day if isinstance(day := row.values.get("day"), date) else None,
                heads[0] if heads else label,
                row.votes,
                row.figure("abstained"),
                row.text("grade"),
            )
            self._check_votes(row, min(heads) if heads else all_voters if label is None else label)
            earlier = first.setdefault(
                (result.office, result.name, result.level, result.constituency, result.day), row.row
            )
            about: dict[str, str | int] = {"name": result.name, "first": earlier % SHEET}
            if earlier == row.row:
                results[row.row] = result
            elif results[earlier] == result:
                self._findings.warn("repeat_identical", row.row, columns.NAME.words[0], **about)
            else:
                reason = _(
                    "%(name)s is listed twice with different figures, first in %(row)s. Keep the row that counts, or "
                    "give each its day or constituency."
                )
                reason %= {"name": result.name, "row": row_in_words(earlier, self._findings)}
                self._findings.error("refused", row.row, columns.NAME.words[0], reason=reason)
        return results

    def _check_votes(self, row: Row, voters: int | None) -> None:
        if row.row in self._faulty or not row.votes:
            return
        votes = sum(count for _grade, count in row.votes)
        with_abstained = votes + (row.figure("abstained") or 0)
        cast_in_all = with_abstained + (row.figure("invalid") or 0)
        if reason := checks.too_many_votes(cast_in_all, voters):
            self._findings.error("refused", row.row, reason=reason)
        if (total := row.figure("total")) not in {None, votes, with_abstained, cast_in_all}:
            reason = _("The figures add up to %(added)s, but the total says %(stated)s. Check them on the sheet.")
            reason %= {"added": cast_in_all, "stated": total}
            self._findings.error("refused", row.row, columns.ROW_TOTAL.words[0], reason=reason)

    def _unnamed_totals(self, office: str, voters: int | None, named: Sequence[NamedResult]) -> Iterator[UnnamedTotal]:
        """Votes in a table without 不具名人数 are those of all deputies, and so must equal any named rows."""
        first: dict[tuple[object, ...], Row] = {}
        for row in self._others:
            deputies, grades = row.figure("unnamed"), cast("Counts", row.values.get("grades", ()))
            is_withheld = columns.WITHHELD in row.text("remark")
            if not (row.votes or grades or deputies or is_withheld) or deputies == 0 == sum(dict(row.votes).values()):
                continue
            total = UnnamedTotal(_row_office(row, office), row.text("level"), deputies or _reported(row))
            if is_withheld:
                total = replace(total, is_withheld=True)
                self._name_withheld_votes(row)
            else:
                total = replace(total, votes=row.votes, abstained=row.figure("abstained"), grades=grades)
            if total.votes and not grades and sum(dict(row.votes).values()) == total.deputies:  # people, not votes
                total = replace(total, votes=(), grades=row.votes)
            listed = [each for each in named if each.office == total.office and total.level in {"", each.level}]
            rated = [each for each in listed if each.votes]
            if deputies is None and not row.part.format and rated:
                self._compare(row, total, rated)
                continue
            if self._repeats(row, total, rated):
                continue
            if (earlier := first.setdefault((total.office, total.level, total.scale), row)).table != row.table:
                self._refuse_repeat(row.row, earlier.row)
            self._check_votes(row, voters * total.deputies if voters is not None and total.deputies else None)
            if grades:
                self.rows_of_figures[total.level, "grades"] = row.row
            if reason := checks.too_few_grades(total):
                self._findings.warn("refused", row.row, columns.GRADES_GIVEN.words[0], reason=reason)
            yield total

    def _repeats(self, row: Row, total: UnnamedTotal, rated: Sequence[NamedResult]) -> bool:
        """Whether somebody says that it is the sum of the named rows again. They are asked if it equals that."""
        added = tuple((grade, sum(dict(each.votes).get(grade, 0) for each in rated)) for grade in total.scale)
        if not total.votes or added != total.votes or total.deputies not in {None, len(rated)}:
            return False
        votes = "、".join(f"{grade} {count}" for grade, count in total.votes)
        reason = _("The unnamed votes (%s) equal the sum of the named rows. Are they the same votes, or added to them?")
        at = (row.row, total.scale[0])
        return ask(self._findings, "repeat", votes, (_ONCE, _ADDED), at=at, reason=reason % votes) == _ONCE

    def _compare(self, row: Row, total: UnnamedTotal, listed: Sequence[NamedResult]) -> None:
        for grade, stated in total.votes:
            if (added := sum(dict(each.votes).get(grade, 0) for each in listed)) != stated:
                reason = _("The figures add up to %(added)s, but the total says %(stated)s. Check them on the sheet.")
                self._findings.error("refused", row.row, grade, reason=reason % {"added": added, "stated": stated})


def _with_withheld_counted(contents: Contents) -> Iterator[UnnamedTotal]:
    """不予公开 without a number stands for all who reported and are in no other result."""
    for total in contents.unnamed:
        named = [row for row in contents.named if _is_beside(row, total)]
        others = [row for row in contents.unnamed if row is not total and _is_beside(row, total)]
        if total.deputies or not total.is_withheld or not all(row.deputies for row in others):
            yield total
            continue
        levels = [row for row in contents.levels if total.office == contents.office and total.level in {"", row.level}]
        reported = max(checks.persons_in(named), sum(row.reported or 0 for row in levels))
        rated = checks.persons_in([row for row in named if row.votes or row.grade])
        rest = reported - rated - sum(row.deputies or 0 for row in others)
        if rest > 0:
            yield replace(total, deputies=rest)
        elif not any(row.is_withheld for row in others):
            yield total


def _is_beside(row: NamedResult | UnnamedTotal, total: UnnamedTotal) -> bool:
    return row.office == total.office and (row.level == total.level or not (row.level and total.level))


def _with_way_remarked(row: Row) -> Row:
    way = {"书面": WRITTEN, "口头": ORAL}.get(row.text("remark").removesuffix("述职"))
    return replace(row, values={"delivery": way, **row.values, "remark": ""}) if way else row


def _with_level_remarked(row: Row) -> Row:
    level = "level" not in row.values and row.level_remarked
    return replace(row, values={**row.values, "level": level, "remark": ""}) if level else row


def _with_own_city(contents: Contents, findings: Findings, row: int) -> Contents:
    """In a county-level city, ask which city's deputies a return means, unless it counts both kinds."""
    levels = {each.level for rows in (contents.levels, contents.named, contents.unnamed) for each in rows}
    if Level.CITY not in levels or {Level.CITY, Level.COUNTY} <= {row.level for row in contents.levels}:
        return contents
    reason = _("The return has deputies of a city. Are they yours, or those of the city above?")
    if ask(findings, "city", contents.office, (_OWN_CITY, _CITY_ABOVE), at=(row, ""), reason=reason) != _OWN_CITY:
        return contents
    moved: dict[str, Any] = {
        name: tuple(
            replace(each, level="county") if each.level == Level.CITY else each for each in getattr(contents, name)
        )
        for name in ("levels", "named", "unnamed")
    }
    return replace(contents, **moved)


def _at_level(contents: Contents, level: str, *, is_by_names: bool) -> Contents:
    """Put the figures without a level at this one, and the names and results too unless another's may hold them."""
    same = [row for row in contents.levels if row.level in {"", level}]
    stated = {key: [figure for row in same if (figure := getattr(row, key)) is not None] for key in _OF_LEVEL}
    merged = LevelFigures(level, **{key: sum(figures) for key, figures in stated.items() if figures})
    others = [row for row in contents.levels if row not in same]
    if others and not is_by_names:
        return replace(contents, levels=(*others, merged))
    named = tuple(replace(row, level=row.level or level) for row in contents.named)
    unnamed = tuple(replace(row, level=row.level or level) for row in contents.unnamed)
    return replace(contents, levels=(*others, merged), named=named, unnamed=unnamed)


def _with_dashes_read(rows: Sequence[Row], findings: Findings) -> Sequence[Row]:
    """A dash is 0 or unknown. One answer holds for the whole file."""
    if not (dashed := [row for row in rows if row.dashes]):
        return rows
    words = list(dict.fromkeys(squeezed(word) for row in dashed for _field, word in row.dashes))
    reason = _("There is a dash under %(columns)s, in row %(rows)s. Does a dash mean none, or unknown?")
    reason %= {"columns": "、".join(words), "rows": "、".join(str(row.row % SHEET) for row in dashed[:20])}
    if ask(findings, "dash", "", (_ZERO, _UNKNOWN), at=(dashed[0].row, words[0]), reason=reason) != _ZERO:
        return rows
    return [replace(row, values={**dict.fromkeys(dict(row.dashes), 0), **row.values}) for row in rows]


def _with_known_grades(row: Row, findings: Findings) -> Row:
    """Ask about a word that is neither a usual grade nor one of the ballot's: 缺席 may stand under 等次."""
    column = columns.GRADE_GIVEN if row.is_named else columns.GRADES_GIVEN
    for word in (row.text("grade"), *dict(cast("Counts", row.values.get("grades", ())))):
        if not word or GRADE.fullmatch(word) or word in dict(row.votes) or columns.WITHHELD in word:
            continue
        reason, at = _("“%s” is not a usual grade. Is it one?") % word, (row.row, column.words[0])
        if ask(findings, "grade", word, (_A_GRADE, _NO_GRADE), at=at, reason=reason) != _A_GRADE:
            return replace(row, values={key: value for key, value in row.values.items() if key != column.field})
    return row


def _reported(row: Row) -> int | None:
    by_level = (row.figure(field) or 0 for field, (_level, key) in _OF_ONE_LEVEL.items() if key == "reported")
    return sum(by_level) or None if row.figure("reported") is None else row.figure("reported")


def _row_office(row: Row, sender: str) -> str:
    """Only in a county's return is it another than the sender."""
    is_whole = row.office and row.part.office == sender != row.office and not is_town(sender)
    return row.text("office") if is_whole else sender


def _counted(named: Sequence[NamedResult], unnamed: Sequence[UnnamedTotal]) -> tuple[LevelFigures, ...]:
    """Where an office only lists its results, those are the deputies who reported.

    A name without a result is taken to be among the unnamed, as far as there are any.
    """
    if any(total.deputies is None for total in unnamed):
        return ()
    people = {(each.level, each.office, each.name, each.constituency): each.delivery for each in named}
    ways: dict[str, Counter[str]] = defaultdict(Counter)
    for (level, *_person), delivery in people.items():
        ways[level][delivery] += 1
    rated = {(each.level, each.office, each.name, each.constituency) for each in named if each.votes or each.grade}
    bare = Counter(level for level, *_person in people.keys() - rated)
    for total in sorted(unnamed, key=lambda total: not total.level):
        rest = total.deputies or 0
        for level in [total.level] if total.level else sorted(bare):
            among = min(rest, bare[level])
            bare[level], rest = bare[level] - among, rest - among
        if rest:
            ways[total.level][""] += rest
    return tuple(
        LevelFigures(level, None, way.total(), *((None, None) if way[""] else (way[ORAL], way[WRITTEN])))
        for level, way in ways.items()
    )
