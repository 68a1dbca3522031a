"""Rewrites our style sheets, as they are served, for Chrome 70 and iOS 12.

What has an older equivalent is replaced by it. The rest gets a second rule right behind the first, inside an
`@supports not` that current browsers skip. `tests/architecture/test_browsers.py` checks the result against
compatibility data. This reads only the CSS that we write: no nested rules, and no braces or semicolons in strings.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

NO_CONTAINERS = "@supports not (container:a)"  # before Chrome 105 and iOS 16
NO_FLEX_GAP = "@supports not (inset:0)"  # flex gaps cannot be asked for; `inset` came with them, or just after
SIDES = {"block": ("top", "bottom"), "inline": ("left", "right")}
SIZES = {"inline-size": "width", "block-size": "height"}
LOGICAL = re.compile(r"(margin|padding|scroll-padding|border|inset)-(block|inline)(?:-(start|end))?(-color)?")
ALTERNATIVES = re.compile(r":(is|where|not)\(")


class Rule(NamedTuple):
    """A selector with declarations, or an at-rule with declarations or rules."""

    head: str
    declarations: list[tuple[str, str]]
    rules: list[Rule]


def for_old_browsers(css: str) -> str:
    return "".join(map(_written, _lowered(parse(css), {})))


def parse(css: str) -> list[Rule]:
    opened = [Rule("", [], [])]
    for text, end in re.findall(r"([^{};]*)([{};])", re.sub(r"/\*.*?\*/", "", css, flags=re.DOTALL)):
        words = " ".join(text.split())
        if end == "{":
            opened[-1].rules.append(rule := Rule(words, [], []))
            opened.append(rule)
        elif words:
            name, _colon, value = words.partition(":")
            opened[-1].declarations.append((name.strip(), value.strip()))
        if end == "}":
            opened.pop()
    return opened[0].rules


def _written(rule: Rule) -> str:
    parts = [*(f"{name}:{value}" for name, value in rule.declarations), "".join(map(_written, rule.rules))]
    return f"{rule.head.replace(', ', ',').replace(' > ', '>')}{{{';'.join(filter(None, parts))}}}"


def _lowered(rules: list[Rule], seen: dict[str, dict[str, str]], *, is_fallback: bool = False) -> Iterator[Rule]:
    """`seen`: what earlier rules have declared, by selector. `is_fallback`: only old browsers read these rules."""
    for rule in rules:
        declarations = [older for name, value in rule.declarations for older in _older(name, value)]
        if rule.head.startswith("@container"):  # our containers are nearly as wide as the window
            inner = list(_lowered(rule.rules, seen, is_fallback=True))
            yield rule
            yield Rule(NO_CONTAINERS, [], [Rule(rule.head.replace("@container", "@media"), [], inner)])
            continue
        if rule.head.startswith("@"):
            yield Rule(rule.head, declarations, list(_lowered(rule.rules, seen, is_fallback=is_fallback)))
            continue
        selectors = plain_selectors(rule.head)
        plain = [Rule(",".join(selectors), declarations, [])] if selectors else []
        yield from plain if is_fallback else [Rule(rule.head, declarations, [])]
        if plain and not is_fallback and selectors != split(rule.head, ","):
            yield Rule(NO_CONTAINERS, [], plain)
        if margins := list(_margins_for_gaps(selectors, dict(declarations), seen)):
            yield Rule(NO_FLEX_GAP, [], margins)


def _older(name: str, value: str) -> Iterator[tuple[str, str]]:
    """Pages run from left to right, so a logical side is a physical one. A fallback comes before what it replaces."""
    if logical := LOGICAL.fullmatch(name):
        kind, axis, edge, colour = logical.groups("")
        values = [value] if kind == "border" else split(value, " ")
        for side, its_edge, its_value in zip(SIDES[axis], ("start", "end"), (values[0], values[-1]), strict=True):
            if edge in {"", its_edge}:
                yield f"{kind}-{side}{colour}".removeprefix("inset-"), its_value
    elif name == "inset":
        given = split(value, " ")
        four = [*given, given[1]] if given[2:] else given * 4  # what is left out repeats the opposite side
        yield from zip(("top", "right", "bottom", "left"), four, strict=False)
    elif name == "float":
        yield name, {"inline-start": "left", "inline-end": "right"}.get(value, value)
    else:
        yield from _fallback(name, value)
        yield re.sub("|".join(SIZES), lambda size: SIZES[size[0]], name), value


def _fallback(name: str, value: str) -> Iterator[tuple[str, str]]:
    if name == "content" and value.endswith(' / ""'):
        yield name, value.removesuffix(' / ""')
    elif name == "clip-path":
        yield "-webkit-clip-path", value
    elif (name, value) == ("position", "sticky"):
        yield name, "-webkit-sticky"
    elif (name, value) == ("overflow-wrap", "anywhere"):
        yield name, "break-word"


def split(text: str, separator: str) -> list[str]:
    """Splits outside brackets only."""
    parts, depth = [""], 0
    for sign in text:
        depth += (sign in "([") - (sign in ")]")
        if sign == separator and not depth:
            parts.append("")
        else:
            parts[-1] += sign
    return [part.strip() for part in parts]


def plain_selectors(head: str) -> list[str]:
    """The same elements, without `:is()`, `:where()` and lists in `:not()`. What needs `:has()` is left out."""
    selectors = (plain for selector in split(head, ",") if ":has(" not in selector for plain in _expanded(selector))
    return [selector.replace(":focus-visible", ":focus") for selector in selectors]


def _expanded(selector: str) -> Iterator[str]:
    if not (match := ALTERNATIVES.search(selector)):
        yield selector
        return
    before, rest = selector[: match.start()], selector[match.end() :]
    end = next(n for n in range(len(rest)) if rest.count(")", 0, n + 1) > rest.count("(", 0, n + 1))
    choices = [plain for choice in split(rest[:end], ",") for plain in _expanded(choice)]
    if match[1] == "not":
        choices = ["".join(f":not({choice})" for choice in choices)]
    yield from (before + choice + after for choice in choices for after in _expanded(rest[end + 1 :]))


def _margins_for_gaps(selectors: list[str], own: dict[str, str], seen: dict[str, dict[str, str]]) -> Iterator[Rule]:
    """Without them, 31 and 0 side by side read as 310."""
    for selector in selectors:
        known = seen[selector] = seen.get(selector, {}) | own
        if "gap" not in known or "flex" not in known.get("display", "") or not own.keys() & {"gap", "display"}:
            continue
        gaps, direction = split(known["gap"], " "), known.get("flex-direction", "row")
        side = {"row": "right", "row-reverse": "left", "column": "bottom", "column-reverse": "top"}[direction]
        between = [("margin-right", "0")] if "column" in direction else []
        between.append((f"margin-{side}", gaps[0] if "column" in direction else gaps[-1]))
        yield Rule(f"{selector}>:not(:last-child),{selector}>.i", between, [])  # an icon may stand before bare text
        if known.get("flex-wrap") == "wrap" and gaps[0] != "0":
            yield Rule(f"{selector}>*", [("margin-bottom", gaps[0])], [])
    if selectors and own.get("margin-right") == "auto" != own.get("margin-left"):
        yield Rule(",".join(selectors), [("margin-right", "auto !important")], [])
