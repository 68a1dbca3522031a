"""Keeps web servers for phones for as long as phone access is open. The site's own is not touched."""

import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Final

from config.serving.port import is_free
from config.serving.programs import Web
from config.serving.supervisor import Process, Supervisor
from evaluation.base.core.installation import hall_certificate, phone_access
from evaluation.base.core.installation.ports import https_port

_PAUSE: Final = 1  # seconds between two looks at the openings
# A folder in the data folder. The certificate beside it is the office's choice of https for voters, too.
CERTIFICATE_FOR_CARDS: Final = "certificate-for-cards"
NOT_FOR_PHONES: Final = (
    "{host}:{port} cannot be used. Only this computer can open the site.\n"
    "无法使用 {host}:{port}，未能向手机开放，目前只有本机可以访问。"
)
NOT_FOR_CARDS: Final = (
    "{host}:{port} cannot be used. Phones can vote, but cannot sign in by card.\n"
    "无法使用 {host}:{port}，手机可以投票，但不能用卡片登录。"
)


class PhoneListener:
    """Follows the openings. Whatever happens to the port for cards, voters go on, and so does this computer."""

    def __init__(
        self, site: Web, environment: dict[str, str], report: Callable[[str], object], *, one_worker: bool
    ) -> None:
        self._site, self._report = site, report
        self._for_voters = _Server(environment, report, one_worker=one_worker)
        self._for_cards = _Server(environment | {"VOTERS_PORT": str(site.port)}, report, one_worker=True)
        self._looked_at = 0.0

    def follow(self) -> None:
        """Start, end or replace the servers, as the openings and the certificates are now."""
        if time.monotonic() < self._looked_at + _PAUSE:
            return
        self._looked_at = time.monotonic()
        for_voters = self._wanted()
        if not self._for_voters.runs(for_voters):
            _forget_phones()
        if not self._for_voters.become(for_voters) and for_voters:
            self._for_cards.stop()
            self._refuse(for_voters, NOT_FOR_PHONES)
            return
        for_cards = _second_port(for_voters) if for_voters and not for_voters.certificate else None
        if not self._for_cards.become(for_cards) and for_cards:
            self._refuse(for_cards, NOT_FOR_CARDS)
            return
        _note_refusal("")

    def stop(self) -> None:
        self._for_cards.stop()
        self._for_voters.stop()
        _forget_phones()

    def _wanted(self) -> Web | None:
        if not (address := phone_access.open_address()):
            return None
        if self._site.certificate or not hall_certificate.is_usable():
            return replace(self._site, host=address)
        certificate, key = hall_certificate.files()
        return Web(address, self._site.port, str(certificate), str(key))

    def _refuse(self, web: Web, message: str) -> None:
        if phone_access.refused_port() != str(web.port):
            _note_refusal(f"{web.host}:{web.port}")
            self._report(message.format(host=web.host, port=web.port))


class _Server:
    """One web server for phones, which is replaced when its address or its certificate changes."""

    def __init__(self, environment: dict[str, str], report: Callable[[str], object], *, one_worker: bool) -> None:
        self._environment, self._one_worker = environment, one_worker
        self._supervisor = Supervisor([], environment, report)
        self._web: Web | None = None
        self._certificate = b""

    def runs(self, wanted: Web | None) -> bool:
        """Return whether the server is as wanted. None stands for no server."""
        has_ended = any(process.popen and process.popen.poll() is not None for process in self._supervisor.processes)
        return (wanted, _certificate_of(wanted)) == (self._web, self._certificate) and not has_ended

    def become(self, wanted: Web | None) -> bool:
        """Start, end or replace the server. Return False if it cannot be started."""
        if self.runs(wanted):
            return True
        self.stop()
        if wanted is None:
            return True
        certificate = _certificate_of(wanted)
        if not is_free(wanted.host, wanted.port) or (wanted.certificate and not certificate):
            return False
        process = Process("phones", wanted.command(one_worker=self._one_worker))
        process.start(self._environment | {"DOOR_ADDRESS": wanted.host} | ({"TLS": "yes"} if certificate else {}))
        self._supervisor.processes, self._web, self._certificate = [process], wanted, certificate
        return True

    def stop(self) -> None:
        self._supervisor.stop()
        self._supervisor.processes, self._web, self._certificate = [], None, b""


def _second_port(for_voters: Web) -> Web:
    """Return the https server for cards, and make its certificate if that is missing or spoilt."""
    folder = phone_access.marker(CERTIFICATE_FOR_CARDS)
    certificate, key = (folder / file.name for file in hall_certificate.files())
    if not hall_certificate.is_usable(folder):
        from evaluation.base.core.installation.self_signing import make_certificate  # noqa: PLC0415 - seldom needed

        with suppress(OSError):  # the disk may be full: without a certificate the server is not started
            folder.mkdir(exist_ok=True)
            certificate.unlink(missing_ok=True)
            make_certificate([for_voters.host], certificate, key)
    return Web(for_voters.host, https_port(for_voters.port), str(certificate), str(key))


def _certificate_of(web: Web | None) -> bytes:
    with suppress(OSError):
        return Path(web.certificate).read_bytes() if web and web.certificate else b""
    return b""


def _forget_phones() -> None:
    with suppress(OSError):
        phone_access.marker(phone_access.REACHED).unlink()


def _note_refusal(address: str) -> None:
    with suppress(OSError):  # there was none, or the disk is full
        if address:
            phone_access.marker(phone_access.REFUSED).write_text(address, encoding="utf-8")
        else:
            phone_access.marker(phone_access.REFUSED).unlink()
