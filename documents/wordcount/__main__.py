"""`python -m documents.wordcount FILE|-` prints the count as JSON.

Other files than plain text are read by `documents.extraction`, which is started by name because it needs Django, and
this package must not import it.
"""

import argparse
import json
import runpy
import sys
import tempfile
from pathlib import Path

from documents.decoding import decode
from documents.sandbox.kinds import kind_of, markup_kind
from documents.wordcount.counter import count


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m documents.wordcount", description="Counts as Word counts.")
    parser.add_argument("file", help="a text, .docx, .doc, .odt, .wps, .rtf or web page, or - for standard input")
    name = parser.parse_args().file
    try:
        data = sys.stdin.buffer.read() if name == "-" else Path(name).read_bytes()
    except OSError as error:
        parser.exit(1, f"{error}\n")
    text = None if kind_of(data) or markup_kind(data) else decode(data)
    if text is not None:
        sys.stdout.write(json.dumps(count(text)._asdict()) + "\n")
        return
    with tempfile.TemporaryDirectory(prefix="wordcount-") as folder:
        if name == "-":
            copy = Path(folder) / "input"
            copy.write_bytes(data)  # and closed: Windows lets nobody else open it before
            sys.argv[1] = str(copy)
        runpy.run_module("documents.extraction", run_name="__main__", alter_sys=True)


if __name__ == "__main__":
    main()
