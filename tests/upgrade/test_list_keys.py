"""The columns that an office has saved for a list are found again under the list's key."""

from importlib import import_module

import pytest
from django.urls import get_resolver

from evaluation.base.core.tables import Table
from tests.upgrade.stored import RELEASES

key_of = import_module("evaluation.base.core.migrations.0005_list_keys").key_of


def descendants(base):
    return {table for child in base.__subclasses__() for table in (child, *descendants(child))}


@pytest.fixture(scope="module")
def tables():
    assert get_resolver().url_patterns  # loads the views, and with them every list
    return {table for table in descendants(Table) if not table.__module__.startswith("tests.")}


def test_each_list_has_a_key_of_its_own(tables):
    keys = [table.list_key for table in tables if "list_key" in vars(table) or not table.__subclasses__()]
    assert len(keys) == len(set(keys)) > 50


def test_every_key_of_the_releases_that_stored_paths_leads_to_a_list(tables):
    stored = (RELEASES / "0.6.0/list_keys.txt").read_text().split()
    keys = {key_of(path) for path in stored}
    assert len(keys) == len(stored)
    assert keys <= {vars(table).get("list_key") for table in tables}


def test_a_key_that_was_no_path_stays():
    assert key_of("year_results") == "year_results"
