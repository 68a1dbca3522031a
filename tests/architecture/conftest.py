"""A hall on demand, with a place of its own for its keys."""

from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.http import HttpResponse
from pytest_django import Settings

from tests.voting.hall import Hall, make_poll


@pytest.fixture
def unrendered(monkeypatch: pytest.MonkeyPatch) -> None:
    """Pages are only decided about: what they show is tested in `test_every_page.py`."""
    # not the loader's own function: a module that is first imported under the patch would keep it
    monkeypatch.setattr("django.shortcuts.loader", SimpleNamespace(render_to_string=lambda *_args, **_more: ""))


@pytest.fixture
def bare_not_found(monkeypatch: pytest.MonkeyPatch) -> None:
    """The page "not found" is half of all answers, and holds nothing of what was asked for."""
    monkeypatch.setattr(
        "django.core.handlers.exception.get_exception_response",
        lambda _request, _resolver, status, _error: HttpResponse(status=status),
    )


@pytest.fixture
def no_own_address(monkeypatch: pytest.MonkeyPatch) -> None:
    """The page of the hall does not look up this computer's addresses."""
    for lookup in ("by_name", "by_interface"):
        monkeypatch.setattr(f"evaluation.base.core.installation.addresses.{lookup}", tuple)


@pytest.fixture
def hall(db: None, settings: Settings, tmp_path: Path) -> Callable[..., Hall]:
    settings.DATA_DIR = tmp_path

    def make(**wishes: Any) -> Hall:
        return Hall(make_poll(**wishes)).enrol()

    return make
