"""Python runs this first in every program that the tests start: it lives on the day of the run too."""

import os
import sys
import time
from contextlib import suppress

# time_machine would import pytest, which takes a sixth of a second; a module that is None cannot be imported
with suppress(ImportError):  # a program of the system, with libraries of its own
    sys.modules["pytest"] = None  # type: ignore[assignment]
    import time_machine

    time_machine.travel(time.time() + float(os.environ["TEST_SECONDS_AHEAD"])).start()
del sys.modules["pytest"]
