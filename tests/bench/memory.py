"""The peak of this process's memory, on Linux. `getrusage` would count the peak of whoever started it as well."""

import re
from pathlib import Path


def peak_kilobytes():
    return int(re.search(r"^VmHWM:\s+(\d+)", Path("/proc/self/status").read_text(), re.MULTILINE)[1])
