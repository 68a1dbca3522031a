"""Names use the words of the trade or of the field: a newcomer needs no dictionary.

Each word here once named something that has a common name; the common name stands beside it.
"""

import ast
import re
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
COINED = {
    "bell": "queue",
    "breadth": "diversity",
    "cellar": "sandbox",
    "door": "view",
    "edition": "version",
    "errand": "job",
    "household": "supervisor",
    "journey": "end-to-end test",
    "lapse": "expire",
    "linker": "linkage",
    "matter": "to-do",
    "pile": "batch",
    "sift": "moderate",
    "soundness": "validation",
    "stair": "layer",
    "story": "text",
    "tent": "name card",
    "voucher": "access",
    "weave": "compile",
}
# Ordinary English in the name of a test, but vague as the name of anything in the product.
VAGUE = {
    "act": "action",
    "beginning": "onboarding",
    "fault": "error",
    "ground": "background",
    "keeping": "retention",
    "said": "what the value is",
    "saying": "text",
    "settle": "resolve or finalise",
    "stamp": "fingerprint",
    "told": "notified",
    "trying": "simulation",
    "unkept": "rejected",
    "voice": "feedback",
}
ADDRESS = re.compile(r'path\(\s*"([^"]*)"|name="(\w+)"')
STYLE = re.compile(r"(?:\.|--)([a-z][a-z-]+)")
VARIABLE = re.compile(r"{{ (\w+)")
WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")


@cache
def names() -> list[tuple[str, str]]:
    return list(_names())


def _names() -> Iterator[tuple[str, str]]:
    """Every name that the project defines, with where it stands; files, addresses and styles are names too."""
    for layer in ("config", "documents", "evaluation", "voting", "workflows", "tests"):
        for file in (ROOT / layer).rglob("*"):
            path = str(file.relative_to(ROOT))
            if "__pycache__" in path or file.suffix in {".po", ".mo"}:
                continue
            yield file.stem, path
            if file.name.endswith("urls.py"):
                yield from ((route or name, path) for route, name in ADDRESS.findall(file.read_text()))
            if file.suffix == ".css":
                yield from ((name, path) for name in STYLE.findall(file.read_text()))
            if file.suffix == ".html":
                yield from ((name, path) for name in VARIABLE.findall(file.read_text()))
            if file.suffix == ".py" and file.name != Path(__file__).name:
                yield from _names_in_code(file, path)


def _names_in_code(file: Path, path: str) -> Iterator[tuple[str, str]]:
    for node in ast.walk(ast.parse(file.read_text())):
        if isinstance(node, ast.FunctionDef | ast.ClassDef):
            yield node.name, f"{path}:{node.lineno}"
        elif isinstance(node, ast.arg):
            yield node.arg, f"{path}:{node.lineno}"
        elif isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
            yield node.id, f"{path}:{node.lineno}"


def uses_of(words: dict[str, str], among: Iterable[tuple[str, str]]) -> str:
    forms = {word + ending: usual for word, usual in words.items() for ending in ("", "s", "d", "ed")}
    return "\n".join(
        f"{where}: {name} ({word}: say {forms[word]})"
        for name, where in among
        for word in {part.lower() for part in WORD.findall(name)} & forms.keys()
    )


def test_no_name_needs_a_dictionary() -> None:
    wrong = uses_of(COINED, names())
    assert not wrong, wrong


def test_no_name_in_the_product_is_vague() -> None:
    wrong = uses_of(VAGUE, ((name, where) for name, where in names() if not where.startswith("tests")))
    assert not wrong, wrong
