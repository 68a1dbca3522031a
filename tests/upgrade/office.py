"""An office's upgrade, in a process whose DATA_DIR is a stored folder: `python -m tests.upgrade.office FOLDER`."""

# ruff: noqa: E402 - models are imported after django.setup()
import gc
import json
import sys
from datetime import datetime, timedelta
from random import Random

import django
import time_machine

from evaluation.base.core.installation.schema import lacks_migrations

django.setup()

from django.conf import settings
from django.core.management import call_command
from django.db import connection
from django.utils import timezone

from config.backups import transfer
from evaluation.administration.log import sealing as log
from evaluation.base.core.installation.clock import believe_date
from evaluation.base.core.models import Job
from evaluation.base.roster.models import Congress, Membership, User
from evaluation.base.roster.states import Role
from evaluation.outcomes.points.ledger import sealing as points
from tests.upgrade import recorded_year, unchanged, work
from tests.upgrade.pages import open_pages
from tests.upgrade.rows import losses, read_tables
from tests.walker.position import assert_restart_changes_nothing
from workflows.jobs.run import run_due
from workflows.jobs.sweeper import sweep
from workflows.rehearsal.clock import Clock

SCRATCH = settings.DATA_DIR.parent


def upgrade(folder):
    gc.disable()  # each step of a migration makes all model classes anew; the process is short-lived
    known, day_of_the_run = json.loads((SCRATCH / "known.json").read_text()), timezone.now()
    files = _files()
    with time_machine.travel(datetime.fromisoformat(known["now"]) + timedelta(minutes=10), tick=False) as traveller:
        before = migrate()
        unchanged.check_recount(before.get("points_yearscore", ()))
        assert _files().items() >= files.items(), "migrating has changed or removed a file"
        assert Job.objects.filter(state=Job.State.WAITING), "no stored job waits"
        if "unchanged" in known:
            unchanged.check_after_migrating(known["unchanged"])
        if "year" in known:
            recorded_year.check(known["year"])
        do_jobs()
        if "unchanged" in known:
            unchanged.check_after_jobs(known["unchanged"])
        if "year" in known:
            recorded_year.check(known["year"])
        look_around()
        getattr(work, folder)(known, Clock(traveller, Random(1)), SCRATCH)  # noqa: S311 - no secret
        do_jobs()
        kept = {name: content for name, content in files.items() if name.startswith("files/")}
        assert _files().items() >= kept.items(), "working has changed or removed a stored paper"
    # whatever was left waiting is overdue by now, by weeks or by years
    with time_machine.travel(day_of_the_run):
        do_jobs()


def migrate():
    """Migrate, check that nothing is lost, and return the tables as they were before."""
    before = read_tables()
    call_command("migrate", verbosity=0, interactive=False, skip_checks=True)
    assert not lacks_migrations("default")
    after = read_tables()
    lost = "\n".join(losses(before, after))
    assert not lost, f"{lost}\nIf that is meant, give the reason in CHANGED of tests/upgrade/rows.py."
    had, have = ({row["seed_object_id"] for row in tables["viewflow_process"]} for tables in (before, after))
    assert had <= have, "a plan has lost its process"
    assert_restart_changes_nothing(have, "the upgrade")
    assert not (missing := {f"files/{name}" for name in transfer.referenced_files()} - _files().keys()), missing
    return before


def do_jobs():
    """The stored ones and those of the day. They add seals to the chains, which must hold from the first on."""
    believe_date()  # the data was stored long ago
    sweep(lambda _jobs: None)
    run_due()
    failed = list(Job.objects.exclude(state=Job.State.DONE).exclude(attempts=0).values_list("kind", "error"))
    assert not failed, failed
    for congress in Congress.objects.all():  # a town that its county has only listed has no log
        assert congress.log_seals.exists() or not congress.memberships.filter(role=Role.ORGANISER).exists()
        assert log.broken_seal(congress) is None, f"the log of {congress.code}"
        assert points.broken_seal(congress) is None, f"the points of {congress.code}"


def look_around():
    """Everybody's home page, and a page of each name; on PostgreSQL of those that a home page links to."""
    User.objects.update(must_change_password=False, password_changed_at=timezone.now())  # the first sign-in is over
    seen, clicks = set(), 9 if connection.vendor == "sqlite" else 1
    for congress in Congress.objects.order_by("-pk"):
        for role in (Role.ORGANISER, Role.GROUP_LEADER, Role.DEPUTY):
            if member := Membership.objects.filter(congress=congress, role=role).order_by("pk").first():
                open_pages(member, seen, clicks)
    assert len(seen) > (50 if clicks > 1 else 10), seen


def _files():
    stored = (
        file for file in settings.DATA_DIR.rglob("*") if file.is_file() and not file.name.startswith(("db.", "lock"))
    )
    return {file.relative_to(settings.DATA_DIR).as_posix(): file.read_bytes() for file in stored}


if __name__ == "__main__":
    upgrade(sys.argv[1])
