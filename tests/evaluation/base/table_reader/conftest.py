import pytest

from evaluation.base.table_reader import sheets
from tests.table_habits import opened_here


@pytest.fixture(autouse=True)
def _open_tables_here(request, monkeypatch):
    """Hundreds of small tables are read here. Only the tests of files start a process for each."""
    if request.path.name != "test_read_files.py":
        monkeypatch.setattr(sheets, "_opened", opened_here)
