"""The sandboxed process: files on standard input, and for each a line with a JSON object on standard output."""

import json
import sys

from documents.sandbox import FileError
from documents.sandbox.limits import PARSER_MEMORY, PARSER_SECONDS, apply_limits
from documents.sandbox.tables.opening import open_table


def main() -> None:
    apply_limits(PARSER_MEMORY, PARSER_SECONDS)
    most_rows, *sizes = map(int, sys.argv[1:])
    sys.stdout.write("\n".join(json.dumps(_answer(size, most_rows), separators=(",", ":")) for size in sizes or [-1]))


def _answer(size: int, most_rows: int) -> dict[str, object]:
    try:
        return open_table(sys.stdin.buffer.read(size), most_rows)
    except FileError as error:
        return {"error": error.code, "facts": error.facts}
    except MemoryError, RecursionError:
        return {"error": "too_large", "facts": {"limit": "effort"}}
    except BaseException:  # noqa: BLE001 - calamine answers some damaged files with a panic, which is no Exception
        return {"error": "not_a_table", "facts": {}}


if __name__ == "__main__":
    main()
