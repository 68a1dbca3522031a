"""Which tests are quick, and in which slice each lies. docs/develop/run-the-tests.md says which command runs what."""

from zlib import crc32

SLICES = 36
NOT_QUICK = {"slow", "sweep", "needs", "e2e", "services", "faults"}
SPREAD = {"sweep", "e2e"}  # a file of these can take many minutes; other files share fixtures, and stay together


def slice_of(text):
    return crc32(text.encode()) % SLICES + 1


def pytest_addoption(parser):
    parser.addoption("--slice", type=int, choices=range(1, SLICES + 1), help="run only the tests of this slice")


def pytest_configure(config):
    config.addinivalue_line("markers", f"quick: added to each test with none of {', '.join(sorted(NOT_QUICK))}")


def pytest_itemcollected(item):
    if "chromium" in getattr(item, "fixturenames", ()):
        item.add_marker("e2e")
    if not _markers(item) & NOT_QUICK:
        item.add_marker("quick")


def pytest_collection_modifyitems(config, items):
    if wanted := config.getoption("slice"):
        config.hook.pytest_deselected(items=[item for item in items if _slice_number(item) != wanted])
        items[:] = [item for item in items if _slice_number(item) == wanted]


def together_with(item):
    """Return the name of the tests that are chosen or left out as one."""
    return item.nodeid if _markers(item) & SPREAD else item.nodeid.partition("::")[0]


def _slice_number(item):
    return slice_of(together_with(item))


def _markers(item):
    return {marker.name for marker in item.iter_markers()}
