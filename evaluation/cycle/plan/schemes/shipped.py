"""The schemes from which plans start: TOML files in `presets/`, so that a new scheme is data, not code.

A file holds what the scheme says, and where its defaults differ from those that `parameters` declares.
"""

import tomllib
from collections.abc import Mapping
from copy import deepcopy
from dataclasses import dataclass, field
from datetime import date, timedelta
from functools import cache
from pathlib import Path
from typing import Any

from evaluation.base.roster.states import Level
from evaluation.cycle.plan.parameters import PARAMETERS
from evaluation.cycle.plan.states import Process, SubjectKind

PRESETS = Path(__file__).parents[1] / "presets"
SHARED = PRESETS / "review" / "_shared.toml"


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
class Offsets:
    """A stage's first and last day as so many days from the meeting, and their source."""

    first: int
    last: int
    source: str
    basis: str

    def around(self, meeting_on: date) -> tuple[date, date]:
        return meeting_on + timedelta(days=self.first), meeting_on + timedelta(days=self.last)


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
    subjects: str = SubjectKind.DEPUTY.value
    around_meeting: Mapping[str, Offsets] = field(default_factory=dict)  # by stage, in place of `schedule`
    own_steps: tuple[Mapping[str, Any], ...] = ()  # the columns of each `OwnStep`


def presets() -> dict[str, Preset]:
    """The presets of a year for deputies by key, read from the folder."""
    return {path.stem: _preset(path) for path in sorted(PRESETS.glob("*.toml"))}


def review_presets(level: str = "") -> dict[str, Preset]:
    """The presets of reviews (工作评议) by key. Each states where it differs from the file that they share.

    For the level of a town, what the files say under `town` takes the place of the rest.
    """
    paths = sorted(SHARED.parent.glob("[!_]*.toml"))
    return {path.stem: _preset(path, _parsed(SHARED), for_town=level == Level.TOWN) for path in paths}


def preset_named(key: str, level: str = "") -> Preset | None:
    return presets().get(key) or review_presets(level).get(key)


def usual_preset(level: str) -> Preset:
    """The scheme that a congress of this level is offered first."""
    known = list(presets().values())
    return next((preset for preset in known if level in preset.usual_for), known[0])


@cache
def _parsed(path: Path) -> dict[str, Any]:
    return tomllib.loads(path.read_text(encoding="utf-8"))


def _preset(path: Path, shared: Mapping[str, Any] | None = None, *, for_town: bool = False) -> Preset:
    own, shared = _parsed(path), shared or {}
    raw = {**shared, **own, "parameters": {**shared.get("parameters", {}), **own["parameters"]}}
    raw = deepcopy(raw)  # a plan changes its parameters
    if for_town:
        raw["parameters"] |= deepcopy(shared["town"]["parameters"] | own.get("town", {}).get("parameters", {}))
        raw["content_items"] = [item.replace("人大及其常委会", "人大") for item in raw["content_items"]]
        for days in raw["around_meeting"].values():
            if days["basis"]:
                days.update(source="default", basis=shared["town"]["days_basis"])
    return Preset(
        key=raw["key"],
        name=raw["name"],
        name_en=raw["name_en"],
        content_items=tuple(raw["content_items"]),
        usual_for=tuple(raw["usual_for"]),
        items_basis=raw["items_basis"],
        schedule={stage: Days(**days) for stage, days in raw.get("schedule", {}).items()},
        parameters=_stated(raw["parameters"]),
        process=raw.get("process", Process.CYCLE.value),
        subjects=raw.get("subjects", SubjectKind.DEPUTY.value),
        around_meeting={stage: Offsets(**days) for stage, days in raw.get("around_meeting", {}).items()},
        own_steps=tuple(raw.get("own_steps", ())),
    )


def _stated(parameters: dict[str, Any]) -> dict[str, Any]:
    """What the scheme says, and the declared default of each rule on which it is silent."""
    silent = {"source": "default", "basis": ""}
    return {key: parameters.get(key, {"value": rule.at_first, **silent}) for key, rule in PARAMETERS.items()}
