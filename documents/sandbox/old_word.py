"""Turns a .doc into a .docx with the library msdoc2docx: `python -m documents.sandbox.old_word SOURCE RESULT`.

Where the library does not understand the file, the process fails and there is no result.
"""

import sys

from documents.sandbox.limits import PARSER_MEMORY, PARSER_SECONDS, apply_limits


def main() -> None:
    apply_limits(PARSER_MEMORY, PARSER_SECONDS)
    from doc2docx import convert  # noqa: PLC0415 - after the limits apply

    convert(*sys.argv[1:3])


if __name__ == "__main__":
    main()
