"""The key holder: a program that keeps the keys of open votes in memory, and never writes them anywhere.

Two or three machines run one each (docs/decisions/0019-keys-on-several-machines.md). A destroyed key is overwritten.
"""

import logging
import os
import socket
import socketserver
import ssl
import time
from contextlib import suppress
from dataclasses import dataclass, field
from threading import Event, Lock, Thread
from typing import TYPE_CHECKING

from django.db import Error, connection

from voting.key_errors import KeyMissing, KeysUnreachable
from voting.keys import network as key_network
from voting.keys.network import DESTROY, DONE, MISSING, PATIENCE, READ, STORE, context, receive, send
from voting.keys.store import names_in_use

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

SYNC = 60.0  # seconds
START = 60.0  # seconds for which a new holder waits for the database and for keys that another machine may have
COMMITTED = 600.0  # seconds after which a vote whose key was kept is open in the database, or never will be
logger = logging.getLogger(__name__)


@dataclass(slots=True)
class Memory:
    """`destroyed`: not to be copied again from a holder that has not heard of it yet."""

    keys: dict[str, bytearray] = field(default_factory=dict, repr=False)
    since: dict[str, float] = field(default_factory=dict)
    destroyed: set[str] = field(default_factory=set)
    lock: Lock = field(default_factory=Lock)

    def store(self, name: str, content: bytearray, *, copied: bool = False) -> None:
        """`copied`: from another holder, unless the vote was closed while it was on its way."""
        with self.lock:
            if copied and name in self.destroyed:
                content[:] = bytes(len(content))
                return
            self._overwrite(name)
            self.keys[name], self.since[name] = content, time.monotonic()
            self.destroyed.discard(name)

    def destroy(self, name: str) -> None:
        with self.lock:
            self.destroyed.add(name)
            self._overwrite(name)

    def _overwrite(self, name: str) -> None:
        content = self.keys.pop(name, bytearray())
        content[:] = bytes(len(content))

    def lacking(self, names: Mapping[str, str]) -> list[str]:
        """Those that are not here, or are here for another box: this machine was away when the vote was opened."""
        with self.lock:
            wanted = names.keys() - self.destroyed
            return [name for name in wanted if names[name].encode() not in self.keys.get(name, ())]

    def left_over(self, names: Iterable[str]) -> set[str]:
        latest = time.monotonic() - COMMITTED
        with self.lock:
            return {name for name in self.keys.keys() - names if self.since[name] < latest}


class Holder(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 128  # all halls of a city open at eight

    def __init__(self, address: tuple[str, int]) -> None:
        self.memory, self.context = Memory(), context(ssl.PROTOCOL_TLS_SERVER)
        latest = time.monotonic() + START
        # before it answers: whoever restarts one machine after the other loses nothing
        while time.monotonic() < latest:
            with suppress(Error):
                if self.sync():
                    break
            Event().wait(1)
        else:  # it starts without keys that no machine gives it, but not without knowing which are needed
            if not self.sync():
                logger.error(
                    "some keys of votes could not be copied: check the other key holders before restarting one"
                )
        super().__init__(address, _Conversation)

    def serve(self) -> None:
        if systemd := os.environ.get("NOTIFY_SOCKET"):
            with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as line:
                line.sendto(b"READY=1", systemd.replace("@", "\0", 1))
        Thread(target=self._sync_often, daemon=True).start()
        self.serve_forever()

    def _sync_often(self) -> None:
        while True:
            Event().wait(SYNC)
            with suppress(Error):  # the database is away: keep what there is
                self.sync()

    def sync(self) -> bool:
        """Copy what the database says is needed, from the other holders; forget the rest. False if some is lacking."""
        try:
            names = names_in_use()
        finally:
            connection.close()
        for name in self.memory.left_over(names):
            self.memory.destroy(name)
        for name in self.memory.lacking(names):
            with suppress(KeyMissing, KeysUnreachable):
                self.memory.store(name, key_network.read(name, names[name]), copied=True)
        return not self.memory.lacking(names)

    def handle_error(self, *_facts: object) -> None:
        """Somebody without the certificate, or a broken connection."""


class _Conversation(socketserver.BaseRequestHandler):
    request: socket.socket
    server: Holder

    def handle(self) -> None:
        self.request.settimeout(PATIENCE)
        memory = self.server.memory
        with self.server.context.wrap_socket(self.request, server_side=True) as line:
            command, name, content = receive(line)
            if command == STORE:
                memory.store(name, content)
            elif command == DESTROY:
                memory.destroy(name)
            elif command == READ and (found := memory.keys.get(name)):
                send(line, DONE, content=found)
                return
            send(line, DONE if command != READ else MISSING)
