"""Runs each test in one large block of Python's frame stack.

CPython keeps frames in blocks of 16 KB, and gives a block back to the system as soon as it is empty. A loop that calls
across the end of a block maps and unmaps one on every call, and Django builds its queries at about that depth. A frame
that fills just over half of a large block leaves the other half to everything that it calls.
"""

import pytest

WORDS = 2**16


def _in_large_frame(function, *arguments):
    return function(*arguments)


_in_large_frame.__code__ = _in_large_frame.__code__.replace(co_stacksize=WORDS)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_protocol(item, nextitem):
    runner = item.config.pluginmanager.get_plugin("runner")
    return _in_large_frame(runner.pytest_runtest_protocol, item, nextitem)
