"""Local rules as data: the TOML files in `presets/`, and each office's own settings."""

import tomllib
from collections.abc import Mapping
from dataclasses import asdict
from functools import cache
from pathlib import Path
from typing import Any

from evaluation.work.suggestion.rules import FIELDS, PERIODS, AnswerClass, Rules

PRESETS = Path(__file__).parent / "presets"
USUAL = "plain"


@cache
def presets() -> dict[str, Rules]:
    """All presets by key, in the order of their files."""
    found = (tomllib.loads(path.read_text(encoding="utf-8")) for path in sorted(PRESETS.glob("*.toml")))
    return {data["key"]: rules_from(data) for data in found}


def rules_data(rules: Rules) -> dict[str, Any]:
    """Serialise rules to plain values. The inverse of `rules_from`."""
    return {
        "key": rules.key,
        "name": rules.name,
        "basis": dict(rules.basis),
        "delegation_motions": rules.delegation_motions,
        "lead_decides": rules.lead_decides,
        "fields": list(rules.fields),
        "periods": {name: getattr(rules, name) for name in PERIODS},
        "classes": [asdict(one) for one in rules.classes],
    }


def rules_from(data: Mapping[str, Any]) -> Rules:
    classes = tuple(AnswerClass(**one) for one in data.get("classes", ()))
    return Rules(
        data["key"],
        data["name"],
        classes=classes,
        basis=data["basis"],
        fields=tuple(data.get("fields", FIELDS)),
        delegation_motions=data.get("delegation_motions", False),
        lead_decides=data.get("lead_decides", False),
        **data["periods"],
    )
