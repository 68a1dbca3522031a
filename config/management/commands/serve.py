"""`serve`: the whole site on one machine, with its background work. `make run` calls it.

This process only watches others, so it imports no model and opens no database. `prepare_site` runs first, unless
`config.serving.readiness` finds that nothing has changed since it last did.
"""

import errno
import os
import socket
import subprocess
import time
import webbrowser
from argparse import ArgumentParser
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from django.conf import settings
from django.core.management import BaseCommand, CommandError

from config.options.environment import Environment, mistyped
from config.places import ROOT
from config.serving.markers import RUNS_AT, STOP, clear_markers, running_address
from config.serving.phone_access import PhoneListener
from config.serving.port import USUAL, free_port, remember_port
from config.serving.programs import ADDRESS, ANSWER, PYTHON, WORKER, Prepared, Web, is_used, only_program
from config.serving.supervisor import CannotKeepAlive, Process, Supervisor, guarded
from documents.portable import without_quick_edit, write_whole
from evaluation.base.core.installation import demonstration
from evaluation.base.core.installation.addresses import ANYWHERE, THIS_COMPUTER, in_url
from evaluation.base.core.installation.ports import PORTS

ANY_ADDRESS = "0.0.0.0"  # noqa: S104 - for the phones of a hall
RESTORE_WAITING = "restore-waiting"  # in the data folder: a backup that the set-up page has unpacked
FILLER = "demonstration"  # the name of its process
# Celery's warning of six lines; whoever only tries the product as root has no data to lose
ROOT_WARNING = "ignore:You're running the worker with superuser privileges"

RUNS = (
    "Another copy already runs on the data in {folder}. Stop it, or choose another folder with DATA_DIR=folder.\n"
    "这份数据已有程序在运行。请先停止，或用 DATA_DIR=文件夹 另选一个数据文件夹。"
)
TAKEN = (
    "{host}:{port} cannot be used ({reason}). Choose another port with PORT={other}.\n"
    "无法使用 {host}:{port}，端口可能已被其他程序占用。请用 PORT={other} 换一个端口。"
)
FOREIGN = (
    "{host} is no address of this computer. Correct HOST, or leave it out.\n"
    "{host} 不是本机的地址。请改正或去掉 HOST 设置。"
)
INTERRUPTED = "Stopped before it was ready. The next start goes on from there.\n启动已中止，下次启动时会接着准备。"
NOT_STARTED = "The site was not started; the lines above say why.\n网站未能启动，原因见上方。"
NOT_COPIED = "The last backup was not made; the lines above say why.\n停止前的备份未能完成，原因见上方。"
CRASHING = (
    "{name} ends again and again; the lines above say why. Everything is stopped.\n"
    "程序（{name}）反复退出，已全部停止，原因见上方。数据已保留。"
)


class Command(BaseCommand):
    help = "Prepares the data and starts the site with its background work; Ctrl-C stops everything."
    requires_system_checks = []  # `prepare_site` runs them

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--host", default=os.environ.get("HOST") or "127.0.0.1")
        env = Environment()
        parser.add_argument("--port", type=int, default=env.int("PORT") if os.environ.get("PORT") else USUAL)
        parser.add_argument(
            "--free-port", action="store_true", help="in place of --port: choose a free one, and keep to it from now on"
        )
        parser.add_argument("--certificate", default=os.environ.get("CERTIFICATE", ""), help="PEM file, for https")
        parser.add_argument("--key", default=os.environ.get("CERTIFICATE_KEY", ""), help="PEM file, PKCS#8")
        parser.add_argument(
            "--without-demo",
            action="store_true",
            default=bool(os.environ.get("DEMO")) and not env.bool("DEMO"),
            help="start without demonstration data, for an office's own use (DEMO=no)",
        )
        parser.add_argument(
            "--browser", action="store_true", help="open the site in a browser, also if it runs already"
        )
        parser.add_argument("--skip-checks", action="store_true", help="skip the checks of the configuration")

    def handle(self, *_args: Any, **options: Any) -> None:
        # the programs run in another folder than this command
        certificate, key = (
            str(Path(name).absolute()) if name else "" for name in map(options.get, ("certificate", "key"))
        )
        asked = Web(options["host"], options["port"], certificate, key)
        _refuse_mistyped(asked)
        if options["browser"] and is_used(settings.DATA_DIR):
            webbrowser.open(running_address(settings.DATA_DIR) or site_address(asked))
            return
        with only_program(settings.DATA_DIR, otherwise=RUNS.format(folder=settings.DATA_DIR)), without_quick_edit():
            clear_markers(settings.DATA_DIR)
            was_used = (settings.DATA_DIR / "db.sqlite3").exists()
            if options["free_port"]:
                hosts = [asked.host, os.environ.get("PHONE_HOST") or ANY_ADDRESS]
                asked = replace(asked, port=free_port(settings.DATA_DIR, hosts))
            refuse_taken_port(asked)
            flags = [f"--{name.replace('_', '-')}" for name in ("skip_checks", "traceback") if options.get(name)]
            flags += ["--for-office" if options["without_demo"] else "--demo"]
            flags += [f"--pythonpath={Path(options['pythonpath']).absolute()}"] if options.get("pythonpath") else []
            finish_restore(asked)
            is_refused = options["without_demo"] and demonstration.is_demonstration()  # `prepare_site` says why
            prepared = None if not is_refused and is_ready(asked) else prepare(asked, flags)
            if options["free_port"]:
                remember_port(settings.DATA_DIR, asked.port, was_used=was_used)
            if demonstration.is_demonstration() and not options["without_demo"]:
                os.environ.setdefault("PYTHONWARNINGS", ROOT_WARNING)
            self._serve(asked, prepared, browser=options["browser"])

    def _serve(self, web: Web, prepared: Prepared | None, *, browser: bool) -> None:
        """`prepared`: None if `prepare_site` was left out."""
        filling = demonstration.is_unfinished()
        site, *background = processes_of(web, filling=filling)
        supervisor = Supervisor([site], environment_of(web), self._print)
        phones = PhoneListener(web, environment_of(web), self._print, one_worker=_is_laptop())
        try:
            if prepared:
                supervisor.start()
            else:
                prepared = start_with_chores(web, supervisor)
            if prepared and wait_until_it_answers(web, supervisor):
                supervisor.add(background)
                _note_address(web)
                self._print(prepared.greeting)
                if browser:
                    webbrowser.open(prepared.first_page)
            while supervisor.watch(until=partial(_has_changed, web, phones, filling=filling)):
                if _is_asked_to_stop():
                    break
                if filling and not demonstration.is_unfinished():
                    filling = False
                    supervisor.exchange(FILLER, processes_of(web)[1:])
                    continue
                time.sleep(2)  # the page that asked for the restore loads its styles and scripts
                phones.stop()
                supervisor.stop()
                finish_restore(web)
                supervisor.replace(processes_of(web, filling=filling), environment_of(web))
        except CannotKeepAlive as error:
            raise CommandError(CRASHING.format(name=error)) from None
        finally:
            clear_markers(settings.DATA_DIR)
            phones.stop()
            supervisor.stop()
            if _is_laptop() and not (filling or restore_waits()):
                self._make_last_copy(web)
            self._print(prepared.farewell if prepared else INTERRUPTED)

    def _make_last_copy(self, web: Web) -> None:
        try:
            _run(web, "copy_at_stop")
        except CommandError:
            self._print(NOT_COPIED)

    def _print(self, line: str) -> None:
        self.stdout.write(line)
        self.stdout.flush()


def is_ready(web: Web) -> bool:
    """Return whether the site can start as it is. Raises CommandError."""
    return not _status_of(web, "config.serving.readiness")


def start_with_chores(web: Web, supervisor: Supervisor) -> Prepared | None:
    """Start the web server, and let it do the chores of a start. None if it was asked to stop before they were done.

    Raises CannotKeepAlive.
    """
    with TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        answer = Path(folder) / "answer.json"
        supervisor.environment |= {ANSWER: str(answer), ADDRESS: site_address(web)}
        supervisor.start()
        supervisor.watch(until=lambda: answer.exists() or _is_asked_to_stop())
        return Prepared.read(answer) if answer.exists() else None


def prepare(web: Web, flags: list[str]) -> Prepared:
    """Raises CommandError."""
    with TemporaryDirectory() as folder:
        answer = Path(folder) / "answer.json"
        _run(web, "prepare_site", f"--answer={answer}", f"--address={site_address(web)}", *flags)
        return Prepared.read(answer)


def restore_waits() -> bool:
    return (Path(settings.DATA_DIR) / RESTORE_WAITING).exists()


def finish_restore(web: Web) -> None:
    """If one waits. Nothing else may have the database open. Raises CommandError."""
    if restore_waits():
        _run(web, "finish_restore")


def _run(web: Web, *arguments: str) -> None:
    """One of our commands, in a process of its own. Raises CommandError."""
    if _status_of(web, "config", *arguments):
        raise CommandError(NOT_STARTED)


def _status_of(web: Web, module: str, *arguments: str) -> int:
    """Run a module to its end. Raises CommandError after a Ctrl-C."""
    command = guarded([*PYTHON, "-m", module, *arguments])
    # with one of the three streams named, Windows hands on the other two, which may be pipes
    process = subprocess.Popen(command, cwd=ROOT, env=environment_of(web), stdin=subprocess.DEVNULL)  # noqa: S603
    try:
        return process.wait()
    except KeyboardInterrupt:
        process.wait()  # it had the Ctrl-C, too, and may be putting back the data of an upgrade
        raise CommandError(INTERRUPTED) from None


def _has_changed(web: Web, phones: PhoneListener, *, filling: bool) -> bool:
    """Let the phones' listener follow, and return whether the site's own programs have to."""
    if web.host in THIS_COMPUTER and not settings.BEHIND_PROXY:
        phones.follow()
    return _is_asked_to_stop() or restore_waits() or (filling and not demonstration.is_unfinished())


def _is_asked_to_stop() -> bool:
    return (Path(settings.DATA_DIR) / STOP).exists()


def _note_address(web: Web) -> None:
    with suppress(OSError):  # the disk may be full
        write_whole(settings.DATA_DIR / RUNS_AT, site_address(web).encode())


def _is_laptop() -> bool:
    return "sqlite" in settings.DATABASES["default"]["ENGINE"]


def processes_of(web: Web, *, filling: bool = False) -> list[Process]:
    """`filling`: the demonstration is still being made.

    That is no job for the worker, since it sets the clock of its whole process. And the worker waits for it, or it
    would find every made-up deadline passed.
    """
    site = Process("web", web.command(one_worker=_is_laptop()))
    if filling:
        return [site, Process(FILLER, [*PYTHON, "-m", "config", "demo", "--only=rest", "--skip-checks"])]
    return [site, Process("worker", WORKER)]


def environment_of(web: Web) -> dict[str, str]:
    environment = os.environ | {"DATA_DIR": str(settings.DATA_DIR), "PYTHONUNBUFFERED": "1", "LISTENS_ON": web.host}
    environment["RUN_BY_SERVE"] = "yes"
    environment["PYTHONUTF8"] = "1"  # a Chinese Windows would read our files as GBK
    environment["CELERY_SKIP_CHECKS"] = "1"  # they have run, and would load every page into the worker
    environment.setdefault("PUBLIC_URL", site_address(web))
    if web.certificate:
        environment["TLS"] = "yes"
    return environment


def refuse_taken_port(web: Web) -> None:
    """Raise CommandError, before anything is prepared, when the port is taken or not allowed."""
    family = socket.AF_INET6 if ":" in web.host else socket.AF_INET
    try:
        socket.create_server((web.host, web.port), family=family).close()
    except OSError as error:
        reason = str(error.strerror).partition(" (while attempting")[0]
        is_foreign = error.errno == errno.EADDRNOTAVAIL or isinstance(error.__context__, socket.gaierror)
        sentence = FOREIGN if is_foreign else TAKEN
        raise CommandError(sentence.format(host=web.host, port=web.port, reason=reason, other=web.port + 1)) from None


def _refuse_mistyped(web: Web) -> None:
    if web.port not in PORTS:
        raise mistyped("PORT", ("a number from 1 to 65535", " 1 至 65535 的整数"))
    if web.certificate:
        for name, file in (("CERTIFICATE", web.certificate), ("CERTIFICATE_KEY", web.key)):
            if not Path(file).is_file():
                raise mistyped(name, ("a file that exists", "一个已有的文件"))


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
    return f"{'https' if web.certificate else 'http'}://{in_url(host)}:{web.port}"


def wait_until_it_answers(web: Web, supervisor: Supervisor) -> bool:
    """True when the port answers; False when it was asked to stop before. Raises CannotKeepAlive."""
    return supervisor.watch(until=lambda: answers(web) or _is_asked_to_stop()) and not _is_asked_to_stop()


def answers(web: Web) -> bool:
    host = "127.0.0.1" if web.host in ANYWHERE else web.host
    try:
        socket.create_connection((host, web.port), timeout=0.5).close()
    except OSError:
        return False
    return True
