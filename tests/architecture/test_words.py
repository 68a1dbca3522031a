"""Names use the words of the trade or of the field: a newcomer needs no dictionary.

Each word here once named something that has a common name; the common name stands beside it.
"""

import ast
import re
from collections.abc import Iterator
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
    "pile": "batch",
    "sift": "moderate",
    "soundness": "validation",
    "stair": "layer",
    "story": "text",
    "tent": "name card",
    "voucher": "access",
    "weave": "compile",
}
WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")


@cache
def names() -> list[tuple[str, str]]:
    return list(_names())


def _names() -> Iterator[tuple[str, str]]:
    """Every name that the project defines, with where it stands; files and folders are names too."""
    for layer in ("config", "documents", "evaluation", "voting", "workflows", "tests"):
        for file in (ROOT / layer).rglob("*"):
            path = str(file.relative_to(ROOT))
            if "__pycache__" in path or file.suffix in {".po", ".mo"}:
                continue
            yield file.stem, path
            if file.suffix == ".py" and file.name != Path(__file__).name:
                for node in ast.walk(ast.parse(file.read_text())):
                    if isinstance(node, ast.FunctionDef | ast.ClassDef):
                        yield node.name, f"{path}:{node.lineno}"
                    elif isinstance(node, ast.arg):
                        yield node.arg, f"{path}:{node.lineno}"
                    elif isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
                        yield node.id, f"{path}:{node.lineno}"


def test_no_name_needs_a_dictionary() -> None:
    coined = {word + ending: usual for word, usual in COINED.items() for ending in ("", "s", "d", "ed")}
    wrong = sorted(
        f"{where}: {name} ({word}: say {coined[word]})"
        for name, where in names()
        for word in {part.lower() for part in WORD.findall(name)} & coined.keys()
    )
    assert not wrong, "\n".join(wrong)


def test_nothing_in_the_product_is_only_called_what_was_said() -> None:
    assert not [where for name, where in names() if name.strip("_").lower() == "said" and not where.startswith("tests")]
