from tests.evaluation.base.table_reader.conftest import _open_tables_here  # noqa: F401 - a fixture
