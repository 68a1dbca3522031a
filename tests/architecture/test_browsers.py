"""Styles and scripts, as they are served, against compatibility data. test_scripts.py checks the scripts' syntax."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest
import tree_sitter_javascript
from django.contrib.staticfiles import finders
from tree_sitter import Language, Parser

from config.web.old_browsers import NO_CONTAINERS, NO_FLEX_GAP, Rule, for_old_browsers, parse, plain_selectors, split
from tests.architecture.compatibility import FILE, OLDEST
from tests.architecture.test_scripts import SCRIPTS, nodes
from tests.architecture.test_styles import SHEETS

DATA = json.loads(FILE.read_text(encoding="utf-8"))
YOUNG_STYLES, YOUNG_NAMES = set(DATA["styles"]), set(DATA["scripts"])
# An old browser skips these, and the page is plainer but says the same. Look at such a page before you add one.
ORNAMENTS = {
    *(
        "accent-color",
        "color-scheme",
        "cursor",
        "forced-color-adjust",
        "resize",
        "scroll-margin-bottom",
        ":backdrop",
    ),
    *("font-family: ui-monospace", "font-synthesis-style", "text-size-adjust", "text-spacing-trim", "text-wrap"),
    *("text-decoration-color", "text-decoration-thickness", "text-underline-offset"),
    *("@page", "page", "size", "break-after: avoid", "content-visibility", ":details-content"),  # in print
    *("align-content: start", "align-self: start"),  # young in flex boxes only; ours are grids
    "container-type",  # the width of the window stands in
    "aspect-ratio",  # a photo keeps its own
    "display: flow-root",  # the next cell clears
    "grid-template-rows: subgrid",  # the rows of a term's years are not level
    *("min()", "clamp()"),  # one column; the hall screen needs min(), and says so
    ":has",  # such a rule may only enlarge, tidy or hide
}
NOT_NEEDED = {
    "detached",  # TweetNaCl's own
    "inputMode",  # only chooses a keyboard
    *("showModal", "submitter"),  # asked for first
}
DECLARING = {"formal_parameters", "arrow_function", "for_in_statement", "array_pattern", "object_pattern"}


def old_rules(rules: list[Rule]) -> Iterator[Rule]:
    """The rules that an old browser applies, and those that it skips although nothing stands in for them."""
    for rule, following in zip(rules, [*rules[1:], None], strict=False):
        if not (following and following.head == NO_CONTAINERS):
            yield rule
            yield from old_rules(rule.rules)


def young_styles(css: str) -> set[str]:
    used = set()
    for rule in old_rules(parse(css)):
        if rule.head.startswith("@"):
            used.add(rule.head.split()[0])
        elif ":has(" in rule.head and len(split(rule.head, ",")) == 1:
            used.add(":has")
        else:
            used.update(re.findall(r":[a-z-]+", re.sub(r"\[.*?\]", "", rule.head)))
        earlier = set()
        for name, value in rule.declarations:
            if name not in earlier and f"-webkit-{name}" not in earlier:  # else the earlier one is its fallback
                words = re.sub(r'".*?"|--[\w-]+', "", value)
                used.update([name], (f"{name}: {word}" for word in re.findall(r"[a-z][\w-]*", words)))
                used.update(f"{function}()" for function in re.findall(r"([a-z-]+)\(", words))
                used.update(re.findall(r"\d((?:[dsl]v|cq)[a-z]+|r?lh)\b", words) and ["new unit"])
            earlier.add(name)
    return used & (YOUNG_STYLES | {"new unit"})


def served() -> dict[str, str]:
    names = (file.as_posix().rpartition("/static/")[2] for file in SHEETS)
    return {name: Path(finders.find(name)).read_text(encoding="utf-8") for name in names}


def test_the_data_is_that_of_the_oldest_browsers() -> None:
    assert DATA["oldest"] == OLDEST


def test_served_styles_need_nothing_that_an_old_browser_lacks() -> None:
    needed = {name: young_styles(css) for name, css in served().items()}
    assert {name: young - ORNAMENTS for name, young in needed.items() if young - ORNAMENTS} == {}


def young_names(script: bytes) -> set[str]:
    """Members of any object, and global names that the script does not declare."""
    tree = list(nodes(Parser(Language(tree_sitter_javascript.language())).parse(script).root_node))
    own = {node.text for node in tree if node.parent and node == node.parent.child_by_field_name("name")}
    own |= {node.text for node in tree if node.parent and node.parent.type in DECLARING}
    dotted = [node for node in tree if node.type == "member_expression"]
    members = {node.children[-1].text for node in dotted if not node.children[0].text.endswith(b".dataset")}
    names = {node.text for node in tree if node.type == "identifier"}
    keys = {node.child_by_field_name("key").text for node in tree if node.type == "pair"}
    return {name.decode() for name in (members - keys) | (names - own)} & YOUNG_NAMES


@pytest.mark.slow
def test_scripts_name_nothing_that_an_old_browser_lacks() -> None:
    assert [f"{file.name}: {name}" for file in SCRIPTS for name in young_names(file.read_bytes()) - NOT_NEEDED] == []


@pytest.mark.parametrize("script", ["a.replaceChildren()", "a.at(-1)", "structuredClone(a)", "new ResizeObserver(a)"])
def test_a_young_name_is_noticed(script: str) -> None:
    assert young_names(script.encode())


@pytest.mark.parametrize(
    "css", ["a{padding-inline:1px}", "a:is(b){top:0}", "@container (x){a{top:0}}", "a{top:1dvh}", "a{overflow:clip}"]
)
def test_a_young_style_is_noticed(css: str) -> None:
    assert young_styles(css)


def test_every_served_selector_is_well_formed() -> None:
    """`.a:is(b)` would become `.ab`, and `:not(.a .b)` is unknown to old browsers: write them otherwise."""
    heads = [rule.head for css in SHEETS.values() for rule in old_rules(parse(css)) if rule.head[0] != "@"]
    plain = [head for head in heads if ":has(" not in head]
    assert [head for head in plain if re.search(r"[\w\])]:(is|where)\((?:[^()]*, )?[a-z]", head)] == []
    negated = [part for head in plain for part in re.findall(r":not\(([^()]*)\)", ",".join(plain_selectors(head)))]
    assert [part for part in negated if len(split(part, " ")) > 1] == []


@pytest.mark.parametrize(
    ("css", "older"),
    [
        ("a{margin-block:0 calc(1px + 2px)}", "a{margin-top:0;margin-bottom:calc(1px + 2px)}"),
        ("a{border-inline-start:1px solid}", "a{border-left:1px solid}"),
        ("a{inset:0}", "a{top:0;right:0;bottom:0;left:0}"),
        ("a{inset:1px 2px}", "a{top:1px;right:2px;bottom:1px;left:2px}"),
        ("a{inset:1px 2px 3px}", "a{top:1px;right:2px;bottom:3px;left:2px}"),
        ("a{inset:1px 2px 3px 4px}", "a{top:1px;right:2px;bottom:3px;left:4px}"),
        (":is(a, b) i:not(.c, .d){top:0}", "{a i:not(.c):not(.d),b i:not(.c):not(.d){top:0}}"),
        ("@container (max-width: 9rem){a{top:0}}", "{@media (max-width: 9rem){a{top:0}}}"),
    ],
)
def test_young_css_is_rewritten(css: str, older: str) -> None:
    assert older in for_old_browsers(css)


def test_numbers_on_the_hall_screen_stand_apart_without_flex_gaps() -> None:
    rules = [rule for rule in parse(served()["meeting/wall.css"]) if rule.head == NO_FLEX_GAP]
    assert Rule("dl>:not(:last-child),dl>.i", [("margin-right", "14rem")], []) in [
        r for rule in rules for r in rule.rules
    ]


def test_what_is_printed_does_not_depend_on_has() -> None:
    """Before Chrome 105 such a rule is skipped, and the site's header would take a sheet of its own."""
    printing = [rule for css in served().values() for rule in parse(css) if rule.head == "@media print"]
    assert printing
    assert [rule.head for media in printing for rule in media.rules if ":has(" in rule.head] == []
