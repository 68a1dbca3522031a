"""Turns a .doc into a .docx with the library msdoc2docx: `python -m documents.sandbox.old_word SOURCE RESULT`.

The process fails where the library does not understand the file, or reports that it has lost some of the text.
"""

import sys
from typing import Final

from documents.sandbox.limits import PARSER_MEMORY, PARSER_SECONDS, apply_limits

LOST_TEXT: Final = frozenset(
    {
        "GROUPED_MAIN_TEXTBOXES_DEFERRED",
        "INVALID_UTF16",
        "MAIN_TEXTBOX_TABLE_MALFORMED",
        "MALFORMED_TABLE_FLATTENED",
        "NOTE_REFERENCE_DEFERRED",
        "NUMBERING_TABLE_MALFORMED",
        "TABLE_DEPTH_LIMITED",
        "TABLE_MARKER_DEFERRED",
        "UNTERMINATED_FIELD",
    }
)
"""The library's warnings about the body's words, list numbers and table cells. Most files get others, about looks."""


def main() -> None:
    apply_limits(PARSER_MEMORY, PARSER_SECONDS)
    from doc2docx import convert  # noqa: PLC0415 - after the limits apply

    report = convert(*sys.argv[1:3]).report
    if any(diagnostic.code in LOST_TEXT for diagnostic in report.diagnostics):
        sys.exit(1)


if __name__ == "__main__":
    main()
