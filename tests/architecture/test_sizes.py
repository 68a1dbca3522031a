"""Modules, functions and templates stay small enough to be read at once."""

import ast
from pathlib import Path

from config.catalogues import ROOT

LAYERS = ("config", "workflows", "evaluation", "voting", "documents")


def _files(pattern: str) -> dict[Path, str]:
    found = (file for layer in LAYERS for file in (ROOT / layer).rglob(pattern) if "migrations" not in file.parts)
    return {file.relative_to(ROOT): file.read_text(encoding="utf-8") for file in found}


def _longer_than(most: int, pattern: str) -> dict[Path, int]:
    return {path: lines for path, text in _files(pattern).items() if (lines := text.count("\n")) > most}


def test_no_module_has_more_than_300_lines() -> None:
    assert not _longer_than(300, "*.py")


def test_no_template_has_more_than_120_lines() -> None:
    assert not _longer_than(120, "templates/**/*.html")


def test_no_function_has_more_than_40_lines() -> None:
    assert not [
        f"{path}:{node.lineno} {node.name}"
        for path, text in _files("*.py").items()
        if "samples" not in path.with_suffix("").parts  # data, not logic
        for node in ast.walk(ast.parse(text))
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef) and (node.end_lineno or 0) - node.lineno >= 40
    ]
