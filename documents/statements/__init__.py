"""Functions that put facts into Chinese sentences, for the papers, the hall screen and the run sheet.

Each such function is called a statement, and is pure. It matches on a closed set of kinds and ends in `assert_never`,
so a new kind fails the type check until every statement handles it. An unknown fact gives no sentence, or a blank.

A wording file calls a statement through a placeholder, which is a property of the paper's facts annotated with
`P(...)`. `documents.facts` imports this package, so this package imports the facts only for type annotations.
"""
