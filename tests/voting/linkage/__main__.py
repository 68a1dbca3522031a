"""python -m tests.voting.linkage [--meetings 100] [--leak NAME] [--postgres]

Simulates meetings in its own database, copies everything an insider could have, and tries to link voters to ballots.
Prints one line. Exit status 0: no source is better than chance, 1: one is.
"""

import argparse
import os
import sys
from contextlib import ExitStack

import django
from django.conf import settings

from tests.throwaway import Postgres

KEEP_ALL = {
    "track_commit_timestamp": "on",  # commit times, too
    "wal_keep_size": "8GB",  # nothing of the write-ahead log is thrown away
    "log_statement": "all",
    "log_parameter_max_length": "-1",
    "log_line_prefix": "%m %x ",
    "full_page_writes": "on",
    "autovacuum": "off",
}


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(prog="tests.voting.linkage")
    parser.add_argument("--meetings", type=int, default=100)
    parser.add_argument("--leak", default="none")
    parser.add_argument("--postgres", action="store_true")
    options = parser.parse_args(arguments)
    os.environ.pop("DATABASE_URL", None)
    os.environ.update(DJANGO_SETTINGS_MODULE="tests.settings", SQL_LOG="1")
    with ExitStack() as servers:
        if options.postgres:
            server = servers.enter_context(Postgres(durable=False, settings=KEEP_ALL))
            os.environ.update(DATABASE_URL=server.url(), LINKAGE_CLUSTER=str(server.folder))
        if options.leak != "none":  # for a planted leak the tables of the vote are enough; without one all are searched
            settings.INSTALLED_APPS = ["voting"]
        django.setup()
        from tests.voting.linkage.inside import attack  # noqa: PLC0415 - Django first

        return attack(options.leak, options.meetings)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
