"""`python manage.py finish_restore`: `serve` runs it, with the site stopped, after a restore on a page."""

import shutil
from typing import Any

from django.core.management import call_command
from django.db import connection
from django.db.migrations.loader import MigrationLoader

from config.backups import file as backup
from config.backups.damage import repair_if_damaged, set_aside
from config.backups.erasures import erase_again
from config.backups.restoring import waiting_folder
from config.backups.routine import forget_requests
from config.management.repairing import RepairingCommand
from config.upgrading import refuse_unknown_data
from evaluation.base.core.audit import log_event
from evaluation.base.core.installation import damage, schema
from evaluation.base.roster.models import Congress
from evaluation.base.roster.queries.people import system_membership
from workflows.health import backed_up

NOT_EMPTY = "The uploaded backup was not restored: there is data here now. / 本机已有数据，上传的备份未予恢复。"
RESTORED = "The backup is restored. / 备份已恢复。"


class Command(RepairingCommand):
    help = "Repairs damaged data, or puts a backup that was chosen on a page in place. Only while the site is stopped."

    def handle(self, *_args: Any, **_options: Any) -> None:
        folder = waiting_folder()
        if not (folder / backup.SQLITE).exists():  # a page has asked for a restart, or only empty folders are left
            self._repair()
            shutil.rmtree(folder, ignore_errors=True)
            return
        is_new_start = not (folder / backup.SQLITE).stat().st_size
        if damage.is_database_marked():
            set_aside(with_copies=is_new_start)
        elif backup.occupied():
            shutil.rmtree(folder)
            self.stderr.write(NOT_EMPTY)
            return
        made_at = backup.restore(folder)
        shutil.rmtree(folder)
        self._migrate()
        damage.clear_mark()
        if is_new_start:
            return
        erase_again()
        forget_requests()
        backed_up(made_at)
        for congress in Congress.objects.filter(parent=None):
            log_event(system_membership(congress), "backup.restore", congress)
        self.stdout.write(RESTORED)

    def _repair(self) -> None:
        """A fault that no rebuild has cured keeps its mark, or the site would restart again and again."""
        detail = repair_if_damaged()
        if detail or damage.is_database_marked():
            damage.mark_beyond_repair(detail)
        elif not damage.is_marked():
            refuse_unknown_data(MigrationLoader(connection))
            self._migrate()  # a start without the secret key has left that undone

    def _migrate(self) -> None:
        if schema.lacks_migrations("default"):
            call_command("migrate", verbosity=0, interactive=False, stdout=self.stdout)
