"""A lower app reaches a higher one only through the registries in its `hooks.py` and the signals in `signals.py`."""

import ast
from importlib import import_module

import pytest
from django.dispatch import Signal
from django.urls import get_resolver

from documents.registry import Registry
from tests.once import ROOT

LAYERS = ("config", "workflows", "evaluation", "voting", "documents")
FILES = sorted(file for layer in LAYERS for file in (ROOT / layer).rglob("*.py"))


def declared_in(file_name, kind):
    for file in (file for file in FILES if file.name == file_name):
        module = import_module(".".join(file.relative_to(ROOT).with_suffix("").parts))
        yield from ((name, value) for name, value in vars(module).items() if isinstance(value, kind))


@pytest.mark.parametrize(("call", "file_name"), [("= Registry(", "hooks.py"), ("= Signal(", "signals.py")])
def test_they_are_declared_in_one_file_of_each_app(call, file_name):
    assert {file.name for file in FILES if call in file.read_text("utf-8")} == {file_name}


def test_each_has_an_answer_and_a_name_that_a_search_finds_alone():
    assert get_resolver().url_patterns  # loads the importers
    registries, signals = list(declared_in("hooks.py", Registry)), list(declared_in("signals.py", Signal))
    assert [name for name, registry in registries if not registry] == []
    assert [name for name, signal in signals if not signal.receivers] == []
    assert len(dict(registries + signals)) == len(registries + signals) > 40


def test_no_app_assigns_into_another_module_when_it_starts():
    assigned = [
        f"{file.relative_to(ROOT)}: {ast.unparse(node)}"
        for file in FILES
        if file.name == "apps.py"
        for node in ast.walk(ast.parse(file.read_text("utf-8")))
        if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store)
    ]
    assert assigned == []
