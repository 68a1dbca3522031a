"""Starts the site and opens it in the browser, and stops it."""

import os
import ssl
import time
import webbrowser
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from threading import Thread
from typing import Final

from config.desktop.commands import LOG, Logged
from config.desktop.telling import Trouble, tell, telling_meanwhile
from config.options.environment import Environment
from config.serving.markers import STOP, clear_markers, running_address
from config.serving.programs import is_used
from documents.portable import locked

LOCK: Final = "desktop.lock"  # in the data folder; held from the click until the site has ended
STOPS_WITHIN: Final = 300  # seconds; an upgrade is finished first
_PAUSE: Final = 0.2
_STARTING: Final = "正在启动，浏览器会自动打开。升级后第一次启动可能需要几分钟。"
_BUSY: Final = "未能启动：这份数据正由另一个程序使用，例如正在恢复备份。请等它结束后再试。"
_DAMAGED: Final = "会场证书无法读取，本次不带证书启动。请技术人员用 hall_certificate 命令重新生成。"
_STILL_RUNS: Final = "未能停止：程序仍在运行。请稍后再试，或重新启动电脑。"


def start(folder: Path) -> None:
    """Open the site, after starting it unless it runs. Whoever started it returns when it ends. Raises Trouble."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    while True:
        with _turn(folder) as is_first:
            if is_first and not is_used(folder):
                _serve(folder)
                return
        if address := running_address(folder):
            _open(address)
            return
        if is_first:
            raise Trouble(_BUSY)
        time.sleep(_PAUSE)


def stop(folder: Path) -> bool:
    """Wait until the site has ended; return whether it ran. Raises Trouble."""
    if not runs(folder):
        return False
    deadline = time.monotonic() + STOPS_WITHIN
    while runs(folder):
        if time.monotonic() > deadline:
            raise Trouble(_STILL_RUNS)
        (folder / STOP).touch()  # again and again: a site that is only starting clears it
        time.sleep(_PAUSE)
    clear_markers(folder)
    return True


def runs(folder: Path) -> bool:
    if not folder.is_dir():
        return False
    with _turn(folder) as is_first:
        return not is_first or is_used(folder)


@contextmanager
def _turn(folder: Path) -> Iterator[bool]:
    """Yield whether no other click is being answered. `serve` takes its own lock only seconds after the click."""
    with (folder / LOCK).open("a") as file, ExitStack() as held:
        try:
            held.enter_context(locked(file, wait=False))
        except BlockingIOError:
            is_first = False
        else:
            is_first = True
        yield is_first


def _serve(folder: Path) -> None:
    clear_markers(folder)
    port = [] if os.environ.get("PORT") else ["--free-port"]
    site = Logged(folder, "serve", "--without-demo", *port, *_certificate_flags(folder), log=folder / LOG)
    with telling_meanwhile(_STARTING):
        while not (address := running_address(folder)) and site.process.poll() is None:
            time.sleep(_PAUSE)
    if address:  # a browser or a message may keep its caller waiting
        Thread(target=_open, args=[address], daemon=True).start()
    if failure := site.failure():
        raise Trouble(f"{'程序意外停止，数据已保留。' if address else '未能启动。'}\n{failure}")


def _certificate_flags(folder: Path) -> list[str]:
    """Return the flags for what `hall_certificate` made, if HOST opens the whole site and nothing else provides https.

    Without HOST, `serve` itself uses it for the phones.
    One that has expired or names another address still serves: browsers warn as before, and printed slips stay valid.
    """
    certificate, key = folder / "hall.pem", folder / "hall.key"
    has_https = os.environ.get("CERTIFICATE") or Environment().bool("BEHIND_PROXY", default=False)
    if has_https or not os.environ.get("HOST") or not certificate.exists():
        return []
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(certificate, key)
    except OSError:
        tell(_DAMAGED, "error")
        return []
    return [f"--certificate={certificate}", f"--key={key}"]


def _open(address: str) -> None:
    if not webbrowser.open(address):
        tell(f"程序已启动，但未能打开浏览器。请自行打开浏览器，输入 {address}")
