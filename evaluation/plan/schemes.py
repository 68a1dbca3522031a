"""The schemes from which plans start: TOML files in `presets/`, so that a new scheme is data, not code.

A file holds what the scheme says, and where its defaults differ from those that `parameters` declares.
"""

import tomllib
from collections.abc import Mapping
from copy import deepcopy
from dataclasses import dataclass
from datetime import date
from functools import cache
from pathlib import Path
from typing import Any

from evaluation.plan.parameters import PARAMETERS
from evaluation.plan.states import Process

PRESETS = Path(__file__).parent / "presets"


@dataclass(frozen=True, slots=True)
class Days:
    """A stage's first and last "MM-DD" and their source. `years_later` is the offset from the plan's year."""

    first: str
    last: str
    source: str
    basis: str
    years_later: int = 0

    def in_year(self, year: int) -> tuple[date, date]:
        starts = year + self.years_later
        ends = starts + (self.last < self.first)  # from December to January
        return date.fromisoformat(f"{starts}-{self.first}"), date.fromisoformat(f"{ends}-{self.last}")


@dataclass(frozen=True, slots=True)
class Preset:
    """One scheme as data: what a new plan starts from."""

    key: str
    name: str
    name_en: str
    content_items: tuple[str, ...]
    usual_for: tuple[str, ...]  # levels of the congresses that usually work by it
    items_basis: str  # where the scheme states the content items
    schedule: Mapping[str, Days]  # by stage
    parameters: Mapping[str, Mapping[str, Any]]
    process: str = Process.CYCLE.value  # the definition that its plans follow


def presets() -> dict[str, Preset]:
    """All presets by key, read from the folder."""
    return {path.stem: _preset(path) for path in sorted(PRESETS.glob("*.toml"))}


def usual_preset(level: str) -> Preset:
    """The scheme that a congress of this level is offered first."""
    known = list(presets().values())
    return next((preset for preset in known if level in preset.usual_for), known[0])


@cache
def _parsed(path: Path) -> dict[str, Any]:
    return tomllib.loads(path.read_text(encoding="utf-8"))


def _preset(path: Path) -> Preset:
    raw = deepcopy(_parsed(path))  # a plan changes its parameters
    return Preset(
        key=raw["key"],
        name=raw["name"],
        name_en=raw["name_en"],
        content_items=tuple(raw["content_items"]),
        usual_for=tuple(raw["usual_for"]),
        items_basis=raw["items_basis"],
        schedule={stage: Days(**days) for stage, days in raw["schedule"].items()},
        parameters=_stated(raw["parameters"]),
        process=raw.get("process", Process.CYCLE.value),
    )


def _stated(parameters: dict[str, Any]) -> dict[str, Any]:
    """What the scheme says, and the declared default of each rule on which it is silent."""
    silent = {"source": "default", "basis": ""}
    return {key: parameters.get(key, {"value": rule.default, **silent}) for key, rule in PARAMETERS.items()}
