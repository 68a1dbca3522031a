"""What building the package needs beyond pyproject.toml: its dependencies, and the compiled translations."""

import runpy
import sys
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface
from hatchling.metadata.plugin.interface import MetadataHookInterface


def requirements(file: Path) -> list[str]:
    """Without the reasons beside them, and without pip's options."""
    lines = (line.partition("#")[0].strip() for line in file.read_text(encoding="utf-8").splitlines())
    return [line for line in lines if line and not line.startswith("-")]


class Dependencies(MetadataHookInterface):
    def update(self, metadata: dict[str, Any]) -> None:
        lists = Path(self.root) / "requirements"
        on_windows = [f"{line}; sys_platform == 'win32'" for line in requirements(lists / "windows.in")]
        metadata["dependencies"] = [*requirements(lists / "runtime.in"), *on_windows]
        metadata["optional-dependencies"] = {"servers": requirements(lists / "servers.in")}


class Translations(BuildHookInterface[Any]):
    def initialize(self, _version: str, _build_data: dict[str, Any]) -> None:
        sys.path.insert(0, self.root)  # for documents.vocabulary
        # by its path: importing `config` would need the product's dependencies
        runpy.run_path(str(Path(self.root) / "config" / "catalogues.py"))["compile_all"]()
