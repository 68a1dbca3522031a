"""Reads the final version (定稿) of a paper, which the office signed, and compares it with the generated draft.

Start with `read_upload`, then `changed_lines` and `check`.
"""

from documents.finals.changes import Segment, changed_lines
from documents.finals.checks import Checks, check
from documents.finals.reading import MAX_FILES, MAX_TOTAL, Upload, lines_of_draft, media_type, read_upload

__all__ = [
    "MAX_FILES",
    "MAX_TOTAL",
    "Checks",
    "Segment",
    "Upload",
    "changed_lines",
    "check",
    "lines_of_draft",
    "media_type",
    "read_upload",
]
