"""No page asks another host, and none holds inline script or style: the strict policy would break it silently."""

import re
from pathlib import Path

import pytest
from django.apps import apps

from tests.walker.walker import states_of

ROOT = Path(__file__).resolve().parents[2]
LAYERS = ("config", "workflows", "evaluation", "voting", "documents")
TEMPLATES = sorted(page for layer in LAYERS for page in ROOT.glob(f"{layer}/**/templates/**/*.html"))
# Other people's files, which only a paper's sandboxed frame loads. See test_paper_view.py.
FRAME_LIBRARIES = ROOT / "evaluation/cycle/archive/static/archive/libraries"
STATIC = sorted(
    file
    for layer in LAYERS
    for kind in ("css", "js")
    for file in ROOT.glob(f"{layer}/**/static/**/*.{kind}")
    if file.parent != FRAME_LIBRARIES
)
MAIL = ROOT / "workflows/templates/notices/mail.html"  # mail programs know inline styles only, and no policy

FORBIDDEN = {
    "inline style": re.compile(r"""\sstyle\s*=|<style\b""", re.IGNORECASE),
    "inline script": re.compile(r"""<script(?![^>]*\bsrc=)""", re.IGNORECASE),
    "inline handler": re.compile(r"""\s(?:on[a-z]+|hx-on[^\s=]*)\s*=""", re.IGNORECASE),
    "evaluated expression": re.compile(r"""javascript:|hx-vals=.js:|hx-vars=""", re.IGNORECASE),
    "another host": re.compile(
        r"""(?:src|href|action|srcset|data-src|hx-[a-z]+)\s*=\s*["']?\s*(?:https?:)?//""", re.IGNORECASE
    ),
    "trusted text": re.compile(r"""\|\s*safe\b|{%\s*autoescape\s+off"""),
}
FORBIDDEN_IN_STATIC = {
    "another host": re.compile(r"""(?:https?:|["'(])//(?!www\.w3\.org/)[a-z0-9]""", re.IGNORECASE),
    "evaluated text": re.compile(r"""\beval\(|new Function\(|document\.write|@import"""),
}


def _name(file: Path) -> str:
    return str(file.relative_to(ROOT))


@pytest.mark.parametrize("page", TEMPLATES, ids=_name)
def test_a_template_stays_inside_the_policy(page: Path) -> None:
    text = re.sub(r"{#.*?#}|{% comment %}.*?{% endcomment %}", "", page.read_text(encoding="utf-8"), flags=re.DOTALL)
    found = [f"{what}: {match.group(0)!r}" for what, rule in FORBIDDEN.items() for match in rule.finditer(text)]
    if page == MAIL:
        found = [breach for breach in found if not breach.startswith("inline style")]
    assert not found


@pytest.mark.parametrize("file", STATIC, ids=_name)
def test_a_static_file_stays_inside_the_policy(file: Path) -> None:
    text = file.read_text(encoding="utf-8")
    assert not [what for what, rule in FORBIDDEN_IN_STATIC.items() if rule.search(text)]


@pytest.mark.parametrize(
    ("what", "text"),
    [
        ("inline style", '<p style="color: red">'),
        ("inline script", "<script>alert(1)</script>"),
        ("inline handler", '<a onclick="x()">'),
        ("inline handler", '<a hx-on:click="x()">'),
        ("evaluated expression", '<a href="javascript:x()">'),
        ("another host", '<img src="https://example.org/x.png">'),
        ("another host", "<link href=//example.org/x.css>"),
        ("trusted text", "{{ words|safe }}"),
    ],
)
def test_a_planted_breach_is_found(what: str, text: str) -> None:
    assert FORBIDDEN[what].search(text)


def test_every_page_stands_on_the_common_base() -> None:
    """A page either extends another one or is a part that another page includes."""
    whole = [_name(page) for page in TEMPLATES if "<html" in page.read_text(encoding="utf-8")]
    assert whole == [
        "config/templates/base.html",
        "config/templates/errors/plain.html",  # stands where the base itself fails
        "evaluation/cycle/archive/templates/archive/paper_view.html",  # inside a sandboxed frame
        "evaluation/cycle/meeting/templates/meeting/wall.html",  # no ways, no strip and no foot: only the scene
        _name(MAIL),
    ]


CLASS = re.compile(r"""\bclass=["']([^"']*)["']""")
LOGIC = re.compile(r"{%.*?%}|{{.*?}}", re.DOTALL)


def test_every_class_of_a_template_is_drawn_somewhere() -> None:
    """A class that no style sheet or script knows is a component that somebody only thought of."""
    known = set(re.findall(r"\.([a-z][a-z0-9-]*)", "\n".join(file.read_text(encoding="utf-8") for file in STATIC)))
    used = {
        (name, _name(page))
        for page in TEMPLATES
        for names in CLASS.findall(LOGIC.sub(" ", page.read_text(encoding="utf-8")))
        for name in names.split()
    }
    assert not sorted(f"{page}: {name}" for name, page in used if name not in known)


COMPARED_STATE = re.compile(r'(\w+)\.state [=!]= "(\w*)"')
MODEL_OF = {"taken_up_as": "suggestion", "record": "?"}  # in the cell of a list, `record` is a row of any model
NO_ROWS = {"stage", "printing"}


def _states_of(name: str, page: Path) -> set[str]:
    """Those of the models with such a name, or else of all models in the page's own app."""
    named = [model for model in apps.get_models() if model.__name__.lower().endswith(MODEL_OF.get(name, name))]
    own = [model for model in apps.get_models() if page.is_relative_to(model._meta.app_config.path)]
    return {state for model in [*filter(states_of, named)] or own for state in states_of(model)}


def test_every_state_that_a_template_asks_for_exists() -> None:
    """After a state is renamed, such a condition would be false for ever, unnoticed."""
    assert not [
        f"{_name(page)}: {name}.state is never {state}"
        for page in TEMPLATES
        for name, state in COMPARED_STATE.findall(page.read_text(encoding="utf-8"))
        if name not in NO_ROWS and state not in _states_of(name, page)
    ]
