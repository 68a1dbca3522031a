"""What is logged, and where. No access log: with the order of casting it could name a voter.

Neither addresses, nor bodies, nor local variables are written. The audit record is in the database.
LOG_FILE=path writes to a file that logrotate may move; keep it for six months or longer (网络安全法).
"""

import json
import logging
from logging.handlers import WatchedFileHandler
from typing import Any

import environ

from config.options.environment import mistyped
from evaluation.base.core.installation.damage import MarkOnDamage


class JsonLine(logging.Formatter):
    """For a collector of logs: the facts of a plain line as one object, which holds the traceback as well."""

    def format(self, record: logging.LogRecord) -> str:
        facts = {"time": record.created, "level": record.levelname, "logger": record.name}
        return json.dumps(facts | {"message": super().format(record)}, ensure_ascii=False)


class LogFile(WatchedFileHandler):
    """Several processes write to it. Python would raise into whoever logs when the file cannot be opened."""

    def emit(self, record: logging.LogRecord) -> None:
        try:
            super().emit(record)
        except OSError:
            self.handleError(record)


def replace_path_with_view(record: logging.LogRecord) -> bool:
    """Django logs the path of a server error, and many paths contain a secret."""
    match = getattr(getattr(record, "request", None), "resolver_match", None)
    record.msg = "status %s from %s"
    record.args = getattr(record, "status_code", "unknown"), match.view_name if match else "middleware"
    return True


def log_settings(env: environ.Env) -> dict[str, Any]:
    handlers: dict[str, Any] = {"console": {"class": "logging.StreamHandler", "formatter": "line"}}
    handlers["damage"] = {"()": MarkOnDamage}
    if path := env("LOG_FILE", default=""):
        handlers["file"] = {
            "()": LogFile,
            "filename": path,
            "encoding": "utf-8",
            "delay": True,
            "formatter": "line",
        }
    level = env("LOG_LEVEL", default="WARNING").upper()
    if level not in logging.getLevelNamesMapping():
        raise mistyped("LOG_LEVEL", ("DEBUG, INFO, WARNING or ERROR", " DEBUG、INFO、WARNING 或 ERROR"))
    plain = {"format": "{asctime} {levelname} {name}: {message}", "style": "{"}
    return {
        "version": 1,
        "disable_existing_loggers": False,
        "formatters": {"line": {"()": JsonLine} if env.bool("LOG_JSON", default=False) else plain},
        "handlers": handlers,
        "root": {"handlers": list(handlers), "level": level},
        "loggers": {
            # Django would write the path of each refused request: a voter's page must leave none
            "django.request": {"level": "ERROR", "filters": [replace_path_with_view]},
            "django.security": {"level": "ERROR"},
            "django.server": {"level": "ERROR"},
            "apprise": {"level": "CRITICAL"},  # its lines hold the robots' addresses, and so their secrets
            "axes": {"level": "ERROR"},  # sign-ins are rows, not lines
        },
    }
