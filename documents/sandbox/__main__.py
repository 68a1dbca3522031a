"""The sandboxed process: one file on standard input, one JSON object on standard output."""

import json
import sys

from documents.sandbox import FileError
from documents.sandbox.limits import MAX_CHARACTERS, PARSER_MEMORY, PARSER_SECONDS, apply_limits


def read_file(data: bytes) -> dict[str, object]:
    """The kind and the fields of `Content` of a text, `{kind}` of a file to convert. Raises FileError."""
    from documents.sandbox.texts import read_text  # noqa: PLC0415 - after the limits apply

    kind, content = read_text(data)
    if content is None:
        return {"kind": kind}
    length = sum(map(len, content.paragraphs)) + sum(map(len, {**content.special_text, **content.uncounted}.values()))
    if length > MAX_CHARACTERS:
        raise FileError("reading.too_long", characters=MAX_CHARACTERS)
    parts = content._asdict().items()
    return {"kind": kind, **{name: part for name, part in parts if part or name not in content._field_defaults}}


def main() -> None:
    apply_limits(PARSER_MEMORY, PARSER_SECONDS)
    try:
        answer = read_file(sys.stdin.buffer.read())
    except FileError as error:
        answer = {"error": error.code, "facts": error.facts}
    except MemoryError, RecursionError:
        answer = {"error": "reading.too_demanding", "facts": {}}
    json.dump(answer, sys.stdout)


if __name__ == "__main__":
    main()
