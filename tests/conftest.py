"""What every test shares. Roles stand in tests/people.py, made-up data in tests/factories.py."""

import gc
from pathlib import Path

import hypothesis
import pytest
from django.contrib.contenttypes.models import ContentType
from django.core.management.color import Style
from django.core.management.commands import flush
from django.db import connections
from django.db.backends.base.base import BaseDatabaseWrapper
from django.utils import translation
from django.utils.translation.reloader import translation_file_changed
from pytest_django import DjangoDbBlocker

from config.catalogues import compile_all
from evaluation.base.core.append_only import statements, unprotected

LEDGER = "points_entry"

# the day of the run; the people and a rehearsed year are fixtures of every test
pytest_plugins = [
    "tests.repeating",
    "tests.clock.plugin",
    "tests.sizes",
    "tests.databases",
    "tests.durations",
    "tests.choosing",
    "tests.skipping",
    "tests.people",
    "tests.year",
]

# a slow machine is no fault; what a failing example was is printed so that it can be tried again;
# TEST_SEED decides the examples, in CI too
hypothesis.settings.register_profile("house", deadline=None, print_blob=True, derandomize=False)
hypothesis.settings.load_profile("house")


@pytest.hookimpl(trylast=True, specname="pytest_collection_modifyitems")
def pytest_longest_first(items: list[pytest.Item]) -> None:
    """Modules marked `first` open the two halves of a run in turn: at its end a core would be idle beside them."""
    modules = sorted({item.path for item in items if item.get_closest_marker("first")})
    one, other = ([item for item in items if item.path in paths] for paths in (modules[::2], modules[1::2]))
    rest = [item for item in items if item.path not in modules]
    half = max(len(items) // 2 - len(one), 0)
    items[:] = [*one, *rest[:half], *other, *rest[half:]]


def pytest_configure(config: pytest.Config) -> None:
    first = not hasattr(config, "workerinput")  # once, before xdist's workers start
    if first and compile_all():
        translation_file_changed(None, Path("django.mo"))  # Django may have read the old ones by now
    vars(flush).update(sql_flush=_but_types, emit_post_migrate_signal=lambda *_facts, **_more: None)


def pytest_collection_finish() -> None:
    gc.freeze()  # modules and tests stay to the end: no need to look for garbage among them


def _but_types(style: Style, connection: BaseDatabaseWrapper, **more: bool) -> list[str]:
    """Empties the tables after a test. Those who do it in Django make all types of content and permissions anew, which
    takes longer than most tests: the types stay, and the product has no such permissions.
    """
    tables = set(connection.introspection.django_table_names(only_existing=True, include_views=False))
    emptied = sorted(tables - {ContentType._meta.db_table})
    if connection.vendor == "sqlite":
        flushing = connection.ops.sql_flush(style, emptied, **more)
        unlocking = [f"DROP TRIGGER IF EXISTS {LEDGER}_no_{event}" for event in ("update", "delete")]
        return [*unlocking, *flushing, *statements(LEDGER, "sqlite")]
    if more.get("reset_sequences"):  # who asks for that compares where rows lie
        return connection.ops.sql_flush(style, emptied, **more)
    # PostgreSQL makes a new file for each table that it truncates: fifty times slower than to delete a few rows
    deleting = [f"DELETE FROM {connection.ops.quote_name(table)}" for table in emptied]  # noqa: S608 - our own names
    return ["SET session_replication_role = replica", *deleting, "SET session_replication_role = DEFAULT"]


@pytest.fixture(scope="session")
def django_db_setup(django_db_setup: None, django_db_blocker: DjangoDbBlocker) -> None:
    """Django asks SQLite once whether it knows JSON: not in whichever test happens to count its queries first.

    The tables are made without migrations, so the ledger gets its triggers here.
    """
    with django_db_blocker.unblock(), unprotected(LEDGER):
        assert connections["default"].features.supports_json_field


@pytest.fixture(autouse=True)
def _no_entered_holidays(monkeypatch: pytest.MonkeyPatch) -> None:
    """No test inherits another's holidays, and no count of queries depends on when they were last read."""
    monkeypatch.setattr("evaluation.administration.holiday.entered.MAX_AGE", float("inf"))
    monkeypatch.setattr("evaluation.administration.holiday.entered.memory.entries", ())


@pytest.fixture(autouse=True)
def _in_chinese() -> None:
    """A page that was asked for in English leaves its thread in English: no test begins there."""
    translation.activate("zh-hans")
