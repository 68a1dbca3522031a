"""`python manage.py finish_restore`: `serve` runs it, with the site stopped, after a restore on a page."""

import shutil
from typing import Any

from django.core.management import call_command

from config.backups import file as backup
from config.backups.damage import set_aside
from config.backups.restoring import waiting_folder
from config.backups.routine import forget_requests
from config.management.repairing import RepairingCommand
from evaluation.base.core.audit import log_event
from evaluation.base.core.installation import damage, schema
from evaluation.base.roster.models import Congress
from evaluation.base.roster.queries.people import system_membership
from workflows.health import backed_up

NOT_EMPTY = "The uploaded backup was not restored: there is data here now. / 本机已有数据，上传的备份未予恢复。"
RESTORED = "The backup is restored. / 备份已恢复。"


class Command(RepairingCommand):
    help = "Puts a backup that was chosen on a page in place. Only while the site is stopped."

    def handle(self, *_args: Any, **_options: Any) -> None:
        folder = waiting_folder()
        if not (folder / backup.SQLITE).exists():  # nothing waits, or only its empty folders are left
            shutil.rmtree(folder, ignore_errors=True)
            return
        is_new_start = not (folder / backup.SQLITE).stat().st_size
        if damage.is_marked():
            set_aside(with_copies=is_new_start)
        elif backup.occupied():
            shutil.rmtree(folder)
            self.stderr.write(NOT_EMPTY)
            return
        made_at = backup.restore(folder)
        shutil.rmtree(folder)
        if schema.lacks_migrations("default"):
            call_command("migrate", verbosity=0, interactive=False, stdout=self.stdout)
        damage.clear_mark()
        if is_new_start:
            return
        forget_requests()
        backed_up(made_at)
        for congress in Congress.objects.filter(parent=None):
            log_event(system_membership(congress), "backup.restore", congress)
        self.stdout.write(RESTORED)
