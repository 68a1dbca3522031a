"""The second database runs only the tests that it can change.

With `--same-sql FILE` a run on SQLite notes the statements of each test, and writes down the tests that send none but
those of others. A run on PostgreSQL leaves these out, so every statement still meets both databases. Never left out:
tests of the ballot box and of the vote's numbered properties, and those that use threads, meet an error of the
database, or ask which one it is.
"""

import os
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Generator, Iterable, Mapping
from functools import cache, lru_cache
from pathlib import Path
from typing import Any
from zlib import crc32

import pytest
from django.db import Error, connection
from django.db.backends.signals import connection_created

# ballots are written, and transactions opened, with other statements on each database
OF_THE_BOX = "tests/voting/test_(cast_ballot|batch_writer|database|results|whole_vote|.*::test_property)"
ALWAYS = re.compile(f"{OF_THE_BOX}|tests/voting/views/.*::test_property|tests/(attack|architecture|evaluation/core)/")
HOW_MANY = re.compile(r'%s(, %s)*(\), \(%s(, %s)*)*|SAVEPOINT "\w+"')
_sent: dict[str, set[int]] = {}
_seconds: dict[str, float] = defaultdict(float)


def shape_of(sql: str, values: Any) -> int:
    """The same for any number of rows; another one for far longer texts and for NUL, which only PostgreSQL refuses."""
    texts = [value for value in values or () if isinstance(value, str)]
    longest = max(map(len, texts), default=0) // 50
    return crc32(bytes([longest.bit_length(), "\0" in "".join(texts)]), _statement(sql))


@lru_cache(maxsize=4000)
def _statement(sql: str) -> int:
    return crc32(HOW_MANY.sub("?", sql).encode())


def nothing_new(sent: Mapping[str, set[int]], seconds: Mapping[str, float]) -> list[str]:
    """The tests without which the others still send everything. Of two that would do, the slower one is left out."""
    senders = Counter(shape for shapes in sent.values() for shape in shapes)
    spare = []
    for test in sorted(sent, key=seconds.__getitem__, reverse=True):
        if all(senders[shape] > 1 for shape in sent[test]):
            senders.subtract(sent[test])
            spare.append(test)
    return sorted(spare)


def files_of(tests: Iterable[str]) -> set[str]:
    return {test.partition("::")[0] for test in tests}


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--same-sql", help="the file of tests that send no statement of their own")


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None]:
    if not item.config.option.same_sql or connection.vendor != "sqlite" or item.get_closest_marker("once"):
        return (yield)
    shapes = set[int]()

    def keep(**_signal: object) -> None:
        shapes.add(crc32(item.nodeid.encode()))  # which no other test sends

    def watch(execute: Callable[..., object], sql: str, values: Any, *more: object) -> object:
        shapes.add(shape_of(sql, values if isinstance(values, list | tuple) else ()))
        try:
            return execute(sql, values, *more)
        except Error:
            keep()
            raise

    connection_created.connect(keep)  # by another thread
    try:
        with connection.execute_wrapper(watch):
            yield
    finally:
        connection_created.disconnect(keep)
    if not shapes or ALWAYS.match(item.nodeid) or ".vendor" in item.path.read_text(encoding="utf-8"):
        keep()
    return item.user_properties.append(("sql", list(shapes)))


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    _seconds[report.nodeid] += report.duration
    if isinstance(shapes := dict(report.user_properties).get("sql"), list):
        _sent[report.nodeid] = set(shapes)


def pytest_sessionfinish(session: pytest.Session) -> None:
    if _sent and not hasattr(session.config, "workerinput"):
        spare = nothing_new(_sent, _seconds)
        whole_files = files_of(_seconds) - files_of(_sent.keys() - spare)
        Path(session.config.option.same_sql).write_text("\n".join([*spare, *whole_files]), encoding="utf-8")


@cache
def _left_out(config: pytest.Config) -> set[str]:
    file = Path(config.option.same_sql or "")
    second = file.is_file() and connection.vendor != "sqlite"
    return set(file.read_text(encoding="utf-8").splitlines()) if second else set()


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """A file of which no test is left is not even imported. Its tests for servers were not seen on SQLite."""
    if os.path.relpath(collection_path, config.rootpath) in _left_out(config):
        return "mark.services" not in collection_path.read_text(encoding="utf-8") or None
    return None


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    same = _left_out(config)
    config.hook.pytest_deselected(items=[item for item in items if item.nodeid in same])
    items[:] = [item for item in items if item.nodeid not in same]
