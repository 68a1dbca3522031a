import json
import logging
from logging.config import DictConfigurator

import environ
import pytest

from config.logs import log_settings


def test_a_collector_gets_an_error_with_its_traceback_in_one_line(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("LOG_JSON", "yes")
    formatter = DictConfigurator({}).configure_formatter(log_settings(environ.Env())["formatters"]["line"])
    record = logging.LogRecord("jobs", logging.ERROR, "", 0, "job %s", (7,), (OSError, OSError("full"), None))
    vars(record)["request"] = "from 192.168.1.5"
    (line,) = formatter.format(record).splitlines()
    expected = {"time": record.created, "level": "ERROR", "logger": "jobs", "message": "job 7\nOSError: full"}
    assert json.loads(line) == expected
