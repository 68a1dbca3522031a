"""Writes compatibility.json: `python -m tests.architecture.compatibility data.json`.

data.json is that of the npm package @mdn/browser-compat-data (CC0). Only what the oldest browsers lack is kept.
"""

import json
import sys
from collections.abc import Iterator
from pathlib import Path

FILE = Path(__file__).with_suffix(".json")
# Chrome 69, because no style sheet can tell it from 70, so it gets no notice.
OLDEST = {"chrome": 69, "safari_ios": 12}
# the objects whose members our scripts use; of all others only the name is checked
OBJECTS = (
    "AbortSignal", "Blob", "CanvasRenderingContext2D", "Crypto", "CSS", "Document", "DOMTokenList", "Element", "Event",
    "EventTarget", "File", "FormData", "Headers", "History", "HTMLButtonElement", "HTMLCanvasElement",
    "HTMLDetailsElement", "HTMLDialogElement", "HTMLElement", "HTMLFormElement", "HTMLInputElement",
    "HTMLSelectElement", "HTMLTextAreaElement", "KeyboardEvent", "Location", "Navigator", "Node", "NodeList", "Range",
    "Response", "Selection", "Storage", "SubmitEvent", "URL", "URLSearchParams", "Window",
)  # fmt: skip


def since(feature: dict, browser: str) -> float:
    statements = feature["__compat"]["support"].get(browser, [])
    versions = [
        float(statement["version_added"].lstrip("≤"))
        for statement in (statements if isinstance(statements, list) else [statements])
        if statement["version_added"] not in {False, "preview"}
        and not statement.keys() & {"flags", "prefix", "alternative_name"}
    ]
    return min(versions, default=float("inf"))


def is_young(feature: dict) -> bool:
    return any(since(feature, browser) > version for browser, version in OLDEST.items())


def features(group: dict) -> Iterator[tuple[str, dict]]:
    return ((name, feature) for name, feature in group.items() if name != "__compat" and "__compat" in feature)


def young_styles(css: dict) -> Iterator[str]:
    for name, feature in features(css["properties"]):
        if is_young(feature):
            yield name
        else:
            yield from (f"{name}: {value}" for value, part in features(feature) if is_young(part) and "_" not in value)
    yield from (f":{name}" for name, feature in features(css["selectors"]) if is_young(feature))
    yield from (f"@{name}" for name, feature in features(css["at-rules"]) if is_young(feature))
    for group in (css["types"], css["types"]["color"], css["types"]["gradient"]):
        yield from (f"{name}()" for name, feature in features(group) if is_young(feature) and "_" not in name)


def young_names(data: dict) -> set[str]:
    """Names that no object of an old browser has."""
    objects = {**data["javascript"]["builtins"], **data["api"]}
    young, old = set(), set()
    for name, feature in features(objects):
        (young if is_young(feature) else old).add(name)
        for member, part in features(feature):
            if not is_young(part):
                old.add(member.removesuffix("_static"))
            elif name in OBJECTS or (name in data["javascript"]["builtins"] and not is_young(feature)):
                young.add(member.removesuffix("_static"))
    return {name for name in young - old if name.isalnum()}


if __name__ == "__main__":
    source = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))
    extract = {
        "browser-compat-data": source["__meta"]["version"],
        "oldest": OLDEST,
        "styles": sorted(young_styles(source["css"])),
        "scripts": sorted(young_names(source)),
    }
    FILE.write_text(json.dumps(extract, indent=0) + "\n", encoding="utf-8")
