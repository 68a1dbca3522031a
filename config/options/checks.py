"""Checks of the configuration, run at every start. Each message says what to do; ids are stable."""

import os
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.checks import CheckMessage, Error, register
from django.core.checks import Warning as Caution
from django.db import connection
from django.utils import timezone

from config.background.settings import EMBEDDED
from documents.portable import is_open_to_all
from evaluation.base.core.calendar import missing_year

CONFIGURATION = "configuration"  # the tag of the checks that need no app
IDLE_HABIT = 30  # minutes; what assessors of level 2 accept (see config/options/security.py)
FAILURES_HABIT = 5


def _on_servers() -> bool:
    return "sqlite" not in settings.DATABASES["default"]["ENGINE"]


def _broker() -> Iterable[CheckMessage]:
    if not _on_servers() and settings.CELERY_BROKER_URL.startswith(("redis", "amqp")):
        yield Caution(
            "CELERY_BROKER_URL names a server, but the database is SQLite, which serves one machine only.",
            hint="Set DATABASE_URL to a PostgreSQL, or leave both out.",
            id="config.W001",
        )
    if _on_servers() and settings.CELERY_BROKER_URL == EMBEDDED:
        yield Caution(
            "The background work is told through the data folder, so web, worker and beat must share one machine.",
            hint="Set CELERY_BROKER_URL (redis://… or amqp://…) to spread them.",
            id="config.W002",
        )


def _pooler() -> Iterable[CheckMessage]:
    if settings.DATABASES["default"].get("DISABLE_SERVER_SIDE_CURSORS") and not settings.DIRECT_DATABASE:
        yield Error(
            "DATABASE_PREPARE=no is set, but DATABASE_DIRECT_URL is not: a backup through a pooler breaks the site.",
            hint="Set DATABASE_DIRECT_URL to the address of PostgreSQL itself.",
            id="config.E011",
        )


def _data_folder() -> Iterable[CheckMessage]:
    folder = Path(settings.DATA_DIR)
    if is_open_to_all(folder):
        yield Caution(
            f"Everybody on this machine may look into the data folder {folder}.",
            hint=f"chmod 700 {folder}",
            id="config.W003",
        )


def _openness() -> Iterable[CheckMessage]:
    if settings.DEBUG and _on_servers():
        yield Error(
            "DEBUG is on in an installation with a database server: faults would show data to everybody.",
            hint="Leave DEBUG out.",
            id="config.E004",
        )
    if _on_servers() and "*" in settings.ALLOWED_HOSTS:
        yield Caution(
            "The site answers to any host name.",
            hint="Set ALLOWED_HOSTS to the names under which people reach it.",
            id="config.W005",
        )
    if settings.PUBLIC_URL.startswith("https://") and not settings.TLS:
        yield Error(
            "PUBLIC_URL is https, but TLS is not set, so cookies would travel without protection.",
            hint="Set TLS=yes (and BEHIND_PROXY=yes when a proxy ends the encryption).",
            id="config.E006",
        )


def _mail() -> Iterable[CheckMessage]:
    if settings.MAIL_LEAVES and settings.DEFAULT_FROM_EMAIL.endswith("@localhost"):
        yield Error(
            "EMAIL_URL is set, but EMAIL_FROM is not: other servers would refuse the mails.",
            hint="Set EMAIL_FROM to the office's address.",
            id="config.E007",
        )


def _review() -> Iterable[CheckMessage]:
    if not 0 < settings.IDLE_MINUTES <= IDLE_HABIT or not 0 < settings.AXES_FAILURE_LIMIT <= FAILURES_HABIT:
        yield Caution(
            "Idle time or failed sign-ins are laxer than a level-2 security review accepts (30 minutes, 5 failures).",
            hint="Leave IDLE_MINUTES and SIGN_IN_FAILURES out.",
            id="config.W008",
        )


def _holidays() -> Iterable[CheckMessage]:
    was_closed = connection.connection is None
    year = missing_year(timezone.localdate())
    if was_closed and connection.connection is not None:  # the command that follows may replace the database
        connection.close()
    if year:
        yield Caution(
            f"The public holidays of {year} have not been entered: only statutory days and weekends are days off.",
            hint="Enter them as administrator, under Settings or at /holidays/.",
            id="config.W009",
        )


def _keys() -> Iterable[CheckMessage]:
    if settings.KEY_HOLDERS and not os.access(settings.KEY_HOLDERS_CERTIFICATE, os.R_OK):
        yield Error(
            f"KEY_HOLDERS is set, but {settings.KEY_HOLDERS_CERTIFICATE} cannot be read: no vote could be opened.",
            hint="Copy the certificate from another machine, and make the site's account its owner.",
            id="config.E010",
        )


def _log_file() -> Iterable[CheckMessage]:
    if handler := settings.LOGGING["handlers"].get("file"):
        file = Path(handler["filename"])
        if not os.access(file if os.access(file, os.F_OK) else file.parent, os.W_OK):
            yield Caution(
                f"LOG_FILE {file} cannot be written: the log goes to standard error only.",
                hint="Name a file in a folder that the site may write; on servers: /var/log/duty.",
                id="config.W012",
            )


CHECKS: tuple[Callable[[], Iterable[CheckMessage]], ...] = (
    _broker,
    _pooler,
    _data_folder,
    _openness,
    _mail,
    _review,
    _keys,
    _log_file,
)


@register(CONFIGURATION)
def configuration(app_configs: Any = None, **_kwargs: Any) -> list[CheckMessage]:
    """All messages about the settings and the files that they name."""
    return [] if app_configs else [message for check in CHECKS for message in check()]


@register
def calendar(app_configs: Any = None, **_kwargs: Any) -> list[CheckMessage]:
    return [] if app_configs else list(_holidays())
