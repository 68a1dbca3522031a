"""Verifies an exported audit log. Needs only Python, not the application.

python3 check_log.py          in the folder with log.tsv and seals.tsv
"""

import sys
from hashlib import sha256
from pathlib import Path


def broken(folder: Path) -> str:
    """The first seal that fails verification; empty if all pass."""
    *lines, rest = (folder / "log.tsv").read_text(encoding="utf-8").split("\n")
    before, *seals = (folder / "seals.tsv").read_text(encoding="utf-8").split("\n")[:-1]
    for seal in seals:
        last, count, digest, _made = seal.split("\t")
        sealed, lines = lines[: int(count)], lines[int(count) :]
        found = sha256(before.encode() + "".join(f"{line}\n" for line in sealed).encode()).hexdigest()
        if found != digest or sealed[-1].split("\t")[0] != last:
            return seal
        before = digest
    return f"{before}: lines were added after it" if lines or rest else ""


if __name__ == "__main__":
    wrong = broken(Path(sys.argv[1] if len(sys.argv) > 1 else "."))
    print(f"changed under the seal {wrong}" if wrong else "unchanged: every seal fits")  # noqa: T201 - the answer
    sys.exit(bool(wrong))
