"""Python rounds a half to the even digit, an office rounds it up. So figures go through `core.rounding`."""

import ast
import re
from fnmatch import fnmatch
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
LAYERS = ("config", "workflows", "evaluation", "voting", "documents")
CALLS = {"round", "quantize", "number_format", "floatformat"}
PRECISION = re.compile(r"\.(?!10g)(\d+|\{.*\})[fFeEgG%]")  # ten digits only drop the noise of a float
IN_TEXT = re.compile(r"%(\(\w+\))?\d*\.\d+f|\{\w*:[^{}]*\.\d+[f%]\}")
IN_PAGES = re.compile(r"widthratio|stringformat:.[^|}]*\.\d|toFixed|Math\.round")  # `floatformat` rounds half up
NO_FIGURES = {  # file, or file:function → why it may round in another way
    "documents/layout/*": "lengths on a page",
    "documents/pictures/*": "lengths in a picture",
    "documents/sandbox/picture.py:*": "pixels",
    "documents/sandbox/shapes.py:*": "the size and the turn of a picture",
    "voting/slips/sheet.py:*": "lengths on a page",
    "documents/facts/suggestions.py:bar": "the length of a bar",
    "evaluation/cycle/meeting/presenters/outcome.py:middle": "the length of a bar",
    "evaluation/cycle/meeting/presenters/outcome.py:outcome": "the length of a bar",
    "config/templates/ui/gallery_identity.html": "the length of a bar",
    "evaluation/cycle/archive/forms/house_style.py:clean": "line spacing in twentieths of a point",
    "documents/sandbox/tables/xlsx.py:number": "the seconds of a time in a cell",
    "evaluation/cycle/meeting/actions/run_sheet.py:*": "the seconds of a running clock",
    "documents/wordcount/speech.py:estimate": "an estimate of minutes, below the layer that rounds",
    "evaluation/base/table_reader/cells.py:*": "reads a month that was typed as 1975.10",
    "evaluation/outcomes/points/ledger/posting.py:_posted": "SQLite sums hundredths as floats",
    "evaluation/outcomes/points/queries.py:changed_since": "SQLite sums hundredths as floats",
    "evaluation/base/core/rounding.py:half_up": "only pads with zeros",
    "config/management/commands/back_up.py:*": "the size of a file",
    "config/installers/__main__.py:main": "the size of a file",
    "workflows/health.py:*": "readings of the machine",
    "workflows/management/commands/rehearse.py:*": "seconds that a command took",
    "workflows/rehearsal/*": "made-up data",
}


def rounds(node):
    if isinstance(node, ast.Call):
        name = getattr(node.func, "id", getattr(node.func, "attr", ""))
        return name in CALLS or (name == "Round" and bool(node.args))  # with keywords alone it is the facts' Round
    if isinstance(node, ast.FormattedValue):
        return bool(node.format_spec and PRECISION.search(ast.unparse(node.format_spec)))
    return isinstance(node, ast.Constant) and isinstance(node.value, str) and bool(IN_TEXT.search(node.value))


def rounding_functions(node, within=""):
    within = node.name if isinstance(node, ast.FunctionDef) else within
    if rounds(node):
        yield within
    for child in ast.iter_child_nodes(node):
        yield from rounding_functions(child, within)


def roundings():
    for path in (path for layer in LAYERS for path in (ROOT / layer).rglob("*")):
        name = path.relative_to(ROOT).as_posix()
        if path.suffix == ".py":
            yield from (f"{name}:{function}" for function in rounding_functions(ast.parse(path.read_text())))
        elif path.suffix in {".html", ".js"} and ".min." not in name and IN_PAGES.search(path.read_text()):
            yield name


@pytest.mark.parametrize(
    "source", ["round(x, 1)", "x.quantize(CENT)", "f'{x:.1f}'", "f'{x:.{n}%}'", "'%(x).2f' % y", "'{:.1f}'.format(x)"]
)
def test_each_way_to_round_is_noticed(source):
    assert list(rounding_functions(ast.parse(f"def share(): return {source}"))) == ["share"]


@pytest.mark.slow
def test_nothing_rounds_a_figure_in_another_way():
    places = set(roundings())
    assert sorted(place for place in places if not any(fnmatch(place, allowed) for allowed in NO_FIGURES)) == []
    assert [allowed for allowed in NO_FIGURES if not any(fnmatch(place, allowed) for place in places)] == []
