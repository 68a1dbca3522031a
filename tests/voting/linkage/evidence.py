"""The guesses that an insider can make from all available data, each with its source.

A guess is a list of trackers in the supposed order of casting. Rows with equal values are put in random order.
"""

import base64
import binascii
import json
import random
import re
from collections import defaultdict
from typing import TYPE_CHECKING

from django.db import connection

from tests.scanning import runs_of
from tests.voting.linkage.meeting import PLACE, QUESTIONS, Meeting
from voting.actions.cast_ballot import complete_trackers
from voting.box.sealing import open_box
from voting.codes import tracker_parts

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator
    from pathlib import Path

Guess = list[str]
LETTERS, LENGTH = b"23456789ABCDEFGHJKLMNPQRSTUVWXYZ", 10  # of a tracker
SYSTEM = {
    "sqlite": ["rowid"],
    "postgresql": ["ctid", "xmin::text::bigint", "cmin::text::bigint", "pg_xact_commit_timestamp(xmin)"],
}


def guesses(meetings: list[Meeting], files: Iterable[Path]) -> Iterator[tuple[str, dict[str, Guess]]]:
    """(source, {meeting's code: guess}) for every source."""
    owner = {tracker: m.code for m in meetings for tracker in m.trackers}
    for source, found in [
        *from_files(owner, files),
        *from_tables(owner),
        *from_digests(owner, meetings),
        *from_list(owner),
    ]:
        yield source, by_meeting(owner, found)
        yield f"{source}, backwards", by_meeting(owner, found[::-1])
    yield "remark beside ballot", from_remarks(meetings)
    yield "old envelopes with keys left behind", from_keys(meetings, files)


def by_meeting(owner: dict[str, str], found: Iterable[str]) -> dict[str, Guess]:
    apart: dict[str, Guess] = defaultdict(list)
    for tracker in found:
        apart[owner[tracker]].append(tracker)
    return apart


def from_files(owner: dict[str, str], files: Iterable[Path]) -> Iterator[tuple[str, Guess]]:
    """The order of the first and of the last appearance of trackers among all bytes of one kind of file."""
    kinds: dict[str, list[Path]] = defaultdict(list)
    for file in files:
        kinds[kind_of(file)].append(file)
    for kind, members in sorted(kinds.items()):
        seen: dict[str, int] = {}
        last: dict[str, int] = {}
        position = 0
        for file in sorted(members):
            for word in words_in(file):
                if word in owner:
                    position += 1
                    seen.setdefault(word, position)
                    last[word] = position
        yield f"{kind}: first appearance", sorted(seen, key=seen.__getitem__)
        yield f"{kind}: last appearance", sorted(last, key=last.__getitem__)


def words_in(file: Path) -> Iterator[str]:
    for run in runs_of(LETTERS, file.read_bytes(), at_least=LENGTH):
        yield from (run[start : start + LENGTH].decode() for start in range(0, len(run), LENGTH))


def kind_of(file: Path) -> str:
    """Write-ahead segments are read as one stream; other files each by themselves."""
    if "pg_wal" in file.parts:
        return "/".join(p for p in file.parts if p in {"pg_wal", "backup"})
    if "base" in file.parts:
        return "data files of a backup" if "backup" in file.parts else "data files"
    return re.sub(r"\d+", "#", file.name)


def tables() -> Iterator[tuple[str, list[str]]]:
    """Those that hold any row, with their columns."""
    with connection.cursor() as cursor:
        unordered: set[str] = set()
        if connection.vendor == "sqlite":  # parts of an index for search, whose rows have no place of their own
            cursor.execute("SELECT name FROM pragma_table_list WHERE wr")
            unordered = {name for (name,) in cursor.fetchall()}
        for table in set(connection.introspection.table_names(cursor)) - unordered:
            cursor.execute(f'SELECT * FROM "{table}" LIMIT 1')  # noqa: S608 - names from the database itself
            if cursor.fetchall():
                yield table, [column[0] for column in cursor.description]


def rows_by(table: str, column: str, order: str) -> list[tuple[str, object]]:
    with connection.cursor() as cursor:
        cursor.execute(f'SELECT "{column}", {order} FROM "{table}" ORDER BY {PLACE[connection.vendor]}')  # noqa: S608
        return [(str(value), rank) for value, rank in cursor.fetchall()]


def ranked(rows: list[tuple[str, object]], *, physical: bool) -> list[str]:
    """By the second part; ties at random, but for a physical order, which has none."""
    if physical:
        return [value for value, _ in rows]
    mixed = random.sample(rows, len(rows))
    return [value for value, _ in sorted(mixed, key=lambda row: (row[1] is None, str(type(row[1])), row[1] or 0))]


def tracker_columns(owner: dict[str, str]) -> Iterator[tuple[str, str, list[str]]]:
    for table, columns in list(tables()):
        for column in columns:
            values = {value for value, _ in rows_by(table, column, f'"{column}"')}
            if values & set(owner):
                yield table, column, columns


def from_tables(owner: dict[str, str]) -> Iterator[tuple[str, Guess]]:
    """Every table with trackers, sorted by each other column and by the system columns of the database."""
    for table, column, columns in tracker_columns(owner):
        others = [f'"{c}"' for c in columns if c != column] + SYSTEM[connection.vendor]
        for order in others:
            physical = order in {"rowid", "ctid"}
            found = ranked(rows_by(table, column, order), physical=physical)
            yield f"{table} by {order}", [tracker for tracker in found if tracker in owner]


def from_digests(owner: dict[str, str], meetings: list[Meeting]) -> Iterator[tuple[str, Guess]]:
    """Tables with trackers and digests of slips, joined with every known order of slips."""
    used = {d for m in meetings for d in m.copied.spent}
    orders: dict[str, list[str]] = {"a backup before closing": [d for m in meetings for d in m.copied.spent]}
    holders: list[tuple[str, dict[str, str]]] = []
    for table, columns in list(tables()):
        for column in columns:
            rows = rows_by(table, column, f'"{column}"')
            if {value for value, _ in rows} & used:
                for order in SYSTEM[connection.vendor]:
                    physical = order in {"rowid", "ctid"}
                    orders[f"{table} by {order}"] = ranked(rows_by(table, column, order), physical=physical)
    for table, column, columns in tracker_columns(owner):
        for other in columns:
            pairs = {t: str(d) for t, d in rows_by(table, column, f'"{other}"') if t in owner and str(d) in used}
            if pairs:
                holders.append((table, pairs))
    for table, pairs in holders:
        for source, known in orders.items():
            rank = {d: place for place, d in enumerate(known)}
            found = sorted(pairs, key=lambda t: rank.get(pairs[t], -1))
            yield f"{table} through slips by {source}", found


def from_list(owner: dict[str, str]) -> Iterator[tuple[str, Guess]]:
    """Columns that a table of trackers shares with a list of people, which has an order."""
    lists = [(table, set(columns)) for table, columns in tables() if "order" in columns]
    for table, column, columns in list(tracker_columns(owner)):
        for people, known in lists:
            for shared in sorted(known & set(columns) - {"id", "poll_id"}):
                place = dict(rows_by(people, shared, '"order"'))
                values = {t: str(value) for t, value in rows_by(table, column, f'"{shared}"') if t in owner}
                found = sorted(values, key=lambda t: int(str(place.get(values[t], -1))))
                yield f"{table} through the list by {shared}", found


def from_remarks(meetings: list[Meeting]) -> dict[str, Guess]:
    """Rows that contain a tracker and a remark."""
    authors = {values: (m.code, place) for m in meetings for place, values in enumerate(m.remarks)}
    owner = {tracker: m.code for m in meetings for tracker in m.trackers}
    found: dict[str, list[tuple[int, str]]] = defaultdict(list)
    for table, column, columns in tracker_columns(owner):
        for other in columns:
            for tracker, values in rows_by(table, column, f'"{other}"'):
                if tracker in owner and str(values) in authors:
                    code, place = authors[str(values)]
                    found[code].append((place, tracker))
    return {code: [tracker for _, tracker in sorted(rows)] for code, rows in found.items()}


def from_keys(meetings: list[Meeting], files: Iterable[Path]) -> dict[str, Guess]:
    """Tries every key that is left on the disk on every envelope of every backup."""
    left = [raw for file in files if file.suffix != ".log" for raw in keys_in(file)]
    found: dict[str, Guess] = {}
    for meeting in meetings:
        slips, envelopes = meeting.copied.spent, meeting.copied.envelopes
        opened = [open_box(key, meeting.layout, slips, envelopes).ballots for key in left]
        found[meeting.code] = [
            tracker
            for ballots in opened
            for slip, ballot in ballots.items()
            for tracker in complete_trackers(
                ballot.trackers if ballot else (), tracker_parts(meeting.copied.tracker_key, slip, QUESTIONS)
            )
        ]
    return found


def keys_in(file: Path) -> Iterator[bytes]:
    if file.stat().st_size > 10_000:
        return
    try:
        content = json.loads(file.read_text())
    except ValueError, UnicodeDecodeError:
        return
    for value in content.values() if isinstance(content, dict) else ():
        try:
            raw = base64.b64decode(str(value), validate=True)
        except ValueError, binascii.Error:
            continue
        if len(raw) == 32:
            yield raw
