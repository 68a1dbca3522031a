"""granian's command line, with one listening socket for all workers: `python -m config.web_server`.

On Linux granian gives each worker a socket of its own. A worker that is replaced takes its waiting connections along,
and nobody listens while its successor is still loading. With the one socket that granian uses on every other system,
such requests wait for the next worker.

Each connection is an open file, and many systems start a program with room for 1,024. granian accepts every
connection, so the limit is raised as far as the system allows: the database and the pages' files must still open.
"""

import socket
from typing import Any

from granian import cli
from granian.server import MPServer

from documents.portable import allow_open_files

_MOST_FILES = 2**20  # Linux allows no more by default


class OneSocket(MPServer):
    _ssp: Any  # what a worker would make its own socket from
    _shd: Any
    _sfd: Any
    _sso: Any

    def _init_shared_socket(self) -> None:
        super()._init_shared_socket()  # type: ignore[no-untyped-call]
        if self._ssp is not None:
            self._shd, self._ssp = self._ssp.build(), None
            self._sfd = self._shd.get_fd()
            self._sso = socket.socket(fileno=self._sfd)
            self._sso.set_inheritable(True)


if __name__ == "__main__":
    allow_open_files(_MOST_FILES)
    cli.Server = OneSocket  # type: ignore[attr-defined]
    cli.entrypoint()  # type: ignore[no-untyped-call]
