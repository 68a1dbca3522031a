"""What `serve` does before it starts the site. In a process of its own, which takes its memory along when it ends."""

import json
from argparse import SUPPRESS, ArgumentParser
from contextlib import ExitStack, suppress
from dataclasses import asdict
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management import CommandError, call_command
from django.db import OperationalError, ProgrammingError, connection
from django.db.migrations.loader import MigrationLoader
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from config.background.settings import EMBEDDED
from config.backups import copies, shelf
from config.backups.damage import repair_if_damaged
from config.backups.erasures import remember_erased
from config.backups.repairing import repair_from_copies
from config.backups.transfer import tables
from config.backups.working import remove_remains
from config.management.repairing import RepairingCommand
from config.serving.programs import Prepared, only_program
from config.upgrading import refuse_unknown_data, trial_version
from evaluation.base.core.installation import damage, demonstration
from evaluation.base.roster.accounts.demo_accounts import demo_accounts
from evaluation.base.roster.actions.setting_up import set_up_path
from evaluation.base.roster.models import Congress
from workflows.management.commands.demo import account_lines
from workflows.management.terminal import terminal_language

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
            if not (is_stopped := detail or settings.SECRET_KEY_IS_LOST):
                is_demo = self._prepare(demo=options["demo"], only="first" if options["answer"] else "")
        if options["answer"]:
            with translation.override(terminal_language()):
                address = options["address"]
                answer = _prepare_for_damage(address, detail) if is_stopped else _prepared(address, is_demo=is_demo)
            options["answer"].write_text(json.dumps(asdict(answer)), encoding="ascii")

    def _prepare(self, *, demo: bool, only: str = "") -> bool:
        """Return whether the site has demonstration data. `only`: as the command `demo` takes it."""
        refuse_data_of_a_trial_version()
        with copies.alone():
            copies.delete_unused_files()  # of a copy that was killed
            with suppress(OSError):  # on a full disk the site starts all the same, and tries again before each copy
                if settings.KEEPS_COPIES:
                    repair_from_copies()
        call_command("migrate", verbosity=0, interactive=False, stdout=self.stdout)
        with suppress(OSError):  # only now, so that a refused upgrade changes nothing
            shelf.claim_unmarked_names()
        if settings.KEEPS_COPIES:
            remember_erased()  # also those of earlier releases
        call_command("collectstatic", verbosity=0, interactive=False, clear=True)
        if is_demo := demo and _may_take_demo_data():
            call_command("demo", without_accounts=True, only=only)  # creates what is missing
        if settings.CELERY_BROKER_URL == EMBEDDED:
            # messages of an earlier run: the sweeper queues their jobs again
            for message in (settings.DATA_DIR / "queue" / "messages").iterdir():
                message.unlink()
        return is_demo


def _prepare_for_damage(address: str, detail: str) -> Prepared:
    """The site starts with the one page that offers a restore. Without a `detail`, only the secret key is lost."""
    if detail:
        damage.mark_beyond_repair(detail)
    demonstration.mark_as_finished()
    call_command("collectstatic", verbosity=0, interactive=False, clear=True)
    greeting = _both(gettext_noop("The data is damaged. Open %(page)s on this computer to restore it."), page=address)
    farewell = _both(gettext_noop("Stopped. The data is kept."))
    return Prepared(first_page=address, greeting=f"\n{greeting}", farewell=farewell, is_demo=False)


def _prepared(address: str, *, is_demo: bool) -> Prepared:
    page, lines = address, [address, ""]
    if is_demo:
        if demo_accounts():
            lines += [
                _both(gettext_noop("Start here: open this address on this computer and select “Take the tour”.")),
                "",
            ]
        lines += [*account_lines(), ""]
    if demonstration.is_unfinished():
        lines += [
            _both(gettext_noop("The other offices follow in a minute or two. The site shows how far they are.")),
            "",
        ]
    lines.append(_both(gettext_noop("Data: %(folder)s. Ctrl-C stops everything."), folder=settings.DATA_DIR))
    if not Congress.objects.exists():
        page = f"{address}{set_up_path()}"
        lines.append(_both(gettext_noop("Nothing is set up here yet. Open %(page)s in a browser."), page=page))
    greeting = "".join(f"\n  {line}".rstrip(" ") for line in "\n".join(lines).split("\n"))
    farewell = _both(gettext_noop("Stopped. The data is kept."))
    return Prepared(first_page=page, greeting=greeting, farewell=farewell, is_demo=is_demo)


def _both(message: str, **facts: object) -> str:
    """In the terminal's language, then in Chinese: many computers of Chinese offices are set to English."""
    own = _(message) % facts
    with translation.override("zh-hans"):
        return "\n".join(dict.fromkeys([own, _(message) % facts]))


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
