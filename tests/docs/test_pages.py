"""What README, guides and changelog name exists: links, commands, settings, and the words on buttons."""

import re
from functools import cache
from importlib.util import find_spec
from pathlib import Path

import polib
import pytest
from django.core.management import get_commands, load_command_class

from config.version import VERSION
from tests.docs.tables import ROOT

DOCS = ROOT / "docs"
PAGES = [*ROOT.glob("*.md"), *sorted(DOCS.rglob("*.md"))]
GUIDES = [*(DOCS / "tutorial").glob("*.md"), *(DOCS / "how-to").glob("*.md")]
HOW_TOS = [page for page in sorted((DOCS / "how-to").glob("*.md")) if ".zh-CN" not in page.name]
MANUAL = [*GUIDES, *(DOCS / "operate").glob("*.md"), *(DOCS / "reference").rglob("*.md")]
LEAD_IN = re.compile(r"^(?:- |\d+\. )?\*\*.+?\*\*", re.DOTALL | re.MULTILINE)
FENCED = re.compile(r"^ *```.*?^ *```", re.DOTALL | re.MULTILINE)
CODE = re.compile(r"```\w*\n(.*?)```|`([^`\n]+)`", re.DOTALL)
LINK = re.compile(r"!?\[[^\]]*\]\(([^)\s]+)\)")
READ = re.compile(r"""(?:env(?:\.\w+)?|environ\.get)\(\s*"([A-Z_]+)\"""")
OF_THE_MAKEFILE = {
    "OFFICES",
    "ONLY",
    "STORY",
    "SHRINK",
    "FOLDER",
    "PARTS",
    "PART",
    "PYTHON",
    "WHEELS",
    "INTO",
    "JOBS",
    "INSTALL",
    "ALL",
    "SLICE",
}
OF_THE_TESTS = {
    "GOLDEN_WRITE",
    "TEST_NOW",
    "E2E_PICTURES",
    "CI",
    "WALK_EVERYBODY",
    "WALK_SEED",
    "TABLE_RUNS",
    "TABLE_SEED",
}


def name_of(page: Path) -> str:
    return str(page.relative_to(ROOT))


def text_of(page: Path) -> str:
    return page.read_text(encoding="utf-8")


def snippets(page: Path) -> list[str]:
    """Code in the page, continued lines joined."""
    found = (block or inline for block, inline in CODE.findall(text_of(page)))
    return [re.sub(r"\\\n\s*", "", code) for code in found]


def anchors(page: Path) -> set[str]:
    """As GitHub makes them: small letters, no punctuation, hyphens for blanks."""
    titles = re.findall(r"^#+ (.+)$", FENCED.sub("", text_of(page)), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", title.lower()).replace(" ", "-") for title in titles}


@pytest.mark.parametrize("page", PAGES, ids=name_of)
def test_links_lead_somewhere(page: Path) -> None:
    for link in LINK.findall(FENCED.sub("", text_of(page))):
        if "://" in link:
            continue
        path, _hash, anchor = link.partition("#")
        target = (page.parent / path).resolve() if path else page
        assert target.exists(), link
        assert not anchor or anchor in anchors(target), link


@pytest.mark.parametrize("page", PAGES, ids=name_of)
def test_files_of_the_code_exist(page: Path) -> None:
    """Names in capitals are for the reader to fill in; `evaluation/visit` is the example of a new module."""
    paths = re.findall(r"`((?:config|documents|evaluation|tests|voting|workflows)/[\w./-]+)`", text_of(page))
    missing = [path for path in paths if not (ROOT / path).exists()]
    assert [path for path in missing if "visit" not in path and "KEY" not in path] == []


@pytest.mark.parametrize("chinese", [False, True])
def test_the_index_lists_every_page(chinese: bool) -> None:  # noqa: FBT001 - a parameter of pytest
    index = DOCS / ("README.zh-CN.md" if chinese else "README.md")
    listed = {(DOCS / link.partition("#")[0]).resolve() for link in LINK.findall(text_of(index))}
    pages = {page for page in DOCS.rglob("*.md") if page.name.endswith(".zh-CN.md") == chinese}
    assert pages - listed - {index, *(DOCS / "decisions").iterdir()} == set()


def test_the_index_of_decisions_gives_every_title() -> None:
    pages = (DOCS / "decisions").glob("0*.md")
    titles = {(text_of(page).splitlines()[0].removeprefix("# "), page.name) for page in pages}
    assert set(re.findall(r"\[(.+)\]\((.+)\)", text_of(DOCS / "decisions" / "README.md"))) == titles


@pytest.mark.parametrize("page", PAGES, ids=name_of)
def test_commands_exist(page: Path) -> None:
    targets = re.findall(r"^([\w-]+):", text_of(ROOT / "Makefile"), re.MULTILINE)
    for code in snippets(page):
        assert {*re.findall(r"(?:^|[\s(])make ([a-z][\w-]*)", code)} <= {*targets, "python3-venv"}, code
        assert all(find_spec(module) for module in re.findall(r"python3? -m ([\w.]+)", code)), code
        for name, rest in re.findall(r"(?:manage\.py|duty-evaluation) ([a-z_]+)(.*)", code):
            assert name in get_commands(), name
            assert set(re.findall(r"--[a-z-]+", rest)) <= options_of(name), code


@cache
def options_of(command: str) -> set[str]:
    parser = load_command_class(get_commands()[command], command).create_parser("manage.py", command)
    return {option for action in parser._actions for option in action.option_strings}


@cache
def settings_read() -> frozenset[str]:
    return frozenset(name for path in (ROOT / "config").rglob("*.py") for name in READ.findall(text_of(path))) - {
        "PATH"
    }


@pytest.mark.parametrize("name", ["settings.md", "settings.zh-CN.md"])
def test_the_reference_names_every_setting(name: str) -> None:
    rows = re.findall(r"^\| (`[A-Z].*?) \|", text_of(DOCS / "reference" / name), re.MULTILINE)
    assert {setting for row in rows for setting in re.findall(r"`(\w+)`", row)} == settings_read()


@pytest.mark.parametrize("page", PAGES, ids=name_of)
def test_settings_exist(page: Path) -> None:
    named = {name for code in snippets(page) for name in re.findall(r"\b([A-Z][A-Z_]{1,})=", code)}
    assert named <= settings_read() | OF_THE_MAKEFILE | OF_THE_TESTS


@cache
def translations() -> frozenset[tuple[str, str]]:
    """Return each text of the product's pages in English and Chinese."""
    entries = [entry for path in ROOT.glob("*/**/locale/zh_Hans/LC_MESSAGES/django.po") for entry in polib.pofile(path)]
    return frozenset((entry.msgid, entry.msgstr) for entry in entries)


def labels_in(page: Path) -> set[str]:
    """Return the page's bold texts. Outside the guides, bold text that opens a line is emphasis and is left out."""
    text = text_of(page) if page in GUIDES else LEAD_IN.sub("", text_of(page))
    bold = re.findall(r"\*\*(.+?)\*\*", text, re.DOTALL)
    return {label for path in bold for label in re.sub(r"\s+", " ", path).split(" → ")}


def in_chinese(page: Path) -> Path:
    return page.with_suffix(".zh-CN.md")


@pytest.mark.parametrize("page", MANUAL, ids=name_of)
def test_bold_words_stand_on_a_button_or_link(page: Path) -> None:
    is_chinese = page.name.endswith(".zh-CN.md")
    known = {chinese if is_chinese else english for english, chinese in translations()}
    assert labels_in(page) - known == set()


@pytest.mark.parametrize("page", HOW_TOS, ids=name_of)
def test_a_guide_names_the_same_buttons_in_both_languages(page: Path) -> None:
    english, chinese = labels_in(page), labels_in(in_chinese(page))
    pairs = {pair for pair in translations() if pair[0] in english and pair[1] in chinese}
    assert (english - {pair[0] for pair in pairs}, chinese - {pair[1] for pair in pairs}) == (set(), set())


def outline_of(page: Path) -> list[str]:
    """Return the marks that open the page's headings, steps, list items, table rows and pictures."""
    return re.findall(r"^(#+|\d+\.|[-|!])", text_of(page), re.MULTILINE)


@pytest.mark.parametrize("page", HOW_TOS, ids=name_of)
def test_a_guide_has_the_same_sections_and_steps_in_both_languages(page: Path) -> None:
    assert outline_of(page) == outline_of(in_chinese(page))


def test_every_picture_is_shown_on_a_page() -> None:
    shown = {(page.parent / link).resolve() for page in PAGES for link in LINK.findall(text_of(page))}
    assert set((DOCS / "pictures").iterdir()) - shown == set()


@pytest.mark.parametrize("name", ["releases.md", "releases.zh-CN.md"])
def test_a_release_has_one_version_and_one_date(name: str) -> None:
    listed = re.findall(r"^\| ([\d.]+) \| ([\d-]+) \|", text_of(DOCS / "reference" / name), re.MULTILINE)
    sections = re.findall(r"^## (.+)$", text_of(ROOT / "CHANGELOG.md"), re.MULTILINE)
    assert [title for title in sections if title != "Unreleased"] == [f"{version} ({day})" for version, day in listed]
    assert listed[0][0] == VERSION
