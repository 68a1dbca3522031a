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

# the day of the run; the people and a rehearsed year are fixtures of every test
pytest_plugins = ["tests.clock.plugin", "tests.skipping", "tests.people", "tests.year"]


# Modules that take minutes, or wait for programs, open the two halves of a run: at its end a core would be idle.
FIRST = (
    {"test_every_page", "test_serve", "test_windows", "test_rehearse", "test_move_data", "test_private_facts"},
    {"test_whole_year", "test_memory", "test_file_storage", "test_killed_worker", "test_kill", "test_linkage"},
)

# These visit every page, action or state, so they say little about what is checked, and tracing would add minutes:
# no coverage.
CRAWLS = {
    "test_every_page", "test_private_facts", "test_valid_forms", "test_closed_years", "test_random_walks",
    "test_permissions", "test_upgrade", "test_recordable", "test_report_transitions", "test_state_chart",
    "test_recount", "test_large_congress", "test_own_case", "test_asked_may",
}  # fmt: skip

# a slow machine is no fault; what a failing example was is printed so that it can be tried again
hypothesis.settings.register_profile("house", deadline=None, print_blob=True)
hypothesis.settings.load_profile("house")


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """A test that says the same on every database runs once.

    That is one that asks for none and starts no server, and one of pages: `test_every_page.py` opens all of them on
    both databases.
    """
    for item in items:
        asks = {"db", "transactional_db"} & set(getattr(item, "fixturenames", ()))
        of_pages = item.path.stem.endswith(("_page", "_pages", "_views")) and item.path.stem != "test_every_page"
        if of_pages or not (asks or item.get_closest_marker("django_db") or item.get_closest_marker("services")):
            item.add_marker(pytest.mark.once)
        if item.path.stem in CRAWLS and item.config.getoption("cov_source"):
            item.add_marker(pytest.mark.no_cover)


@pytest.hookimpl(trylast=True, specname="pytest_collection_modifyitems")
def pytest_longest_first(items: list[pytest.Item]) -> None:
    one, other = ([item for item in items if item.path.stem in names] for names in FIRST)
    rest = [item for item in items if not any(item.path.stem in names for names in FIRST)]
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
    if connection.vendor == "sqlite" or more.get("reset_sequences"):  # who asks for that compares where rows lie
        return connection.ops.sql_flush(style, emptied, **more)
    # PostgreSQL makes a new file for each table that it truncates: fifty times slower than to delete a few rows
    deleting = [f"DELETE FROM {connection.ops.quote_name(table)}" for table in emptied]  # noqa: S608 - our own names
    return ["SET session_replication_role = replica", *deleting, "SET session_replication_role = DEFAULT"]


@pytest.fixture(scope="session")
def django_db_setup(django_db_setup: None, django_db_blocker: DjangoDbBlocker) -> None:
    """Django asks SQLite once whether it knows JSON: not in whichever test happens to count its queries first."""
    with django_db_blocker.unblock():
        assert connections["default"].features.supports_json_field


@pytest.fixture(autouse=True)
def _no_entered_holidays(monkeypatch: pytest.MonkeyPatch) -> None:
    """No test inherits another's holidays, and no count of queries depends on when they were last read."""
    monkeypatch.setattr("evaluation.holiday.entered.MAX_AGE", float("inf"))
    monkeypatch.setattr("evaluation.holiday.entered.memory.entries", ())


@pytest.fixture(autouse=True)
def _in_chinese() -> None:
    """A page that was asked for in English leaves its thread in English: no test begins there."""
    translation.activate("zh-hans")
