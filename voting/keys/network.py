"""Keys in the memory of several machines: how programs speak to the key holders (voting.keys.holder).

Each request is a connection of its own, encrypted with the installation's certificate, which both sides must have.
"""

import socket
import ssl
from contextlib import suppress
from time import monotonic

from django.conf import settings

from voting.key_errors import KeyMissing, KeyNotStored, KeysUnreachable

HEADER = 128  # bytes: command or answer, name, length of what follows
LONGEST = 16 * 1024 * 1024  # bytes; the public keys of 100,000 slips need half of it
PATIENCE = 3.0  # seconds for one step of a conversation; a machine that is off does not answer at all
REST = 5.0  # seconds for which a machine that let us wait is not asked again: a new holder copies a thousand keys
CONFIRMATIONS = 2
_CLEANSE_PLAINTEXT = 0x2  # SSL_OP_CLEANSE_PLAINTEXT of OpenSSL 3, which Python does not name
NO_CHECK_TIME = 0x200000  # X509_V_FLAG_NO_CHECK_TIME, likewise
STORE, READ, DESTROY, DONE, MISSING = "store", "read", "destroy", "done", "missing"
_silent: dict[str, float] = {}  # holder → when it let us wait


def store(name: str, content: bytes) -> None:
    """Two holders have it when this returns, unless there is one only. Raises KeyNotStored."""
    stored_at = [holder for holder in settings.KEY_HOLDERS if _ask(holder, STORE, name, content) is not None]
    if len(stored_at) < min(CONFIRMATIONS, len(settings.KEY_HOLDERS)):
        destroy(name)  # also where it was kept and the answer got lost
        raise KeyNotStored


def read(name: str, public: str = "") -> bytearray:
    """`public`: the public key that must be in it; a holder that was away may have an older one.

    Raises KeyMissing, or KeysUnreachable when no holder has it and not all could be asked.
    """
    silent = False
    for holder in settings.KEY_HOLDERS:
        answer = _ask(holder, READ, name)
        if answer and public.encode() in answer:
            return answer
        silent |= answer is None
    raise KeysUnreachable if silent else KeyMissing


def destroy(name: str) -> None:
    """A holder that does not answer forgets the key by itself when it sees that the vote is over."""
    for holder in settings.KEY_HOLDERS:
        _ask(holder, DESTROY, name)


def unreachable_holders() -> list[str]:
    """Asks each for a key that does not exist, which tests the certificate too."""
    return [holder for holder in settings.KEY_HOLDERS if _ask(holder, READ, "-") is None]


def _ask(holder: str, command: str, name: str, content: bytes = b"") -> bytearray | None:
    """What the holder answers: a key, or nothing for MISSING and DONE; None when it cannot be reached."""
    begun = monotonic()
    if begun - _silent.get(holder, -REST) < REST:
        return None
    host, _colon, port = holder.rpartition(":")
    with (
        suppress(OSError),
        socket.create_connection((host.strip("[]"), int(port)), timeout=PATIENCE) as plain,
        context(ssl.PROTOCOL_TLS_CLIENT).wrap_socket(plain) as line,
    ):
        send(line, command, name, content)
        _answer, _name, body = receive(line)
        return body
    if monotonic() - begun >= PATIENCE * 0.9:
        _silent[holder] = monotonic()
    return None


def context(side: int) -> ssl.SSLContext:
    """Both sides show the same certificate, and believe no other."""
    made = ssl.SSLContext(side)
    made.minimum_version = ssl.TLSVersion.TLSv1_3
    made.options |= _CLEANSE_PLAINTEXT
    made.check_hostname = False  # the certificate is the installation's, not a machine's
    made.verify_mode = ssl.CERT_REQUIRED
    made.verify_flags |= NO_CHECK_TIME  # a machine with a wrong clock must not cost a vote its key
    made.load_cert_chain(settings.KEY_HOLDERS_CERTIFICATE)
    made.load_verify_locations(settings.KEY_HOLDERS_CERTIFICATE)
    return made


def send(line: ssl.SSLSocket, word: str, name: str = "-", content: bytes | bytearray = b"") -> None:
    line.sendall(f"{word} {name} {len(content)}".ljust(HEADER).encode())
    if content:
        line.sendall(content)


def receive(line: ssl.SSLSocket) -> tuple[str, str, bytearray]:
    """Into memory that can be overwritten. Raises OSError for anything that `send` does not send."""
    word, name, length = _exactly(line, HEADER).decode().split()
    if int(length) > LONGEST:
        raise OSError
    return word, name, _exactly(line, int(length))


def _exactly(line: ssl.SSLSocket, length: int) -> bytearray:
    body = bytearray(length)
    with memoryview(body) as room:
        got = 0
        while got < length:
            if not (more := line.recv_into(room[got:])):
                raise ConnectionResetError
            got += more
    return body
