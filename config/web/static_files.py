"""Which static files are served, and under which names."""

from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

from django.conf import settings
from django.contrib.staticfiles.finders import AppDirectoriesFinder, BaseFinder
from django.core.files.storage import FileSystemStorage
from whitenoise.storage import CompressedManifestStaticFilesStorage

from config.web.old_browsers import for_old_browsers

UNUSED = {"viewflow"}  # 77 MB of an interface that is replaced; its stray files break the manifest
# in the order of the cascade
STYLES = (
    "values", "base", "layout", "page", "entrance", "buttons", "forms", "notices", "cards", "lists", "opinions",
    "tables", "drawings", "steps", "time", "sheets", "desk", "frame", "menu", "bars", "spreadsheet", "glance",
    "print",
)  # fmt: skip
ALL_STYLES = "config/ui.css"
_JOINED = {ALL_STYLES: STYLES, "config/ballot.css": ("values", "base", "page", "buttons", "forms", "notices", "lists")}


class OwnFilesFinder(AppDirectoriesFinder):
    """The files of the apps, but for those whose interface the product replaces."""

    def __init__(self, app_names: Iterable[str] | None = None, *args: Any, **kwargs: Any) -> None:
        super().__init__(app_names, *args, **kwargs)
        self.apps = [name for name in self.apps if name.split(".")[0] not in UNUSED]
        self.storages = {name: self.storages[name] for name in self.apps if name in self.storages}

    def find_in_app(self, app: str, path: str) -> str | None:
        source = super().find_in_app(app, path)
        return _served(path, [Path(source)]).path(path) if source and path.endswith(".css") else source

    def list(self, ignore_patterns: Iterable[str] | None) -> Iterator[tuple[str, Any]]:
        for path, storage in super().list(ignore_patterns):
            yield path, _served(path, [Path(storage.path(path))]) if path.endswith(".css") else storage


@cache
def _rewritten(css: str) -> bytes:
    return for_old_browsers(css).encode()


def _served(path: str, sources: Iterable[Path]) -> FileSystemStorage:
    """The storage in which `path` holds these style sheets, rewritten for old browsers."""
    content = b"\n".join(_rewritten(source.read_text(encoding="utf-8")) for source in sources)
    storage = FileSystemStorage(Path(settings.STATIC_ROOT) / "joined")
    file = Path(storage.path(path))
    if not file.exists() or file.read_bytes() != content:
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(content)
    return storage


class JoinedStylesFinder(BaseFinder):
    """The sheets of components as one file, so that a page asks for one instead of many."""

    def find(self, path: str, find_all: bool = False, **_more: Any) -> Any:  # noqa: FBT001, FBT002 - Django's signature
        if path not in _JOINED:
            return []
        found = self._joined(path).path(path)
        return [found] if find_all else found

    def list(self, ignore_patterns: Iterable[str] | None) -> Iterable[tuple[str, FileSystemStorage]]:  # noqa: ARG002
        return [(path, self._joined(path)) for path in _JOINED]

    def _joined(self, path: str) -> FileSystemStorage:
        parts = Path(__file__).parents[1] / "static" / "config" / "ui"
        return _served(path, [parts / f"{name}.css" for name in _JOINED[path]])


class HashedFiles(CompressedManifestStaticFilesStorage):  # type: ignore[misc]  # the library has no types
    """Works out each address once: every page names ten of them."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.url = cache(super().url)
