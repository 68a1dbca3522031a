"""Keeps a second web server for phones for as long as phone access is open. The site's own is not touched."""

import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from typing import Final

from config.serving.port import is_free
from config.serving.programs import Web
from config.serving.supervisor import Process, Supervisor
from evaluation.base.core.installation import hall_certificate, phone_access

_PAUSE: Final = 1  # seconds between two looks at the openings
NOT_FOR_PHONES: Final = (
    "{host}:{port} cannot be used. Only this computer can open the site.\n"
    "无法使用 {host}:{port}，未能向手机开放，目前只有本机可以访问。"
)


class PhoneListener:
    """Whatever happens to it, the site on this computer goes on."""

    def __init__(
        self, site: Web, environment: dict[str, str], report: Callable[[str], object], *, one_worker: bool
    ) -> None:
        self._site, self._environment, self._one_worker = site, environment, one_worker
        self._supervisor = Supervisor([], environment, report)
        self._web: Web | None = None
        self._certificate = b""
        self._looked_at = 0.0

    def follow(self) -> None:
        """Start, end or replace the listener, as the openings and the certificate are now."""
        if time.monotonic() < self._looked_at + _PAUSE:
            return
        self._looked_at = time.monotonic()
        wanted = self._wanted()
        certificate = _content_of_certificate() if wanted and wanted.certificate else b""
        if (wanted, certificate) == (self._web, self._certificate) and not self._has_ended():
            if wanted is None:
                _note_refusal("")
            return
        self.stop()
        if wanted is None:
            return
        if is_free(wanted.host, wanted.port):
            self._start(wanted)
            self._certificate = certificate
        elif not phone_access.refused_port():
            _note_refusal(f"{wanted.host}:{wanted.port}")
            self._supervisor.report(NOT_FOR_PHONES.format(host=wanted.host, port=wanted.port))

    def stop(self) -> None:
        self._supervisor.stop()
        self._supervisor.processes, self._web, self._certificate = [], None, b""
        with suppress(OSError):
            phone_access.marker(phone_access.REACHED).unlink()

    def _wanted(self) -> Web | None:
        if not (address := phone_access.open_address()):
            return None
        if self._site.certificate or not hall_certificate.is_usable():
            return replace(self._site, host=address)
        certificate, key = hall_certificate.files()
        return Web(address, self._site.port, str(certificate), str(key))

    def _has_ended(self) -> bool:
        return any(process.popen and process.popen.poll() is not None for process in self._supervisor.processes)

    def _start(self, web: Web) -> None:
        _note_refusal("")
        process = Process("phones", web.command(one_worker=self._one_worker))
        process.start(self._environment | {"DOOR_ADDRESS": web.host} | ({"TLS": "yes"} if web.certificate else {}))
        self._supervisor.processes, self._web = [process], web


def _content_of_certificate() -> bytes:
    with suppress(OSError):
        return hall_certificate.files()[0].read_bytes()
    return b""


def _note_refusal(address: str) -> None:
    with suppress(OSError):  # there was none, or the disk is full
        if address:
            phone_access.marker(phone_access.REFUSED).write_text(address, encoding="utf-8")
        else:
            phone_access.marker(phone_access.REFUSED).unlink()
