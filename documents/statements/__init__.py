"""Statements: each puts one fact into Chinese words, for every paper, the hall screen and the run sheet.

A statement is a pure function from typed facts to a sentence. It matches on closed kinds and ends in `assert_never`,
so a new kind fails the type check until every statement knows it. What is not known gives no sentence, or a blank.

A wording file calls a statement through a placeholder: a property of the paper's facts, annotated with `P(...)`.
The facts import this package, so it imports them only for annotations.
"""
