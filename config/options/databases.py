"""Settings of the database: SQLite on a laptop, PostgreSQL with DATABASE_URL."""

import sqlite3
from contextlib import closing
from pathlib import Path
from typing import Any

import environ

from config.options.environment import mistyped, reading

# Without these a machine that is off or cut off keeps a request for many minutes. Slow queries are not affected.
TIMEOUTS = {
    "connect_timeout": 5,  # seconds for each host
    "keepalives_idle": 5,
    "keepalives_interval": 5,
    "keepalives_count": 2,
    "tcp_user_timeout": 15_000,  # milliseconds
}
ADDRESS = ("like postgres://user:password@host:5432/name", "形如 postgres://账号:密码@主机:5432/库名 的地址")
PRAGMAS = (
    "PRAGMA journal_mode=WAL",
    "PRAGMA synchronous=FULL",  # not NORMAL: an acknowledged ballot survives a power cut
    "PRAGMA cache_size=-32000",  # 32 MB a connection (2 is usual): lists over ten years read each page once, not thrice
    "PRAGMA wal_autocheckpoint=0",  # `voting.database` makes all checkpoints, and says why
)


def database(env: environ.Env, data: Path) -> dict[str, Any]:
    """The one database. DATABASE_URL (postgres://user:password@host:port/name) replaces the file."""
    with reading("DATABASE_URL", ADDRESS):
        chosen: dict[str, Any] = env.db("DATABASE_URL", default="sqlite://")
    if "." not in chosen.get("ENGINE", ""):  # an unknown scheme is passed on as the name of a module
        raise mistyped("DATABASE_URL", ADDRESS)
    if "DATABASE_URL" not in env:
        chosen["NAME"] = str(data / "db.sqlite3")  # not through the URL, in which # ? % of a folder's name are signs
        _fetch_misplaced(data / "db.sqlite3")
    chosen["CONN_MAX_AGE"] = None  # opening a connection costs more than most requests
    chosen["ATOMIC_REQUESTS"] = False  # side effects belong in on_commit
    if "sqlite" in chosen["ENGINE"]:
        chosen["OPTIONS"] = {
            "transaction_mode": "IMMEDIATE",  # DEFERRED with a SELECT first fails when two write
            "timeout": env.int("DATABASE_WAIT_SECONDS", default=20),
            "init_command": "; ".join(PRAGMAS),
        }
    elif "postgresql" in chosen["ENGINE"]:
        chosen["OPTIONS"] = TIMEOUTS | chosen.get("OPTIONS", {})
        # a restarted database is noticed at the next request, not by its failure
        chosen["CONN_HEALTH_CHECKS"] = True
        # connections are few and long-lived (one a server thread), so prepared statements pay; behind a
        # pooler that gives each transaction another connection, set DATABASE_PREPARE=no: there neither prepared
        # statements nor cursors outlive their transaction
        if env.bool("DATABASE_PREPARE", default=True):
            chosen["OPTIONS"].update({"server_side_binding": True, "prepare_threshold": 2})
        else:
            chosen["DISABLE_SERVER_SIDE_CURSORS"] = True
    return chosen


def tune_planner(connection: Any, **_signal: object) -> None:
    """For `connection_created`, as PgBouncer refuses these among the options of the address.

    To compile a query can take far longer than to run it. And PostgreSQL's default cost of a page, that of a
    spinning disk, makes it read a whole city's rows for those of one office.
    """
    if connection.vendor == "postgresql":
        connection.connection.execute("SET jit = off; SET random_page_cost = 1.1", prepare=False)


def _fetch_misplaced(file: Path) -> None:
    """Earlier releases kept the database of the folder /1#楼/data in the file /1. It is copied to where it belongs."""
    was_served = (file.parent / "static").is_dir()
    if file.exists() or not was_served:
        return
    misplaced = Path(environ.Env.db_url_config(f"sqlite:///{file}")["NAME"])
    if misplaced.is_file():
        unfinished = file.with_suffix(".part")
        unfinished.unlink(missing_ok=True)
        with closing(sqlite3.connect(misplaced)) as source:
            source.execute("VACUUM INTO ?", [str(unfinished)])
        unfinished.replace(file)


def direct_database(env: environ.Env) -> dict[str, Any]:
    """The same database without its pooler, for work that changes the settings of a connection. Empty if not set."""
    if not env("DATABASE_DIRECT_URL", default=""):
        return {}
    chosen: dict[str, Any] = env.db("DATABASE_DIRECT_URL")
    return chosen | {"OPTIONS": TIMEOUTS | chosen.get("OPTIONS", {})}
