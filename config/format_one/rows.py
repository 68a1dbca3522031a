"""Tables as plain lists of rows, and the tables and columns that only changed their names."""

from collections import defaultdict
from collections.abc import Iterable
from typing import Any

Row = dict[str, Any]
Tables = dict[str, list[Row]]

TABLES = {
    "ground_auditevent": "core_auditevent",
    "ground_call": "core_call",
    "ground_errand": "core_job",
    "ground_groupchat": "core_groupchat",
    "ground_notice": "core_notice",
    "meeting_meetingdeputy": "meeting_agendaitem",
    "voting_session": "voting_poll",
    "voting_sessionevent": "voting_pollevent",
}
EVERYWHERE = {"edition": "lock_version", "session_id": "poll_id", "act": "action"}
COLUMNS = {
    "core_job": {"trouble": "error"},
    "meeting_attendee": {"signed_in_way": "sign_in_method"},
    "meeting_meeting": {"voting_session": "poll_code"},
    "meeting_remark": {"place_id": "agenda_item_id"},
    "opinion_opinion": {"settled": "resolved", "settled_note": "resolved_note"},
    "plan_assessment": {"standing": "participation", "standing_reason": "participation_reason"},
    "report_dutyreport": {"text": "draft"},
    "report_reportversion": {"text": "text_in_row", "kept_at": "saved_at", "kept_by_id": "saved_by_id"},
    "result_result": {"session_code": "poll_code", "told_at": "notified_at", "told_by_id": "notified_by_id"},
    "roster_congress": {"work_committee": "staff_office"},
    "voting_credential": {"digest": "public_key"},  # of a finished vote: the row is counted, and opens nothing
    "voting_poll": {"box_faults": "box_errors"},
}


def rename(old: Tables) -> Tables:
    """Under the names of format 2. The rows are copies; the values in them are shared, so replace and never edit."""
    new = {TABLES.get(table, table): rows for table, rows in old.items()}
    return {table: [with_keys(row, EVERYWHERE | COLUMNS.get(table, {})) for row in rows] for table, rows in new.items()}


def with_keys(row: Row, names: dict[str, str]) -> Row:
    return {names.get(key, key): value for key, value in row.items()}


def by_id(rows: Iterable[Row]) -> dict[int, Row]:
    return {row["id"]: row for row in rows}


def grouped(rows: Iterable[Row], column: str) -> defaultdict[Any, list[Row]]:
    groups = defaultdict(list)
    for row in rows:
        groups[row[column]].append(row)
    return groups


def next_id(rows: Iterable[Row]) -> int:
    return max((int(row["id"]) for row in rows), default=0) + 1
