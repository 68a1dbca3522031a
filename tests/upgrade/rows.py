"""Whether a migration has kept every stored value. Reads plain SQL: today's models do not fit the old tables."""

import json
from collections import Counter

from django.db import connection

# What migrations change on purpose: "table.column" or "table", and why nothing is lost by it.
CHANGED = {
    "plan_plan.parameters": "an open review of a town cites the law that covers towns",
    "core_notice.facts": "a notice refers to the title of a suggestion or a concern instead of copying it",
    "duty_record.title": "the record of a confidential suggestion names its number instead of its title",
    "cases_step.words": "a merger names the other suggestion's number instead of its title",
    "station_stationyear.solved": "“resolved” with a reissued code is counted apart",
    "suggestion_suggestion.state": "“resolved” becomes “handling completed” where the reply solved nothing",
    "opinion_opinion.state": "an opinion that counted without anybody having read it waits for the office",
    "opinion_opinion.is_checked": "no release since 0.7.0 reads it, and SQLite drops it when the table is made anew",
    "archive_finalversion.draft_lines": "what the facts say is worded anew, so that new words are no change of facts",
    "archive_keptcopy.lines": "worded anew for the same reason; the file that left the office stays",
    "archive_keptcopy.names": "gains the names in use that occur in those lines",
    "archive_keptcopy.edition": "names the release that worded those lines",
    "core_listcolumns.list_key": "a list has a key of its own instead of the path of its class",
    "core_listcolumns.columns": "a column whose heading was reworded gets its new name; the office's heading stays",
    "core_todo.due_on": "derived anew after migrating: a sign-off is not due before the last day of its items",
    "plan_planstep.is_strict": "written anew after migrating: sealing a review does not wait for rectification",
    "plan_planstep.waits_for": "written anew after migrating, for the same reason",
    "plan_planstep.asks": "written anew after migrating: rectification also asks the office for its decisions",
    **dict.fromkeys(
        ("viewflow_process", "viewflow_task", "viewflow_task_previous"),
        "a process is put where the rows say, which `office.py` checks; who did what stands in the log of events",
    ),
} | {
    f"{table}.{column}": "search keys follow from the name, and are spelt anew with the readings of surnames"
    for table in ("roster_deputy", "roster_standingmember", "roster_voterrep", "plan_assessment", "meeting_attendee")
    for column in ("pinyin", "initials")
}


def read_tables():
    """Each table's rows, as columns and their values."""
    tables = {}
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names(cursor):
            cursor.execute(f"SELECT * FROM {connection.ops.quote_name(table)}")  # noqa: S608 - the database's own name
            columns = [column[0] for column in cursor.description]
            tables[table] = [dict(zip(columns, row, strict=True)) for row in cursor.fetchall()]
    return tables


def losses(before, after, changed=CHANGED):
    """A line for each table that lacks something that it held. New tables, columns and rows are no loss."""
    for table, old in before.items():
        if table in changed or not old:
            continue
        new = after.get(table)
        if table == "roster_rosterimport":
            old, new = _rosters(old, after["roster_tableimport"])  # noqa: PLW2901
        if not new:
            yield f"{table}: all {len(old)} rows are gone"
            continue
        if table == "archive_keptcopy":
            old, new = _by_meaning(old), _by_meaning(new)  # noqa: PLW2901
        columns = [column for column in old[0] if f"{table}.{column}" not in changed]
        if gone := [column for column in columns if column not in new[0]]:
            yield f"{table}: columns are gone: {', '.join(gone)}"
        elif lost := _values(old, columns) - _values(new, columns):
            differing = [column for column in columns if _values(old, [column]) - _values(new, [column])]
            yield f"{table}: {lost.total()} rows are changed or gone ({', '.join(differing)}): {next(iter(lost))[:300]}"


def _rosters(stored, imports):
    """Imported rosters move to the other imports, with all that is needed to undo them."""

    def kept(row, undo):
        same = {column: row[column] for column in ("congress_id", "by_id", "file_name", "made_at", "undone_at")}
        return same | {"undo": json.dumps(undo, sort_keys=True)}

    old = [kept(row, {part: json.loads(row[part]) for part in ("created", "changed")}) for row in stored]
    return old, [kept(row, json.loads(row["undo"])) for row in imports if row["kind"] == "roster"]


def _by_meaning(copies):
    """Their digests are of the lines, which are worded anew. What was outdated or accepted must still be.

    A feedback letter whose handover is noted may become right again: `work.py` says which.
    A print that becomes the copy of a final step keeps its file, and was not sent before.
    """
    return [
        copy
        | {
            "is_sent": bool(copy["is_sent"]) and not copy.get("final_step"),
            "outdated_digest": bool(copy["outdated_digest"]) and copy["kind"] != "feedback_letter",
            "accepted_digest": copy["accepted_digest"] and (True, copy["accepted_digest"] == copy["outdated_digest"]),
        }
        for copy in copies
    ]


def _values(rows, columns):
    return Counter(repr([row[column] for column in columns]) for row in rows)
