"""Servers that a city has beside its PostgreSQL: a standby, a pooler and RabbitMQ."""

import os
import shutil
import subprocess
from pathlib import Path

from tests.throwaway import Missing, Postgres, Server, free_port, guard, wait_until_answers


class Standby(Postgres):
    """Follows `first`, which from then on acknowledges nothing that the standby does not have."""

    def __init__(self, first: Postgres) -> None:
        super().__init__()
        self.first = first

    def start(self) -> None:
        if owner := self._owner():
            shutil.chown(self.folder, owner)
        copy = [self.program("pg_basebackup"), "-R", "-c", "fast", "-D", str(self.folder / "data"), "-d", self._first()]
        subprocess.run(copy, check=True, user=owner, cwd=self.folder)
        super().start()
        self.ask(self.first, "ALTER SYSTEM SET synchronous_standby_names = '*'")
        self.ask(self.first, "SELECT pg_reload_conf()")

    def promote(self) -> None:
        self.ask(self, "ALTER SYSTEM RESET synchronous_standby_names")
        self.ask(self, "SELECT pg_promote()")

    def url(self, name: str = "postgres") -> str:
        """Both: whoever asks finds the one that writes."""
        hosts = f"127.0.0.1:{self.first.port},127.0.0.1:{self.port}"
        return f"postgres://postgres@{hosts}/{name}?target_session_attrs=read-write"

    def _first(self) -> str:
        return f"host=127.0.0.1 port={self.first.port} user=postgres"

    def ask(self, server: Postgres, statement: str) -> None:
        where = ["-h", "127.0.0.1", "-p", str(server.port), "-U", "postgres", "-d", "postgres"]
        subprocess.run([self.program("psql"), "-q", *where, "-c", statement], check=True, stdout=subprocess.DEVNULL)


class Pooler(Postgres):
    """PgBouncer, which gives each transaction the connection that is free."""

    def __init__(self, database: Postgres) -> None:
        super().__init__()
        self.database = database

    def start(self) -> None:
        program = shutil.which("pgbouncer") or shutil.which("pgbouncer", path="/usr/sbin")
        if program is None:
            raise Missing("pgbouncer")
        settings, owner = self.folder / "pgbouncer.ini", self._owner()  # it refuses root as PostgreSQL does
        settings.write_text(
            f"[databases]\n* = host=127.0.0.1 port={self.database.port} user=postgres\n[pgbouncer]\n"
            f"listen_addr = 127.0.0.1\nlisten_port = {self.port}\nunix_socket_dir =\nauth_type = any\n"
            "pool_mode = transaction\ndefault_pool_size = 4\n"
        )
        if owner:
            shutil.chown(self.folder, owner)
        with (self.folder / "log").open("wb") as log:
            self.process = subprocess.Popen([*guard(), program, str(settings)], stdout=log, stderr=log, user=owner)
        wait_until_answers(self.port, self.process)


class RabbitMQ(Server):
    """A node that starts empty every time."""

    PROGRAM = Path("/usr/lib/rabbitmq/bin/rabbitmq-server")  # the one on the PATH changes to the system's node

    def start(self) -> None:
        if not self.PROGRAM.exists():
            raise Missing("rabbitmq-server")
        shutil.rmtree(self.folder / "mnesia_base", ignore_errors=True)
        paths = "MNESIA_BASE", "LOG_BASE", "CONF_ENV_FILE", "CONFIG_FILE", "ENABLED_PLUGINS_FILE"
        environment = {f"RABBITMQ_{name}": str(self.folder / name.lower()) for name in paths} | {
            "PATH": os.environ["PATH"],
            "HOME": str(self.folder),
            "RABBITMQ_NODENAME": f"duty{self.port}@localhost",
            "RABBITMQ_NODE_IP_ADDRESS": "127.0.0.1",
            "RABBITMQ_NODE_PORT": str(self.port),
            "RABBITMQ_DIST_PORT": str(free_port()),
            "RABBITMQ_ALLOW_INPUT": "yes",  # the script then becomes the node, so that killing it kills the node
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "-noinput",
        }
        with (self.folder / "log").open("ab") as log:
            self.process = subprocess.Popen(
                [*guard(), str(self.PROGRAM)], env=environment, cwd=self.folder, stdout=log, stderr=log
            )
        wait_until_answers(self.port, self.process, seconds=120)

    def url(self) -> str:
        return f"amqp://guest:guest@127.0.0.1:{self.port}//"
