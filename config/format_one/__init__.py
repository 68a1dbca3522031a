"""Converts a database of format 1 (commit 23196a0), whose migrations no longer exist. Start with `convert`.

The result is format 2 (commit bc00de12), and ordinary migrations continue from there. Both formats are fixed, so
nothing here imports today's models or rules, or changes with them. Stored files are not moved.
"""

from config.format_one.converting import RETIRED, convert, refuse_unfinished_votes
from config.format_one.schema import FORMAT_TWO, is_format_one

__all__ = ["FORMAT_TWO", "RETIRED", "convert", "is_format_one", "refuse_unfinished_votes"]
