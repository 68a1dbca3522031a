"""Puts the rows of score sheets together as ballots. One is known by its sheet, hall, group and number."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from difflib import get_close_matches
from fractions import Fraction

from django.utils.translation import gettext as _

from evaluation.base.table_reader.findings import Findings, SkippedRow
from evaluation.base.table_reader.rows import SHEET
from evaluation.cycle.result.sheets.notes import Note
from evaluation.cycle.result.sheets.questions import (
    ABSTAINED,
    COUNTED,
    INVALID,
    LEFT_OUT,
    VOID,
    Expected,
    ask,
    on_ballot,
    place_of,
)

BallotKey = tuple[tuple[str, ...], str, str]


@dataclass(frozen=True, slots=True)
class ScoredRow:
    """What one ballot gives one subject. Without a `total` it `is_invalid`, or else blank.

    `scores`: by criterion. `box`: the sheet and hall, within which ballots are numbered. `stated`: the sheet's own
    total. `remark`: what a remark says of the row, as one of the answers in `questions`.
    """

    row: int
    subject: str
    group: str
    total: Fraction | None
    ballot: str
    scores: dict[str, Fraction | None]
    is_invalid: bool = False
    box: tuple[str, ...] = ()
    stated: Fraction | None = None
    remark: str = ""

    @property
    def key(self) -> BallotKey:
        return self.box, self.group, self.ballot


def by_ballot(rows: Iterable[ScoredRow]) -> dict[BallotKey, list[ScoredRow]]:
    ballots: dict[BallotKey, list[ScoredRow]] = defaultdict(list)
    for row in rows:
        ballots[row.key].append(row)
    return ballots


def in_shared_boxes(rows: list[ScoredRow]) -> list[ScoredRow]:
    """A sheet for each subject, or a column with the subject's own group, parts no ballots."""
    for part in range(len(rows[0].box) if rows else 0):
        values = {(row.subject, row.box[part]) for row in rows}
        if len(values) == len({subject for subject, _value in values}) and len({value for _name, value in values}) > 1:
            rows = [replace(row, box=(*row.box[:part], "", *row.box[part + 1 :])) for row in rows]
    return rows


def with_names_settled(rows: list[ScoredRow], expected: Expected, findings: Findings) -> list[ScoredRow]:
    """Without a ballot, two similar names that never share a ballot may be one."""
    first_rows = {row.subject: row.row for row in reversed(rows)}
    if expected.is_ballot:
        meant = on_ballot(first_rows, expected.subjects, "subject", findings)
    else:
        meant = {name: name for name in first_rows}
        ballots: dict[str, set[BallotKey]] = defaultdict(set)
        for row in rows:
            ballots[row.subject].add(row.key)
        names = sorted(ballots, key=lambda name: -len(ballots[name]))
        for place, name in enumerate(names):
            apart = [other for other in names[:place] if ballots[name].isdisjoint(ballots[other])]
            if similar := get_close_matches(name, apart, cutoff=0.5):
                reason = _("%(name)s is on %(count)s of %(all)s ballots, and on none with %(other)s. Is it misspelt?")
                counts = {"count": len(ballots[name]), "all": len(set().union(*ballots.values()))}
                reason %= {"name": name, "other": similar[0], **counts}
                answer = ask(findings, "subject", name, [*similar, COUNTED], at=(first_rows[name], ""), reason=reason)
                meant[name] = name if answer == COUNTED else meant[answer or similar[0]]
    if all(meant.get(name) == name for name in first_rows):
        return rows
    return [replace(row, subject=meant[row.subject]) for row in rows if row.subject in meant]


def without_repeats(rows: list[ScoredRow], findings: Findings) -> list[ScoredRow]:
    """A number that comes again with the same scores was typed twice, or is another hall's."""
    earlier: dict[tuple[BallotKey, str], list[ScoredRow]] = defaultdict(list)
    kept = []
    for row in rows:
        same = earlier[row.key, row.subject]
        same.append(row)
        if len(same) == 1:
            kept.append(row)
        elif row.scores != same[0].scores:
            about: dict[str, str | int] = {"name": row.subject, "first": same[0].row % SHEET}
            findings.error("repeat_differing", row.row, "", field="name", **about)
        else:
            reason = _("This ballot's number and scores stand in an earlier row too. Typed twice, or another ballot?")
            answer = ask(findings, "repeat", "票号重复", (LEFT_OUT, COUNTED), at=(row.row, ""), reason=reason)
            if answer == COUNTED:
                kept.append(replace(row, ballot=f"{row.ballot}({len(same)})"))
            else:
                findings.skipped.append(SkippedRow(row.row, "repeat", row.subject))
    return kept


def noted_void(rows: list[ScoredRow], notes: Sequence[Note], findings: Findings) -> list[ScoredRow]:
    """The rows of one list, after notes such as 第12号票为废票."""
    for note in notes:
        for clause in re.split("[;。]", note.text) if re.search("废|无效|弃权|不[计算]", note.text) else ():
            named = re.findall(r"([\d、,和及]+)号|(?:票号|编号|第)[:为 ]?([\d、,和及]+)", clause)
            numbers = {number.lstrip("0") for number in re.findall(r"\d+", " ".join(map(" ".join, named)))}
            if own := [row for row in rows if row.ballot in numbers]:
                is_plain = len(by_ballot(own)) == len(numbers) and not any(row.subject in clause for row in rows)
                choices = (VOID, ABSTAINED, COUNTED) if is_plain else (COUNTED,)
                reason = _("This note is about single ballots: %s. Say how they count, or write it beside their rows.")
                topic = place_of(note.row, findings) + clause
                answer = ask(findings, "note", topic, choices, at=(note.row, ""), reason=reason % clause[:60])
                if answer in {VOID, ABSTAINED}:
                    rows = [replace(row, remark=answer) if row.ballot in numbers else row for row in rows]
    return rows


def with_remarks_applied(rows: list[ScoredRow], findings: Findings) -> list[ScoredRow]:
    """废票 beside one row voids the ballot. 无效 beside some of its rows may mean those, or all."""
    void = set()
    remarked = {row.key for row in rows if row.remark}
    for key, own in by_ballot(row for row in rows if row.key in remarked).items():
        remarks = {row.remark for row in own}
        first = next(row for row in own if row.remark)
        if VOID in remarks or remarks == {INVALID}:
            void.add(key)
            reason = _("Ballot %s is noted as void, and is counted as invalid.") % first.ballot
            findings.warn("refused", first.row, reason=reason)
        elif INVALID in remarks:
            reason = _("Only some rows of this ballot are noted as invalid. Is the whole ballot invalid?")
            choices = (VOID, "仅此行无效")
            if ask(findings, "remark", "部分无效", choices, at=(first.row, ""), reason=reason) == VOID:
                void.add(key)
    return [
        replace(row, total=None, is_invalid=True, remark=VOID if row.key in void else INVALID)
        if row.key in void or row.remark == INVALID
        else replace(row, total=None, is_invalid=False, scores=dict.fromkeys(row.scores))
        if row.remark == ABSTAINED
        else row
        for row in rows
    ]


def with_gaps_filled(rows: list[ScoredRow], expected: Expected, findings: Findings) -> list[ScoredRow]:
    """A name on only some ballots is a question where a result is saved or seats are given, and else a warning."""
    ballots, counts = by_ballot(rows), Counter(row.subject for row in rows)
    added = []
    for name in (name for name, count in counts.items() if count < len(ballots)):
        lacking = [own[0] for own in ballots.values() if all(row.subject != name for row in own)]
        reason = _("%(name)s is on only %(count)s of %(all)s ballots. How do the others count for this name?")
        reason %= {"name": name, "count": counts[name], "all": len(ballots)}
        answer = None
        if expected.is_ballot and all(row.remark == VOID for row in lacking):
            answer = INVALID
        elif expected.is_ballot or expected.ranked:
            answer = ask(findings, "gap", name, (ABSTAINED, INVALID), at=(lacking[0].row, ""), reason=reason)
        else:
            reason = _("%(name)s is on only %(count)s of %(all)s ballots, and the score is the mean of those.")
            about = {"name": name, "count": counts[name], "all": len(ballots)}
            findings.warn("refused", lacking[0].row, reason=reason % about)
        added += [
            replace(
                row,
                subject=name,
                total=None,
                scores=dict.fromkeys(row.scores),
                stated=None,
                is_invalid=answer == INVALID or row.remark == VOID,
            )
            for row in lacking
            if answer
        ]
    return rows + added
