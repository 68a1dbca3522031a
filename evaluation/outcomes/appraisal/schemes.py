"""Appraisals as data: the TOML files in `presets/`, and the same form in the database."""

import json
import tomllib
from collections.abc import Mapping
from dataclasses import asdict
from decimal import Decimal
from functools import cache
from pathlib import Path
from typing import Any

from evaluation.outcomes.appraisal.rules import Scheme, Source
from evaluation.outcomes.points.schemes import band_from

PRESETS = Path(__file__).parent / "presets"
AS_BEFORE = "as_before"  # in place of a preset's key: the rules of the latest appraisal


def raw_presets() -> dict[str, dict[str, Any]]:
    """The raw preset data by key. Each appraisal stores its own copy."""
    found = (tomllib.loads(path.read_text(encoding="utf-8")) for path in sorted(PRESETS.glob("*.toml")))
    return {preset["key"]: preset for preset in found}


@cache
def presets() -> dict[str, Scheme]:
    return {key: scheme_from(preset) for key, preset in raw_presets().items()}


def own_note(scheme: Scheme) -> str:
    """The note, unless it is still a preset's."""
    is_own = scheme.is_own_note or all(scheme.note != preset.note for preset in presets().values())
    return scheme.note if is_own else ""


def true_note(scheme: Scheme) -> str:
    """A preset's note describes the preset: it goes once the office has other sources, bands or years."""
    preset = presets().get(scheme.key, scheme)
    is_preset = (scheme.sources, scheme.bands, scheme.poor_years) == (preset.sources, preset.bands, preset.poor_years)
    return scheme.note if is_preset else own_note(scheme)


def scheme_from(data: Mapping[str, Any]) -> Scheme:
    sources = tuple(Source(**source) for source in data["sources"])
    full_points = Decimal(str(data["full_points"])) if data.get("full_points") else None
    bands = tuple(map(band_from, data["bands"]))
    return Scheme(**{**data, "sources": sources, "bands": bands, "full_points": full_points})


def scheme_data(scheme: Scheme) -> dict[str, Any]:
    """Plain values, with decimals as text."""
    return dict(json.loads(json.dumps(asdict(scheme), default=str)))
