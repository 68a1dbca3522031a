import pytest

from tests.throwaway import Postgres


@pytest.fixture(scope="session")
def postgres():
    with Postgres(durable=False) as server:
        yield server


@pytest.fixture
def server(database, request):
    """The PostgreSQL of a test that is given `database`; None for SQLite."""
    return request.getfixturevalue("postgres") if database == "postgresql" else None
