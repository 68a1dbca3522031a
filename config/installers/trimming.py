"""Takes out of a Python and its packages what the product never runs."""

import shutil
from pathlib import Path
from typing import Final

_LANGUAGES: Final = {"en", "en_US", "zh_CN", "zh_Hans"}
_BESIDE_PYTHON: Final = (
    "lib/libatomic*",
    "lib/libitm*",
    "lib/libquadmath*",
    "lib/libpython*",  # the program has it built in
    "lib/libicuio*",
    "lib/libicut*",
    "_*test*.pyd",
    "_tkinter.pyd",
    "_wmi.pyd",  # `platform` does without it, and then asks no service of Windows at each start
    "xx*.pyd",
)
_OF_THE_STANDARD_LIBRARY: Final = (
    "config-3*",
    "curses",
    "ensurepip",
    "idlelib",
    "pydoc_data",
    "test",
    "tkinter",
    "turtle*",
    "venv",
    *(f"lib-dynload/{name}.*" for name in ("_*test*", "_curses*", "_tkinter", "readline", "xx*")),
)
_OF_THE_PACKAGES: Final = (
    "bin",  # their first line names the Python of the build
    "babel",  # the translations come compiled
    "viewflow/static",
    "django/contrib/admin/static",
    "django/contrib/admin/locale",
    "django/contrib/admindocs",
    "django/contrib/gis",
    "icalendar/tests",
    "lxml/includes",
    "olefile/olefile2.py",  # for Python 2
    "adodbapi",
    "isapi",
    "pythonwin",
    "win32com",
    "win32comext",
    "win32/Demos",
    "win32/test",
    "*.chm",
    *(f"**/*.{ending}" for ending in ("c", "h", "pxd", "pxi", "pyi", "pyx", "po", "pot")),
)


def trim(python: Path, packages: Path) -> None:
    """Delete what is never run. `packages`: the folder site-packages of that Python."""
    places = ((python, _BESIDE_PYTHON), (packages.parent, _OF_THE_STANDARD_LIBRARY), (packages, _OF_THE_PACKAGES))
    unused = [path for folder, patterns in places for pattern in patterns for path in folder.glob(pattern)]
    unused += [texts.parent for texts in packages.glob("**/LC_MESSAGES") if texts.parent.name not in _LANGUAGES]
    for path in (*unused, *python.rglob("__pycache__")):
        if path.is_dir():
            shutil.rmtree(path)
        else:
            path.unlink(missing_ok=True)
