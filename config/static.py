"""Which static files are served, and under which names."""

from collections.abc import Iterable
from functools import cache
from typing import Any

from django.contrib.staticfiles.finders import AppDirectoriesFinder
from whitenoise.storage import CompressedManifestStaticFilesStorage

UNUSED = {"viewflow"}  # 77 MB of an interface that is replaced; its stray files break the manifest


class OwnFilesFinder(AppDirectoriesFinder):
    """The files of the apps, but for those whose interface the product replaces."""

    def __init__(self, app_names: Iterable[str] | None = None, *args: Any, **kwargs: Any) -> None:
        super().__init__(app_names, *args, **kwargs)
        self.apps = [name for name in self.apps if name.split(".")[0] not in UNUSED]
        self.storages = {name: self.storages[name] for name in self.apps if name in self.storages}


class HashedFiles(CompressedManifestStaticFilesStorage):  # type: ignore[misc]  # the library has no types
    """Works out each address once: every page names twenty-five of them."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.url = cache(super().url)
