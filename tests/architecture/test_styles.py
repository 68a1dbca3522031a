"""One set of values, a few general components, and no page with a style sheet of its own."""

import re
from pathlib import Path

from config.ui.samples import everything
from config.web.static_files import STYLES
from tests.architecture.test_templates import CLASS, LOGIC, ROOT, STATIC, TEMPLATES

SHEETS = {
    file: re.sub(r"/\*.*?\*/", "", file.read_text(encoding="utf-8"), flags=re.DOTALL)
    for file in STATIC
    if file.suffix == ".css"
}
ALL = "\n".join(SHEETS.values())
SURFACES = ("booth", "wall", "wall_votes")
COLOUR = re.compile(r"(?:#[0-9a-f]{3,8}\b|(?:rgb|hsl|oklch)a?\(| (?:white|black|red|green|blue|gr[ae]y)(?=[ ;,])).*;")
# classes that Python or django-tables2 writes
FROM_CODE = {"dot", "exact", "friendly", "i", "tally", "qr", "orderable"}


def test_only_the_booth_and_the_hall_screen_have_sheets_of_their_own() -> None:
    assert sorted(file.stem for file in SHEETS) == sorted((*STYLES, *SURFACES))
    linking = {page.name for page in TEMPLATES if re.search("stylesheet|ui_styles", page.read_text(encoding="utf-8"))}
    assert linking == {"base.html", "booth.html", "wall.html", "post_opinion.html"}  # which names the few it needs


def test_colours_are_defined_in_the_values_only() -> None:
    assert [file.name for file, text in SHEETS.items() if COLOUR.search(text)] == ["values.css"]


def test_every_value_is_defined_and_used() -> None:
    assert set(re.findall(r"(--[\w-]+):", ALL)) == set(re.findall(r"var\((--[\w-]+)", ALL))


def test_the_style_guide_shows_colours_that_are_defined() -> None:
    assert {name for name, _words, _use in everything()["colours"]} <= set(re.findall(r"--([\w-]+):", ALL))


def _classes(file: Path) -> list[str]:
    text = file.read_text(encoding="utf-8")
    if file.suffix == ".js":
        return re.findall(r'classList\.\w+\("([\w-]+)"', text)
    text = re.sub(r"{% block body_class %}(.+?){% endblock", r'class="\1" {%', text)
    return " ".join(CLASS.findall(LOGIC.sub(" ", text))).split()


def test_every_class_of_a_sheet_is_used() -> None:
    files = (*TEMPLATES, *STATIC, *ROOT.glob("workflows/templates/**/*.svg"))
    used = {name for file in files for name in _classes(file)}
    assert set(re.findall(r"\.([a-z][\w-]*)", ALL)) - used == FROM_CODE
