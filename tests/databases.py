"""Which tests run on PostgreSQL too: those marked `services`, and those to which the database makes a difference."""

# the beginnings of the tests' names
ON_BOTH = {
    "locks": (
        "tests/evaluation/test_random_walks.py",
        "tests/evaluation/test_stale_pages.py",
        "tests/evaluation/cycle/rectification/test_close_list.py",
        "tests/evaluation/cycle/report/test_cost_of_steps.py",
        "tests/evaluation/work/station/test_stars.py",
        "tests/workflows/jobs/",
        "tests/workflows/notices/test_reminders.py",
        "tests/workflows/test_derived_todos.py",
    ),
    "search and order": (
        "tests/config/ui/test_finding.py",
        "tests/evaluation/base/core/free_text/test_search.py",
        "tests/evaluation/base/core/lists/",
        "tests/evaluation/outcomes/public/test_search_by_number.py",
    ),
    "ballots": ("tests/architecture/test_ballot_secrecy.py", "tests/attack/", "tests/voting/"),
    "migrations and backups": ("tests/config/backups/", "tests/config/test_migrate.py", "tests/upgrade/"),
    "sums": (
        "tests/evaluation/outcomes/figures/county/test_adding.py",
        "tests/evaluation/outcomes/figures/county/test_own_return.py",
        "tests/evaluation/outcomes/figures/term/test_table.py",
        "tests/evaluation/outcomes/figures/test_figures.py",
        "tests/evaluation/outcomes/figures/test_totals.py",
        "tests/evaluation/outcomes/points/test_counting.py",
        "tests/evaluation/outcomes/points/test_ledger.py",
        "tests/evaluation/outcomes/points/test_points_table.py",
        "tests/evaluation/work/suggestion/test_overview.py",
        "tests/workflows/overview/test_at_a_glance.py",
        "tests/workflows/overview/test_large_congress.py",
        "tests/workflows/overview/test_same_figures.py",
    ),
    "a whole year, and every page": ("tests/architecture/test_every_page.py",),
}
BEGINNINGS = tuple(beginning for beginnings in ON_BOTH.values() for beginning in beginnings)


def pytest_itemcollected(item):
    markers = {marker.name for marker in item.iter_markers()}
    asks_for_database = "django_db" in markers or {"db", "transactional_db"} & set(getattr(item, "fixturenames", ()))
    if "services" not in markers and not (asks_for_database and item.nodeid.startswith(BEGINNINGS)):
        item.add_marker("once")
