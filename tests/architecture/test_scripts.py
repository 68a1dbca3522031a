"""Every script runs in Chrome 70 and on iOS 12. Versions are those of github.com/mdn/browser-compat-data."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
import tree_sitter_javascript
from tree_sitter import Language, Node, Parser

from tests.architecture.test_templates import FRAME_LIBRARIES

ROOT = Path(__file__).parents[2]
SCRIPTS = [
    file
    for app in ("config", "workflows", "evaluation", "voting")
    for file in sorted((ROOT / app).glob("**/static/**/*.js"))
    if file.parent != FRAME_LIBRARIES  # where they cannot run, the frame says so and the page offers the download
]
# All syntax that may be used, as the parser names it. Look a construct up before you add it.
SYNTAX = """
    program comment identifier property_identifier shorthand_property_identifier shorthand_property_identifier_pattern
    statement_identifier statement_block expression_statement empty_statement labeled_statement lexical_declaration
    variable_declaration variable_declarator function_declaration function_expression arrow_function formal_parameters
    method_definition arguments if_statement else_clause for_statement for_in_statement while_statement do_statement
    switch_statement switch_body switch_case switch_default try_statement catch_clause finally_clause return_statement
    throw_statement break_statement continue_statement call_expression new_expression member_expression
    subscript_expression assignment_expression augmented_assignment_expression binary_expression unary_expression
    update_expression ternary_expression parenthesized_expression sequence_expression await_expression array object
    pair computed_property_name spread_element array_pattern object_pattern pair_pattern rest_pattern
    assignment_pattern object_assignment_pattern number string string_fragment escape_sequence template_string
    template_substitution regex regex_pattern regex_flags true false null undefined this
    async await break case catch const continue default delete do else finally for function if in instanceof let new
    of return switch throw try typeof var void while
    ( ) [ ] { } , ; : . ... ? => ` ${ " ' = + - * / % ** ++ -- ! ~ & | ^ << >> >>> < > <= >= == != === !== && ||
    += -= *= /= %= &= |= ^= <<= >>= >>>=
"""
YOUNG_NAMES = """
    globalThis structuredClone queueMicrotask BigInt WeakRef ResizeObserver BroadcastChannel replaceChildren
    requestSubmit fromEntries replaceAll matchAll allSettled hasOwn findLast findLastIndex toSorted toReversed
    toSpliced groupBy withResolvers randomUUID checkVisibility showPicker showPopover clipboard
"""
YOUNG_TEXT = {
    "number": r"[_n]",
    "regex_pattern": r"\(\?<[=!]",
    "regex_flags": r"[dv]",
    "string_fragment": r":(is|where|has)\(|:focus-visible",
    "call_expression": r"^[\w.]+\.at\(|^Promise\.any\(|^AbortSignal\.",
    "new_expression": r"^new AbortController",  # ask for window.AbortController first: iOS has it from 12.2
}


def nodes(node: Node) -> Iterator[Node]:
    yield node
    for child in node.children:
        yield from nodes(child)


def too_young(script: bytes) -> list[str]:
    tree = Parser(Language(tree_sitter_javascript.language())).parse(script)
    syntax, names = set(SYNTAX.split()), set(YOUNG_NAMES.split())
    return [
        f"line {node.start_point.row + 1}: {node.type} {node.text.decode()[:40]}"
        for node in nodes(tree.root_node)
        if node.type not in syntax
        or (node.type.endswith("identifier") and node.text.decode() in names)
        or (node.type in YOUNG_TEXT and re.search(YOUNG_TEXT[node.type], node.text.decode()))
    ]


def test_no_script_is_too_young_for_an_old_phone() -> None:
    assert {"vote.js", "writer.js", "nacl.min.js"} <= {file.name for file in SCRIPTS}
    assert [f"{file.name} {fault}" for file in SCRIPTS for fault in too_young(file.read_bytes())] == []


@pytest.mark.parametrize(
    "script",
    ["a?.b", "a ?? b", "a ||= b", "a = 1_000", "class A { b = 1 }", "/(?<=a)b/", "a.replaceChildren()", "a.at(-1)"],
)
def test_young_syntax_is_noticed(script: str) -> None:
    assert too_young(script.encode())
