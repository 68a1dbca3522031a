"""Where the program's files and its data are: in the source folder, a portable folder, a package, or pip's."""

from pathlib import Path
from typing import Final

from platformdirs import user_data_path

NAME: Final = "duty-evaluation"
ROOT: Final = Path(__file__).resolve().parent.parent
PACKAGED: Final = "packaged"  # an empty file beside manage.py, in what `config.installers` builds


def is_installed(root: Path = ROOT) -> bool:
    """Only the package carries the guides inside `config`: it has no `docs` beside it."""
    return (root / "config" / "guides").is_dir()


def program(root: Path = ROOT) -> str:
    """What people type before the name of a command."""
    return NAME if is_installed(root) else "manage.py"


def is_portable(root: Path = ROOT) -> bool:
    """Whether this is the folder of `config.portable_folder`, which is started by a double-click."""
    return root.name == "app" and any(any(root.parent.glob(name)) for name in ("开始使用.*", "start.sh"))


def guides_folder(root: Path = ROOT) -> Path:
    return root / "config" / "guides" if is_installed(root) else root / "docs" / "how-to"


def default_data_folder(root: Path = ROOT) -> Path:
    """Never among installed packages, which an upgrade replaces."""
    beside = root.parent / "data"  # also when the zip was unpacked over a portable folder
    if is_installed(root) or ((root / PACKAGED).exists() and not beside.is_dir()):
        return user_data_path(NAME, appauthor=False)
    return beside if is_portable(root) else root / "var"
