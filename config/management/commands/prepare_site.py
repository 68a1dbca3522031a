"""What `serve` does before it starts a site that is new or has changed.

It has a process of its own, which takes its memory along when it ends.
"""

from argparse import SUPPRESS, ArgumentParser
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management import CommandError, call_command
from django.db import OperationalError, ProgrammingError, connection
from django.db.migrations.loader import MigrationLoader

from config.backups.damage import repair_if_damaged
from config.backups.transfer import tables
from config.backups.working import remove_remains
from config.management.repairing import RepairingCommand
from config.serving import chores, greeting, readiness
from config.serving.programs import only_program
from config.upgrading import refuse_unknown_data, trial_version
from evaluation.base.core.installation import damage, demonstration
from evaluation.base.roster.models import Congress

RUNS = "The site runs on this data, so it is prepared already. / 网站正在运行，无需再作准备。"


class Command(RepairingCommand):
    help = "Migrates the data and collects the static files, as serve does before it starts the site."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--demo", action="store_true", help="add demonstration data, if the data is empty")
        # by these `serve`, which holds the data folder, asks what to say
        parser.add_argument("--answer", type=Path, help=SUPPRESS)
        parser.add_argument("--address", default="", help=SUPPRESS)
        parser.add_argument("--for-office", action="store_true", help=SUPPRESS)

    def check(self, *args: Any, **options: Any) -> None:
        """Missing holidays are left to the health page: they are the office's task, not the terminal's."""
        settings.SILENCED_SYSTEM_CHECKS = [*settings.SILENCED_SYSTEM_CHECKS, "config.W009"]
        super().check(*args, **options)

    def execute(self, *args: Any, **options: Any) -> Any:
        try:
            return super().execute(*args, **options)
        except KeyboardInterrupt:
            raise SystemExit(1) from None

    def handle(self, *_args: Any, **options: Any) -> None:
        if options["for_office"] and demonstration.is_demonstration():
            if not demonstration.is_of_an_earlier_release():
                raise CommandError(demonstration.advice_for_an_office())
            self.stderr.write(demonstration.advice_for_an_office())
        with ExitStack() as held:
            if not options["answer"]:
                held.enter_context(only_program(settings.DATA_DIR, otherwise=RUNS))
            remove_remains()
            if not (detail := repair_if_damaged()):
                damage.clear_mark()
            elif not options["answer"]:
                raise CommandError(damage.DAMAGED.format(detail=detail))
            if detail or settings.SECRET_KEY_IS_LOST:
                if options["answer"]:
                    _prepare_for_damage(detail)
                    greeting.for_damage(options["address"]).write(options["answer"])
                return
            program = readiness.program_state()
            is_demo = self._prepare(demo=options["demo"], only="first" if options["answer"] else "")
        if options["answer"]:
            if not options["skip_checks"]:
                readiness.note_as_prepared(program)
            greeting.for_site(options["address"], is_demo=is_demo).write(options["answer"])

    def _prepare(self, *, demo: bool, only: str = "") -> bool:
        """Return whether the site has demonstration data. `only`: as the command `demo` takes it."""
        refuse_data_of_a_trial_version()
        chores.repair_files()
        call_command("migrate", verbosity=0, interactive=False, stdout=self.stdout)
        chores.update_notes()  # only now, so that a refused upgrade changes nothing
        call_command("collectstatic", verbosity=0, interactive=False, clear=True)
        if is_demo := demo and _may_take_demo_data():
            call_command("demo", without_accounts=True, only=only)  # creates what is missing
        chores.empty_queue()
        return is_demo


def _prepare_for_damage(detail: str) -> None:
    """The site starts with the one page that offers a restore. Without a `detail`, only the secret key is lost."""
    if detail:
        damage.mark_beyond_repair(detail)
    demonstration.mark_as_finished()
    call_command("collectstatic", verbosity=0, interactive=False, clear=True)


def _may_take_demo_data() -> bool:
    """Whether the data is empty, or was begun so: real offices are never mixed with made-up ones."""
    if not Congress.objects.exists():
        demonstration.mark_as_demonstration()
    return demonstration.is_demonstration()


def refuse_data_of_a_trial_version() -> None:
    """Raise CommandError for tables of a time between releases, and for those of a newer version."""
    loader = MigrationLoader(connection)
    refuse_unknown_data(loader)
    if set(loader.disk_migrations) <= set(loader.applied_migrations) and _lacks_columns():
        raise trial_version()


def _lacks_columns() -> bool:
    try:
        for model in tables():
            list(model._base_manager.order_by().values_list()[:1])  # noqa: SLF001 - Django documents it
    except OperationalError, ProgrammingError:
        return True
    return False
