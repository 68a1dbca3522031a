"""Reads score sheets: a row for each ballot and subject, with 票号, 对象, perhaps 类别, then the criteria."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction

from django.utils.translation import gettext as _

from documents.spelling import comparable
from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.layouts import Column, Layout
from evaluation.base.table_reader.lists import Lists, SheetList
from evaluation.base.table_reader.rows import SHEET
from evaluation.base.table_reader.sheets import Sheet
from evaluation.cycle.result.sheets import score_ballots
from evaluation.cycle.result.sheets.columns import PASSED, SUBJECT, UNCLEAR, check_present, counted_places, read_columns
from evaluation.cycle.result.sheets.notes import NOTE, Note, StatedBallots, cover_notes, notes_of, stated_ballots
from evaluation.cycle.result.sheets.questions import (
    UNKNOWN,
    Expected,
    ask,
    copies_among,
    faulty_rows,
    place_of,
)
from evaluation.cycle.result.sheets.score_across import ACROSS, with_column_of_names
from evaluation.cycle.result.sheets.score_ballots import ScoredRow, by_ballot
from evaluation.cycle.result.sheets.score_header import (
    KNOWN,
    TOTAL,
    ScoreColumn,
    criteria_of,
    prepared,
    read_score,
    roles_in,
)
from evaluation.cycle.result.sheets.score_rows import RowReader
from voting.count.scoring import rounded

_MEAN = r"(?:最终|综合)?(?:平均得?分?|均分)|(?:最终|综合)得分"


@dataclass(frozen=True, slots=True)
class ScoreSheets:
    """`means`: the office's own mean score for a name, as it is written, with its row."""

    rows: list[ScoredRow]
    criteria: list[ScoreColumn] = field(default_factory=list)
    stated: StatedBallots = field(default_factory=StatedBallots)
    means: dict[str, tuple[int, str]] = field(default_factory=dict)


def agrees(written: str, score: Fraction) -> bool:
    """Whether the office's figure is this score, to as many decimals as it gives."""
    digits = min(len(written.partition(".")[2]), len("00"))
    return rounded(read_score(written) or 0, digits) == rounded(score, digits)


def layout_for(expected: Expected) -> Layout:
    """What a column can be said to hold."""
    known = [column for column in KNOWN.columns if column.field != "deduction" or not expected.is_ballot]
    criteria = (Column(name, (name,), read=read_score) for name in expected.columns if expected.is_ballot)
    return Layout("scores", (*known, *criteria), people=False)


def has_score_sheet(sheets: Sequence[Sheet]) -> bool:
    sheets = [replace(sheet, cells=with_column_of_names(sheet.cells, ())) for sheet in sheets]
    return any(
        "ballot" in listed.header.fields for listed in Lists(sheets, KNOWN.names({}), KNOWN.like, answers={}).offered
    )


def read_score_sheets(sheets: Sequence[Sheet], findings: Findings, expected: Expected) -> ScoreSheets:
    sheets = [replace(sheet, cells=prepared(with_column_of_names(sheet.cells, expected.subjects))) for sheet in sheets]
    known = layout_for(expected)
    lists = Lists(sheets, known.names(findings.answers), known.like, answers=findings.answers)
    taken = [listed for listed in lists.offered if "ballot" in listed.header.fields]
    lists.account(taken, findings)
    if not taken:
        findings.error(
            "refused", 0, reason=_("This table needs the columns 票号 and 对象, and one for each criterion.")
        )
        return ScoreSheets([])
    cover = cover_notes(sheets, lists, findings)
    read = {listed.header.row: _read_list(listed, cover, expected, findings) for listed in taken}
    criteria = read[taken[0].header.row].criteria
    for row, own in read.items():
        if own.criteria and {(each.name, each.weight) for each in own.criteria} != {
            (c.name, c.weight) for c in criteria
        }:
            reason = _("This table has other criteria than the first. Count it in a file of its own.")
            findings.error("refused", row, reason=reason)
    entries = {
        row: [(each.ballot, (each.subject, each.group, *sorted(each.scores.items()))) for each in own.rows]
        for row, own in read.items()
        if len(read) > 1
    }
    copies = copies_among(entries, findings)
    read = {row: own for row, own in read.items() if row not in copies}
    is_whole = not faulty_rows(findings)  # else rows are missing, and nothing can be said of the ballots
    rows = score_ballots.in_shared_boxes([row for own in read.values() for row in own.rows])
    rows = score_ballots.without_repeats(score_ballots.with_names_settled(rows, expected, findings), findings)
    rows = score_ballots.with_remarks_applied(rows, findings)
    stated = [own.stated for own in read.values()]
    if is_whole:
        _check_stated(rows, {row: own.stated for row, own in read.items()}, findings)
        _check_stated(rows, {0: stated_ballots(cover, findings)}, findings)
    rows = _of_group(rows, expected, findings)
    if not faulty_rows(findings):
        rows = score_ballots.with_gaps_filled(rows, expected, findings)
    if not rows and not faulty_rows(findings):
        findings.error("no_rows", 0)
    means = dict(_summary_means(listed for listed in lists.offered if "ballot" not in listed.header.fields))
    means |= {name: mean for own in read.values() if len(read) == 1 for name, mean in own.means.items()}
    return ScoreSheets(rows, criteria, stated[0] if len(stated) == 1 else StatedBallots(), means)


def _of_group(rows: list[ScoredRow], expected: Expected, findings: Findings) -> list[ScoredRow]:
    groups = {row.group for row in rows} - {""}
    if not expected.group or not groups:
        return rows
    about = {"group": expected.group, "groups": "、".join(sorted(groups))}
    if squeezed(expected.group) not in groups:
        findings.error(
            "refused", 0, reason=_("This meeting counts “%(group)s”, but the table has only %(groups)s.") % about
        )
    elif len(groups) > 1:
        findings.warn("refused", 0, reason=_("The table has %(groups)s. This meeting counts only “%(group)s”.") % about)
    return [row for row in rows if row.group == squeezed(expected.group)]


def _check_stated(rows: list[ScoredRow], stated: dict[int, StatedBallots], findings: Findings) -> None:
    """A figure on one sheet may be about that sheet or about all. Void ballots may have been left untyped."""
    ballots = list(by_ballot(rows).values())
    for header, figures in stated.items():
        here = [own for own in ballots if not header or any(row.row // SHEET == header // SHEET for row in own)]
        counts = {"收回": {len(ballots), len(here)}} if figures.returned is not None else {}
        if figures.void is not None:
            counts["无效"] = {sum(all(row.is_invalid for row in own) for own in some) for some in (ballots, here)}
        if figures.issued is not None and figures.issued < len(here):
            counts["发出"] = {len(here)}
        for label, counted in counts.items():
            figure = {"收回": figures.returned, "无效": figures.void, "发出": figures.issued}[label]
            if figure not in counted:
                reason = _("The file states %(stated)s for “%(label)s”, but its rows give %(count)s. Check both.")
                reason %= {"stated": figure, "label": label, "count": min(counted) if header else max(counted)}
                topic, at = place_of(header, findings) + label, (figures.row or header, "")
                ask(findings, "figure", topic, ("以各行为准",), at=at, reason=reason)


def _summary_means(lists: Iterable[SheetList]) -> Iterator[tuple[str, tuple[int, str]]]:
    """From a sheet of results beside the ballots."""
    for listed in lists:
        header = listed.header
        for place in [at for at, word in enumerate(header.words) if re.fullmatch(f"{_MEAN}|得分", word)][-1:]:
            for row, line in enumerate(listed.cells[header.line + 1 :], start=header.row + 1):
                if len(line) > max(place, header.column_of("name")) and (mean := read_score(line[place])) is not None:
                    yield squeezed(SUBJECT.read(line[header.column_of("name")])), (row, f"{float(mean):.10g}")


def _noted_means(notes: list[Note], names: set[str]) -> Iterator[tuple[str, tuple[int, str]]]:
    """From rows with 平均分 for a ballot's number. The last figure is that of the whole score."""
    for note in notes:
        cells = note.text.removeprefix(NOTE).split()
        figures = [cell for cell in cells if read_score(cell) is not None]
        if figures and any(re.fullmatch(_MEAN, cell) for cell in cells):
            yield from ((name, (note.row, figures[-1])) for name in names.intersection(cells))


def _score_column(name: str, words: tuple[str, ...]) -> Column:
    return Column(name, words, read=read_score)


def _read_across(listed: SheetList, cover: list[Note], expected: Expected, findings: Findings) -> ScoreSheets:
    """Each column of scores is one subject's. A sum across the names is nobody's total."""
    header, criterion = listed.header, expected.columns[0] if expected.is_ballot else TOTAL.words[-1]
    if expected.is_ballot and len(expected.columns) > 1:
        reason = _("The table has one score for each name, but this meeting's ballot has several criteria.")
        findings.error("refused", header.row, reason=reason)
        return ScoreSheets([])
    roles = roles_in(listed, layout_for(expected), UNKNOWN if expected.is_ballot else expected, findings)
    roles = {place: {"total": PASSED, "deduction": UNCLEAR}.get(role, role) for place, role in roles.items()}
    records = read_columns(listed, roles, KNOWN, _score_column, findings)
    notes = notes_of(listed, (row for row in findings.lines if row > header.row))
    names = {
        place: str(SUBJECT.read(re.sub(r"[(（][^(（]*\d+分?[)）]$", "", header.texts[place])))
        for place in counted_places(roles, KNOWN)
    }
    if not names:
        findings.error("refused", header.row, reason=_("This score sheet has no column with scores."))
    if not names or UNCLEAR in roles.values():
        return ScoreSheets([])
    findings.warn("refused", 0, reason=_("Each row is read as one ballot for: %s") % "、".join(names.values()))
    rows: list[ScoredRow] = []
    faulty, criteria = faulty_rows(findings), list[ScoreColumn]()
    for place, name in names.items():
        criteria = criteria_of(listed, {place: criterion}, [*notes, *cover], expected, findings)
        reader = RowReader(listed, roles, criteria, notes, expected, findings)
        rows += [replace(reader.read(record), subject=name) for record in records if record.row not in faulty]
    findings.all[:] = {repr(finding): finding for finding in findings.all}.values()  # a remark is met for each name
    means = {}
    for note in notes:
        label, *figures = note.text.removeprefix(NOTE).split() or [""]
        if re.fullmatch(_MEAN, label) and len(figures) == len(names) and None not in map(read_score, figures):
            means = {comparable(name): (note.row, mean) for name, mean in zip(names.values(), figures, strict=True)}
    rows = score_ballots.noted_void(sorted(rows, key=lambda row: row.row), notes, findings)
    return ScoreSheets(rows, criteria, stated_ballots(notes, findings), means)


def _read_list(listed: SheetList, cover: list[Note], expected: Expected, findings: Findings) -> ScoreSheets:
    header, known = listed.header, layout_for(expected)
    if header.texts[header.column_of("name")].startswith(ACROSS):
        return _read_across(listed, cover, expected, findings)
    roles = roles_in(listed, known, expected, findings)
    records = read_columns(listed, roles, KNOWN, _score_column, findings)
    notes = notes_of(listed, (row for row in findings.lines if row > header.row))
    criteria = criteria_of(listed, roles, [*notes, *cover], expected, findings)
    names = [criterion.name for criterion in criteria]
    needed = [
        name for name in expected.columns if expected.is_ballot or not re.search(KNOWN.by_key["deduction"].like, name)
    ]
    if not check_present(listed, roles, needed, findings) or UNCLEAR in roles.values():
        return ScoreSheets([])
    if not criteria or len(set(names)) < len(names):
        reason = (
            _("Each criterion must have one column.") if criteria else _("This score sheet has no column with scores.")
        )
        findings.error("refused", header.row, reason=reason)
        return ScoreSheets([])
    if not expected.is_ballot:
        _name_columns(listed, roles, criteria, findings)
    reader, faulty = RowReader(listed, roles, criteria, notes, expected, findings), faulty_rows(findings)
    rows = [reader.read(record) for record in records if record.row not in faulty]
    has_whole_score = len(criteria) == 1 or "total" in roles.values()
    means = dict(_noted_means(notes, {squeezed(row.subject) for row in rows})) if has_whole_score else {}
    return ScoreSheets(
        score_ballots.noted_void(rows, notes, findings), criteria, stated_ballots(notes, findings), means
    )


def _name_columns(listed: SheetList, roles: dict[int, str], criteria: list[ScoreColumn], findings: Findings) -> None:
    """Without a ballot, say what was made of the columns."""
    header = listed.header
    terms = [each.name + (f"×{float(each.weight):g}" if each.weight != 1 else "") for each in criteria]
    formula = " − ".join(
        [" + ".join(terms), *(header.word_at(at) for at, role in roles.items() if role == "deduction")]
    )
    if formula not in TOTAL.words:
        findings.warn("refused", 0, reason=_("A row's score is: %s") % formula)
    if left := [
        header.words[at] for at, role in roles.items() if role in {PASSED, "total"} and any(header.words[at : at + 1])
    ]:
        findings.warn("refused", 0, reason=_("These columns are not counted: %s") % "、".join(dict.fromkeys(left)))
