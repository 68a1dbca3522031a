"""`python manage.py serve`: the whole site on one machine, with its background work. `make run` calls it."""

import os
import socket
import time
import webbrowser
from argparse import ArgumentParser
from dataclasses import replace
from functools import partial
from typing import Any

from django.conf import settings
from django.core.management import BaseCommand, CommandError, call_command
from django.db import OperationalError, ProgrammingError, connection, connections
from django.db.migrations.loader import MigrationLoader
from django.utils import translation
from django.utils.translation import gettext as _

from config.background import EMBEDDED
from config.programs import Web, beat, is_used, only_program, worker
from config.supervisor import CannotKeepAlive, Process, Supervisor
from config.transfer import tables
from config.upgrading import refuse_unknown_data, trial_version
from evaluation.core.addresses import OPEN_TO_PHONES
from evaluation.roster.models import Congress
from evaluation.roster.setting_up import set_up_path
from workflows.management.commands.demo import account_lines
from workflows.management.terminal import terminal_language

ANY_ADDRESS = "0.0.0.0"  # noqa: S104 - for the phones of a hall
ANYWHERE = {ANY_ADDRESS, "::"}
STARTS_WITHIN = 60  # seconds
# Celery's warning of six lines; whoever only tries the product as root has no data to lose
ROOT_WARNING = "ignore:You're running the worker with superuser privileges"


class Command(BaseCommand):
    help = "Prepares the data and starts the site with its background work; Ctrl-C stops everything."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--host", default=os.environ.get("HOST") or "127.0.0.1")
        parser.add_argument("--port", type=int, default=int(os.environ.get("PORT") or 8000))
        parser.add_argument("--certificate", default=os.environ.get("CERTIFICATE", ""), help="PEM file, for https")
        parser.add_argument("--key", default=os.environ.get("CERTIFICATE_KEY", ""), help="PEM file, PKCS#8")
        parser.add_argument(
            "--without-demo", action="store_true", default=os.environ.get("DEMO") == "no",
            help="start without demonstration data, for an office's own use (DEMO=no)",
        )  # fmt: skip
        parser.add_argument(
            "--browser", action="store_true", help="open the site in a browser, also if it runs already"
        )

    def check(self, *args: Any, **options: Any) -> None:
        """Missing holidays are left to the health page: they are the office's task, not the terminal's."""
        settings.SILENCED_SYSTEM_CHECKS = [*settings.SILENCED_SYSTEM_CHECKS, "config.W009"]
        super().check(*args, **options)

    def handle(self, *_args: Any, **options: Any) -> None:
        web = Web(options["host"], options["port"], options["certificate"], options["key"])
        if options["browser"] and is_used(settings.DATA_DIR):
            webbrowser.open(site_address(web))
            return
        running = (
            f"Another copy already runs on the data in {settings.DATA_DIR}. Stop it, or choose another "
            "folder: make run DATA_DIR=folder"
        )
        with only_program(settings.DATA_DIR, otherwise=running):
            refuse_taken_port(web)
            try:
                is_demo = self._prepare(demo=not options["without_demo"])
            except KeyboardInterrupt:
                raise CommandError("Stopped before it was ready. The next start goes on from there.") from None
            if is_demo:
                os.environ.setdefault("PYTHONWARNINGS", ROOT_WARNING)
            with translation.override(terminal_language()):
                self._serve(web, browser=options["browser"], is_demo=is_demo)

    def _prepare(self, *, demo: bool) -> bool:
        """Return whether the site has demonstration data."""
        refuse_data_of_a_trial_version()
        call_command("migrate", verbosity=0, interactive=False, stdout=self.stdout)
        call_command("collectstatic", verbosity=0, interactive=False, clear=True)
        if is_demo := demo and _may_take_demo_data():
            call_command("demo", without_accounts=True)  # creates what is missing
        connections.close_all()
        if settings.CELERY_BROKER_URL == EMBEDDED:
            # messages of an earlier run: the sweeper queues their jobs again
            for message in (settings.DATA_DIR / "queue" / "messages").iterdir():
                message.unlink()
        return is_demo

    def _serve(self, asked: Web, *, browser: bool, is_demo: bool) -> None:
        opened = OPEN_TO_PHONES.exists()
        web = listening(asked, opened)
        supervisor = Supervisor(processes_of(web), environment_of(web), self._print)
        supervisor.start()
        try:
            if wait_until_it_answers(web, supervisor):
                page = site_address(web)
                self._print(f"\n  {page}\n\n")
                if is_demo:
                    self._print("".join(f"  {line}\n" for line in account_lines()) + "\n")
                self._print("  " + _("Data: %(folder)s. Ctrl-C stops everything.") % {"folder": settings.DATA_DIR})
                if not Congress.objects.exists():
                    page = f"{page}{set_up_path()}"
                    self._print("  " + _("Nothing is set up here yet. Open %(page)s in a browser.") % {"page": page})
                connections.close_all()
                if browser:
                    webbrowser.open(page)
            # an organiser opens the site to the phones of a hall, and closes it again, by a button
            while supervisor.watch(until=partial(was_switched, opened)):
                time.sleep(2)  # the page with the button's answer loads its styles and scripts
                opened = not opened
                web = listening(asked, opened)
                supervisor.replace(processes_of(web), environment_of(web))
        except CannotKeepAlive as error:
            raise CommandError(
                f"{error} ends again and again; the lines above say why. Everything is stopped."
            ) from None
        finally:
            supervisor.stop()
            self._print(_("Stopped. The data is kept."))

    def _print(self, line: str) -> None:
        self.stdout.write(line)
        self.stdout.flush()


def was_switched(opened: bool) -> bool:  # noqa: FBT001 - what it was before
    return OPEN_TO_PHONES.exists() != opened


def listening(asked: Web, opened: bool) -> Web:  # noqa: FBT001 - see `was_switched`
    """The web server as it was asked for, or open to the phones of a hall."""
    return replace(asked, host=ANY_ADDRESS) if opened else asked


def processes_of(web: Web) -> list[Process]:
    return [Process("web", web.command()), Process("worker", worker()), Process("beat", beat())]


def environment_of(web: Web) -> dict[str, str]:
    environment = os.environ | {"DATA_DIR": str(settings.DATA_DIR), "PYTHONUNBUFFERED": "1", "LISTENS_ON": web.host}
    environment.setdefault("PUBLIC_URL", site_address(web))
    if web.certificate:
        environment["TLS"] = "yes"
    return environment


def _may_take_demo_data() -> bool:
    """Whether the data is empty, or was begun so: real offices are never mixed with made-up ones."""
    begun = settings.DATA_DIR / "demonstration"
    if not begun.exists() and not Congress.objects.exists():
        begun.touch()
    return begun.exists()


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
    except (OperationalError, ProgrammingError):
        return True
    return False


def refuse_taken_port(web: Web) -> None:
    """Raise CommandError, before anything is prepared, when the port is taken or not allowed."""
    family = socket.AF_INET6 if ":" in web.host else socket.AF_INET
    with socket.socket(family) as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((web.host, web.port))
        except OSError as error:
            raise CommandError(
                f"{web.host}:{web.port} cannot be used ({error.strerror}). Choose another port: make run PORT=8001"
            ) from None


def lan_address() -> str:
    """The address of the machine in its network, or 127.0.0.1 without one. Nothing is sent."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        try:
            probe.connect(("10.255.255.255", 9))
            return str(probe.getsockname()[0])
        except OSError:
            return "127.0.0.1"


def site_address(web: Web) -> str:
    host = lan_address() if web.host in ANYWHERE else web.host
    return f"{'https' if web.certificate else 'http'}://{f'[{host}]' if ':' in host else host}:{web.port}"


def wait_until_it_answers(web: Web, supervisor: Supervisor) -> bool:
    """True when the port answers; False when it was asked to stop before or a minute went by."""
    deadline = time.monotonic() + STARTS_WITHIN
    while time.monotonic() < deadline and not supervisor.stopping:
        if answers(web):
            return True
        time.sleep(0.1)
    return False


def answers(web: Web) -> bool:
    host = "127.0.0.1" if web.host in ANYWHERE else web.host
    try:
        socket.create_connection((host, web.port), timeout=0.5).close()
    except OSError:
        return False
    return True
