"""Appraisals as data: the TOML files in `presets/`, and the same form in the database."""

import tomllib
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

from evaluation.appraisal.rules import Scheme, Source
from evaluation.points.schemes import band_from

PRESETS = Path(__file__).parent / "presets"


def raw_presets() -> dict[str, dict[str, Any]]:
    """The raw preset data by key. Each appraisal stores its own copy."""
    found = (tomllib.loads(path.read_text(encoding="utf-8")) for path in sorted(PRESETS.glob("*.toml")))
    return {preset["key"]: preset for preset in found}


@cache
def presets() -> dict[str, Scheme]:
    return {key: scheme_from(preset) for key, preset in raw_presets().items()}


def scheme_from(data: Mapping[str, Any]) -> Scheme:
    sources = tuple(Source(**source) for source in data["sources"])
    return Scheme(**{**data, "sources": sources, "bands": tuple(map(band_from, data["bands"]))})
