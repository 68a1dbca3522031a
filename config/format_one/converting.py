"""The conversion from its first check to its last row, in one transaction."""

import gzip
import json

from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.core.management import CommandError
from django.db import transaction
from django.db.backends.base.base import BaseDatabaseWrapper

from config.format_one import items, messages, schema, votes, years
from config.format_one.rows import Tables, rename

# What format 2 derives from other rows, or says in other words, is kept as it was in this file of the file storage.
RETIRED = "format-1/retired-rows.json.gz"
DERIVED = ("workflows_matter", "ground_deadline", "ground_deadline_people", "viewflow_task_previous")
REWORDED = ("viewflow_process", "viewflow_task", "plan_plan", "plan_amendment")

UNFINISHED = """Nothing was changed: these votes or practices are unfinished, and this version cannot continue them.
数据未作任何改动：下列测评投票或演练尚未结束，新版本无法接续。

{votes}

Start the previous version on this data. There, certify or void each vote and end each practice. Then upgrade again.
请先用原来的版本打开这些数据，将每次投票确认计票结果或作废，并结束演练，然后再升级。"""


def refuse_unfinished_votes(connection: BaseDatabaseWrapper) -> None:
    """Raises CommandError, which names each. Format 2 reads neither the slips nor the sealed ballots of format 1."""
    needed = ("voting_session", "voting_rollentry", "meeting_meeting", "plan_plan", "roster_congress")
    if named := votes.unfinished(rename({table: schema.read(connection, table) for table in needed})):
        raise CommandError(UNFINISHED.format(votes="\n".join(f"  {line}" for line in named)))


def convert(connection: BaseDatabaseWrapper) -> list[str]:
    """All or nothing. Returns what the office must know or do now. Raises CommandError for an unfinished vote."""
    # SQLite turns its checks off before a transaction only
    with connection.constraint_checks_disabled(), transaction.atomic(using=connection.alias):
        names = schema.table_names(connection)
        if connection.vendor == "postgresql":  # a server of the old version that still runs writes nothing more
            with connection.cursor() as cursor:
                cursor.execute(f"LOCK TABLE {', '.join(map(connection.ops.quote_name, names))}")
        refuse_unfinished_votes(connection)
        old = {table: schema.read(connection, table) for table in names}
        new = rename({table: rows for table, rows in old.items() if table not in {*DERIVED, "django_session"}})
        years.convert(new)
        items.convert(new)
        reminders = messages.convert(new)
        notes = votes.convert(new)
        schema.replace_tables(connection, names, new)
        _retire({table: old[table] for table in (*DERIVED, *REWORDED)} | {"ground_errand": reminders})
    return notes


def _retire(tables: Tables) -> None:
    default_storage.delete(RETIRED)  # of an attempt that failed
    text = json.dumps(tables, ensure_ascii=False, default=str)
    default_storage.save(RETIRED, ContentFile(gzip.compress(text.encode())))
