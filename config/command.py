"""The command `duty-evaluation`, which is also `manage.py` and `python -m config`."""

import io
import sys
from pathlib import Path

from django.conf import settings
from django.core.management import execute_from_command_line
from django.db import DatabaseError, NotSupportedError

from config.command_list import command_list
from config.options.environment import folder_trouble
from config.places import NAME
from config.version import VERSION

OLD_DATABASE = (
    "The database is too old: {error} Nothing was changed. Upgrade it and start again.\n"
    "数据库版本过低，数据未作任何改动。请升级数据库后重新启动。"
)


def run(arguments: list[str]) -> None:
    """`arguments`: as in sys.argv."""
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="backslashreplace")  # output without Chinese must not cost a key shown once
    if arguments[1:] in ([], ["help"], ["--help"], ["-h"]):
        sys.stdout.write(command_list(Path(arguments[0]).name))
        return
    try:
        _run(arguments)
    except (OSError, DatabaseError) as error:
        if "--traceback" in arguments or not (sentence := folder_trouble(error, settings.DATA_DIR)):
            raise
        raise SystemExit(sentence) from None


def _run(arguments: list[str]) -> None:
    if arguments[1:2] == ["serve"]:
        # Django would first load every app into a process that only watches others
        from config.management.commands.serve import Command  # noqa: PLC0415

        Command().run_from_argv(arguments)
        return
    try:
        execute_from_command_line(arguments)
    except NotSupportedError as error:
        if "or later is required" not in str(error):
            raise
        raise SystemExit(OLD_DATABASE.format(error=error)) from None


def main() -> None:
    if sys.argv[1:] in (["--version"], ["version"]):
        sys.stdout.write(f"{NAME} {VERSION}\n")
    else:
        if Path(sys.argv[0]).stem == "__main__":  # commands print it as what to type
            sys.argv[0] = NAME
        run(list(sys.argv))
