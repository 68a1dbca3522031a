"""Takes over a database of format 1 (commit 23196a0), whose migrations no longer exist.

It ends at format 2 (commit bc00de12); ordinary migrations go on from there. Both ends are fixed, so nothing here
imports today's models or rules, and nothing here changes with them. Files stay where they are.
"""

from config.format_one.converting import RETIRED, convert, refuse_unfinished_votes
from config.format_one.schema import FORMAT_TWO, is_format_one

__all__ = ["FORMAT_TWO", "RETIRED", "convert", "is_format_one", "refuse_unfinished_votes"]
