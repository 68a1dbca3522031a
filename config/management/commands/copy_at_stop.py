"""`python manage.py copy_at_stop`: `serve` runs it last, so that the work since the hourly copy is in a backup too."""

from typing import Any

from django.core.management import BaseCommand

from config.backups.routine import copy_and_deliver
from evaluation.base.core.installation import damage


class Command(BaseCommand):
    help = "Brings the automatic backup up to date, in the second place too. `serve` runs it when it stops."
    requires_system_checks = []  # they ran at the start

    def handle(self, *_args: Any, **_options: Any) -> None:
        if not damage.is_marked():
            copy_and_deliver()
