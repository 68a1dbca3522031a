"""Restores a release's backup into this empty installation: `python -m tests.upgrade.restoring RELEASE DATABASE`."""

# ruff: noqa: E402 - models are imported after django.setup()
import gc
import sys
from io import StringIO
from pathlib import Path

import django
import pytest

from evaluation.base.core.installation.schema import lacks_migrations

django.setup()

from django.core.management import CommandError, call_command
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder

from config.backups import file as backup
from config.backups import transfer
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.report.models import ReportVersion
from tests.upgrade.rows import read_tables
from voting.models import Poll
from workflows.processes import running_cycle


def restore(release, database):
    gc.disable()
    sys.stdin, said = StringIO((release / "backup.txt").read_text()), StringIO()
    call_command("restore", release / f"backup-{database}.age", stdout=said)
    assert not lacks_migrations("default")
    assert transfer.referenced_files() <= set(backup.stored_files())
    assert running_cycle(Plan.objects.get())
    assert ReportVersion.objects.earliest("pk").text
    assert f"  {Poll.objects.get(state='open').code} " in said.getvalue()


def newer_data_is_refused():
    MigrationRecorder(connection).record_applied("plan", "9999_of_a_later_version")
    before = read_tables()
    with pytest.raises(CommandError, match=r"newer version \(plan.9999"):
        call_command("migrate", verbosity=0)
    assert read_tables() == before


if __name__ == "__main__":
    restore(Path(sys.argv[1]), sys.argv[2])
    newer_data_is_refused()
